//! Who can reach the control routes, and what a server does without a running `zablab up`.

use std::fs;
use std::io::ErrorKind;
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt;

use serde_json::json;
use zablab_harness::{Ensemble, STARTUP_TIMEOUT, mode, wait_until};

#[test]
fn routes_need_the_token_a_loopback_host_and_no_foreign_origin() {
    let ensemble = Ensemble::supervised(1, &[]);
    let control = ensemble.control();
    let (host, token, pid) = (&control.host, &control.token, control.pid(1));
    let port = host.rsplit(':').next().expect("a port");
    let bearer = format!("Authorization: Bearer {token}\r\n");
    let valid = control.headers();
    let rejected = [
        format!("Host: {host}\r\n"),
        format!("Host: {host}\r\nAuthorization: Bearer \r\n"),
        format!("Host: {host}\r\nAuthorization: Bearer {}\r\n", "0".repeat(32)),
        format!("Host: {host}\r\nAuthorization: Basic {token}\r\n"),
        bearer.clone(),
        format!("Host: a.example:{port}\r\n{bearer}"),
        format!("Host: 127.0.0.1:1\r\n{bearer}"),
        format!("{valid}Host: a.example\r\n"),
        format!("{valid}Origin: http://a.example\r\n"),
        format!("{valid}Origin: http://127.0.0.1:1\r\n"),
        format!("{valid}Origin: null\r\n"),
    ];
    for request in [
        "GET /live/status",
        "GET /live/status?follow",
        "GET /live/recording?from=0",
        "POST /live/action",
        "POST /live/restart",
        "GET /live/test/recording",
        "POST /live/session/poll",
        "OPTIONS /live/action",
        "GET /live/unknown",
    ] {
        for headers in &rejected {
            let (code, head, body) = control.exchange(request, headers, r#"{"action":"kill 1"}"#);
            assert_eq!(code, 403, "{request}\n{headers}");
            assert!(body.contains(r#""error":"forbidden""#), "{body}");
            assert!(!head.contains("access-control"), "{head}");
        }
    }
    assert_eq!(control.pid(1), pid);

    let own_page = format!("Host: localhost:{port}\r\nOrigin: http://localhost:{port}\r\n{bearer}");
    assert_eq!(control.exchange("GET /live/status", &own_page, "").0, 200);
    let (_, _, list) = control.exchange("GET /servers", &format!("Host: {host}\r\n"), "");
    assert!(list.contains(&format!("<td>{pid}<td>")) && !list.contains(token), "{list}");
    for (request, body, code, error) in [
        ("POST /live/test/restore", r#"{"test":0}"#, 400, "invalid-request"),
        ("GET /live/action", "", 404, "not-found"),
        ("POST /live/action", "kill 1", 400, "invalid-request"),
        ("POST /live/action", r#"{"action":"kill 2"}"#, 400, "invalid-action"),
        ("POST /live/action", r#"{"action":"start 1"}"#, 409, "not-possible"),
    ] {
        let (actual, response) = control.request(request, body);
        assert_eq!((actual, &response["error"]), (code, &json!(error)), "{response}");
    }
}

/// Returns the number of TCP sockets of a process.
fn count_tcp_sockets(pid: u32) -> usize {
    let table = fs::read_to_string(format!("/proc/{pid}/net/tcp")).expect("/proc is readable");
    let links = fs::read_dir(format!("/proc/{pid}/fd")).expect("/proc is readable").flatten();
    let open: Vec<_> = links.filter_map(|link| fs::read_link(link.path()).ok()).collect();
    let inodes = table.lines().filter_map(|line| line.split_whitespace().nth(9));
    inodes.filter(|inode| open.contains(&format!("socket:[{inode}]").into())).count()
}

#[test]
fn files_are_private_and_harmless_once_up_has_ended() {
    let mut ensemble = Ensemble::supervised(1, &[]);
    let control = ensemble.control();
    let attach_file = ensemble.server_dir(1).join("data/zablab.attach");
    let control_file = ensemble.dir().join("control.json");
    for file in [&attach_file, &control_file] {
        assert_eq!(file.metadata().expect("it exists").permissions().mode() & 0o777, 0o600);
    }
    let old_control = fs::read(&control_file).expect("read failed");
    ensemble.end();
    assert!(!attach_file.exists() && !control_file.exists());
    control.expect_fault("kill 1", 3, "no running `zablab up`");
    fs::write(&control_file, &old_control).expect("directory is writable");
    control.expect_fault("kill 1", 3, "no running `zablab up`");

    // The port in the file of a killed `up` now belongs to another program.
    let other_program = TcpListener::bind("127.0.0.1:0").expect("a free port");
    let port = other_program.local_addr().expect("a local address").port();
    let stale = json!({ "port": port, "token": control.token, "server": 1 }).to_string();
    for content in [None, Some(stale)] {
        if let Some(content) = content {
            fs::write(&attach_file, content).expect("directory is writable");
        }
        ensemble.serve(1);
        let pid = ensemble.pid(1);
        let only_listens = || count_tcp_sockets(pid) == 1;
        assert!(wait_until(STARTUP_TIMEOUT, only_listens), "only the client port is open");
        control.expect_fault("lose-request create /", 3, "no running `zablab up`");
        ensemble.crash(1);
    }
    other_program.set_nonblocking(true).expect("a socket option");
    assert_eq!(other_program.accept().err().map(|error| error.kind()), Some(ErrorKind::WouldBlock));

    // A new run replaces both files, and rejects the old token.
    ensemble.start_up(&[]);
    let pid = ensemble.control().pid(1);
    fs::write(&control_file, &old_control).expect("directory is writable");
    control.expect_fault("kill 1", 3, "out of date");
    assert_eq!(pid, ensemble.pid(1));
    assert!(mode(ensemble.port(1)).is_some());
}
