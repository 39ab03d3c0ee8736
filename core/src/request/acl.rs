//! Authorization: identities, authentication schemes and ACL checks.
//!
//! Each connection has a list of identities: its IP address and those it has authenticated as. The
//! SASL exchange is in [`super::sasl`], and the driver verifies TLS certificates. The `sasl` and
//! `x509` schemes are valid in an ACL only if the configuration enables them; otherwise, stored
//! entries with those schemes grant nothing. Source: ZooKeeper's `ZooKeeperServer.checkACL`,
//! `PrepRequestProcessor.fixupACL`, `ProviderRegistry`, `DigestAuthenticationProvider`,
//! `IPAuthenticationProvider`, `SASLAuthenticationProvider` and `X509AuthenticationProvider`.

use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::net::IpAddr;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use super::distinguished_name::is_distinguished_name;
use super::sasl::is_principal;
use crate::config::{DigestAlg, FeatureFlags};
use crate::limits::AUTH_ACL_BYTES_MAX;
use crate::tree::acl_cache::{ADMIN, READ};
use crate::tree::{AclKey, DataTree, Znode};
use crate::txn::{Acl, Id};
use crate::wire::client::{AuthRequest, ClientInfo, ErrorCode};

/// Checks ACLs against the identities of one connection.
#[derive(Clone, Copy, Debug)]
pub struct AclChecker<'a> {
    /// The identities of the connection.
    pub auth: &'a [Id],
    /// The server's request processing settings.
    pub features: FeatureFlags,
}

impl AclChecker<'_> {
    /// Checks that the znode's ACL grants at least one of `perms`.
    ///
    /// # Errors
    /// Returns `NoAuth` if the permission is not granted.
    pub fn check(&self, tree: &DataTree, znode: &Znode, perms: i32) -> Result<(), ErrorCode> {
        if znode.acl == AclKey::OPEN || self.features.skip_acl {
            return Ok(());
        }
        // The ACL can be missing only if the log ended before replay repaired a fuzzy snapshot.
        let list = tree.acls().get(znode.acl).ok_or(ErrorCode::NoAuth)?;
        self.check_acl(list, perms)
    }

    /// Checks that an ACL grants at least one of `perms`. An empty ACL grants everything.
    ///
    /// # Errors
    /// Returns `NoAuth` if the permission is not granted.
    pub(crate) fn check_acl(&self, list: &[Acl], perms: i32) -> Result<(), ErrorCode> {
        let is_super = self.auth.iter().any(|id| id.scheme == "super");
        let gives = |acl: &Acl| acl.perms & perms != 0 && self.matches_id(&acl.id);
        if self.features.skip_acl || list.is_empty() || is_super || list.iter().any(gives) {
            Ok(())
        } else {
            Err(ErrorCode::NoAuth)
        }
    }

    /// Returns the znode's ACL, with digest hashes masked unless the connection has ADMIN
    /// permission.
    ///
    /// # Errors
    /// Returns `NoAuth` if the connection has neither READ nor ADMIN permission.
    pub(crate) fn visible_acl(
        &self,
        tree: &DataTree,
        znode: &Znode,
    ) -> Result<Vec<Acl>, ErrorCode> {
        self.check(tree, znode, READ | ADMIN)?;
        let mut list = tree.acls().client_acl(znode.acl).ok_or(ErrorCode::SystemError)?;
        if self.check(tree, znode, ADMIN).is_err() {
            for acl in list.iter_mut().filter(|acl| acl.id.scheme == "digest") {
                acl.id.id = format!("{}:x", digest_user(&acl.id.id)).into();
            }
        }
        Ok(list)
    }

    /// Returns whether one of the connection's identities matches the id of an ACL entry.
    fn matches_id(&self, named: &Id) -> bool {
        let mut same = self.auth.iter().filter(|id| id.scheme == named.scheme);
        match named.scheme.as_str() {
            "world" => named.id == "anyone",
            "ip" => same.any(|id| is_in_network(&id.id, &named.id)),
            // As in ZooKeeper, the SASL user `super` matches every `sasl` entry.
            "sasl" if self.features.names_sasl => {
                same.any(|id| id.id == named.id || id.id == "super")
            }
            scheme if is_authenticated_scheme(scheme, self.features) => {
                same.any(|id| id.id == named.id)
            }
            _ => false,
        }
    }
}

