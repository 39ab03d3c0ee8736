//! The key store and the trust store that a server uses for its peers.

use rustls::sign::CertifiedKey;
use zablab_core::config::{ClientAuth, QuorumTls, TlsContext};

use super::reload::Reloadable;
use super::trust::TrustVerifier;
use super::{checks, context};

/// The stores in use. Incoming and outgoing connections share them, so a changed file is accepted
/// or rejected for both directions, and logged once.
#[derive(Clone, Debug)]
pub(crate) struct PeerStores {
    pub(super) identity: Reloadable<CertifiedKey>,
    /// `None` if this server verifies no peer: it dials without TLS, and asks for no certificate.
    pub(super) trust: Option<Reloadable<TrustVerifier>>,
}

impl PeerStores {
    /// Loads the stores that the server needs.
    ///
    /// # Errors
    /// The error names the invalid file or configuration key.
    pub(crate) fn load(tls: &QuorumTls) -> Result<PeerStores, String> {
        // Until `sslQuorum` is set, the ensemble does not depend on the certificate.
        let load_identity = if tls.calls { supported_identity } else { context::server_identity };
        let verifies = tls.calls || tls.context.client_auth != ClientAuth::None;
        let trust = if verifies {
            Some(Reloadable::load(&tls.context, context::load_trust_store)?)
        } else {
            None
        };
        let identity = Reloadable::load(&tls.context, load_identity)?;
        Ok(PeerStores { identity, trust })
    }
}

fn supported_identity(tls: &TlsContext) -> Result<CertifiedKey, String> {
    let identity = context::server_identity(tls)?;
    checks::require_supported_certificate(tls, &identity)?;
    Ok(identity)
}
