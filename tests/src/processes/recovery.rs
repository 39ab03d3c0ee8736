//! Tests of damaged logs, restarts and operator mistakes, none of which may lose a write silently.

use std::fs;
use std::path::{Path, PathBuf};

use super::control::Standalone;
use super::ensemble::{STARTUP_TIMEOUT, signal};
use super::peers::trio::ThreeServerEnsemble;
use super::tools::{four_letter, mode, wait_for};

/// Returns the files in `data/version-2` whose names start with `prefix`, sorted by name.
fn files(data: &Path, prefix: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(data.join("version-2")).expect("data directory exists");
    let entries = entries.map(|entry| entry.expect("entry is readable"));
    let named = entries.filter(|entry| entry.file_name().to_string_lossy().starts_with(prefix));
    let mut paths: Vec<PathBuf> = named.map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

fn edit_newest_log(data: &Path, edit: impl FnOnce(&mut Vec<u8>)) {
    let log = files(data, "log.").pop().expect("a log exists");
    let mut bytes = fs::read(&log).expect("log is readable");
    edit(&mut bytes);
    fs::write(log, bytes).expect("log is writable");
}

/// Returns the zxid field of `durableZxid`.
fn durable_zxid(data: &Path) -> Option<u64> {
    let text = fs::read_to_string(data.join("version-2/durableZxid")).ok()?;
    u64::from_str_radix(text.split(' ').nth(1)?, 16).ok()
}

/// Starts a standalone server and creates ten znodes, in twelve transactions.
fn standalone_with_writes() -> (Standalone, PathBuf) {
    let server = Standalone::new("preAllocSize=64\n");
    server.expect("start", 0);
    server.cli(&format!("create -s /n- {}\n", "x".repeat(2000)).repeat(10));
    let data = server.folder.path().join("data");
    (server, data)
}

fn kill_once_marked(server: &Standalone, data: &Path) {
    let marked = wait_for(STARTUP_TIMEOUT, || durable_zxid(data).filter(|zxid| *zxid == 12));
    marked.expect("an idle server records the end of its log");
    let pid = fs::read_to_string(data.join("zookeeper_server.pid")).expect("pid file exists");
    signal("KILL", pid.trim().parse().expect("a pid"));
    let gone = || four_letter(server.port, "srvr").is_none().then_some(());
    wait_for(STARTUP_TIMEOUT, gone).expect("the server exits");
}

#[test]
fn damage_to_an_old_record_prevents_startup_after_a_stop_or_a_kill() {
    for is_killed in [false, true] {
        let (server, data) = standalone_with_writes();
        match is_killed {
            true => kill_once_marked(&server, &data),
            false => _ = server.expect("stop", 0),
        }
        edit_newest_log(&data, |log| log[1024..1536].fill(0));
        let contents = || files(&data, "").iter().map(fs::read).flat_map(Result::ok).collect();
        let before: Vec<Vec<u8>> = contents();
        server.expect("start", 1);
        assert!(contents() == before, "a refused start changes no file");
    }
}

#[test]
fn a_copy_of_a_running_server_may_have_a_log_that_is_older_than_its_mark() {
    let (server, data) = standalone_with_writes();
    kill_once_marked(&server, &data);
    edit_newest_log(&data, |log| log[10_000..].fill(0));
    server.expect("start", 1);
    let (mark, original) = (data.join("version-2/durableZxid"), data.join("original"));
    fs::rename(&mark, &original).and_then(|()| fs::copy(original, mark)).expect("copy failed");
    server.expect("start", 0);
    assert_eq!(server.cli("ls /\n").matches("n-0").count(), 4);
    assert_eq!(files(&data, "replaced.").len(), 1, "the partial record is kept");
}

#[test]
fn transactions_before_a_restart_count_toward_snap_count() {
    let server = Standalone::new("snapCount=20\npreAllocSize=64\n");
    for _ in 0..4 {
        server.expect("start", 0);
        server.cli(&"create -s /n-\n".repeat(5));
        server.expect("stop", 0);
    }
    let snapshots = files(&server.folder.path().join("data"), "snapshot.");
    assert!(snapshots.len() > 1, "{snapshots:?}");
}

#[test]
fn a_server_that_discarded_records_waits_for_the_server_that_has_them() {
    let mut ensemble = ThreeServerEnsemble::new();
    ensemble.start("");
    ensemble.kill(1);
    let mark = ensemble.home(2).join("version-2/durableZxid");
    let early_mark = fs::read(&mark).expect("the mark exists");
    ensemble.write(3, 20);
    ensemble.kill(2);
    ensemble.kill(3);
    // The server crashed before it updated its mark, and its disk has lost a sector.
    fs::write(mark, early_mark).expect("the mark is writable");
    edit_newest_log(&ensemble.home(2), |log| log[1024..1536].fill(0));
    ensemble.spawn(1, "");
    ensemble.spawn(2, "");
    ensemble.wait_for_line(2, "discarded");
    let early_leader = wait_for(STARTUP_TIMEOUT / 45, || mode(ensemble.ports(1)[0]));
    assert_eq!(early_leader, None);
    ensemble.serve(3, "");
    ensemble.assert_all_replicated();
}

#[test]
fn the_majority_keeps_its_writes_while_one_server_lists_only_itself() {
    let mut ensemble = ThreeServerEnsemble::new();
    ensemble.start("");
    ensemble.list_only_itself(1);
    ensemble.serve(1, "standaloneEnabled=false\n");
    ensemble.write(2, 1);
    ensemble.serve(2, "");
    ensemble.kill(1);
    ensemble.leader();
    ensemble.assert_all_replicated();
}
