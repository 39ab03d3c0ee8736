//! Tests of `zablab explore`, with shell scripts in which each `zablab cli` is one session.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use serde_json::{Value, json};
use zablab_harness::{
    Finished, STARTUP_TIMEOUT, TempDir, free_ports, is_running, signal, wait_for, wait_until,
    zablab,
};
use zablab_sim::recorded::{self, MarkerKind, StopReason};

const PRELUDE: &str = r#"cli() { zablab cli --server "$ZABLAB_SERVERS" "$@"; }"#;
/// Retries a sequential create, and checks the result without faults.
const BLIND_RETRY: &str = r#"until cli create -s /job-; do sleep 0.2; done
cli stat /zablab/faults-off
jobs=$(cli ls / | grep -o job- | wc -l)
[ "$jobs" = 1 ] || { echo "assertion failed: it's $jobs jobs"; exit 1; }"#;
/// Starts a process outside its process group, creates a temporary file, and lists the pids.
const LITTER: &str = r#"setsid sleep 300 & mktemp
echo $! $$ $(cat "${ZABLAB_CONTROL%/*}/server-1/data/zablab.lock") >> pids"#;
/// Runs `client`, and fails if that takes a second, as it does in every outage and control run.
/// The deadline interrupts nothing, so a slow client still sends its request.
const SHORT_DEADLINE: &str = r#"now_ms() { echo $(($(date +%s%N) / 1000000)); }
started=$(now_ms)
elapsed_ms() { echo $(($(now_ms) - started)); }
overdue() { [ $(elapsed_ms) -ge 1000 ]; }
client
if overdue; then echo assertion failed; exit 1; fi"#;
/// A create may have been executed although it failed.
const RETRY_CREATE: &str = "until cli create /a || cli stat /a; do sleep 0.2; done";

/// Numbers the runs in order, and shortens those that wait for an expiry.
const ONE_JOB: [&str; 4] = ["--jobs", "1", "--session-timeout", "1s"];

/// A working directory, with a directory for temporary files beside it.
struct Project {
    dir: TempDir,
    tmp: TempDir,
}

impl Project {
    fn new() -> Project {
        Project { dir: TempDir::new(), tmp: TempDir::new() }
    }

    fn path(&self, name: &str) -> PathBuf {
        self.dir.path().join(name)
    }

    fn command(&self, program: impl AsRef<Path>) -> Command {
        let bin = zablab().parent().expect("a directory").display();
        let mut command = Command::new(program.as_ref());
        command.current_dir(self.dir.path()).env("TMPDIR", self.tmp.path());
        command.env("PATH", format!("{bin}:/usr/bin:/bin"));
        command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
        command
    }

    fn explorer(&self, options: &[&str], script: &str) -> Command {
        let mut command = self.command(zablab());
        command.args(["explore", "--servers", "1"]).args(options);
        command.args(["--", "sh", "-c", &format!("{PRELUDE}\n{script}")]);
        command
    }

    /// Runs a command that must exit with `code` and leave nothing behind. Returns its standard
    /// output and standard error.
    fn expect(&self, command: &mut Command, code: i32) -> (String, String) {
        self.check(command.output().expect("the command starts"), code)
    }

    fn check(&self, output: Output, code: i32) -> (String, String) {
        let Finished { code: actual, stdout, stderr } = output.into();
        assert_eq!(actual, Some(code), "{stdout}{stderr}");
        let left: Vec<_> = fs::read_dir(self.tmp.path()).expect("it exists").collect();
        assert!(left.is_empty(), "{left:?}");
        for pid in fs::read_to_string(self.path("pids")).unwrap_or_default().split_whitespace() {
            // The environment of a killed process disappears just before the process does.
            let pid = pid.parse().expect("a pid");
            assert!(wait_until(STARTUP_TIMEOUT, || !is_running(pid)), "process {pid} is left");
        }
        (stdout, stderr)
    }

    fn explore(&self, options: &[&str], script: &str, code: i32) -> String {
        let (stdout, stderr) = self.expect(&mut self.explorer(options, script), code);
        stdout + &stderr
    }

    fn report(&self, options: &[&str], script: &str, code: i32) -> Value {
        let (stdout, _) =
            self.expect(&mut self.explorer(&[options, &["--json"]].concat(), script), code);
        serde_json::from_str(&stdout).expect("one JSON document")
    }
}

