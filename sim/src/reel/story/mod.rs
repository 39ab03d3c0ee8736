//! Selects the narration for a step. Each event is shown with its default text, summarized in a
//! narration item, marked as routine, or omitted.
//!
//! A narration item is a message key with arguments. The web UI's sentence for a key must be true
//! whenever the key is emitted.

mod client;
mod disk;
mod election;
mod epoch;
mod paxos;
mod write;

use zablab_core::trace::Event;
use zablab_core::types::ServerId;
use zablab_core::wire::client::OpCode;
use zablab_core::wire::quorum::PacketKind;

use super::beat::{Arg, Beat, Told};
use super::scene::Scene;
use crate::fault::Fault;
use crate::names::Host;
use crate::trace::{TraceEvent, What};

/// How an event is narrated.
enum Telling {
    /// The event is replaced by these narration items.
    Beats(Vec<Beat>),
    /// The event is shown with its default text.
    Plain,
    /// The event is shown with its default text, but only if the user enables routine events.
    Aside,
    /// The event is omitted, because it is uninformative or other events of the step cover it.
    Silent,
}

impl Telling {
    fn both(beat: Beat, then: Option<Beat>) -> Telling {
        let mut beats = vec![beat];
        beats.extend(then);
        Telling::Beats(beats)
    }
}

impl From<Beat> for Telling {
    fn from(beat: Beat) -> Telling {
        Telling::Beats(vec![beat])
    }
}

/// Returns a step's narration, and whether it consists only of a routine event.
pub(super) fn tell(scene: &Scene<'_>) -> (Vec<Told>, bool) {
    let mut told = Vec::new();
    let mut aside = None;
    for event in scene.events {
        match telling(scene, event) {
            Telling::Beats(beats) => told.extend(beats.into_iter().map(Told::Beat)),
            Telling::Plain => told.push(Told::Event(event.clone())),
            Telling::Aside => aside = Some(event),
            Telling::Silent => {}
        }
    }
    match aside {
        Some(event) if told.is_empty() => (vec![Told::Event(event.clone())], true),
        _ => (told, false),
    }
}

fn telling(scene: &Scene<'_>, event: &TraceEvent) -> Telling {
    match (&event.what, event.host) {
        (What::Core(core), Some(Host::Server(sid))) => of_server(scene, sid, core),
        (what, Some(Host::Client(id))) => client::telling(scene, id, what),
        (What::FaultInjected(fault), _) => fault_telling(scene, fault),
        (What::Started { notes }, Some(Host::Server(sid))) => disk::started(scene, sid, notes),
        (What::StartRefused { why } | What::DiskRefused { why, .. }, Some(host)) => {
            disk::refused(host, why)
        }
        // The server's own `Halted` event already gives the same reason.
        (What::Stopped { .. }, Some(host)) if scene.has(host, &is_halted) => Telling::Silent,
        // The process's reaction, if any, appears in separate events.
        (What::MessageDelivered { .. } | What::DiskSynced { .. }, Some(Host::Server(sid))) => {
            paxos::turned(scene, sid)
        }
        (
            What::DiskSynced { .. }
            | What::MessageSent { .. }
            | What::MessageDelivered { .. }
            | What::ConnectionOpened { .. }
            | What::ConnectionClosed { .. },
            _,
        ) => Telling::Silent,
        (What::MessageLost { .. }, _) => Telling::Aside,
        (_, _) => Telling::Plain,
    }
}

fn is_halted(event: &Event) -> bool {
    matches!(event, Event::Halted { .. })
}

/// Narrates an injected fault. A crash or start is omitted if its effect is narrated in the same
/// step.
fn fault_telling(scene: &Scene<'_>, fault: &Fault) -> Telling {
    let begins = |event: &TraceEvent| {
        matches!(
            event.what,
            What::Crashed { .. } | What::Started { .. } | What::StartRefused { .. }
        )
    };
    match fault {
        Fault::Crash { .. } | Fault::Start { .. } if scene.events.iter().any(begins) => {
            Telling::Silent
        }
        Fault::Cut { a, b } => cut(scene, *a, *b),
        _ => Telling::Plain,
    }
}

/// Narrates a partition. It is injected one pair at a time, so this describes its current extent.
fn cut(scene: &Scene<'_>, one: Host, other: Host) -> Telling {
    let those = scene.cut_off_from(one);
    let is_with_one = |host: &Host| {
        let unreachable = scene.cut_off_from(*host);
        those.iter().all(|that| unreachable.contains(that))
    };
    let these: Vec<Host> = scene.cut_off_from(other).into_iter().filter(is_with_one).collect();
    if these.is_empty() || those.is_empty() {
        return Telling::Plain;
    }
    let beat = Beat::new("cut", one).with("these", Arg::Hosts(these));
    beat.with("those", Arg::Hosts(those)).into()
}

fn of_server(scene: &Scene<'_>, sid: ServerId, event: &Event) -> Telling {
    match event {
        Event::NotificationReceived { .. }
        | Event::VoteChanged { .. }
        | Event::QuorumReached { .. }
        | Event::Elected { .. } => election::telling(scene, sid, event),
        Event::EpochProposed { .. }
        | Event::AcceptedEpochSet { .. }
        | Event::CurrentEpochSet { .. }
        | Event::HistoryAdopted { .. }
        | Event::SyncChosen { .. }
        | Event::Established { .. } => epoch::telling(scene, sid, event),
        Event::PacketReceived { from, kind, zxid } => match kind {
            PacketKind::FollowerInfo
            | PacketKind::ObserverInfo
            | PacketKind::AckEpoch
            | PacketKind::Ack
            | PacketKind::UpToDate => epoch::received(scene, sid, *from, *kind, *zxid),
            PacketKind::Trunc | PacketKind::Snap | PacketKind::Sync => Telling::Plain,
            _ => Telling::Aside,
        },
        Event::Requested { op, .. } | Event::Replied { op, .. } if *op == OpCode::Ping as i32 => {
            Telling::Silent
        }
        Event::Requested { .. }
        | Event::Proposed { .. }
        | Event::Appended { .. }
        | Event::Synced { .. }
        | Event::Acked { .. }
        | Event::Committed { .. }
        | Event::Applied { .. }
        | Event::Replied { .. } => write::telling(scene, sid, event),
        Event::NotificationSent { .. }
        | Event::ElectionStarted { .. }
        | Event::RoleChanged { .. }
        | Event::PhaseEntered { .. }
        | Event::PacketSent { .. } => Telling::Silent,
        // Not routine: this refusal is what prevents the client from seeing older state.
        Event::ClientRefused { why, .. } if why.ends_with("a later zxid") => Telling::Plain,
        Event::LogRead { .. }
        | Event::NotificationAcked { .. }
        | Event::SessionAttached { .. }
        | Event::ClientRefused { .. } => Telling::Aside,
        Event::Halted { why } => disk::halted(sid, why),
        // Show all other events by default, including those added in future.
        _ => Telling::Plain,
    }
}
