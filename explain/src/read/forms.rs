//! The table of line forms. Of two forms that match at the same place, the first one wins.

use std::sync::LazyLock;

use super::layout::is_level;
use super::pattern::{Match, leading_literal, match_start, strip_literal};
use super::{client_forms, notices};
use crate::client::{ClientLine, Sign};
use crate::event::Mode::{self, Diff, Snap, Trunc};
use crate::event::Role::{Following, Leading, Looking, Observing};
use crate::event::{Cause, Fact, Notification, ROLES, Stage, SyncPlan, Vote, split_zxid};
use crate::notice::Notice;

type Build = fn([u64; 7]) -> Fact;

const ZOOKEEPER: &[(&str, Build)] = &[
    ("Reading configuration from:", |_| Fact::Started),
    ("Starting quorum peer, myid={me}", |_| Fact::Started),
    ("Starting quorum peer", |_| Fact::Started),
    ("Server environment:zookeeper.version={word}", |v| Fact::Version(v[0] as u32)),
    ("Zookeeper version: {word}", |v| Fact::Version(v[0] as u32)),
    ("zk_version {word}", |v| Fact::Version(v[0] as u32)),
    ("tickTime set to {ms}", |v| Fact::TickTime(v[0] as u32)),
    ("initLimit set to {ticks}", |v| Fact::InitLimit(v[0] as u32)),
    ("My election bind port: {address}", |v| Fact::Listening(v[0] as u32)),
    ("my election bind port: {address}", |v| Fact::Listening(v[0] as u32)),
    ("Exception while listening", |_| Fact::CannotListen),
    ("Couldn't bind to", |_| Fact::CannotListen),
    ("LOOKING$", |_| Fact::Role(Looking, None)),
    ("FOLLOWING$", |_| Fact::Role(Following, None)),
    ("LEADING$", |_| Fact::Role(Leading, None)),
    ("OBSERVING$", |_| Fact::Role(Observing, None)),
    ("FOLLOWING - LEADER ELECTION TOOK", |_| Fact::ElectionTook(Following)),
    ("LEADING - LEADER ELECTION TOOK", |_| Fact::ElectionTook(Leading)),
    ("New election. My id = {me}, proposed zxid=0x{zxid}", |v| Fact::NewElection {
        zxid: v[1],
        round_and_epoch: None,
    }),
    // From 3.6.
    (
        "Notification: my state:{role}; n.sid:{id}, n.state:{role}, n.leader:{id}, \
         n.round:0x{round}, n.peerEpoch:0x{epoch}, n.zxid:0x{zxid},",
        |[own, from, state, id, round, epoch, zxid]| {
            notification([from, state, round, id, epoch, zxid], Some(own))
        },
    ),
    // From 3.4.6.
    (
        "Notification: *(message format version), {id} (n.leader), 0x{zxid} (n.zxid), 0x{round} \
         (n.round), {role} (n.state), {id} (n.sid), 0x{epoch} (n.peerE*) {role}",
        old_notification,
    ),
    (
        "Notification: {id} (n.leader), 0x{zxid} (n.zxid), 0x{round} (n.round), {role} (n.state), \
         {id} (n.sid), 0x{epoch} (n.peerE*) {role}",
        old_notification,
    ),
    ("Notification time out: {ms}", |v| Fact::NotificationTimeout(v[0] as u32)),
    ("Cannot open channel to {id} at election address {address}", unreachable),
    ("Cannot open secure channel to {id} at election address {address}", unreachable),
    ("Have smaller server identifier, *(myId:{me} --> sid:{id})", |v| Fact::SmallerId {
        peer: v[1] as u32,
    }),
    ("Have smaller server identifier, *({id}, {me})", |v| Fact::SmallerId { peer: v[0] as u32 }),
    ("Connection broken for id {id}, my id = {me}", |v| Fact::ChannelBroken { peer: v[0] as u32 }),
    ("Successfully connected to leader, using address: {address}", |v| {
        Fact::LeaderAddress(v[0] as u32)
    }),
    ("Disconnected from leader (with address: {address}", |v| Fact::LeaderAddress(v[0] as u32)),
    ("Unexpected exception, *tries=*connecting to {address}", |v| {
        Fact::LeaderUnreachable(v[0] as u32)
    }),
    ("Getting a diff from the leader", |_| Fact::SyncReceived(Diff)),
    ("Getting a snapshot from leader", |_| Fact::SyncReceived(Snap)),
    ("Truncating log to get in sync with the leader", |_| Fact::SyncReceived(Trunc)),
    ("Set the current epoch to {epoch}", |v| Fact::CurrentEpoch(v[0] as u32)),
    ("Learner received UPTODATE message", |_| Fact::Serving),
    ("Peer state changed: following - broadcast", |_| Fact::Serving),
    ("Got zxid 0x{zxid} expected 0x1$", |v| Fact::FirstProposal { epoch: split_zxid(v[0]).0 }),
    ("Exception when following the leader", |_| Fact::LeaderLost(None)),
    ("Exception when observing the leader", |_| Fact::LeaderLost(None)),
    ("Follower sid: {id} : info", |v| Fact::LearnerConnected(v[0] as u32)),
    (
        "Synchronizing with *sid: {id} maxCommittedLog=0x{zxid} minCommittedLog=0x{zxid} \
         lastProcessedZxid=0x{zxid} peerLastZxid=0x{zxid}",
        |[id, max, min, last, from, ..]| {
            Fact::SyncPlan(SyncPlan { learner: id as u32, from, min, max, last: Some(last) })
        },
    ),
    (
        "Synchronizing with *sid: {id} maxCommittedLog=0x{zxid} minCommittedLog=0x{zxid} \
         peerLastZxid=0x{zxid}",
        |[id, max, min, from, ..]| {
            Fact::SyncPlan(SyncPlan { learner: id as u32, from, min, max, last: None })
        },
    ),
    ("Sending DIFF zxid=0x{zxid} for peer sid: {id}", |v| sent(Diff, Some(v[1]), None, Some(v[0]))),
    ("Sending TRUNC zxid=0x{zxid} for peer sid: {id}", |v| {
        sent(Trunc, Some(v[1]), None, Some(v[0]))
    }),
    ("Sending snapshot last zxid of peer is 0x{zxid}", |v| sent(Snap, None, Some(v[0]), None)),
    ("Sending DIFF$", |_| sent(Diff, None, None, None)),
    ("Sending TRUNC$", |_| sent(Trunc, None, None, None)),
    ("Have quorum of supporters, sids: {ids}; *last processed zxid: 0x{zxid}", |v| {
        Fact::Established { epoch: split_zxid(v[1]).0, quorum: Some(v[0] as u32) }
    }),
    ("Have quorum of supporters*last processed zxid: 0x{zxid}", |v| Fact::Established {
        epoch: split_zxid(v[0]).0,
        quorum: None,
    }),
    ("Committing global session 0x{session}", |v| Fact::Committed(v[0])),
    ("Unexpected exception causing shutdown while sock", |_| Fact::LearnerLost(None)),
    ("Unexpected exception in LearnerHandler:", |_| Fact::LearnerLost(None)),
    ("Synchronously closing socket to learner {id}", |v| Fact::LearnerClosed(v[0] as u32)),
    ("Asynchronously closing socket to learner {id}", |v| Fact::LearnerClosed(v[0] as u32)),
];

