//! Tests of damaged logs, restarts and operator mistakes, none of which may lose a write silently.

use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use zablab_core::storage::mark::HistoryMark;
use zablab_core::types::{Epoch, Zxid};
use zablab_harness::{
    STARTUP_TIMEOUT, Standalone, capture, contents, data_files, four_letter, signal, wait_until,
};

use crate::peers::three_servers;

fn edit_newest_log(data: &Path, edit: impl FnOnce(&mut Vec<u8>)) {
    let log = data_files(data, "log.").pop().expect("a log exists");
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
    let server = Standalone::started("preAllocSize=64\n");
    server.cli(&format!("create -s /n- {}\n", "x".repeat(2000)).repeat(10));
    let data = server.path("data");
    (server, data)
}

fn kill_once_marked(server: &Standalone, data: &Path) {
    // The server finishes an update by setting the modification time.
    let is_finished =
        |it: fs::Metadata| (it.mtime(), it.mtime_nsec()) > (it.ctime(), it.ctime_nsec());
    let is_marked = || {
        durable_zxid(data) == Some(12)
            && fs::metadata(data.join("version-2/durableZxid")).is_ok_and(is_finished)
    };
    assert!(wait_until(STARTUP_TIMEOUT, is_marked), "an idle server records the end of its log");
    let pid = fs::read_to_string(data.join("zookeeper_server.pid")).expect("pid file exists");
    signal("KILL", pid.trim().parse().expect("a pid"));
    let gone = || four_letter(server.port, "srvr").is_none();
    assert!(wait_until(STARTUP_TIMEOUT, gone), "the server exits");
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
        let before = contents(&data.join("version-2"));
        server.expect("start", 1);
        assert!(contents(&data.join("version-2")) == before, "a refused start changes no file");
    }
}

#[test]
fn a_wrong_checksum_prevents_startup_with_an_outdated_mark() {
    let (server, data) = standalone_with_writes();
    server.expect("stop", 0);
    // ZooKeeper leaves the mark as it was when Zablab last ran.
    let outdated = HistoryMark::new(Epoch(0), Zxid::ZERO).encode(None);
    fs::write(data.join("version-2/durableZxid"), outdated).expect("the mark is writable");
    edit_newest_log(&data, |log| log[1024..1536].fill(0));
    server.expect("start", 1);
    assert_eq!(data_files(&data, "replaced."), [] as [PathBuf; 0]);
}

#[test]
fn a_backup_whose_log_is_older_than_its_mark_starts_however_it_is_restored() {
    for restore in [
        "cp -r backup/version-2 data",
        "cp -a backup/version-2 data",
        "tar -cf - -C backup version-2 | tar -xf - -C data",
        "rm -r data/version-2 && cp -a backup/version-2 data",
        "mv backup/version-2/* data/version-2",
    ] {
        let (server, data) = standalone_with_writes();
        let shell = |script| {
            let mut shell = Command::new("sh");
            let status = shell.args(["-c", script]).current_dir(server.folder.path()).status();
            assert!(status.is_ok_and(|status| status.success()), "{script}");
        };
        kill_once_marked(&server, &data);
        edit_newest_log(&data, |log| log[10_000..].fill(0));
        shell("cp -a data backup");
        server.expect("start", 1);
        shell(restore);
        server.expect("start", 0);
        assert_eq!(server.cli("ls /\n").matches("n-0").count(), 4, "{restore}");
        assert_eq!(data_files(&data, "replaced.").len(), 1, "the partial record is kept");
    }
}

#[test]
fn a_restored_log_that_ends_before_the_mark_is_refused_with_a_remedy() {
    let (server, data) = standalone_with_writes();
    server.expect("stop", 0);
    edit_newest_log(&data, |log| log[10_000..].fill(0));
    let message = capture(&mut server.command("serve")).stderr;
    assert!(message.contains("remove durableZxid"), "{message}");
    fs::remove_file(data.join("version-2/durableZxid")).expect("the mark exists");
    server.expect("start", 0);
}

#[test]
fn transactions_before_a_restart_count_toward_snap_count() {
    let server = Standalone::new("snapCount=20\npreAllocSize=64\n");
    for _ in 0..4 {
        server.expect("start", 0);
        server.cli(&"create -s /n-\n".repeat(5));
        server.expect("stop", 0);
    }
    let snapshots = data_files(&server.path("data"), "snapshot.");
    assert!(snapshots.len() > 1, "{snapshots:?}");
}

#[test]
fn a_server_with_a_hole_beyond_its_mark_is_synchronized_by_the_leader() {
    let mut ensemble = three_servers();
    ensemble.start_in_order("");
    ensemble.crash(1);
    let mark = ensemble.data_dir(2).join("version-2/durableZxid");
    let early_mark = fs::read(&mark).expect("the mark exists");
    ensemble.write(3, 20);
    ensemble.crash(2);
    ensemble.crash(3);
    // The server crashed before it updated its mark, and its disk has lost two sectors.
    fs::write(mark, early_mark).expect("the mark is writable");
    edit_newest_log(&ensemble.data_dir(2), |log| log[1024..2048].fill(0));
    ensemble.spawn_with(3, "");
    ensemble.serve_with(2, "");
    ensemble.wait_for_line(2, "complete records");
    ensemble.serve_with(1, "");
    ensemble.assert_all_replicated();
}

#[test]
fn the_majority_keeps_its_writes_while_one_server_lists_only_itself() {
    let mut ensemble = three_servers();
    ensemble.start_in_order("");
    ensemble.crash(1);
    ensemble.configure_members(1, &[1], "standaloneEnabled=false\n");
    ensemble.serve(1);
    ensemble.write(2, 1);

    // Server 1 can stall the election for as long as it runs (decision 10). The test therefore
    // stops it as soon as server 2 has received its vote.
    ensemble.spawn_with(2, "");
    ensemble.wait_for_line(2, "notification from server 1 (LEADING");
    ensemble.crash(1);
    ensemble.wait_until_all_serve();
    assert!(!ensemble.log(2).contains("the leader is server 1"), "{}", ensemble.log(2));
    ensemble.assert_all_replicated();
}
