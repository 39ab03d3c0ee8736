//! A client for the four-letter word commands.

use std::io;
use std::net::IpAddr;
use std::time::Duration;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::time::timeout;
use zablab_core::config::HostPort;

use crate::server::net::{Resolver, connect_to_any};

/// The timeout for a command, including connecting but not the lookup of the host.
pub const RESPONSE_TIMEOUT: Duration = Duration::from_secs(5);
/// The maximum response size in bytes; larger than the output of any command sent here.
const MAX_RESPONSE_SIZE: u64 = 1 << 20;

/// Sends the four-letter command `word` to `addr` and returns the response.
///
/// # Errors
/// Fails if the connection fails, the command times out, or the response is not UTF-8.
pub async fn send_command(addr: &HostPort, word: &str) -> io::Result<String> {
    let addresses = Resolver::system().resolve(addr).await?;
    let asked = async {
        let (mut stream, _) = connect_to_any(&addresses, None).await?;
        stream.write_all(word.as_bytes()).await?;
        let mut answer = String::new();
        stream.take(MAX_RESPONSE_SIZE).read_to_string(&mut answer).await?;
        Ok(answer)
    };
    timeout(RESPONSE_TIMEOUT, asked).await.unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into()))
}

/// Returns the server's mode (`leader`, `follower`, ...), or `None` if it is not serving clients.
pub async fn query_mode(addr: &HostPort) -> Option<String> {
    parse_mode(&send_command(addr, "srvr").await.ok()?)
}

/// Extracts the server's mode from the output of `srvr`.
pub fn parse_mode(answer: &str) -> Option<String> {
    answer.lines().find_map(|line| line.strip_prefix("Mode: ")).map(str::to_owned)
}

/// Returns whether a server is serving clients at `client_addr`. Blocks, so it must be called
/// outside an async runtime.
#[expect(clippy::disallowed_methods, reason = "this runtime starts no thread")]
pub fn is_serving(client_addr: &HostPort) -> bool {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime
        .is_ok_and(|runtime| runtime.block_on(query_mode(&connect_address(client_addr))).is_some())
}

/// Returns the address to connect to, replacing a wildcard host with `localhost`.
pub fn connect_address(addr: &HostPort) -> HostPort {
    let any = addr.host.parse::<IpAddr>().is_ok_and(|ip| ip.is_unspecified());
    let host = if any { "localhost".into() } else { addr.host.clone() };
    HostPort { host, port: addr.port }
}
