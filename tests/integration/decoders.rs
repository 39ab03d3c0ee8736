//! Runs every decoder on arbitrary bytes and on corrupted recordings.

use std::fs;
use std::path::{Path, PathBuf};

use proptest::prelude::*;
use zablab_tests::decoders::ALL;

/// The length of the prefix used from each recording. The interesting fields come first.
const RECORDED_MAX: usize = 4096;

/// Returns the first bytes of every file under `vectors/`, and of the `.zrec` files.
fn recordings() -> Vec<Vec<u8>> {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut folders = vec![tests.join("vectors"), tests.join("../sim/tests/recordings")];
    let mut found = Vec::new();
    while let Some(folder) = folders.pop() {
        let entries = fs::read_dir(&folder).expect("vectors directory is readable");
        let mut paths: Vec<PathBuf> =
            entries.map(|entry| entry.expect("entry is readable").path()).collect();
        paths.sort();
        for path in paths {
            if path.is_dir() {
                folders.push(path);
            } else {
                let mut bytes = fs::read(&path).expect("file is readable");
                bytes.truncate(RECORDED_MAX);
                found.push(bytes);
            }
        }
    }
    found
}

fn feed_all(bytes: &[u8]) {
    for (_, decode) in ALL {
        decode(bytes);
    }
}

#[test]
fn recordings_do_not_panic() {
    let recordings = recordings();
    assert!(recordings.len() > 20, "too few test vectors found");
    for bytes in recordings {
        feed_all(&bytes);
    }
}

proptest! {
    #[test]
    fn arbitrary_bytes_do_not_panic(bytes in proptest::collection::vec(any::<u8>(), 0..200)) {
        feed_all(&bytes);
    }

    /// Small byte values are more likely to form valid lengths and type codes.
    #[test]
    fn small_byte_values_do_not_panic(bytes in proptest::collection::vec(0_u8..16, 0..200)) {
        feed_all(&bytes);
    }
}

#[test]
fn corrupted_recordings_do_not_panic() {
    let recordings = recordings();
    let mut prng = zablab_core::prng::Prng::new(1);
    for _ in 0..zablab_tests::sweep::cases(3000) {
        let mut bytes = recordings[prng.below(recordings.len() as u64) as usize].clone();
        for _ in 0..1 + prng.below(4) {
            if bytes.is_empty() {
                break;
            }
            let at = prng.below(bytes.len() as u64) as usize;
            match prng.below(3) {
                0 => bytes[at] ^= 1 << prng.below(8),
                1 => bytes[at] = [0, 1, 0x7f, 0x80, 0xff][prng.below(5) as usize],
                _ => bytes.truncate(at),
            }
        }
        feed_all(&bytes);
    }
}
