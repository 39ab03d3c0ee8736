//! Verifies a peer's certificate against a trust store. Host names are checked in `host.rs`.

use std::collections::BTreeSet;

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::crypto::{WebPkiSupportedAlgorithms, verify_tls13_signature_with_raw_key};
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::danger::{ClientCertVerified, ClientCertVerifier};
use rustls::{CertificateError, DigitallySignedStruct, DistinguishedName, Error, SignatureScheme};
use zablab_core::config::ClientAuth;

use super::certificate::{Certificate, Role};
use super::path;
use crate::common::crypto;
use crate::server::net::tls_error::describe_certificate_error;

/// The most bytes of issuer names that are advertised. By default, Java refuses a handshake message
/// above 32 KiB, and TLS cannot encode a list above 64 KiB.
const ISSUERS_LEN_MAX: usize = 30_000;
/// The bytes that precede each name in that list.
const NAME_HEADER_LEN: usize = 2;

/// The certificates of a trust store, as a verifier for rustls.
#[derive(Debug)]
pub struct TrustVerifier {
    certificates: Vec<CertificateDer<'static>>,
    /// The trust anchors, which are allowed to issue certificates.
    anchors: Vec<CertificateDer<'static>>,
    /// The issuers advertised to clients. Java presents a certificate only if its issuer is listed.
    issuers: Vec<DistinguishedName>,
    unusable: Vec<String>,
    algorithms: WebPkiSupportedAlgorithms,
    is_mandatory: bool,
}

impl TrustVerifier {
    /// Creates a verifier that trusts `certificates`.
    ///
    /// # Errors
    /// Fails if a certificate is malformed or none has a supported key.
    pub fn new(certificates: Vec<CertificateDer<'static>>) -> Result<TrustVerifier, String> {
        let mut anchors = Vec::new();
        let mut issuers = BTreeSet::new();
        let mut unusable = Vec::new();
        for (certificate, number) in certificates.iter().zip(1..) {
            let parsed = Certificate::parse(certificate)
                .map_err(|_| format!("cannot parse certificate {number}"))?;
            unusable.extend(parsed.check_key().err().as_ref().map(describe_certificate_error));
            // Only CAs become anchors; otherwise the owner of a trusted leaf could issue any
            // identity.
            let may_sign = parsed.is_authority();
            if may_sign {
                anchors.push(certificate.clone());
            }
            let issuer = if may_sign { parsed.subject() } else { parsed.issuer() };
            issuers.insert(issuer.as_raw().to_vec());
        }

        if unusable.len() == certificates.len() {
            return Err(format!("no usable certificate: {}", unusable.join("; ")));
        }

        // Without a list, a client may present any certificate.
        if issuers.iter().map(|name| NAME_HEADER_LEN + name.len()).sum::<usize>() > ISSUERS_LEN_MAX
        {
            issuers.clear();
        }
        let issuers = issuers.into_iter().map(DistinguishedName::from).collect();
        Ok(TrustVerifier { certificates, anchors, issuers, unusable, ..TrustVerifier::empty() })
    }

    /// Creates a verifier that rejects every certificate.
    pub fn empty() -> TrustVerifier {
        TrustVerifier {
            certificates: Vec::new(),
            anchors: Vec::new(),
            issuers: Vec::new(),
            unusable: Vec::new(),
            algorithms: crypto::provider().signature_verification_algorithms,
            is_mandatory: true,
        }
    }

    /// Sets whether clients must present a certificate.
    pub fn with_client_auth(self, client_auth: ClientAuth) -> TrustVerifier {
        TrustVerifier { is_mandatory: client_auth != ClientAuth::Want, ..self }
    }

    /// Returns the certificates of the store.
    pub(super) fn certificates(&self) -> &[CertificateDer<'static>] {
        &self.certificates
    }

    /// Returns an error message for each certificate in the store whose key is not supported.
    pub fn unsupported_key_errors(&self) -> &[String] {
        &self.unusable
    }

    /// Checks the chain that a peer has presented.
    pub fn validate(
        &self,
        leaf: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        now: UnixTime,
        role: Role,
    ) -> Result<(), CertificateError> {
        let parsed = Certificate::parse(leaf)?;
        parsed.check_validity(now)?;
        parsed.check_key()?;
        // As in Java, the extensions of a certificate that is itself trusted do not matter.
        if self.certificates.iter().any(|trusted| trusted[..] == leaf[..]) {
            return Ok(());
        }

        let intermediates = intermediates.iter().map(|der| Certificate::parse(der));
        let mut intermediates = intermediates.collect::<Result<Vec<_>, _>>()?;
        let anchors = self.anchors.iter().filter_map(|der| Certificate::parse(der).ok());
        let anchors: Vec<Certificate<'_>> = anchors.collect();
        // A path ends at the first trusted CA, even if the peer sent a copy of it.
        intermediates.retain(|sent| {
            !anchors.iter().any(|it| it.subject() == sent.subject() && it.key() == sent.key())
        });
        path::validate(&parsed, &intermediates, &anchors, now, role)
    }
}

impl ServerCertVerifier for TrustVerifier {
    fn verify_server_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        _name: &ServerName<'_>,
        _ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        self.validate(end_entity, intermediates, now, Role::Server)?;
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        end_entity: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        let known = self.algorithms.mapping.iter().find(|(scheme, _)| *scheme == signed.scheme);
        let (_, algorithms) = known.ok_or(CertificateError::BadSignature)?;
        Certificate::parse(end_entity)?.verify(algorithms, message, signed.signature())?;
        Ok(HandshakeSignatureValid::assertion())
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        end_entity: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        let key = Certificate::parse(end_entity)?.key();
        verify_tls13_signature_with_raw_key(message, &key, signed, &self.algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}

impl ClientCertVerifier for TrustVerifier {
    fn client_auth_mandatory(&self) -> bool {
        self.is_mandatory
    }

    fn root_hint_subjects(&self) -> &[DistinguishedName] {
        &self.issuers
    }

    fn verify_client_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        now: UnixTime,
    ) -> Result<ClientCertVerified, Error> {
        self.validate(end_entity, intermediates, now, Role::Client)?;
        Ok(ClientCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        end_entity: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        ServerCertVerifier::verify_tls12_signature(self, message, end_entity, signed)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        end_entity: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        ServerCertVerifier::verify_tls13_signature(self, message, end_entity, signed)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}
