//! TLS configuration: ports, key stores, trust stores and verification.
//!
//! This module only parses the settings; the driver loads the files and implements TLS. Settings
//! that would be unsafe to ignore, such as revocation checks, are rejected. Source: ZooKeeper's
//! `X509Util`, `ClientX509Util`, `QuorumX509Util` and `SSLContextAndOptions`.

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::jaas::Password;
use super::keys::ConfigReader;
use super::properties::Property;
use super::{ConfigError, HostPort};
use crate::sorted::SortedSet;

const CONVERT_BCFKS: &str =
    "BCFKS is unsupported; convert it with \"keytool -importkeystore -deststoretype PKCS12\"";
/// Obsolete protocol versions that Java recognizes but this server does not support.
const OLD_VERSIONS: [&str; 4] = ["SSLv2Hello", "SSLv3", "TLSv1", "TLSv1.1"];
const ALL_VERSIONS: [TlsVersion; 2] = [TlsVersion::V1_2, TlsVersion::V1_3];

/// The TLS settings for client connections.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Tls {
    /// The address of the TLS-only port (`secureClientPort`).
    pub addr: Option<HostPort>,
    /// The protocols accepted on `clientPort`.
    pub plain: PlainPort,
    /// The `ssl.*` settings.
    pub context: TlsContext,
}

/// The TLS settings for the quorum and election ports.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct QuorumTls {
    /// Whether outgoing connections use TLS (`sslQuorum`).
    pub calls: bool,
    /// Whether the ports accept both plaintext and TLS (`portUnification`).
    pub is_unified: bool,
    /// The `ssl.quorum.*` settings.
    pub context: TlsContext,
}

/// Selects client or quorum TLS. Both use the same keys with different prefixes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TlsSide {
    /// TLS between clients and servers (`ssl.*`).
    Client,
    /// TLS between servers (`ssl.quorum.*`).
    Quorum,
}

/// The settings needed for a TLS handshake.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TlsContext {
    /// Whether these are the client or the quorum settings.
    pub side: TlsSide,
    /// The server's private key and certificate chain (`keyStore`).
    pub key_store: Store,
    /// The certificates that are trusted (`trustStore`).
    pub trust_store: Option<Store>,
    /// Whether connecting peers must present a certificate.
    pub client_auth: ClientAuth,
    /// Whether the server's certificate must match its host name (`hostnameVerification`).
    pub checks_servers: bool,
    /// Whether the client's certificate must match its address (`clientHostnameVerification`).
    pub checks_clients: bool,
    /// Whether host name verification may use reverse DNS (`allowReverseDnsLookup`).
    pub reverse_lookup: bool,
    /// The enabled protocol versions (`enabledProtocols`). Never empty.
    pub versions: SortedSet<TlsVersion>,
    /// The enabled cipher suites by their Java names, or `None` for all supported ones
    /// (`ciphersuites`).
    pub cipher_suites: Option<Vec<String>>,
    /// Whether stores are reloaded when their files change (`client.certReload`,
    /// `sslQuorumReloadCertFiles`).
    pub reloads: bool,
}

/// A key store or trust store. The format (PEM, JKS or PKCS12) is detected from the contents.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Store {
    /// The path of the file (`location`).
    pub location: String,
    /// The store's password, empty by default (`password`).
    pub password: Password,
    /// The path of a password file, which overrides `password` (`passwordPath`).
    pub password_path: Option<String>,
}

/// The protocols accepted on `clientPort`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PlainPort {
    /// There is no plaintext port, and [`super::Membership::client_addr`] is the secure port.
    None,
    /// Only plaintext is accepted.
    Plain,
    /// Both plaintext and TLS are accepted, detected by the first byte (`client.portUnification`).
    Unified,
}

/// The policy for client certificates (`clientAuth`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClientAuth {
    /// No certificate is requested.
    None,
    /// A certificate is requested but optional.
    Want,
    /// A certificate is required.
    Need,
}

/// A supported TLS protocol version.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum TlsVersion {
    /// TLS 1.2.
    V1_2,
    /// TLS 1.3.
    V1_3,
}

impl TlsSide {
    /// Returns the full configuration key for `name`, including this side's prefix.
    pub fn key(self, name: &str) -> String {
        format!("{}{name}", self.select("ssl.", "ssl.quorum."))
    }

