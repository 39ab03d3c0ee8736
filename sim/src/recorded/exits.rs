//! Finds the exits that the recording reports after their effects.
//!
//! The peers of a killed server usually see its connections close before its parent process records
//! the exit. The replay looks ahead, so that the crash is shown before its consequences.

use std::collections::VecDeque;

use zablab_core::process::Input;
use zablab_core::recording::{Content, ExitCause, Record, RecordedInput};
use zablab_core::types::ServerId;

use crate::simulation::world::World;

/// The maximum number of records that are searched for an exit.
const RECORDS_MAX: usize = 256;
/// The maximum time in µs that is searched for an exit.
const DELAY_MAX_US: u64 = 500_000;

/// What must happen before the first of the queued records.
#[derive(Debug)]
pub(super) enum Prelude {
    Nothing,
    /// This server has already exited.
    Exit(ServerId, ExitCause),
    /// The answer depends on later records.
    Unknown,
}

/// Examines the first record. The result depends only on the records, never on how many of them
/// have arrived, unless it is [`Prelude::Unknown`].
pub(super) fn prelude(world: &World, records: &VecDeque<Record>, is_complete: bool) -> Prelude {
    let Some(Record { server, time_us, content: Content::Batch(batch) }) = records.front() else {
        return Prelude::Nothing;
    };

    let mut suspects = Vec::new();
    for input in &batch.inputs {
        if let RecordedInput::Input(Input::ConnDown { conn }) = input
            && let Some(peer) = world.connected_peer(*server, *conn)
            && !suspects.contains(&peer)
        {
            suspects.push(peer);
        }
    }

    for (index, later) in records.iter().enumerate().skip(1) {
        let is_late = index > RECORDS_MAX || later.time_us.saturating_sub(*time_us) > DELAY_MAX_US;
        if suspects.is_empty() || is_late {
            return Prelude::Nothing;
        }
        match later.content {
            Content::End { .. } => return Prelude::Nothing,
            _ if !suspects.contains(&later.server) => {}
            Content::Exit { pid, cause } if world.pid(later.server) == Some(pid) => {
                return Prelude::Exit(later.server, cause);
            }
            Content::Batch(_) | Content::Dial { .. } | Content::Start(_) => {
                suspects.retain(|peer| *peer != later.server);
            }
            _ => {}
        }
    }

    if suspects.is_empty() || is_complete { Prelude::Nothing } else { Prelude::Unknown }
}
