//! TLS for incoming connections, including client certificate verification.

use std::io;
use std::net::IpAddr;
use std::sync::Arc;

use rustls::pki_types::{CertificateDer, UnixTime};
use rustls::server::NoServerSessionStorage;
use rustls::sign::CertifiedKey;
use rustls::{ConfigBuilder, ServerConfig, ServerConnection, WantsVerifier};
use tokio::net::TcpStream;
use zablab_core::config::{ClientAuth, Store, TlsContext, TlsSide};

use super::certificate::{Certificate, Role};
use super::host::HostCheck;
use super::peer_stores::PeerStores;
use super::reload::Reloadable;
use super::trust::TrustVerifier;
use super::{checks, context, store};
use crate::server::net::stream::Stream;
use crate::server::net::tls_error::describe_certificate_error;

/// The first byte of a TLS handshake record (RFC 8446, section 5.1). No plaintext client or server
/// message starts with this byte.
const HANDSHAKE_RECORD: u8 = 22;

/// Performs TLS handshakes on incoming connections.
#[derive(Debug)]
pub struct Acceptor {
    builder: ConfigBuilder<ServerConfig, WantsVerifier>,
    identity: Reloadable<CertifiedKey>,
    /// The trust store, unless client certificates are not requested.
    trust: Option<Reloadable<TrustVerifier>>,
    /// The current on-disk trust store, if `trust` is not reloaded. ZooKeeper 3.9 rereads it for
    /// every client, so removing a certificate takes effect without a restart.
    latest_trust: Option<Reloadable<TrustVerifier>>,
    host_check: HostCheck,
    side: TlsSide,
}

/// The kinds of connection that a port accepts.
#[derive(Clone, Debug)]
pub enum AcceptMode {
    /// Plaintext only.
    Plain,
    /// TLS only.
    Tls(Arc<Acceptor>),
    /// Plaintext or TLS, detected from the first byte (port unification).
    Unified(Arc<Acceptor>),
}

impl AcceptMode {
    /// Performs the TLS handshake if this mode requires one, and verifies the client's host name.
    /// The caller must apply a timeout.
    ///
    /// # Errors
    /// Fails on a socket error, a TLS error or a rejected certificate.
    pub async fn accept(&self, socket: TcpStream, address: IpAddr) -> io::Result<Stream> {
        let stream = self.handshake(socket).await?;
        self.verify_host(&stream, address).await?;
        Ok(stream)
    }

    /// The second step of [`AcceptMode::accept`], which may need lookups.
    pub(in crate::server::net) async fn verify_host(
        &self,
        stream: &Stream,
        address: IpAddr,
    ) -> io::Result<()> {
        let (AcceptMode::Tls(acceptor) | AcceptMode::Unified(acceptor)) = self else {
            return Ok(());
        };
        let Some(certificate) = stream.certificate() else { return Ok(()) };
        acceptor.host_check.verify(&certificate, &address.to_string(), address).await
    }

    /// The first step of [`AcceptMode::accept`]. The stream must not be used before the second.
    pub(in crate::server::net) async fn handshake(&self, socket: TcpStream) -> io::Result<Stream> {
        match self {
            AcceptMode::Plain => Ok(socket.into()),
            AcceptMode::Tls(acceptor) => acceptor.accept_tls(socket).await,
            AcceptMode::Unified(acceptor) => acceptor.accept_unified(socket).await,
        }
    }
}

impl Acceptor {
    /// Creates the acceptor of a port for clients, and loads its key store and trust store.
    ///
    /// # Errors
    /// The error names the invalid file or configuration key.
    pub fn load(tls: &TlsContext) -> Result<Acceptor, String> {
        let builder = context::builder(tls, ServerConfig::builder_with_provider)?;
        let verifies = tls.client_auth != ClientAuth::None;
        let trust =
            if verifies { Some(Reloadable::load(tls, context::load_trust_store)?) } else { None };
        let identity = Reloadable::load(tls, context::server_identity)?;
        let latest_trust = if verifies && !tls.reloads {
            Some(Reloadable::watch(tls, context::load_trust_store)?)
        } else {
            None
        };

        checks::log_warnings(tls);
        let host_check = HostCheck::for_clients(tls);
        Ok(Acceptor { builder, identity, trust, latest_trust, host_check, side: tls.side })
    }

