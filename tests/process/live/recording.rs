//! Tests of the recording's file, route and limits.

use std::fs;
use std::io::{BufRead, BufReader, Read};
use std::net::TcpStream;
use std::os::unix::fs::PermissionsExt;

use serde_json::json;
use zablab_core::recording::{Content, EndReason, Reader};
use zablab_harness::requests::{create, set_data};
use zablab_harness::{Control, Ensemble, cli};

/// Requests the recording, and returns the response after its head.
fn follow(control: &Control, query: &str) -> BufReader<TcpStream> {
    let request = format!("GET /live/recording?{query}");
    let mut response = BufReader::new(control.send(&request, &control.headers(), ""));
    let head: Vec<String> =
        response.by_ref().lines().map_while(Result::ok).take_while(|it| !it.is_empty()).collect();
    assert!(head[0].contains(" 200 "), "{head:?}");
    response
}

fn read_to_end(mut response: impl Read) -> Vec<u8> {
    let mut bytes = Vec::new();
    response.read_to_end(&mut bytes).expect("the stream ends with the recording");
    bytes
}

fn contains(bytes: &[u8], text: &str) -> bool {
    bytes.windows(text.len()).any(|window| window == text.as_bytes())
}

fn end_reason(file: &[u8]) -> Option<EndReason> {
    let mut reader = Reader::default();
    reader.push(file);
    match std::iter::from_fn(|| reader.next_record().expect("a valid file")).last()?.content {
        Content::End { reason, .. } => Some(reason),
        _ => None,
    }
}

fn assert_state(control: &Control, state: &str, reason: Option<&str>) {
    let recording = &control.status()["recording"];
    assert_eq!(json!([recording["state"], recording["reason"]]), json!([state, reason]));
}

#[test]
fn streams_the_file_until_a_restart_replaces_it() {
    let mut ensemble = Ensemble::supervised(1, &[]);
    let (control, path) = (ensemble.control(), ensemble.dir().join("live.zrec"));
    assert_eq!(path.metadata().expect("the file exists").permissions().mode() & 0o777, 0o600);
    assert_state(&control, "on", None);
    let id = control.status()["recording"]["id"].as_str().expect("an id").to_owned();
    let (mut whole, rest) = (follow(&control, ""), follow(&control, &format!("from=9&id={id}")));

    cli(&ensemble.all_hosts(), "create /streamed");
    let mut received = Vec::new();
    while !contains(&received, "/streamed") {
        assert!(whole.read_until(b'd', &mut received).expect("more bytes") > 0);
    }
    for from in ["99999999", "-1", "x", ""] {
        let (code, error) = control.request(&format!("GET /live/recording?from={from}"), "");
        assert_eq!((code, &error["error"]), (400, &json!("invalid-request")), "{from}");
    }

    control.restart();
    received.extend(read_to_end(whole));
    assert_eq!(end_reason(&received), Some(EndReason::Stopped));
    assert_eq!(read_to_end(rest), received[9..]);
    assert_state(&control, "on", None);
    assert_eq!(control.request(&format!("GET /live/recording?id={id}"), "").0, 409);

    ensemble.end();
    assert!(!path.exists());
    // What a killed `up` leaves behind.
    fs::write(&path, &received[..received.len() / 2]).expect("directory is writable");
    ensemble.start_up(&[]);
    let replaced = fs::read(&path).expect("the file exists");
    assert!(!replaced.starts_with(&received[..received.len() / 2]));
    assert_eq!(end_reason(&replaced), None);
}

