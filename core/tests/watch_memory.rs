//! A million watches on a thousand connections cost at most 200 bytes each.
//!
//! This test has its own binary because it measures the memory use of the process.
#![cfg(target_os = "linux")]

use zablab_core::tree::{Watch, WatchTable};
use zablab_core::types::{ConnId, Path};

const CONNECTIONS: u64 = 1000;
const WATCHES: u64 = 1_000_000;
const BYTES_MAX: u64 = 200;

/// Returns the resident set size of this process in bytes.
fn resident_bytes() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").expect("procfs is readable");
    let line = status.lines().find(|line| line.starts_with("VmRSS:")).expect("VmRSS line");
    let kib: u64 = line.split_whitespace().nth(1).expect("value").parse().expect("size in KiB");
    kib * 1024
}

/// Adds the watches, each with a separately allocated path. Returns the bytes used per watch, and
/// the table.
fn add_watches(path: impl Fn(u64) -> String) -> (u64, WatchTable) {
    let before = resident_bytes();
    let mut table = WatchTable::default();
    for at in 0..WATCHES {
        let path = Path::from(path(at));
        let watch = if at % 2 == 0 { Watch::Data(path) } else { Watch::Child(path) };
        table.add(watch, ConnId(at % CONNECTIONS));
    }
    let cost = resident_bytes().saturating_sub(before) / WATCHES;
    assert_eq!((table.count(), table.count_of(ConnId(7))), (WATCHES, WATCHES / CONNECTIONS));
    (cost, table)
}

#[test]
fn million_watches_fit_memory_budget() {
    let (apart, first) = add_watches(|at| format!("/services/orders/instance-{at:07}"));
    println!("{apart} bytes per watch with distinct paths");
    assert!(apart <= BYTES_MAX, "{apart}");
    // Keep the first table alive so that the second one cannot reuse its memory.
    let (shared, _second) = add_watches(|at| format!("/services/instance-{:07}", at / CONNECTIONS));
    println!("{shared} bytes per watch with shared paths");
    assert!(shared <= BYTES_MAX, "{shared}");
    drop(first);
}