    fn select(self, of_client: &'static str, of_quorum: &'static str) -> &'static str {
        match self {
            TlsSide::Client => of_client,
            TlsSide::Quorum => of_quorum,
        }
    }

    fn reload_key(self) -> &'static str {
        self.select("client.certReload", "sslQuorumReloadCertFiles")
    }

    fn owns_key(self, key: &str) -> bool {
        let side = if key.starts_with("ssl.quorum.") { TlsSide::Quorum } else { TlsSide::Client };
        key == self.reload_key() || (key.starts_with("ssl.") && side == self)
    }
}

impl TlsContext {
    /// Returns the trust store.
    ///
    /// # Errors
    /// Fails if no trust store is configured.
    pub fn require_trust_store(&self) -> Result<&Store, ConfigError> {
        let key = self.side.select("ssl.trustStore.location", "ssl.quorum.trustStore.location");
        self.trust_store.as_ref().ok_or(ConfigError::Missing { key })
    }
}

impl Store {
    /// Creates a store without a password.
    pub fn new(location: String) -> Store {
        Store { location, password: Password::new(""), password_path: None }
    }
}

impl ConfigReader {
    /// Reads the client TLS settings. `addr` is the TLS-only port, and `plain` is whether there is
    /// also a plaintext client port.
    pub(super) fn tls(
        &mut self,
        addr: Option<HostPort>,
        plain: bool,
    ) -> Result<Option<Tls>, ConfigError> {
        let unified = self.read_boolean("client.portUnification", false)?;
        if addr.is_none() && !unified {
            self.discard_tls_keys(TlsSide::Client);
            return Ok(None);
        }

        let context = self.tls_context(TlsSide::Client)?;
        if context.client_auth != ClientAuth::None {
            context.require_trust_store()?;
        }
        if let Some(provider) = self.take("ssl.authProvider")
            && provider.value != "x509"
        {
            return Err(provider.unsupported("only the x509 provider is supported"));
        }

        let plain = match (plain, unified) {
            (false, _) => PlainPort::None,
            (true, false) => PlainPort::Plain,
            (true, true) => PlainPort::Unified,
        };
        Ok(Some(Tls { addr, plain, context }))
    }

    /// Returns `ssl.trustStore` even if client TLS is off, or `None` if its settings are
    /// unsupported. Consumes no keys, and must be called before [`ConfigReader::tls`].
    pub(super) fn x509_trust_store(&self) -> Option<Store> {
        if self.properties.contains_key("ssl.server.trustStore.location") {
            return None;
        }
        let mut keys = self.clone();
        keys.reject_unsupported_checks(TlsSide::Client).ok()?;
        keys.read_store_settings("ssl.trustStore").ok()?
    }

    /// Reads the quorum TLS settings. Returns `None` on a standalone server.
    pub(super) fn quorum_tls(
        &mut self,
        has_ensemble: bool,
    ) -> Result<Option<QuorumTls>, ConfigError> {
        let calls = self.read_boolean("sslQuorum", false)?;
        let is_unified = self.read_boolean("portUnification", false)?;
        if !(has_ensemble && (calls || is_unified)) {
            self.discard_tls_keys(TlsSide::Quorum);
            return Ok(None);
        }

        let context = self.tls_context(TlsSide::Quorum)?;
        context.require_trust_store()?;
        if is_unified {
            self.warn("portUnification=true: peers without a certificate are accepted".into());
        }
        Ok(Some(QuorumTls { calls, is_unified, context }))
    }

    /// Silently discards one side's TLS keys when TLS is disabled, since they may be meant for
    /// tools.
    fn discard_tls_keys(&mut self, side: TlsSide) {
        self.properties.retain(|key, _| !side.owns_key(key));
    }

