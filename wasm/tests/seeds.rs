//! Checks that the simulator is deterministic. The page's tests compare the WebAssembly module with
//! the same hash, in Chromium.

use zablab_sim::script::{parse, trace_hash};

/// The script that is run once per seed.
const SCRIPT: &str = include_str!("common/seeds.zls");
/// The expected combined hash of all traces, in hexadecimal.
const EXPECTED: &str = include_str!("common/seeds.hash");
/// The number of seeds.
const SEEDS: u64 = 1000;

/// Returns the 64-bit FNV-1a hash of all trace hashes, in seed order.
fn combined_trace_hash() -> String {
    let script = parse(SCRIPT).expect("the script parses");
    let mut all = 0xcbf2_9ce4_8422_2325_u64;
    for seed in 0..SEEDS {
        let hash = trace_hash(&script, seed).unwrap_or_else(|error| panic!("seed {seed}: {error}"));
        for byte in hash.to_le_bytes() {
            all = (all ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3);
        }
    }
    format!("{all:016x}")
}

/// `REWRITE=1` regenerates `seeds.hash` instead.
#[test]
fn a_thousand_seeds_give_the_recorded_traces() {
    let hash = combined_trace_hash();
    if std::env::var_os("REWRITE").is_some() {
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/common/seeds.hash");
        std::fs::write(path, format!("{hash}\n")).expect("the file can be written");
        return;
    }
    assert_eq!(
        hash,
        EXPECTED.trim(),
        "trace hash changed; if this is intended, rerun with REWRITE=1"
    );
}