const ZABLAB: &[(&str, Build)] = &[
    ("starting zablab {word} with", |_| Fact::Started),
    ("this server's id is {me}", |_| Fact::OwnId),
    ("cannot listen on *(Election port)", |_| Fact::CannotListen),
    ("role: Looking", |_| Fact::Role(Looking, None)),
    ("role: Following, the leader is server {id}", |v| Fact::Role(Following, Some(v[0] as u32))),
    ("role: Observing, the leader is server {id}", |v| Fact::Role(Observing, Some(v[0] as u32))),
    ("role: Leading, the leader is server {me}", |v| Fact::Role(Leading, Some(v[0] as u32))),
    ("looking for a leader, round {round}: *itself (epoch {epoch}, zxid 0x{zxid})", |v| {
        Fact::NewElection { zxid: v[2], round_and_epoch: Some((v[0] as u32, v[1] as u32)) }
    }),
    (
        "notification from server {id} ({role}, round {round}) for server {id} (epoch {epoch}, \
         zxid 0x{zxid}",
        |[values @ .., _]| notification(values, None),
    ),
    ("no leader after {seconds} s; round", |_| Fact::NotificationTimeout(0)),
    ("cannot connect to server {id} at {address} (Election port)", unreachable),
    ("cannot connect to server {id} at {address} (Quorum port)", |v| {
        Fact::LeaderUnreachable(v[1] as u32)
    }),
    ("installed the leader's snapshot at", |_| Fact::SyncReceived(Snap)),
    ("truncated the transaction log to", |_| Fact::SyncReceived(Trunc)),
    ("synchronized with the leader of epoch {epoch}", |v| Fact::CurrentEpoch(v[0] as u32)),
    ("phase: Broadcast", |_| Fact::Serving),
    ("no longer Following: *the leader, server {id},", |v| Fact::LeaderLost(Some(v[0] as u32))),
    ("no longer Observing: *the leader, server {id},", |v| Fact::LeaderLost(Some(v[0] as u32))),
    ("no longer Following", |_| Fact::LeaderLost(None)),
    ("no longer Observing", |_| Fact::LeaderLost(None)),
    ("syncing server {id} from 0x{zxid} to 0x{zxid} using Diff", |v| syncing(Diff, v)),
    ("syncing server {id} from 0x{zxid} to 0x{zxid} using Trunc", |v| syncing(Trunc, v)),
    ("syncing server {id} from 0x{zxid} to 0x{zxid} using Snap", |v| syncing(Snap, v)),
    ("established leadership in epoch {epoch}", |v| Fact::Established {
        epoch: v[0] as u32,
        quorum: None,
    }),
    ("disconnected server {id}*it did not respond", |v| Fact::LearnerLost(Some(v[0] as u32))),
];

