//! Narrates the stage changes of a manually driven Paxos proposer. The core emits no event for
//! them, because the proposer waits for the next command.

use zablab_core::paxos::Stage;
use zablab_core::types::ServerId;

use super::Telling;
use crate::names::Host;
use crate::reel::beat::{Arg, Beat};
use crate::reel::scene::Scene;

/// Narrates that a proposer has a majority of promises, or was preempted by a higher ballot.
pub(super) fn turned(scene: &Scene<'_>, sid: ServerId) -> Telling {
    let before = scene.before.get(&sid).and_then(|before| before.stage);
    let process = scene.servers.get(&sid).and_then(|frame| frame.paxos.as_ref());
    let Some(up) = process.and_then(|process| process.up.as_ref()) else { return Telling::Silent };
    match up.stage {
        now if before == Some(now) => Telling::Silent,
        Stage::Ready => {
            let all = scene.servers.values().filter_map(|frame| frame.paxos.as_ref());
            let all = all.filter(|process| process.acceptor).count();
            let number = |count| Arg::Number(u32::try_from(count).unwrap_or(u32::MAX));
            let beat = Beat::new("paxos.ready", Host::Server(sid));
            let beat = beat.with("have", number(up.counted.len()));
            beat.with("need", Arg::Number(up.need)).with("all", number(all)).into()
        }
        Stage::Refused => Beat::new("paxos.refused", Host::Server(sid)).into(),
        Stage::Idle | Stage::Preparing | Stage::Accepting | Stage::Waiting | Stage::Done => {
            Telling::Silent
        }
    }
}