/// Returns the identities of a new connection, with the IP address last.
///
/// `subject` is the subject of the verified client certificate, and `x509_super` is the super
/// user's subject.
pub fn initial_identities(
    address: &str,
    subject: Option<String>,
    x509_super: Option<&str>,
) -> Vec<Id> {
    let mut first = Vec::new();
    if let Some(subject) = subject {
        if x509_super == Some(&*subject) {
            first.push(Id { scheme: "super".into(), id: subject.clone().into() });
        }
        first.push(Id { scheme: "x509".into(), id: subject.into() });
    }
    first.push(Id { scheme: "ip".into(), id: address.into() });
    first
}

/// Returns the identities that the credentials authenticate, or `None` if authentication fails. The
/// `ip` scheme needs no credentials.
///
/// `super_digest` is the super user's digest id, if one is configured.
pub fn authenticate(
    request: &AuthRequest,
    super_digest: Option<&str>,
    features: FeatureFlags,
) -> Option<Vec<Id>> {
    match request.scheme.as_str() {
        "ip" => Some(Vec::new()), // the connection already has its IP identity
        "digest" if !features.without_digest => {
            let secret = decode_as_java(request.auth.as_deref()?);
            let id = match secret.split_once(HASHED) {
                Some((user, hash)) if features.accepts_hashed_passwords => format!("{user}:{hash}"),
                _ => digest_id_with(features.digest_alg, &secret),
            };
            let is_super = super_digest == Some(&*id);
            let mut proved = Vec::from([Id { scheme: "digest".into(), id: id.into() }]);
            if is_super {
                proved.push(Id { scheme: "super".into(), id: "".into() });
            }
            Some(proved)
        }
        _ => None,
    }
}

/// Separates the user from the hash in credentials that [`hash_password`] has made.
pub(super) const HASHED: &str = ":{hashed}";

/// Replaces the password in `user:password` by its hash. The result proves the same identity, but
/// only with [`FeatureFlags::accepts_hashed_passwords`].
pub fn hash_password(credentials: &[u8], alg: DigestAlg) -> String {
    digest_id_with(alg, &decode_as_java(credentials)).replacen(':', HASHED, 1)
}

/// Decodes UTF-8 with U+FFFD for invalid bytes. Unlike Rust, Java replaces an encoded surrogate,
/// complete or not, by a single one, which changes the digest of a binary password.
fn decode_as_java(mut bytes: &[u8]) -> String {
    let mut text = String::new();
    while let Some(at) = bytes.windows(2).position(|pair| matches!(pair, [0xED, 0xA0..=0xBF])) {
        text.push_str(&String::from_utf8_lossy(&bytes[..at]));
        text.push(char::REPLACEMENT_CHARACTER);
        let is_complete = matches!(bytes.get(at + 2), Some(0x80..=0xBF));
        bytes = &bytes[at + 2 + usize::from(is_complete)..];
    }
    text.push_str(&String::from_utf8_lossy(bytes));
    text
}

/// Converts `user:password` to a digest ACL id: `user:base64(sha1(user:password))`.
pub fn digest_id(secret: &str) -> String {
    digest_id_with(DigestAlg::SHA1, secret)
}

fn digest_id_with(alg: DigestAlg, secret: &str) -> String {
    let hash = alg.digest(secret.as_bytes());
    format!("{}:{}", digest_user(secret), STANDARD.encode(hash))
}

pub(super) fn digest_user(id: &str) -> &str {
    id.split(':').next().unwrap_or_default()
}

/// Converts an identity to a `whoAmI` entry, omitting any password hash. The super user has an
/// empty name.
pub fn client_info(id: &Id) -> ClientInfo {
    let user = if id.scheme == "digest" { digest_user(&id.id) } else { &id.id };
    ClientInfo { scheme: id.scheme.clone().into(), user: String::from(user) }
}

/// Returns the ACL to store: removes duplicates and expands `auth` entries to the connection's
/// identities.
///
/// # Errors
/// Returns `InvalidAcl` if the result is empty, an id is invalid for its scheme, or the expanded
/// `auth` entries exceed the size limit.
pub fn fix_up_acl(
    list: &[Acl],
    auth: &[Id],
    features: FeatureFlags,
) -> Result<Vec<Acl>, ErrorCode> {
    let mut seen = BTreeSet::new();
    let mut fixed = Vec::with_capacity(list.len());
    let mut remaining = AUTH_ACL_BYTES_MAX;
    for acl in list.iter().filter(|acl| list.len() == 1 || seen.insert(*acl)) {
        match acl.id.scheme.as_str() {
            "auth" => {
                let mine = auth.iter().filter(|id| is_authenticated_scheme(&id.scheme, features));
                let before = fixed.len();
                fixed.extend(mine.map(|id| Acl { perms: acl.perms, id: id.clone() }));
                if fixed.len() == before {
                    return Err(ErrorCode::InvalidAcl);
                }
                remaining = remaining
                    .checked_sub(Acl::list_len(&fixed[before..]))
                    .ok_or(ErrorCode::InvalidAcl)?;
            }
            scheme if is_valid_id(scheme, &acl.id.id, features) => fixed.push(acl.clone()),
            _ => return Err(ErrorCode::InvalidAcl),
        }
    }
    if fixed.is_empty() { Err(ErrorCode::InvalidAcl) } else { Ok(fixed) }
}

