//! The passwords with which clients resume their sessions.
//!
//! In an ensemble, every server must accept a password, and ZooKeeper's protocol gives them no
//! shared secret. A password then follows from the session's id, which any client can read as an
//! `ephemeralOwner`. A standalone server mixes in a secret of its own.

use core::fmt;

use sha2::{Digest, Sha256};

use super::sasl::constant_time_eq;
use crate::sorted::SortedSet;
use crate::types::{ServerId, SessionId};
use crate::wire::client::{PASSWORD_LEN, session_password};

/// The id with which a standalone server creates sessions.
const STANDALONE: ServerId = ServerId(0);

/// The secret of a standalone server, which lasts as long as its data.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct SessionSecret {
    /// Random bytes from the operating system.
    pub key: [u8; 32],
    /// The sessions that existed before the secret. Their clients have ZooKeeper's passwords.
    pub older_sessions: SortedSet<SessionId>,
}

impl SessionSecret {
    /// Returns the password of a session that was created with this secret.
    fn password(&self, session: SessionId) -> Option<[u8; PASSWORD_LEN]> {
        if !session.is_created_by(STANDALONE) || self.older_sessions.contains(&session) {
            return None;
        }
        let hash = Sha256::new().chain_update(self.key).chain_update(session.0.to_be_bytes());
        hash.finalize().first_chunk().copied()
    }
}

impl fmt::Debug for SessionSecret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SessionSecret").finish_non_exhaustive()
    }
}

/// How a server computes session passwords.
#[derive(Clone, Debug, Default, Hash)]
pub enum SessionPasswords {
    /// From the session's id, as in ZooKeeper.
    #[default]
    Public,
    /// From the id and a secret.
    Secret(SessionSecret),
    /// From the id, but the passwords that this server has given out earlier remain valid.
    FormerlySecret(SessionSecret),
}

impl SessionPasswords {
    /// Returns the password that the session's client is given.
    pub fn password(&self, session: SessionId) -> [u8; PASSWORD_LEN] {
        match self {
            SessionPasswords::Secret(secret) if let Some(it) = secret.password(session) => it,
            _ => session_password(session),
        }
    }

    /// Returns whether a client may resume the session with `password`.
    pub fn accepts(&self, session: SessionId, password: &[u8]) -> bool {
        let former = match self {
            SessionPasswords::FormerlySecret(secret) => secret.password(session),
            SessionPasswords::Public | SessionPasswords::Secret(_) => None,
        };
        let mut valid = former.into_iter().chain([self.password(session)]);
        valid.any(|valid| constant_time_eq(&valid, password))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NEW: SessionId = SessionId(0x11_0001);
    const OLDER: SessionId = SessionId(0x11_0000);
    const OF_AN_ENSEMBLE: SessionId = SessionId(0x0200_0000_0011_0000);

    fn secret(byte: u8) -> SessionSecret {
        SessionSecret { key: [byte; 32], older_sessions: SortedSet::from([OLDER]) }
    }

    #[test]
    fn only_sessions_from_before_the_secret_have_public_passwords() {
        let passwords = SessionPasswords::Secret(secret(1));
        let is_public = |session| passwords.accepts(session, &session_password(session));
        assert_eq!([NEW, OLDER, OF_AN_ENSEMBLE].map(is_public), [false, true, true]);
        assert!(passwords.accepts(NEW, &passwords.password(NEW)));
        assert!(!passwords.accepts(NEW, &SessionPasswords::Secret(secret(2)).password(NEW)));
    }

    #[test]
    fn a_session_survives_its_servers_move_into_an_ensemble() {
        let given = SessionPasswords::Secret(secret(1)).password(NEW);
        let passwords = SessionPasswords::FormerlySecret(secret(1));
        assert!(passwords.accepts(NEW, &given));
        assert_eq!(passwords.password(NEW), session_password(NEW));
    }
}
