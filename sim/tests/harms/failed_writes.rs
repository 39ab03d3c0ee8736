//! Compares the harms of a run with its clients' requests and their results.

use zablab_core::wire::client::ErrorCode;
use zablab_sim::frames::EndingFrame;
use zablab_sim::simulation::client::Call;
use zablab_sim::simulation::ids::Host;
use zablab_sim::why;

use super::random_script;
use crate::support::play_any;

const RANDOM_RUNS: u64 = 200;
const KINDS: [&str; 3] = ["write-failed", "applied-despite-error", "applied-twice"];

fn code_of(call: &Call) -> Option<i32> {
    Some(call.returned.as_ref()?.1.code())
}

/// Returns the time at which a write of the script has failed. Recipes handle their own errors.
fn failure_time(call: &Call) -> Option<u64> {
    let errors = [ErrorCode::ConnectionLoss, ErrorCode::SessionExpired].map(ErrorCode::to_wire);
    let is_scripted = call.request.path().is_some_and(|path| **path == *"/a");
    if !is_scripted || !call.request.op().is_write() || !errors.contains(&code_of(call)?) {
        return None;
    }
    Some(call.returned.as_ref()?.0.0)
}

/// Returns true if the next write to the znode that succeeds is the same request.
fn is_repeated(call: &Call, later: &[Call], failed_at: u64) -> bool {
    let mut successes = later.iter().filter(|it| {
        it.request.op().is_write()
            && it.request.path() == call.request.path()
            && code_of(it) == Some(0)
    });
    successes.next().is_some_and(|it| it.request == call.request && it.called.0 >= failed_at)
}

fn is_about_write_of(harm: &EndingFrame, client: Host) -> bool {
    KINDS.contains(&harm.kind) && harm.harm.host == Some(client)
}

#[test]
fn every_write_that_fails_is_a_harm_until_its_client_repeats_it() {
    let mut failures = 0;
    for seed in crate::sweep::few_seeds(RANDOM_RUNS) {
        let (_, text) = random_script(seed);
        let played = play_any(&text);
        let world = played.timeline.world();
        let harms = why::harms_of(world);

        for (id, client) in world.clients() {
            let own = harms.iter().filter(|it| is_about_write_of(it, Host::Client(id)));
            let listed: Vec<u64> = own.map(|it| it.from_us.0).collect();
            let calls = client.history();
            for (index, call) in calls.iter().enumerate() {
                let Some(at) = failure_time(call) else { continue };
                if !is_repeated(call, &calls[index + 1..], at) {
                    assert!(listed.contains(&at), "seed {seed} lacks {call:?}\n{text}");
                    failures += 1;
                }
            }
            for at in listed {
                let ends_then = |call: &Call| call.returned.as_ref().is_some_and(|it| it.0.0 == at);
                let has_error = calls.iter().any(|it| ends_then(it) && code_of(it) != Some(0));
                assert!(has_error, "seed {seed}: no call of {id:?} failed at {at} µs\n{text}");
            }
        }
    }
    assert!(failures > 0 || crate::sweep::is_short(), "no write has failed");
}