/// The first of these after a message is its cause.
pub(super) const CAUSES: &[(&str, Cause)] = &[
    (": Connection refused", Cause::Refused),
    (": 拒绝连接", Cause::Refused),
    (": connect timed out", Cause::ConnectTimeout),
    (": Connect timed out", Cause::ConnectTimeout),
    (".ConnectException: Connection timed out", Cause::ConnectTimeout),
    (": no answer within", Cause::ConnectTimeout),
    (".NoRouteToHostException", Cause::NoRoute),
    (": No route to host", Cause::NoRoute),
    (": Network is unreachable", Cause::NoRoute),
    (".UnknownHostException", Cause::Unresolved),
    (".UnresolvedAddressException", Cause::Unresolved),
    (": Unresolved address", Cause::Unresolved),
    (".SSLHandshakeException", Cause::Tls),
    (": failed to lookup address", Cause::Unresolved),
    (": Read timed out", Cause::ReadTimeout),
    ("sent nothing within", Cause::ReadTimeout),
    ("made no progress within", Cause::ReadTimeout),
    ("or acknowledge a proposal within", Cause::ReadTimeout),
    (".EOFException", Cause::ClosedByPeer),
    (": Connection reset", Cause::ClosedByPeer),
    (": Broken pipe", Cause::ClosedByPeer),
    (": Channel eof", Cause::ClosedByPeer),
    ("was closed; see", Cause::ClosedByPeer),
    (": Socket closed", Cause::ClosedLocally),
    (": Socket is closed", Cause::ClosedLocally),
    (": Address already in use", Cause::AddressInUse),
    (": 地址已在使用", Cause::AddressInUse),
    (": Cannot assign requested address", Cause::ForeignAddress),
    (": Address not available", Cause::ForeignAddress),
    (": 无法指定被请求的地址", Cause::ForeignAddress),
];

