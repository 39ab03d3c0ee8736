//! Certificates, stores and loopback connections that the TLS tests share.

use std::fs;
use std::io::{self, Read, Write};
use std::net::{IpAddr, Ipv4Addr, TcpStream as StdStream};
use std::path::PathBuf;
use std::sync::Arc;
use std::thread;

use rcgen::{BasicConstraints, CertificateParams, DnType, IsCa, Issuer, KeyPair};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::{ClientConfig, ClientConnection, RootCertStore, StreamOwned};
use tokio::net::{TcpListener, TcpStream};
use zablab_core::config::{
    ClientAuth, Password, QuorumTls, Store, TlsContext, TlsSide, TlsVersion,
};

use crate::common::crypto;
use crate::common::testing::TempDir;
use crate::server::net::Stream;
use crate::server::net::tls::context::protocol_version;
use crate::server::net::tls::{AcceptMode, Acceptor, Connector, PeerStores};

/// A certificate authority for tests.
pub(super) struct Authority {
    pub(super) pem: String,
    key_pem: String,
    issuer: Issuer<'static, KeyPair>,
    dir: TempDir,
}

impl Authority {
    pub(super) fn new() -> Authority {
        let mut params = CertificateParams::default();
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        Authority::self_signed(params)
    }

    /// Creates an issuer with a self-signed certificate, which need not be a valid CA certificate.
    pub(super) fn self_signed(params: CertificateParams) -> Authority {
        let key = KeyPair::generate().expect("a key");
        let pem = params.self_signed(&key).expect("signing failed").pem();
        let key_pem = key.serialize_pem();
        Authority { pem, key_pem, issuer: Issuer::new(params, key), dir: TempDir::new() }
    }

    /// Writes the authority's own certificate and key to a store.
    pub(super) fn own_store(&self) -> Store {
        self.file("own.pem", &format!("{}{}", self.pem, self.key_pem))
    }

    /// Issues a certificate, and returns it with its key in PEM format.
    pub(super) fn issue(&self, params: &CertificateParams) -> String {
        let key = KeyPair::generate().expect("a key");
        let signed = params.signed_by(&key, &self.issuer).expect("signing failed");
        signed.pem() + &key.serialize_pem()
    }

    /// Issues a certificate for `name` and `address`, and returns it with its key in PEM format.
    pub(super) fn identity(&self, name: &str, address: &str) -> String {
        let mut params = CertificateParams::new([String::from(address)]).expect("an address");
        params.distinguished_name = rcgen::DistinguishedName::new();
        params.distinguished_name.push(DnType::OrganizationName, "Zablab, Inc.");
        params.distinguished_name.push(DnType::CommonName, name);
        self.issue(&params)
    }

    /// Writes a store in the authority's directory, replacing any file of that name.
    pub(super) fn file(&self, name: &str, content: &str) -> Store {
        let path: PathBuf = self.dir.path().join(name);
        fs::write(&path, content).expect("write failed");
        Store::new(path.display().to_string())
    }

    /// Returns a server configuration with a newly issued certificate.
    pub(super) fn server(&self) -> TlsContext {
        let trust_store = self.file("roots.pem", &self.pem);
        let key_store = self.file("server.pem", &self.identity("server", "127.0.0.1"));
        with_stores(key_store, trust_store)
    }

    /// Returns the same as [`Authority::server`], for connections between servers.
    pub(super) fn quorum(&self) -> TlsContext {
        TlsContext { side: TlsSide::Quorum, ..self.server() }
    }

    /// Returns a client configuration with an optional client certificate.
    pub(super) fn client(&self, identity: Option<&str>, version: TlsVersion) -> ClientConfig {
        let mut roots = RootCertStore::empty();
        let root = CertificateDer::from_pem_slice(self.pem.as_bytes()).expect("PEM");
        roots.add(root).expect("a root");
        let builder = ClientConfig::builder_with_provider(Arc::new(crypto::provider()))
            .with_protocol_versions(&[protocol_version(&version)])
            .expect("unsupported setting")
            .with_root_certificates(roots);
        match identity {
            None => builder.with_no_client_auth(),
            Some(pem) => {
                let chain = CertificateDer::pem_slice_iter(pem.as_bytes()).flatten().collect();
                let key = PrivateKeyDer::from_pem_slice(pem.as_bytes()).expect("a key");
                builder.with_client_auth_cert(chain, key).expect("key mismatch")
            }
        }
    }
}

