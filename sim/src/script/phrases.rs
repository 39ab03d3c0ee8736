//! Parses the arguments shared by many commands: servers, hosts, directions, message kinds and
//! zxids.

use std::fmt::Display;

use zablab_core::types::{Epoch, ServerId, Zxid};

use super::args::{
    ClientName, Duration, HostName, Jump, MessageKind, Pair, ServerWay, Sids, Way, Within,
};
use super::error::ParseError;
use super::lex::{Token, Tokens};
use super::vocabulary::{ELECTION_DATAGRAMS, PACKETS, PAXOS_MESSAGES, same_word};
use super::{REPEAT_MAX, SERVERS_MAX};
use crate::fault::{Keep, Stored};
use crate::paxos::number_of;

/// An argument of an action. `read` parses the text that `Display` produces.
pub(super) trait Arg: Display + PartialEq + Sized {
    fn read(tokens: &mut Tokens) -> Result<Self, ParseError>;

    /// Returns the hosts that this argument mentions.
    fn hosts(&self) -> Vec<&HostName> {
        Vec::new()
    }
}

impl Arg for Sids {
    fn read(tokens: &mut Tokens) -> Result<Sids, ParseError> {
        sids(tokens)
    }
}

impl Arg for HostName {
    fn read(tokens: &mut Tokens) -> Result<HostName, ParseError> {
        host(tokens)
    }

    fn hosts(&self) -> Vec<&HostName> {
        vec![self]
    }
}

impl Arg for Way {
    fn read(tokens: &mut Tokens) -> Result<Way, ParseError> {
        let from = host(tokens)?;
        tokens.sign("->")?;
        Ok(Way { from, to: host(tokens)? })
    }

    fn hosts(&self) -> Vec<&HostName> {
        vec![&self.from, &self.to]
    }
}

impl Arg for ServerWay {
    fn read(tokens: &mut Tokens) -> Result<ServerWay, ParseError> {
        let from = sid(tokens)?;
        tokens.sign("->")?;
        Ok(ServerWay { from, to: sid(tokens)? })
    }
}

impl Arg for ServerId {
    fn read(tokens: &mut Tokens) -> Result<ServerId, ParseError> {
        sid(tokens)
    }
}

impl Arg for Pair {
    fn read(tokens: &mut Tokens) -> Result<Pair, ParseError> {
        zxid(tokens).map(Pair)
    }
}

impl Arg for u32 {
    fn read(tokens: &mut Tokens) -> Result<u32, ParseError> {
        tokens.number_u32("a number", 0)
    }
}

impl Arg for u64 {
    fn read(tokens: &mut Tokens) -> Result<u64, ParseError> {
        let number = tokens.number("a number", 0, i128::from(u64::MAX))?;
        Ok(u64::try_from(number).expect("the range was checked"))
    }
}

impl<const MIN: i32, const MAX: i32> Arg for Within<MIN, MAX> {
    fn read(tokens: &mut Tokens) -> Result<Self, ParseError> {
        Ok(Within(tokens.number("a number", MIN.into(), MAX.into())? as i32))
    }
}

impl Arg for ClientName {
    fn read(tokens: &mut Tokens) -> Result<ClientName, ParseError> {
        match host(tokens)? {
            HostName::Server(_) => tokens.error_before("a client's name"),
            client @ HostName::Client(_) => Ok(ClientName(client)),
        }
    }

    fn hosts(&self) -> Vec<&HostName> {
        vec![&self.0]
    }
}

impl Arg for Duration {
    fn read(tokens: &mut Tokens) -> Result<Duration, ParseError> {
        tokens.duration_us().map(Duration)
    }
}

impl Arg for Jump {
    fn read(tokens: &mut Tokens) -> Result<Jump, ParseError> {
        let back = tokens.take_word("back");
        Ok(Jump { back, by: Duration::read(tokens)? })
    }
}

impl Arg for Keep {
    fn read(tokens: &mut Tokens) -> Result<Keep, ParseError> {
        if tokens.take_word("nothing") {
            return Ok(Keep::NOTHING);
        }
        if tokens.take_word("all") {
            return Ok(Keep::ALL);
        }
        let reached = tokens.number_u32("nothing, all or a number of started operations", 0)?;
        tokens.sign(",")?;
        let data = tokens.number_u32("a number of surviving data writes", 0)?;
        tokens.sign(",")?;
        let torn = tokens.number_u32("a number of surviving bytes of the torn write", 0)?;
        tokens.sign(",")?;
        let names = tokens.number_u32("a number of surviving directory updates", 0)?;
        Ok(Keep { reached, data, torn, names })
    }
}

