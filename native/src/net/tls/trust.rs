//! Whose certificate is believed, at either end of a connection. Names are not looked at here.
//!
//! Chains are webpki's to judge. Java takes two more kinds of certificates, and ensembles have
//! them: one that is itself in the trust store, whatever it says of its use, and one of version 1,
//! as `openssl x509 -req` writes them.

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::crypto::{WebPkiSupportedAlgorithms, ring, verify_tls13_signature_with_raw_key};
use rustls::pki_types::{
    CertificateDer, ServerName, SignatureVerificationAlgorithm, SubjectPublicKeyInfoDer,
    TrustAnchor, UnixTime,
};
use rustls::server::danger::{ClientCertVerified, ClientCertVerifier};
use rustls::{
    CertificateError, DigitallySignedStruct, DistinguishedName, Error, OtherError, SignatureScheme,
};
use webpki::{EndEntityCert, KeyUsage, RawPublicKeyEntity};
use x509_parser::certificate::X509Certificate;
use x509_parser::x509::X509Version;

/// A trust store, as a judge.
#[derive(Debug)]
pub struct Trust {
    certificates: Vec<CertificateDer<'static>>,
    /// Those of them that may sign others.
    anchors: Vec<TrustAnchor<'static>>,
    /// Java shows a certificate only if its issuer is among these.
    issuers: Vec<DistinguishedName>,
    algorithms: WebPkiSupportedAlgorithms,
    is_mandatory: bool,
}

impl Trust {
    /// In these certificates.
    pub fn new(certificates: Vec<CertificateDer<'static>>) -> Result<Trust, String> {
        let (mut anchors, mut issuers) = (Vec::new(), Vec::new());
        for (certificate, number) in certificates.iter().zip(1..) {
            let unreadable = || format!("its certificate number {number} cannot be read");
            let parsed = parse(certificate).map_err(|_| unreadable())?;
            // Else who is trusted as himself could sign that he is anybody.
            let may_sign = parsed.is_ca() || is_root_of_version_1(&parsed);
            if may_sign {
                let anchor = webpki::anchor_from_trusted_cert(certificate);
                anchors.push(anchor.map_err(|_| unreadable())?.to_owned());
            }
            let issuer = if may_sign { parsed.subject() } else { parsed.issuer() };
            issuers.push(issuer.as_raw().to_vec().into());
        }
        let algorithms = ring::default_provider().signature_verification_algorithms;
        Ok(Trust { certificates, anchors, issuers, algorithms, is_mandatory: true })
    }

    /// The same, and a caller may show no certificate at all.
    pub fn or_nobody(self) -> Trust {
        Trust { is_mandatory: false, ..self }
    }

    fn judge(
        &self,
        own: &CertificateDer<'_>,
        between: &[CertificateDer<'_>],
        now: UnixTime,
        usage: KeyUsage,
    ) -> Result<(), CertificateError> {
        let parsed = parse(own)?;
        check_validity(&parsed, now)?;
        if self.certificates.iter().any(|trusted| trusted[..] == own[..]) {
            return Ok(());
        }
        if parsed.version() == X509Version::V1 {
            return self.judge_version_1(&parsed);
        }
        let (own, all) = (EndEntityCert::try_from(own).map_err(refusal)?, self.algorithms.all);
        let path = own.verify_for_usage(all, &self.anchors, between, now, usage, None, None);
        path.map(drop).map_err(refusal)
    }

    /// It has no extensions, so with an issuer that is an anchor without constraints nothing is
    /// left to check but the signature.
    fn judge_version_1(&self, own: &X509Certificate<'_>) -> Result<(), CertificateError> {
        let (signed, signature) = (own.tbs_certificate.as_ref(), &own.signature_value.data);
        let mut refusal = CertificateError::UnknownIssuer;
        for anchor in self.anchors.iter().filter(|anchor| anchor.name_constraints.is_none()) {
            if DistinguishedName::in_sequence(&anchor.subject).as_ref() == own.issuer().as_raw() {
                let key = webpki::spki_for_anchor(anchor);
                match check_signature(&key, self.algorithms.all, signed, signature) {
                    Ok(()) => return Ok(()),
                    Err(error) => refusal = error,
                }
            }
        }
        Err(refusal)
    }
}

/// The key of a certificate of any version.
pub fn public_key(certificate: &[u8]) -> Result<SubjectPublicKeyInfoDer<'_>, CertificateError> {
    Ok(parse(certificate)?.tbs_certificate.subject_pki.raw.into())
}

