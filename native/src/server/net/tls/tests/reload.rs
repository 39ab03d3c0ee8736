//! Tests of stores that change while a server runs.

use std::fs;
use std::sync::Arc;
use std::time::Duration;

use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, UnixTime};
use zablab_core::config::{TlsContext, TlsVersion};

use super::fixtures::{Authority, accept_one, handshake, peer, probe_client, tls_mode};
use crate::server::net::tls::reload::Watcher;
use crate::server::net::tls::{AcceptMode, Connector, certificate, context};

/// Polls `condition` until it holds, and panics with `expectation` if it never does.
async fn wait_until(expectation: &str, condition: impl AsyncFn() -> bool) {
    let poll = async {
        while !condition().await {
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(30), poll).await.expect(expectation);
}

#[test]
fn reloads_store_only_when_fully_written() {
    let authority = Authority::new();
    let watched = Watcher::new(&authority.server(), context::identity);
    let (mut watcher, current) = watched.expect("invalid stores");
    let first = current.get();
    let renewed = authority.identity("renewed", "127.0.0.1");

    watcher.poll();
    authority.file("server.pem", &renewed[..renewed.len() / 2]);
    watcher.poll();
    assert!(Arc::ptr_eq(&current.get(), &first));

    authority.file("server.pem", &renewed);
    watcher.poll();
    let expected = CertificateDer::from_pem_slice(renewed.as_bytes()).expect("invalid PEM");
    assert_eq!(current.get().cert, [expected]);
}

#[test]
fn an_invalid_trust_store_rejects_every_client() {
    let authority = Authority::new();
    let bob = authority.identity("bob", "10.0.0.1");
    let bob = CertificateDer::from_pem_slice(bob.as_bytes()).expect("invalid PEM");
    let watched = Watcher::new(&authority.server(), context::load_trust_store);
    let (mut watcher, current) = watched.expect("invalid stores");
    let mut trusts_after_poll = || {
        watcher.poll();
        current.get().validate(&bob, &[], UnixTime::now(), certificate::Role::Client).is_ok()
    };

    for invalid in [Some(""), Some(&authority.pem[..100]), None] {
        let path = authority.file("roots.pem", invalid.unwrap_or_default()).location;
        if invalid.is_none() {
            fs::remove_file(path).expect("the file exists");
        }
        assert!(trusts_after_poll(), "the file may be partially written");
        assert!(!trusts_after_poll(), "{invalid:?}");
        authority.file("roots.pem", &authority.pem);
        assert!(trusts_after_poll());
    }
}

#[test]
fn an_invalid_trust_store_keeps_the_last_valid_one_between_servers() {
    let [first, second] = [(); 2].map(|()| Authority::new());
    let watched = Watcher::new(&first.quorum(), context::load_trust_store);
    let (mut watcher, current) = watched.expect("invalid stores");
    let trusts = |issuer: &Authority| {
        let pem = issuer.identity("peer", "10.0.0.1");
        let leaf = CertificateDer::from_pem_slice(pem.as_bytes()).expect("invalid PEM");
        current.get().validate(&leaf, &[], UnixTime::now(), certificate::Role::Client).is_ok()
    };

    first.file("roots.pem", &second.pem);
    watcher.poll();
    let truncated = format!("{}{}", first.pem, &second.pem[..100]);
    for invalid in [Some(""), Some("corrupt"), Some(&truncated), None] {
        let path = first.file("roots.pem", invalid.unwrap_or_default()).location;
        if invalid.is_none() {
            fs::remove_file(path).expect("the file exists");
        }
        for _ in 0..3 {
            watcher.poll();
            assert!(trusts(&second) && !trusts(&first), "{invalid:?}");
        }
    }

    first.file("roots.pem", &first.pem);
    watcher.poll();
    assert!(trusts(&first) && !trusts(&second));
}

#[tokio::test]
async fn an_invalid_key_store_does_not_block_a_removal_in_either_direction() {
    let [kept, removed] = [(); 2].map(|()| Authority::new());
    let ours = TlsContext { reloads: true, ..kept.quorum() };
    let theirs = removed.quorum();
    for authority in [&kept, &removed] {
        authority.file("roots.pem", &format!("{}{}", kept.pem, removed.pem));
    }

    let ours = peer(&ours);
    let theirs = peer(&theirs);
    let connects = async |from: &(Connector, _), to: &(_, AcceptMode)| {
        handshake(&from.0, &to.1, "127.0.0.1").await.is_ok()
    };
    assert!(connects(&ours, &theirs).await && connects(&theirs, &ours).await);

    kept.file("server.pem", "invalid");
    kept.file("roots.pem", &kept.pem);
    wait_until("the removal applies", async || {
        !connects(&ours, &theirs).await && !connects(&theirs, &ours).await
    })
    .await;
    assert!(connects(&ours, &ours).await, "the previous key remains in use");
}

#[tokio::test]
async fn without_reloading_only_removals_from_the_trust_store_apply() {
    let [kept, removed, added] = [(); 3].map(|()| Authority::new());
    let tls = kept.server();
    kept.file("roots.pem", &format!("{}{}", kept.pem, removed.pem));
    let accept_mode = tls_mode(&tls);
    let is_accepted = async |issuer: &Authority| {
        let config = kept.client(Some(&issuer.identity("bob", "10.0.0.1")), TlsVersion::V1_3);
        accept_one(&accept_mode, probe_client(config)).await.0.is_ok()
    };
    assert!(is_accepted(&removed).await);

    kept.file("roots.pem", &format!("{}{}", kept.pem, added.pem));
    wait_until("the removal applies", async || {
        !is_accepted(&removed).await && is_accepted(&kept).await
    })
    .await;
    assert!(!is_accepted(&added).await);

    kept.file("roots.pem", "");
    wait_until("the last removal applies", async || !is_accepted(&kept).await).await;
}
