//! Tests of the service commands (`start`, `stop`, `restart`, `status`) and the four-letter words.

use std::fs;
use std::os::unix::net::UnixDatagram;

use zablab_harness::{
    Ensemble, STARTUP_TIMEOUT, Standalone, capture, finish, four_letter, signal, wait_for,
};

use super::certificates::Certificates;

#[test]
fn service_commands_match_zk_server_output() {
    let server = Standalone::new("");
    let not_running = "Error contacting service. It is probably not running.";
    assert!(server.expect("status", 1).contains(not_running));
    assert_eq!(server.expect("start", 0), "Starting zookeeper ... STARTED\n");
    let pid_path = server.path("data").join("zookeeper_server.pid");
    let pid = fs::read_to_string(&pid_path).expect("pid file exists");
    let again = format!("Starting zookeeper ... already running as process {}.\n", pid.trim());
    assert_eq!(server.expect("start", 1), again);
    let port = server.port;
    let status = server.expect("status", 0);
    let expected =
        format!("Client port found: {port}. Client address: 127.0.0.1. Client SSL: false.\n");
    assert_eq!(status, format!("{expected}Mode: standalone\n"));
    server.expect("restart", 0);
    let other_pid = fs::read_to_string(&pid_path).expect("pid file exists");
    assert_ne!(pid, other_pid);
    assert_eq!(server.expect("stop", 0), "Stopping zookeeper ... STOPPED\n");
    assert!(!pid_path.exists());
    let nothing = server.expect("stop", 0);
    assert!(nothing.starts_with("Stopping zookeeper ... no zookeeper to stop"), "{nothing}");
    assert!(server.expect("status", 1).contains(not_running));
}

/// A response on the client port does not prove that the new server started.
#[test]
fn start_fails_if_client_port_is_in_use() {
    let first = Standalone::started("");
    let second = Standalone::on(first.port, "");
    assert_eq!(second.expect("start", 1), "Starting zookeeper ... FAILED TO START\n");
    assert!(!second.path("data/zookeeper_server.pid").exists());
    assert!(second.expect("status", 1).contains("It is probably not running."));
    assert!(first.expect("status", 0).ends_with("Mode: standalone\n"));
}

/// The kernel may take a while to release the resources of a killed process, including its locks.
#[test]
fn starts_immediately_after_sigkill() {
    let server = Standalone::started("");
    for _ in 0..10 {
        let pid = fs::read_to_string(server.path("data/zookeeper_server.pid"));
        signal("KILL", pid.expect("pid file exists").trim().parse().expect("a pid"));
        assert_eq!(server.expect("start", 0), "Starting zookeeper ... STARTED\n");
    }
}

#[test]
fn only_whitelisted_words_are_answered() {
    let server = Standalone::started("");
    let answer = |word| four_letter(server.port, word).expect("server is listening");
    assert!(answer("srvr").contains("Mode: standalone\n"));
    for word in ["ruok", "stat", "mntr", "conf", "isro"] {
        let refused = format!("{word} is not executed because it is not in the whitelist.\n");
        assert_eq!(answer(word), refused);
    }
}

#[test]
fn four_letter_words_and_status_answer_on_an_ensemble() {
    let ensemble = Ensemble::supervised(3, &[]);
    let leader = ensemble.leader();
    for id in ensemble.ids() {
        let port = ensemble.port(id);
        let answer = |word| four_letter(port, word).expect("server is listening");
        let mode = if id == leader { "leader" } else { "follower" };
        assert_eq!(answer("ruok"), "imok");
        assert_eq!(answer("isro"), "rw");
        assert!(answer("srvr").contains(&format!("Mode: {mode}\n")));
        assert!(answer("stat").contains("Clients:\n"));
        assert!(answer("mntr").contains(&format!("zk_server_state\t{mode}\n")));
        let conf = answer("conf");
        assert!(conf.contains(&format!("clientPort={port}\n")), "{conf}");
        assert!(conf.contains(&format!("serverId={id}\n")), "{conf}");
        assert!(conf.contains("membership: \n"), "{conf}");

        let status = capture(&mut ensemble.command(id, "status"));
        assert!(status.stdout.ends_with(&format!("Mode: {mode}\n")), "{status:?}");
    }
    assert_eq!(ensemble.metric(leader, "zk_synced_followers"), 2);
}

#[test]
fn status_and_stop_work_after_config_becomes_invalid() {
    let certificates = Certificates::new();
    certificates.add("server");
    let server = Standalone::new(&certificates.server_lines());
    let text = fs::read_to_string(server.config()).expect("file exists");
    let write = |text: String| fs::write(server.config(), text).expect("file is writable");
    write(text.replace("clientPort", "secureClientPort"));
    server.expect("start", 0);
    write(text + "tickTime=soon\n");
    server.expect("restart", 2);
    assert!(server.expect("status", 0).ends_with("Client SSL: true.\nMode: standalone\n"));
    assert_eq!(server.expect("stop", 0), "Stopping zookeeper ... STOPPED\n");
}

#[test]
fn server_removed_by_reconfig_reports_status() {
    let ensemble = Ensemble::configured(3, "reconfigEnabled=true\nskipACL=yes\n");
    let (leader, gone) = (ensemble.leader(), ensemble.follower());
    ensemble.cli(leader, &format!("reconfig -remove {gone}\n"));
    let knows =
        |conf: &String| conf.contains("server.") && !conf.contains(&format!("server.{gone}="));
    let conf = wait_for(STARTUP_TIMEOUT, || four_letter(ensemble.port(gone), "conf").filter(knows));
    assert!(conf.expect("removed server keeps following").contains("quorumPort="));
    capture(&mut ensemble.command(gone, "status")).expect(0, "Mode: follower\n");
    assert_eq!(ensemble.metric(leader, "zk_quorum_size"), 2);
    assert_eq!(ensemble.metric(leader, "zk_synced_non_voting_followers"), 1);
}

#[test]
fn notifies_systemd_when_ready() {
    let server = Standalone::new("");
    let path = server.path("notify");
    let systemd = UnixDatagram::bind(&path).expect("socket binds");
    systemd.set_read_timeout(Some(STARTUP_TIMEOUT)).expect("socket option is set");
    let mut start = server.command("start");
    start.env("NOTIFY_SOCKET", path);
    finish(&mut start, "", STARTUP_TIMEOUT);
    let mut message = [0; 16];
    let length = systemd.recv(&mut message).expect("notification arrives");
    assert_eq!(&message[..length], b"READY=1");
}
