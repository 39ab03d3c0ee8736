//! Configuration of SASL authentication between servers.
//!
//! Source: Java's `QuorumAuth`, `QuorumPeerConfig.parseProperties`.

use alloc::string::String;

use super::ConfigError;
use super::jaas::{JaasFile, Login, Password};
use super::keys::ConfigReader;
use crate::sorted::SortedMap;

const ENABLED: &str = "quorum.auth.enableSasl";
const LEARNER_REQUIRES: &str = "quorum.auth.learnerRequireSasl";
const SERVER_REQUIRES: &str = "quorum.auth.serverRequireSasl";

/// Quorum SASL settings (`quorum.auth.enableSasl`). "Learner" means the connecting side, on both
/// the quorum and election ports.
///
/// The credentials are loaded by [`super::ServerConfig::add_users`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct QuorumAuth {
    /// Whether unauthenticated peers are rejected (`quorum.auth.serverRequireSasl`).
    pub is_required: bool,
    /// The users that peers may log in as.
    pub users: SortedMap<String, Password>,
    /// This server's credentials for outgoing connections, if `quorum.auth.learnerRequireSasl` is
    /// set.
    pub login: Option<Login>,
    server_section: String,
    learner_section: Option<String>,
}

impl QuorumAuth {
    /// Loads the credentials from the JAAS file.
    pub(super) fn add_credentials(&mut self, file: &JaasFile<'_>) -> Result<(), ConfigError> {
        self.users = file.quorum_users(&self.server_section)?;
        if self.users.is_empty() {
            let section = self.server_section.clone();
            return Err(ConfigError::NoOption { section, option: "user_NAME" });
        }
        let section = self.learner_section.as_ref();
        self.login = section.map(|section| file.login(section)).transpose()?;
        Ok(())
    }
}

impl ConfigReader {
    /// Reads the quorum SASL settings. Returns `None` on a standalone server, which has no peers.
    pub(super) fn quorum_auth(
        &mut self,
        has_ensemble: bool,
        has_jaas: bool,
    ) -> Result<Option<QuorumAuth>, ConfigError> {
        let is_enabled = self.read_boolean(ENABLED, false)?;
        let learner_requires = self.read_boolean(LEARNER_REQUIRES, false)?;
        let is_required = self.read_boolean(SERVER_REQUIRES, false)?;

        let mut section = |key, usual: &str| self.take(key).map_or(usual.into(), |it| it.value);
        let server_section = section("quorum.auth.server.saslLoginContext", "QuorumServer");
        let learner_section = section("quorum.auth.learner.saslLoginContext", "QuorumLearner");
        if !has_ensemble {
            return Ok(None);
        }

        // Each step of a rolling upgrade to SASL requires the previous one.
        let steps = [
            (
                is_required && !learner_requires,
                SERVER_REQUIRES,
                "quorum.auth.learnerRequireSasl=true",
            ),
            (learner_requires && !is_enabled, LEARNER_REQUIRES, "quorum.auth.enableSasl=true"),
            (is_enabled && !has_jaas, ENABLED, "a JAAS file in java.security.auth.login.config"),
        ];
        if let Some((_, switch, needs)) = steps.into_iter().find(|(lacks, ..)| *lacks) {
            return Err(ConfigError::Needs { switch, needs });
        }

        if !is_enabled {
            return Ok(None);
        }
        Ok(Some(QuorumAuth {
            is_required,
            users: SortedMap::new(),
            login: None,
            server_section,
            learner_section: if learner_requires { Some(learner_section) } else { None },
        }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::ServerConfig;

    const ALL: &str = "java.security.auth.login.config=/j\nquorum.auth.enableSasl=true\n\
        quorum.auth.learnerRequireSasl=true\nquorum.auth.serverRequireSasl=true\n";
    const JAAS: &str = "QuorumServer { \
        org.apache.zookeeper.server.auth.DigestLoginModule required user_zk=secret; };\n\
        QuorumLearner { x.DigestLoginModule required username=zk password=secret; };";

    fn load(lines: &str, jaas: &str) -> Result<ServerConfig, ConfigError> {
        let text = "dataDir=/d\nclientPort=1\ninitLimit=1\nsyncLimit=1\n\
            server.1=a:2:3\nserver.2=b:2:3\nserver.3=c:2:3\n";
        let mut config = ServerConfig::parse(&format!("{text}{lines}"), Some("1"))?;
        config.add_users(jaas).map(|()| config)
    }

    #[test]
    fn quorum_sasl_needs_no_client_section() {
        let config = load(ALL, JAAS).expect("valid configuration");
        assert_eq!((config.core.auth.sasl_users, config.warnings), (None, Vec::new()));
        let auth = config.quorum_auth.expect("SASL is on");
        let login = Login { username: "zk".into(), password: Password::new("secret") };
        assert_eq!(auth.users.get("zk"), Some(&login.password));
        assert_eq!((auth.is_required, auth.login), (true, Some(login)));
        let empty = load("java.security.auth.login.config=/j\n", "").expect("valid");
        assert!(empty.warnings[0].starts_with("the JAAS file has no section Server"));
    }

    #[test]
    fn enable_sasl_alone_does_not_authenticate() {
        let config = load(&ALL.replace("RequireSasl=true", "RequireSasl=false"), JAAS);
        let auth = config.expect("valid").quorum_auth.expect("SASL is on");
        assert_eq!((auth.is_required, auth.login), (false, None));
    }

    #[test]
    fn incomplete_sasl_config_prevents_startup() {
        let refused = |lines: &str, jaas: &str| load(lines, jaas).expect_err(lines).to_string();
        for line in ALL.lines().take(3) {
            let said = refused(&ALL.replace(line, ""), JAAS);
            let (_, needed) = said.split_once("=true needs ").expect(&said);
            assert!(needed.contains(line.trim_end_matches("=/j")), "{said}");
        }
        for (from, to, expected) in [
            ("QuorumServer", "Other", "the JAAS file has no section QuorumServer"),
            (
                "user_zk",
                "zk",
                "section QuorumServer of the JAAS file is missing the option user_NAME",
            ),
            (
                "password",
                "word",
                "section QuorumLearner of the JAAS file is missing the option password",
            ),
            ("Digest", "Krb5", "JAAS file, line 1: expected a DigestLoginModule"),
        ] {
            assert_eq!(refused(ALL, &JAAS.replace(from, to)), expected);
        }
        let expected = "line 1: expected org.apache.zookeeper.server.auth.DigestLoginModule";
        for (from, to) in [("org.apache", "com.example"), ("Digest", "Plain")] {
            assert!(refused(ALL, &JAAS.replace(from, to)).ends_with(expected), "{to}");
        }
        let named = format!("{ALL}quorum.auth.learner.saslLoginContext=Mine\n");
        assert_eq!(refused(&named, JAAS), "the JAAS file has no section Mine");
        let clients = format!("{ALL}sessionRequireClientSASLAuth=true\n");
        assert_eq!(refused(&clients, JAAS), "the JAAS file has no section Server");
    }
}
