//! Tests that imperfect files and options either match the clean configuration or produce a
//! warning.

use crate::config::{JavaOption, ServerConfig, Sources};

/// Reads a minimal configuration prefixed with `lines`. Each option is `name=value`, or just `name`
/// if its value is unknown.
fn read(lines: &str, options: &[&str]) -> Result<ServerConfig, String> {
    let option = |text: &&str| match text.split_once('=') {
        Some((name, value)) => JavaOption { name: name.into(), value: Some(value.into()) },
        None => JavaOption { name: (*text).into(), value: None },
    };
    let options: Vec<JavaOption> = options.iter().map(option).collect();
    let zoo_cfg = format!("{lines}\ndataDir=/d\nserver.1=a:1:2;3");
    let sources = Sources { zoo_cfg: &zoo_cfg, options: &options, ..Sources::default() };
    ServerConfig::read(&sources).map_err(|refusal| refusal.to_string())
}

/// Asserts that the input is equivalent to `clean` and produces `warning` (none if empty).
#[track_caller]
fn assert_equivalent(lines: &str, options: &[&str], clean: &str, warning: &str) {
    let (found, clean) = (read(lines, options).expect(lines), read(clean, &[]).expect(clean));
    let message = found.warnings.join("\n");
    assert!(
        message.contains(warning) && message.is_empty() == warning.is_empty(),
        "{lines}: {message}"
    );
    assert_eq!(ServerConfig { warnings: clean.warnings.clone(), ..found }, clean, "{lines}");
}

#[test]
fn numbers_and_booleans_are_parsed_like_java() {
    let cases = [
        ("snapCount=0x3e8", "snapCount=1000", ""),
        ("snapCount=#3E8", "snapCount=1000", ""),
        ("snapCount=+1000", "snapCount=1000", ""),
        ("snapCount=01750", "snapCount=1000", "line 1: snapCount is 1000: a leading 0"),
        ("tickTime=0500\npreAllocSize=010", "tickTime=500\npreAllocSize=10", ""),
        ("commitLogCount=0x400", "commitLogCount=1024", "is 1024: ZooKeeper needs it in decimal"),
        ("snapSizeLimitInKb=-0x1", "snapSizeLimitInKb=0", ""),
        ("jute.maxbuffer=0x400000", "jute.maxbuffer=4194304", "needs -Djute.maxbuffer"),
        ("jute.maxbuffer=4M", "", "is invalid, using the default: expected an integer, not \"4M\""),
        ("snapCount=0x-5", "", "is invalid, using the default"),
        ("snapCount=0900", "", "is invalid, using the default: expected octal digits"),
        ("snapCount=3000000000", "", "is invalid, using the default: expected a 32-bit number"),
        ("maxCnxns=0x80000000", "", "is invalid, using the default: expected a 32-bit number"),
        ("commitLogCount=5", "commitLogCount=5", "ZooKeeper would raise it"),
        ("snapshotSizeFactor=2", "snapshotSizeFactor=2", "ZooKeeper uses its default"),
        ("admin.enableServer=False", "", "in lower case"),
        ("snapCount=1", "snapCount=2", "snapCount was raised to 2"),
        ("commitLogCount=0", "", "line 1: commitLogCount is invalid, using the default"),
        ("preAllocSize=-1", "preAllocSize=0", ""),
        ("snapshotSizeFactor=0.5d", "snapshotSizeFactor=0.5", ""),
        ("initLimit=0\nsyncLimit=0", "", ""),
        ("clientPort=0", "", "line 1: clientPort is 0"),
        ("clientPort=+3\nclientPortAddress=::", "", ""),
        ("enforceQuota=True", "enforceQuota=true", ""),
        ("enforceQuota=yes", "enforceQuota=false", "line 1: enforceQuota is false"),
        ("db.autocreate=", "db.autocreate=false", "is false"),
        ("enforce.auth.enabled=no", "", "is false"),
        ("skipACL=true", "", "only \"yes\""),
    ];
    for (lines, clean, warning) in cases {
        assert_equivalent(lines, &[], clean, warning);
    }
}

