//! Saves the simulated branches and the cursor of a recorded run, and restores them.
//!
//! They are stored as a `.zlab` file in a record at the end of the `.zrec` file. Its first branch
//! stands for the recorded steps.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use zablab_core::recording::{Content, ENSEMBLE, EndReason, Record};

use crate::formats::zlab;
use crate::lab::interactive_run::InteractiveRun;
use crate::lab::messages::Problem;
use crate::lab::{export, restore, run_error};
use crate::script::ast::Given;
use crate::timeline::BranchId;

/// Returns the records to append to the recording, in base64.
pub(in crate::lab) fn save(run: &InteractiveRun) -> Result<String, Problem> {
    if !run.timeline.origin().is_recorded() {
        return Err(run_error("cannot save a recording: this run is simulated"));
    }
    let branches = zlab::encode(&export::all_branches(run)?)?;
    let end = Content::End { reason: EndReason::Saved, detail: String::new() };
    let mut bytes = Vec::new();
    for content in [end, Content::Branches(branches.into())] {
        Record { server: ENSEMBLE, time_us: 0, content }.encode(&mut bytes);
    }
    Ok(STANDARD.encode(bytes))
}

/// Adds the saved branches to a run that has only its recorded steps, and moves to the cursor.
pub(super) fn restore(run: &mut InteractiveRun, saved: &[u8]) -> Result<(), Problem> {
    let file = zlab::decode(saved)?;
    let length = run.timeline.len(BranchId::ROOT);
    if file.branches.first().is_none_or(|recorded| recorded.units() > length as u64) {
        return Err(run_error("they need more steps than the recording has"));
    }
    for given in &file.given {
        if let Given::Clients(names) = given {
            run.add_clients(names.iter().cloned());
        }
    }
    restore::replay_branches(run, &file, vec![(0..=length).collect()])?;
    match run.hash().agrees_with(file.hash) {
        true => Ok(()),
        false => Err(run_error("they do not replay as they were saved")),
    }
}