pub(super) fn with_stores(key_store: Store, trust_store: Store) -> TlsContext {
    TlsContext {
        side: TlsSide::Client,
        key_store,
        trust_store: Some(trust_store),
        client_auth: ClientAuth::Need,
        checks_servers: false,
        checks_clients: false,
        reverse_lookup: false,
        versions: [TlsVersion::V1_2, TlsVersion::V1_3].into(),
        cipher_suites: None,
        reloads: false,
    }
}

/// Returns a store from `tests/vectors/stores`.
pub(super) fn test_store(name: &str) -> Store {
    let location = format!("{}/../tests/vectors/stores/{name}", env!("CARGO_MANIFEST_DIR"));
    Store { password: Password::new("secret"), ..Store::new(location) }
}

/// Returns the client's and the server's end of a loopback connection, and the client's address.
pub(super) async fn socket_pair() -> (TcpStream, TcpStream, IpAddr) {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let addr = listener.local_addr().expect("no local address");
    let client = TcpStream::connect(addr).await.expect("connect failed");
    let (server, remote) = listener.accept().await.expect("accept failed");
    (client, server, remote.ip())
}

/// Accepts one connection from a client that runs `call` on its own thread.
pub(super) async fn accept_one<T: Send + 'static>(
    accept_mode: &AcceptMode,
    call: impl FnOnce(StdStream) -> T + Send + 'static,
) -> (io::Result<Stream>, thread::JoinHandle<T>) {
    let (client, server, remote) = socket_pair().await;
    let socket = client.into_std().expect("deregistering failed");
    socket.set_nonblocking(false).expect("setting the mode failed");

    let client = crate::common::threads::start_or_exit("test", move || call(socket));
    (accept_mode.accept(server, remote).await, client)
}

/// Waits for a client's thread without blocking the server's tasks.
pub(super) async fn join_client<T: Send + 'static>(client: thread::JoinHandle<T>) -> T {
    let joined = tokio::task::spawn_blocking(|| client.join()).await.expect("join failed");
    joined.expect("the client panicked")
}

pub(super) fn tls_client(
    config: ClientConfig,
    socket: StdStream,
) -> StreamOwned<ClientConnection, StdStream> {
    let name = ServerName::from(IpAddr::from(Ipv4Addr::LOCALHOST));
    let session = ClientConnection::new(Arc::new(config), name).expect("a session");
    StreamOwned::new(session, socket)
}

pub(super) fn tls_mode(tls: &TlsContext) -> AcceptMode {
    AcceptMode::Tls(Arc::new(Acceptor::load(tls).expect("invalid stores")))
}

/// Returns a client that writes and then reads. With TLS 1.3, a client sees a rejection only when
/// it reads.
pub(super) fn probe_client(
    config: ClientConfig,
) -> impl FnOnce(StdStream) -> Result<(), String> + Send + 'static {
    move |socket| {
        let mut stream = tls_client(config, socket);
        let mut byte = [0];
        let write = stream.write_all(b"x").and_then(|()| stream.flush());
        write.and_then(|()| stream.read(&mut byte)).map(drop).map_err(|error| error.to_string())
    }
}

/// Connects one server to another as `host`. Returns the authenticated subject, or the errors of
/// both sides.
pub(super) async fn connect_peers(
    from: &TlsContext,
    to: &TlsContext,
    host: &str,
) -> Result<String, String> {
    handshake(&peer(from).0, &peer(to).1, host).await
}

/// Loads the stores of a server with `sslQuorum`.
pub(super) fn peer_stores(tls: &TlsContext) -> Result<PeerStores, String> {
    PeerStores::load(&QuorumTls { calls: true, is_unified: false, context: tls.clone() })
}

/// Returns what a server uses for outgoing and for incoming connections.
pub(super) fn peer(tls: &TlsContext) -> (Connector, AcceptMode) {
    let stores = peer_stores(tls).expect("invalid stores");
    let acceptor = Acceptor::for_peers(tls, &stores).expect("invalid settings");
    let connector = Connector::for_peers(tls, &stores).expect("invalid settings");
    (connector, AcceptMode::Tls(Arc::new(acceptor)))
}

pub(super) async fn handshake(
    connector: &Connector,
    accept_mode: &AcceptMode,
    host: &str,
) -> Result<String, String> {
    let (client, server, remote) = socket_pair().await;
    match tokio::join!(connector.connect(client, host), accept_mode.accept(server, remote)) {
        (Ok(_), Ok(stream)) => Ok(stream.subject().expect("no client certificate").to_owned()),
        (client, server) => Err(format!("{:?} {:?}", client.err(), server.err())),
    }
}

#[track_caller]
pub(super) fn assert_refused(outcome: Result<String, String>, why: &str) {
    let message = outcome.expect_err(why);
    assert!(message.contains(why), "{message}");
}