fn parse(certificate: &[u8]) -> Result<X509Certificate<'_>, CertificateError> {
    match x509_parser::parse_x509_certificate(certificate) {
        Ok(([], parsed)) => Ok(parsed),
        Ok(_) | Err(_) => Err(CertificateError::BadEncoding),
    }
}

/// Version 1 has no way to say that it is an authority.
fn is_root_of_version_1(certificate: &X509Certificate<'_>) -> bool {
    certificate.version() == X509Version::V1 && certificate.subject() == certificate.issuer()
}

fn check_validity(own: &X509Certificate<'_>, now: UnixTime) -> Result<(), CertificateError> {
    match now.as_secs().cast_signed() {
        now if now < own.validity().not_before.timestamp() => Err(CertificateError::NotValidYet),
        now if now > own.validity().not_after.timestamp() => Err(CertificateError::Expired),
        _ => Ok(()),
    }
}

fn check_signature(
    key: &SubjectPublicKeyInfoDer<'_>,
    algorithms: &[&dyn SignatureVerificationAlgorithm],
    signed: &[u8],
    signature: &[u8],
) -> Result<(), CertificateError> {
    let key = RawPublicKeyEntity::try_from(key).map_err(refusal)?;
    let holds = algorithms.iter().any(|by| key.verify_signature(*by, signed, signature).is_ok());
    if holds { Ok(()) } else { Err(CertificateError::BadSignature) }
}

/// The usual reasons have alerts of their own, by which the other side learns them.
fn refusal(error: webpki::Error) -> CertificateError {
    match error {
        webpki::Error::UnknownIssuer => CertificateError::UnknownIssuer,
        webpki::Error::InvalidSignatureForPublicKey => CertificateError::BadSignature,
        error => CertificateError::Other(OtherError(std::sync::Arc::new(error))),
    }
}

impl ServerCertVerifier for Trust {
    fn verify_server_cert(
        &self,
        own: &CertificateDer<'_>,
        between: &[CertificateDer<'_>],
        _name: &ServerName<'_>,
        _ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        self.judge(own, between, now, KeyUsage::server_auth())?;
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        own: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        let known = self.algorithms.mapping.iter().find(|(scheme, _)| *scheme == signed.scheme);
        let (_, algorithms) = known.ok_or(CertificateError::BadSignature)?;
        check_signature(&public_key(own)?, algorithms, message, signed.signature())?;
        Ok(HandshakeSignatureValid::assertion())
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        own: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        verify_tls13_signature_with_raw_key(message, &public_key(own)?, signed, &self.algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}

impl ClientCertVerifier for Trust {
    fn client_auth_mandatory(&self) -> bool {
        self.is_mandatory
    }

    fn root_hint_subjects(&self) -> &[DistinguishedName] {
        &self.issuers
    }

    fn verify_client_cert(
        &self,
        own: &CertificateDer<'_>,
        between: &[CertificateDer<'_>],
        now: UnixTime,
    ) -> Result<ClientCertVerified, Error> {
        self.judge(own, between, now, KeyUsage::client_auth())?;
        Ok(ClientCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        own: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        ServerCertVerifier::verify_tls12_signature(self, message, own, signed)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        own: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        ServerCertVerifier::verify_tls13_signature(self, message, own, signed)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}
