//! What a server logs about elections, refusals and delays, and that a stalled log stops nothing.

use std::fs::File;
use std::io::Write;
use std::net::TcpStream;
use std::process::{Command, Stdio};

use zablab_core::types::Zxid;
use zablab_harness::{
    ChildProcess, Ensemble, Fault, RawSession, STARTUP_TIMEOUT, Session, Standalone, Timeouts,
    loopback, mode, read_frame, wait_for, wait_for_line,
};

use crate::peers::three_servers;

/// Connects and sends a connect request for a new session. Returns the socket and its address.
fn connect(port: u16, last_zxid: u64) -> (TcpStream, String) {
    let session = Session { last_zxid: Zxid(last_zxid), ..Session::default() };
    let socket = RawSession::begin_handshake(loopback(port), session, Timeouts::DEFAULT);
    let socket = socket.expect("the server listens");
    let address = socket.local_addr().expect("the socket is bound").to_string();
    (socket, address)
}

fn serve(server: &Standalone, level: &str, log: impl Into<Stdio>) -> ChildProcess {
    ChildProcess::start(server.command("serve").args(["--log", level]).stderr(log))
}

#[test]
fn refusals_name_the_client_the_limit_and_the_values() {
    let server = Standalone::started("maxClientCnxns=1\njute.maxbuffer=4096\n");
    let log = server.path("data/zablab.log");
    let (_ahead, address) = connect(server.port, 0x5_0000_0007);
    wait_for_line(&log, &["WARN", &address, "zxid 0x500000007", "last zxid is 0x0"]);
    let (mut first, first_address) = connect(server.port, 0);
    read_frame(&mut first).expect("read failed").expect("a connect response");
    let (_second, address) = connect(server.port, 0);
    wait_for_line(&log, &["WARN", &address, "maxClientCnxns=1"]);
    first.write_all(&5000_i32.to_be_bytes()).expect("write failed");
    wait_for_line(&log, &["WARN", &first_address, "session 0x", "5000", "jute.maxbuffer=4096"]);
}

#[test]
fn a_paused_server_blames_itself_and_its_peers_name_it() {
    let mut ensemble = Ensemble::configured(3, "tickTime=200\n");
    let (leader, follower) = (ensemble.leader(), ensemble.follower());
    let [leader_log, follower_log] =
        [leader, follower].map(|id| ensemble.server_dir(id).join("server.log"));
    ensemble.inject(Fault::Pause, &[follower]);
    let disconnected = format!("disconnected server {follower}");
    wait_for_line(&leader_log, &["WARN", &disconnected, "syncLimit=5 (1000 ms)"]);
    // A pause of about syncLimit is reported only as the likely cause.
    std::thread::sleep(std::time::Duration::from_secs(1));
    ensemble.inject(Fault::Resume, &[follower]);
    wait_for_line(&follower_log, &["WARN no longer Following: this server was paused for"]);
}

#[test]
fn the_log_explains_an_election_and_a_later_join() {
    let mut trio = three_servers();
    trio.start_in_order("");
    trio.wait_for_line(2, "looking for a leader, round 1: this server votes for itself");
    trio.wait_for_line(2, "server 3 (LOOKING, round 1) for server 3 (epoch 0, zxid 0x0): adopted");
    trio.wait_for_line(2, "ms; server 3 beats server 2 by server id");
    trio.write(3, 1);
    trio.serve_with(1, "");
    trio.wait_for_line(
        1,
        "(LEADING, round 1) for server 3 (epoch 1, zxid 0x0 when it was elected)",
    );
    trio.wait_for_line(1, "a quorum follows server 3");
    trio.wait_for_line(3, "answered with the current leader");
}

/// The server log is a pipe and the audit log a FIFO. Neither is read until the end.
#[test]
fn stalled_logs_do_not_block_requests() {
    let server = Standalone::new("audit.enable=true\n");
    let fifo = server.path("data/zookeeper_audit.log");
    assert!(Command::new("mkfifo").arg(&fifo).status().is_ok_and(|status| status.success()));
    let _audit = File::options().read(true).write(true).open(&fifo).expect("the FIFO exists");
    let (_log, log_writer) = std::io::pipe().expect("a pipe");
    let _process = serve(&server, "debug", log_writer);
    wait_for(STARTUP_TIMEOUT, || mode(server.port)).expect("the server should start");
    // Both logs quote the paths, which exceed the capacity of a pipe.
    let name = "n".repeat(20_000);
    let creates: String = (0..8).map(|n| format!("create /{name}{n}\n")).collect();
    assert_eq!(server.cli(&creates).matches("Created").count(), 8);
}

#[test]
fn a_wait_for_the_files_lock_names_the_holder() {
    let server = Standalone::new("");
    let path = server.path("data/zablab.files.lock");
    drop(File::create(&path).expect("directory is writable"));
    let held = File::open(&path).expect("the file exists");
    held.lock().expect("the lock is free");
    let log = server.path("log");
    let _process = serve(&server, "info", File::create(&log).expect("directory is writable"));
    let holder = format!("process {} holds it", std::process::id());
    wait_for_line(&log, &["WARN", "zablab.files.lock", &holder]);
    held.unlock().expect("the lock is held");
    wait_for(STARTUP_TIMEOUT, || mode(server.port)).expect("the server should start");
}
