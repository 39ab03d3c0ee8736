//! What both ends of a connection make of the keys: versions, suites, who they are, whom they
//! trust. Each error is one line that names the key.

use std::sync::Arc;

use rustls::crypto::{CryptoProvider, ring};
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use rustls::{
    ConfigBuilder, ConfigSide, SupportedCipherSuite, SupportedProtocolVersion, WantsVerifier,
    WantsVersions, version,
};
use zablab_core::config::{Store, TlsContext, TlsVersion};

use super::store;
use super::trust::Trust;

/// A configuration of either end, as far as versions and suites go.
pub fn builder<S: ConfigSide>(
    tls: &TlsContext,
    begin: fn(Arc<CryptoProvider>) -> ConfigBuilder<S, WantsVersions>,
) -> Result<ConfigBuilder<S, WantsVerifier>, String> {
    let [protocols, suites] = ["enabledProtocols", "ciphersuites"].map(|name| tls.side.key(name));
    let provider = provider(tls.cipher_suites.as_deref());
    let provider = provider.map_err(|error| format!("{suites}: {error}"))?;
    let versions: Vec<&SupportedProtocolVersion> = tls.versions.iter().map(known).collect();
    // With both versions there is always a suite; with one, suites of the other are no help.
    let builder = begin(Arc::new(provider)).with_protocol_versions(&versions);
    builder.map_err(|error| format!("{protocols} with {suites}: {error}"))
}

/// What the key store holds.
pub fn identity(tls: &TlsContext) -> Result<CertifiedKey, String> {
    store::identity(&tls.key_store).map_err(|error| of(tls, "keyStore", &tls.key_store, &error))
}

/// An identity that is shown to everybody.
pub fn shown(identity: CertifiedKey) -> Arc<SingleCertAndKey> {
    Arc::new(identity.into())
}

/// What the trust store holds.
pub fn trust(tls: &TlsContext) -> Result<Trust, String> {
    let store = tls.trusted().map_err(|error| error.to_string())?;
    let trust = store::certificates(store).and_then(Trust::new);
    trust.map_err(|error| of(tls, "trustStore", store, &error))
}

fn of(tls: &TlsContext, name: &str, store: &Store, error: &str) -> String {
    format!("{}.location={}: {error}", tls.side.key(name), store.location)
}

/// A version, as rustls has it.
pub fn known(version: &TlsVersion) -> &'static SupportedProtocolVersion {
    match version {
        TlsVersion::V1_2 => &version::TLS12,
        TlsVersion::V1_3 => &version::TLS13,
    }
}

/// The cryptography, with all suites or with those that are named.
fn provider(names: Option<&[String]>) -> Result<CryptoProvider, String> {
    let mut provider = ring::default_provider();
    if let Some(names) = names {
        let java_name = |suite: &SupportedCipherSuite| {
            format!("{:?}", suite.suite()).replacen("TLS13_", "TLS_", 1)
        };
        let all: Vec<String> = provider.cipher_suites.iter().map(java_name).collect();
        if !names.iter().any(|name| all.contains(name)) {
            return Err(format!("none of them is known; {}", all.join(", ")));
        }
        provider.cipher_suites.retain(|suite| names.contains(&java_name(suite)));
    }
    Ok(provider)
}
