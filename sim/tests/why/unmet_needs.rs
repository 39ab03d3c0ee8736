//! Tests of the endings in which a host cannot finish or is surprised, of the harms that pass, and
//! of how causes are merged and ordered.

use serde_json::{Value, json};

use super::{BadRun, Lab, ask, script_of, search_in_lab, why_json};

const START: &str =
    "zablab script 2; given established; a: connect 3,2,1; b: connect 1,2,3; advance 1s";
const ZNODE: &str = "a: create /x \"old\"; advance 1s";
const PAXOS: &str = "zablab script 2; given paxos acceptors 3; given paxos proposers 2";
const IGNORED_COMMANDS: &str = "given paxos learners 1; L1: read; P2: accept; crash P2; P2: read";
const WIPED_ACCEPTOR: &str = "crash A3; P1: propose \"x\"; advance 1s; crash A1; crash A2; \
    wipe A2; start A2; start A3; P2: propose \"y\"; advance 3s";

pub const RUNS: &[BadRun] = &[
    (
        &[START, "a: enter /b number 2; b: crash; advance 4s"],
        "client-blocked",
        "needs more members than the 1 that it has. B has crashed.",
        &["b: crash"],
    ),
    (
        &[START, ZNODE, "b: await /x; a: pause; advance 4s"],
        "client-blocked",
        "must delete /x first. A is paused.",
        &["a: pause"],
    ),
    (&[START, "b: take /q; a: crash; advance 4s"], "client-blocked", "/q is empty", &["a: crash"]),
    (
        &[START, "a: lock /l; b: lock /m; advance 1s; a: lock /m; b: lock /l; advance 4s"],
        "client-blocked",
        "A waits for B at /m. B waits for A at /l. This is a deadlock",
        &["a: lock /l", "b: lock /m", "a: lock /m", "b: lock /l"],
    ),
    (
        &[START, "isolate 2; advance 12s"],
        "cut-off",
        "S2 is left out, while the ensemble serves. S2 is cut off from S3.",
        &["isolate 2"],
    ),
    (
        &[START, "crash 2; c: connect 2; d: connect 2; advance 4s"],
        "cannot-connect",
        "C cannot connect to any of its servers. The same is true of D. S2 is down.",
        &["crash 2"],
    ),
    (
        &[START, ZNODE, "delay 3->1 3s; a: set /x \"new\"; advance 1s; b: get /x; advance 1s"],
        "stale-read",
        "B's getData /x returned the stale value “old”. S1 answered",
        &["delay 3->1 3s"],
    ),
    (
        &[START, "a: create /y; advance 25ms; crash 3; advance 3s; a: create /y; advance 1s"],
        "applied-despite-error",
        "A's retry then failed: the znode already exists",
        &["crash 3"],
    ),
    (
        &[
            START,
            "a: create /y sequential; advance 25ms; crash 3; advance 3s",
            "a: create /y sequential; advance 1s",
        ],
        "applied-twice",
        "A's create /y took effect twice.",
        &["crash 3"],
    ),
    (
        &[START, "a: create /y; crash 3; advance 3s"],
        "write-failed",
        "It will never be committed.",
        &["crash 3"],
    ),
    (
        &[
            START,
            ZNODE,
            "b: follow /x; advance 1s; b: pause for 1s; a: set /x \"1\"; advance 500ms",
            "a: set /x \"2\"; advance 1s",
        ],
        "missed-change",
        "B missed one version of /x",
        &["b: pause for 1s"],
    ),
    (
        &[
            START,
            "b: exists /x watch; advance 1s; b: disconnect",
            ZNODE,
            "a: delete /x; advance 1s; b: connect 1; advance 5s",
        ],
        "missed-change",
        "The znode changed before B reconnected",
        &["b: disconnect"],
    ),
    (
        &[START, "a: lock /l; advance 1s; b: lock /l; pause-until-expired a; advance 20s"],
        "two-holders",
        "A and B both believed that they held /l.",
        &["pause-until-expired a"],
    ),
    (
        &[START, "pause-until-expired a; advance 20s"],
        "session-expired",
        "A has lost its session.",
        &["pause-until-expired a"],
    ),
    (
        &[START, "crash 1,2; a: create /y; advance 6s; start 1; advance 4s"],
        "no-quorum",
        "could not commit any write for",
        &["crash 1,2"],
    ),
    (
        &[START, "crash 1; zoo-cfg 1 names 1; start 1; advance 2s; crash 1; advance 1s"],
        "split-brain",
        "The ensemble was split: S1 and S3",
        &["zoo-cfg 1 names 1"],
    ),
    (
        &[START, "slow-disk 1,2 60s; a: create /y; advance 16s"],
        "no-leader",
        "The disks of S1 and S2 take 60 s per fsync.",
        &["slow-disk 1,2 60s"],
    ),
    (
        &[
            "given reconfig on; given skip-acl on",
            START,
            "a: reconfig members 2,3; advance 2s; crash 2; advance 1s",
        ],
        "no-quorum",
        "A quorum needs 2 of the 2 voters.",
        &["a: reconfig members 2,3", "crash 2"],
    ),
    (
        &[PAXOS, "crash A1; crash A2; P1: propose \"x\"; advance 1s"],
        "nothing-chosen",
        "2 of the 3 acceptors. A1 and A2 are down.",
        &["crash A1", "crash A2"],
    ),
    (
        &[
            PAXOS,
            "P1: prepare \"x\"; advance 1s; P2: prepare \"y\"; advance 1s; P1: accept; advance 1s",
            "P1: prepare \"z\"; advance 1s; P2: accept; advance 1s",
        ],
        "nothing-chosen",
        "P1 and P2 have each been preempted.",
        &["P1: prepare \"x\"", "P2: prepare \"y\"", "P1: prepare \"z\""],
    ),
    (
        &[PAXOS, WIPED_ACCEPTOR],
        "two-values",
        "“x” was chosen first, and then “y”. A2 restarted, and had forgotten",
        &["wipe A2", "crash A3", "crash A1"],
    ),
    (
        &[
            "zablab script 2; given paxos peers 3",
            "isolate A3; A1: propose \"x\"; A3: read; advance 2s",
        ],
        "read-failed",
        "A3 is cut off from A1 and A2.",
        &["isolate A3"],
    ),
    (
        &[
            START,
            "a: enter /b number 2; b: enter /b number 2; advance 1s",
            "a: leave /b; b: pause; advance 4s",
        ],
        "client-blocked",
        "A waits for B at /b. B is paused.",
        &["b: pause"],
    ),
    (
        &[START, "a: put /q \"1\"; advance 1s; b: take /q; advance 65ms; crash 1; advance 4s"],
        "applied-despite-error",
        "B's delete /q/",
        &["crash 1"],
    ),
    (
        &[
            START,
            ZNODE,
            "a: set /x \"1\"; advance 25ms; crash 3 for 1s; advance 4s",
            "a: set /x \"2\"; crash 2; advance 4s",
        ],
        "applied-despite-error",
        "A's setData /x “1” took effect",
        &["crash 3 for 1s"],
    ),
    (
        &[
            START,
            ZNODE,
            "a: set-acl /x \"world:anyone:r\"; advance 1s; b: set /x \"2\"; advance 1s",
        ],
        "request-denied",
        "B's setData /x was rejected: the ACL denies access",
        &["a: create /x \"old\"", "a: set-acl /x \"world:anyone:r\"", "b: set /x \"2\""],
    ),
    (
        &[START, "a: auth unknown \"x\"; advance 1s; a: get /; advance 1s"],
        "request-denied",
        "(AUTHFAILED). After a failed authentication",
        &["a: auth unknown \"x\""],
    ),
    (
        &[START, "a: reconfig members 2,3; advance 1s"],
        "request-denied",
        "(RECONFIGDISABLED). A rejected reconfig",
        &["a: reconfig members 2,3"],
    ),
    (
        &[
            "given enforce-quota on",
            START,
            ZNODE,
            "a: cli \"setquota -N 1 /x\"; advance 1s; b: create /x/y; advance 1s",
        ],
        "request-denied",
        "would have exceeded a hard quota",
        &[
            "given enforce-quota on",
            "a: create /x \"old\"",
            "a: cli \"setquota -N 1 /x\"",
            "b: create /x/y",
        ],
    ),
    (
        &[START, "a: pause; advance 15s"],
        "session-expired",
        "A's session has expired, and A has not learned that yet.",
        &["a: pause"],
    ),
    (
        &[
            "given read-only-mode on",
            START,
            "c: connect 1 timeout 40s read-only; advance 1s; isolate 1; advance 20s",
        ],
        "session-refused",
        "C's connect string has only S1",
        &["isolate 1"],
    ),
    (
        &[START, ZNODE, "a: set /x \"new\"; advance 25ms; reset a 3; advance 3s"],
        "applied-despite-error",
        "A's setData /x “new” took effect",
        &["reset a 3"],
    ),
    (
        &[PAXOS, IGNORED_COMMANDS, "crash A1; slow-disk A2 9s; P1: propose \"x\"; advance 4s"],
        "nothing-chosen",
        "A1 is down. A2's disk takes 9 s per fsync.",
        &["crash A1", "slow-disk A2 9s"],
    ),
];

