//! Checks on a single X.509 certificate: encoding, validity period, signature and permitted uses.
//!
//! Source: RFC 5280; the JDK's `X509CertInfo`, `KeyChecker` and `EndEntityChecker`.

use std::collections::HashSet;
use std::ops::Deref;
use std::sync::Arc;
use std::time::Duration;

use pkcs8::der::Decode;
use pkcs8::der::asn1::AnyRef;
use rustls::pki_types::{SignatureVerificationAlgorithm, SubjectPublicKeyInfoDer, UnixTime};
use rustls::{CertificateError, OtherError};
use webpki::{ALL_VERIFICATION_ALGS, RawPublicKeyEntity};
use x509_parser::asn1_rs::Tag;
use x509_parser::certificate::X509Certificate;
use x509_parser::extensions::{GeneralName, ParsedExtension, X509Extension};
use x509_parser::objects::{oid_registry, oid2sn};
use x509_parser::oid_registry::OID_X509_COMMON_NAME;
use x509_parser::public_key::PublicKey;
use x509_parser::x509::{AttributeTypeAndValue, X509Version};

use crate::common::report_text::escape_control_chars;
use crate::server::net::subject::format_rfc2253;
use crate::server::net::tls_error::date;

/// The extensions that path validation interprets, and that may therefore be critical: key usage,
/// subject alternative name, basic constraints, name constraints, certificate policies, policy
/// mappings, policy constraints, extended key usage, inhibit anyPolicy. Each is 2.5.29.N.
const KNOWN_EXTENSIONS: [u8; 9] = [15, 17, 19, 30, 32, 33, 36, 37, 54];
const NETSCAPE_CERT_TYPE: &str = "2.16.840.1.113730.1.1";
/// Obsolete extended key usages that Java treats as `serverAuth`.
const SERVER_GATED_CRYPTO: [&str; 2] = ["2.16.840.1.113730.4.1", "1.3.6.1.4.1.311.10.3.3"];
const RSA_BITS: std::ops::RangeInclusive<usize> = 2048..=8192;
const SUPPORTED_KEYS: &str = "RSA with 2048 to 8192 bits, ECDSA on P-256 or P-384, and Ed25519";
const SUPPORTED_SIGNATURES: &str = "RSA with SHA-256, SHA-384 or SHA-512 (for PSS, with a salt as \
    long as the hash), ECDSA with SHA-256 or SHA-384, and Ed25519";

/// The role in which a peer presents its certificate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Role {
    /// The peer opened the connection.
    Client,
    /// The peer accepted the connection.
    Server,
}

/// A certificate error that has no dedicated TLS alert.
#[derive(Debug, thiserror::Error)]
#[error("{subject}: {reason}")]
struct Rejection {
    subject: String,
    reason: String,
    is_unsupported: bool,
}

/// Returns whether the certificate was rejected because of a feature that only Java supports.
pub fn is_unsupported(error: &CertificateError) -> bool {
    let CertificateError::Other(OtherError(other)) = error else { return false };
    other.downcast_ref::<Rejection>().is_some_and(|refusal| refusal.is_unsupported)
}

/// A parsed certificate.
#[derive(Debug)]
pub struct Certificate<'a> {
    der: &'a [u8],
    parsed: X509Certificate<'a>,
}

impl<'a> Deref for Certificate<'a> {
    type Target = X509Certificate<'a>;

    fn deref(&self) -> &X509Certificate<'a> {
        &self.parsed
    }
}

impl<'a> Certificate<'a> {
    /// Parses a certificate of any version.
    pub fn parse(der: &'a [u8]) -> Result<Certificate<'a>, CertificateError> {
        match x509_parser::parse_x509_certificate(der) {
            Ok(([], parsed)) => Ok(Certificate { der, parsed }),
            Ok(_) | Err(_) => Err(CertificateError::BadEncoding),
        }
    }

    /// Returns the subject in the form used in ACLs.
    pub fn subject_text(&self) -> Option<String> {
        format_rfc2253(AnyRef::from_der(self.subject().as_raw()).ok()?.value())
    }

    /// Returns the quoted subject with control characters escaped, for use in messages.
    pub fn name(&self) -> String {
        format!("\"{}\"", escape_control_chars(&self.subject_text().unwrap_or_default()))
    }

    /// Returns the subject's public key.
    pub fn key(&self) -> SubjectPublicKeyInfoDer<'a> {
        self.parsed.tbs_certificate.subject_pki.raw.into()
    }

    /// Creates an error for a certificate that Java also rejects.
    pub fn invalid_error(&self, reason: impl Into<String>) -> CertificateError {
        self.error(reason.into(), false)
    }

    /// Creates an error for a certificate that Java may accept.
    pub fn unsupported(&self, reason: impl Into<String>) -> CertificateError {
        self.error(reason.into(), true)
    }

