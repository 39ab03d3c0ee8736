//! Tests of accepting connections and transferring data.

use std::io::{self, Read, Write};
use std::net::TcpStream as StdStream;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use zablab_core::config::TlsVersion;
use zablab_core::process::{Input, PortKind};
use zablab_core::types::ConnId;

use super::fixtures::{Authority, accept_one, join_client, probe_client, tls_client, tls_mode};
use crate::server::counters::Counters;
use crate::server::inbox::{Event, EventReceiver, inbox};
use crate::server::net::tls::{AcceptMode, Acceptor};
use crate::server::net::{Connection, ConnectionContext, ReadAheadTotal};

/// Collects received data until there are `count` bytes.
async fn received(mut events: EventReceiver, count: usize) -> (Vec<u8>, EventReceiver) {
    let mut all = Vec::new();
    while all.len() < count {
        let mut batch = Vec::new();
        events.wait(&mut batch).await;
        for event in batch {
            match event {
                Event::Input(Input::Bytes { chunk, .. }) => all.extend_from_slice(&chunk),
                Event::Input(Input::Drained { .. }) => {}
                other => panic!("{other:?} after {} bytes", all.len()),
            }
        }
    }
    (all, events)
}

#[tokio::test]
async fn transfers_large_payloads_with_both_versions() {
    const PAYLOAD_SIZE: usize = 8 << 20;
    let authority = Authority::new();
    let accept_mode = tls_mode(&authority.server());

    for version in [TlsVersion::V1_2, TlsVersion::V1_3] {
        let config = authority.client(Some(&authority.identity("bob", "10.0.0.1")), version);
        let (stream, client) = accept_one(&accept_mode, move |socket| {
            let mut stream = tls_client(config, socket);
            stream.write_all(&vec![b'c'; PAYLOAD_SIZE]).expect("write failed");
            stream.flush().expect("write failed");
            let mut all = Vec::new();
            // This fails unless the server sends a TLS `close_notify`.
            stream.read_to_end(&mut all).expect("unclean shutdown");
            all
        })
        .await;
        let stream = stream.expect("handshake failed");
        assert_eq!(stream.subject(), Some("CN=bob,O=Zablab\\, Inc."));

        let (inbox, events) = inbox();
        let counters = Arc::new(Counters::new());
        let remote = "127.0.0.1:1".parse().expect("an address");
        let idle_timeout = Duration::from_secs(10);
        let read_ahead = &ReadAheadTotal::default();
        let context =
            ConnectionContext { inbox: &inbox, counters: &counters, idle_timeout, read_ahead };
        let mut ours = Connection::start(context, ConnId(1), PortKind::Client, stream, remote);

        // The client uploads.
        let (all, events) = received(events, PAYLOAD_SIZE).await;
        assert!(all.len() == PAYLOAD_SIZE && all.iter().all(|byte| *byte == b'c'));

        // The client downloads.
        ours.send(Bytes::from_static(b"first"));
        ours.send(Bytes::from(vec![b's'; PAYLOAD_SIZE]));
        // The flush may be complete or partial, depending on the socket buffer.
        ours.flush(u64::MAX);
        ours.send(Bytes::from_static(b"last"));
        ours.flush(u64::MAX);
        ours.close();
        let all = join_client(client).await;
        assert_eq!(all.len(), 5 + PAYLOAD_SIZE + 4);
        assert!(all.starts_with(b"firsts") && all.ends_with(b"slast"));
        drop(events);
    }
}

#[tokio::test]
async fn unified_port_detects_tls_from_first_byte() {
    let authority = Authority::new();
    let tls = authority.server();
    let either = AcceptMode::Unified(Arc::new(Acceptor::load(&tls).expect("invalid stores")));

    let plain = |mut socket: StdStream| socket.write_all(b"ruok").map(|()| socket);
    let (stream, _client) = accept_one(&either, plain).await;
    assert_eq!(stream.expect("plaintext is accepted").subject(), None);

    let bob = authority.client(Some(&authority.identity("bob", "127.0.0.1")), TlsVersion::V1_3);
    let (stream, client) = accept_one(&either, probe_client(bob)).await;
    assert!(stream.expect("TLS is accepted").subject().is_some());
    client.join().expect("no panic").ok();

    let (gone, client) = accept_one(&either, drop).await;
    assert_eq!(gone.expect_err("no data was sent").kind(), io::ErrorKind::UnexpectedEof);
    client.join().expect("no panic");
}

#[tokio::test]
async fn tls_port_rejects_plaintext() {
    let authority = Authority::new();
    let tls = authority.server();
    let plain = |mut socket: StdStream| socket.write_all(b"ruok").map(|()| socket);

    let (refused, _client) = accept_one(&tls_mode(&tls), plain).await;
    let error = refused.expect_err("only TLS is accepted").to_string();
    assert_eq!(error, "the peer is not using TLS");
}

#[tokio::test]
async fn sessions_are_not_resumed() {
    let authority = Authority::new();
    let accept_mode = tls_mode(&authority.server());
    for version in [TlsVersion::V1_2, TlsVersion::V1_3] {
        let config = authority.client(Some(&authority.identity("bob", "10.0.0.1")), version);
        for _ in 0..2 {
            // Clones share the session cache.
            let config = config.clone();
            let (stream, client) = accept_one(&accept_mode, move |socket| {
                let mut stream = tls_client(config, socket);
                stream.read_exact(&mut [0]).expect("the server sends a byte");
                stream.conn.handshake_kind()
            })
            .await;
            let stream = stream.expect("handshake failed");
            stream.write_all(Bytes::from_static(b"x")).await.expect("write failed");
            assert_eq!(client.join().expect("no panic"), Some(rustls::HandshakeKind::Full));
        }
    }
}
