//! `zablab status HOST:PORT,...`

use std::io::{Read, Write};
use std::net::TcpListener;
use std::{fs, thread};

use serde_json::{Value, json};
use zablab_harness::{Ensemble, Fault, Standalone, TempDir, capture, free_ports, loopback};

use super::{ONLY_SRVR, command, log_in, server_with_user};

/// A busy machine must not make a server look silent.
const PATIENT: &str = "--timeout=30s";

fn status_json(arguments: &[&str]) -> (Option<i32>, Value) {
    let output = capture(command(&["status", "--json"]).args(arguments));
    (output.code, serde_json::from_str(&output.stdout).unwrap_or_else(|_| panic!("{output:?}")))
}

fn column(status: &Value, field: &str) -> Value {
    let servers = status["servers"].as_array().expect("a list");
    servers.iter().map(|server| server[field].clone()).collect()
}

/// Answers each command with `answer`, and returns its address.
fn other_program(answer: &'static str) -> String {
    let listener = TcpListener::bind(loopback(0)).expect("a free port");
    let address = listener.local_addr().expect("an address").to_string();
    thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let _ = stream.read_exact(&mut [0; 4]);
            let _ = stream.write_all(answer.as_bytes());
        }
    });
    address
}

#[test]
fn the_exit_code_says_whether_a_quorum_serves() {
    let mut ensemble = Ensemble::configured(3, ONLY_SRVR);
    let (leader, follower) = (ensemble.leader(), ensemble.follower());
    let other = 6 - leader - follower;
    let hosts = ensemble.hosts([follower, leader, other]);

    let (code, status) = status_json(&[PATIENT, &hosts]);
    assert_eq!(code, Some(0), "{status}");
    assert_eq!(column(&status, "id"), json!([follower, leader, other]));
    assert_eq!(column(&status, "state"), json!(["follower", "leader", "follower"]));
    assert_eq!((&status["epoch"], &status["timeouts"]), (&json!(1), &Value::Null));

    let alone = capture(&mut command(&["status", PATIENT, &ensemble.hosts([follower])]));
    alone.expect(3, "list the other servers");

    ensemble.crash(other);
    let table = capture(&mut command(&["status", PATIENT, &hosts]));
    table.expect(0, &format!("{} leads epoch 1, with 2 of 3 voters", ensemble.address(leader)));
    table.expect(0, &format!("{}: connection refused", ensemble.address(other)));

    // The leader keeps its mode for syncLimit, but can commit nothing.
    ensemble.inject(Fault::Pause, &[follower]);
    let (code, status) = status_json(&["--timeout=1s", &hosts]);
    assert_eq!((code, &status["servers"][0]["state"]), (Some(1), &json!("silent")), "{status}");
}

#[test]
fn a_configuration_file_or_conf_gives_the_timeouts() {
    let server = Standalone::started("tickTime=700\n4lw.commands.whitelist=conf\n");
    let (code, status) = status_json(&[PATIENT, &loopback(server.port).to_string()]);
    assert_eq!((code, &status["timeouts"]["tickMs"]), (Some(0), &json!(700)), "{status}");

    // The file belongs to another host, which has its data directory and its myid.
    let folder = TempDir::new();
    let path = folder.path().join("zoo.cfg");
    let first = free_ports(2);
    let lines = format!(
        "dataDir=/missing\ntickTime=300\nsyncLimit=7\nserver.4=127.0.0.1:1:2;{first}\n\
         server.9=127.0.0.1:3:4:observer;{}\n",
        first + 1
    );
    fs::write(&path, lines).expect("the directory is writable");
    let path = path.display().to_string();

    let (code, status) = status_json(&["--all", &path]);
    assert_eq!((code, &status["timeouts"]["syncLimit"]), (Some(1), &json!(7)), "{status}");
    assert_eq!(column(&status, "id"), json!([4, 9]));
    assert_eq!(column(&status, "observer"), json!([false, true]));
    capture(&mut command(&["status", "--json", &path])).expect(2, "--all");
}

#[test]
fn each_wrong_address_gets_its_cause() {
    // No name server is asked for a label of more than 63 bytes.
    let unknown = format!("{}.invalid:2181", "x".repeat(64));
    let cases = [
        (unknown, "unresolved", "the name does not resolve"),
        (loopback(free_ports(1)).to_string(), "refused", "listens on another port"),
        (other_program(""), "closed", "this is not a client port"),
        (other_program("HTTP/1.1 400 \u{1b}[2J\r\n"), "not-zookeeper", r"HTTP/1.1 400 \u{1b}[2J"),
        (
            other_program("srvr is not executed because it is not in the whitelist.\n"),
            "not-whitelisted",
            "4lw.commands.whitelist",
        ),
    ];
    for (address, state, cause) in cases {
        let output = capture(&mut command(&["status", PATIENT, &address]));
        output.expect(1, state);
        output.expect(1, cause);
    }
    capture(&mut command(&["status", "a:b"])).expect(2, "invalid server \"a:b\"");
    capture(&mut command(&["watch", "zoo1"])).expect(2, "expected HOST:PORT");
}

#[test]
fn a_failed_login_is_named() {
    let folder = TempDir::new();
    let server = server_with_user(&folder);
    server.expect("start", 0);
    let address = loopback(server.port).to_string();
    let run = |arguments: &[&str], password| {
        capture(log_in(command(arguments).args([PATIENT, &address]), &folder, password))
    };

    assert!(!run(&["status"], "secret").stdout.contains("SASL"));
    run(&["status"], "wrong").expect(0, "SASL authentication failed");
    let page = folder.path().display().to_string();
    run(&["watch", "--http=0", "--page", &page], "wrong").expect(1, "SASL authentication failed");
}

#[test]
fn a_secure_port_needs_tls() {
    let (certificates, secure) = (crate::tls::issue_test_certificates(), free_ports(1));
    let lines = format!("secureClientPort={secure}\nsecureClientPortAddress=127.0.0.1\n");
    let server = Standalone::started(&(certificates.server_lines() + &lines));
    let status = |port: u16, has_tls: bool| {
        let mut status = command(&["status", PATIENT, &format!("localhost:{port}")]);
        if has_tls {
            status.args(["--tls", "--ca=root.crt", "--cert=bob.pem"]);
        }
        capture(status.current_dir(certificates.path()))
    };

    status(secure, true).expect(0, "standalone");
    status(secure, false).expect(1, "needs TLS (--tls)");
    status(server.port, true).expect(1, "this may not be a TLS port");
}
