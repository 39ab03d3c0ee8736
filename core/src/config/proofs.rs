//! The keys that say how clients prove who they are.
//!
//! Source: Java's `ProviderRegistry`, `AuthenticationHelper`, `ZooKeeperSaslServer`.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::keys::Keys;
use super::table::JAAS_FILE;
use super::{ConfigError, Proofs, ServerConfig, jaas};
use crate::sorted::SortedSet;

/// The class of an `authProvider.N` that brings SASL.
pub(super) const SASL_PROVIDER: &str = ".SASLAuthenticationProvider";
/// The class of an `authProvider.N` that brings certificates; a secure port brings it as well.
pub(super) const X509_PROVIDER: &str = ".X509AuthenticationProvider";

impl ServerConfig {
    /// Takes the credentials of SASL, for clients and between servers, from the text of the file
    /// that [`ServerConfig::jaas`] names.
    ///
    /// # Errors
    /// Where it is no JAAS file, or a section that is needed is missing or asks for another login
    /// module.
    pub fn add_users(&mut self, text: &str) -> Result<(), ConfigError> {
        let Some((_, section)) = &self.jaas else { return Ok(()) };
        if let Some(auth) = &mut self.quorum_auth {
            auth.add_credentials(text)?;
        }
        let is_owed = self.core.proofs.required_schemes.contains("sasl");
        match jaas::users(text, section) {
            Ok(users) => self.core.proofs.sasl_users = Some(users),
            Err(ConfigError::NoSection { .. }) if !is_owed && self.quorum_auth.is_some() => {}
            Err(error @ ConfigError::NoSection { .. }) if !is_owed => {
                self.warnings.push(format!("{error}: no client can prove who it is by SASL"));
            }
            Err(error) => return Err(error),
        }
        if self.core.proofs.sasl_users.is_some() && !self.core.rules.names_sasl {
            self.warnings.push(String::from(
                "no authProvider is SASLAuthenticationProvider: access lists cannot name users of SASL",
            ));
        }
        Ok(())
    }
}

impl Keys {
    /// Whether an `authProvider.N` is of this class.
    pub(super) fn provider(&mut self, class: &str) -> bool {
        let before = self.properties.len();
        self.properties.retain(|key, property| {
            !(key.starts_with("authProvider.") && property.value.ends_with(class))
        });
        self.properties.len() < before
    }

    /// The providers that are left when SASL's and that of certificates are taken.
    fn other_providers(&mut self) {
        self.provider(".auth.DigestAuthenticationProvider");
        self.provider(".auth.IPAuthenticationProvider");
        let others = self.properties.values().filter(|it| it.key.starts_with("authProvider."));
        for property in others.cloned().collect::<Vec<_>>() {
            self.take(&property.key);
            let what = "is ignored: Java classes are not loaded, so its scheme lets nobody in";
            self.warn_of(&property, what);
        }
    }

    /// As in Java, only one word switches access lists off.
    pub(super) fn skips_acl(&mut self) -> bool {
        let Some(property) = self.take("skipACL") else { return false };
        if property.value != "yes" && !property.is("no") && !property.is("false") {
            self.warn_of(&property, "has no effect: as in ZooKeeper, only \"yes\" has one");
        }
        property.value == "yes"
    }

    /// The JAAS file, and the section of servers in it.
    pub(super) fn jaas(&mut self) -> Option<(String, String)> {
        let section = self.take("sasl.serverconfig").map(|property| property.value);
        let file = self.take(JAAS_FILE)?.value;
        Some((file, section.unwrap_or_else(|| String::from("Server"))))
    }

    pub(super) fn proofs(&mut self) -> Result<Proofs, ConfigError> {
        self.other_providers();
        let mut required_schemes = SortedSet::new();
        let schemes = self.take("enforce.auth.schemes");
        if self.boolean("enforce.auth.enabled", false)? {
            let schemes = schemes.ok_or(ConfigError::Missing { key: "enforce.auth.schemes" })?;
            required_schemes.extend(schemes.value.split(',').map(|scheme| scheme.trim().into()));
        }
        if self.boolean("sessionRequireClientSASLAuth", false)? {
            required_schemes.insert(String::from("sasl"));
        }
        Ok(Proofs {
            sasl_users: None,
            sasl_supers: self.sasl_supers(),
            x509_super: self
                .take("X509AuthenticationProvider.superUser")
                .map(|property| property.value),
            allows_failed_sasl: self.boolean("allowSaslFailedClients", false)?,
            required_schemes,
        })
    }

    fn sasl_supers(&mut self) -> SortedSet<String> {
        let mut supers = SortedSet::new();
        self.properties.retain(|key, property| {
            let is_one = key == "superUser" || key.starts_with("superUser.");
            if is_one {
                supers.insert(property.value.clone());
            }
            !is_one
        });
        supers
    }

    pub(super) fn super_digest(&mut self) -> Option<String> {
        let digest = self.take("DigestAuthenticationProvider.superDigest");
        digest.map(|property| property.value).filter(|digest| !digest.is_empty())
    }
}