/// Stack frames, innermost first, and Zablab's equivalents.
pub(super) const STAGES: &[(&str, Stage)] = &[
    (".connectToLeader(", Stage::Connect),
    ("did not accept a connection", Stage::Connect),
    ("could not be opened; see", Stage::Connect),
    (".registerWithLeader(", Stage::Discovery),
    ("again proposed no epoch", Stage::Discovery),
    (".syncWithLeader(", Stage::Sync),
    ("made no progress within", Stage::Sync),
    (".followLeader(", Stage::Broadcast),
    (".observeLeader(", Stage::Broadcast),
];

fn notification([from, state, round, id, epoch, zxid]: [u64; 6], own: Option<u64>) -> Fact {
    Fact::Notification(Notification {
        from: from as u32,
        state: ROLES[state as usize].1,
        round: round as u32,
        vote: Vote { epoch: epoch as u32, zxid, leader: id as u32 },
        own_state: own.map(|index| ROLES[index as usize].1),
    })
}

fn old_notification([id, zxid, round, state, from, epoch, own]: [u64; 7]) -> Fact {
    notification([from, state, round, id, epoch, zxid], Some(own))
}

fn unreachable([peer, address, ..]: [u64; 7]) -> Fact {
    Fact::Unreachable { peer: peer as u32, address: address as u32 }
}

fn sent(mode: Mode, learner: Option<u64>, from: Option<u64>, to: Option<u64>) -> Fact {
    Fact::SyncSent { mode, learner: learner.map(|id| id as u32), from, to }
}

fn syncing(mode: Mode, [learner, from, to, ..]: [u64; 7]) -> Fact {
    sent(mode, Some(learner), Some(from), Some(to))
}

pub(super) struct Form {
    pub pattern: &'static str,
    literal: &'static str,
    meaning: Meaning,
}

enum Meaning {
    Fact(Build),
    Notice(&'static Notice),
    Client { sign: Sign, is_shared: bool },
}

impl Form {
    pub fn fact(&self, values: [u64; 7]) -> Fact {
        match self.meaning {
            Meaning::Fact(build) => build(values),
            Meaning::Notice(notice) => Fact::Notice(notice, [values[0], values[1], values[2]]),
            Meaning::Client { sign, .. } => Fact::Client(ClientLine::new(sign)),
        }
    }

    /// Whether the words before the pattern are part of the message, such as a file's name.
    pub fn is_fragment(&self) -> bool {
        self.is_inside() || self.is_shared()
    }

    /// Whether other programs write such lines too.
    pub fn is_shared(&self) -> bool {
        match self.meaning {
            Meaning::Fact(_) => false,
            Meaning::Notice(notice) => notice.is_shared,
            Meaning::Client { is_shared, .. } => is_shared,
        }
    }

    fn may_follow(&self, before: &str) -> bool {
        if self.is_inside() {
            return true;
        }
        match self.meaning {
            Meaning::Notice(notice) if notice.is_quoted => ends_zablab_header(before),
            _ => ends_header(before),
        }
    }

    /// Applications put any words before a client's message.
    fn is_inside(&self) -> bool {
        match self.meaning {
            Meaning::Fact(_) => false,
            Meaning::Notice(notice) => notice.is_inside,
            Meaning::Client { is_shared, .. } => !is_shared,
        }
    }