    /// Reads the TLS context of one side.
    pub(super) fn tls_context(&mut self, side: TlsSide) -> Result<TlsContext, ConfigError> {
        self.reject_unsupported_checks(side)?;
        let is_quorum = side == TlsSide::Quorum;
        let checks_servers = self.read_boolean(&side.key("hostnameVerification"), true)?;
        let checks_clients =
            self.read_boolean(&side.key("clientHostnameVerification"), is_quorum)?;
        let key = side.select("ssl.keyStore.location", "ssl.quorum.keyStore.location");
        let suites = self.take_non_empty(&side.key("ciphersuites"));

        Ok(TlsContext {
            side,
            key_store: self
                .read_store_settings(&side.key("keyStore"))?
                .ok_or(ConfigError::Missing { key })?,
            trust_store: self.read_store_settings(&side.key("trustStore"))?,
            client_auth: self.client_auth(side)?,
            checks_servers,
            checks_clients: checks_servers && checks_clients,
            reverse_lookup: self.read_boolean(&side.key("allowReverseDnsLookup"), is_quorum)?,
            versions: self.tls_versions(side)?,
            cipher_suites: suites
                .map(|given| given.value.split(',').map(|name| name.trim().to_owned()).collect()),
            reloads: self.read_boolean(side.reload_key(), false)?,
        })
    }

    /// Consumes a key, treating an empty value as unset, as configuration templates often do.
    fn take_non_empty(&mut self, key: &str) -> Option<Property> {
        self.take(key).filter(|given| !given.value.is_empty())
    }

    fn reject_unsupported_checks(&mut self, side: TlsSide) -> Result<(), ConfigError> {
        for name in ["crl", "ocsp"] {
            if let Some(given) = self.take_non_empty(&side.key(name))
                && !given.value.eq_ignore_ascii_case("false")
            {
                return Err(given.unsupported("certificate revocation is not supported"));
            }
        }
        match self.take_non_empty(&side.key("context.supplier.class")) {
            Some(class) => Err(class.unsupported("custom SSL contexts are not supported")),
            None => Ok(()),
        }
    }

    fn client_auth(&mut self, side: TlsSide) -> Result<ClientAuth, ConfigError> {
        let Some(given) = self.take_non_empty(&side.key("clientAuth")) else {
            return Ok(ClientAuth::Need);
        };
        match given.value.to_ascii_lowercase().as_str() {
            "none" => Ok(ClientAuth::None),
            "want" => Ok(ClientAuth::Want),
            "need" => Ok(ClientAuth::Need),
            _ => Err(given.invalid_value("need, want or none")),
        }
    }

    /// Reads a store's settings. The type is only validated: keytool writes PKCS12 into `.jks`
    /// files, and Java accepts either format under either type.
    fn read_store_settings(&mut self, name: &str) -> Result<Option<Store>, ConfigError> {
        let [location, kind, password, path] = ["location", "type", "password", "passwordPath"]
            .map(|what| self.take_non_empty(&format!("{name}.{what}")));
        let Some(location) = location else { return Ok(None) };
        match kind {
            Some(kind) => match kind.value.to_ascii_lowercase().as_str() {
                "pem" | "jks" | "pkcs12" | "p12" => {}
                "bcfks" => return Err(kind.unsupported(CONVERT_BCFKS)),
                _ => return Err(kind.invalid_value("PEM, JKS or PKCS12")),
            },
            None if location.value.ends_with(".bcfks") => {
                return Err(location.unsupported(CONVERT_BCFKS));
            }
            None => {}
        }
        Ok(Some(Store {
            location: location.value,
            password: Password::new(password.as_ref().map_or("", |given| &given.value)),
            password_path: path.map(|given| given.value),
        }))
    }

    fn tls_versions(&mut self, side: TlsSide) -> Result<SortedSet<TlsVersion>, ConfigError> {
        let enabled = self.take_non_empty(&side.key("enabledProtocols"));
        let Some(given) = enabled.or(self.take_non_empty(&side.key("protocol"))) else {
            return Ok(SortedSet::from(ALL_VERSIONS));
        };

        let wrong = || given.invalid_value("TLSv1.2, TLSv1.3 or both");
        let mut versions = SortedSet::new();
        for name in given.value.split(',').map(str::trim).filter(|name| !name.is_empty()) {
            let is = |known: &str| name.eq_ignore_ascii_case(known);
            if is("TLSv1.2") {
                versions.insert(TlsVersion::V1_2);
            } else if is("TLSv1.3") {
                versions.insert(TlsVersion::V1_3);
            } else if is("TLS") || is("SSL") {
                versions.extend(ALL_VERSIONS);
            } else if OLD_VERSIONS.into_iter().any(is) {
                self.warn_about(&given, &format!("lists obsolete {name}, which is ignored"));
            } else {
                return Err(wrong());
            }
        }
        if versions.is_empty() { Err(wrong()) } else { Ok(versions) }
    }
}

#[cfg(test)]
mod tests;