#[test]
fn common_mistakes_produce_warnings() {
    let comment = "has a trailing comment";
    let cases = [
        ("tickTime=500\t# in ms # !", "tickTime=500", comment),
        ("enforceQuota=true // all", "enforceQuota=true", comment),
        ("\u{3000}tickTime=500\u{a0}", "tickTime=500", "ZooKeeper does not trim"),
        ("skipACL=yes # for now", "", "comments must be on their own line"),
        ("ticktime=500", "", "keys are case-sensitive; did you mean tickTime?"),
        ("tickTiem=500", "", "line 1: tickTiem is unknown and is ignored: did you mean"),
        ("Server.2=b:1:2", "", "did you mean server.N?"),
        ("zookeeper.tickTime=500", "", "did you mean tickTime?"),
        ("1 tickTime=500", "", "remove the line numbers"),
        ("  12\ttickTime=500", "", "remove the line numbers"),
        ("3:tickTime=500", "", "remove the line numbers"),
        ("4. tickTime=500", "", "remove the line numbers"),
        ("5tickTime=500", "", "remove the line numbers"),
        ("tickTime＝500", "", "the key contains U+FF1D"),
        ("zookeeper.snapCount=5", "snapCount=5", "ZooKeeper ignores this line"),
        ("authProvider.1=org.example.Ldap", "", "custom Java providers are not supported"),
    ];
    for (lines, clean, warning) in cases {
        assert_equivalent(lines, &[], clean, warning);
    }
    for folder in ["/l # logs", "/l#logs", "\"/l\"", "${HOME}/l", "~/l", "/l;", ""] {
        let config = read(&format!("dataLogDir={folder}"), &[]).expect("accepted by ZooKeeper");
        assert_eq!(config.data_log_dir, folder, "the path must be kept verbatim");
        assert!(config.warnings[0].starts_with("line 1: dataLogDir is "), "{folder}");
    }
}

#[test]
fn errors_include_likely_cause() {
    let cases = [
        ("clientport=3\nclientPortAddress=a", "missing\n  warning: line 1: clientport is unknown"),
        ("groups.1=1", "expected group.N or weight.N"),
        ("tickTime=500#ms", "(comments must be on their own line)"),
        ("clientPort=\"3\"", "(quotes are treated as part of the value)"),
        ("tickTime=５００", "(the value contains a non-ASCII character)"),
        ("sessionRequireClientSASLAuth=yes", "expected true or false"),
        ("DigestAuthenticationProvider.digestAlg=RipeMD160", "expected SHA1"),
    ];
    for (lines, expected) in cases {
        let message = read(lines, &[]).expect_err(lines);
        assert!(message.contains(expected), "{message}");
    }
}

#[test]
fn option_precedence_matches_zookeeper() {
    let cases: [(&str, &[&str], &str, &str); 10] = [
        ("", &["zookeeper.snapCount=5", "zookeeper.snapCount=7"], "snapCount=7", ""),
        ("", &["jute.maxbuffer=0x10", "file.encoding=UTF-8"], "jute.maxbuffer=16", ""),
        ("snapCount=5", &["zookeeper.snapCount=7"], "snapCount=5", "overrides option"),
        ("jute.maxbuffer=5", &["jute.maxbuffer=7"], "jute.maxbuffer=7", "is overridden"),
        ("", &["zookeeper.tickTime=7"], "", "only in zoo.cfg"),
        ("", &["skipACL=yes"], "", "prefix is missing"),
        ("", &["zookeeper.jute.maxbuffer=7"], "", "remove the \"zookeeper.\" prefix"),
        ("", &["zookeeper.snapCount"], "", "set it in zoo.cfg"),
        ("", &["zookeeper.forceSync=no"], "", "option -D: forceSync is ignored: every write"),
        ("", &["zookeeper.skipAcl=yes"], "", "did you mean skipACL?"),
    ];
    for (lines, options, clean, warning) in cases {
        assert_equivalent(lines, options, clean, warning);
    }
    for protection in ["zookeeper.sslQuorum=true", "zookeeper.enforce.auth.enabled"] {
        assert!(read("", &[protection]).expect_err(protection).starts_with("option -D: "));
    }
}
