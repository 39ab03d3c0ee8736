//! Whether a certificate is one of the host at the other end.
//!
//! This comes after the handshake and not in it, because it may have to ask DNS. Unlike on the web,
//! the common name counts where there is no other: ZooKeeper's own guide makes such certificates.
//! Source: Java's `ZKTrustManager`, `ZKHostnameVerifier`, `HostnameChecker`; RFC 2818, section 3.1.

use std::io;
use std::net::{IpAddr, ToSocketAddrs};

use rustls::pki_types::CertificateDer;
use x509_parser::extensions::GeneralName;
use zablab_core::config::TlsContext;

use super::certificate::{Certificate, printable};
use super::names::{describe, ip_address};

/// What a certificate has to name.
#[derive(Debug)]
pub enum HostCheck {
    /// Nothing.
    None,
    /// The host as it was called.
    AsCalled,
    /// The same by the JDK's rules for HTTPS, which ZooKeeper's client applies in FIPS mode.
    Https,
    /// That or its address, as in ZooKeeper.
    ByKey {
        /// The key that asks for it.
        key: String,
        /// Whether a host that is only known by its address is looked up.
        reverse_lookup: bool,
    },
}

impl HostCheck {
    /// That of callers.
    pub fn of_clients(tls: &TlsContext) -> HostCheck {
        HostCheck::by_key(tls, "clientHostnameVerification", tls.checks_clients)
    }

    /// That of who is called.
    pub fn of_servers(tls: &TlsContext) -> HostCheck {
        HostCheck::by_key(tls, "hostnameVerification", tls.checks_servers)
    }

    fn by_key(tls: &TlsContext, name: &str, is_on: bool) -> HostCheck {
        let (key, reverse_lookup) = (tls.side.key(name), tls.reverse_lookup);
        if is_on { HostCheck::ByKey { key, reverse_lookup } } else { HostCheck::None }
    }

    /// Judges the certificate of `host`, which is at `address`.
    pub async fn verify(
        &self,
        certificate: &CertificateDer<'_>,
        host: &str,
        address: IpAddr,
    ) -> io::Result<()> {
        let certificate =
            Certificate::parse(certificate).map_err(|_| io::ErrorKind::InvalidData)?;
        let is_of = |host: &str| match self {
            HostCheck::Https => is_https_certificate_of(&certificate, host),
            _ => is_certificate_of(&certificate, host),
        };
        let (asker, known_as) = match self {
            HostCheck::None => return Ok(()),
            _ if is_of(host) => return Ok(()),
            HostCheck::AsCalled => ("invalid peer certificate", None),
            HostCheck::Https => ("ssl.hostnameVerification with fips-mode=true", None),
            HostCheck::ByKey { key, .. } if host.parse::<IpAddr>().is_err() => {
                (key.as_str(), Some(address.to_string()))
            }
            HostCheck::ByKey { key, reverse_lookup: true } => {
                (key.as_str(), tokio::task::spawn_blocking(move || name_of(address)).await?)
            }
            HostCheck::ByKey { key, reverse_lookup: false } => (key.as_str(), None),
        };
        if known_as.as_deref().is_some_and(is_of) {
            return Ok(());
        }
        let or = known_as.map(|other| format!(" or {other}")).unwrap_or_default();
        let mut names: Vec<String> = host_names(&certificate).map(describe).collect();
        if names.is_empty() {
            names.push(format!("CN={}", printable(&certificate.common_name().unwrap_or_default())));
        }
        let why = format!("{asker}: not a certificate of {host}{or}, but of {}", names.join(", "));
        Err(io::Error::new(io::ErrorKind::PermissionDenied, why))
    }
}

/// The name of an address, if it leads back there: who owns an address can give it any name.
fn name_of(address: IpAddr) -> Option<String> {
    let name = dns_lookup::lookup_addr(&address).ok()?;
    let leads_back = (name.as_str(), 0).to_socket_addrs().ok()?.any(|found| found.ip() == address);
    leads_back.then_some(name)
}

/// The alternative names that name a host.
fn host_names<'c, 'a>(
    certificate: &'c Certificate<'a>,
) -> impl Iterator<Item = &'c GeneralName<'a>> {
    certificate.alternative_names().iter().filter(|name| {
        matches!(
            name,
            GeneralName::DNSName(_) | GeneralName::IPAddress(_) | GeneralName::Invalid(..)
        )
    })
}

/// An address matches only an alternative name of the type `iPAddress`, and a host name only one of
/// the type `dNSName`. The common name counts if there is neither.
fn is_certificate_of(certificate: &Certificate<'_>, host: &str) -> bool {
    if host_names(certificate).next().is_none() {
        return certificate.common_name().is_some_and(|name| matches(&name, host));
    }
    host_names(certificate).any(|name| match (name, host.parse::<IpAddr>()) {
        (GeneralName::DNSName(name), Err(_)) => matches(name, host),
        (GeneralName::IPAddress(octets), Ok(address)) => {
            ip_address(octets).is_some_and(|named| named.to_canonical() == address.to_canonical())
        }
        _ => false,
    })
}

/// The common name never matches an address, and counts for a host name if there is no `dNSName`.
/// A star must be in the first of several labels.
fn is_https_certificate_of(certificate: &Certificate<'_>, host: &str) -> bool {
    if host.parse::<IpAddr>().is_ok() {
        return host_names(certificate).next().is_some() && is_certificate_of(certificate, host);
    }
    let is_match = |name: &str| {
        let has_stray_star = name.split_once('.').map_or(name, |(_, rest)| rest).contains('*');
        !has_stray_star && !name.ends_with('.') && matches(name, host)
    };
    let mut names =
        host_names(certificate).filter(|it| !matches!(it, GeneralName::IPAddress(_))).peekable();
    if names.peek().is_none() {
        return certificate.common_name().is_some_and(|name| is_match(&name));
    }
    names.any(|it| matches!(it, GeneralName::DNSName(name) if is_match(name)))
}

/// A star stands for one label or a part of one, and never for a part of an address.
fn matches(name: &str, host: &str) -> bool {
    if let Ok(address) = host.parse::<IpAddr>() {
        return name.parse() == Ok(address);
    }
    let [name, host] = [name, host].map(|it| it.trim_end_matches('.').to_ascii_lowercase());
    let Some((before, behind)) = name.split_once('*') else { return name == host };
    let starred = host.strip_prefix(before).and_then(|rest| rest.strip_suffix(behind));
    starred.is_some_and(|starred| !starred.contains('.'))
}

#[cfg(test)]
mod tests {
    use super::matches;

    #[test]
    fn a_name_stands_for_its_hosts_and_no_others() {
        for (name, host, expected) in [
            ("ZK1.example", "zk1.example.", true),
            ("zk1.example", "zk1.example.org", false),
            ("*.example", "zk1.example", true),
            ("zk*.example", "zk1.example", true),
            ("*.example", "a.zk1.example", false),
            ("*.example", "example", false),
            ("::1", "0:0:0:0:0:0:0:1", true),
            ("127.0.0.*", "127.0.0.1", false),
        ] {
            assert_eq!(matches(name, host), expected, "{name} for {host}");
        }
    }
}
