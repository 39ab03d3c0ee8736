//! Warns if a server listens for its peers on an address that they cannot reach. Debian maps a
//! host's own name to 127.0.1.1 in `/etc/hosts`.

use std::net::SocketAddr;
use std::time::Duration;

use tokio::time::sleep;
use tracing::warn;
use zablab_core::config::{HostPort, ServerConfig};

use super::Resolver;
use super::resolver::list_ips;

/// The delay between lookups of peers whose names do not resolve yet.
const RETRY_DELAY: Duration = Duration::from_secs(10);

/// Returns a task that warns once if this server's name resolves to loopback, and a peer's does
/// not. It ends when all peers have been resolved.
pub fn warn_if_on_loopback(config: &ServerConfig) -> impl Future<Output = ()> + use<> {
    let membership = &config.membership;
    let own: Vec<HostPort> = if config.sockets.listens_on_all {
        Vec::new()
    } else {
        membership.own.iter().flat_map(|it| it.election_addrs()).cloned().collect()
    };
    let servers = membership.ensemble.iter().flat_map(|ensemble| &ensemble.servers);
    let peers = servers.filter(|(id, _)| **id != membership.me);
    let peers = peers.flat_map(|(_, it)| it.election_addrs()).cloned().collect();
    async move {
        if let Some(warning) = find_mismatch(Resolver::system(), &own, peers).await {
            warn!("{warning}");
        }
    }
}

async fn find_mismatch(
    resolver: &Resolver,
    own: &[HostPort],
    mut peers: Vec<HostPort>,
) -> Option<String> {
    let mut own_addresses = Vec::new();
    for addr in own {
        own_addresses.extend(resolver.resolve(addr).await.ok()?);
    }
    // A server binds the first address of a name.
    let bound = own_addresses.get(..1).filter(|first| is_loopback(first))?;
    if own.len() > 1 && !is_loopback(&own_addresses) {
        return None;
    }

    while !peers.is_empty() {
        for peer in std::mem::take(&mut peers) {
            match resolver.resolve(&peer).await {
                Ok(addresses) if is_loopback(&addresses) => {}
                Ok(addresses) => return Some(warning(&own[0], bound, &peer, &addresses)),
                Err(_) => peers.push(peer),
            }
        }
        if !peers.is_empty() {
            sleep(RETRY_DELAY).await;
        }
    }
    None
}

fn is_loopback(addresses: &[SocketAddr]) -> bool {
    addresses.iter().all(|address| address.ip().to_canonical().is_loopback())
}

fn warning(own: &HostPort, bound: &[SocketAddr], peer: &HostPort, at: &[SocketAddr]) -> String {
    format!(
        "this server's name {} resolves to the loopback address {}, but its peer {} is at {}, so \
         peers on other hosts cannot connect to it; correct /etc/hosts or this server's line in \
         the configuration, or set quorumListenOnAllIPs=true",
        own.host,
        list_ips(bound),
        peer.host,
        list_ips(at)
    )
}

#[cfg(test)]
mod tests {
    use std::io;

    use super::*;
    use crate::server::event_logger::read_back::{explain, topics};

    #[tokio::test]
    async fn warns_only_if_this_server_alone_is_on_loopback() {
        let resolver = Resolver::new(|host| match host {
            "debian" => Ok(vec![([127, 0, 1, 1], 0).into()]),
            "remote" => Ok(vec![([192, 0, 2, 1], 0).into()]),
            _ => Err(io::ErrorKind::NotFound.into()),
        });
        let addrs = |hosts: &str| -> Vec<HostPort> {
            hosts.split(' ').map(|host| HostPort { host: host.into(), port: 3888 }).collect()
        };
        let expected = "debian resolves to the loopback address 127.0.1.1, but its peer remote";
        for (own, peers, warns) in [
            ("debian", "unknown 127.0.0.1 remote", true),
            ("debian", "127.0.0.1 ::1", false),
            ("remote", "debian remote", false),
            ("0.0.0.0", "remote", false),
            ("debian remote", "remote", false),
        ] {
            let warning = find_mismatch(&resolver, &addrs(own), addrs(peers)).await;
            assert_eq!(warning.is_some(), warns, "{own} with {peers}");
            if let Some(warning) = warning {
                assert!(warning.contains(expected));
                assert_eq!(topics(&explain(|| warn!("{warning}"))), ["loopback"]);
            }
        }
    }
}
