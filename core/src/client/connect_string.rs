//! Parsing of connect strings, which list the servers and an optional chroot.
//!
//! Host names are not resolved here. Source: ZooKeeper's `ConnectStringParser` and
//! `StaticHostProvider`.

use alloc::string::String;
use alloc::vec::Vec;
use core::net::Ipv6Addr;

use super::chroot::Chroot;
use crate::config::{HostPort, host};
use crate::limits::SERVERS_MAX;
use crate::prng::Prng;

/// The default client port.
pub const CLIENT_PORT: u16 = 2181;

/// A parsed connect string: `host:port,host:port,…/chroot`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ConnectString {
    /// The servers, in the order they are tried. Never empty.
    pub servers: Vec<HostPort>,
    /// The prefix for all of the client's paths.
    pub chroot: Chroot,
}

/// An error from parsing a connect string.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum ConnectStringError {
    /// A server is not of the form `host` or `host:port`. An IPv6 address needs brackets or a port.
    #[error("invalid server \"{server}\": expected host or host:port")]
    Server {
        /// The invalid entry.
        server: String,
    },
    /// There are too many servers.
    #[error("more than {SERVERS_MAX} servers")]
    TooMany,
    /// The chroot suffix is not a valid znode path.
    #[error("invalid chroot path \"{path}\"")]
    Chroot {
        /// The invalid path.
        path: String,
    },
}

impl ConnectString {
    /// Parses a connect string.
    ///
    /// # Errors
    /// Returns a [`ConnectStringError`] for the first invalid part.
    pub fn parse(text: &str) -> Result<ConnectString, ConnectStringError> {
        let (hosts, path) = match text.find('/') {
            Some(at) => text.split_at(at),
            None => (text, "/"),
        };
        let chroot = Chroot::new(path);
        let chroot = chroot.ok_or_else(|| ConnectStringError::Chroot { path: path.into() })?;

        let entries = hosts.split(',').map(str::trim).filter(|entry| !entry.is_empty());
        let invalid = |entry: &str| ConnectStringError::Server { server: entry.into() };
        let servers = entries.map(|entry| server(entry).ok_or_else(|| invalid(entry)));
        let servers = servers.collect::<Result<Vec<_>, _>>()?;

        if servers.is_empty() {
            return Err(invalid(hosts));
        }
        if servers.len() > SERVERS_MAX {
            return Err(ConnectStringError::TooMany);
        }
        Ok(ConnectString { servers, chroot })
    }

    /// Shuffles the servers deterministically from `seed`, so that clients spread evenly across the
    /// ensemble, both initially and after a server fails.
    pub fn shuffle(&mut self, seed: u64) {
        let mut prng = Prng::new(seed);
        for last in (1..self.servers.len()).rev() {
            let other = prng.below(last as u64 + 1) as usize;
            self.servers.swap(last, other);
        }
    }
}

/// Parses one server entry. Without brackets, the port follows the last colon, even in an IPv6
/// address.
fn server(text: &str) -> Option<HostPort> {
    let is_ipv6 = |host: &str| {
        host.split_once('%').map_or(host, |(address, _)| address).parse::<Ipv6Addr>().is_ok()
    };
    let (name, port) = match text.strip_prefix('[') {
        Some(bracketed) => match bracketed.rsplit_once(']')? {
            (address, "") if is_ipv6(address) => (address, ""),
            (name, rest) => (name, rest.strip_prefix(':').filter(|port| !port.is_empty())?),
        },
        None => text.rsplit_once(':').unwrap_or((text, "")),
    };

    let name = if name.is_empty() { "localhost" } else { name.trim_end() };
    if name.contains([':', '[', ']', ' ', '\t']) && !is_ipv6(name) {
        return None;
    }

    let port = if port.is_empty() { CLIENT_PORT } else { port.parse().ok()? };
    if port == 0 {
        return None;
    }
    Some(HostPort { host: host::normalize(name)?, port })
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec;

    fn at(host: &str, port: u16) -> HostPort {
        HostPort { host: host.into(), port }
    }

    #[test]
    fn parses_servers_ports_and_chroot() {
        let read =
            ConnectString::parse("a:1,b , [::1]:3,[::2]/app/x").expect("valid connect string");
        assert_eq!(read.servers, [at("a", 1), at("b", 2181), at("::1", 3), at("::2", 2181)]);
        assert_eq!(read.chroot.path(), "/app/x");
        assert_eq!(ConnectString::parse("a/").map(|read| read.chroot), Ok(Chroot::default()));
    }

    #[test]
    fn accepts_all_java_client_formats() {
        for (text, host, port) in [
            ("::1:2182", "::1", 2182),
            ("::1:", "::1", 2181),
            ("fe80::1%eth0:+7", "fe80::1%eth0", 7),
            ("[fe80::1%eth0]", "fe80::1%eth0", 2181),
            (",a:, ,", "a", 2181),
            (":7", "localhost", 7),
            ("127.0.0.010:07", "127.0.0.10", 7),
        ] {
            assert_eq!(ConnectString::parse(text).expect(text).servers, [at(host, port)]);
        }
    }

    #[test]
    fn errors_identify_the_invalid_part() {
        let server = |server: &str| Err(ConnectStringError::Server { server: server.into() });
        assert_eq!(ConnectString::parse(""), server(""));
        for text in [",", "::1", "[::1]:", "a:1:2", "0x7f.1:2"] {
            assert_eq!(ConnectString::parse(text), server(text));
        }
        assert_eq!(ConnectString::parse("a:0"), server("a:0"));
        assert_eq!(ConnectString::parse("a:x"), server("a:x"));
        assert_eq!(ConnectString::parse("[x]"), server("[x]"));
        let path = || "/app/".into();
        assert_eq!(
            ConnectString::parse("a/app/"),
            Err(ConnectStringError::Chroot { path: path() })
        );
        let many = vec!["a"; SERVERS_MAX + 1].join(",");
        assert_eq!(ConnectString::parse(&many), Err(ConnectStringError::TooMany));
    }

    #[test]
    fn shuffle_is_determined_by_seed() {
        let read = ConnectString::parse("a,b,c,d,e").expect("valid connect string");
        let shuffled = |seed| {
            let mut read = read.clone();
            read.shuffle(seed);
            read.servers
        };
        assert_eq!(shuffled(7), shuffled(7));
        let mut firsts: Vec<_> = (0..100).map(|seed| shuffled(seed)[0].host.clone()).collect();
        firsts.sort();
        firsts.dedup();
        assert_eq!(firsts.len(), 5);
        let mut all = shuffled(3);
        all.sort_by(|a, b| a.host.cmp(&b.host));
        assert_eq!(all, read.servers);
    }
}
