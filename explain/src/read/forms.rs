//! The table of line forms. Of two forms that match at the same place, the first one wins.

use std::sync::LazyLock;

use super::layout::is_level;
use super::pattern::{Match, leading_literal, match_start, strip_literal};
use super::{client_forms, notices};
use crate::captures::{Captures, Field};
use crate::client::{ClientLine, Sign};
use crate::event::Mode::{self, Diff, Snap, Trunc};
use crate::event::Role::{Following, Leading, Looking, Observing};
use crate::event::{Cause, Fact, Notification, ROLES, Setting, Stage, SyncPlan, Vote, split_zxid};
use crate::kinds::Kind;
use crate::notice::Notice;

type Build = fn(&Captures) -> Fact;

const ZOOKEEPER: &[(&str, Build)] = &[
    ("Reading configuration from:", |_| Fact::Started),
    ("Starting quorum peer, myid={me}", |_| Fact::Started),
    ("Starting quorum peer", |_| Fact::Started),
    ("Server environment:zookeeper.version={word}", |it| Fact::Version(it.u32(Field::Word))),
    ("Zookeeper version: {word}", |it| Fact::Version(it.u32(Field::Word))),
    ("zk_version {word}", |it| Fact::Version(it.u32(Field::Word))),
    ("tickTime set to {ms}", |it| Fact::Setting(Setting::TickTime, it.u32(Field::Ms))),
    ("initLimit set to {ticks}", |it| Fact::Setting(Setting::InitLimit, it.u32(Field::Ticks))),
    ("syncLimit set to {ticks}", |it| Fact::Setting(Setting::SyncLimit, it.u32(Field::Ticks))),
    ("Created server with tickTime {ms}", |it| Fact::Setting(Setting::TickTime, it.u32(Field::Ms))),
    ("PrepRequestProcessor (sid:0) started", |_| Fact::Processing),
    ("Snapshot loaded in *highest zxid is 0x{zxid}", |it| Fact::Stored(it.u64(Field::Zxid))),
    ("Snapshotting: 0x{zxid} to", |it| Fact::Stored(it.u64(Field::Zxid))),
    ("Creating new log file: log.{zxid}", |it| Fact::NewLogFile(it.u64(Field::Zxid))),
    ("My election bind port: {address}", |it| Fact::Listening(it.u32(Field::Address))),
    ("my election bind port: {address}", |it| Fact::Listening(it.u32(Field::Address))),
    ("Exception while listening", |_| Fact::CannotListen),
    ("Couldn't bind to", |_| Fact::CannotListen),
    ("LOOKING$", |_| Fact::Role(Looking, None)),
    ("FOLLOWING$", |_| Fact::Role(Following, None)),
    ("LEADING$", |_| Fact::Role(Leading, None)),
    ("OBSERVING$", |_| Fact::Role(Observing, None)),
    ("FOLLOWING - LEADER ELECTION TOOK", |_| Fact::ElectionTook(Following)),
    ("LEADING - LEADER ELECTION TOOK", |_| Fact::ElectionTook(Leading)),
    ("New election. My id = {me}, proposed zxid=0x{zxid}", |it| Fact::NewElection {
        zxid: it.u64(Field::Zxid),
        round_and_epoch: None,
    }),
    // From 3.6.
    (
        "Notification: my state:{ownRole}; n.sid:{peer}, n.state:{role}, n.leader:{leader}, \
         n.round:0x{round}, n.peerEpoch:0x{epoch}, n.zxid:0x{zxid},",
        notification,
    ),
    // From 3.4.6.
    (
        "Notification: *(message format version), {leader} (n.leader), 0x{zxid} (n.zxid), \
         0x{round} (n.round), {role} (n.state), {peer} (n.sid), 0x{epoch} (n.peerE*) {ownRole}",
        notification,
    ),
    (
        "Notification: {leader} (n.leader), 0x{zxid} (n.zxid), 0x{round} (n.round), {role} \
         (n.state), {peer} (n.sid), 0x{epoch} (n.peerE*) {ownRole}",
        notification,
    ),
    ("Notification time out: {ms}", |it| Fact::NotificationTimeout(it.u32(Field::Ms))),
    ("Cannot open channel to {peer} at election address {address}", unreachable),
    ("Cannot open secure channel to {peer} at election address {address}", unreachable),
    ("Have smaller server identifier, *(myId:{me} --> sid:{peer})", |it| Fact::SmallerId {
        peer: it.u32(Field::Peer),
    }),
    ("Have smaller server identifier, *({peer}, {me})", |it| Fact::SmallerId {
        peer: it.u32(Field::Peer),
    }),
    ("Connection broken for id {peer}, my id = {me}", |it| Fact::ChannelBroken {
        peer: it.u32(Field::Peer),
    }),
    ("Successfully connected to leader, using address: {address}", |it| {
        Fact::LeaderAddress(it.u32(Field::Address))
    }),
    ("Disconnected from leader (with address: {address}", |it| {
        Fact::LeaderAddress(it.u32(Field::Address))
    }),
    ("Unexpected exception, *tries=*connecting to {address}", |it| {
        Fact::LeaderUnreachable(it.u32(Field::Address))
    }),
    ("Getting a diff from the leader", |_| Fact::SyncReceived(Diff)),
    ("Getting a snapshot from leader", |_| Fact::SyncReceived(Snap)),
    ("Truncating log to get in sync with the leader", |_| Fact::SyncReceived(Trunc)),
    ("Set the current epoch to {epoch}", |it| Fact::CurrentEpoch(it.u32(Field::Epoch))),
    ("Learner received UPTODATE message", |_| Fact::Serving),
    ("Peer state changed: following - broadcast", |_| Fact::Serving),
    ("Peer state changed: observing - ", |_| Fact::ObserverPhase),
    ("Got zxid 0x{zxid} expected 0x1$", |it| Fact::FirstProposal {
        epoch: split_zxid(it.u64(Field::Zxid)).0,
    }),
    ("Exception when following the leader", |_| Fact::LeaderLost(None)),
    ("Exception when observing the leader", |_| Fact::LeaderLost(None)),
    ("Follower sid: {peer} : info", |it| Fact::LearnerConnected(it.u32(Field::Peer))),
    (
        "Synchronizing with *sid: {peer} maxCommittedLog=0x{max} minCommittedLog=0x{min} \
         lastProcessedZxid=0x{last} peerLastZxid=0x{from}",
        sync_plan,
    ),
    (
        "Synchronizing with *sid: {peer} maxCommittedLog=0x{max} minCommittedLog=0x{min} \
         peerLastZxid=0x{from}",
        sync_plan,
    ),
    ("Sending DIFF zxid=0x{to} for peer sid: {peer}", |it| sent(Diff, it)),
    ("Sending TRUNC zxid=0x{to} for peer sid: {peer}", |it| sent(Trunc, it)),
    ("Sending snapshot last zxid of peer is 0x{from}", |it| sent(Snap, it)),
    ("Sending DIFF$", |it| sent(Diff, it)),
    ("Sending TRUNC$", |it| sent(Trunc, it)),
    ("Have quorum of supporters, sids: {ids}; *last processed zxid: 0x{zxid}", |it| {
        Fact::Established {
            epoch: split_zxid(it.u64(Field::Zxid)).0,
            quorum: Some(it.u32(Field::Ids)),
        }
    }),
    ("Have quorum of supporters*last processed zxid: 0x{zxid}", |it| Fact::Established {
        epoch: split_zxid(it.u64(Field::Zxid)).0,
        quorum: None,
    }),
    ("Committing global session 0x{session}", |it| Fact::Committed(it.u64(Field::Session))),
    ("Unexpected exception causing shutdown while sock", |_| Fact::LearnerLost(None)),
    ("Unexpected exception in LearnerHandler:", |_| Fact::LearnerLost(None)),
    ("Synchronously closing socket to learner {peer}", |it| {
        Fact::LearnerClosed(it.u32(Field::Peer))
    }),
    ("Asynchronously closing socket to learner {peer}", |it| {
        Fact::LearnerClosed(it.u32(Field::Peer))
    }),
];

