//! TLS setup shared by clients and servers: protocol versions, cipher suites, identity and trust.
//! Each error names the configuration key at fault.

use std::sync::Arc;

use rustls::crypto::{CryptoProvider, ring};
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use rustls::{
    ConfigBuilder, ConfigSide, SupportedCipherSuite, SupportedProtocolVersion, WantsVerifier,
    WantsVersions, version,
};
use zablab_core::config::{Store, TlsContext, TlsSide, TlsVersion};

use super::peer_suites::peer_suites;
use super::store;
use super::trust::TrustVerifier;
use crate::common::crypto;

/// Returns a client or server configuration builder with the protocol versions and cipher suites
/// set.
pub fn builder<S: ConfigSide>(
    tls: &TlsContext,
    begin: fn(Arc<CryptoProvider>) -> ConfigBuilder<S, WantsVersions>,
) -> Result<ConfigBuilder<S, WantsVerifier>, String> {
    let [protocols, suites] = ["enabledProtocols", "ciphersuites"].map(|name| tls.side.key(name));
    let provider = provider(tls);
    let provider = provider.map_err(|error| format!("{suites}: {error}"))?;
    let versions: Vec<&SupportedProtocolVersion> =
        tls.versions.iter().map(protocol_version).collect();
    // This fails if only one version is enabled and all configured suites belong to the other.
    let builder = begin(Arc::new(provider)).with_protocol_versions(&versions);
    builder.map_err(|error| format!("{protocols} with {suites}: {error}"))
}

/// Loads the private key and certificate chain from the key store.
pub fn identity(tls: &TlsContext) -> Result<CertifiedKey, String> {
    store::identity(&tls.key_store)
        .map_err(|error| store_error(tls, "keyStore", &tls.key_store, &error))
}

/// Loads the key store, and checks that a server can complete a handshake with its key.
pub(super) fn server_identity(tls: &TlsContext) -> Result<CertifiedKey, String> {
    let identity = identity(tls)?;
    check_suites(tls, &identity)?;
    Ok(identity)
}

/// Returns a certificate resolver that always presents `identity`.
pub fn cert_resolver(identity: Arc<CertifiedKey>) -> Arc<SingleCertAndKey> {
    Arc::new(identity.into())
}

/// Loads the trust store.
pub fn load_trust_store(tls: &TlsContext) -> Result<TrustVerifier, String> {
    let store = tls.require_trust_store().map_err(|error| error.to_string())?;
    let trust = store::certificates(store).and_then(TrustVerifier::new);
    let trust = trust.map(|trust| trust.with_client_auth(tls.client_auth));
    trust.map_err(|error| store_error(tls, "trustStore", store, &error))
}

/// Prefixes an error message with the store's configuration key and path.
pub fn store_error(tls: &TlsContext, name: &str, store: &Store, error: &str) -> String {
    format!("{}.location={}: {error}", tls.side.key(name), store.location)
}

/// Converts a TLS version to its rustls equivalent.
pub fn protocol_version(version: &TlsVersion) -> &'static SupportedProtocolVersion {
    match version {
        TlsVersion::V1_2 => &version::TLS12,
        TlsVersion::V1_3 => &version::TLS13,
    }
}

/// Returns the crypto provider, restricted to the configured cipher suites if there are any.
fn provider(tls: &TlsContext) -> Result<CryptoProvider, String> {
    let mut provider = crypto::provider();
    if tls.side == TlsSide::Quorum {
        provider.cipher_suites = peer_suites();
    }
    if let Some(names) = &tls.cipher_suites {
        let all: Vec<String> = provider.cipher_suites.iter().map(java_name).collect();
        if !names.iter().any(|name| all.contains(name)) {
            return Err(format!("no supported suite; expected one of {}", all.join(", ")));
        }
        provider.cipher_suites.retain(|suite| names.contains(&java_name(suite)));
    }
    Ok(provider)
}

fn java_name(suite: &SupportedCipherSuite) -> String {
    format!("{:?}", suite.suite()).replacen("TLS13_", "TLS_", 1)
}

/// Returns the configured cipher suites that are not supported.
fn unsupported_suites(tls: &TlsContext) -> Vec<&str> {
    let supported: Vec<String> = ring::ALL_CIPHER_SUITES.iter().map(java_name).collect();
    let named = tls.cipher_suites.iter().flatten();
    named.filter(|name| !name.is_empty() && !supported.contains(name)).map(String::as_str).collect()
}

/// Returns the enabled TLS versions for which no configured suite works with this key.
fn versions_without_suite(tls: &TlsContext, identity: &CertifiedKey) -> Vec<TlsVersion> {
    let suites = provider(tls).map(|it| it.cipher_suites);
    let suites = suites.unwrap_or_default();
    let algorithm = identity.key.algorithm();
    let has_suite = |version: &TlsVersion| {
        let mut of_version =
            suites.iter().filter(|suite| suite.version() == protocol_version(version));
        of_version.any(|suite| suite.usable_for_signature_algorithm(algorithm))
    };
    tls.versions.iter().copied().filter(|version| !has_suite(version)).collect()
}

/// Checks that a server with this key can complete a handshake with the configured suites.
fn check_suites(tls: &TlsContext, identity: &CertifiedKey) -> Result<(), String> {
    if versions_without_suite(tls, identity).len() < tls.versions.len() {
        return Ok(());
    }
    let key = tls.side.key("ciphersuites");
    let unsupported = unsupported_suites(tls).join(", ");
    let error = format!("{key}: no supported suite matches the key in {}", tls.key_store.location);
    Err(if unsupported.is_empty() { error } else { format!("{error}; unsupported: {unsupported}") })
}

/// Returns warnings about unsupported suites and about TLS versions left without a suite.
pub fn suite_warnings(tls: &TlsContext, identity: &CertifiedKey) -> Vec<String> {
    let key = tls.side.key("ciphersuites");
    let unsupported = unsupported_suites(tls).join(", ");
    if unsupported.is_empty() {
        return Vec::new();
    }

    let mut warnings = vec![format!("{key}: unsupported suites are ignored: {unsupported}")];
    warnings.extend(versions_without_suite(tls, identity).into_iter().map(|version| {
        let name = if version == TlsVersion::V1_2 { "TLSv1.2" } else { "TLSv1.3" };
        format!("{key}: {name} is unusable: no enabled cipher suite matches the key")
    }));
    warnings
}