#[test]
fn the_server_outlives_the_size_limits() {
    let ensemble = Ensemble::supervised(1, &[]);
    let (control, hosts) = (ensemble.control(), ensemble.all_hosts());
    let mut client = ensemble.connect(1);
    for path in (0..9).map(|index| format!("/large{index}")) {
        let requests = [create(&path), set_data(&path, 1_000_000)];
        client.pipeline(&requests).expect("the server is serving");
    }
    // The server rejects writes to the missing znode, which keeps its log small.
    for _ in 0..26 {
        client.call(&set_data("/missing", 1_000_000)).expect("the server is serving");
    }
    assert_state(&control, "full", Some("full"));
    let size = control.status()["recording"]["bytes"].as_u64().expect("a size");
    assert!((32 << 20..33 << 20).contains(&size), "{size}");
    let tail = read_to_end(follow(&control, &format!("from={}", size - 1000)));
    assert!(contains(&tail, "limit of 32 MiB"));

    control.restart();
    assert_state(&control, "off", Some("data-too-large"));
    assert_eq!(end_reason(&read_to_end(follow(&control, ""))), Some(EndReason::DataTooLarge));
    cli(&hosts, "delete /large0");
}

#[test]
fn a_server_with_other_settings_ends_the_recording() {
    let ensemble = Ensemble::supervised(1, &[]);
    let (control, dir) = (ensemble.control(), ensemble.server_dir(1));
    let jaas = dir.join("jaas.conf");
    let module = "org.apache.zookeeper.server.auth.DigestLoginModule";
    let users = format!("Server {{ {module} required user_a=\"secret\"; }};");
    fs::write(&jaas, users).expect("directory is writable");
    let sasl = format!("-Djava.security.auth.login.config={}", jaas.display());
    for (option, cause) in [("-Dzookeeper.snapCount=50", "-D option"), (&sasl, "SASL")] {
        fs::write(dir.join("java.env"), format!("JVMFLAGS={option}\n")).expect("write failed");
        control.restart();
        cli(&ensemble.all_hosts(), "create -s /unrecorded");
        assert_state(&control, "off", Some("unsupported"));
        let file = read_to_end(follow(&control, ""));
        assert!(contains(&file, cause) && !contains(&file, "/unrecorded"), "{option}");
    }
}

#[test]
fn a_password_that_the_server_keeps_ends_the_recording() {
    let ensemble = Ensemble::supervised(1, &[]);
    let control = ensemble.control();
    for command in ["addauth digest hunter2", "create /a x digest:bob:hunter2:cdrwa"] {
        control.restart();
        cli(&ensemble.all_hosts(), command);
        assert_state(&control, "off", Some("password"));
        let file = read_to_end(follow(&control, ""));
        assert_eq!(end_reason(&file), Some(EndReason::Password));
        assert!(!contains(&file, "hunter2"), "{command}");
    }
}

#[test]
fn snapshots_take_no_more_space_than_the_writes() {
    const VALUE_BYTES: usize = 200_000;
    const ZNODES: usize = 25;
    const ROUNDS: usize = 4;
    let ensemble = Ensemble::supervised(1, &[]);
    let mut client = ensemble.connect(1);
    let paths = || (0..ZNODES).map(|index| format!("/{index}"));
    for path in paths() {
        client.expect_success(&create(&path));
    }
    for path in (0..ROUNDS).flat_map(|_| paths()) {
        client.expect_success(&set_data(&path, VALUE_BYTES));
    }

    let files = fs::read_dir(ensemble.data_dir(1).join("version-2")).expect("the server has data");
    let snapshots =
        files.flatten().filter(|it| it.file_name().to_string_lossy().starts_with("snap"));
    let bytes: u64 = snapshots.flat_map(|it| it.metadata()).map(|it| it.len()).sum();
    let tree = (ZNODES * VALUE_BYTES) as u64;
    assert!((tree..=ROUNDS as u64 * tree).contains(&bytes), "{bytes}");
}

#[test]
fn no_record_creates_no_file() {
    let ensemble = Ensemble::supervised(1, &["--no-record"]);
    let control = ensemble.control();
    control.restart();
    assert_state(&control, "off", Some("disabled"));
    assert_eq!(control.request("GET /live/recording", "").0, 409);
    assert!(!ensemble.dir().join("live.zrec").exists());
}
