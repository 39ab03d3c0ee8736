//! Key stores and trust stores in PEM, JKS and PKCS12. The content of a file tells which it is.
//!
//! An error says what is wrong with the file; who asks knows which file it is.

mod jks;
mod pbe;
mod pem;
mod pkcs12;

use std::fs;
use std::path::Path;

use pkcs8::der::{Decode, Encode};
use pkcs8::{PrivateKeyInfoRef, SubjectPublicKeyInfoRef};
use rustls::crypto::ring;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::sign::CertifiedKey;
use sec1::EcPrivateKey;
use tracing::warn;
use zablab_core::config::Store;

use super::certificate::Certificate;
use crate::text;

const NO_CERTIFICATE: &str = "there is no certificate in it";
const NO_KEY: &str = "there is no private key in it";
const ONLY_KEYS: &str =
    "it has a key and no trusted certificate; add one with \"keytool -importcert\"";
/// A checksum cannot tell the two apart.
const WRONG_PASSWORD: &str = "the password is wrong or missing, or the file is damaged";
const UNKNOWN_KEY: &str = "its private key is none of RSA with 2048 to 4096 bits, ECDSA on P-256 \
    or P-384, and Ed25519";
const CONVERT_JCEKS: &str =
    "JCEKS is not read; convert it with \"keytool -importkeystore -deststoretype PKCS12\"";

type Chain = Vec<CertificateDer<'static>>;

/// What a file holds.
#[derive(Default)]
struct Entries {
    /// What counts in a trust store: as in ZooKeeper, no chain of a key in JKS or PKCS12.
    trusted: Chain,
    keys: Vec<KeyEntry>,
}

struct KeyEntry {
    alias: String,
    chain: Chain,
    /// One that cannot be opened does no harm in a trust store.
    key: Result<PrivateKeyDer<'static>, String>,
}

/// The certificates of a trust store.
pub fn certificates(store: &Store) -> Result<Chain, String> {
    match read(store)? {
        Entries { trusted, .. } if !trusted.is_empty() => Ok(trusted),
        Entries { keys, .. } if keys.iter().any(|key| !key.chain.is_empty()) => {
            Err(ONLY_KEYS.into())
        }
        Entries { .. } => Err(NO_CERTIFICATE.into()),
    }
}

/// Reads a trust store that may have no certificates.
pub fn certificates_or_none(store: &Store) -> Result<Chain, String> {
    read(store).map(|entries| entries.trusted)
}

/// The key of a key store, with its chain.
pub fn identity(store: &Store) -> Result<CertifiedKey, String> {
    certified(first_key(store)?)
}

/// The same with a chain from elsewhere.
pub fn identity_with(chain: Chain, store: &Store) -> Result<CertifiedKey, String> {
    certified(KeyEntry { chain, ..first_key(store)? })
}

fn first_key(store: &Store) -> Result<KeyEntry, String> {
    let keys = read(store)?.keys;
    let count = keys.len();
    let first = keys.into_iter().min_by_key(|entry| entry.alias.clone()).ok_or(NO_KEY)?;
    if count > 1 {
        warn!("{} has {count} private keys; that of {:?} is used", store.location, first.alias);
    }
    Ok(first)
}

/// rustls would do this itself, but not for a certificate of version 1.
fn certified(KeyEntry { chain, key, .. }: KeyEntry) -> Result<CertifiedKey, String> {
    let own = Certificate::parse(chain.first().ok_or(NO_CERTIFICATE)?);
    let own = own.map_err(|_| "its first certificate cannot be read")?.key();
    let key = key.map(|key| with_public_point(&key, &own).unwrap_or(key))?;
    let key = ring::sign::any_supported_type(&key).map_err(|_| UNKNOWN_KEY)?;
    if key.public_key().is_some_and(|public| public != own) {
        return Err("the private key is not that of the first certificate".into());
    }
    Ok(CertifiedKey::new(chain, key))
}

/// Java writes a key on an elliptic curve without its public point, and ring takes none without.
/// The certificate has the point, and ring checks that the two belong together.
fn with_public_point(key: &PrivateKeyDer<'_>, public: &[u8]) -> Option<PrivateKeyDer<'static>> {
    let wrapped = PrivateKeyInfoRef::from_der(key.secret_der()).ok()?;
    let mut key = EcPrivateKey::from_der(wrapped.private_key.as_bytes()).ok()?;
    let point = SubjectPublicKeyInfoRef::from_der(public).ok()?.subject_public_key.as_bytes();
    key.public_key = key.public_key.or(point);
    Some(PrivateKeyDer::Sec1(key.to_der().ok()?.into()))
}

fn read(store: &Store) -> Result<Entries, String> {
    let bytes = fs::read(&store.location).map_err(|error| error.to_string())?;
    match bytes[..] {
        [0xfe, 0xed, 0xfe, 0xed, ..] => jks::read(&bytes, &password(store)?),
        [0xce, 0xce, 0xce, 0xce, ..] => Err(CONVERT_JCEKS.into()),
        // A long sequence of ASN.1, which no text begins with.
        [0x30, 0x80..=0x84, ..] => pkcs12::read(&bytes, &password(store)?),
        _ => pem::read(&text::decode(&bytes), || password(store)),
    }
}

fn password(store: &Store) -> Result<String, String> {
    let Some(path) = &store.password_path else { return Ok(store.password.reveal().to_owned()) };
    let text = text::read(Path::new(path));
    let text = text.map_err(|error| format!("its passwordPath {path}: {error}"))?;
    Ok(text.trim_end_matches(['\r', '\n']).to_owned())
}

#[cfg(test)]
mod tests;
