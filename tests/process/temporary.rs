//! Tests of `zablab up --temporary` and of the command that it runs.

use std::fs;
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt;
use std::os::unix::process::CommandExt;
use std::process::{Command, Stdio};

use zablab_harness::{
    Finished, STARTUP_TIMEOUT, TempDir, Up, capture, free_ports, is_running, run_to_failure,
    signal, wait_until, zablab,
};
use zablab_sim::recorded::{self, StopReason};
use zablab_sim::simulation::fault::Fault;
use zablab_sim::simulation::trace::EventKind;

/// Prints the pid of the only server.
const PRINT_SERVER_PID: &str = r#"grep . "${ZABLAB_CONTROL%/*}/server-1/data/zablab.lock""#;

/// Returns the command for a temporary standalone server whose files are in `tmp`.
fn up(tmp: &TempDir, arguments: &[&str]) -> Command {
    let mut up = Up::command(zablab(), 1, &["--temporary"]);
    up.args(arguments);
    up.env("TMPDIR", tmp.path()).env("PATH", "/usr/bin:/bin").current_dir(tmp.path());
    up.stderr(Stdio::piped());
    up
}

fn run(tmp: &TempDir, arguments: &[&str]) -> (Option<i32>, String, String) {
    let Finished { code, stdout, stderr } = capture(&mut up(tmp, arguments));
    (code, stdout, stderr)
}

/// Starts `up` in its own process group. Returns it and its server's pid once `script` is running.
fn start(tmp: &TempDir, script: &str) -> (Up, u32) {
    let mut command = up(tmp, &["--", "sh", "-c", script]);
    let mut up = Up::spawn(command.process_group(0)).expect("the binary starts");
    let line = up.next_line().expect("the script runs");
    (up, line.trim().parse().expect("a pid"))
}

fn files(tmp: &TempDir) -> Vec<String> {
    let entries = fs::read_dir(tmp.path()).expect("the directory exists").flatten();
    entries.map(|entry| entry.file_name().to_string_lossy().into_owned()).collect()
}

#[test]
fn successful_command_reaches_the_ensemble_and_leaves_nothing() {
    let tmp = TempDir::new();
    let script = format!(
        r#"set -e; {PRINT_SERVER_PID}; cd "${{ZABLAB_CONTROL%/*}}"; stat -c %a . control.json
           grep tickTime server-1/zoo.cfg; cd /
           zablab cli --server "$ZABLAB_SERVERS" ls /; zablab fault clear"#
    );
    let options = ["--tick-time", "200ms", "--save-if-failed", "failed.zrec"];
    let (code, stdout, stderr) = run(&tmp, &[&options[..], &["--", "sh", "-c", &script]].concat());
    assert_eq!(code, Some(0), "{stderr}");
    let (pid, rest) = stdout.split_once('\n').expect("several lines");
    assert_eq!(rest, "700\n600\ntickTime=200\n[zookeeper]\nremoved 0 rules\n");
    assert!(!is_running(pid.parse().expect("a pid")));
    assert_eq!(files(&tmp), [""; 0]);
}

#[test]
fn cli_and_bench_default_to_the_temporary_ensemble() {
    // If the variable were ignored, the script would end before its first write.
    let script = r#"set -e
        ZABLAB_SERVERS=host:port zablab cli help 2>&1 | grep -o 'ZABLAB_SERVERS:'
        zablab cli create /a
        zablab bench sessions --count 1
        servers=$ZABLAB_SERVERS; export ZABLAB_SERVERS=host:port
        zablab bench sessions 2>&1 | grep -o 'ZABLAB_SERVERS:'
        zablab cli --server "$servers" ls /; zablab cli -server "$servers" ls /"#;
    let (code, stdout, stderr) = run(&TempDir::new(), &["--", "sh", "-c", script]);
    assert_eq!(code, Some(0), "{stdout}{stderr}");
    assert_eq!(stdout.matches("ZABLAB_SERVERS:").count(), 2, "{stdout}");
    assert_eq!(stdout.matches("[a, zookeeper]").count(), 2, "{stdout}");
}

#[test]
fn command_gets_the_connect_string_where_it_asks_for_it() {
    let script = r#"echo "$ZABLAB_SERVERS $ZK_URL $1""#;
    let variable = "ZK_URL=zk://{servers}/app";
    let arguments = ["--env", variable, "--", "sh", "-c", script, "sh", "--zk={servers}"];
    let (code, stdout, stderr) = run(&TempDir::new(), &arguments);
    assert_eq!(code, Some(0), "{stderr}");

    let (servers, rest) = stdout.split_once(' ').expect("three words");
    assert!(servers.starts_with("127.0.0.1:"), "{stdout}");
    assert_eq!(rest, format!("zk://{servers}/app --zk={servers}\n"));
}

