//! Hides the passwords in credentials and ACLs, for runs and recordings that are kept.
//!
//! What is left has the same effect on a server with [`accepts_hashed_passwords`]. Hiding twice
//! changes nothing.
//!
//! [`accepts_hashed_passwords`]: crate::config::FeatureFlags::accepts_hashed_passwords

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use super::acl::{HASHED, digest_user, hash_password, is_digest_id};
use crate::config::DigestAlg;
use crate::txn::{Acl, Id};

/// Stands for a text that may be a password.
pub(crate) const HIDDEN: &str = "{hidden}";

/// Returns the credentials of an `addauth` without their password. Digest credentials without a
/// colon are a password that is also the user's name, so they get another name.
pub fn hide_credentials(scheme: &str, credentials: &str, alg: DigestAlg) -> String {
    match scheme {
        _ if credentials.is_empty() => String::new(),
        "ensemble" => credentials.into(),
        "digest" if credentials.contains(HASHED) => credentials.into(),
        "digest" if credentials.contains(':') => hash_password(credentials.as_bytes(), alg),
        "digest" => hash_password(credentials.as_bytes(), alg).replacen(credentials, HIDDEN, 1),
        _ => HIDDEN.into(),
    }
}

/// Hides everything in an ACL that may be a password.
pub fn hide_in_acl(acl: &mut [Acl], alg: DigestAlg) {
    hide_unused_ids(acl);
    for Acl { id, .. } in acl {
        if has_plain_password(id, alg) {
            id.id = format!("{}:{HIDDEN}", digest_user(&id.id)).into();
        }
    }
}

/// Hides the ids that a server ignores or rejects, which no client can notice. A server drops
/// duplicate entries, so different ids stay different.
pub fn hide_unused_ids(acl: &mut [Acl]) {
    let mut numbers = BTreeMap::new();
    for Acl { id, .. } in acl {
        let is_used = is_public_scheme(&id.scheme) || id.scheme == "digest" && is_digest_id(&id.id);
        if is_used || id.id.is_empty() {
            continue;
        }

        let next = numbers.len() + 1;
        id.id = match *numbers.entry(id.id.clone()).or_insert(next) {
            1 => HIDDEN.into(),
            number => format!("{HIDDEN}{number}").into(),
        };
    }
}

/// Returns whether an id has a password in place of its hash. A server stores that id as it is,
/// although no client can authenticate as it.
pub fn has_plain_password(id: &Id, alg: DigestAlg) -> bool {
    if id.scheme != "digest" || !is_digest_id(&id.id) {
        return false;
    }
    let hash = id.id.split(':').nth(1).unwrap_or_default();
    let is_hash = STANDARD.decode(hash).is_ok_and(|it| it.len() == alg.digest(b"").len());
    // `getAcl` shows an x in place of a hash that the client may not see.
    !is_hash && hash != "x"
}

/// Returns whether the ids of an ACL scheme are names or addresses.
pub(crate) fn is_public_scheme(scheme: &str) -> bool {
    matches!(scheme, "world" | "ip" | "sasl" | "x509")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::client::parse_acl;
    use crate::config::FeatureFlags;
    use crate::request::acl::{authenticate, fix_up_acl};
    use crate::wire::client::AuthRequest;

    fn identities(credentials: &str) -> alloc::vec::Vec<Id> {
        let auth = Some(String::from(credentials).into());
        let features = FeatureFlags { accepts_hashed_passwords: true, ..FeatureFlags::default() };
        authenticate(&AuthRequest { scheme: "digest".into(), auth }, None, features)
            .expect("any digest is accepted")
    }

    #[test]
    fn hidden_credentials_prove_the_same_identity() {
        for credentials in ["bob:secret", "bob:se:cret", ":secret"] {
            let hidden = hide_credentials("digest", credentials, DigestAlg::SHA1);
            assert!(!hidden.contains("cret"), "{hidden}");
            assert_eq!(identities(&hidden), identities(credentials));
        }
    }

    #[test]
    fn a_server_treats_an_acl_without_its_unused_ids_the_same() {
        let bob = identities("bob:secret");
        for text in [
            "auth:bob:secret:r,auth:bob:secret2:r,auth:bob:secret:r,auth::r",
            "world:anyone:r,digest:secret:r",
            "digest:bob:se:secret:r",
            "bob:secret:r",
        ] {
            let acl = parse_acl(text).expect("valid syntax");
            let mut hidden = acl.clone();
            hide_unused_ids(&mut hidden);
            assert!(!format!("{hidden:?}").contains("secret"), "{hidden:?}");
            let stored = |acl| fix_up_acl(acl, &bob, FeatureFlags::default());
            assert_eq!(stored(&hidden), stored(&acl), "{text}");
        }
    }
}
