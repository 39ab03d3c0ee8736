//! Tests of the errors and warnings for stores and cipher suites at startup.

use std::time::Duration;

use rcgen::CertificateParams;
use rustls::pki_types::UnixTime;
use zablab_core::config::{ClientAuth, QuorumTls, Store, TlsContext, TlsVersion};

use super::fixtures::{Authority, peer_stores, test_store, with_stores};
use crate::server::net::tls::{Acceptor, Monitor, PeerStores, checks};

/// 2000-01-01T00:00:00Z in seconds since the Unix epoch.
const YEAR_2000_SECS: i64 = 946_684_800;
const SECS_PER_DAY: i64 = 86_400;

fn load_error(tls: &TlsContext) -> String {
    Acceptor::load(tls).expect_err("loading should fail")
}

/// Returns the error for a key store with this content, without the prefix that names the file.
fn key_store_error(content: &str) -> String {
    let authority = Authority::new();
    let good = authority.server();
    let key_store = authority.file("bad.pem", content);
    let message = load_error(&TlsContext { key_store: key_store.clone(), ..good });
    let prefix = format!("ssl.keyStore.location={}: ", key_store.location);
    message.strip_prefix(&prefix).unwrap_or_else(|| panic!("{message}")).to_owned()
}

/// Returns a new certificate and its private key, both in PEM format.
fn certificate_and_key(name: &str) -> (String, String) {
    let pem = Authority::new().identity(name, "127.0.0.1");
    let (certificate, key) = pem.split_at(pem.find("-----BEGIN PRIVATE").expect("a key"));
    (certificate.to_owned(), key.to_owned())
}

#[test]
fn reports_why_a_key_store_is_unusable() {
    let (certificate, key) = certificate_and_key("server");
    assert_eq!(key_store_error("nothing"), "no certificate found");
    assert!(key_store_error(&certificate).starts_with("no private key found"));
    assert_eq!(key_store_error(&key), "no certificate found");

    let message = key_store_error(&certificate.replace("-----END", ""));
    assert!(message.starts_with("invalid PEM"), "{message}");

    let encrypted = certificate.clone() + &key.replace("PRIVATE", "ENCRYPTED PRIVATE");
    assert!(key_store_error(&encrypted).contains("openssl pkcs8"));

    let (_, other_key) = certificate_and_key("other");
    let message = key_store_error(&(certificate + &other_key));
    assert_eq!(message, "the private key does not match the first certificate");
}

#[test]
fn a_server_needs_a_valid_trust_store_only_if_it_verifies_peers() {
    let authority = Authority::new();
    let trust_store = Some(authority.file("invalid.pem", "nothing"));
    let invalid = TlsContext { trust_store, ..authority.quorum() };
    let start = |calls, client_auth| {
        let context = TlsContext { client_auth, ..invalid.clone() };
        let stores =
            PeerStores::load(&QuorumTls { calls, is_unified: true, context: context.clone() })?;
        Acceptor::for_peers(&context, &stores)?;
        Ok::<_, String>(Monitor::new(&context, stores))
    };

    start(false, ClientAuth::None).expect("the trust store is not used");
    for (calls, client_auth) in
        [(true, ClientAuth::None), (false, ClientAuth::Want), (false, ClientAuth::Need)]
    {
        let error = start(calls, client_auth).expect_err("the trust store is used");
        assert!(error.starts_with("ssl.quorum.trustStore.location="), "{error}");
    }
}

#[test]
fn reports_missing_store_files() {
    let authority = Authority::new();
    let good = authority.server();

    let missing = TlsContext { key_store: Store::new("/nowhere/k.pem".into()), ..good.clone() };
    assert!(load_error(&missing).starts_with("ssl.keyStore.location=/nowhere/k.pem: No such file"));

    let trust_store = Some(Store::new("/nowhere/t.pem".into()));
    let missing = TlsContext { trust_store, ..good.clone() };
    assert!(
        load_error(&missing).starts_with("ssl.trustStore.location=/nowhere/t.pem: No such file")
    );
}

#[test]
fn reports_unusable_cipher_suites() {
    let authority = Authority::new();
    let good = authority.server();

    let suites =
        TlsContext { cipher_suites: Some(vec!["TLS_RSA_WITH_RC4".into()]), ..good.clone() };
    let message = load_error(&suites);
    assert!(
        message.starts_with("ssl.ciphersuites: no supported suite; expected one of TLS_AES_"),
        "{message}"
    );

    let one = Some(vec![String::from("TLS_AES_128_GCM_SHA256")]);
    Acceptor::load(&TlsContext { cipher_suites: one.clone(), ..good.clone() })
        .expect("unsupported setting");
    let old = TlsContext { cipher_suites: one, versions: [TlsVersion::V1_2].into(), ..good };
    assert!(load_error(&old).starts_with("ssl.enabledProtocols with ssl.ciphersuites: "));
}

#[test]
fn unsupported_suites_are_reported() {
    const CBC: &str = "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384";
    let authority = Authority::new();
    let with = |suite: &str| TlsContext {
        cipher_suites: Some(vec![suite.into(), CBC.into()]),
        ..authority.server()
    };

    let error = Acceptor::load(&with("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256")).expect_err("no RSA");
    assert!(error.starts_with("ssl.ciphersuites: no supported suite matches the key"), "{error}");

    let warnings = checks::warnings(&with("TLS_AES_128_GCM_SHA256"), UnixTime::now());
    assert!(warnings[0].ends_with(CBC) && warnings[1].contains("TLSv1.2"), "{warnings:?}");
}

#[test]
fn expiry_is_reported_with_file_subject_and_date() {
    let mut params = CertificateParams::default();
    params.not_after = rcgen::date_time_ymd(2000, 1, 1);
    let authority = Authority::self_signed(params);
    let store = authority.own_store();
    let tls = with_stores(store.clone(), store.clone());

    let problems = |days: i64| {
        let now = Duration::from_secs((YEAR_2000_SECS + days * SECS_PER_DAY).cast_unsigned());
        let problems = checks::date_problems(&tls, UnixTime::since_unix_epoch(now));
        problems.into_iter().map(|it| (it.message, it.is_fatal)).collect::<Vec<_>>()
    };
    let expected = |verb: &str, is_fatal| {
        let what = format!("\"CN=rcgen self signed cert\" {verb} on 2000-01-01T00:00:00Z");
        let line = |key| format!("ssl.{key}.location={}: the certificate {what}", store.location);
        ["keyStore", "trustStore"].map(|key| (line(key), is_fatal))
    };

    assert_eq!(problems(-31), []);
    assert_eq!(problems(-29), expected("expires", false));
    assert_eq!(problems(1), expected("expired", true));
}

#[test]
fn unsupported_algorithms_fail_startup() {
    let sha512 = with_stores(test_store("ecdsa-sha512.pem"), test_store("ecdsa-sha512-root.pem"));
    let error = peer_stores(&sha512).expect_err("no other server would accept it");
    assert!(error.contains("signature algorithm ecdsa-with-SHA512 is not supported"), "{error}");
    let p521 = with_stores(test_store("version-1.pem"), test_store("p521-root.pem"));
    let error = Acceptor::load(&p521).expect_err("no client would be accepted");
    assert!(error.contains("\"CN=p521\": its key is not supported"), "{error}");
}
