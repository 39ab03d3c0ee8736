//! Tests of the warnings about connections between servers that would fail.

use std::time::Duration;

use rcgen::CertificateParams;
use rustls::pki_types::UnixTime;
use zablab_core::config::{ServerEntry, TlsContext, TlsSide};

use super::fixtures::{Authority, peer_stores, with_stores};
use crate::server::net::tls::Monitor;

const SECS_PER_DAY: i64 = 24 * 3600;

fn monitor(tls: &TlsContext) -> Monitor {
    Monitor::new(tls, peer_stores(tls).expect("invalid stores"))
}

fn entry(host: &str) -> ServerEntry {
    ServerEntry::parse(&format!("{host}:2888:3888")).expect("a valid entry")
}

#[track_caller]
fn assert_warns(warnings: &[String], text: &str) {
    assert!(warnings.iter().any(|it| it.contains(text)), "{warnings:?}");
}

#[tokio::test]
async fn warns_daily_before_the_certificate_in_use_expires() {
    let mut params = CertificateParams::default();
    params.not_after = rcgen::date_time_ymd(3000, 1, 1);
    let expiry = params.not_after.unix_timestamp();
    let authority = Authority::self_signed(params);
    let store = authority.own_store();
    let tls = TlsContext { side: TlsSide::Quorum, ..with_stores(store.clone(), store) };
    let monitor = monitor(&tls);
    let check_on_day = async |day: i64| {
        let now = Duration::from_secs((expiry + day * SECS_PER_DAY).cast_unsigned());
        monitor.check(UnixTime::since_unix_epoch(now)).await
    };

    // A renewed file does not help a server that does not reload it.
    authority.file("own.pem", &authority.identity("renewed", "127.0.0.1"));
    assert_eq!(check_on_day(-31).await, [""; 0]);
    assert_warns(&check_on_day(-29).await, "expires on 3000-01-01");
    assert_eq!(check_on_day(-29).await, [""; 0]);
    assert_warns(&check_on_day(-28).await, "expires on 3000-01-01");
    assert_warns(&check_on_day(1).await, "will reject the certificate: certificate expired");
}

#[tokio::test]
async fn warns_if_the_certificate_does_not_name_the_own_host() {
    let authority = Authority::new();
    let monitor = monitor(&TlsContext { checks_servers: true, ..authority.quorum() });

    monitor.set_own_entry(&entry("127.0.0.1"));
    assert_eq!(monitor.check(UnixTime::now()).await, [""; 0]);
    monitor.set_own_entry(&entry("127.0.0.2"));
    let expected = "ssl.quorum.hostnameVerification: certificate does not match 127.0.0.2";
    assert_warns(&monitor.check(UnixTime::now()).await, expected);
}

#[tokio::test]
async fn warns_if_peers_cannot_match_the_source_address() {
    let authority = Authority::new();
    let key_store = authority.file("named.pem", &authority.identity("server", "localhost"));
    let named =
        TlsContext { key_store, checks_servers: true, checks_clients: true, ..authority.quorum() };
    let expected = "ssl.quorum.clientHostnameVerification: certificate does not match 127.0.0.1";

    for host in ["localhost", "0.0.0.0"] {
        let check = async |reverse_lookup| {
            let monitor = monitor(&TlsContext { reverse_lookup, ..named.clone() });
            monitor.set_own_entry(&entry(host));
            monitor.set_source([127, 0, 0, 1].into());
            monitor.check(UnixTime::now()).await
        };
        assert_eq!(check(true).await, [""; 0]);
        assert_warns(&check(false).await, expected);
    }
}
