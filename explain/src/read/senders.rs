//! Identifies traffic on the wrong port by the impossible id or length that the server logs.
//!
//! Each port reads the first bytes of a connection as its own protocol:
//!
//! | Port | Reads | A client sends | A follower sends | An election sends |
//! | --- | --- | --- | --- | --- |
//! | election | an 8-byte id | a length, 0 | a packet type, an epoch | |
//! | quorum | a type, a zxid, lengths | a length, 0 | | -65536, its id, its address |
//! | client | a 4-byte length | | a packet type | -65536 in 8 bytes |

use std::sync::LazyLock;

use super::entry::Entry;
use super::pattern::{match_anywhere, strip_literal};
use crate::notice::Notice;

/// The length of a `ConnectRequest`, with and without a password and the read-only flag.
const CONNECT_LENGTHS: [u32; 4] = [28, 29, 44, 45];
/// `FOLLOWERINFO` and `OBSERVERINFO`.
const LEARNER_TYPES: [u32; 2] = [11, 16];

#[derive(Clone, Copy)]
enum Sender {
    ClientOnElectionPort,
    ClientOnQuorumPort,
    Swapped,
    ElectionOnClientPort,
    Text,
    Tls,
}

/// The notices by [`Sender`]. The first value of each is the sender's host plus 1, or 0.
static NOTICES: LazyLock<[Notice; 6]> = LazyLock::new(|| {
    let topics = [
        "foreign-protocol.client",
        "foreign-protocol.clientQuorum",
        "foreign-protocol.swapped",
        "foreign-protocol.election",
        "foreign-protocol.peerText",
        "foreign-protocol.peerTls",
    ];
    topics.map(|topic| Notice { topic, is_wrong_port: true, ..Notice::default() })
});

/// Returns the notice of an entry that traffic on the wrong port caused.
pub(super) fn identify(entry: &Entry) -> Option<&'static Notice> {
    let text = entry.text.as_str();
    let sender = if let Some(id) = number_after(text, &["broken for id", "Invalid server id:"]) {
        on_election_port(id)
    } else if let Some(kind) = number_after(text, &["First packet"]) {
        on_quorum_port(kind as u32)
    } else if let Some(length) = number_after(text, &["Unreasonable length ="]) {
        in_quorum_packet(entry, length as u32)
    } else if number_after(text, &["Len error", "advertised length of", "frame length"]) == Some(-1)
    {
        Some(Sender::ElectionOnClientPort)
    } else {
        None
    };
    Some(&NOTICES[sender? as usize])
}

fn number_after(text: &str, literals: &[&str]) -> Option<i64> {
    literals.iter().find_map(|literal| {
        let rest = match_anywhere(literal, text)?.rest.trim_ascii_start();
        let mut numbers = rest.split(|c: char| !c.is_ascii_digit() && c != '-');
        numbers.next()?.parse().ok()
    })
}

fn on_election_port(id: i64) -> Option<Sender> {
    let first = (id >> 32) as u32;
    let second = id as u32;
    match id.to_be_bytes() {
        _ if CONNECT_LENGTHS.contains(&first) && second == 0 => Some(Sender::ClientOnElectionPort),
        _ if LEARNER_TYPES.contains(&first) => Some(Sender::Swapped),
        [0x16, 3, ..] => Some(Sender::Tls),
        bytes if is_text(&bytes) => Some(Sender::Text),
        _ => None,
    }
}

fn on_quorum_port(packet_type: u32) -> Option<Sender> {
    match packet_type.to_be_bytes() {
        _ if CONNECT_LENGTHS.contains(&packet_type) => Some(Sender::ClientOnQuorumPort),
        [0xff, 0xff, 0xff, 0xff] => Some(Sender::Swapped),
        [0x16, 3, ..] => Some(Sender::Tls),
        bytes if is_text(&bytes) => Some(Sender::Text),
        _ => None,
    }
}

/// Text in place of a length is the address in an election's first message, or part of a request
/// line. The former is read as the scheme of an `Id`, and the latter as the packet's data.
fn in_quorum_packet(entry: &Entry, length: u32) -> Option<Sender> {
    let bytes = length.to_be_bytes();
    let is_quorum_port = ["LearnerHandler", "while sock"].iter().any(|it| entry.text.contains(it));
    if !is_quorum_port || !is_text(&bytes) {
        return None;
    }

    let is_address = bytes.iter().all(|it| it.is_ascii_alphanumeric() || b".:-".contains(it));
    if entry.has_id_frame || (!entry.has_frames && is_address) {
        Some(Sender::Swapped)
    } else {
        Some(Sender::Text)
    }
}

fn is_text(bytes: &[u8]) -> bool {
    bytes.iter().all(|byte| byte.is_ascii_graphic() || byte.is_ascii_whitespace())
}

/// Returns the host of the connection that an entry announces, or whose thread wrote it.
pub(super) fn host(text: &str) -> Option<&str> {
    let literals = ["Received connection request", "LearnerHandler-", "A message from"];
    let rest = literals.iter().find_map(|it| match_anywhere(it, text))?.rest;
    let rest = strip_literal(rest, "from").unwrap_or(rest);
    let address = rest.trim_ascii_start().split([' ', '\n']).next()?.split_once('/')?.1;
    let end = match address.strip_prefix('[') {
        Some(rest) => rest.find(']')? + 2,
        None => address.find(':')?,
    };
    Some(&address[..end])
}
