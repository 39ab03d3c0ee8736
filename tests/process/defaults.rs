//! Tests the defaults that involve a server's files, logs and recordings. `sim/tests/defaults.rs`
//! tests the protocol's rules.

use std::fs;
use std::os::unix::fs::PermissionsExt;

use zablab_harness::requests::{create, create_ephemeral};
use zablab_harness::{
    Ensemble, Fault, RawSession, Session, Timeouts, capture, cli_command, contents,
};
use zablab_sim::recorded::{StopReason, replay};

fn can_resume(ensemble: &Ensemble, session: Session) -> bool {
    RawSession::resume(ensemble.address(1), session, Timeouts::DEFAULT).is_ok()
}

#[test]
fn an_empty_voter_says_whom_it_waits_for_and_initialize_skips_the_wait() {
    let mut ensemble = Ensemble::start(3);
    ensemble.write(1, 1);
    ensemble.inject(Fault::Crash, &[1, 2, 3]);
    fs::remove_dir_all(ensemble.data_dir(3).join("version-2")).expect("the server has data");

    ensemble.spawn(2);
    ensemble.spawn(3);
    ensemble.wait_for_line(3, "so it waits for server 1 before");
    let printed = capture(&mut ensemble.command(3, "status")).stdout;
    assert!(printed.contains("waits for server 1") && printed.contains("initialize"), "{printed}");

    ensemble.crash(3);
    fs::write(ensemble.data_dir(3).join("initialize"), "").expect("directory is writable");
    ensemble.serve(3);
}

#[test]
fn sessions_survive_the_secret_of_a_standalone_server_and_new_ones_need_it() {
    let mut ensemble = Ensemble::configured(1, "");
    ensemble.crash(1);
    fs::remove_file(ensemble.data_dir(1).join("sessionSecret")).expect("the server has a secret");
    ensemble.serve_with(1, "session.secret_passwords=off\n");
    let older = ensemble.connect(1).session;
    ensemble.crash(1);
    ensemble.serve_with(1, "");
    let newer = ensemble.connect(1).session;

    ensemble.crash(1);
    ensemble.serve(1);
    assert!(can_resume(&ensemble, older) && can_resume(&ensemble, newer));
    assert!(!can_resume(&ensemble, Session::with_id(newer.id)));
}

#[test]
fn other_users_cannot_read_data_files() {
    let mut ensemble = Ensemble::start(1);
    ensemble.write(1, 1);
    ensemble.inject(Fault::Stop, &[1]);

    let data = ensemble.data_dir(1);
    let data_files = || contents(&data.join("version-2")).into_keys();
    let assert_closed = || {
        for path in data_files().chain([data.join("sessionSecret")]) {
            let mode = fs::metadata(&path).expect("the file exists").permissions().mode();
            assert_eq!(mode & 0o007, 0, "{}", path.display());
        }
    };
    assert_closed();

    // These are the modes of ZooKeeper, and of releases up to 0.6.0.
    for path in data_files() {
        fs::set_permissions(path, fs::Permissions::from_mode(0o644)).expect("chmod failed");
    }
    ensemble.serve_with(1, "");
    ensemble.inject(Fault::Stop, &[1]);
    assert_closed();
}

#[test]
fn a_recording_has_no_password_of_an_acl_that_a_follower_forwards() {
    let ensemble = Ensemble::supervised(3, &[]);
    let commands = "addauth digest bob:secret\ncreate /a x auth:bob:secret:cdrwa\n\
                    setAcl /a auth:bob:secret:ra,auth:bob:secret2:w\ngetAcl /a\n";
    assert!(ensemble.cli(ensemble.follower(), commands).contains("bob:fyVmFCwVbTJY"));

    let file = fs::read(ensemble.dir().join("live.zrec")).expect("the servers are recorded");
    assert!(!file.windows(10).any(|part| part == b"bob:secret"));
    let replayed = replay(&file, |_| {}).expect("the recording opens");
    assert_eq!(replayed.stop.reason, StopReason::End, "{:?}", replayed.stop);
}

#[test]
fn a_recording_has_no_password_and_replays_exactly() {
    let options = ["--set", "ssl.keyStore.password=in-zoo-cfg", "--set", "syncLimit=3"];
    let ensemble = Ensemble::supervised(1, &options);
    let login = "addauth digest alice:the-password\n";
    ensemble.cli(1, &format!("{login}create /private x auth::cdrwa\nget /private\n"));
    let rejected =
        capture(cli_command(&ensemble.hosts([1])).args(["addauth", "bearer", "the-token"]));
    assert_ne!(rejected.code, Some(0));

    let mut client = ensemble.connect(1);
    client.expect_success(&create_ephemeral("/lock"));
    let session = client.session;
    assert!(!can_resume(&ensemble, Session::with_id(session.id)));
    let mut resumed = RawSession::resume(ensemble.address(1), session, Timeouts::DEFAULT)
        .expect("the password is right");
    resumed.expect_success(&create("/after"));

    let file = fs::read(ensemble.dir().join("live.zrec")).expect("the servers are recorded");
    for secret in [b"the-password", &b"the-token"[..], b"in-zoo-cfg", &session.password] {
        assert!(!file.windows(secret.len()).any(|part| part == secret), "{secret:?}");
    }
    let replayed = replay(&file, |_| {}).expect("the recording opens");
    assert_eq!(replayed.stop.reason, StopReason::End, "{:?}", replayed.stop);
    let world = replayed.timeline.world();
    let server = world.nodes().find_map(|(_, node)| node.process()).expect("the server runs");
    assert!(server.database().tree.get("/after").is_some() && world.violations().is_empty());
}
