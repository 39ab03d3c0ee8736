//! The forms of `zoo.cfg` that ZooKeeper 3.10 adds.

use zablab_core::config::{ConfigError, Ensemble, PlainPort, ServerConfig, dynamic};

const BASE: &str = "dataDir=/d\ninitLimit=10\nsyncLimit=5\n\
    ssl.keyStore.location=/k.pem\nssl.trustStore.location=/t.pem\n\
    server.2=b:2888:3888;2182;2282\nserver.3=c:2888:3888;;2283\n";

/// Parses the configuration of server 1, whose line ends with `ports`.
fn parse(ports: &str, more: &str) -> Result<ServerConfig, ConfigError> {
    ServerConfig::parse(&format!("{BASE}server.1=a:2888:3888{ports}\n{more}"), Some("1"))
}

#[test]
fn the_purge_interval_may_have_a_unit() {
    let interval = |value: &str| {
        let config = parse(";2181", &format!("autopurge.purgeInterval={value}"));
        config.map(|it| it.purge.interval_ms)
    };
    let valid =
        [("2", 7200), ("5000ms", 5), ("9S", 9), ("30m", 1800), ("1H", 3600), ("2d", 172_800)];
    for (value, seconds) in valid {
        assert_eq!(interval(value), Ok(Some(seconds * 1000)), "{value}");
    }
    for value in ["", "m", "1w", "1.5h", "1 h", "1mS", "1分", "2147483648s"] {
        let error = interval(value).expect_err(value).to_string();
        assert!(error.contains("ms, s, m, h or d"), "{error}");
    }
}

#[test]
fn a_server_opens_the_secure_port_of_its_own_line() {
    for (ports, more, client, secure, plain) in [
        (";2181;2281", "", "0.0.0.0:2181", "0.0.0.0:2281", PlainPort::Plain),
        (";a:2181;[::1]:2281", "", "a:2181", "[::1]:2281", PlainPort::Plain),
        (";;2281", "", "0.0.0.0:2281", "0.0.0.0:2281", PlainPort::None),
        (";;2281", "clientPort=2181", "0.0.0.0:2181", "0.0.0.0:2281", PlainPort::Plain),
        (";2181;a:2281", "secureClientPort=2281", "0.0.0.0:2181", "a:2281", PlainPort::Plain),
    ] {
        let config = parse(ports, more).expect(ports);
        let tls = config.tls.expect("TLS is on");
        assert_eq!(config.membership.client_addr.to_string(), client);
        assert_eq!((tls.addr.map(|it| it.to_string()), tls.plain), (Some(secure.into()), plain));
        assert_eq!(config.warnings, [""; 0]);
    }
    assert_eq!(parse(";2181", "").map(|it| it.tls), Ok(None));
}

#[test]
fn an_invalid_secure_port_is_refused() {
    for (ports, more, reason) in [
        (";2181;2281", "secureClientPort=2282", "the same secure address as secureClientPort"),
        (";2181;0", "", "1 to 65535"),
        (";2181;x", "", "server.1"),
        (";2181;2281;2381", "", "server.1"),
    ] {
        let error = parse(ports, more).expect_err(ports).to_string();
        assert!(error.contains(reason), "{error}");
    }
}

#[test]
fn a_secure_port_that_a_reconfiguration_would_lose_is_refused() {
    let in_zoo_cfg = parse(";2181", "reconfigEnabled=true").expect_err("it would be rewritten");
    let in_dynamic_file = dynamic::parse("server.1=a:1:2;3;4", 7).expect_err("it would be dropped");
    for error in [in_zoo_cfg, in_dynamic_file] {
        assert!(error.to_string().contains("ZooKeeper 3.10"), "{error}");
    }
}

#[test]
fn a_peer_may_send_secure_ports() {
    let text = "server.1=a:1:2:participant;0.0.0.0:3;0.0.0.0:4\n\
                server.2=b:1:2:participant;;0.0.0.0:4\nversion=0";
    let without = "server.1=a:1:2:participant;0.0.0.0:3\nserver.2=b:1:2:participant\nversion=0";
    assert_eq!(Ensemble::parse_received(text).map(|it| it.to_text()), Ok(without.into()));
}
