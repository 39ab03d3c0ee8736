//! Tests that load `zoo.cfg` and the files it refers to from disk.

use super::*;
use crate::testing::TempDir;

fn load_text(top: &Path, text: &str) -> Result<ServerConfig, String> {
    fs::write(top.join("zoo.cfg"), format!("clientPort=1\n{text}")).expect("write failed");
    load(&top.join("zoo.cfg")).map_err(|failure| failure.message)
}

fn add_data(directory: &Path) {
    fs::create_dir_all(directory.join("version-2")).expect("write failed");
    fs::write(directory.join("version-2/log.1"), "").expect("write failed");
}

#[test]
fn fails_if_data_is_under_java_encoded_path() {
    for (key, java_name) in [("dataDir", "Ã©"), ("dataDir", "??"), ("dataLogDir", "Ã©")] {
        let temp = TempDir::new();
        let (top, own) = (temp.path(), temp.path().join("é"));
        let text = format!("dataDir={}\n{key}={}", top.join("d").display(), own.display());
        add_data(&top.join(java_name));
        fs::create_dir(&own).expect("mkdir failed");
        let error = load_text(top, &text).expect_err("the tree would be empty");
        assert!(
            error.contains(&format!("has stored data in {}", top.join(java_name).display())),
            "{error}"
        );

        add_data(&own);
        let config = load_text(top, &text).expect("this server has its own data");
        assert_eq!(Path::new(&config.data_log_dir), own);
        assert!(config.warnings.iter().any(|warning| warning.contains("has stored data in")));
    }
}

#[test]
fn resolves_jaas_path_or_url() {
    let temp = TempDir::new();
    let top = temp.path();
    let jaas =
        "Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_a=\"b\"; };";
    fs::write(top.join("a b.conf"), jaas).expect("write failed");
    fs::write(top.join("java.env"), format!("JVMFLAGS=-Dtop={}", top.display()))
        .expect("write failed");
    let with = |location: &str| {
        let location = location.replace("TOP", &top.display().to_string());
        load_text(top, &format!("dataDir=/d\njava.security.auth.login.config={location}"))
    };
    for location in
        ["=TOP/a b.conf", "file:TOP/a b.conf", "=FILE://localhostTOP/a%20b.conf", "${top}/a b.conf"]
    {
        assert!(with(location).expect(location).core.proofs.sasl_users.is_some(), "{location}");
    }
    for (location, cause) in [
        ("${unset}/a", "-Dunset is not set"),
        ("https://example.invalid/a", "a local file"),
        ("file://example.invalid/a", "a local file"),
    ] {
        assert!(with(location).expect_err(location).contains(cause), "{location}");
    }
}

#[test]
fn ignores_skip_acl_in_script_with_crlf_or_bom() {
    let temp = TempDir::new();
    let flags = "JVMFLAGS=\"-Dzookeeper.skipACL=yes\"";
    for (script, skips) in [
        (format!("{flags}\n"), true),
        (format!("{flags}\r\n"), false),
        (format!("\u{feff}{flags}"), false),
    ] {
        let script = script + "\nSERVER_JVMFLAGS=-Dzookeeper.snapCount=7\r\n";
        fs::write(temp.path().join("java.env"), &script).expect("write failed");
        let core = load_text(temp.path(), "dataDir=/d").expect("invalid config").core;
        assert_eq!((core.rules.skip_acl, core.snap_count), (skips, 7), "{script:?}");
    }
}

#[test]
fn ignores_skip_acl_in_ineffective_assignment() {
    let temp = TempDir::new();
    for (script, skips) in [
        ("JVMFLAGS=SKIP -Xmx1g", false),
        ("(JVMFLAGS=SKIP)", false),
        ("[ -f x ] && return\nJVMFLAGS=SKIP", false),
        (": <<'OFF'\nJVMFLAGS=SKIP\nOFF", false),
        ("JAVA_OPTS=SKIP", false),
        ("JAVA_OPTS=SKIP\nJVMFLAGS=$JAVA_OPTS", true),
        ("f() { return; }\n(cd /)\nA=1 JVMFLAGS=SKIP\necho", true),
    ] {
        let text = script.replace("SKIP", "-Dzookeeper.skipACL=yes");
        fs::write(temp.path().join("java.env"), text).expect("write failed");
        let core = load_text(temp.path(), "dataDir=/d").expect("invalid config").core;
        assert_eq!(core.rules.skip_acl, skips, "{script}");
    }
}

#[test]
fn reads_sasl_and_whitelist_options_in_any_encoding() {
    let temp = TempDir::new();
    let jaas = temp.path().join("jaas.conf");
    fs::write(&jaas, "Server { x.DigestLoginModule required user_a=b; };").expect("write failed");
    let script = format!(
        "JVMFLAGS=-Djava.security.auth.login.config={}\n\
         SERVER_JVMFLAGS=-Dzookeeper.4lw.commands.whitelist=ruok\n",
        jaas.display()
    );
    for bytes in [
        script.replace('\n', "\r\n").into_bytes(),
        format!("\u{feff}{script}").into_bytes(),
        format!("export\u{a0}{}", script.replace("=-D", "='-Xmx1g\u{a0}-D'")).into_bytes(),
        script.encode_utf16().flat_map(u16::to_le_bytes).collect(),
    ] {
        fs::write(temp.path().join("java.env"), bytes).expect("write failed");
        let config = load_text(temp.path(), "dataDir=/d").expect("invalid config");
        assert!(config.core.proofs.sasl_users.is_some(), "{:?}", config.warnings);
        assert!(config.four_letter_whitelist.allows("ruok"), "{:?}", config.warnings);
    }
}

#[test]
fn rejects_non_utf8_jaas_password() {
    let temp = TempDir::new();
    let jaas = temp.path().join("jaas.conf");
    let text = format!("dataDir=/d\njava.security.auth.login.config={}", jaas.display());
    let with = |password: &[u8]| {
        let head = b"// caf\xe9\nServer { x.DigestLoginModule required user_a=";
        fs::write(&jaas, [head, password, b"; };"].concat()).expect("write failed");
        load_text(temp.path(), &text)
    };
    assert!(with("café".as_bytes()).is_ok());
    assert!(with(b"caf\xe9").is_err_and(|error| error.ends_with("expected a value in UTF-8")));
}