/// Returns whether the scheme is enabled and requires authentication, which `ip` does not.
fn is_authenticated_scheme(scheme: &str, features: FeatureFlags) -> bool {
    match scheme {
        "digest" => !features.without_digest,
        "sasl" => features.names_sasl,
        "x509" => features.names_x509,
        _ => false,
    }
}

fn is_valid_id(scheme: &str, id: &str, features: FeatureFlags) -> bool {
    match scheme {
        "world" => id == "anyone",
        "ip" => parse_network(id).is_some(),
        "digest" => !features.without_digest && is_digest_id(id),
        "sasl" => features.names_sasl && is_principal(id),
        "x509" => features.names_x509 && is_distinguished_name(id),
        _ => false,
    }
}

/// Returns whether an id has the form `user:hash`. Java's `String.split` drops trailing empty
/// fields.
pub(super) fn is_digest_id(id: &str) -> bool {
    id.trim_end_matches(':').split(':').count() == 2
}

/// Parses `address[/bits]`. Without a prefix length, the whole address must match.
fn parse_network(id: &str) -> Option<(IpAddr, u32)> {
    let (address, bits) = id.split_once('/').map_or((id, None), |(ip, bits)| (ip, Some(bits)));
    let (address, bits_max) = if address.contains(':') {
        (IpAddr::from(parse_ipv6(address)?), 128)
    } else {
        (IpAddr::from(parse_ipv4(address)?), 32)
    };
    let bits = bits.map_or(Some(bits_max), parse_decimal)?;
    if bits <= bits_max { Some((address, bits)) } else { None }
}

/// Parses like Java's `Integer.parseInt`: a sign is allowed, and leading zeros do not mean octal.
fn parse_decimal<T: TryFrom<i32>>(text: &str) -> Option<T> {
    T::try_from(text.parse().ok()?).ok()
}

fn parse_ipv4(text: &str) -> Option<[u8; 4]> {
    text.split('.').map(parse_decimal).collect::<Option<Vec<u8>>>()?.try_into().ok()
}

/// ZooKeeper accepts hexadecimal groups only: no embedded IPv4 address and no zone.
fn parse_ipv6(text: &str) -> Option<[u16; 8]> {
    let group = |group: &str| {
        if group.len() > 4 {
            return None;
        }
        Some(i32::from_str_radix(group, 16).ok()? as u16)
    };
    let groups = |text: &str| match text {
        "" => Some(Vec::new()),
        _ => text.split(':').map(group).collect::<Option<Vec<u16>>>(),
    };

    let Some((head, tail)) = text.split_once("::") else { return groups(text)?.try_into().ok() };
    let mut all = groups(head)?;
    let tail = groups(tail)?;
    if all.len() + tail.len() >= 8 {
        return None;
    }
    all.resize(8 - tail.len(), 0);
    all.extend(tail);
    all.try_into().ok()
}

