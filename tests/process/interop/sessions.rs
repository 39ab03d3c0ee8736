//! Tests of sessions that exist on only one server: read-only sessions and local sessions.

use std::process::Stdio;
use std::time::Duration;

use zablab_harness::{ChildProcess, Ensemble, STARTUP_TIMEOUT, four_letter, wait_until};

use super::clients::kazoo;
use super::commands;

const TIMEOUT: Duration = Duration::from_secs(120);

/// Two of three servers are killed. The third serves reads until one of them restarts.
#[test]
fn read_only_client_is_served_without_leader() {
    let mut ensemble = Ensemble::configured(3, "readonlymode.enabled=true\n");
    kazoo("read_only.py", &["write", &ensemble.all_hosts()], TIMEOUT);
    let left = ensemble.follower();
    let killed: Vec<u16> = ensemble.ids().filter(|id| *id != left).collect();
    for id in &killed {
        ensemble.crash(*id);
    }
    let hosts = ensemble.hosts([left]);
    let is_read_only = || four_letter(ensemble.port(left), "isro").as_deref() == Some("ro");
    assert!(wait_until(STARTUP_TIMEOUT, is_read_only), "server should enter read-only mode");
    let text = four_letter(ensemble.port(left), "srvr").expect("server responds");
    assert!(text.contains("\nREAD-ONLY mode; serving only read-only clients\n"), "{text}");
    assert!(text.contains("\nMode: read-only\n"), "{text}");
    kazoo("read_only.py", &["read", &hosts], TIMEOUT);

    let mut reader = commands::python("read_only.py");
    reader.args(["return", &ensemble.hosts([left, killed[0]])]).stdout(Stdio::piped());
    let mut reader = ChildProcess::start(&mut reader);
    assert_eq!(reader.lines().recv_timeout(TIMEOUT).as_deref(), Ok("read-only"));
    ensemble.serve(killed[0]);
    reader.finish(TIMEOUT);
    assert_eq!(four_letter(ensemble.port(left), "isro").as_deref(), Some("rw"));
}

#[test]
fn local_sessions_have_no_ephemeral_znodes() {
    let ensemble = Ensemble::configured(3, "localSessionsEnabled=true\n");
    let (host, other) = (ensemble.hosts([ensemble.follower()]), ensemble.leader());
    kazoo("local_sessions.py", &["refused", &host, &ensemble.hosts([other])], TIMEOUT);
}

#[test]
fn local_sessions_upgrade_to_global() {
    let options = "localSessionsEnabled=true\nlocalSessionsUpgradingEnabled=true\n";
    let ensemble = Ensemble::configured(3, options);
    let (host, other) = (ensemble.hosts([ensemble.follower()]), ensemble.leader());
    kazoo("local_sessions.py", &["upgraded", &host, &ensemble.hosts([other])], TIMEOUT);
}
