//! Tests that no connection between servers has a limited number of records.

use rustls::{CipherSuite, SupportedCipherSuite};
use zablab_core::config::{TlsContext, TlsVersion};

use super::fixtures::{Authority, peer, socket_pair};

const AES_128: &str = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
const AES_256: &str = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";

fn tls12(tls: TlsContext, suite: Option<&str>) -> TlsContext {
    let cipher_suites = suite.map(|name| vec![name.to_owned()]);
    TlsContext { versions: [TlsVersion::V1_2].into(), cipher_suites, ..tls }
}

/// Returns the suite and the record limit of the dialing and of the accepting end.
async fn negotiate(from: &TlsContext, to: &TlsContext) -> [(CipherSuite, u64); 2] {
    let (connector, _) = peer(from);
    let (_, accept_mode) = peer(to);
    let (client, server, remote) = socket_pair().await;
    let ends =
        tokio::join!(connector.connect(client, "127.0.0.1"), accept_mode.accept(server, remote));
    [ends.0, ends.1].map(|end| match end.expect("handshake failed").cipher_suite() {
        Some(SupportedCipherSuite::Tls12(it)) => (it.common.suite, it.common.confidentiality_limit),
        other => panic!("expected TLS 1.2, found {other:?}"),
    })
}

#[tokio::test]
async fn servers_prefer_chacha20_with_tls12() {
    let authority = Authority::new();
    let ours = tls12(authority.quorum(), None);
    // The settings for clients have the order of rustls, which begins with AES-GCM.
    let prefers_aes = tls12(authority.server(), None);

    let expected = (CipherSuite::TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256, u64::MAX);
    for (from, to) in [(&ours, &ours), (&prefers_aes, &ours), (&ours, &prefers_aes)] {
        assert_eq!(negotiate(from, to).await, [expected; 2]);
    }
}

#[tokio::test]
async fn aes_gcm_has_no_record_limit_whichever_end_requires_it() {
    let authority = Authority::new();
    let default = authority.quorum();
    for suite in [AES_128, AES_256] {
        let only_aes = tls12(authority.quorum(), Some(suite));
        for (from, to) in [(&only_aes, &only_aes), (&only_aes, &default), (&default, &only_aes)] {
            for (negotiated, limit) in negotiate(from, to).await {
                assert_eq!((format!("{negotiated:?}").as_str(), limit), (suite, u64::MAX));
            }
        }
    }
}

#[tokio::test]
async fn clients_keep_the_record_limit() {
    let authority = Authority::new();
    let tls = tls12(authority.server(), Some(AES_128));
    assert_eq!(negotiate(&tls, &tls).await.map(|(_, limit)| limit), [1 << 24; 2]);
}
