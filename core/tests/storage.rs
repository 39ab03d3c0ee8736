//! Crash tests of the storage layer. For any sequence of writes and any crash point, recovery finds
//! everything that was synced and nothing that was never written (invariant Z17).
#![allow(clippy::unwrap_used, reason = "a panic is a test failure")]

#[path = "storage/disk.rs"]
mod disk;
#[path = "storage/server.rs"]
mod server;

use bytes::Bytes;
use disk::Crash;
use proptest::prelude::*;
use server::{Act, Server};
use zablab_core::prng::Prng;
use zablab_core::storage::part_of;
use zablab_core::storage::txnlog::{Scan, ScanError, encode_header, encode_record};

fn any_crash() -> impl Strategy<Value = Crash> {
    prop_oneof![Just(Crash::Process), Just(Crash::Power), Just(Crash::PowerAnyOrder)]
}

fn any_act() -> impl Strategy<Value = Act> {
    prop_oneof![
        8 => Just(Act::Append),
        4 => Just(Act::Sync),
        2 => Just(Act::Truncate),
        1 => Just(Act::Accept),
        2 => Just(Act::Adopt),
        1 => Just(Act::Install),
        2 => Just(Act::Snapshot),
        1 => Just(Act::Reload),
        1 => any_crash().prop_map(Act::Crash),
        3 => (0..30_usize, any_crash()).prop_map(|(ops, crash)| Act::CrashAfter(ops, crash)),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig {
        failure_persistence: None,
        ..ProptestConfig::with_cases(600)
    })]

    #[test]
    fn recovers_all_synced_data_and_only_written_data(
        acts in prop::collection::vec(any_act(), 1..60),
        preallocate in prop_oneof![Just(0_u64), Just(512), Just(8192)],
        seed: u64,
    ) {
        Server::new(preallocate, seed).run(&acts);
    }
}

/// A sequence with every kind of write, used to test a crash before each file operation.
const EVERYTHING: [Act; 19] = [
    Act::Accept,
    Act::Append,
    Act::Adopt,
    Act::Append,
    Act::Sync,
    Act::Snapshot,
    Act::Append,
    Act::Append,
    Act::Sync,
    Act::Truncate,
    Act::Append,
    Act::Sync,
    Act::Accept,
    Act::Install,
    Act::Append,
    Act::Adopt,
    Act::Append,
    Act::Truncate,
    Act::Sync,
];

#[test]
fn recovers_from_crash_before_every_file_operation() {
    for seed in 0..12 {
        let mut whole = Server::new(512, seed);
        whole.run(&EVERYTHING);
        assert!(whole.ops_run > 60, "{}", whole.ops_run);
        for crash in [Crash::Process, Crash::Power, Crash::PowerAnyOrder] {
            for ops in 0..whole.ops_run {
                let mut acts = vec![Act::CrashAfter(ops, crash)];
                acts.extend(EVERYTHING);
                Server::new(512, seed).run(&acts);
            }
        }
    }
}

/// A lost sector of random data can change Adler-32 exactly as one corrupt byte does. Recovery
/// must refuse only then, and truncate the unsynced record in every other case.
#[test]
fn lost_sector_is_refused_only_if_one_corrupt_byte_explains_it() {
    let mut prng = Prng::new(1);
    let mut txn: Vec<u8> = (0..5000).map(|_| prng.next_u64() as u8).collect();
    let mut refused = 0;
    for _ in 0..1000 {
        txn[400..1100].fill_with(|| prng.next_u64() as u8);
        let mut log = [encode_header(), encode_record(&txn)].concat();
        log[512..1024].fill(0);
        let log = Bytes::from(log);
        let mut scan = Scan::open(|at, len| Ok(part_of(&log, at, len))).unwrap().unwrap();
        let Err(ScanError::Corrupt(corrupt)) = scan.next_record() else { panic!("not noticed") };
        if scan.unsynced_tail(corrupt).unwrap().is_none() {
            assert!(server::one_byte_repairs(&log[corrupt.offset as usize..]));
            refused += 1;
        }
    }
    assert!((1..20).contains(&refused), "{refused} of 1,000 logs were refused");
}