/// Returns the phrases of the causes that the lab finds.
fn causes_in_lab(text: &str) -> Vec<Value> {
    let mut lab = Lab::new();
    let length = ask(&mut lab, json!({"do": "open", "played": text}))["view"]["length"].clone();
    let explanation = search_in_lab(&mut lab, 0, &length);
    let suspects = explanation["suspects"].as_array().expect("a list").iter();
    suspects.filter(|it| it["group"] == "alone").map(|it| it["phrase"].clone()).collect()
}

#[test]
fn the_lab_names_the_hosts_of_a_reset() {
    let text = script_of(&[START, "a: create /y; advance 25ms; reset a 3; advance 3s"]);
    let args = &causes_in_lab(&text)[0]["args"];
    assert_eq!(args["hosts"], json!({"hosts": ["c1"]}));
    assert_eq!(args["others"], json!({"hosts": ["s3"]}));
}

#[test]
fn holding_and_dropping_a_message_is_one_cause() {
    let text = include_str!("../../../lessons/scenarios/storage/wiped-disk-loses-write.txt");
    let keys: Vec<Value> = causes_in_lab(text).iter().map(|it| it["key"].clone()).collect();
    assert_eq!(keys, ["wipe.stopped", "drop"]);
    assert_eq!(super::lines_in(text, &why_json(text)["causes"]), ["wipe 1", "drop 3->2 PROPOSAL"]);
}