fn assert_contains(printed: &str, expected: &[&str]) {
    for text in expected {
        assert!(printed.contains(text), "'{text}' is missing from:\n{printed}");
    }
}

#[test]
fn blind_retry_is_found_recorded_and_repeated() {
    let project = Project::new();
    let report = project.report(&["--output", "my failures"], BLIND_RETRY, 1);
    assert_eq!((&report["planned"], &report["tried"]), (&json!(6), &json!(6)), "{report}");
    let [failure] = &report["failures"].as_array().expect("a list")[..] else { panic!("{report}") };
    assert_eq!(failure["kind"], "failure");
    assert_eq!(failure["fault"], "lose-reply A create /job-");
    assert_eq!(failure["message"], "assertion failed: it's 2 jobs");

    let recording = project.path(failure["recording"].as_str().expect("a path"));
    assert_eq!(recording.metadata().expect("it exists").permissions().mode() & 0o777, 0o600);
    let replay = recorded::replay(&fs::read(recording).expect("read failed"), |_| {});
    let replay = replay.expect("a recording");
    let markers: Vec<_> = replay.markers.iter().map(|marker| marker.kind).collect();
    assert_eq!(markers, [MarkerKind::Mark, MarkerKind::LoseReply, MarkerKind::Mark]);
    assert_eq!(replay.markers[2].text, "assertion failed: it's 2 jobs");
    assert_eq!(replay.stop.reason, StopReason::End);

    let repeat = failure["repeat"].as_str().expect("a command");
    let (stdout, stderr) = project.expect(project.command("sh").args(["-c", repeat]), 1);
    assert_contains(&stderr, &["it's 2 jobs"]);
    let lost = "-> /job-0000000000 (the client never gets this reply)";
    let summary =
        "FAILURE: The command fails if A's create /job- is executed, but its reply is lost.";
    assert_contains(&stdout, &[summary, lost, "-> /job-0000000001", "Recording: my failures/"]);
}

#[test]
fn correct_command_passes_and_exempt_sessions_get_no_faults() {
    let project = Project::new();
    let script = "set -e; cli create /a; printf 'stat /zablab/exempt\\nget /a\\n' | cli
                  until cli get /a; do sleep 0.2; done";
    let report = project.report(&["--exempt", "A"], script, 0);
    assert_eq!((&report["tried"], &report["failures"]), (&json!(6), &json!([])), "{report}");
    assert!(!project.path("zablab-failures").exists());
}

#[test]
fn propagated_connection_loss_has_its_own_exit_code() {
    let printed = Project::new().explore(&[], "cli create /a", 4);
    assert!(!printed.contains("Request -> result"), "{printed}");
    assert_contains(&printed, &["UNHANDLED ERROR: ", "found 1 unhandled error"]);
    assert_contains(&printed, &["Estimated duration: ", " A create /a, and 4 other faults"]);
}

#[test]
fn command_that_fails_without_faults_is_not_blamed_on_one() {
    // With one job, the runs are numbered in order. The first three have no fault.
    let fails_if =
        |test| format!("echo >> runs; cli get / >/dev/null 2>&1; ! [ $(wc -l < runs) {test} ]");
    let cases = [
        ("-gt 0", "FAILS WITHOUT FAULTS: 3 of 3 runs"),
        ("-eq 2", "FLAKY: 1 of 3 runs"),
        ("-gt 3", "FLAKY: "),
        ("-eq 4", "1 of 7 runs failed in this way, and 0 of 11 without faults"),
    ];
    for &(test, expected) in zablab_tests::sweep::one_of(&cases) {
        let printed = Project::new().explore(&ONE_JOB, &fails_if(test), 3);
        assert_contains(&printed, &[expected, "Recording: ", "A        getData / ->", " race "]);
        assert!(printed.contains("Tried 5 of 5") && !printed.contains("no failure"), "{printed}");
        assert!(!printed.contains("FAILURE:") && !printed.contains("UNHANDLED"), "{printed}");
    }
}

#[test]
fn intermittent_failure_is_reported_with_its_rate() {
    let script = r#"cli create /a && exit; cli stat /a || exit 0
                    echo >> lost; echo wrong; [ $(wc -l < lost) = 2 ]"#;
    let report = Project::new().report(&ONE_JOB, script, 1);
    let failure = &report["failures"][0];
    assert_eq!((&failure["failed"], &failure["runs"]), (&json!(6), &json!(7)), "{report}");
}

