//! A client for the four-letter word commands.

use std::io;
use std::net::IpAddr;
use std::time::Duration;

use bytes::{Bytes, BytesMut};
use tokio::net::TcpStream;
use tokio::time::{Instant, timeout_at};
use zablab_core::config::HostPort;

use crate::server::net::{Connector, Resolver, Stream, connect_to_any};
pub use crate::server::status::NOT_SERVING;

/// What follows the word in the answer to a command that the whitelist does not allow.
pub const NOT_WHITELISTED: &str = "is not executed because it is not in the whitelist.";
/// The timeout for a command, including connecting but not the lookup of the host.
pub const RESPONSE_TIMEOUT: Duration = Duration::from_secs(5);
/// The maximum response size in bytes; larger than the output of any command sent here.
const MAX_RESPONSE_SIZE: usize = 1 << 20;
const READ_CHUNK: usize = 4096;

/// A command that got no response.
#[derive(Debug)]
pub struct CommandError {
    /// The step that failed.
    pub stage: Stage,
    /// Has the kind `TimedOut` if the step took too long.
    pub error: io::Error,
}

/// The steps of a command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stage {
    Lookup,
    Connect,
    Tls,
    Answer,
}

/// Sends the four-letter command `word` to `addr` and returns the response.
///
/// # Errors
/// Fails if the connection fails or the command times out.
pub async fn send_command(addr: &HostPort, word: &str) -> Result<String, CommandError> {
    send_command_with(addr, word, None, RESPONSE_TIMEOUT).await
}

/// Like [`send_command`], but with TLS and another timeout.
///
/// # Errors
/// Fails if the connection fails or the command times out.
pub async fn send_command_with(
    addr: &HostPort,
    word: &str,
    tls: Option<&Connector>,
    limit: Duration,
) -> Result<String, CommandError> {
    let addresses = Resolver::system().resolve(addr).await;
    let addresses = addresses.map_err(|error| CommandError { stage: Stage::Lookup, error })?;

    let deadline = Instant::now() + limit;
    let (socket, _) = run_stage(Stage::Connect, deadline, connect_to_any(&addresses, None)).await?;
    let stream = run_stage(Stage::Tls, deadline, start_tls(socket, addr, tls)).await?;
    run_stage(Stage::Answer, deadline, exchange(&stream, word)).await
}

/// Performs the TLS handshake on a connection to a client port, if TLS is enabled.
///
/// # Errors
/// Fails if the handshake fails.
pub async fn start_tls(
    socket: TcpStream,
    addr: &HostPort,
    tls: Option<&Connector>,
) -> io::Result<Stream> {
    let Some(connector) = tls else { return Ok(socket.into()) };
    connector.connect(socket, &addr.host).await.map_err(|error| {
        let hint = match error.kind() {
            io::ErrorKind::UnexpectedEof | io::ErrorKind::ConnectionReset => {
                "; this may not be a TLS port"
            }
            _ => "",
        };
        io::Error::new(error.kind(), format!("TLS: {error}{hint}"))
    })
}

async fn run_stage<T>(
    stage: Stage,
    deadline: Instant,
    step: impl Future<Output = io::Result<T>>,
) -> Result<T, CommandError> {
    let result = timeout_at(deadline, step).await;
    let result = result.unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into()));
    result.map_err(|error| CommandError { stage, error })
}

async fn exchange(stream: &Stream, word: &str) -> io::Result<String> {
    stream.write_all(Bytes::copy_from_slice(word.as_bytes())).await?;
    let mut answer = BytesMut::new();
    while answer.len() < MAX_RESPONSE_SIZE {
        answer.reserve(READ_CHUNK);
        match stream.read(&mut answer).await {
            Ok(0) if answer.is_empty() => return Err(io::ErrorKind::UnexpectedEof.into()),
            Err(error) if answer.is_empty() => return Err(error),
            // A server may reset the connection after its answer, or omit the end of TLS.
            Ok(0) | Err(_) => break,
            Ok(_) => {}
        }
    }
    Ok(String::from_utf8_lossy(&answer).into_owned())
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
