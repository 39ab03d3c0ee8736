//! Asks a server for its state with four-letter words.

use std::fs;
use std::io::{self, Write};
use std::net::SocketAddr;
use std::path::Path;
use std::time::Duration;

use crate::ports::loopback;
use crate::raw_session::open_socket;
use crate::txnlog;

/// The timeout if the server is expected to answer.
const TIMEOUT: Duration = Duration::from_secs(10);
/// The timeout if the server may be under a fault, and the caller asks again.
const PROBE_TIMEOUT: Duration = Duration::from_millis(300);

/// The role that a server reports.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Mode {
    /// The server is the leader of this epoch.
    Leader(u32),
    /// The server serves clients in another role.
    Other,
}

/// Sends a four-letter word and returns the response, or `None` if the connection fails.
pub fn four_letter(port: u16, word: &str) -> Option<String> {
    exchange(loopback(port), word, TIMEOUT).ok()
}

/// Returns the `Mode:` value from `srvr`, or `None` if the server is not serving.
pub fn mode(port: u16) -> Option<String> {
    field(&four_letter(port, "srvr")?, "Mode: ")
}

/// Returns the role of the server at `address`, or `None` unless it serves and answers promptly. A
/// leader's epoch is read from `folder`.
pub fn probe_mode(address: SocketAddr, folder: &Path) -> Option<Mode> {
    if field(&probe(address, "srvr")?, "Mode: ")? != "leader" {
        return Some(Mode::Other);
    }
    let epoch = fs::read_to_string(txnlog::directory(folder).join("currentEpoch")).ok()?;
    // Only the first line holds the epoch. The rest identifies its leader.
    Some(Mode::Leader(epoch.lines().next()?.trim().parse().ok()?))
}

/// Returns the response to `word`, or `None` unless the server answers promptly.
pub(crate) fn probe(address: SocketAddr, word: &str) -> Option<String> {
    exchange(address, word, PROBE_TIMEOUT).ok()
}

/// Returns the rest of the first line that starts with `prefix`.
pub(crate) fn field(response: &str, prefix: &str) -> Option<String> {
    response.lines().find_map(|line| line.strip_prefix(prefix)).map(str::to_owned)
}

fn exchange(address: SocketAddr, word: &str, timeout: Duration) -> io::Result<String> {
    let mut stream = open_socket(address, timeout)?;
    stream.write_all(word.as_bytes())?;
    io::read_to_string(stream)
}
