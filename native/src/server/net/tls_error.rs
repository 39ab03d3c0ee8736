//! Converts rustls errors to readable messages; rustls displays many of them as debug output.

use std::{fmt, io};

use jiff::Timestamp;
use rustls::pki_types::UnixTime;
use rustls::{AlertDescription, CertificateError, Error, InvalidMessage, PeerIncompatible};

/// Converts a TLS error to an IO error, with kind `PermissionDenied` if the peer's certificate was
/// rejected.
pub fn to_io_error(error: Error) -> io::Error {
    let kind = match error {
        Error::InvalidCertificate(_) | Error::NoCertificatesPresented => {
            io::ErrorKind::PermissionDenied
        }
        _ => io::ErrorKind::InvalidData,
    };
    io::Error::new(kind, describe(&error))
}

fn describe(error: &Error) -> String {
    match error {
        Error::InvalidCertificate(reason) => {
            format!("invalid peer certificate: {}", describe_certificate_error(reason))
        }
        Error::InvalidMessage(InvalidMessage::InvalidContentType) => {
            "the peer is not using TLS".into()
        }
        Error::InvalidMessage(what) => format!("invalid TLS message: {}", variant_name(what)),
        Error::AlertReceived(AlertDescription::UnknownCA) => {
            "the peer does not trust the issuer of our certificate (TLS alert: unknown CA)".into()
        }
        Error::AlertReceived(alert) => {
            format!("the peer sent the TLS alert: {}", variant_name(alert))
        }
        Error::PeerIncompatible(
            PeerIncompatible::Tls12NotOffered
            | PeerIncompatible::Tls12NotOfferedOrEnabled
            | PeerIncompatible::SupportedVersionsExtensionRequired
            | PeerIncompatible::ServerDoesNotSupportTls12Or13
            | PeerIncompatible::ServerTlsVersionIsDisabledByOurConfig,
        ) => "the peer supports none of the enabled TLS protocol versions".into(),
        Error::PeerIncompatible(what) => {
            format!("the peer is incompatible: {}", variant_name(what))
        }
        Error::PeerMisbehaved(what) => {
            format!("the peer violated the TLS protocol: {}", variant_name(what))
        }
        Error::InappropriateMessage { .. } | Error::InappropriateHandshakeMessage { .. } => {
            "the peer sent an unexpected TLS message".into()
        }
        error => error.to_string(),
    }
}

/// Describes why a certificate was rejected.
pub fn describe_certificate_error(error: &CertificateError) -> String {
    match error {
        CertificateError::UnknownIssuer => {
            "unknown issuer: the chain does not end at a CA in the trust store".into()
        }
        CertificateError::BadSignature
        | CertificateError::UnsupportedSignatureAlgorithmForPublicKeyContext { .. } => {
            "bad signature: signed with a different key".into()
        }
        CertificateError::BadEncoding => "malformed X.509 certificate".into(),
        CertificateError::ExpiredContext { not_after, .. } => {
            format!("certificate expired on {}", date_of(*not_after))
        }
        CertificateError::NotValidYetContext { not_before, .. } => {
            format!("certificate is not valid before {}", date_of(*not_before))
        }
        CertificateError::Other(reason) => reason.to_string(),
        error => variant_name(error),
    }
}

fn date_of(time: UnixTime) -> String {
    date(time.as_secs().cast_signed())
}

/// Formats seconds since 1970 as a date and time in UTC.
pub fn date(seconds: i64) -> String {
    Timestamp::from_second(seconds).unwrap_or(Timestamp::MAX).to_string()
}

/// Returns the name of an enum variant as lowercase words, without its fields.
fn variant_name(variant: &impl fmt::Debug) -> String {
    let mut variant_name = String::new();
    let mut after_uppercase = true;
    for letter in format!("{variant:?}").chars().take_while(char::is_ascii_alphanumeric) {
        if letter.is_ascii_uppercase() && !after_uppercase {
            variant_name.push(' ');
        }
        after_uppercase = letter.is_ascii_uppercase();
        variant_name.push(letter.to_ascii_lowercase());
    }
    variant_name
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_errors_as_readable_text() {
        let suites = Error::PeerIncompatible(PeerIncompatible::NoCipherSuitesInCommon);
        assert_eq!(describe(&suites), "the peer is incompatible: no cipher suites in common");
        let alert = Error::AlertReceived(AlertDescription::CertificateExpired);
        assert_eq!(describe(&alert), "the peer sent the TLS alert: certificate expired");
    }
}
