//! Asking a server one of its four-letter words.

use std::io;
use std::net::IpAddr;
use std::time::Duration;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::time::timeout;
use zablab_core::config::HostPort;

/// How long an answer may take.
pub const ANSWER_FOR: Duration = Duration::from_secs(5);
/// The longest answer that is read, in bytes; more than any of these words has.
const ANSWER_MAX: u64 = 1 << 20;

/// The answer to `word`.
///
/// # Errors
/// No connection, no answer in time, or one that is no text.
pub async fn ask(addr: &HostPort, word: &str) -> io::Result<String> {
    let asked = async {
        let mut stream = TcpStream::connect((addr.host.as_str(), addr.port)).await?;
        stream.write_all(word.as_bytes()).await?;
        let mut answer = String::new();
        stream.take(ANSWER_MAX).read_to_string(&mut answer).await?;
        Ok(answer)
    };
    timeout(ANSWER_FOR, asked).await.unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into()))
}

/// What the server says it is (`leader`, `follower`, ...), if it serves clients.
pub async fn mode(addr: &HostPort) -> Option<String> {
    mode_in(&ask(addr, "srvr").await.ok()?)
}

/// The same in an answer to `srvr`.
pub fn mode_in(answer: &str) -> Option<String> {
    answer.lines().find_map(|line| line.strip_prefix("Mode: ")).map(str::to_owned)
}

/// Whether somebody serves clients at this address of a `zoo.cfg`; for threads without a runtime.
pub fn is_served(client_addr: &HostPort) -> bool {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.is_ok_and(|runtime| runtime.block_on(mode(&reachable(client_addr))).is_some())
}

/// The address to connect to; a server on all addresses is asked on this machine's own.
pub fn reachable(addr: &HostPort) -> HostPort {
    let any = addr.host.parse::<IpAddr>().is_ok_and(|ip| ip.is_unspecified());
    let host = if any { "localhost".into() } else { addr.host.clone() };
    HostPort { host, port: addr.port }
}
