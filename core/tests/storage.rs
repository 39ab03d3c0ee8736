//! Crash tests of the storage layer. For any sequence of writes and any crash point, recovery finds
//! everything that was synced and nothing that was never written (invariant Z17).
#![allow(clippy::unwrap_used, reason = "a panic is a test failure")]

mod disk;
mod server;

use disk::Crash;
use proptest::prelude::*;
use server::{Action, Server};

fn any_crash() -> impl Strategy<Value = Crash> {
    prop_oneof![Just(Crash::Process), Just(Crash::Power), Just(Crash::PowerAnyOrder)]
}

fn any_action() -> impl Strategy<Value = Action> {
    prop_oneof![
        8 => Just(Action::Append),
        4 => Just(Action::Sync),
        2 => Just(Action::Truncate),
        1 => Just(Action::Accept),
        2 => Just(Action::Adopt),
        1 => Just(Action::Install),
        2 => Just(Action::Snapshot),
        1 => Just(Action::Reload),
        1 => any_crash().prop_map(Action::Crash),
        3 => (0..30_usize, any_crash()).prop_map(|(ops, crash)| Action::CrashAfter(ops, crash)),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig {
        failure_persistence: None,
        ..ProptestConfig::with_cases(crate::sweep::cases(600) as u32)
    })]

    #[test]
    fn recovers_all_synced_data_and_only_written_data(
        acts in prop::collection::vec(any_action(), 1..60),
        preallocate in prop_oneof![Just(0_u64), Just(512), Just(8192)],
        seed: u64,
    ) {
        Server::new(preallocate, seed).run(&acts);
    }
}

/// A sequence with every kind of write, used to test a crash before each file operation.
const ALL_ACTIONS: [Action; 19] = [
    Action::Accept,
    Action::Append,
    Action::Adopt,
    Action::Append,
    Action::Sync,
    Action::Snapshot,
    Action::Append,
    Action::Append,
    Action::Sync,
    Action::Truncate,
    Action::Append,
    Action::Sync,
    Action::Accept,
    Action::Install,
    Action::Append,
    Action::Adopt,
    Action::Append,
    Action::Truncate,
    Action::Sync,
];

#[test]
fn recovers_from_crash_before_every_file_operation() {
    for seed in crate::sweep::seeds(12) {
        let mut whole = Server::new(512, seed);
        whole.run(&ALL_ACTIONS);
        assert!(whole.ops_run > 60, "{}", whole.ops_run);
        for crash in [Crash::Process, Crash::Power, Crash::PowerAnyOrder] {
            for ops in 0..whole.ops_run {
                let mut acts = vec![Action::CrashAfter(ops, crash)];
                acts.extend(ALL_ACTIONS);
                Server::new(512, seed).run(&acts);
            }
        }
    }
}
