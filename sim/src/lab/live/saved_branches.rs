//! Saves the simulated branches and the cursor of a recorded run, and restores them.
//!
//! They are stored as a `.zlab` file in a record at the end of the `.zrec` file. Its first branch
//! stands for the recorded steps of the window.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use zablab_core::recording::{Content, ENSEMBLE, EndReason, Record};

use crate::formats::zlab::file::{decode, encode};
use crate::formats::zlab::run::RecordedRun;
use crate::lab::interactive_run::InteractiveRun;
use crate::lab::messages::Problem;
use crate::lab::{export, restore, run_error};
use crate::runs::rerun::has_affected_branches;
use crate::script::syntax::ast::Given;
use crate::simulation::timeline::BranchId;

/// Precedes the big-endian number of steps before the window, unless that is 0. The last byte is
/// a version.
const WINDOW_HEADER: &[u8] = b"ZWIN\x01";

/// Returns the records to append to the recording, in base64.
pub(in crate::lab) fn save(run: &InteractiveRun) -> Result<String, Problem> {
    if !run.timeline.origin().is_recorded() {
        return Err(run_error("cannot save a recording: this run is simulated"));
    }
    let mut branches = match run.timeline.origin().steps() {
        0 => Vec::new(),
        from => [WINDOW_HEADER, &from.to_be_bytes()].concat(),
    };
    branches.extend(encode(&export::all_branches(run)?)?);
    let end = Content::End { reason: EndReason::Saved, detail: String::new() };
    let mut bytes = Vec::new();
    for content in [end, Content::Branches(branches.into())] {
        Record { server: ENSEMBLE, time_us: 0, content }.encode(&mut bytes);
    }
    Ok(STANDARD.encode(bytes))
}

/// The content of a `Branches` record.
#[derive(Debug)]
pub(super) struct SavedBranches {
    /// The number of recorded steps before the window.
    from: u64,
    file: RecordedRun,
}

impl SavedBranches {
    /// Returns `None` if the record has neither a simulated branch nor a cursor.
    pub(super) fn decode(bytes: &[u8]) -> Result<Option<SavedBranches>, Problem> {
        let prefix = bytes.strip_prefix(WINDOW_HEADER).and_then(<[u8]>::split_first_chunk);
        let (from, rest) =
            prefix.map_or((0, bytes), |(from, rest)| (u64::from_be_bytes(*from), rest));
        let file = decode(rest)?;
        let is_empty = file.branches.len() == 1 && file.cursor.position == 0;
        Ok(if is_empty { None } else { Some(SavedBranches { from, file }) })
    }

    /// Returns the first and last recorded step that the lab kept.
    pub(super) fn window(&self) -> (u64, u64) {
        let length = self.file.branches.first().map_or(0, |recorded| recorded.units());
        (self.from, self.from.saturating_add(length))
    }

    /// Adds the branches to a run that has only its recorded steps, and moves to the cursor.
    /// Returns false if they differ from the saved ones because the protocol has changed.
    pub(super) fn restore(&self, run: &mut InteractiveRun) -> Result<bool, Problem> {
        let file = &self.file;
        let length = run.timeline.len(BranchId::ROOT);
        if file.branches.first().is_none_or(|recorded| recorded.units() > length as u64) {
            return Err(run_error("they need more steps than the recording has"));
        }
        for given in &file.given {
            if let Given::Clients(names) = given {
                run.add_clients(names.iter().cloned());
            }
        }
        restore::replay_branches(run, file, vec![(0..=length).collect()])?;
        match run.hash().agrees_with(file.hash) {
            true => Ok(true),
            false if has_affected_branches(file, &run.timeline) => Ok(false),
            false => Err(run_error("they do not replay as they were saved")),
        }
    }
}