#[test]
fn a_mechanism_omits_a_slowdown_if_a_blockage_suffices() {
    for (start, actions, end) in [
        (PAXOS, "slow-disk A3 1s; crash A1; crash A2; P1: propose \"x\"", "A1 and A2 are down."),
        (START, "delay 1->b 300ms; partition 1 from 3; b: sync /", "S1 is cut off from S3."),
    ] {
        let result = why_json(&script_of(&[start, actions, "advance 4s"]));
        let text = result["ending"]["text"].as_str().expect("an ending");
        assert!(text.ends_with(end) && !text.contains("take"), "{text}");
    }
}

#[test]
fn a_cause_that_breaks_an_assumption_is_marked_and_names_its_protocol() {
    let causes = &why_json(&script_of(&[PAXOS, WIPED_ACCEPTOR]))["causes"];
    assert_eq!(causes[0]["text"], "A2 was stopped and wiped");
    assert!(causes[0]["details"].to_string().contains("Paxos survives"));
    assert_eq!(causes[0]["breaks_assumption"], true);
    assert_eq!(causes[1]["breaks_assumption"], false);
}

#[test]
fn the_first_start_is_not_needed_for_an_outage() {
    let text = script_of(&["zablab script 2; start all; advance 1s; crash 1,2; advance 1s"]);
    assert_eq!(why_json(&text)["preconditions"], json!([]));
}

#[test]
fn paxos_has_no_ending_while_a_proposer_can_finish() {
    for actions in [
        "P1: propose \"x\"; P2: propose \"y\"",
        "P1: prepare \"x\"; advance 1s; P2: prepare \"y\"; advance 1s; P1: accept",
        "crash A1; crash A2; P1: propose \"x\"; advance 4s; start A1",
    ] {
        let result = why_json(&script_of(&[PAXOS, actions, "advance 9s"]));
        assert!(result["ending"].is_null(), "{actions}");
    }
}
