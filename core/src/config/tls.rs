//! The keys of TLS: where it is spoken, with which certificate, and who is believed.
//!
//! Here keys become values; the files that they name are the driver's, and so is TLS itself. What
//! would be unsafe to ignore, such as revocation, is refused.
//! Source: Java's `X509Util`, `ClientX509Util`, `QuorumX509Util`, `SSLContextAndOptions`.

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::jaas::Password;
use super::keys::Keys;
use super::properties::Property;
use super::{ConfigError, HostPort};
use crate::sorted::SortedSet;

const CONVERT_BCFKS: &str =
    "BCFKS is not read; convert it with \"keytool -importkeystore -deststoretype PKCS12\"";
/// Versions that Java knows, and that are too old to be spoken.
const OLD_VERSIONS: [&str; 4] = ["SSLv2Hello", "SSLv3", "TLSv1", "TLSv1.1"];
const ALL_VERSIONS: [TlsVersion; 2] = [TlsVersion::V1_2, TlsVersion::V1_3];

/// How clients are served with TLS.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Tls {
    /// The port that takes nothing else (`secureClientPort`).
    pub addr: Option<HostPort>,
    /// What the other client port takes.
    pub plain: PlainPort,
    /// What `ssl.*` says.
    pub context: TlsContext,
}

/// How servers speak TLS with each other, on the quorum port and on the election port.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct QuorumTls {
    /// Whether this server calls others with it (`sslQuorum`).
    pub calls: bool,
    /// Whether its ports take plain text as well (`portUnification`).
    pub is_unified: bool,
    /// What `ssl.quorum.*` says.
    pub context: TlsContext,
}

/// With whom TLS is spoken. Both sides have the same keys, behind a prefix of their own.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Side {
    /// With clients.
    Client,
    /// With other servers.
    Quorum,
}

/// All that a handshake depends on.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TlsContext {
    /// Whose keys these are.
    pub side: Side,
    /// The server's key, its certificate, and those between that and its root (`keyStore`).
    pub key_store: Store,
    /// The certificates that are trusted (`trustStore`).
    pub trust_store: Option<Store>,
    /// Which callers are let in.
    pub client_auth: ClientAuth,
    /// Whether the certificate of who is called must name its host (`hostnameVerification`).
    pub checks_servers: bool,
    /// The same for that of a caller (`clientHostnameVerification`).
    pub checks_clients: bool,
    /// Whether the name that DNS has for an address counts for both (`allowReverseDnsLookup`).
    pub reverse_lookup: bool,
    /// The versions that are spoken, never empty (`enabledProtocols`).
    pub versions: SortedSet<TlsVersion>,
    /// The only cipher suites to use, by their names in Java; all that are known unless given
    /// (`ciphersuites`).
    pub cipher_suites: Option<Vec<String>>,
    /// Whether stores are read again when they change (`client.certReload`,
    /// `sslQuorumReloadCertFiles`).
    pub reloads: bool,
}

/// A file of certificates and keys: PEM, JKS or PKCS12, as its content tells.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Store {
    /// Its path (`location`).
    pub location: String,
    /// What opens it; empty unless given (`password`).
    pub password: Password,
    /// The file with the password that counts instead (`passwordPath`).
    pub password_path: Option<String>,
}

/// What the port without `secure` in its name takes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PlainPort {
    /// There is none: [`super::Membership::client_addr`] is the secure one.
    None,
    /// Only plain text.
    Plain,
    /// Plain text and TLS; the first byte tells (`client.portUnification`).
    Unified,
}

/// What a caller's certificate is for (`clientAuth`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClientAuth {
    /// It is not asked for.
    None,
    /// It is asked for; who has none is let in as nobody.
    Want,
    /// Who has none is turned away.
    Need,
}

/// A version that is spoken; older ones are not.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum TlsVersion {
    /// TLS 1.2.
    V1_2,
    /// TLS 1.3.
    V1_3,
}

impl Side {
    /// The whole name of one of its keys.
    pub fn key(self, name: &str) -> String {
        format!("{}{name}", self.either("ssl.", "ssl.quorum."))
    }

    fn either(self, of_client: &'static str, of_quorum: &'static str) -> &'static str {
        match self {
            Side::Client => of_client,
            Side::Quorum => of_quorum,
        }
    }

    fn reload_key(self) -> &'static str {
        self.either("client.certReload", "sslQuorumReloadCertFiles")
    }

    fn owns(self, key: &str) -> bool {
        let side = if key.starts_with("ssl.quorum.") { Side::Quorum } else { Side::Client };
        key == self.reload_key() || (key.starts_with("ssl.") && side == self)
    }
}

impl TlsContext {
    /// The trust store, for who needs one.
    ///
    /// # Errors
    /// None is named.
    pub fn trusted(&self) -> Result<&Store, ConfigError> {
        let key = self.side.either("ssl.trustStore.location", "ssl.quorum.trustStore.location");
        self.trust_store.as_ref().ok_or(ConfigError::Missing { key })
    }
}

impl Store {
    /// One without a password.
    pub fn at(location: String) -> Store {
        Store { location, password: Password::new(""), password_path: None }
    }
}

