//! Derives a session's password from its id, so that any server can verify it.
//!
//! The password is not secret, but all servers must compute the same one. Source:
//! `ZooKeeperServer.generatePasswd` and `java.util.Random`.

use crate::types::SessionId;

/// The length of a session password, in bytes.
pub const PASSWORD_LEN: usize = 16;

/// The constant `ZooKeeperServer.superSecret`, which is mixed into the seed.
const SUPER_SECRET: u64 = 0xB341_5C00;
/// The multiplier, increment and modulus of `java.util.Random`.
const MULTIPLIER: u64 = 0x5_DEEC_E66D;
const INCREMENT: u64 = 0xB;
const MASK: u64 = (1 << 48) - 1;

/// Returns the password of a session.
pub fn session_password(session: SessionId) -> [u8; PASSWORD_LEN] {
    let seed = session.0 as u64 ^ SUPER_SECRET;
    let mut state = (seed ^ MULTIPLIER) & MASK;
    let mut password = [0; PASSWORD_LEN];
    for word in password.as_chunks_mut().0 {
        state = state.wrapping_mul(MULTIPLIER).wrapping_add(INCREMENT) & MASK;
        *word = ((state >> 16) as u32).to_le_bytes();
    }
    password
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_passwords_recorded_from_zookeeper() {
        let recorded: [(i64, u128); 2] = [
            (0x0100_0011_c8f2_0000, 0xbccd_69b1_99b2_c816_fa4c_f6fe_0aab_2130),
            (0x0100_0014_e5c3_0000, 0x1ff5_e937_c069_00a8_9552_308c_0950_c307),
        ];
        for (session, password) in recorded {
            assert_eq!(session_password(SessionId(session)), password.to_be_bytes());
        }
    }
}