#[test]
fn race_is_named_in_the_report_and_the_recording() {
    // The second worker starts when the first has checked, and has sent its create.
    let script = r#"claim() { cli stat /job || { eval "$1"; cli create /job; echo >> won; }; }
                    sent() { zablab fault sessions | grep -q ^B; }
                    claim '{ until sent; do sleep 0.05; done; claim; } &'
                    wait; [ $(wc -l < won) = 1 ]"#;
    let project = Project::new();
    let options = ["--only", "delay-request create /job until stat /job", "--idle-time", "5s"];
    let failure = &project.report(&options, script, 1)["failures"][0];
    assert_eq!(failure["race"], json!({ "first": "C's exists /job", "second": "B's create /job" }));
    let recording = fs::read(project.path(failure["recording"].as_str().expect("a path")));
    let replay = recorded::replay(&recording.expect("read failed"), |_| {}).expect("a recording");
    let named = replay.markers.iter().filter_map(|it| Some((it.kind, it.name.as_deref()?)));
    assert_eq!(named.collect::<Vec<_>>(), [(MarkerKind::Delay, "B"), (MarkerKind::Race, "C")]);
}

#[test]
fn second_fault_reaches_the_next_session_and_ephemeral_znodes_are_listed() {
    let script = "cli create /a || cli create -e /b";
    let options = ["--only", "expire A at A create /a", "--only", "lose-reply B create /b"];
    let printed = Project::new().explore(&options, script, 4);
    assert_contains(&printed, &["and then B's create /b is executed", "/b, owned by B"]);
}

#[test]
fn reconnection_and_close_can_be_lost() {
    // `cli` reconnects while it waits for its next line.
    let script = r#"input() { until grep -qs zookeeper out; do echo ls /; sleep 0.2; done; }
                    input | cli > out; cli create -e /member; ! cli stat /member"#;
    let rules = [
        "lose-request ls /",
        "lose-request A reconnect",
        "lose-reply A 2nd reconnect",
        "lose-request B closeSession",
    ];
    let mut options = rules.map(|rule| ["--only", rule]).concat();
    // The sessions must outlive the script.
    options.extend(["--session-timeout", "40s"]);
    let project = Project::new();
    let failure = &project.report(&options, script, 1)["failures"][0];
    assert_eq!(failure["ephemerals"], json!([{ "path": "/member", "owner": "B" }]));

    let recording = fs::read(project.path(failure["recording"].as_str().expect("a path")));
    let replay = recorded::replay(&recording.expect("read failed"), |_| {}).expect("a recording");
    assert_eq!(replay.stop.reason, StopReason::End);
}

#[test]
fn empty_container_is_removed_before_the_next_request() {
    let script = "set -e; cli create -c /a; cli create -e /a/b; cli create /a/c";
    let printed = Project::new().explore(&["--remove-containers"], script, 1);
    let expected =
        ["removed the empty container /a", "create /a/c -> NONODE", "--remove-containers"];
    assert_contains(&printed, &expected);
}