/// Returns whether an address is in a network. IPv4 and IPv6 never match each other.
fn is_in_network(address: &str, of: &str) -> bool {
    let (Ok(address), Some((subnet, bits))) = (address.parse::<IpAddr>(), parse_network(of)) else {
        return false;
    };
    match (address, subnet) {
        // A link-local address is unique only with its zone, which ZooKeeper's ACLs cannot match.
        (IpAddr::V6(address), _) if address.is_unicast_link_local() => false,
        (IpAddr::V4(address), IpAddr::V4(subnet)) => {
            let mask = u32::MAX.checked_shl(32 - bits).unwrap_or(0);
            (address.to_bits() ^ subnet.to_bits()) & mask == 0
        }
        (IpAddr::V6(address), IpAddr::V6(subnet)) => {
            let mask = u128::MAX.checked_shl(128 - bits).unwrap_or(0);
            (address.to_bits() ^ subnet.to_bits()) & mask == 0
        }
        (IpAddr::V4(_), IpAddr::V6(_)) | (IpAddr::V6(_), IpAddr::V4(_)) => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use bytes::Bytes;

    fn id(scheme: &str, id: &str) -> Id {
        Id { scheme: scheme.into(), id: id.into() }
    }

    #[test]
    fn digests_match_zookeeper() {
        assert_eq!(digest_id("bob:secret"), "bob:fyVmFCwVbTJYrznoSu1koqYEYF0=");
        assert_eq!(digest_id("super:admin"), "super:xQJmxLMiHGwaqBvst5y6rkB6HQs=");
        assert!(digest_id("bob").starts_with("bob:") && digest_id("").starts_with(':'));
    }

    /// The IDs are those that ZooKeeper 3.9.5 stores for the scheme `auth`.
    #[test]
    fn binary_passwords_have_the_same_digest_as_in_zookeeper() {
        for (secret, expected) in [
            (&b"u:\xff\xe0\x80\xf0\x90\x80a\xf4\x90"[..], "u:Pk+oDvcTnn7MW07ybweC1n1mZWY="),
            (b"u:\xed\xa0\x80", "u:NP+S9gihaPOxs49p+sWDO0/R0ac="),
            (b"u:\xed\xa0", "u:NP+S9gihaPOxs49p+sWDO0/R0ac="),
            (b"u:\xed\xbfa", "u:xh4YkaHpYY7ckqMwEG7YYo8xutQ="),
            (b"u:\xe2\xed\xa0\x80\x80\xed\x9f\xbf", "u:IL2onG4y99tNBR+q44gIOE02e3Y="),
        ] {
            let request = AuthRequest { scheme: "digest".into(), auth: Some(secret.into()) };
            let found = authenticate(&request, None, FeatureFlags::default());
            assert_eq!(found, Some(vec![id("digest", expected)]), "{secret:x?}");
        }
    }

    /// The hash prefixes were computed with Python's `hashlib`.
    #[test]
    fn digest_algorithm_is_configurable() {
        let hashes = [
            ("sha-1", "fyVmFCwVbTJY"),
            ("MD5", "pasriMfeJxH/"),
            ("SHA-224", "5/BxB7nGacUX"),
            ("SHA-256", "huAluaVu3uER"),
            ("SHA-384", "sK3FknlHR28F"),
            ("SHA-512", "MON49O1q1UU4"),
            ("SHA-512/224", "yTt2wxbXBJcy"),
            ("SHA-512/256", "Og/IurIw/Gdz"),
            ("SHA3-224", "RWLJ9PCRZyjM"),
            ("SHA3-256", "ukO6WgYOvbjG"),
            ("SHA3-384", "lez47SW3dbfk"),
            ("SHA3-512", "WISyoZv7veYA"),
        ];
        let request = AuthRequest { scheme: "digest".into(), auth: Some("bob:secret".into()) };
        for (alg, hash) in hashes {
            let key = "DigestAuthenticationProvider.digestAlg";
            let text = format!("dataDir=/d\nclientPort=1\n{key}={alg}");
            let config =
                crate::config::ServerConfig::parse(&text, None).expect("supported algorithm");
            let proved =
                authenticate(&request, None, config.core.features).expect("valid credentials");
            assert!(proved[0].id.starts_with(&format!("bob:{hash}")), "{alg}: {proved:?}");
        }
    }

    #[test]
    fn authenticates_valid_credentials() {
        let auth = |scheme: &str, auth: Option<&'static str>| AuthRequest {
            scheme: scheme.into(),
            auth: auth.map(|auth| Bytes::from_static(auth.as_bytes())),
        };
        let on = FeatureFlags::default();
        let boss = "super:xQJmxLMiHGwaqBvst5y6rkB6HQs=";
        let bob = id("digest", "bob:fyVmFCwVbTJYrznoSu1koqYEYF0=");
        assert_eq!(
            authenticate(&auth("digest", Some("bob:secret")), Some(boss), on),
            Some(vec![bob])
        );
        let both = vec![id("digest", boss), id("super", "")];
        let admin = auth("digest", Some("super:admin"));
        assert_eq!(authenticate(&admin, Some(boss), on), Some(both.clone()));
        let off = FeatureFlags { without_digest: true, ..on };
        assert_eq!(authenticate(&admin, Some(boss), off), None, "digest is disabled");
        assert_eq!(authenticate(&admin, None, on), Some(both[..1].to_vec()), "no super user");
        assert_eq!(authenticate(&auth("ip", None), None, on), Some(vec![]));
        for (scheme, secret) in [("digest", None), ("world", Some("x")), ("super", Some("x"))] {
            assert_eq!(authenticate(&auth(scheme, secret), Some(boss), on), None, "{scheme}");
        }
    }

    /// Matches a ZooKeeper server whose `ProviderRegistry` lacks the provider.
    #[test]
    fn acls_accept_only_enabled_schemes() {
        let auth = [id("digest", "bob:hash"), id("sasl", "eve"), id("x509", "CN=eve")];
        let made = |named: Id, names_sasl, names_x509| {
            let features = FeatureFlags { names_sasl, names_x509, ..FeatureFlags::default() };
            let list = [Acl { perms: READ, id: named }];
            let made = fix_up_acl(&list, &auth, features)?;
            Ok(made.into_iter().map(|acl| acl.id).collect::<Vec<Id>>())
        };
        for (number, (sasl, x509)) in [(1, (true, false)), (2, (false, true))] {
            let other = auth[3 - number].clone();
            assert_eq!(made(other, sasl, x509), Err(ErrorCode::InvalidAcl));
            let own = auth[number].clone();
            assert_eq!(made(own.clone(), sasl, x509), Ok(vec![own.clone()]));
            assert_eq!(made(id("auth", ""), sasl, x509), Ok(vec![auth[0].clone(), own]));
        }
        assert_eq!(made(id("auth", ""), true, true), Ok(auth.to_vec()));
        assert_eq!(made(id("x509", "eve"), true, true), Err(ErrorCode::InvalidAcl));
    }

    /// Like Java's `KerberosName`, accepts `name[/instance]@realm` and any name without a realm.
    #[test]
    fn sasl_ids_must_be_valid_principals() {
        let features = FeatureFlags { names_sasl: true, ..FeatureFlags::default() };
        let made = |name: &str| {
            let list = [Acl { perms: READ, id: id("sasl", name) }];
            fix_up_acl(&list, &[], features)
                .map(|list| list == [Acl { perms: READ, id: id("sasl", name) }])
        };
        let right =
            ["bob", "", "bob@realm", "a/b@c", "a/b/c", "@", "/", "a@", "@c", "/@", "a b@c d"];
        for name in right {
            assert_eq!(made(name), Ok(true), "{name}");
        }
        for name in ["a/b/c@d", "a@b@c", "a@b/c", "//@", "@@", "@/"] {
            assert_eq!(made(name), Err(ErrorCode::InvalidAcl), "{name}");
        }
    }

    #[test]
    fn certificate_subject_is_an_initial_identity() {
        let first = |subject: Option<&str>| {
            initial_identities("::1", subject.map(String::from), Some("CN=boss"))
        };
        assert_eq!(first(None), [id("ip", "::1")]);
        assert_eq!(first(Some("CN=bob")), [id("x509", "CN=bob"), id("ip", "::1")]);
        let boss = [id("super", "CN=boss"), id("x509", "CN=boss"), id("ip", "::1")];
        assert_eq!(first(Some("CN=boss")), boss);
    }

    #[test]
    fn addresses_match_by_prefix() {
        for (address, subnet, expected) in [
            ("10.1.2.3", "10.1.2.3", true),
            ("10.1.2.3", "10.1.2.4", false),
            ("10.1.2.3", "10.1.0.0/16", true),
            ("10.1.2.3", "10.1.255.255/16", true),
            ("10.2.2.3", "10.1.0.0/16", false),
            ("10.2.2.3", "11.1.0.0/0", true),
            ("10.1.2.3", "10.1.2.2/31", true),
            ("::1", "::/127", true),
            ("::1", "::2/127", false),
            ("fd00::1", "::/0", true),
            ("fe80::1", "::/0", false),
            ("fe80::1%2", "fe80::1", false),
            ("10.1.2.3", "::/0", false),
            ("::1", "0.0.0.0/0", false),
            ("host", "0.0.0.0/0", false),
        ] {
            assert_eq!(is_in_network(address, subnet), expected, "{address} in {subnet}");
        }
    }

    #[test]
    fn ip_and_digest_ids_are_parsed_as_in_zookeeper() {
        let is_valid = |scheme, id| is_valid_id(scheme, id, FeatureFlags::default());
        for (id, address) in [
            ("010.001.002.003", "10.1.2.3"),
            ("+10.-0.0.0000/+008", "10.1.2.3"),
            ("1.1.1.1/-0", "10.1.2.3"),
            ("0:0:0:0:0:0:0:0001", "::1"),
            ("1:2:3:4:5:6:7::", "1:2:3:4:5:6:7:0"),
            ("FD00::-1", "fd00::ffff"),
        ] {
            assert!(is_valid("ip", id) && is_in_network(address, id), "{id}");
        }
        assert!(!is_in_network("8.1.2.3", "010.1.2.3"), "a leading zero is not octal");
        let ipv4 = ["", "1.2.3", "1.2.3.4.", "1.2.3.256", "1.2.3.-1", " 1.2.3.4", "0x1.2.3.4"];
        let ipv6 = ["::ffff:1.2.3.4", ":::", "1::2::3", "::00001", "1:2:3:4::5:6:7:8", "::1%1"];
        let prefixes = ["1.2.3.4/", "1.2.3.4/33", "1.2.3.4/-1", "1.2.3.4/8/8", "::/129"];
        for id in [&ipv4[..], &ipv6, &prefixes].concat() {
            assert!(!is_valid("ip", id), "{id}");
        }
        assert!(["a:b", ":b", "a:b::"].into_iter().all(|id| is_valid("digest", id)));
        assert!(!["a", "a:", ":", "a::b", "a:b:c"].into_iter().any(|id| is_valid("digest", id)));
    }

    #[test]
    fn access_requires_a_matching_acl_entry() {
        let lists = |perms, named: Id| [Acl { perms, id: named }];
        let all = FeatureFlags { names_sasl: true, names_x509: true, ..FeatureFlags::default() };
        let may = |auth: &[Id], list: &[Acl], perms| {
            AclChecker { auth, features: all }.check_acl(list, perms).is_ok()
        };
        let bob = [id("digest", "bob:h"), id("ip", "10.0.0.1")];
        assert!(may(&[], &[], READ), "an empty ACL grants all permissions");
        assert!(may(&[], &lists(READ, id("world", "anyone")), READ));
        assert!(!may(&bob, &lists(READ, id("world", "someone")), READ));
        assert!(!may(&bob, &lists(READ, id("world", "anyone")), ADMIN));
        assert!(may(&bob, &lists(READ, id("world", "anyone")), READ | ADMIN));
        for named in [id("digest", "bob:h"), id("ip", "10.0.0.0/8")] {
            assert!(may(&bob, &lists(READ, named.clone()), READ));
            assert!(!may(&[], &lists(READ, named), READ));
        }
        for scheme in ["x509", "sasl"] {
            assert!(may(&[id(scheme, "CN=bob")], &lists(READ, id(scheme, "CN=bob")), READ));
            assert!(!may(&[id(scheme, "CN=bob")], &lists(READ, id(scheme, "CN=eve")), READ));
            let none =
                AclChecker { auth: &[id(scheme, "CN=bob")], features: FeatureFlags::default() };
            let list = lists(READ, id(scheme, "CN=bob"));
            assert_eq!(none.check_acl(&list, READ), Err(ErrorCode::NoAuth), "scheme is disabled");
        }
        assert!(!may(&bob, &lists(READ, id("sasl", "bob:h")), READ), "scheme mismatch");
        assert!(may(&[id("sasl", "super")], &lists(READ, id("sasl", "bob")), READ));
        assert!(!may(&[id("sasl", "super")], &lists(READ, id("digest", "bob:h")), READ));
        let off = FeatureFlags { without_digest: true, ..all };
        let of_bob = lists(READ, id("digest", "bob:h"));
        assert!(AclChecker { auth: &bob, features: off }.check_acl(&of_bob, READ).is_err());
        assert_eq!(fix_up_acl(&of_bob, &bob, off), Err(ErrorCode::InvalidAcl));
        assert_eq!(fix_up_acl(&lists(READ, id("auth", "")), &bob, off), Err(ErrorCode::InvalidAcl));
        assert_eq!(fix_up_acl(&lists(READ, id("", "")), &bob, all), Err(ErrorCode::InvalidAcl));
        assert!(!may(&[id("odd", "x")], &lists(READ, id("odd", "x")), READ), "no such scheme");
        assert!(may(&[id("super", "")], &lists(0, id("digest", "eve:h")), ADMIN));
        let skip = AclChecker {
            auth: &[],
            features: FeatureFlags { skip_acl: true, ..FeatureFlags::default() },
        };
        assert!(skip.check_acl(&lists(0, id("digest", "eve:h")), ADMIN).is_ok());
    }
}
