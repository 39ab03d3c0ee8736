//! Narrates the stage changes of a manually driven Paxos proposer. The core emits no event for
//! them, because the proposer waits for the next command.

use zablab_core::paxos::Stage;
use zablab_core::types::ServerId;

use super::EventNarration;
use crate::ids::Host;
use crate::lab::frames::narration_item::{NarrationArg, NarrationItem};
use crate::lab::frames::step_context::StepContext;

/// Narrates that a proposer has a majority of promises, or was preempted by a higher ballot.
pub(super) fn narrate_stage_change(scene: &StepContext<'_>, sid: ServerId) -> EventNarration {
    let before = scene.before.get(&sid).and_then(|before| before.stage);
    let process = scene.servers.get(&sid).and_then(|frame| frame.paxos.as_ref());
    let Some(up) = process.and_then(|process| process.up.as_ref()) else {
        return EventNarration::Omitted;
    };
    match up.stage {
        now if before == Some(now) => EventNarration::Omitted,
        Stage::Ready => {
            let all = scene.servers.values().filter_map(|frame| frame.paxos.as_ref());
            let all = all.filter(|process| process.acceptor).count();
            let number = |count| NarrationArg::Number(u32::try_from(count).unwrap_or(u32::MAX));
            let item = NarrationItem::new("paxos.ready", Host::Server(sid));
            let item = item.with("have", number(up.counted.len()));
            item.with("need", NarrationArg::Number(up.need)).with("all", number(all)).into()
        }
        Stage::Refused => NarrationItem::new("paxos.refused", Host::Server(sid)).into(),
        Stage::Idle | Stage::Preparing | Stage::Accepting | Stage::Waiting | Stage::Done => {
            EventNarration::Omitted
        }
    }
}
