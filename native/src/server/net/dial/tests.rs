use std::net::SocketAddr;

use tokio::net::{TcpListener, TcpSocket};
use tokio::time::sleep;
use zablab_core::limits::ELECTION_CONNECT_MS;

use super::*;
use crate::server::net::resolver::tests::ManualResolver;

/// Far longer than any connection on loopback takes, and far shorter than TCP's own timeouts.
const PATIENCE: Duration = Duration::from_secs(60);

fn dialer(resolver: &'static Resolver, addrs: &[HostPort]) -> Dialer {
    Dialer {
        port: PortKind::Election,
        server: None,
        addrs: addrs.to_vec(),
        attempt_delay: Duration::from_millis(50),
        resolver,
        liveness: Liveness::default(),
        connector: None,
        tls_monitor: None,
        login: None,
        initial_message: None,
        observer: None,
    }
}

async fn listen() -> (TcpListener, SocketAddr) {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let address = listener.local_addr().expect("a local address");
    (listener, address)
}

/// Reserves a port that refuses connections until its socket listens.
fn closed_port() -> (TcpSocket, SocketAddr) {
    let socket = TcpSocket::new_v4().expect("a socket");
    socket.bind(([127, 0, 0, 1], 0).into()).expect("a free port");
    let address = socket.local_addr().expect("a local address");
    (socket, address)
}

fn named(address: SocketAddr) -> HostPort {
    HostPort { host: "zoo".into(), port: address.port() }
}

/// Returns the address that accepted the connection.
async fn connect(dialer: Dialer) -> Option<SocketAddr> {
    let connected = timeout(PATIENCE, dialer.connect_any()).await.expect("the attempt ends");
    connected.map(|(_, (_, remote))| remote)
}

#[tokio::test]
async fn the_connect_timeout_excludes_the_lookup() {
    let (_listener, address) = listen().await;
    let names = ManualResolver::new();
    let connecting = tokio::spawn(connect(dialer(names.resolver, &[named(address)])));
    sleep(Duration::from_millis(ELECTION_CONNECT_MS + 200)).await;
    names.answer(&["127.0.0.1"]);
    assert_eq!(connecting.await.expect("no panic"), Some(address));
}

#[tokio::test]
async fn a_failed_lookup_connects_to_the_last_known_address() {
    let (_listener, address) = listen().await;
    let names = ManualResolver::knowing(&named(address), "127.0.0.1");
    names.fail();
    assert_eq!(connect(dialer(names.resolver, &[named(address)])).await, Some(address));
}

#[tokio::test]
async fn a_peer_that_returns_during_an_endless_lookup_is_reached() {
    let (socket, address) = closed_port();
    let names = ManualResolver::knowing(&named(address), "127.0.0.1");
    let connecting = tokio::spawn(connect(dialer(names.resolver, &[named(address)])));
    sleep(Duration::from_millis(500)).await;
    let _listener = socket.listen(1).expect("the port is reserved");
    assert_eq!(connecting.await.expect("no panic"), Some(address));
}

#[tokio::test]
async fn a_slow_lookup_finds_a_peer_that_has_moved() {
    let (_listener, address) = listen().await;
    let names = ManualResolver::knowing(&named(address), "127.0.0.2");
    let connecting = tokio::spawn(connect(dialer(names.resolver, &[named(address)])));
    sleep(Duration::from_millis(500)).await;
    names.answer(&["127.0.0.1"]);
    assert_eq!(connecting.await.expect("no panic"), Some(address));
}

#[tokio::test]
async fn an_error_says_which_address_was_tried_and_why() {
    let (_socket, address) = closed_port();
    let error_of = async |names: ManualResolver| {
        let attempt = dialer(names.resolver, &[]).attempt(&named(address));
        attempt.run().await.expect_err("the port is closed").to_string()
    };

    let names = ManualResolver::new();
    names.answer(&["127.0.0.1"]);
    let error = error_of(names).await;
    assert!(error.ends_with("; zoo resolves to 127.0.0.1"), "{error}");

    let names = ManualResolver::knowing(&named(address), "127.0.0.1");
    names.fail();
    let error = error_of(names).await;
    assert!(error.contains("last known address of zoo, 127.0.0.1 (failed to lookup"), "{error}");
}

#[tokio::test]
async fn a_refusal_on_one_network_ends_the_wait_for_a_silent_one() {
    let (_socket, address) = closed_port();
    let refusing = HostPort { host: "127.0.0.1".into(), port: address.port() };
    // The lookup of the other address never ends.
    let names = ManualResolver::new();
    assert_eq!(connect(dialer(names.resolver, &[named(address), refusing])).await, None);
}

#[cfg(target_os = "linux")]
#[tokio::test]
async fn a_checked_connection_fails_when_its_packets_are_lost() {
    use socket2::{SockFilter, SockRef};
    use tokio::io::{AsyncReadExt, AsyncWriteExt};

    let (listener, address) = listen().await;
    let mut ours = TcpStream::connect(address).await.expect("the port is open");
    let (theirs, _) = listener.accept().await.expect("a connection");
    let liveness = Liveness { keep_alive: false, checks_reachability: true };
    liveness.apply(&ours).expect("the options exist");

    // The BPF program `ret #0` drops every packet before TCP sees it.
    SockRef::from(&theirs).attach_filter(&[SockFilter::new(6, 0, 0, 0)]).expect("a valid filter");
    ours.write_all(b"vote").await.expect("the data is buffered");
    let read = timeout(PATIENCE, ours.read(&mut [0])).await.expect("the loss is noticed");
    assert_eq!(read.expect_err("the connection fails").kind(), io::ErrorKind::TimedOut);
}
