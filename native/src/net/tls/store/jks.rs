//! JKS, which keytool writes by default up to Java 8.
//!
//! The crate's decoder is used and not its `KeyStore`, which takes only passwords in ISO 8859-1 and
//! believes the lengths in a file before it has seen the checksum.

use jks::common::WHITENER_MESSAGE;
use jks::decoder::Decoder;
use jks::{Entry, KeyStoreError, keyprotector};
use rustls::pki_types::PrivateKeyDer;

use super::{Chain, Entries, KeyEntry, WRONG_PASSWORD};

/// Of SHA-1, at the end of the file.
const CHECKSUM_LEN: usize = 20;

pub(super) fn read(bytes: &[u8], password: &str) -> Result<Entries, String> {
    let password: Vec<u8> = password.encode_utf16().flat_map(u16::to_be_bytes).collect();
    let (content, mut checksum) = bytes.split_at(bytes.len().saturating_sub(CHECKSUM_LEN));
    let mut decoder = Decoder::new(&mut checksum);
    for part in [&password, WHITENER_MESSAGE, content] {
        decoder.update_digest(part);
    }
    decoder.verify_digest().map_err(|_| WRONG_PASSWORD)?;
    entries(content, &password).map_err(|error| format!("it cannot be read as JKS: {error}"))
}

fn entries(mut content: &[u8], password: &[u8]) -> Result<Entries, KeyStoreError> {
    let mut decoder = Decoder::new(&mut content);
    let (_magic, version, count) = (decoder.read_u32()?, decoder.read_u32()?, decoder.read_u32()?);
    let mut entries = Entries::default();
    for _ in 0..count {
        match decoder.read_entry(version)? {
            (_, Entry::TrustedCertificate(entry)) => {
                entries.trusted.push(entry.certificate.content.into());
            }
            (alias, Entry::PrivateKey(entry)) => {
                let chain = entry.certificate_chain.into_iter();
                let chain: Chain = chain.map(|certificate| certificate.content.into()).collect();
                let key = match keyprotector::decrypt(&entry.private_key, password, <[u8]>::to_vec)
                {
                    Ok(key) => Ok(PrivateKeyDer::Pkcs8(key.into())),
                    Err(_) => Err(format!("the key {alias:?} has another password than the store")),
                };
                entries.keys.push(KeyEntry { alias, chain, key });
            }
        }
    }
    Ok(entries)
}
