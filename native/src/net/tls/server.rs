//! TLS for incoming connections, including client certificate verification.

use std::io;
use std::net::IpAddr;
use std::sync::Arc;

use rustls::pki_types::{CertificateDer, UnixTime};
use rustls::server::NoServerSessionStorage;
use rustls::{ServerConfig, ServerConnection};
use tokio::net::TcpStream;
use zablab_core::config::{ClientAuth, Store, TlsContext, TlsSide};

use super::certificate::{Certificate, Role};
use super::host::HostCheck;
use super::reload::Reloadable;
use super::trust::TrustVerifier;
use super::{checks, context, store};
use crate::net::stream::Stream;
use crate::net::tls_error::describe_certificate_error;

/// The first byte of a TLS handshake record (RFC 8446, section 5.1). No plaintext client or server
/// message starts with this byte.
const HANDSHAKE_RECORD: u8 = 22;

/// Performs TLS handshakes on incoming connections.
#[derive(Debug)]
pub struct Acceptor {
    config: Reloadable<ServerConfig>,
    /// The current on-disk trust store, if `config` is not reloaded. ZooKeeper 3.9 rereads it for
    /// every client, so removing a certificate takes effect without a restart.
    latest_trust: Option<Reloadable<Option<TrustVerifier>>>,
    host_check: HostCheck,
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
    /// Performs the TLS handshake if this mode requires one. The caller must apply a timeout.
    ///
    /// # Errors
    /// Fails on a socket error, a TLS error or a rejected certificate.
    pub async fn accept(&self, socket: TcpStream, address: IpAddr) -> io::Result<Stream> {
        match self {
            AcceptMode::Plain => Ok(socket.into()),
            AcceptMode::Tls(acceptor) => acceptor.accept_tls(socket, address).await,
            AcceptMode::Unified(acceptor) => acceptor.accept_unified(socket, address).await,
        }
    }
}

impl Acceptor {
    /// Loads the configured key store and trust store.
    ///
    /// # Errors
    /// The error names the invalid file or configuration key.
    pub fn load(tls: &TlsContext) -> Result<Acceptor, String> {
        let config = Reloadable::load(tls, server_config)?;
        let is_watched =
            tls.side == TlsSide::Client && !tls.reloads && tls.client_auth != ClientAuth::None;
        let latest_trust = is_watched
            .then(|| Reloadable::watch(tls, context::load_optional_trust_store))
            .transpose()?;
        Ok(Acceptor { config, latest_trust, host_check: HostCheck::for_clients(tls) })
    }

    async fn accept_unified(&self, socket: TcpStream, address: IpAddr) -> io::Result<Stream> {
        let mut first = [0];
        match socket.peek(&mut first).await? {
            0 => Err(io::ErrorKind::UnexpectedEof.into()),
            _ if first == [HANDSHAKE_RECORD] => self.accept_tls(socket, address).await,
            _ => Ok(socket.into()),
        }
    }

    async fn accept_tls(&self, socket: TcpStream, address: IpAddr) -> io::Result<Stream> {
        let session = ServerConnection::new(self.config.get()).map_err(io::Error::other)?;
        let stream = Stream::new_tls(socket, session);
        stream.handshake().await?;
        // The handshake has verified that the certificate is trusted and that the client has its
        // key.
        let Some(certificate) = stream.certificate() else { return Ok(stream) };
        if let Some(trust) = &self.latest_trust {
            let outcome = match &*trust.get() {
                Some(trust) => verify_chain(&stream.chain(), trust),
                None => Err("the store has no usable certificate".into()),
            };
            outcome.map_err(|reason| {
                let reason = format!(
                    "the client certificate is not trusted by the current ssl.trustStore: {reason}"
                );
                io::Error::new(io::ErrorKind::PermissionDenied, reason)
            })?;
        }
        self.host_check.verify(&certificate, &address.to_string(), address).await?;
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

fn server_config(tls: &TlsContext) -> Result<ServerConfig, String> {
    let builder = context::builder(tls, ServerConfig::builder_with_provider)?;
    let builder = match tls.client_auth {
        ClientAuth::None => builder.with_no_client_auth(),
        ClientAuth::Want => builder.with_client_cert_verifier(Arc::new(
            context::load_trust_store(tls)?.allow_unauthenticated(),
        )),
        ClientAuth::Need => {
            builder.with_client_cert_verifier(Arc::new(context::load_trust_store(tls)?))
        }
    };
    let identity = context::identity(tls)?;
    context::check_suites(tls, &identity)?;
    let mut config = builder.with_cert_resolver(context::cert_resolver(identity));
    // A resumed session would skip validation of a certificate that has since expired. Also, a peer
    // that only asks to be connected back closes immediately, and an unread session ticket would
    // reset its connection before its initial message is read.
    config.session_storage = Arc::new(NoServerSessionStorage {});
    config.send_tls13_tickets = 0;
    checks::log_warnings(tls);
    Ok(config)
}
