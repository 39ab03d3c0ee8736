//! Checks that the key table matches the server's behavior and that the manual matches the table.

#[path = "../../../../cli-common/src/testing/pinned.rs"]
#[allow(dead_code, unreachable_pub, reason = "the file belongs to another crate")]
mod pinned;

use std::fmt::Write;
use std::fs;

use super::*;
use crate::config::{ConfigError, ServerConfig};

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/reference/configuration.md");
/// The part of the page after this line is generated.
const MARKER: &str = "<!-- The rest is made from core/src/config/table/rows.rs. -->\n";

/// A configuration that enables every feature that other keys depend on.
const EVERYTHING: &str = "dataDir=/d\nclientPort=1\ninitLimit=5\nsyncLimit=2\n\
    server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n\
    secureClientPort=2\nssl.keyStore.location=/k.pem\nssl.trustStore.location=/t.pem\n\
    ssl.clientHostnameVerification=true\njava.security.auth.login.config=/j\n\
    authProvider.0=org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider\n\
    enforce.auth.enabled=true\nenforce.auth.schemes=digest\nsslQuorum=true\n\
    ssl.quorum.keyStore.location=/k.pem\nssl.quorum.trustStore.location=/t.pem\n\
    quorum.auth.enableSasl=true\nquorum.auth.learnerRequireSasl=true\nadmin.enableServer=true\n\
    metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider\n";
/// At least one of these values changes the configuration for each supported key.
const VALUES: [&str; 6] = [
    "true",
    "false",
    "7",
    "yes",
    "gz",
    "org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
];

/// Parses the base configuration plus one line, and returns the warnings separately.
fn parse_with(line: &str) -> Result<(ServerConfig, Vec<String>), ConfigError> {
    let mut config = ServerConfig::parse(&format!("{EVERYTHING}{line}"), Some("1"))?;
    let warnings = std::mem::take(&mut config.warnings);
    Ok((config, warnings))
}

/// Returns every key with its row, using one example for each wildcard key. The metrics TLS keys
/// are excluded: they are unsupported, but still have the effect of closing the metrics port.
fn keys() -> impl Iterator<Item = (String, &'static Row)> {
    let member =
        |known| wildcard_prefix(known).map_or(String::from(known), |stem| format!("{stem}1"));
    let rows = all().filter(|row| !row.keys.starts_with("metricsProvider.httpsPort"));
    rows.flat_map(move |row| row.keys().map(move |known| (member(known), row)))
}

#[test]
fn no_row_shadows_another() {
    for (key, row) in keys() {
        assert_eq!(find(&key).map(|found| found.keys), Some(row.keys), "{key}");
    }
}

#[test]
fn only_supported_keys_affect_the_config() {
    let (usual, warnings) = parse_with("").expect("valid configuration");
    assert_eq!(warnings, [""; 0]);
    let is_wrong = |(key, row): &(String, &Row)| {
        let differs = |value| {
            let line = format!("{key}={value}");
            parse_with(&line).map_or(true, |it| it.0 != usual)
        };
        let is_read = matches!(row.answer, Support::Served(_) | Support::Refused(_));
        VALUES.into_iter().any(differs) != is_read
    };
    assert_eq!(keys().filter(is_wrong).map(|(key, _)| key).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn unsupported_keys_report_their_row_text() {
    for (key, row) in keys() {
        let said = |value| parse_with(&format!("{key}={value}")).map(|(_, said)| said.join("\n"));
        let quiet = match row.answer {
            Support::Served(_) => continue,
            Support::Harmless => "7",
            Support::Ignored(done) => {
                let expected = format!("{key} is ignored: {}", row.text);
                assert!(said("7").is_ok_and(|said| said.ends_with(&expected)), "{key}");
                done
            }
            Support::Refused(done) => {
                assert!(said("true").is_err_and(|it| it.to_string().ends_with(row.text)), "{key}");
                done
            }
        };
        assert_eq!(said(quiet).as_deref(), Ok(""), "{key}");
    }
}

fn table_header(answer: Support) -> &'static str {
    match answer {
        Support::Served(_) => "| Key | Meaning | Default | `-D` |\n| --- | --- | --- | --- |",
        Support::Harmless => {
            "These keys are accepted without a warning.\n\n| Key | Why |\n| --- | --- |"
        }
        Support::Ignored(_) => {
            "These keys have no effect; a startup warning explains Zablab's behavior.\n\n\
             | Key | Instead | No warning with |\n| --- | --- | --- |"
        }
        Support::Refused(_) => {
            "These keys request unsupported security features. If the corresponding TLS is \
             enabled, the server does not start.\n\n\
             | Key | Why | Accepted with |\n| --- | --- | --- |"
        }
    }
}

fn line(row: &Row) -> String {
    let keys: Vec<String> = row.keys().map(|key| format!("`{key}`")).collect();
    let rest = match (row.answer, row.place) {
        (Support::Served(default), KeySource::File) => format!(" {default} | |"),
        (Support::Served(default), KeySource::Both) => format!(" {default} | yes |"),
        (Support::Served(default), KeySource::Bare) => format!(" {default} | bare |"),
        (Support::Harmless, _) => String::new(),
        (Support::Ignored("") | Support::Refused(""), _) => String::from(" |"),
        (Support::Ignored(done) | Support::Refused(done), _) => format!(" `{done}` |"),
    };
    format!("| {} | {} |{rest}\n", keys.join(", "), row.text.replace('|', "\\|"))
}

#[test]
fn config_reference_is_pinned() {
    let page = fs::read_to_string(PAGE).expect("the manual exists");
    let (prose, _) = page.split_once(MARKER).expect("the page contains the marker");
    let mut fresh = format!("{prose}{MARKER}");
    for (title, rows) in rows::SECTIONS {
        let first = table_header(rows[0].answer);
        assert!(rows.iter().all(|row| table_header(row.answer) == first), "mixed rows in {title}");
        let _infallible = writeln!(fresh, "\n## {title}\n\n{first}");
        fresh.extend(rows.iter().map(line));
    }
    pinned::check_file(PAGE, &fresh);
}
