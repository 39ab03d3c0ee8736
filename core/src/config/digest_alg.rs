//! The password hash algorithm of the `digest` authentication scheme.
//!
//! Source: Java's `DigestAuthenticationProvider`, and the standard names of `MessageDigest`.

use alloc::vec::Vec;
use core::hash::{Hash, Hasher};

use sha2::Digest;

use super::ConfigError;
use super::keys::ConfigReader;

/// An algorithm's name without hyphens, and its hash function. Using function pointers instead of
/// an enum lets the linker drop them from builds that never read a `zoo.cfg`, such as the
/// WebAssembly module.
type Algorithm = (&'static str, fn(&[u8]) -> Vec<u8>);

const ALGORITHMS: &[Algorithm] = &[
    ("MD5", hash::<md5::Md5>),
    ("SHA224", hash::<sha2::Sha224>),
    ("SHA256", hash::<sha2::Sha256>),
    ("SHA384", hash::<sha2::Sha384>),
    ("SHA512", hash::<sha2::Sha512>),
    ("SHA512/224", hash::<sha2::Sha512_224>),
    ("SHA512/256", hash::<sha2::Sha512_256>),
    ("SHA3224", hash::<sha3::Sha3_224>),
    ("SHA3256", hash::<sha3::Sha3_256>),
    ("SHA3384", hash::<sha3::Sha3_384>),
    ("SHA3512", hash::<sha3::Sha3_512>),
];

fn hash<D: Digest>(bytes: &[u8]) -> Vec<u8> {
    D::digest(bytes).to_vec()
}

/// A hash function (`DigestAuthenticationProvider.digestAlg`); SHA-1 by default.
#[derive(Clone, Copy, Eq, Debug, Default)]
pub struct DigestAlg(Option<&'static Algorithm>);

impl DigestAlg {
    /// SHA-1, the only algorithm supported before ZooKeeper 3.7.
    pub const SHA1: DigestAlg = DigestAlg(None);

    /// Computes the hash of `bytes`.
    pub(crate) fn digest(self, bytes: &[u8]) -> Vec<u8> {
        match self.0 {
            Some((_, hash)) => hash(bytes),
            None => hash::<sha1::Sha1>(bytes),
        }
    }

    fn name(self) -> Option<&'static str> {
        self.0.map(|(name, _)| *name)
    }
}

impl PartialEq for DigestAlg {
    fn eq(&self, other: &DigestAlg) -> bool {
        self.name() == other.name()
    }
}

impl Hash for DigestAlg {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if let Some(name) = self.name() {
            name.hash(state);
        }
    }
}

impl ConfigReader {
    pub(super) fn digest_alg(&mut self) -> Result<DigestAlg, ConfigError> {
        let Some(property) = self.take("DigestAuthenticationProvider.digestAlg") else {
            return Ok(DigestAlg::SHA1);
        };
        let given = property.value.to_ascii_uppercase().replace('-', "");
        match ALGORITHMS.iter().find(|(name, _)| *name == given) {
            Some(named) => Ok(DigestAlg(Some(named))),
            None if given == "SHA" || given == "SHA1" => Ok(DigestAlg::SHA1),
            None => {
                Err(property
                    .invalid_value("SHA1, MD5, or a SHA-2 or SHA-3 variant such as SHA-256"))
            }
        }
    }
}
