//! Startup on a nearly full disk, which is a `tmpfs` in a mount namespace. Without permission to
//! create one, these tests do nothing.

use std::fs;
use std::process::{Command, Stdio};

use zablab_core::storage::mark::HistoryMark;
use zablab_core::types::{Epoch, Zxid};
use zablab_harness::{STARTUP_TIMEOUT, Standalone, finish, zablab};

/// Moves the data to a small disk, and defines `leave KB`, which fills all but that much of it.
const PRELUDE: &str = r#"set -e
    mv data saved; mkdir data; mount -t tmpfs -o size=16m tmpfs data; cp -a saved/* data
    zablab() { "$ZABLAB" "$@"; }
    leave() {
        rm -f data/filler
        head -c $(( ($(stat -f -c '%a * %S' data)) - $1 * 1000 )) /dev/zero > data/filler
    }
    serves() {
        zablab start zoo.cfg
        test "$(zablab cli --server "$SERVER" ls / | grep -o n-0 | wc -l)" = "$1"
        zablab stop zoo.cfg
    }
    trap 'zablab stop zoo.cfg > /dev/null 2>&1 || true' EXIT
"#;

/// Returns a stopped server whose log holds `count` znodes of `size` bytes.
fn server_with_log(count: usize, size: usize) -> Standalone {
    let server = Standalone::started("preAllocSize=64\n");
    server.cli(&format!("create -s /n- {}\n", "x".repeat(size)).repeat(count));
    server.expect("stop", 0);
    server
}

/// Sets `durableZxid` back to `zxid`, as after a crash.
fn set_mark(server: &Standalone, zxid: u64) {
    let mark = HistoryMark::new(Epoch(0), Zxid(zxid)).encode(None);
    fs::write(server.path("data/version-2/durableZxid"), mark).expect("write failed");
}

/// Runs `script` after [`PRELUDE`], and returns its output.
fn on_small_disk(server: &Standalone, script: &str) -> Option<String> {
    let unshare = || {
        let mut unshare = Command::new("unshare");
        unshare.args(["--mount", "--map-root-user"]).current_dir(server.folder.path());
        unshare
    };
    let probe =
        unshare().args(["mount", "-t", "tmpfs", "tmpfs", "data"]).stderr(Stdio::null()).status();
    if !probe.is_ok_and(|status| status.success()) {
        eprintln!("skipped: cannot create a mount namespace");
        return None;
    }
    let mut shell = unshare();
    shell.args(["sh", "-c", &format!("{PRELUDE}{script}")]);
    shell.env("ZABLAB", zablab()).env("SERVER", format!("127.0.0.1:{}", server.port));
    Some(finish(&mut shell, "", STARTUP_TIMEOUT))
}

#[test]
fn startup_needs_room_only_for_the_records_beyond_the_mark() {
    let server = server_with_log(40, 100_000);
    set_mark(&server, 39);
    on_small_disk(
        &server,
        "leave 400; zablab dump zoo.cfg --check; serves 40
         cmp saved/version-2/log.1 data/version-2/log.1
         test \"$(echo $(ls data/version-2))\" = 'durableZxid log.1 log.2b snapshot.0'",
    );
}

#[test]
fn without_a_mark_startup_needs_room_only_for_one_batch() {
    let server = Standalone::started("preAllocSize=64\n");
    server.cli(&format!("create -s /n- {}\n", "x".repeat(100_000)).repeat(30));
    server.cli(&"set /n-0000000000 x\n".repeat(1000));
    server.expect("stop", 0);
    on_small_disk(&server, "rm data/version-2/durableZxid; leave 400; serves 30");
}

#[test]
fn a_linked_backup_survives_a_start_without_room_for_a_copy() {
    let server = server_with_log(40, 100_000);
    set_mark(&server, 39);
    on_small_disk(
        &server,
        "cp -al data/version-2 data/backup; leave 400; serves 40
         diff -r saved/version-2 data/backup",
    );
}

#[test]
fn the_check_and_the_refusal_give_an_amount_that_suffices() {
    let server = server_with_log(40, 100_000);
    set_mark(&server, 21);
    let script = "leave 1000
        zablab dump zoo.cfg --check || echo check: $?
        timeout 30 \"$ZABLAB\" serve zoo.cfg || echo serve: $?
        diff -r saved/version-2 data/version-2
        leave 2100; zablab dump zoo.cfg --check; serves 40";
    let Some(output) = on_small_disk(&server, script) else { return };
    for part in ["needs 2.1 MB of free space", "which has 999 kB free", "zablab purge", ": 3\n"] {
        assert_eq!(output.matches(part).count(), 2, "{part} in\n{output}");
    }
}

#[test]
fn startup_first_frees_the_space_of_unfinished_and_purged_files() {
    let server = server_with_log(40, 100_000);
    set_mark(&server, 31);
    on_small_disk(
        &server,
        "for name in tmp.log tmp.snapshot.20 replaced.1.log.1 replaced.2.log.1 replaced.3.log.1; do
             head -c 400000 /dev/zero > data/version-2/$name
         done
         echo autopurge.purgeInterval=1 >> zoo.cfg; leave 100; serves 40",
    );
}
