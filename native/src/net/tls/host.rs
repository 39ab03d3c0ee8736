//! Whether a certificate is one of the host at the other end.
//!
//! This comes after the handshake and not in it, because it may have to ask DNS. Unlike on the web,
//! the common name counts where there is no other: ZooKeeper's own guide makes such certificates.
//! Source: Java's `ZKTrustManager`, `ZKHostnameVerifier`; RFC 2818, section 3.1.

use std::io;
use std::net::{IpAddr, ToSocketAddrs};

use rustls::pki_types::CertificateDer;
use x509_parser::extensions::GeneralName;
use zablab_core::config::TlsContext;

/// What a certificate has to name.
#[derive(Debug)]
pub enum HostCheck {
    /// Nothing.
    None,
    /// The host as it was called.
    AsCalled,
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
        let is_of = |host: &str| names(certificate).iter().any(|name| matches(name, host));
        let (asker, known_as) = match self {
            HostCheck::None => return Ok(()),
            _ if is_of(host) => return Ok(()),
            HostCheck::AsCalled => ("invalid peer certificate", None),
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
        let why =
            format!("{asker}: not a certificate of {host}{or}, but of {:?}", names(certificate));
        Err(io::Error::new(io::ErrorKind::PermissionDenied, why))
    }
}

/// The name of an address, if it leads back there: who owns an address can give it any name.
fn name_of(address: IpAddr) -> Option<String> {
    let name = dns_lookup::lookup_addr(&address).ok()?;
    let leads_back = (name.as_str(), 0).to_socket_addrs().ok()?.any(|found| found.ip() == address);
    leads_back.then_some(name)
}

/// The hosts that a certificate is for; none if it cannot be read.
fn names(certificate: &[u8]) -> Vec<String> {
    let Ok((_, parsed)) = x509_parser::parse_x509_certificate(certificate) else { return vec![] };
    let Ok(alternative) = parsed.subject_alternative_name() else { return vec![] };
    let given = alternative.iter().flat_map(|extension| &extension.value.general_names);
    let mut hosts: Vec<String> = given.filter_map(host_of).collect();
    if hosts.is_empty() {
        let common = parsed.subject().iter_common_name().last();
        hosts.extend(common.and_then(|name| name.as_str().ok()).map(String::from));
    }
    hosts
}

fn host_of(name: &GeneralName<'_>) -> Option<String> {
    match *name {
        GeneralName::DNSName(name) => Some(name.to_owned()),
        GeneralName::IPAddress(bytes) => {
            let v4 = <[u8; 4]>::try_from(bytes).map(IpAddr::from);
            let address = v4.or_else(|_| <[u8; 16]>::try_from(bytes).map(IpAddr::from));
            address.ok().map(|address| address.to_string())
        }
        _ => None,
    }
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
