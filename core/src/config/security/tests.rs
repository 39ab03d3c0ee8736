//! Tests that a setting which ZooKeeper would ignore never grants access.

use super::*;
use crate::config::{JavaOption, ServerConfig, Sources};

/// An ensemble with client and quorum TLS, so that every key is read.
const BASE: &str = "dataDir=/d\nclientPort=1\ninitLimit=5\nsyncLimit=2\nadmin.enableServer=true\n\
    server.1=a:3:4\nserver.2=b:3:4\nserver.3=c:3:4\nsecureClientPort=2\nsslQuorum=true\n\
    ssl.keyStore.location=/k\nssl.trustStore.location=/t\n\
    ssl.quorum.keyStore.location=/k\nssl.quorum.trustStore.location=/t\n";

const WEAKENING: [(&str, &str); 18] = [
    ("skipACL", "yes"),
    ("DigestAuthenticationProvider.superDigest", "super:x="),
    ("X509AuthenticationProvider.superUser", "CN=bob"),
    ("superUser", "bob"),
    ("superUser.1", "bob"),
    ("authProvider.1", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider"),
    ("java.security.auth.login.config", "/j"),
    ("allowSaslFailedClients", "true"),
    ("4lw.commands.whitelist", "*"),
    ("client.portUnification", "true"),
    ("snapshot.trust.empty", "true"),
    ("admin.snapshot.enabled", "true"),
    ("ssl.clientAuth", "none"),
    ("ssl.quorum.clientAuth", "want"),
    ("ssl.trustStore.location", "/other"),
    ("ssl.allowReverseDnsLookup", "true"),
    ("ssl.quorum.hostnameVerification", "false"),
    ("ssl.quorum.clientHostnameVerification", "false"),
];

/// Returns the configuration and its warnings separately.
fn read(lines: &str, options: &[(&str, Option<&str>)]) -> Result<(ServerConfig, String), String> {
    let option = |(name, value): &(&str, Option<&str>)| JavaOption {
        name: (*name).into(),
        value: value.map(String::from),
    };
    let options: Vec<JavaOption> = options.iter().map(option).collect();
    let zoo_cfg = format!("{BASE}{lines}");
    let sources =
        Sources { zoo_cfg: &zoo_cfg, myid: Some("1"), options: &options, ..Sources::default() };
    let mut config = ServerConfig::read(&sources).map_err(|refusal| refusal.to_string())?;
    let warnings = std::mem::take(&mut config.warnings).join("\n");
    Ok((config, warnings))
}

fn config(lines: &str) -> ServerConfig {
    read(lines, &[]).expect(lines).0
}

#[test]
fn every_listed_key_is_known() {
    for key in GRANT.into_iter().chain(GRANT_IF_TRUE).chain(RESTRICT).chain(FEATURES) {
        assert!(table::find(key).is_some(), "{key}");
    }
}

#[test]
fn nonstandard_line_never_weakens_security() {
    for (key, value) in WEAKENING {
        assert_ne!(config(&format!("{key}={value}")), config(""), "{key}");
        for line in [
            format!("zookeeper.{key}={value}"),
            format!("\u{3000}{key}={value}"),
            format!("{key}\u{a0}={value}"),
            format!("{key}={value}\\u00a0"),
        ] {
            let (found, warnings) = read(&line, &[]).expect(&line);
            assert_eq!(found, config(""), "{line}");
            assert!(warnings.contains(key), "{line}: {warnings}");
        }
    }
}

#[test]
fn nonstandard_line_does_not_override_standard_line() {
    let (read, ignored) = ("enforceQuota=true\n", "zookeeper.enforceQuota=false\n");
    for lines in [[read, ignored], [ignored, read]] {
        assert!(config(&lines.concat()).core.features.enforce_quota, "{lines:?}");
    }
}

#[test]
fn nonstandard_line_may_tighten_security() {
    let line = "sessionRequireClientSASLAuth=true";
    assert_eq!(config(&format!("zookeeper.{line}")), config(line));
}

#[test]
fn a_trailing_comment_is_part_of_a_value_that_grants_access() {
    assert!(!config("allowSaslFailedClients=true # for now").core.auth.allows_failed_sasl);
    assert!(config("DigestAuthenticationProvider.enabled=true # yes").core.features.without_digest);
    let words = config("4lw.commands.whitelist=ruok, * # all").four_letter_whitelist;
    assert!(words.allows("ruok") && !words.allows("dump"));
    assert!(!config("4lw.commands.whitelist=*\u{a0},ruok").four_letter_whitelist.allows("dump"));
    let error = read("ssl.clientAuth=none # x", &[]).expect_err("invalid value");
    assert!(error.contains("comments must be on their own line"), "{error}");
}

#[test]
fn trailing_comment_is_stripped_when_safe() {
    for line in ["reconfigEnabled=true", "quorumListenOnAllIPs=true", "ssl.clientAuth=need"] {
        assert_eq!(config(&format!("{line} # x")), config(line), "{line}");
    }
}

#[test]
fn nonstandard_sasl_requirement_cannot_override_schemes() {
    let enforce = "enforce.auth.enabled=true\nenforce.auth.schemes=x509\n";
    let line = "sessionRequireClientSASLAuth=true";
    assert!(read(&format!("{enforce}{line}"), &[]).is_ok());
    assert!(read(enforce, &[("zookeeper.sessionRequireClientSASLAuth", Some("true"))]).is_ok());
    for line in [format!("zookeeper.{line}"), format!("{line} # x")] {
        let error = read(&format!("{enforce}{line}"), &[]).expect_err(&line);
        assert!(error.contains("conflicts with enforce.auth.schemes"), "{error}");
    }
}

#[test]
fn carriage_return_is_accepted_when_java_agrees() {
    let name = "zookeeper.ssl.hostnameVerification";
    let with = |value| read("", &[(name, Some(value))]).expect("valid").0;
    assert_eq!(with("false\r"), with("false"));
    assert_eq!(with("false\n"), with("true"));
}

#[test]
fn ambiguous_option_never_weakens_security() {
    let skip = "zookeeper.skipACL";
    for options in [&[(skip, Some("yes\r"))][..], &[(skip, Some("yes")), (skip, None)]] {
        assert!(!read("", options).expect("valid").0.core.features.skip_acl, "{options:?}");
    }
}

#[test]
fn unusable_security_option_prevents_startup() {
    for option in [
        ("zookeeper.DigestAuthenticationProvider.enabled", None),
        ("zookeeper.admin.serverAddress", None),
        ("com.sun.net.ssl.checkRevocation", Some("true")),
    ] {
        assert!(read("", &[option]).expect_err(option.0).starts_with("option -D: "));
    }
}

#[test]
fn standalone_plaintext_port_matches_zookeeper() {
    let text = "dataDir=/d\nsecureClientPort=2\nserver.1=a:3:4;1\n\
                ssl.keyStore.location=/k\nssl.trustStore.location=/t";
    let port = |myid| ServerConfig::parse(text, myid).expect("valid").membership.client_addr.port;
    assert_eq!([Some("1"), Some("2"), None].map(port), [1, 2, 2]);
}

#[test]
fn spaces_around_an_option_are_accepted_only_where_zookeeper_trims_them() {
    for (key, value, is_trimmed) in [
        ("4lw.commands.whitelist", "ruok, stat", true),
        ("ssl.quorum.hostnameVerification", "false", true),
        ("skipACL", "yes", false),
    ] {
        let with =
            |value: &str| read("", &[(&format!("zookeeper.{key}"), Some(value))]).expect(key);
        assert_ne!(with(value).0, config(""), "{key}");
        assert_eq!(with(&format!(" {value} \t")) == with(value), is_trimmed, "{key}");
        assert_eq!(with(&format!("{value}\u{a0}")).0, config(""), "{key}");
    }
}