#[test]
fn fixed_port_serves_a_fixed_address_unless_it_is_taken() {
    let tmp = TempDir::new();
    let port = free_ports(1);
    let script = format!("zablab cli --server 127.0.0.1:{port} ls /");
    let arguments = ["--client-port", &port.to_string(), "--", "sh", "-c", &script];
    let (code, stdout, stderr) = run(&tmp, &arguments);
    assert_eq!((code, stdout.as_str()), (Some(0), "[zookeeper]\n"), "{stderr}");

    let _other_program = TcpListener::bind(("127.0.0.1", port)).expect("the port is free again");
    let (code, _, stderr) = run(&tmp, &arguments);
    let cause = format!("cannot listen on 127.0.0.1:{port}");
    assert!(code == Some(1) && stderr.contains(&cause), "{code:?}: {stderr}");
    assert_eq!(files(&tmp), [""; 0]);
}

#[test]
fn printed_variable_leads_another_terminal_to_the_ensemble() {
    let tmp = TempDir::new();
    let spaced = tmp.path().join("it's here");
    fs::create_dir(&spaced).expect("mkdir failed");
    let mut up = Up::spawn(up(&tmp, &[]).env("TMPDIR", spaced)).expect("the binary starts");
    let mut lines = std::iter::from_fn(|| up.next_line().ok());
    let export = lines.find_map(|line| Some(line.split_once("fault`: ")?.1.to_owned()));

    let run_fault = |setup: &str| {
        let mut shell = Command::new("/bin/sh");
        shell.args(["-c", &format!(r#"{setup}; "$0" fault wait"#)]).arg(zablab());
        capture(shell.current_dir(tmp.path()))
    };
    let without = run_fault("unset ZABLAB_CONTROL");
    let with = run_fault(&export.unwrap_or_default());

    assert!(without.stderr.contains("--temporary"), "{without:?}");
    assert_eq!(with.code, Some(0), "{with:?}");
}

#[test]
fn failed_command_leaves_only_its_recording() {
    let tmp = TempDir::new();
    let script = r#"zablab fault lose-reply create /a
                    zablab cli --server "$ZABLAB_SERVERS" create /a || exit 7"#;
    let (code, _, stderr) =
        run(&tmp, &["--save-if-failed", "failed.zrec", "--", "sh", "-c", script]);
    assert_eq!(code, Some(7), "{stderr}");
    assert!(stderr.contains("failed.zrec") && stderr.contains("all data"), "{stderr}");
    assert!(stderr.contains("The rule 'lose-reply create /a' hit A's create /a."), "{stderr}");
    assert!(stderr.contains("create /a -> /a (the client never gets this reply)"), "{stderr}");
    assert_eq!(files(&tmp), ["failed.zrec"]);
    let saved = tmp.path().join("failed.zrec");
    assert_eq!(saved.metadata().expect("it exists").permissions().mode() & 0o777, 0o600);
    let mut losses = 0;
    let replay = recorded::replay(&fs::read(saved).expect("read failed"), |event| {
        losses += usize::from(matches!(event.what, EventKind::FaultInjected(Fault::Drop { .. })));
    });
    assert_eq!((replay.expect("a recording").stop.reason, losses), (StopReason::End, 1));
}

#[test]
fn unfired_rule_is_reported_and_fails_the_run_unless_allowed() {
    let warning = "the rule 'lose-reply create /typo' never fired: no request matched";
    let add = "zablab fault lose-reply create /typo";
    let fire = format!(r#"{add}; ! zablab cli --server "$ZABLAB_SERVERS" create /typo"#);
    for (options, script, expected_code, is_reported) in [
        (&[][..], add, 1, true),
        (&["--allow-unfired"], add, 0, true),
        (&[], &format!("{add}; exit 7"), 7, true),
        (&[], &fire, 0, false),
    ] {
        let arguments = [options, &["--", "sh", "-c", script]].concat();
        let (code, _, stderr) = run(&TempDir::new(), &arguments);
        assert_eq!(
            (code, stderr.contains(warning)),
            (Some(expected_code), is_reported),
            "{stderr}"
        );
    }
}

#[test]
fn failure_by_an_unfired_rule_keeps_its_recording() {
    let tmp = TempDir::new();
    let options = ["--save-if-failed", "failed.zrec"];
    let command = ["--", "zablab", "fault", "lose-reply create /typo"];
    let (code, _, stderr) = run(&tmp, &[&options[..], &command].concat());
    assert_eq!(code, Some(1), "{stderr}");
    assert_eq!(files(&tmp), ["failed.zrec"]);
}

#[test]
fn invalid_invocation_names_the_cause() {
    let tmp = TempDir::new();
    for (arguments, expected_code, cause) in [
        (&["--", "no-such-program"][..], 127, "cannot run 'no-such-program': command not found"),
        (&["--", "/"], 126, "cannot run '/'"),
        (&["--"], 2, "expected a command after `--`"),
        (&["--save-if-failed", "a.zrec"], 2, "COMMAND"),
        (&["--save-if-failed", "missing/a.zrec", "--", "true"], 2, "missing/a.zrec"),
        (&["--allow-unfired"], 2, "COMMAND"),
        (&["--set", "syncLimit=soon"], 2, "syncLimit=soon: expected"),
        (&["--tick-time", "fast"], 2, "expected a duration"),
        (&["--data", "kept"], 2, "cannot be used with"),
        (&["--env", "ZK={servers}"], 2, "COMMAND"),
        (&["--env", "ZK", "--", "true"], 2, "expected NAME=VALUE"),
    ] {
        let (code, _, stderr) = run(&tmp, arguments);
        assert!(code == Some(expected_code) && stderr.contains(cause), "{code:?}: {stderr}");
        assert_eq!(files(&tmp), [""; 0]);
    }
}

/// The command's signal handler still finds the server, as a test's teardown must.
#[test]
fn interrupt_ends_the_command_before_the_server() {
    let script = format!(
        r#"trap 'trap "" INT TERM; zablab fault wait >&2 && exit 9' INT TERM
           {PRINT_SERVER_PID}; while sleep 0.05 || true; do :; done"#
    );
    // A terminal signals the whole process group, and a CI runner may signal only `up`.
    for (name, group) in [("INT", "-"), ("TERM", "")] {
        let tmp = TempDir::new();
        let (mut up, server) = start(&tmp, &script);
        let kill = format!("kill -{name} {group}{}", up.id());
        assert!(Command::new("/bin/sh").args(["-c", &kill]).status().expect("sh runs").success());
        assert_eq!(up.wait().code(), Some(9), "{name}");
        assert!(!is_running(server));
        assert_eq!(files(&tmp), [""; 0]);
    }
}

#[test]
fn killing_up_leaves_no_server() {
    let tmp = TempDir::new();
    let script = format!("{PRINT_SERVER_PID}; while kill -0 $PPID; do sleep 0.05; done");
    let (mut up, server) = start(&tmp, &script);
    signal("KILL", up.id());
    up.wait();
    assert!(wait_until(STARTUP_TIMEOUT, || !is_running(server)), "the server exits");
}

/// The shell runs its trap only after its child has ended.
#[test]
fn signal_reaches_the_children_of_the_command() {
    for name in ["TERM", "HUP", "QUIT"] {
        let tmp = TempDir::new();
        let script = format!("ulimit -c 0; trap 'exit 9' {name}; sh -c 'echo $$; exec sleep 60'");
        let (mut up, sleep) = start(&tmp, &script);
        // If the tests run under `nohup`, `up` ignores SIGHUP too.
        let status = fs::read_to_string("/proc/self/status").expect("read failed");
        let ignored = status.lines().find_map(|line| line.strip_prefix("SigIgn:")).expect("a mask");
        let is_nohup = u128::from_str_radix(ignored.trim(), 16).expect("a mask") & 1 != 0;
        if name == "HUP" && is_nohup {
            continue;
        }
        signal(name, up.id());
        assert_eq!(up.wait().code(), Some(9), "{name}");
        assert!(!is_running(sleep));
        assert_eq!(files(&tmp), [""; 0]);
    }
}

#[test]
fn server_exit_is_reported_while_the_command_runs() {
    let (code, _, stderr) = run(&TempDir::new(), &["--", "zablab", "fault", "kill", "1"]);
    assert!(code == Some(0) && stderr.contains(") ended: signal: 9"), "{stderr}");
}

#[test]
fn live_recording_is_no_target_for_saving() {
    let tmp = TempDir::new();
    let options = ["--data", ".", "--save-if-failed", "live.zrec", "--", "false"];
    let mut up = Up::command(zablab(), 3, &options);
    let error = run_to_failure(up.current_dir(tmp.path()), STARTUP_TIMEOUT);
    assert!(error.contains("deletes it at exit"), "{error}");
}
