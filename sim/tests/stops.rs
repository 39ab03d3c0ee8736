//! Checks that no learner of a fuzzed run stops for its leader's history.
//!
//! The fuzzer itself lets a server with a damaged or full disk stop for any reason. Its schedules
//! lose no commit, so this reason is always wrong. `ZABLAB_RUNS` sets the number of schedules,
//! and `ZABLAB_SEED` the first seed.

use zablab_core::config::Defaults;
use zablab_core::injected_bugs::Bugs;
use zablab_core::reason::Reason;
use zablab_sim::fuzz::{self, FaultSet, FuzzParams, WIPE_VOTER};
use zablab_sim::simulation::trace::EventKind;

fn number(value: Result<String, std::env::VarError>, default: u64) -> u64 {
    value.map_or(default, |text| text.parse().expect("the variable is a number"))
}

#[test]
fn no_fuzzed_server_takes_its_leaders_history_for_a_foreign_one() {
    let first = number(std::env::var("ZABLAB_SEED"), 1);
    let runs = number(std::env::var("ZABLAB_RUNS"), 40);
    let faults = FaultSet::EVERYTHING.with(WIPE_VOTER);

    let mut problems = Vec::new();
    for seed in first..first + runs {
        let servers = [3, 3, 3, 3, 3, 3, 4, 5][seed as usize % 8];
        let defaults = Defaults::Zablab;
        let run = fuzz::run(FuzzParams { servers, seed, bugs: Bugs::NONE, faults, defaults });
        problems.extend(run.failure.map(|it| format!("{servers} servers, seed {seed}: {it}")));

        let mut world = run.schedule.world().without_committed_tree();
        for event in run.schedule.steps.iter().flat_map(|step| world.execute(step)) {
            if let EventKind::Stopped { why, .. } = event.what
                && why.reason == Some(Reason::Diverged)
            {
                problems.push(format!("{servers} servers, seed {seed}: {why}"));
                break;
            }
        }
    }
    assert_eq!(problems, [""; 0]);
}