impl Keys {
    /// TLS towards clients; `plain` says whether there is a client port without it.
    pub(super) fn tls(&mut self, plain: bool) -> Result<Option<Tls>, ConfigError> {
        let addr = self.port_and_address("secureClientPort", "secureClientPortAddress")?;
        let unified = self.boolean("client.portUnification", false)?;
        if addr.is_none() && !unified {
            self.without_tls(Side::Client);
            return Ok(None);
        }
        let context = self.tls_context(Side::Client)?;
        if context.client_auth != ClientAuth::None {
            context.trusted()?;
        }
        if let Some(provider) = self.take("ssl.authProvider")
            && provider.value != "x509"
        {
            return Err(provider.unsupported("certificates name identities of x509 and no others"));
        }
        let plain = match (plain, unified) {
            (false, _) => PlainPort::None,
            (true, false) => PlainPort::Plain,
            (true, true) => PlainPort::Unified,
        };
        Ok(Some(Tls { addr, plain, context }))
    }

    /// `ssl.trustStore`, even without client TLS; `None` if its settings are not supported. Takes
    /// no key, and must be called before [`Keys::tls`].
    pub(super) fn x509_trust_store(&self) -> Option<Store> {
        let mut keys = self.clone();
        keys.refuse_missing_checks(Side::Client).ok()?;
        keys.store("ssl.trustStore").ok()?
    }

    /// TLS between servers, if there are others.
    pub(super) fn quorum_tls(
        &mut self,
        has_ensemble: bool,
    ) -> Result<Option<QuorumTls>, ConfigError> {
        let calls = self.boolean("sslQuorum", false)?;
        let is_unified = self.boolean("portUnification", false)?;
        if !(has_ensemble && (calls || is_unified)) {
            self.without_tls(Side::Quorum);
            return Ok(None);
        }
        let context = self.tls_context(Side::Quorum)?;
        context.trusted()?;
        if is_unified {
            self.warn("portUnification=true: servers without a certificate are let in too".into());
        }
        Ok(Some(QuorumTls { calls, is_unified, context }))
    }

    /// Nobody speaks TLS there, so nothing of it is read: these keys may be meant for tools.
    fn without_tls(&mut self, side: Side) {
        self.properties.retain(|key, _| !side.owns(key));
    }

    /// What the keys of one side say.
    pub(super) fn tls_context(&mut self, side: Side) -> Result<TlsContext, ConfigError> {
        self.refuse_missing_checks(side)?;
        let is_quorum = side == Side::Quorum;
        let checks_servers = self.boolean(&side.key("hostnameVerification"), true)?;
        let checks_clients = self.boolean(&side.key("clientHostnameVerification"), is_quorum)?;
        let key = side.either("ssl.keyStore.location", "ssl.quorum.keyStore.location");
        let suites = self.filled(&side.key("ciphersuites"));
        Ok(TlsContext {
            side,
            key_store: self.store(&side.key("keyStore"))?.ok_or(ConfigError::Missing { key })?,
            trust_store: self.store(&side.key("trustStore"))?,
            client_auth: self.client_auth(side)?,
            checks_servers,
            checks_clients: checks_servers && checks_clients,
            reverse_lookup: self.boolean(&side.key("allowReverseDnsLookup"), is_quorum)?,
            versions: self.tls_versions(side)?,
            cipher_suites: suites
                .map(|given| given.value.split(',').map(|name| name.trim().to_owned()).collect()),
            reloads: self.boolean(side.reload_key(), false)?,
        })
    }

    /// Templates write these keys with an empty value to say nothing.
    fn filled(&mut self, key: &str) -> Option<Property> {
        self.take(key).filter(|given| !given.value.is_empty())
    }

    fn refuse_missing_checks(&mut self, side: Side) -> Result<(), ConfigError> {
        for name in ["crl", "ocsp"] {
            if let Some(given) = self.filled(&side.key(name))
                && !given.value.eq_ignore_ascii_case("false")
            {
                return Err(given.unsupported("revoked certificates are not looked up"));
            }
        }
        match self.filled(&side.key("context.supplier.class")) {
            Some(class) => Err(class.unsupported("no Java class can decide who is trusted")),
            None => Ok(()),
        }
    }

    fn client_auth(&mut self, side: Side) -> Result<ClientAuth, ConfigError> {
        let Some(given) = self.filled(&side.key("clientAuth")) else { return Ok(ClientAuth::Need) };
        match given.value.to_ascii_lowercase().as_str() {
            "none" => Ok(ClientAuth::None),
            "want" => Ok(ClientAuth::Want),
            "need" => Ok(ClientAuth::Need),
            _ => Err(given.bad("need, want or none")),
        }
    }

    /// Its type decides nothing: keytool writes PKCS12 into files named `.jks`, and Java reads each
    /// of the two as the other.
    fn store(&mut self, name: &str) -> Result<Option<Store>, ConfigError> {
        let [location, kind, password, path] = ["location", "type", "password", "passwordPath"]
            .map(|what| self.filled(&format!("{name}.{what}")));
        let Some(location) = location else { return Ok(None) };
        match kind {
            Some(kind) => match kind.value.to_ascii_lowercase().as_str() {
                "pem" | "jks" | "pkcs12" | "p12" => {}
                "bcfks" => return Err(kind.unsupported(CONVERT_BCFKS)),
                _ => return Err(kind.bad("PEM, JKS or PKCS12")),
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

    fn tls_versions(&mut self, side: Side) -> Result<SortedSet<TlsVersion>, ConfigError> {
        let enabled = self.filled(&side.key("enabledProtocols"));
        let Some(given) = enabled.or(self.filled(&side.key("protocol"))) else {
            return Ok(SortedSet::from(ALL_VERSIONS));
        };
        let wrong = || given.bad("TLSv1.2, TLSv1.3 or both");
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
                self.warn_of(&given, &format!("names {name}, which is too old and is left out"));
            } else {
                return Err(wrong());
            }
        }
        if versions.is_empty() { Err(wrong()) } else { Ok(versions) }
    }
}

#[cfg(test)]
mod tests;