impl Arg for Stored {
    fn read(tokens: &mut Tokens) -> Result<Stored, ParseError> {
        match tokens.word("record, snapshot, accepted-epoch or current-epoch")?.as_str() {
            "record" => Ok(Stored::Record(zxid(tokens)?)),
            "snapshot" => Ok(Stored::Snapshot(zxid(tokens)?)),
            "accepted-epoch" => Ok(Stored::AcceptedEpoch),
            "current-epoch" => Ok(Stored::CurrentEpoch),
            _ => tokens.error_before("record, snapshot, accepted-epoch or current-epoch"),
        }
    }
}

impl Arg for MessageKind {
    fn read(tokens: &mut Tokens) -> Result<MessageKind, ParseError> {
        message_kind(tokens)
    }
}

pub(super) fn repeat(tokens: &mut Tokens) -> Result<u32, ParseError> {
    let n = tokens.number("a number", 1, i128::from(REPEAT_MAX))?;
    Ok(u32::try_from(n).expect("the range was checked"))
}

pub(super) fn is_way(tokens: &Tokens) -> bool {
    matches!(tokens.peek_second(), Some(Token::Sign("->")))
}

fn host(tokens: &mut Tokens) -> Result<HostName, ParseError> {
    match tokens.peek() {
        Some(Token::Word(name)) if number_of(name).is_none() => {
            Ok(HostName::Client(tokens.word("a client's name")?))
        }
        _ => Ok(HostName::Server(sid(tokens)?)),
    }
}

fn message_kind(tokens: &mut Tokens) -> Result<MessageKind, ParseError> {
    if tokens.take_sign("*") {
        return Ok(MessageKind::Any);
    }
    let name = tokens.word("a packet's name, NOTIFICATION or *")?;
    if same_word(&name, "NOTIFICATION") {
        return Ok(MessageKind::Notification);
    }
    if PACKETS.iter().any(|known| same_word(known, &name)) {
        return Ok(MessageKind::Packet(name));
    }
    let mut datagrams = PAXOS_MESSAGES.iter().chain(ELECTION_DATAGRAMS);
    if datagrams.any(|known| same_word(known, &name)) {
        return Ok(MessageKind::Datagram(name));
    }
    let names = [PACKETS, PAXOS_MESSAGES, ELECTION_DATAGRAMS].map(|names| names.join(" "));
    tokens.error_before(format!("NOTIFICATION, * or one of {}", names.join(" ")))
}

pub(super) fn text(tokens: &mut Tokens) -> Result<String, ParseError> {
    match tokens.peek() {
        Some(Token::Str(_)) => tokens.string(),
        _ => Ok(String::new()),
    }
}

pub(super) fn sids_colon(tokens: &mut Tokens) -> Result<Sids, ParseError> {
    let at = sids(tokens)?;
    tokens.sign(":")?;
    Ok(at)
}

pub(super) fn sids(tokens: &mut Tokens) -> Result<Sids, ParseError> {
    for (word, set) in
        [("all", Sids::All), ("voters", Sids::Voters), ("observers", Sids::Observers)]
    {
        if tokens.take_word(word) {
            return Ok(set);
        }
    }
    let mut items = Vec::new();
    loop {
        let first = sid(tokens)?;
        let last = if tokens.take_sign("..") { sid(tokens)? } else { first };
        if last < first {
            return tokens.error_before("a range end that is not below its start");
        }
        items.push((first, last));
        if !tokens.take_sign(",") {
            return Ok(Sids::List(items));
        }
    }
}

pub(super) fn sid(tokens: &mut Tokens) -> Result<ServerId, ParseError> {
    if let Some(Token::Word(name)) = tokens.peek()
        && let Some(process) = number_of(name)
    {
        tokens.take();
        return Ok(process);
    }
    let n = tokens.number("a server id", 0, i128::from(SERVERS_MAX))?;
    Ok(ServerId(i64::try_from(n).expect("the range was checked")))
}

/// Builds a zxid from its epoch and counter.
pub(super) fn zxid_of(epoch: u32, counter: u32) -> Zxid {
    Zxid::new(Epoch(epoch), counter)
}

/// Parses a zxid written as `(epoch,counter)`.
pub(super) fn zxid(tokens: &mut Tokens) -> Result<Zxid, ParseError> {
    tokens.sign("(")?;
    let epoch = tokens.number_u32("an epoch", 0)?;
    tokens.sign(",")?;
    let counter = tokens.number_u32("a counter", 0)?;
    tokens.sign(")")?;
    Ok(zxid_of(epoch, counter))
}