    fn error(&self, reason: String, is_unsupported: bool) -> CertificateError {
        let refusal = Rejection { subject: self.name(), reason, is_unsupported };
        CertificateError::Other(OtherError(Arc::new(refusal)))
    }

    /// Returns the parsed extensions.
    pub fn parsed_extensions(&self) -> impl Iterator<Item = &ParsedExtension<'a>> {
        self.extensions().iter().map(X509Extension::parsed_extension)
    }

    /// Returns the subject alternative names.
    pub fn alternative_names(&self) -> &[GeneralName<'a>] {
        let names = self.parsed_extensions().find_map(|extension| match extension {
            ParsedExtension::SubjectAlternativeName(names) => Some(&names.general_names[..]),
            _ => None,
        });
        names.unwrap_or_default()
    }

    /// Returns the most specific common name of the subject.
    pub fn common_name(&self) -> Option<String> {
        let is_common = |it: &&AttributeTypeAndValue<'_>| *it.attr_type() == OID_X509_COMMON_NAME;
        attribute_text(self.subject().iter().filter_map(|part| part.iter().find(is_common)).last()?)
    }

    /// Returns whether the subject and the issuer are the same name.
    pub fn is_self_issued(&self) -> bool {
        self.subject().as_raw() == self.issuer().as_raw()
    }

    /// Returns whether this certificate can act as a CA in the trust store. Version 1 roots qualify
    /// because they cannot carry basic constraints.
    pub fn is_authority(&self) -> bool {
        self.is_ca() || (self.version() == X509Version::V1 && self.is_self_issued())
    }

    /// Checks the validity period of an end-entity certificate.
    pub fn check_validity(&self, time: UnixTime) -> Result<(), CertificateError> {
        let [not_before, not_after] = [self.validity().not_before, self.validity().not_after]
            .map(|at| Duration::from_secs(at.timestamp().try_into().unwrap_or(0)))
            .map(UnixTime::since_unix_epoch);
        if time < not_before {
            return Err(CertificateError::NotValidYetContext { time, not_before });
        }
        if time > not_after {
            return Err(CertificateError::ExpiredContext { time, not_after });
        }
        Ok(())
    }

    /// Checks the validity period of an intermediate certificate, naming it in the error.
    pub fn check_issuer_validity(&self, time: UnixTime) -> Result<(), CertificateError> {
        let [from, to] =
            [self.validity().not_before, self.validity().not_after].map(|at| date(at.timestamp()));
        let reason =
            format!("the issuer certificate has expired or is not yet valid ({from} to {to})");
        self.check_validity(time).map_err(|_| self.invalid_error(reason))
    }

    /// Rejects certificates that Java cannot parse, and unknown critical extensions.
    pub fn check_well_formed(&self) -> Result<(), CertificateError> {
        let mut seen = HashSet::new();
        for extension in self.extensions() {
            let id = extension.oid.to_id_string();
            let oid = extension.oid.as_bytes();
            let is_interpreted = matches!(oid, [0x55, 29, last] if KNOWN_EXTENSIONS.contains(last));
            if extension.critical && !is_interpreted {
                return Err(self.invalid_error(format!("unsupported critical extension {id}")));
            }
            let is_malformed = extension.parsed_extension().error().is_some();
            if is_malformed && (is_interpreted || id == NETSCAPE_CERT_TYPE) {
                return Err(self.invalid_error(format!("malformed extension {id}")));
            }
            if !seen.insert(extension.oid.as_bytes()) {
                return Err(self.invalid_error(format!("duplicate extension {id}")));
            }
        }

        if !seen.is_empty() && self.version() != X509Version::V3 {
            return Err(self.invalid_error("extensions require an X.509 v3 certificate"));
        }
        let names = self.subject_alternative_name().ok().flatten();
        let has_critical_names =
            names.is_some_and(|it| it.critical && !it.value.general_names.is_empty());
        if self.subject().iter().next().is_none() && !has_critical_names {
            return Err(self.invalid_error("an empty subject requires a critical subjectAltName"));
        }

        if self.issuer().iter().next().is_none() {
            return Err(self.invalid_error("its issuer is empty"));
        }
        if self.signature_algorithm != self.tbs_certificate.signature {
            return Err(self.invalid_error("mismatched signature algorithm fields"));
        }
        Ok(())
    }

    /// Checks that the key usage, if there is one, allows signing certificates.
    pub fn check_cert_sign_usage(&self) -> Result<(), CertificateError> {
        match self.key_usage() {
            Ok(usage) if usage.as_ref().is_none_or(|it| it.value.key_cert_sign()) => Ok(()),
            _ => Err(self.invalid_error("the key usage of this issuer lacks keyCertSign")),
        }
    }

    /// Checks the three extensions that restrict the use of an end-entity certificate.
    pub fn check_usage(&self, role: Role) -> Result<(), CertificateError> {
        let is_client = role == Role::Client;
        let (purpose, kind) =
            if is_client { ("clientAuth", "SSL client") } else { ("serverAuth", "SSL server") };

        for extension in self.parsed_extensions() {
            let (what, needed, is_allowed) = match extension {
                // Every supported cipher suite authenticates with a signature.
                ParsedExtension::KeyUsage(usage) => {
                    ("key usage", "digitalSignature", usage.digital_signature())
                }
                ParsedExtension::ExtendedKeyUsage(usage) => {
                    let mut others = usage.other.iter().map(|id| id.to_id_string());
                    let as_server = usage.server_auth
                        || others.any(|id| SERVER_GATED_CRYPTO.contains(&id.as_str()));
                    let is_listed = if is_client { usage.client_auth } else { as_server };
                    ("extended key usage", purpose, usage.any || is_listed)
                }
                ParsedExtension::NSCertType(types) => {
                    let is_listed = if is_client { types.ssl_client() } else { types.ssl_server() };
                    ("Netscape certificate type", kind, is_listed)
                }
                _ => continue,
            };
            if !is_allowed {
                return Err(self.invalid_error(format!("its {what} lacks {needed}")));
            }
        }
        Ok(())
    }

    /// Checks that signatures made with the subject's key can be verified.
    pub fn check_key(&self) -> Result<(), CertificateError> {
        let id = sequence_element(self.public_key().raw, 0)?;
        let is_known = ALL_VERIFICATION_ALGS.iter().any(|it| *it.public_key_alg_id() == *id);
        let is_usable = match self.public_key().parsed() {
            Ok(PublicKey::RSA(key)) => {
                let bytes = key.modulus.iter().skip_while(|byte| **byte == 0).count();
                is_known && RSA_BITS.contains(&(8 * bytes))
            }
            _ => is_known,
        };
        if is_usable {
            return Ok(());
        }
        Err(self.unsupported(format!("its key is not supported; expected {SUPPORTED_KEYS}")))
    }

    /// Checks that the key of `issuer` has signed this certificate.
    pub fn check_signed_by(&self, issuer: &Certificate<'_>) -> Result<(), CertificateError> {
        issuer.check_key()?;

        let id = sequence_element(self.der, 1)?;
        let all = ALL_VERIFICATION_ALGS.iter().copied();
        let algorithms: Vec<_> = all.filter(|it| *it.signature_alg_id() == *id).collect();
        if algorithms.is_empty() {
            let id = &self.signature_algorithm.algorithm;
            let name = oid2sn(id, oid_registry()).map_or_else(|_| id.to_id_string(), String::from);
            return Err(self.unsupported(format!(
                "its signature algorithm {name} is not supported; expected \
                 {SUPPORTED_SIGNATURES}"
            )));
        }

        issuer.verify(&algorithms, self.tbs_certificate.as_ref(), &self.signature_value.data)
    }

    /// Checks that the subject's key has signed `message` with one of the algorithms.
    pub fn verify(
        &self,
        algorithms: &[&dyn SignatureVerificationAlgorithm],
        message: &[u8],
        signature: &[u8],
    ) -> Result<(), CertificateError> {
        let key = self.key();
        let key = RawPublicKeyEntity::try_from(&key).map_err(|_| CertificateError::BadEncoding)?;
        let holds =
            algorithms.iter().any(|by| key.verify_signature(*by, message, signature).is_ok());
        if holds { Ok(()) } else { Err(CertificateError::BadSignature) }
    }
}

/// Decodes an attribute value of any string type. A `BMPString` with characters outside the Basic
/// Multilingual Plane cannot be decoded.
pub fn attribute_text(attribute: &AttributeTypeAndValue<'_>) -> Option<String> {
    let width = match attribute.attr_value().tag() {
        Tag::T61String | Tag::GeneralString => 1,
        Tag::BmpString => 2,
        Tag::UniversalString => 4,
        _ => return attribute.as_str().ok().map(String::from),
    };
    let code = |bytes: &[u8]| bytes.iter().fold(0, |code, byte| code << 8 | u32::from(*byte));
    attribute.as_slice().chunks(width).map(|bytes| char::from_u32(code(bytes))).collect()
}

/// Returns the contents of element `index` of a DER sequence.
fn sequence_element(sequence: &[u8], index: usize) -> Result<&[u8], CertificateError> {
    let elements = Vec::<AnyRef<'_>>::from_der(sequence).unwrap_or_default();
    elements.get(index).map(|it| it.value()).ok_or(CertificateError::BadEncoding)
}
