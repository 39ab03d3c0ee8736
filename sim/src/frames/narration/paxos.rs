//! Narrates the commands and stage changes of a manually driven Paxos proposer. The core emits no
//! event for a stage change, because the proposer waits for the next command.

use zablab_core::paxos::Stage;
use zablab_core::types::ServerId;

use crate::frames::sentence::{Quorum, Sentence as S};
use crate::frames::step_context::StepContext;

pub(super) fn command(name: &str, value: Option<&str>) -> S {
    match (name, value.map(str::to_owned)) {
        ("Prepare", Some(value)) => S::PaxosPrepare { value },
        (_, Some(value)) => S::PaxosPropose { value },
        ("Accept", None) => S::PaxosAccept,
        (_, None) => S::PaxosRead,
    }
}

/// Narrates a command that has no effect.
pub(super) fn why_ignored(scene: &StepContext<'_>, sid: ServerId, command: &str) -> Option<S> {
    let roles = scene.world.config().servers.get(&sid)?.paxos.as_ref()?.roles;
    let has_role = if command == "Read" { roles.reader } else { roles.proposer };
    if !has_role {
        return Some(S::PaxosLacksRole);
    }
    let Some(view) = scene.world.paxos(sid) else { return Some(S::PaxosIsDown) };
    let stage = scene.before.get(&sid).and_then(|before| before.stage).unwrap_or(view.stage);
    if command == "Accept" && stage != Stage::Ready {
        return Some(S::PaxosNotReady);
    }
    None
}

/// Narrates that a proposer has a majority of promises, or was preempted by a higher ballot.
pub(super) fn stage_change(scene: &StepContext<'_>, sid: ServerId) -> Option<S> {
    let before = scene.before.get(&sid).and_then(|before| before.stage);
    let up = scene.servers.get(&sid)?.paxos.as_ref()?.up.as_ref()?;
    match up.stage {
        now if before == Some(now) => None,
        Stage::Ready => {
            let all = scene.servers.values().filter_map(|frame| frame.paxos.as_ref());
            let all = all.filter(|process| process.acceptor).count() as u32;
            let quorum = Quorum { have: up.counted.len() as u32, need: up.need, all };
            Some(S::PaxosReady { quorum })
        }
        Stage::Refused => Some(S::PaxosPreempted),
        Stage::Idle | Stage::Preparing | Stage::Accepting | Stage::Waiting | Stage::Done => None,
    }
}
