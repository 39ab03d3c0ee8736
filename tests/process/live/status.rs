//! The contents of the status document, and its stream.

use std::io::{BufRead, BufReader};
use std::process::Stdio;

use serde_json::{Value, json};
use zablab_harness::{ChildProcess, Ensemble, cli_command};

/// The length at which the status ends a list.
const ITEMS_MAX: usize = 200;

#[test]
fn stream_shows_sessions_and_watches_in_bounded_lists() {
    let ensemble = Ensemble::supervised(1, &[]);
    let control = ensemble.control();
    let stream = control.send("GET /live/status?follow", &control.headers(), "");
    let lines = BufReader::new(stream).lines().map(|line| line.expect("read failed"));
    let mut documents = lines.filter_map(|line| serde_json::from_str::<Value>(&line).ok());
    let mut with_watches = |total: usize| {
        documents.find(|status| status["watches"]["total"] == total).expect("an open stream")
    };
    assert_eq!(with_watches(0)["sessions"], json!({ "total": 0, "items": [] }));

    let mut cli = cli_command(&ensemble.all_hosts());
    cli.args(["--timeout", "20000"]);
    cli.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
    let mut client = ChildProcess::start(&mut cli);
    let long = format!("/{}", "x".repeat(1000));
    client.send(format!("create -e /e\nls -w /\naddWatch -m PERSISTENT /e\naddWatch {long}\n"));
    let status = with_watches(3);
    let (session, connection) =
        (&status["sessions"]["items"][0], &status["connections"]["items"][0]);
    let expected = json!({
        "id": connection["session"], "timeoutMs": 20_000, "ephemerals": 1, "paths": ["/e"],
        "server": 1, "remote": connection["remote"], "watches": 3,
    });
    assert_eq!(session, &expected);
    let watch =
        |path, kind| json!({ "server": 1, "session": session["id"], "path": path, "kind": kind });
    let shortened = format!("{}…", &long[..256]);
    let expected =
        [watch("/", "children"), watch("/e", "persistent"), watch(&shortened, "recursive")];
    assert_eq!(status["watches"]["items"], json!(expected));
    let state = &status["servers"][0]["state"];
    let create = json!({
        "zxid": state["lastLogged"], "op": "create", "path": "/e", "durable": true, "committed": true,
    });
    assert_eq!(state["recent"][1], create);

    client.send("removewatches /e -a\n");
    for index in 0..ITEMS_MAX {
        client.send(format!("addWatch /w{index}\n"));
    }
    let status = with_watches(ITEMS_MAX + 2);
    assert_eq!(status["watches"]["items"].as_array().map(Vec::len), Some(ITEMS_MAX));
}
