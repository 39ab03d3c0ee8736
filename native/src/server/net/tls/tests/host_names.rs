//! Tests of host name verification, between servers and by clients.

use rcgen::{CertificateParams, DnType};
use zablab_core::config::{ClientAuth, TlsContext, TlsSide};

use super::fixtures::{
    Authority, assert_refused, connect_peers, socket_pair, test_store, tls_mode, with_stores,
};
use crate::server::net::tls::Connector;

const SERVER_MISMATCH: &str = "ssl.quorum.hostnameVerification: certificate does not match";

/// Enables every host name check between servers.
fn checking(tls: TlsContext) -> TlsContext {
    TlsContext {
        side: TlsSide::Quorum,
        checks_servers: true,
        checks_clients: true,
        reverse_lookup: true,
        ..tls
    }
}

#[tokio::test]
async fn verifies_peers_by_common_name() {
    // This certificate has a common name but no alternative names.
    let named = checking(with_stores(test_store("java8.jks"), test_store("members.jks")));
    connect_peers(&named, &named, "localhost").await.expect("the common name matches");
    connect_peers(&named, &named, "127.0.0.1").await.expect("reverse DNS matches");
    assert_refused(connect_peers(&named, &named, "other").await, SERVER_MISMATCH);

    let no_lookup = TlsContext { reverse_lookup: false, ..named.clone() };
    assert_refused(connect_peers(&no_lookup, &named, "127.0.0.1").await, SERVER_MISMATCH);
    let client_mismatch =
        "ssl.quorum.clientHostnameVerification: certificate does not match 127.0.0.1";
    assert_refused(connect_peers(&named, &no_lookup, "localhost").await, client_mismatch);
}

#[tokio::test]
async fn verifies_peers_by_alternative_name() {
    let authority = Authority::new();
    let by_address = checking(authority.server());
    connect_peers(&by_address, &by_address, "other").await.expect("the address matches");

    // The common name is ignored when there are alternative names.
    let key_store = authority.file("far.pem", &authority.identity("localhost", "10.0.0.1"));
    let far = TlsContext { key_store, ..by_address.clone() };
    assert_refused(connect_peers(&by_address, &far, "localhost").await, SERVER_MISMATCH);
}

#[tokio::test]
async fn an_address_does_not_match_a_dns_name() {
    let authority = Authority::new();
    let tls = TlsContext { checks_servers: true, ..authority.server() };
    let mut params = CertificateParams::default();
    params.subject_alt_names =
        vec![rcgen::SanType::DnsName("127.0.0.1".try_into().expect("ASCII"))];
    let key_store = authority.file("dns.pem", &authority.issue(&params));

    let refused = connect_peers(&tls, &TlsContext { key_store, ..tls.clone() }, "127.0.0.1").await;
    assert_refused(refused, "certificate does not match 127.0.0.1; valid for DNS:127.0.0.1");
}

#[tokio::test]
async fn a_client_verifies_the_host_according_to_fips_mode() {
    let authority = Authority::new();
    // The names in the certificate, the host, and whether it is accepted with and without FIPS.
    let cases = [
        ("server", Some("127.0.0.1"), "127.0.0.1", true, true),
        ("server", Some("127.0.0.1"), "zk1.example", false, true),
        ("server", Some("*.example"), "zk1.example", true, true),
        ("server", Some("zk1.*"), "zk1.example", false, true),
        ("*", None, "zk1", false, true),
        ("127.0.0.1", None, "127.0.0.1", false, true),
        ("zk1.example", Some("127.0.0.2"), "zk1.example", true, false),
        ("zk1.example", Some("zk2.example"), "zk1.example", false, false),
    ];

    for (common, alternative, host, fips, non_fips) in cases {
        let names = Vec::from_iter(alternative.map(String::from));
        let mut params = CertificateParams::new(names).expect("a name");
        params.distinguished_name.push(DnType::CommonName, common);
        let key_store = authority.file("named.pem", &authority.issue(&params));
        let accept_mode = tls_mode(&TlsContext {
            key_store,
            client_auth: ClientAuth::None,
            ..authority.server()
        });
        let roots = authority.file("roots.pem", &authority.pem).location;

        for (mode, expected) in [("", fips), ("zookeeper.fips-mode=false", non_fips)] {
            let file = format!(
                "zookeeper.client.secure=true\nzookeeper.ssl.trustStore.location={roots}\n{mode}"
            );
            let config = zablab_core::config::ClientConfig::read(&[], &file, false).expect("valid");
            let connector = Connector::from_properties(&config.tls.expect("TLS is on"));
            let connector = connector.expect("the store is valid");

            let (client, server, remote) = socket_pair().await;
            let (outcome, _) =
                tokio::join!(connector.connect(client, host), accept_mode.accept(server, remote));
            assert_eq!(outcome.is_ok(), expected, "{common} {alternative:?} for {host} {mode}");
        }
    }
}
