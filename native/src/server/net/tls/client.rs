//! TLS for outgoing connections, from either a client or a server.

use std::io;
use std::net::IpAddr;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustls::client::Resumption;
use rustls::pki_types::ServerName;
use rustls::sign::CertifiedKey;
use rustls::{ClientConfig, ClientConnection, ConfigBuilder, WantsVerifier};
use tokio::net::TcpStream;
use tokio::time::timeout;
use zablab_core::config::{ClientTls, Store, TlsContext};

use super::host::HostCheck;
use super::peer_stores::PeerStores;
use super::reload::Reloadable;
use super::trust::TrustVerifier;
use super::{context, store};
use crate::common::crypto;
use crate::server::net::stream::Stream;
use crate::server::net::{HANDSHAKE_TIMEOUT, handshake_timed_out};

/// The PEM files of a client.
#[derive(Clone, Debug)]
pub struct ClientFiles {
    /// The trusted server certificates or CA certificates.
    pub ca: PathBuf,
    /// The client certificate and its chain, for servers that request one.
    pub cert: Option<PathBuf>,
    /// The certificate's private key. If `None`, the key is in the certificate file.
    pub key: Option<PathBuf>,
}

/// Performs TLS handshakes on outgoing connections.
#[derive(Debug)]
pub struct Connector {
    builder: ConfigBuilder<ClientConfig, WantsVerifier>,
    trust: Reloadable<TrustVerifier>,
    identity: Option<Reloadable<CertifiedKey>>,
    host_check: HostCheck,
}

impl Connector {
    /// Creates a client's connector from PEM files.
    ///
    /// # Errors
    /// Fails if a file is unreadable or invalid.
    pub fn load(files: &ClientFiles) -> Result<Connector, String> {
        let builder = ClientConfig::builder_with_provider(Arc::new(crypto::provider()));
        let builder = builder.with_safe_default_protocol_versions();
        let builder = builder.map_err(|error| error.to_string())?;

        let trust = read_store(&files.ca, |ca| TrustVerifier::new(store::certificates(ca)?))?;
        let identity = match (&files.cert, &files.key) {
            (None, _) => None,
            (Some(both), None) => Some(read_store(both, store::identity)?),
            (Some(cert), Some(key)) => {
                let chain = read_store(cert, store::certificates)?;
                Some(read_store(key, |key| store::identity_with_chain(chain, key))?)
            }
        };

        let trust = Reloadable::fixed(trust);
        let identity = identity.map(Reloadable::fixed);
        Ok(Connector { builder, trust, identity, host_check: HostCheck::DialedHost })
    }

    /// Creates a client's connector from the `zookeeper.ssl.*` properties.
    ///
    /// # Errors
    /// The error names the invalid file or configuration key.
    pub fn from_properties(tls: &ClientTls) -> Result<Connector, String> {
        let identity =
            if tls.has_key_store { Some(context::identity(&tls.context)?) } else { None };
        let builder = context::builder(&tls.context, ClientConfig::builder_with_provider)?;
        let trust = Reloadable::fixed(context::load_trust_store(&tls.context)?);
        let host_check = if tls.is_fips_mode && tls.context.checks_servers {
            HostCheck::Https
        } else {
            HostCheck::for_servers(&tls.context)
        };
        Ok(Connector { builder, trust, identity: identity.map(Reloadable::fixed), host_check })
    }

    /// Creates a server's connector for connections to its peers.
    ///
    /// # Errors
    /// The error names the invalid configuration key.
    pub fn for_peers(tls: &TlsContext, stores: &PeerStores) -> Result<Connector, String> {
        let builder = context::builder(tls, ClientConfig::builder_with_provider)?;
        let PeerStores { identity, trust } = stores.clone();
        let trust = trust.expect("a server that dials with TLS has loaded its trust store");
        let host_check = HostCheck::for_servers(tls);
        Ok(Connector { builder, trust, identity: Some(identity), host_check })
    }

    /// Performs the TLS handshake and verifies the server's certificate against `host`.
    ///
    /// # Errors
    /// Fails on a socket error, a TLS error or a timeout.
    pub async fn connect(&self, socket: TcpStream, host: &str) -> io::Result<Stream> {
        let address = socket.peer_addr()?.ip().to_canonical();
        // The name is used only for SNI, which does not accept every resolvable host name.
        let name = ServerName::try_from(host.to_owned()).unwrap_or(address.into());
        let session = ClientConnection::new(Arc::new(self.config()), name);
        let stream = Stream::new_tls(socket, session.map_err(io::Error::other)?);

        let outcome = match timeout(HANDSHAKE_TIMEOUT, stream.handshake()).await {
            Ok(Ok(())) => self.verify_host(&stream, host, address).await,
            Ok(Err(error)) => Err(error),
            Err(_) => Err(handshake_timed_out(HANDSHAKE_TIMEOUT)),
        };

        // Callers treat `InvalidData` as a TLS failure that a retry cannot fix.
        outcome.map_err(|error| match error.kind() {
            io::ErrorKind::PermissionDenied => io::Error::new(io::ErrorKind::InvalidData, error),
            _ => error,
        })?;
        Ok(stream)
    }

    /// May need lookups, which do not count toward the handshake's timeout.
    async fn verify_host(&self, stream: &Stream, host: &str, address: IpAddr) -> io::Result<()> {
        let certificate = stream.certificate().ok_or(io::ErrorKind::PermissionDenied)?;
        self.host_check.verify(&certificate, host, address).await
    }

    /// Returns the configuration for one connection, with the current contents of both stores.
    /// [`TrustVerifier`] does not check host names; [`Connector::connect`] does so before any data
    /// is sent.
    fn config(&self) -> ClientConfig {
        let builder = self.builder.clone().dangerous();
        let builder = builder.with_custom_certificate_verifier(self.trust.get());
        let mut config = match &self.identity {
            Some(it) => builder.with_client_cert_resolver(context::cert_resolver(it.get())),
            None => builder.with_no_client_auth(),
        };
        // A resumed session would skip the validation of the certificate.
        config.resumption = Resumption::disabled();
        config
    }
}

fn read_store<T>(path: &Path, read: impl FnOnce(&Store) -> Result<T, String>) -> Result<T, String> {
    let store = Store::new(path.display().to_string());
    read(&store).map_err(|error| format!("{}: {error}", store.location))
}
