//! Stalled and limited file systems, simulated with `strace`. Without it, these tests do nothing.

use std::fs;
use std::io::Read;
use std::process::{Command, Stdio};
use std::time::Duration;

use zablab_harness::requests::create;
use zablab_harness::{
    ChildProcess, Ensemble, Fault, RawSession, STARTUP_TIMEOUT, Session, TempDir, Timeouts,
    cli_command, finish, signal, wait_for_line, wait_until, zablab,
};

/// Returns a launcher with these `strace` options, if `strace` works here.
fn traced(options: &[&str]) -> Option<Command> {
    let strace = || {
        let mut strace = Command::new("strace");
        strace.args(["-D", "-f", "-qq", "-o", "/dev/null"]).args(options);
        strace
    };
    if !strace().arg("true").stderr(Stdio::null()).status().is_ok_and(|it| it.success()) {
        eprintln!("skipped: strace is unavailable");
        return None;
    }
    Some(strace())
}

#[test]
fn a_stalled_sync_is_logged_and_does_not_keep_sockets_open_at_shutdown() {
    let mut server = Ensemble::stopped(1, "nio.sessionlessCnxnTimeout=600000\n");
    let stalled = server.data_dir(1).join("version-2/log.1").display().to_string();
    let stall = ["-P", &stalled, "-etrace=fdatasync", "-einject=fdatasync:delay_enter=600000000"];
    let Some(strace) = traced(&stall) else { return };
    server.set_launcher(1, strace);
    server.start_all();

    let client =
        RawSession::begin_handshake(server.address(1), Session::default(), Timeouts::DEFAULT);
    let mut client = client.expect("the server listens");
    let log = server.server_dir(1).join("server.log");
    wait_for_line(&log, &["WARN", "this server's own disk", "has been pending for"]);

    let pid = server.pid(1);
    let status = fs::read_to_string(format!("/proc/{pid}/status")).expect("the server runs");
    let tracer = status.lines().find_map(|line| line.strip_prefix("TracerPid:")).map(str::trim);
    signal("TERM", pid);
    let read = client.read(&mut [0]).ok();
    // strace can keep a killed thread until its delay ends, and the server cannot be reaped before.
    if let Some(tracer) = tracer.filter(|tracer| *tracer != "0") {
        let _ = Command::new("kill").args(["-KILL", tracer]).stderr(Stdio::null()).status();
    }
    assert_eq!(read, Some(0), "the socket should be closed");
}

#[test]
fn a_log_whose_sync_failed_is_replaced_by_a_synced_copy_before_the_mark_covers_it() {
    let mut server = Ensemble::stopped(1, "preAllocSize=64\n");
    let path = server.data_dir(1).join("version-2/log.1").display().to_string();
    let fail = ["-P", &path, "-etrace=fdatasync", "-einject=fdatasync:error=EIO"];
    let Some(strace) = traced(&fail) else { return };
    server.set_launcher(1, strace);
    server.start_all();
    let mut cli = cli_command(&server.all_hosts());
    cli.args(["create", "/a"]).stdout(Stdio::null()).stderr(Stdio::null());
    let client = ChildProcess::start(&mut cli);
    let is_down = || server.mode(1).is_none();
    assert!(wait_until(STARTUP_TIMEOUT, is_down), "a failed sync stops the server");
    drop(client);
    server.crash(1);

    let trace = server.dir().join("trace");
    let calls = "-etrace=fsync,fdatasync,/^rename";
    let Some(strace) = traced(&["-y", calls, "-o", &trace.display().to_string()]) else {
        return;
    };
    server.set_launcher(1, strace);
    server.serve(1);
    let trace = fs::read_to_string(trace).expect("the trace exists");
    let steps = ["tmp.log>)", "log.1\"", "version-2>)", "durableZxid>)"].map(|it| trace.find(it));
    assert!(steps[0].is_some() && steps.is_sorted(), "{trace}");
}

/// Three syncs in a row would exceed syncLimit, both on the leader and for the followers' ACKs.
#[test]
fn slow_disks_keep_their_roles_when_a_log_begins() {
    if traced(&[]).is_none() {
        return;
    }
    let mut ensemble = Ensemble::configured(3, "tickTime=1000\nsyncLimit=5\npreAllocSize=64\n");
    let leader = ensemble.leader();
    ensemble.inject(Fault::SlowDisk(Duration::from_secs(2)), &[1, 2, 3]);

    // The new session is the first record of each server's first log.
    ensemble.connect(leader).expect_success(&create("/a"));
    for id in ensemble.ids() {
        let log = ensemble.log(id);
        assert!(!log.contains("no longer") && !log.contains("disconnected server"), "{log}");
    }
}

#[test]
fn up_runs_without_locks_and_directory_syncs() {
    let inject =
        ["-etrace=flock,fsync", "-einject=flock:error=ENOLCK", "-einject=fsync:error=EINVAL"];
    let Some(mut up) = traced(&inject) else { return };
    let tmp = TempDir::new();
    let script = r#"set -e; zablab cli --server "$ZABLAB_SERVERS" create /a
        cd "${ZABLAB_CONTROL%/*}/server-1"; zablab purge zoo.cfg; zablab status zoo.cfg
        zablab dump zoo.cfg --repair-to ../copy || true; cat server.log"#;
    up.arg(zablab()).args(["up", "--temporary", "--servers", "1", "--", "sh", "-c", script]);
    up.env("TMPDIR", tmp.path());
    let output = finish(&mut up, "", STARTUP_TIMEOUT);
    for part in ["Created /a", "does not support locking", "is in use by process"] {
        assert!(output.contains(part), "{part} not found in\n{output}");
    }
    assert_eq!(output.matches("does not support syncing").count(), 1, "{output}");
}