    /// Other programs also print `Mode:`.
    fn accepts(&self, found: &Match<'_>) -> bool {
        const MODES: [&str; 5] = ["leader", "follower", "observer", "standalone", "read-only"];
        let is_status =
            matches!(self.meaning, Meaning::Notice(it) if it.topic.starts_with("status"));
        !is_status || found.word.is_none_or(|(_, word)| MODES.contains(&word))
    }
}

const BUCKETS: usize = 4093;

/// Hashes the first four bytes that are not white space.
fn bucket(text: &[u8]) -> usize {
    let key = match text.first_chunk() {
        Some(&key @ [a, b, c, d]) if a.min(b).min(c).min(d) > b' ' => u32::from_be_bytes(key),
        _ => {
            let bytes = text.iter().filter(|byte| **byte > b' ').take(4);
            bytes.fold(0, |key, byte| key << 8 | u32::from(*byte))
        }
    };
    key as usize % BUCKETS
}

static INDEX: LazyLock<Vec<Vec<Form>>> = LazyLock::new(|| {
    let mut index = Vec::new();
    index.resize_with(BUCKETS, Vec::new);
    let notices = |is_quoted| {
        let rows = notices::messages().iter().filter(move |it| it.is_quoted == is_quoted);
        rows.map(|it| (it.pattern, Meaning::Notice(it)))
    };
    let facts = ZOOKEEPER.iter().chain(ZABLAB).map(|it| (it.0, Meaning::Fact(it.1)));
    let clients = [(client_forms::DISTINCT, false), (client_forms::SHARED, true)];
    let clients = clients.into_iter().flat_map(|(table, is_shared)| {
        table.iter().map(move |&(pattern, sign)| (pattern, Meaning::Client { sign, is_shared }))
    });
    for (pattern, meaning) in notices(false).chain(facts).chain(clients).chain(notices(true)) {
        let literal = leading_literal(pattern);
        debug_assert_eq!(bucket(literal.as_bytes()), bucket(pattern.as_bytes()), "{pattern}");
        index[bucket(literal.as_bytes())].push(Form { pattern, literal, meaning });
    }
    index
});

/// Returns the leftmost message, and its offset.
pub(super) fn find(text: &str) -> Option<(usize, &'static Form, Match<'_>)> {
    search(text, |at, form| {
        let found = match_start(form.pattern, &text[at..])?;
        if form.accepts(&found) { Some((at, form, found)) } else { None }
    })
}

/// Whether a line without a header begins a message, which may continue on the next line.
pub(super) fn begins_message(line: &str) -> bool {
    let found = search(line, |at, form| {
        let is_distinct = (form.literal.len() >= 12 || form.literal.contains(':'))
            && !matches!(form.meaning, Meaning::Client { .. });
        let is_bare_word = form.pattern.ends_with('$') && !form.is_shared();
        let is_whole = || match_start(form.pattern, &line[at..]).is_some();
        if is_distinct || (!is_bare_word && is_whole()) { Some(()) } else { None }
    });
    found.is_some()
}

/// Tries each form at each word that begins like it and is not inside a sentence.
fn search<T>(text: &str, mut attempt: impl FnMut(usize, &'static Form) -> Option<T>) -> Option<T> {
    // Bounds the work for text that repeats the beginning of a message.
    const ATTEMPTS_MAX: usize = 12;

    let index = &*INDEX;
    let bytes = text.as_bytes();
    let mut is_in_word = false;
    let mut attempts = 0;
    for (at, byte) in bytes.iter().enumerate() {
        let begins_word = !is_in_word && byte.is_ascii_alphabetic();
        is_in_word = byte.is_ascii_alphabetic();
        if !begins_word {
            continue;
        }

        for form in &index[bucket(&bytes[at..])] {
            if strip_literal(&text[at..], form.literal).is_none() {
                continue;
            }
            if form.may_follow(&text[..at])
                && let Some(found) = attempt(at, form)
            {
                return Some(found);
            }

            attempts += 1;
            if attempts == ATTEMPTS_MAX {
                return None;
            }
        }
    }
    None
}

/// Zablab's message follows its level, a count of repetitions or a container's timestamp.
fn ends_zablab_header(before: &str) -> bool {
    let word = before.trim_ascii_end().rsplit(' ').next().unwrap_or_default();
    word.is_empty() || is_level(word.as_bytes()) || word == "times]" || word.ends_with('Z')
}

/// A message follows punctuation, a level or a class name, but no ordinary word.
fn ends_header(before: &str) -> bool {
    let word = before.trim_end_matches(' ').rsplit([' ', '\n', '\t']).next().unwrap_or_default();
    let is_ordinary =
        word.starts_with(char::is_alphabetic) && word.chars().skip(1).all(char::is_lowercase);
    !is_ordinary || is_level(word.as_bytes()) || word == "reason"
}
