//! Checks that data directories written by released versions (`tests/released`) still load.

use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use zablab_harness::{Ensemble, Standalone, copy_directory, finish, root, zablab};

const TIMEOUT: Duration = Duration::from_secs(60);

#[test]
fn ensemble_starts_on_data_from_released_versions() {
    ["2f6717f", "3e6f5fc", "c064ce7c", "39e97078"].into_iter().for_each(assert_data_opens);
}

#[test]
fn the_check_and_the_log_name_the_data_that_is_no_longer_used() {
    for (sample, expected) in [
        ("39e97078/server-2", &["discardedZxid shows", "up to 0x200000014", "(voters 1,2,3)"][..]),
        ("c064ce7c/server-1", &["currentEpoch has member lists"]),
        ("3e6f5fc/server-1", &["currentEpoch has member lists"]),
    ] {
        let server = Standalone::new("");
        let data = server.path("data");
        copy_directory(&folder(sample), &data.join("version-2")).expect("directory is writable");
        let check = finish(server.command("dump").arg("--check"), "", TIMEOUT);
        server.expect("start", 0);
        let log = fs::read_to_string(data.join("zablab.log")).expect("the log exists");
        for output in [check, log] {
            assert!(expected.iter().all(|part| output.contains(part)), "{sample}: {output}");
            assert!(!output.contains("does not need"), "{sample}: {output}");
        }
    }
}

/// Returns the directory of a sample in `tests/released`.
fn folder(sample: &str) -> PathBuf {
    root().join("tests/released").join(sample)
}

fn assert_data_opens(commit: &str) {
    let released = folder(commit);
    let lines = "extendedTypesEnabled=true\nsnapCount=40\npreAllocSize=1\n";
    let mut ensemble = Ensemble::stopped(3, lines);
    for id in ensemble.ids() {
        ensemble.configure(id, "");
        let data = ensemble.data_dir(id).join("version-2");
        copy_directory(&released.join(format!("server-{id}")), &data).expect("the sample exists");
    }
    ensemble.ids().for_each(|id| ensemble.spawn(id));
    let read = |file: &str| fs::read_to_string(released.join(file)).expect("file exists");
    let mut cli = Command::new(zablab());
    cli.args(["cli", "--json", "--wait-for-connection", "--server", &ensemble.all_hosts()]);
    let output = finish(&mut cli, &read("commands.txt"), TIMEOUT);
    let answers: Vec<&str> = output.lines().filter(|line| !line.contains("\"event\"")).collect();
    assert_eq!(answers, read("answers.jsonl").lines().collect::<Vec<_>>());
}
