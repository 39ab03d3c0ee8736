//! Finds the `given` lines that describe the state of one server.

use zablab_core::types::ServerId;

use crate::script::initial_state::resolve_servers;
use crate::script::syntax::ast::{Command, Given, Script};
use crate::simulation::sim_config::SimConfig;

/// Iterates over the lines about the disk of `sid`, from the last to the first, with their numbers.
pub(super) fn lines_about<'a>(
    script: &'a Script,
    config: &'a SimConfig,
    sid: ServerId,
) -> impl Iterator<Item = (u32, &'a Given)> {
    script.lines.iter().rev().filter_map(move |line| {
        let Command::Given(given) = &line.command else { return None };
        let (Given::Promised(at, _)
        | Given::Accepted(at, _)
        | Given::Log { at, .. }
        | Given::CurrentEpoch(at, _)) = given
        else {
            return None;
        };
        resolve_servers(at, &config.servers).contains(&sid).then_some((line.number, given))
    })
}
