//! Configuration of client authentication.
//!
//! Source: Java's `ProviderRegistry`, `AuthenticationHelper`, `ZooKeeperSaslServer`.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::jaas::{JaasFile, JaasSettings, Password};
use super::keys::ConfigReader;
use super::properties::java_trim;
use super::table::{JAAS_FILE, PREFIX};
use super::{AuthConfig, ConfigError, JavaOption, ServerConfig, Sources, properties};
use crate::sorted::{SortedMap, SortedSet};

/// The `authProvider.N` class that enables the `sasl` scheme.
pub(super) const SASL_PROVIDER: &str = "SASLAuthenticationProvider";
/// The `authProvider.N` class that enables the `x509` scheme, which a secure port also enables.
pub(super) const X509_PROVIDER: &str = "X509AuthenticationProvider";
/// The class of an `authProvider.N` that adds the scheme `ensemble`.
const ENSEMBLE_PROVIDER: &str = "EnsembleAuthenticationProvider";
/// Identifies ZooKeeper's built-in authentication providers by their Java package name. The
/// `org.apache` prefix is omitted because shaded jars relocate it.
const PROVIDER_PACKAGE: &str = ".zookeeper.server.auth.";
/// The schemes of ZooKeeper's own providers.
const SCHEMES: [&str; 5] = ["digest", "ensemble", "ip", "sasl", "x509"];
const SUPER_PASSWORD: &str = "SASLAuthenticationProvider.superPassword";

impl ServerConfig {
    /// Loads the client and quorum SASL credentials from the contents of the file named by
    /// [`ServerConfig::jaas`].
    ///
    /// # Errors
    /// Fails on a syntax error, an undefined `${name}`, or a required section that is missing or
    /// uses an unsupported login module.
    pub fn add_users(&mut self, text: &str) -> Result<(), ConfigError> {
        let Some((_, section)) = &self.jaas else { return Ok(()) };
        let file = JaasFile::parse(text, &self.jaas_settings)?;
        if let Some(auth) = &mut self.quorum_auth {
            auth.add_credentials(&file)?;
        }

        let is_required = self.core.auth.required_schemes.contains("sasl");
        match file.client_users(section) {
            Ok(users) => self.core.auth.sasl_users = Some(users),
            Err(ConfigError::NoSection { .. }) if !is_required && self.quorum_auth.is_some() => {}
            Err(error @ ConfigError::NoSection { .. }) if !is_required => {
                self.warnings.push(format!("{error}: clients cannot authenticate with SASL"));
            }
            Err(error) => return Err(error),
        }

        if self.core.auth.sasl_users.is_some() && !self.core.features.names_sasl {
            self.warnings.push(String::from(
                "ACLs cannot use the sasl scheme: no authProvider is SASLAuthenticationProvider",
            ));
        }
        Ok(())
    }
}

impl ConfigReader {
    /// Consumes any `authProvider.N` that names this ZooKeeper class, and returns whether there was
    /// one.
    pub(super) fn take_provider(&mut self, class: &str) -> bool {
        let class = [PROVIDER_PACKAGE, class].concat();
        let before = self.properties.len();
        self.properties.retain(|key, property| {
            !(key.starts_with("authProvider.") && property.value.ends_with(&class))
        });
        self.properties.len() < before
    }

    /// Warns about providers that are not built in, and returns whether there are any.
    fn custom_providers(&mut self) -> bool {
        self.take_provider("DigestAuthenticationProvider");
        self.take_provider("IPAuthenticationProvider");
        let others = self.properties.values().filter(|it| it.key.starts_with("authProvider."));
        let others: Vec<_> = others.cloned().collect();
        for property in &others {
            self.take(&property.key);
            let what = "is ignored: custom Java providers are not supported";
            self.warn_about(property, what);
        }
        !others.is_empty()
    }

    /// Reads `skipACL`. As in ZooKeeper, only the value `yes` disables ACL checks.
    pub(super) fn skips_acl(&mut self) -> bool {
        let Some(property) = self.take("skipACL") else { return false };
        if property.value != "yes"
            && !property.value_equals("no")
            && !property.value_equals("false")
        {
            self.warn_about(&property, "has no effect: only \"yes\" disables ACL checks");
        }
        property.value == "yes"
    }

    /// Returns the path of the JAAS file and the name of its server section.
    pub(super) fn jaas(&mut self) -> Option<(String, String)> {
        let section = self.take("sasl.serverconfig").map(|property| property.value);
        let file = self.take(JAAS_FILE)?.value;
        Some((file, section.unwrap_or_else(|| String::from("Server"))))
    }