    /// Creates the acceptor of the quorum and election ports.
    ///
    /// # Errors
    /// The error names the invalid configuration key.
    pub(crate) fn for_peers(tls: &TlsContext, stores: &PeerStores) -> Result<Acceptor, String> {
        let verifies = tls.client_auth != ClientAuth::None;
        Ok(Acceptor {
            builder: context::builder(tls, ServerConfig::builder_with_provider)?,
            identity: stores.identity.clone(),
            trust: if verifies { stores.trust.clone() } else { None },
            latest_trust: None,
            host_check: HostCheck::for_clients(tls),
            side: tls.side,
        })
    }

    /// Returns the configuration for one connection, with the current contents of both stores.
    fn config(&self) -> ServerConfig {
        let builder = match &self.trust {
            Some(trust) => self.builder.clone().with_client_cert_verifier(trust.get()),
            None => self.builder.clone().with_no_client_auth(),
        };
        let mut config = builder.with_cert_resolver(context::cert_resolver(self.identity.get()));
        // A resumed session would skip validation of a certificate that has since expired. Also, a
        // peer that only asks to be connected back closes immediately, and an unread session ticket
        // would reset its connection before its initial message is read.
        config.session_storage = Arc::new(NoServerSessionStorage {});
        config.send_tls13_tickets = 0;
        // See `peer_suites` for the order between servers.
        config.ignore_client_order = self.side == TlsSide::Quorum;
        config
    }

    async fn accept_unified(&self, socket: TcpStream) -> io::Result<Stream> {
        let mut first = [0];
        match socket.peek(&mut first).await? {
            0 => Err(io::ErrorKind::UnexpectedEof.into()),
            _ if first == [HANDSHAKE_RECORD] => self.accept_tls(socket).await,
            _ => Ok(socket.into()),
        }
    }

    async fn accept_tls(&self, socket: TcpStream) -> io::Result<Stream> {
        let session = ServerConnection::new(Arc::new(self.config())).map_err(io::Error::other)?;
        let stream = Stream::new_tls(socket, session);
        stream.handshake().await?;

        // The handshake has verified that the certificate is trusted and that the client has its
        // key.
        let Some(certificate) = stream.certificate() else { return Ok(stream) };
        if let Some(trust) = &self.latest_trust {
            verify_chain(&stream.chain(), &trust.get()).map_err(|reason| {
                let reason = format!(
                    "the client certificate is not trusted by the current ssl.trustStore: {reason}"
                );
                io::Error::new(io::ErrorKind::PermissionDenied, reason)
            })?;
        }

        let no_name = || io::Error::other("cannot parse the certificate subject");
        let subject = Certificate::parse(&certificate).ok().and_then(|it| it.subject_text());
        Ok(stream.with_subject(subject.ok_or_else(no_name)?))
    }
}

/// Verifies a client's chain against a different trust store than the handshake used.
///
/// # Errors
/// Fails if the store cannot be read or does not trust the chain.
pub fn verify_client_chain(chain: &[CertificateDer<'_>], trusted: &Store) -> Result<(), String> {
    verify_chain(chain, &store::certificates(trusted).and_then(TrustVerifier::new)?)
}

fn verify_chain(chain: &[CertificateDer<'_>], trust: &TrustVerifier) -> Result<(), String> {
    let (leaf, intermediates) = chain.split_first().ok_or("no client certificate")?;
    let outcome = trust.validate(leaf, intermediates, UnixTime::now(), Role::Client);
    outcome.map_err(|error| describe_certificate_error(&error))
}