#[test]
fn command_gets_its_own_variable_and_a_fixed_port() {
    let port = free_ports(1).to_string();
    let script = format!(r#"[ "$ZK" = zk://127.0.0.1:{port} ] && cli get / && exit 7"#);
    let connect = ["--env", "ZK=zk://{servers}", "--client-port", &port];
    // With an order, the router takes the port.
    for run in [&["--order", "A"][..], &["--remove-containers"]] {
        let printed = Project::new().explore(&[&connect, run].concat(), &script, 1);
        let repeat = format!("--env 'ZK=zk://{{servers}}' --client-port {port}");
        assert_contains(&printed, &["A        getData / ->", &repeat]);
    }
}

fn explore_outage(session_timeout: &str, script: &str, code: i32) -> String {
    let options = ["--only", "outage at create /a", "--session-timeout", session_timeout];
    Project::new().explore(&options, script, code)
}

fn with_short_deadline(client: &str) -> String {
    format!("client() {{ {client}; }}\n{SHORT_DEADLINE}")
}

#[test]
fn outage_separates_a_faulty_client_from_a_short_deadline() {
    let retries = with_short_deadline("until cli create /a || overdue; do sleep 0.2; done");
    let hangs = with_short_deadline("cli create /a || sleep 1");
    let gives_up = "cli create /a || { echo assertion failed; exit 1; }";

    // No run waits for the end of a long outage.
    let cases = [
        ("1s", RETRY_CREATE, 0, ["found no failure", "Tried 1 of 1"]),
        ("40s", &retries, 3, ["INCONCLUSIVE: ", "if its requests are only delayed"]),
        ("40s", &hangs, 3, ["found 1 inconclusive result", "before the servers were back"]),
        ("40s", gives_up, 1, ["FAILURE: ", "does not cause this failure"]),
    ];
    std::thread::scope(|scope| {
        for (timeout, script, code, expected) in cases {
            scope.spawn(move || assert_contains(&explore_outage(timeout, script, code), &expected));
        }
    });
}

#[test]
fn outage_blames_a_client_that_had_time_for_a_backoff() {
    // However long the servers take to return, the client then hangs for longer than that.
    let client = format!(
        "cli create /a && return; {RETRY_CREATE}
         zablab fault wait; sleep $(($(elapsed_ms) / 1000 + 3))"
    );
    let printed = explore_outage("1s", &with_short_deadline(&client), 1);
    assert_contains(&printed, &["FAILURE: "]);

    // Ten seconds are enough for any backoff, so the report then omits the note.
    let (_, rest) = printed.split_once("the run ended ").expect(&printed);
    let (seconds, _) = rest.split_once(' ').expect(&printed);
    if seconds.parse::<f64>().expect(&printed) < 10.0 {
        assert_contains(&printed, &["enough for a backoff"]);
    }
}

#[test]
fn failure_with_another_session_on_the_lagging_server_is_no_success() {
    // The first session gets no name, so B is not where the first attempt expects it.
    let script = "cli whoami; cli create /a; cli get /a; echo >> runs; [ $(wc -l < runs) != 1 ]";
    let project = Project::new();
    let mut command = project.command(zablab());
    command.args(["explore", "--only", "lag B at A create /a", "--", "sh", "-c"]);
    let (_, stderr) = project.expect(command.arg(format!("{PRELUDE}\n{script}")), 3);
    assert_contains(&stderr, &["session B was not on the lagging server"]);
    assert_eq!(fs::read_to_string(project.path("runs")).expect("it exists"), "\n\n");
}

#[test]
fn most_frequent_cause_stands_for_a_fault() {
    let script = r#"echo >> runs; cli get / && exit
                    [ $(wc -l < runs) = 4 ] && echo rare || echo usual; exit 1"#;
    let report = Project::new().report(&["--jobs", "1"], script, 1);
    assert_eq!(report["failures"][0]["message"], "usual", "{report}");
    assert_eq!(report["failures"][1], Value::Null);
}

#[test]
fn faults_that_are_not_injected_are_reported() {
    let script = "echo >> runs; [ $(wc -l < runs) -gt 3 ] || cli get /";
    let printed = Project::new().explore(&["--jobs", "1"], script, 3);
    assert_contains(&printed, &["NOT REACHED", "lose-request A getData / (no request matched"]);

    let printed = Project::new().explore(&["--only", "expire A at 2nd get /"], "cli get /", 3);
    assert_contains(&printed, &["never fired: only 1 request matched"]);

    let printed =
        Project::new().explore(&["--budget", "1s", "--timeout", "1m"], "cli get /; sleep 1", 3);
    assert_contains(&printed, &["Tried 0 of 5 faults", "needs a larger --budget"]);
}

#[test]
fn hanging_and_crashing_commands_leave_nothing() {
    let project = Project::new();
    let hang = format!("cli get / || {{ trap '' TERM; {LITTER}; sleep 300; }}");

    // A run counts only if the script has reached its last command within the timeout.
    let mut timeout_ms = 1500;
    let output = loop {
        let options = ["--only", "lose-reply get /", "--timeout", &format!("{timeout_ms}ms")];
        let output = project.explorer(&options, &hang).output().expect("the command starts");
        if project.path("pids").exists() || timeout_ms > 60_000 {
            break output;
        }
        timeout_ms *= 3;
    };
    let (printed, _) = project.check(output, 1);
    let summary =
        format!("HANG: The command still runs after {} s", f64::from(timeout_ms) / 1000.0);
    assert_contains(&printed, &[&summary, &format!("--timeout {timeout_ms}ms")]);

    let printed = project.explore(&[], &format!("ulimit -c 0; {LITTER}; kill -SEGV $$"), 3);
    assert_contains(&printed, &["FAILS WITHOUT FAULTS", "SIGSEGV"]);
}

#[test]
fn signal_ends_all_runs_and_leaves_nothing() {
    let wait = format!("{LITTER}; sleep 300");
    let wait_after_fault = format!("cli get / || {{ {wait}; }}");
    for (name, code, script) in [("INT", 130, &wait_after_fault), ("TERM", 143, &wait)] {
        let project = Project::new();
        let explorer = project.explorer(&[], script).spawn().expect("the binary starts");
        let has_started = || fs::read(project.path("pids")).ok().filter(|it| it.ends_with(b"\n"));
        let started = wait_for(STARTUP_TIMEOUT, has_started);
        signal(name, explorer.id());
        project.check(explorer.wait_with_output().expect("child process handle"), code);
        assert!(started.is_some());
    }
}

#[test]
fn invalid_invocation_names_the_cause() {
    let project = Project::new();
    fs::write(project.path("file"), "").expect("directory is writable");
    for (arguments, code, cause) in [
        (&[][..], 2, "<COMMAND>"),
        (&["--"], 2, "<COMMAND>"),
        (&["--", "no-such-program"], 127, "cannot run 'no-such-program': command not found"),
        (&["--", "./file"], 126, "cannot run './file'"),
        (&["--", "true"], 3, "it must connect to $ZABLAB_SERVERS"),
        (&["--servers", "0", "--", "true"], 2, "0 is not in 1..=9"),
    ] {
        let (_, stderr) =
            project.expect(project.command(zablab()).arg("explore").args(arguments), code);
        assert_contains(&stderr, &[cause]);
    }
    for (option, value, code, cause) in [
        ("--exempt", "A,1", 2, "invalid session name '1'"),
        ("--exempt", "", 2, "invalid session name ''"),
        ("--exempt", "B", 2, "invalid --exempt B: the command's last session is A"),
        ("--exempt", "A", 3, "all are exempt"),
        ("--only", "heal", 2, "expected a rule"),
        ("--only", "lose-reply make /a", 2, "unknown operation 'make'"),
        ("--only", "kill leader at get /", 2, "`crash leader` needs --servers 3"),
        ("--only", "lag B at set /", 2, "needs --servers 3"),
        ("--order", "A,b", 2, "invalid session name 'b'"),
        ("--depth", "3", 2, "3 is not in 1..=2"),
        ("--jobs", "0", 2, "0 is not in 1..=64"),
        ("--timeout", "0", 2, "at least 1us"),
        ("--budget", "-1m", 2, "cannot be negative"),
        ("--session-timeout", "10ms", 2, "at least 200ms"),
        ("--session-timeout", "soon", 2, "such as 30s"),
        ("--output", "file/failures", 2, "file is not a directory"),
    ] {
        assert_contains(&project.explore(&[option, value], "cli get /", code), &[cause]);
    }
}

#[test]
fn script_keyword_is_recognized_or_cannot_be_injected() {
    let project = Project::new();
    let mut recognized = Vec::new();
    for form in zablab_sim::script::actions::FORMS {
        // A keyword alone is never a rule.
        let printed = project.explore(&["--only", form.word], "true", 2);
        if !printed.contains(&format!("cannot inject '{}' into real servers", form.word)) {
            recognized.push(form.word);
        }
    }

    recognized.dedup();
    assert_eq!(recognized.join(" "), "start crash partition isolate heal pause resume wait");
}

#[test]
#[cfg(target_os = "linux")]
fn a_lost_report_is_neither_a_success_nor_a_finding() {
    let project = Project::new();
    let full = fs::File::options().write(true).open("/dev/full").expect("Linux has it");
    let mut explorer = project.explorer(&["--only", "lose-reply A create /a"], RETRY_CREATE);
    let (_, stderr) = project.expect(explorer.stdout(full), 3);
    assert!(stderr.contains("cannot write to standard output"), "{stderr}");
}
