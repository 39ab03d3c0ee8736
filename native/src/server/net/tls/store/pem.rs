//! A lenient PEM reader that tolerates changes made by editors, YAML indentation and `cat`.

use pkcs8::EncryptedPrivateKeyInfoRef;
use pkcs8::der::{Reader, SliceReader};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};

use super::pbe::EncryptedKey;
use super::{Chain, Entries, KeyEntry, NO_KEY, WRONG_PASSWORD};

const BEGIN: &str = "-----BEGIN";
const END: &str = "-----END";
/// The header of a key encrypted in OpenSSL's legacy (pre-PKCS #8) format.
const OLD_ENCRYPTION: &str = "Proc-Type: 4,ENCRYPTED";
const UNSUPPORTED_ENCRYPTION: &str = "the private key uses an unsupported encryption scheme; \
    convert it with \
    \"openssl pkcs8 -topk8 -v1 PBE-SHA1-3DES -in KEY.pem -out NEW.pem\", which ZooKeeper reads too";
/// Other certificate labels that ZooKeeper accepts.
const OTHER_LABELS: [&str; 2] = ["TRUSTED CERTIFICATE-", "X509 CERTIFICATE-"];

/// Parses a PEM file. `password` is called only if the key is encrypted.
pub(super) fn read(
    text: &str,
    password: impl FnOnce() -> Result<String, String>,
) -> Result<Entries, String> {
    if text.contains(OLD_ENCRYPTION) {
        return Err(UNSUPPORTED_ENCRYPTION.into());
    }

    let relabel = |text: String, label| text.replace(label, "CERTIFICATE-");
    let text = OTHER_LABELS.into_iter().fold(normalize(text), relabel);
    let sections = CertificateDer::pem_slice_iter(text.as_bytes());
    let chain: Result<Chain, _> = sections.map(|it| it.map(without_trust_settings)).collect();
    let chain = chain.map_err(|error| format!("invalid PEM: {error}"))?;

    let key =
        PrivateKeyDer::from_pem_slice(text.as_bytes()).or_else(|_| decrypt_key(&text, password));
    Ok(Entries {
        trusted: chain.clone(),
        keys: vec![KeyEntry { alias: String::new(), chain, key }],
    })
}

/// OpenSSL appends its trust settings to a `TRUSTED CERTIFICATE`. Java ignores them.
fn without_trust_settings(section: CertificateDer<'static>) -> CertificateDer<'static> {
    let first = SliceReader::new(&section).and_then(|mut it| it.tlv_bytes().map(<[u8]>::to_vec));
    first.map_or(section, CertificateDer::from)
}

/// Trims each line and starts each section on a new line. As in ZooKeeper, commented-out sections
/// are skipped.
fn normalize(text: &str) -> String {
    let is_comment = |section: &str| section.split_once(END).is_some_and(|it| it.0.contains('#'));
    let sections = text.split(BEGIN).skip(1).filter(|section| !is_comment(section));
    let text: String = sections.flat_map(|section| ["\n", BEGIN, section]).collect();
    text.split(['\r', '\n']).flat_map(|line| [line.trim(), "\n"]).collect()
}

fn decrypt_key(
    text: &str,
    password: impl FnOnce() -> Result<String, String>,
) -> Result<PrivateKeyDer<'static>, String> {
    // rustls decodes only sections whose label it knows.
    let relabelled = text.replace("ENCRYPTED PRIVATE KEY", "PRIVATE KEY");
    let section = PrivateKeyDer::from_pem_slice(relabelled.as_bytes()).map_err(|_| NO_KEY)?;
    if let Some(encrypted) = EncryptedKey::parse(section.secret_der()) {
        let key = encrypted.decrypt(&password()?).ok_or(WRONG_PASSWORD)?;
        return Ok(PrivateKeyDer::Pkcs8(key.into()));
    }

    let encrypted = EncryptedPrivateKeyInfoRef::try_from(section.secret_der()).ok();
    let encrypted = encrypted.filter(|it| it.encryption_algorithm.pbes2().is_some());
    let key = encrypted
        .ok_or(UNSUPPORTED_ENCRYPTION)?
        .decrypt(password()?)
        .map_err(|_| WRONG_PASSWORD)?;
    Ok(PrivateKeyDer::Pkcs8(key.as_bytes().to_vec().into()))
}
