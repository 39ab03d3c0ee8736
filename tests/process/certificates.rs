//! Generates test certificates as PEM files.

use std::fs;
use std::path::Path;

use rcgen::{
    BasicConstraints, CertificateParams, DistinguishedName, DnType, IsCa, Issuer, KeyPair,
};
use zablab_harness::TempDir;

/// A root CA and the certificates that it has signed, in a temporary directory. Each identity has
/// `NAME.crt`, `NAME.key` and a combined `NAME.pem`; the root certificate is `root.crt`.
pub struct Certificates {
    folder: TempDir,
    root: Issuer<'static, KeyPair>,
}

impl Certificates {
    /// Creates a new self-signed root CA.
    pub fn new() -> Certificates {
        let key = KeyPair::generate().expect("key generation succeeds");
        let mut params = CertificateParams::default();
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        let root = params.self_signed(&key).expect("self-signing succeeds");
        let folder = TempDir::new();
        fs::write(folder.path().join("root.crt"), root.pem()).expect("directory is writable");
        Certificates { folder, root: Issuer::new(params, key) }
    }

    /// Issues a certificate for localhost with the subject `CN=NAME,O=Zablab`.
    pub fn add(&self, name: &str) {
        let addresses = ["127.0.0.1", "localhost"].map(String::from);
        let mut params = CertificateParams::new(addresses).expect("valid addresses");
        params.distinguished_name = DistinguishedName::new();
        params.distinguished_name.push(DnType::OrganizationName, "Zablab");
        params.distinguished_name.push(DnType::CommonName, name);
        let key = KeyPair::generate().expect("key generation succeeds");
        let own = params.signed_by(&key, &self.root).expect("signing succeeds").pem();
        let key = key.serialize_pem();
        for (ending, content) in [("crt", &own), ("key", &key), ("pem", &(own.clone() + &key))] {
            let path = self.folder.path().join(format!("{name}.{ending}"));
            fs::write(path, content).expect("directory is writable");
        }
    }

    /// Returns the directory that holds the PEM files.
    pub fn path(&self) -> &Path {
        self.folder.path()
    }

    /// Returns the `zoo.cfg` lines that use the `server` certificate and trust this root CA.
    pub fn server_lines(&self) -> String {
        let path = self.path().display();
        format!(
            "ssl.keyStore.location={path}/server.pem\nssl.keyStore.type=PEM\n\
             ssl.trustStore.location={path}/root.crt\nssl.trustStore.type=PEM\n"
        )
    }
}
