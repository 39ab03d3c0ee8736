//! Tests with more connections than the server has file descriptors.

use std::io::ErrorKind;
use std::net::TcpStream;
use std::process::Command;
use std::time::Duration;

use zablab_harness::{
    Ensemble, RawSession, STARTUP_TIMEOUT, Timeouts, cli_command, finish, loopback, wait_for,
};

const TIMEOUT: Duration = Duration::from_secs(60);

/// Idle connections are evicted in favor of active ones, and descriptors are always reserved for
/// the log.
#[test]
fn idle_connections_do_not_block_clients_or_crash_server() {
    let mut ensemble = Ensemble::stopped(1, "maxClientCnxns=0\n");
    // The server can raise the soft limit but not the hard limit.
    ensemble.set_launcher(1, shell("ulimit -Sn 50; ulimit -Hn 300"));
    ensemble.start_all();
    let call = |_| TcpStream::connect(("127.0.0.1", ensemble.port(1)));
    let crowd: Vec<TcpStream> = (0..500).map_while(|number| call(number).ok()).collect();
    assert_eq!(crowd.len(), 500, "the kernel should accept all connections");
    for path in ["/one", "/two"] {
        let mut client = cli_command(&ensemble.all_hosts());
        client.args(["--wait-for-connection", "create", path]);
        assert_eq!(finish(&mut client, "", TIMEOUT), format!("Created {path}\n"));
    }
}

/// Returns a launcher that first runs `script`.
fn shell(script: &str) -> Command {
    let mut shell = Command::new("/bin/sh");
    shell.args(["-c", &format!(r#"{script}; exec "$@""#), "sh"]);
    shell
}

/// Returns a launcher with the given limit on open files and seven inherited descriptors.
fn with_limit(limit: u32) -> Command {
    shell(&format!("exec 3<&0 4<&0 5<&0 6<&0 7<&0 8<&0 9<&0; ulimit -n {limit}"))
}

/// Opens a session, which causes a log write. Returns `None` if the server refuses the connection.
fn open_session(port: u16) -> Option<RawSession> {
    match RawSession::open(loopback(port), Timeouts::DEFAULT) {
        Err(error) if error.kind() == ErrorKind::ConnectionRefused => panic!("the server exited"),
        result => result.ok(),
    }
}

#[test]
fn sessions_leave_descriptors_for_the_log_under_a_low_limit() {
    let mut ensemble = Ensemble::stopped(1, "maxClientCnxns=0\nsnapCount=2\n");
    ensemble.configure(1, "");
    ensemble.set_launcher(1, with_limit(32));
    let refusal = ensemble.expect_start_failure(1);
    assert!(refusal.contains("the limit of 32 open files is too low"), "{refusal}");

    ensemble.set_launcher(1, with_limit(64));
    ensemble.serve(1);
    let sessions: Vec<RawSession> =
        (0..100).filter_map(|_| open_session(ensemble.port(1))).collect();
    assert!((10..40).contains(&sessions.len()), "{} sessions", sessions.len());
    drop(sessions);
    wait_for(STARTUP_TIMEOUT, || open_session(ensemble.port(1))).expect("writes succeed");
}
