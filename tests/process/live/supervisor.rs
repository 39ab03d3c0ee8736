//! Killing, starting, pausing and resuming servers, through `zablab up` and by hand.

use serde_json::json;
use zablab_harness::{
    Ensemble, STARTUP_TIMEOUT, Up, cli, is_running, mode, run_to_failure, signal, wait_for,
    wait_until,
};

#[test]
fn fault_command_controls_the_processes() {
    let ensemble = Ensemble::supervised(3, &[]);
    let control = ensemble.control();
    let old = control.leader();
    let pid = control.pid(old);
    control.expect_fault("kill leader", 0, &format!("killed server {old} (pid {pid})"));
    let server = control.server(old);
    let seen = ["process", "pid", "killed", "stale"].map(|field| &server[field]);
    assert_eq!(json!(seen), json!(["down", null, true, true]));
    control.expect_fault(&format!("kill {old}"), 1, "is down");
    control.expect_fault("wait", 0, "leads epoch 2");
    cli(&ensemble.all_hosts(), "create /a kept");

    // The one running server still believes in its paused leader.
    let new = control.leader();
    control.expect_fault("pause leader", 0, &format!("paused server {new}"));
    assert_eq!(control.server(new)["process"], "paused");
    control.expect_fault("wait", 1, "no quorum");
    control.expect_fault("start all", 0, &format!("started server {old}"));
    control.expect_fault("--timeout 1 wait", 1, "timed out");
    control.expect_fault("resume leader", 0, &format!("resumed server {new}"));
    control.expect_fault("wait", 0, &format!("server {new} leads"));
    assert_eq!(cli(&ensemble.hosts([old]), "get /a"), "kept");
    control.expect_fault("resume all", 1, "server 1 is running");
    control.expect_fault("kill 4", 2, "there is no server 4");
}

#[test]
fn up_says_what_each_exit_leads_to() {
    let ensemble = Ensemble::stopped(3, "");
    let mut up = Up::spawn(&mut ensemble.up_command(&[])).expect("the binary starts");
    let mut skip_to = |part: &str| {
        let mut lines = std::iter::from_fn(|| up.next_line().ok());
        lines.find(|line| line.contains(part)).expect(part)
    };
    skip_to("ready http");
    let control = ensemble.control();

    signal("KILL", control.pid(control.leader()));
    let line = skip_to(" leads ");
    let leader = control.leader();
    assert!(line.starts_with(&format!("server {leader} leads epoch 2;")), "{line}");

    signal("KILL", control.pid(leader));
    assert_eq!(skip_to("quorum"), "no quorum: 1 of 3 voters running, 2 required");
}

#[test]
fn changes_by_hand_are_seen_and_can_be_controlled() {
    let mut ensemble = Ensemble::supervised(3, &[]);
    let control = ensemble.control();
    let id = ensemble.follower();
    signal("STOP", control.pid(id));
    control.wait_for_server(id, "/process", "paused");
    control.perform(&format!("resume {id}"));

    signal("KILL", control.pid(id));
    assert_eq!(control.wait_for_server(id, "/process", "down")["killed"], true);
    ensemble.serve(id);
    assert_eq!(control.wait_for_server(id, "/state/role", "Following")["pid"], ensemble.pid(id));
    control.expect_fault(&format!("start {id}"), 1, "is running");
    for (action, process) in [("pause", "paused"), ("resume", "running"), ("kill", "down")] {
        control.perform(&format!("{action} {id}"));
        assert_eq!(control.server(id)["process"], process);
    }

    // A restart replaces a server that was started by hand, and ends all faults.
    ensemble.serve(id);
    control.perform("pause all");
    control.perform("isolate 1");
    control.restart();
    assert_ne!(control.pid(id), ensemble.pid(id));
    assert_eq!(control.status()["blocked"], json!([]));
    assert_eq!(control.server(id)["state"]["currentEpoch"], 2, "the data is kept");

    let id = ensemble.follower();
    // `pause` blocks the server's links, so `up` has to notice the signal.
    control.perform(&format!("pause {id}"));
    signal("CONT", control.pid(id));
    control.wait_for_server(id, "/process", "running");
    cli(&ensemble.hosts([id]), "create /a");
}

#[test]
fn paused_server_ends_with_up() {
    for name in ["TERM", "KILL"] {
        let ensemble = Ensemble::supervised(1, &[]);
        let control = ensemble.control();
        let pid = control.pid(1);
        control.perform("pause 1");
        assert!(is_running(pid));
        signal(name, ensemble.up_pid());
        assert!(wait_until(STARTUP_TIMEOUT, || !is_running(pid)), "the server exits");
    }
}

#[test]
fn server_started_by_hand_continues_without_up() {
    let mut ensemble = Ensemble::supervised(1, &[]);
    let control = ensemble.control();
    control.perform("kill 1");
    let error = run_to_failure(&mut ensemble.up_command(&[]), STARTUP_TIMEOUT);
    assert!(error.contains("in use by another `zablab up`"), "{error}");

    ensemble.serve(1);
    control.perform("pause 1");
    signal("TERM", ensemble.up_pid());
    assert!(wait_until(STARTUP_TIMEOUT, || !is_running(ensemble.up_pid())), "up exits");
    assert_eq!(mode(ensemble.port(1)).as_deref(), Some("standalone"));
}

#[test]
fn recording_ends_when_up_is_killed() {
    let mut ensemble = Ensemble::supervised(1, &[]);
    let control = ensemble.control();
    control.perform("kill 1");
    ensemble.serve(1);
    control.wait_for_server(1, "/process", "running");
    signal("KILL", ensemble.up_pid());
    let recording = || ensemble.dir().join("live.zrec").metadata().expect("the file remains");
    let ended =
        wait_for(STARTUP_TIMEOUT, || Some(recording()).filter(|it| it.permissions().readonly()));
    let len = ended.expect("the server ends the recording").len();
    cli(&ensemble.hosts([1]), "create /a");
    assert_eq!(recording().len(), len);
}