    /// Collects the system properties that Java would see when reading the JAAS file.
    pub(super) fn jaas_settings(
        &mut self,
        sources: &Sources,
        has_jaas: bool,
    ) -> Result<JaasSettings, ConfigError> {
        let mut properties = SortedMap::new();
        let options: &[JavaOption] = if has_jaas { sources.options } else { &[] };
        for JavaOption { name, value } in options {
            match value {
                Some(value) => properties.insert(name.clone(), Password::new(value)),
                None => properties.remove(name),
            };
        }

        // In ZooKeeper, a `zoo.cfg` line can override a system property with this prefix. This
        // server does not expand such lines, so it treats the property as undefined.
        for line in properties::parse(sources.zoo_cfg)? {
            properties.remove(&format!("{PREFIX}{}", line.key));
        }

        // Reject an unusable override, because ignoring it would leave the old password valid.
        let is_set = sources.options.iter().any(|it| it.name == [PREFIX, SUPER_PASSWORD].concat());
        let super_password = self.take(SUPER_PASSWORD).map(|it| Password::new(&it.value));
        if super_password.as_ref().map_or(is_set, |password| password.reveal().is_empty()) {
            return Err(ConfigError::Missing {
                key: "the value of SASLAuthenticationProvider.superPassword",
            });
        }
        Ok(JaasSettings { properties, super_password })
    }

    /// Reads `ensembleAuthName`. Must be called before [`ConfigReader::auth_config`], which
    /// consumes all remaining providers.
    pub(super) fn ensemble_names(&mut self) -> Option<SortedSet<String>> {
        if !self.take_provider(ENSEMBLE_PROVIDER) {
            return None;
        }
        let property = self.take("ensembleAuthName");
        let names = property.iter().flat_map(|it| it.value.split(','));
        Some(names.map(|name| java_trim(name).into()).collect())
    }

    fn required_schemes(&mut self) -> Result<SortedSet<String>, ConfigError> {
        let has_custom_providers = self.custom_providers();
        let schemes = self.take("enforce.auth.schemes");
        let is_enforced = self.read_boolean("enforce.auth.enabled", false)?;

        if self.read_boolean("sessionRequireClientSASLAuth", false)? {
            if let Some(schemes) = schemes.filter(|it| is_enforced && it.value != "sasl") {
                self.warn_about(
                    &schemes,
                    "is ignored: sessionRequireClientSASLAuth admits only SASL",
                );
            }
            return Ok([String::from("sasl")].into_iter().collect());
        }

        if !is_enforced {
            return Ok(SortedSet::new());
        }

        let schemes = schemes.ok_or(ConfigError::Missing { key: "enforce.auth.schemes" })?;
        let names = schemes.value.trim_end_matches(',').split(',').map(java_trim);
        let may_be_custom = |name: &str| has_custom_providers && !["", "super"].contains(&name);
        if !names.clone().all(|name| SCHEMES.contains(&name) || may_be_custom(name)) {
            return Err(schemes.invalid_value("a list of digest, ensemble, ip, sasl or x509"));
        }
        Ok(names.map(String::from).collect())
    }

    pub(super) fn auth_config(&mut self) -> Result<AuthConfig, ConfigError> {
        let required_schemes = self.required_schemes()?;
        Ok(AuthConfig {
            sasl_users: None,
            sasl_supers: self.sasl_super_users(),
            x509_super: self
                .take("X509AuthenticationProvider.superUser")
                .map(|property| property.value),
            allows_failed_sasl: self.read_boolean("allowSaslFailedClients", false)?,
            required_schemes,
        })
    }

    fn sasl_super_users(&mut self) -> SortedSet<String> {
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

#[cfg(test)]
mod tests {
    use super::*;

    fn required(lines: &str) -> Option<String> {
        let text = format!("dataDir=/d\nclientPort=1\nenforce.auth.enabled=true\n{lines}");
        let schemes = ServerConfig::parse(&text, None).ok()?.core.auth.required_schemes;
        Some(schemes.iter().cloned().collect::<Vec<_>>().join(" "))
    }

    #[test]
    fn requiring_sasl_overrides_the_enforced_schemes() {
        for schemes in ["", "enforce.auth.schemes=digest", "enforce.auth.schemes=ip"] {
            let lines = format!("sessionRequireClientSASLAuth=true\n{schemes}");
            assert_eq!(required(&lines).as_deref(), Some("sasl"), "{schemes}");
        }
    }

    #[test]
    fn provider_from_other_package_is_custom() {
        for (package, is_built_in) in [
            ("org.apache.zookeeper.server.auth", true),
            ("shaded.org.apache.zookeeper.server.auth", true),
            ("org.apache.zookeeper.server", false),
            ("com.example.auth", false),
        ] {
            let line = format!("authProvider.1={package}.SASLAuthenticationProvider");
            let config = ServerConfig::parse(&format!("dataDir=/d\nclientPort=1\n{line}"), None);
            let config = config.expect("valid configuration");
            assert_eq!(config.core.features.names_sasl, is_built_in, "{package}");
            assert_eq!(config.warnings.is_empty(), is_built_in, "{package}");
        }
    }

    #[test]
    fn rejects_required_scheme_without_provider() {
        let schemes = |list: &str| required(&format!("enforce.auth.schemes={list}"));
        assert_eq!(schemes("x509, digest,").as_deref(), Some("digest x509"));
        assert_eq!(schemes("ip,key\nauthProvider.1=x.Key").as_deref(), Some("ip key"));
        for list in ["", ",", "digest,sals", "SASL", "world", "super\nauthProvider.1=x.Key"] {
            assert_eq!(schemes(list), None, "{list}");
        }
        assert_eq!(schemes("digest,\\u00a0ip"), None, "Java does not trim a no-break space");
    }
}