const ZABLAB: &[(&str, Build)] = &[
    ("starting zablab {word} with", |_| Fact::Started),
    ("this server's id is {me}", |_| Fact::OwnId),
    ("recovered up to 0x{zxid} in", |it| Fact::Stored(it.u64(Field::Zxid))),
    ("listening on *(Election port*bound to {address}", |it| {
        Fact::Listening(it.u32(Field::Address))
    }),
    ("cannot listen on *(Election port)", |_| Fact::CannotListen),
    ("role: Standalone", |_| Fact::Processing),
    ("role: Looking", |_| Fact::Role(Looking, None)),
    ("role: Following, the leader is server {leader}", |it| {
        Fact::Role(Following, Some(it.u32(Field::Leader)))
    }),
    ("role: Observing, the leader is server {leader}", |it| {
        Fact::Role(Observing, Some(it.u32(Field::Leader)))
    }),
    ("role: Leading, the leader is server {me}", |it| Fact::Role(Leading, Some(it.u32(Field::Me)))),
    ("looking for a leader, round {round}: *itself (epoch {epoch}, zxid 0x{zxid})", |it| {
        Fact::NewElection {
            zxid: it.u64(Field::Zxid),
            round_and_epoch: Some((it.u32(Field::Round), it.u32(Field::Epoch))),
        }
    }),
    (
        "notification from server {peer} ({role}, round {round}) for server {leader} \
         (epoch {epoch}, zxid 0x{zxid}",
        notification,
    ),
    ("no leader after {seconds} s; round", |_| Fact::NotificationTimeout(0)),
    ("cannot connect to server {peer} at {address} (Election port)", unreachable),
    ("cannot connect to server {peer} at {address} (Quorum port)", |it| {
        Fact::LeaderUnreachable(it.u32(Field::Address))
    }),
    ("installed the leader's snapshot at", |_| Fact::SyncReceived(Snap)),
    ("truncated the transaction log to", |_| Fact::SyncReceived(Trunc)),
    ("synchronized with the leader of epoch {epoch}", |it| {
        Fact::CurrentEpoch(it.u32(Field::Epoch))
    }),
    ("phase: Broadcast", |_| Fact::Serving),
    ("no longer Following: *the leader, server {leader},", |it| {
        Fact::LeaderLost(Some(it.u32(Field::Leader)))
    }),
    ("no longer Observing: *the leader, server {leader},", |it| {
        Fact::LeaderLost(Some(it.u32(Field::Leader)))
    }),
    ("no longer Following", |_| Fact::LeaderLost(None)),
    ("no longer Observing", |_| Fact::LeaderLost(None)),
    ("syncing server {peer} from 0x{from} to 0x{to} using Diff", |it| sent(Diff, it)),
    ("syncing server {peer} from 0x{from} to 0x{to} using Trunc", |it| sent(Trunc, it)),
    ("syncing server {peer} from 0x{from} to 0x{to} using Snap", |it| sent(Snap, it)),
    ("established leadership in epoch {epoch}", |it| Fact::Established {
        epoch: it.u32(Field::Epoch),
        quorum: None,
    }),
    ("disconnected server {peer}*it did not respond", |it| {
        Fact::LearnerLost(Some(it.u32(Field::Peer)))
    }),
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

fn notification(it: &Captures) -> Fact {
    let role = |index: u64| ROLES[index as usize].1;
    Fact::Notification(Notification {
        from: it.u32(Field::Peer),
        state: role(it.u64(Field::Role)),
        round: it.u32(Field::Round),
        vote: Vote {
            epoch: it.u32(Field::Epoch),
            zxid: it.u64(Field::Zxid),
            leader: it.u32(Field::Leader),
        },
        own_state: it.get(Field::OwnRole).map(role),
    })
}

fn unreachable(it: &Captures) -> Fact {
    Fact::Unreachable { peer: it.u32(Field::Peer), address: it.u32(Field::Address) }
}

fn sync_plan(it: &Captures) -> Fact {
    Fact::SyncPlan(SyncPlan {
        learner: it.u32(Field::Peer),
        from: it.u64(Field::From),
        min: it.u64(Field::Min),
        max: it.u64(Field::Max),
        last: it.get(Field::Last),
    })
}

fn sent(mode: Mode, it: &Captures) -> Fact {
    Fact::SyncSent {
        mode,
        learner: it.get_u32(Field::Peer),
        from: it.get(Field::From),
        to: it.get(Field::To),
    }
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
    pub(crate) fn fact(&self, captures: Captures) -> Fact {
        match self.meaning {
            Meaning::Fact(build) => build(&captures),
            Meaning::Notice(notice) => Fact::Notice(notice, captures),
            Meaning::Client { sign, .. } => Fact::Client(ClientLine::new(sign)),
        }
    }

    /// Whether the words before the pattern are part of the message, such as a file's name.
    pub(crate) fn is_fragment(&self) -> bool {
        self.is_inside() || self.is_shared()
    }

    /// Whether other programs write such lines too.
    pub(crate) fn is_shared(&self) -> bool {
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
            matches!(self.meaning, Meaning::Notice(it) if it.topic.kind() == Kind::Status);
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
