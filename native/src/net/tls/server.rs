//! TLS for who is called: which callers are let in, and whom their certificates name.

use std::io;
use std::net::IpAddr;
use std::sync::Arc;

use rustls::pki_types::{CertificateDer, UnixTime};
use rustls::server::NoServerSessionStorage;
use rustls::{ServerConfig, ServerConnection};
use tokio::net::TcpStream;
use zablab_core::config::{ClientAuth, Side, Store, TlsContext};

use super::certificate::{Certificate, Role};
use super::host::HostCheck;
use super::reload::Current;
use super::trust::Trust;
use super::{checks, context, store};
use crate::net::stream::Stream;
use crate::net::tls_error::describe_certificate_error;

/// The first byte of a handshake: the record type (RFC 8446, section 5.1). Nothing that a client or
/// a server says first in plain text begins with it.
const HANDSHAKE_RECORD: u8 = 22;

/// Makes secure connections of those that were accepted.
#[derive(Debug)]
pub struct Acceptor {
    config: Current<ServerConfig>,
    /// The trust store as it is on disk now, if `config` is not reloaded. ZooKeeper 3.9 reads it
    /// for every client, so a certificate that is removed from it is refused without a restart.
    latest_trust: Option<Current<Option<Trust>>>,
    host_check: HostCheck,
}

/// What a port lets in.
#[derive(Clone, Debug)]
pub enum Door {
    /// Plain text, at once.
    Plain,
    /// TLS.
    Secure(Arc<Acceptor>),
    /// Both, by the first byte.
    Either(Arc<Acceptor>),
}

impl Door {
    /// Does what is needed before the core hears of a connection, however long it takes.
    ///
    /// # Errors
    /// Why it is none.
    pub async fn let_in(&self, socket: TcpStream, address: IpAddr) -> io::Result<Stream> {
        match self {
            Door::Plain => Ok(socket.into()),
            Door::Secure(acceptor) => acceptor.secure(socket, address).await,
            Door::Either(acceptor) => acceptor.either(socket, address).await,
        }
    }
}

impl Acceptor {
    /// Reads the files that the configuration names.
    ///
    /// # Errors
    /// One line that names the file, or the key.
    pub fn load(tls: &TlsContext) -> Result<Acceptor, String> {
        let config = Current::load(tls, server_config)?;
        let is_watched =
            tls.side == Side::Client && !tls.reloads && tls.client_auth != ClientAuth::None;
        let latest_trust =
            is_watched.then(|| Current::watch(tls, context::remaining_trust)).transpose()?;
        Ok(Acceptor { config, latest_trust, host_check: HostCheck::of_clients(tls) })
    }

    async fn either(&self, socket: TcpStream, address: IpAddr) -> io::Result<Stream> {
        let mut first = [0];
        match socket.peek(&mut first).await? {
            0 => Err(io::ErrorKind::UnexpectedEof.into()),
            _ if first == [HANDSHAKE_RECORD] => self.secure(socket, address).await,
            _ => Ok(socket.into()),
        }
    }

    async fn secure(&self, socket: TcpStream, address: IpAddr) -> io::Result<Stream> {
        let session = ServerConnection::new(self.config.get()).map_err(io::Error::other)?;
        let stream = Stream::secured(socket, session);
        stream.shake_hands().await?;
        // The handshake has shown that it is to be trusted, and the caller's own.
        let Some(certificate) = stream.certificate() else { return Ok(stream) };
        if let Some(trust) = &self.latest_trust {
            let outcome = match &*trust.get() {
                Some(trust) => verify_chain(&stream.chain(), trust),
                None => Err("the store has no usable certificate".into()),
            };
            outcome.map_err(|reason| {
                let reason =
                    format!("the current ssl.trustStore refuses its certificate: {reason}");
                io::Error::new(io::ErrorKind::PermissionDenied, reason)
            })?;
        }
        self.host_check.verify(&certificate, &address.to_string(), address).await?;
        let no_name = || io::Error::other("the certificate's subject is no name");
        let subject = Certificate::parse(&certificate).ok().and_then(|it| it.subject_text());
        Ok(stream.of(subject.ok_or_else(no_name)?))
    }
}

/// Checks a client's chain against another trust store than that of its handshake.
///
/// # Errors
/// The store cannot be read, or does not trust the chain.
pub fn verify_client_chain(chain: &[CertificateDer<'_>], trusted: &Store) -> Result<(), String> {
    verify_chain(chain, &store::certificates(trusted).and_then(Trust::new)?)
}

fn verify_chain(chain: &[CertificateDer<'_>], trust: &Trust) -> Result<(), String> {
    let (leaf, intermediates) = chain.split_first().ok_or("there is no certificate")?;
    let outcome = trust.validate(leaf, intermediates, UnixTime::now(), Role::Client);
    outcome.map_err(|error| describe_certificate_error(&error))
}

fn server_config(tls: &TlsContext) -> Result<ServerConfig, String> {
    let builder = context::builder(tls, ServerConfig::builder_with_provider)?;
    let builder = match tls.client_auth {
        ClientAuth::None => builder.with_no_client_auth(),
        ClientAuth::Want => {
            builder.with_client_cert_verifier(Arc::new(context::trust(tls)?.or_nobody()))
        }
        ClientAuth::Need => builder.with_client_cert_verifier(Arc::new(context::trust(tls)?)),
    };
    let identity = context::identity(tls)?;
    context::check_suites(tls, &identity)?;
    let mut config = builder.with_cert_resolver(context::shown(identity));
    // A resumed session would skip the validation of a certificate that has expired since. Also,
    // a server that asks to be called back closes at once, and an unread ticket would reset its
    // connection before the greeting is read.
    config.session_storage = Arc::new(NoServerSessionStorage {});
    config.send_tls13_tickets = 0;
    checks::warn_of_problems(tls);
    Ok(config)
}
