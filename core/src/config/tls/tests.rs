use super::*;
use crate::config::ServerConfig;

const SECURE: &str = "dataDir=/d\nsecureClientPort=2281\nssl.keyStore.location=/k.pem\n\
    ssl.trustStore.location=/t.pem\n";
const ENSEMBLE: &str = "dataDir=/d\nclientPort=1\ninitLimit=1\nsyncLimit=1\n\
    server.1=a:2:3\nserver.2=b:2:3\nserver.3=c:2:3\n\
    ssl.quorum.keyStore.location=/k.jks\nssl.quorum.trustStore.location=/t.jks\n";

fn parse(text: &str) -> Result<ServerConfig, String> {
    ServerConfig::parse(text, Some("1")).map_err(|error| error.to_string())
}

fn context(text: &str) -> TlsContext {
    parse(text).expect("valid configuration").tls.expect("TLS is enabled").context
}

#[test]
fn secure_port_alone_is_the_client_address() {
    let config = parse(SECURE).expect("no other port is needed");
    assert_eq!(config.membership.client_addr.to_string(), "0.0.0.0:2281");
    assert!(config.core.features.names_x509);
    assert_eq!(config.warnings, Vec::<String>::new());
    let Tls { plain, context, .. } = config.tls.expect("TLS is enabled");
    assert_eq!((plain, context.client_auth), (PlainPort::None, ClientAuth::Need));
    assert_eq!(context.key_store, Store::new("/k.pem".into()));
    assert!(!context.checks_clients && !context.reverse_lookup && !context.reloads);
    assert_eq!(context.versions.len(), 2);
}

#[test]
fn reads_zookeeper_tls_keys() {
    let text = "dataDir=/d\nclientPort=1\nsecureClientPort=2\nsecureClientPortAddress=[::1]\n\
        ssl.keyStore.location=/k\nssl.keyStore.type=jks\nssl.keyStore.passwordPath=/p\n\
        ssl.trustStore.location=/t\nssl.trustStore.type=PKCS12\nssl.trustStore.password=x\n\
        client.portUnification=true\nssl.clientHostnameVerification=true\nssl.clientAuth=WANT\n\
        ssl.enabledProtocols=TLSv1.3\nssl.ciphersuites=A, B\nssl.authProvider=x509\n\
        ssl.crl=false\nsslQuorum=false\nclient.certReload=true\nssl.allowReverseDnsLookup=true\n\
        X509AuthenticationProvider.superUser=CN=boss\n";
    let config = parse(text).expect("valid configuration");
    assert_eq!(config.warnings, Vec::<String>::new());
    assert_eq!(config.core.auth.x509_super.as_deref(), Some("CN=boss"));
    let context = TlsContext {
        side: TlsSide::Client,
        key_store: Store { password_path: Some("/p".into()), ..Store::new("/k".into()) },
        trust_store: Some(Store { password: Password::new("x"), ..Store::new("/t".into()) }),
        client_auth: ClientAuth::Want,
        checks_servers: true,
        checks_clients: true,
        reverse_lookup: true,
        versions: SortedSet::from([TlsVersion::V1_3]),
        cipher_suites: Some(vec!["A".into(), "B".into()]),
        reloads: true,
    };
    let addr = Some(HostPort { host: "::1".into(), port: 2 });
    assert_eq!(config.tls, Some(Tls { addr, plain: PlainPort::Unified, context }));
}

#[test]
fn unused_tls_settings_are_not_required() {
    let open = SECURE.replace("ssl.trustStore.location=/t.pem", "ssl.clientAuth=none");
    assert_eq!(context(&open).client_auth, ClientAuth::None);
    let unused = parse(&format!("{ENSEMBLE}ssl.keyStore.location=/k.bcfks\n"));
    let unused = unused.expect("unused keys are ignored");
    assert_eq!((unused.tls, unused.quorum_tls, unused.warnings), (None, None, Vec::new()));
    assert!(!unused.core.features.names_x509);
    let alone = parse("dataDir=/d\nclientPort=1\nsslQuorum=true\n").expect("valid standalone");
    assert_eq!(alone.quorum_tls, None);
}

#[test]
fn parses_java_protocol_names() {
    let versions = |line: &str| context(&format!("{SECURE}{line}")).versions;
    assert_eq!(versions("ssl.protocol=TLS"), SortedSet::from(ALL_VERSIONS));
    assert_eq!(versions("ssl.protocol=TLSv1.2"), SortedSet::from([TlsVersion::V1_2]));
    let old = "ssl.enabledProtocols=TLSv1.2,TLSv1.1";
    assert_eq!(versions(old), SortedSet::from([TlsVersion::V1_2]));
    let warning = "line 5: ssl.enabledProtocols lists obsolete TLSv1.1, which is ignored";
    assert_eq!(parse(&format!("{SECURE}{old}")).expect(old).warnings, [warning]);
}

#[test]
fn quorum_tls_verifies_peers_by_default() {
    let tls = |lines: &str| {
        parse(&format!("{ENSEMBLE}{lines}")).expect(lines).quorum_tls.expect("TLS is enabled")
    };
    let QuorumTls { calls, is_unified, context } = tls("sslQuorum=true");
    assert_eq!((calls, is_unified, context.client_auth), (true, false, ClientAuth::Need));
    assert!(context.checks_servers && context.checks_clients && context.reverse_lookup);
    let QuorumTls { calls, is_unified, context } = tls("portUnification=true\n\
        sslQuorumReloadCertFiles=true\nssl.quorum.hostnameVerification=false");
    assert_eq!((calls, is_unified, context.reloads), (false, true, true));
    assert!(!context.checks_servers && !context.checks_clients);
}

#[test]
fn rejects_unsupported_or_incomplete_settings() {
    for (line, why) in [
        ("ssl.crl=true", "certificate revocation is not supported"),
        ("ssl.context.supplier.class=Own", "custom SSL contexts are not supported"),
        ("ssl.clientAuth=maybe", "expected need, want or none"),
        ("ssl.keyStore.type=zip", "expected PEM, JKS or PKCS12"),
        ("ssl.keyStore.type=BCFKS", CONVERT_BCFKS),
        ("ssl.enabledProtocols=SSLv3", "expected TLSv1.2, TLSv1.3 or both"),
        ("ssl.authProvider=own", "only the x509 provider is supported"),
    ] {
        let said = parse(&format!("{SECURE}{line}\n")).expect_err(line);
        assert_eq!(said, format!("line 5: {line}: {why}"));
    }
    let between = format!("{ENSEMBLE}sslQuorum=true\n");
    for (side, text) in [(TlsSide::Client, SECURE), (TlsSide::Quorum, &between)] {
        for key in ["keyStore.location", "trustStore.location"].map(|name| side.key(name)) {
            let without = text.replace(&key, "#");
            assert_eq!(parse(&without).expect_err(&key), format!("{key} is missing"));
        }
    }
    let said = parse(&format!("{between}ssl.quorum.ocsp=true")).expect_err("unsupported");
    assert!(said.ends_with("certificate revocation is not supported"), "{said}");
    let address = "dataDir=/d\nclientPort=1\nsecureClientPortAddress=::1\n";
    assert_eq!(parse(address).expect_err("no port"), "secureClientPort is missing");
}
