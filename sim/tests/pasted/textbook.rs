//! The problems of textbooks, typed into the set-up form.

use zablab_core::types::ServerId;
use zablab_sim::lab::editor::messages::{Change, Scenario};

use super::{case, edit};
use crate::support::play;

const ENSEMBLE: &str = "zablab script 2\ngiven servers 3\n\nstart all\n";
const PAXOS: &str = "zablab script 2\ngiven paxos acceptors 3\ngiven paxos proposers 2\n";

/// A field's key and text. The key `last.N` is the last zxid of server N.
type Field<'a> = (&'a str, &'a str);

fn change((key, text): Field) -> Option<Change> {
    let text = text.to_owned();
    Some(match key.strip_prefix("last.") {
        Some(sid) => Change::LastZxid { sid: ServerId(sid.parse().expect("an id")), text },
        None => Change::Setting { key: key.to_owned(), text },
    })
}

fn enter(script: &str, fields: &[Field]) -> Scenario {
    fields.iter().fold(edit(script, None), |before, field| {
        let after = edit(&before.script, change(*field));
        assert_eq!(after.rejected, None, "{field:?}");
        after
    })
}

/// Returns a part of the set-up, as the page gets it.
fn shown(scenario: &Scenario, pointer: &str) -> serde_json::Value {
    let setup = serde_json::to_value(&scenario.setup).expect("JSON");
    setup.pointer(pointer).expect("the field exists").clone()
}

fn logs(scenario: &Scenario) -> [serde_json::Value; 3] {
    [0, 1, 2].map(|index| shown(scenario, &format!("/logs/{index}/text")))
}

fn assert_holds(scenario: &Scenario, more: &str) {
    let text = format!("{}{more}", scenario.script);
    assert_eq!(scenario.diagnostics, [], "{text}");
    play(&text);
}

#[test]
fn zxids_and_logs_are_read_as_books_write_them() {
    let single = ["5:3", "0x500000003", "0X500000003L", "(5, 3)", "<5,3>", "⟨5, 3⟩", "（５，３）"];
    for text in single.into_iter().chain(["5.3", "[5,3]"]) {
        assert_eq!(logs(&enter(ENSEMBLE, &[("last.1", text)]))[0], "5:1..5:3", "{text}");
    }
    for text in ["8", "1..8", "1-8", "1, 2, ..., 8", "6 7 8"] {
        assert_eq!(logs(&enter(ENSEMBLE, &[("last.1", text)]))[0], "1:1..1:8", "{text}");
    }
    for text in [
        "5:1..5:2, 6:1",
        "5:1-2 6:1",
        "5.1..5.2; 6.1",
        "0x500000001、0x500000002、0x600000001",
        "0x500000001 to 0x500000002, 0x600000001",
        "[(5,1), (5,2), (6,1)]",
        "<5,1><5,2><6,1>",
        "5:2 -> 6:1",
    ] {
        for key in ["last.1", "log.1"] {
            let scenario = enter(ENSEMBLE, &[(key, text)]);
            assert_eq!(logs(&scenario), ["5:1..5:2, 6:1", "", ""], "{text}");
        }
    }
}

#[test]
fn a_rejected_field_says_why() {
    for (script, field, reason) in [
        (ENSEMBLE, ("log.1", "1:2, 1:1"), "log-order"),
        (ENSEMBLE, ("log.1", "1:1, 1:3"), "log-gap"),
        (ENSEMBLE, ("last.1", "1:1, 2:2"), "log-gap"),
        (ENSEMBLE, ("log.1", "1:1..2:2"), "log-range"),
        (ENSEMBLE, ("log.1", "(1,1"), "expected-zxid"),
        (ENSEMBLE, ("last.1", "1:1.."), "expected-zxid"),
        (ENSEMBLE, ("last.1", "-5"), "expected-zxid"),
        (ENSEMBLE, ("last.1", "()"), "expected-zxid"),
        (ENSEMBLE, ("last.1", "[,]"), "expected-zxid"),
        (ENSEMBLE, ("last.1", "4294967295:1"), "expected-zxid"),
        (ENSEMBLE, ("promised.1", "1"), "no-server"),
        (PAXOS, ("promised.1", "high"), "expected-ballot"),
        (PAXOS, ("accepted.1", "3.0"), "expected-ballot"),
        ("zablab script 2\ngiven paxos peers 3\n", ("promised.1", "3.4"), "no-server"),
    ] {
        let scenario = edit(script, change(field));
        assert_eq!(scenario.rejected.as_ref().map(case).as_deref(), Some(reason), "{field:?}");
        assert_eq!(scenario.script, script);
    }
}

#[test]
fn last_zxids_name_their_assumption_and_can_diverge() {
    let zxids = [("last.1", "0x600000002"), ("last.2", "0x500000003"), ("last.3", "0x600000002")];
    let shared = enter(ENSEMBLE, &zxids);
    assert_eq!(
        shown(&shared, "/shared_zxids"),
        serde_json::json!([{"zxid": {"epoch": 5, "counter": 3}, "last_of": [2], "later": [1, 3]}])
    );
    assert_holds(&shared, "advance 2s\nexpect exists(2, /5-3) and trees_equal(1,2,3)");

    let diverged = enter(&shared.script, &[("diverge", "5:3")]);
    assert_eq!(logs(&diverged), ["5:1..5:2, 6:1..6:2", "5:1..5:3", "5:1..5:2, 6:1..6:2"]);
    assert_eq!(shown(&diverged, "/shared_zxids"), serde_json::json!([]));
    let discards = |mode| {
        format!(
            "advance 2s\nexpect not exists(2, /5-3) and trees_equal(1,2,3)\n\
             expect count(SyncChosen learner=2 mode={mode}) == 1"
        )
    };
    assert_holds(&diverged, &discards("SNAP"));
    assert_holds(&enter(&diverged.script, &[("crossEpoch", "trunc-diff")]), &discards("TRUNC"));

    // Later changes keep the divergence.
    let longer = enter(&diverged.script, &[("last.2", "5:4"), ("last.3", "6:5")]);
    let resized = edit(&longer.script, Some(Change::Servers { count: 4 }));
    assert_eq!(logs(&resized), ["5:1..5:2, 6:1..6:2", "5:1..5:4", "5:1..5:2, 6:1..6:5"]);
}

#[test]
fn long_logs_can_diverge() {
    let zxids = [("last.1", "6:2"), ("last.2", "5:900000"), ("last.3", "6:2")];
    let scenario = enter(&enter(ENSEMBLE, &zxids).script, &[("diverge", "5:900000")]);
    assert_eq!(logs(&scenario)[0], "5:1..5:899999, 6:1..6:2");
    assert_holds(&scenario, "advance 2s\nexpect not exists(2, /5-900000) and trees_equal(1,2,3)");
}

#[test]
fn a_corrected_zxid_takes_its_epoch_with_it() {
    let scenario = enter(ENSEMBLE, &[("last.1", "6:2"), ("last.1", "5:2")]);
    assert_eq!(shown(&scenario, "/servers/0/epoch"), 5);
}

#[test]
fn proposal_numbers_are_read_as_books_write_them() {
    for text in ["3.1", "(3,P1)", "<3, 1>", "3·P1", "（３，S1）", "(3,A)"] {
        let scenario = enter(PAXOS, &[("promised.2", text)]);
        assert_eq!(scenario.script, format!("{PAXOS}given promised A2: (3,P1)\n"), "{text}");
    }

    let plain = enter(PAXOS, &[("promised.1", "4"), ("promised.2", "3.1"), ("promised.3", "3")]);
    let lines = "given promised A1: (4,P2)\ngiven promised A2,A3: (3,P1)\n";
    assert_eq!(plain.script, format!("{PAXOS}{lines}"));
    assert!(enter(PAXOS, &[("promised.1", "4.5")]).script.contains("given paxos proposers 5"));
}

#[test]
fn a_proposer_adopts_the_value_that_the_form_gave_an_acceptor() {
    let fields = [("accepted.1", "3"), ("value.1", "“blue”"), ("promised.3", "3")];
    let scenario = enter(PAXOS, &fields);
    let lines = "crash A3\nP1: prepare 5 \"red\"\nadvance 1s\nexpect proposal(P1) == (5,\"blue\")";
    assert_holds(&scenario, lines);

    let smaller = enter(&scenario.script, &[("acceptors", "1")]);
    assert_holds(&smaller, "expect accepted(A1) == (3,\"blue\")");
    assert_eq!(enter(&scenario.script, &[("accepted.1", ""), ("promised.3", "⊥")]).script, PAXOS);
}

/// Returns the readings of a field's text, each as its text and the value that it sets.
fn readings(script: &str, field: Field) -> Vec<String> {
    let scenario = serde_json::to_value(edit(script, change(field))).expect("JSON");
    let describe = |reading: &serde_json::Value| {
        let parts = [reading["text"].as_str(), reading["value"].as_str()];
        parts.into_iter().flatten().collect::<Vec<_>>().join(" = ")
    };
    scenario["readings"].as_array().expect("a list").iter().map(describe).collect()
}

#[test]
fn an_ambiguous_number_has_each_of_its_readings() {
    let cases: [(&str, Field, &[&str]); 12] = [
        (ENSEMBLE, ("dataSize", "17262"), &["17262MB", "17262B"]),
        (ENSEMBLE, ("dataSize", "5000000000"), &["5000000000B"]),
        (ENSEMBLE, ("linkSpeed", "10"), &["10Mbit/s", "10Gbit/s", "10MB/s"]),
        (ENSEMBLE, ("diskSpeed", "2"), &["2MB/s", "2GB/s"]),
        (ENSEMBLE, ("last.1", "500000002"), &["5:2", "1:500000002"]),
        (ENSEMBLE, ("last.1", "21474836483"), &["532:1954768003", "5:3"]),
        (ENSEMBLE, ("last.1", "70000001c"), &["7:28"]),
        (ENSEMBLE, ("log.1", "500000001..500000003, 600000001"), &["5:1..5:3, 6:1"]),
        (PAXOS, ("accepted.1", "[5, 7]"), &["5·P7", "5 = 7"]),
        (PAXOS, ("accepted.1", "(5, v1)"), &["5·P1", "5 = v1"]),
        (PAXOS, ("accepted.1", "<2,a>"), &["2·P1", "2 = a"]),
        (PAXOS, ("accepted.1", "(3.1, Blue)"), &["3.1 = Blue"]),
    ];
    for (script, field, expected) in cases {
        assert_eq!(readings(script, field), expected, "{field:?}");
    }
}

#[test]
fn a_number_with_one_meaning_has_no_readings() {
    for field in [
        ("dataSize", "500MB"),
        ("dataSize", "0"),
        ("dataSize", ""),
        ("tickTime", "2000"),
        ("last.1", "8"),
        ("last.1", "0x500000002"),
        ("last.1", "1:500000002"),
        ("last.1", "(1, 500000002)"),
    ] {
        assert_eq!(readings(ENSEMBLE, field), [""; 0], "{field:?}");
    }
    for field in [("accepted.1", "3.1"), ("accepted.1", "(3, P1)"), ("promised.1", "[1,a]")] {
        assert_eq!(readings(PAXOS, field), [""; 0], "{field:?}");
    }
}

#[test]
fn acceptors_become_peers_and_keep_their_state() {
    let state = [("promised.1", "4.2"), ("accepted.2", "3.1"), ("value.2", "x")];
    let separate = enter(&format!("{PAXOS}given paxos learners 1\nP1: propose \"y\"\n"), &state);

    let peers = enter(&separate.script, &[("allRoles", "on")]);
    assert_eq!(shown(&peers, "/settings/peers"), "3");
    assert_eq!(shown(&peers, "/paxos/acceptors/0/promised/proposer"), 2);
    assert_eq!(shown(&peers, "/paxos/acceptors/1/accepted/ballot/proposer"), 1);
    assert_holds(&peers, "A3: prepare 5 \"z\"\n");

    let again = enter(&peers.script, &[("allRoles", "")]);
    assert_eq!(shown(&again, "/paxos/acceptors"), shown(&separate, "/paxos/acceptors"));

    let crowded = enter(PAXOS, &[("promised.1", "4.5")]);
    let refused = edit(&crowded.script, change(("allRoles", "on")));
    assert_eq!(refused.rejected.as_ref().map(case).as_deref(), Some("no-server"));
}

#[test]
fn the_form_neither_rounds_nor_completes_without_asking() {
    let readings = |script: &str, field: Field| {
        let scenario = edit(script, change(field));
        assert_eq!(scenario.script, script, "{field:?}");
        let json = serde_json::to_value(&scenario).expect("JSON");
        Vec::from_iter(
            json["readings"].as_array().into_iter().flatten().map(|it| it["text"].clone()),
        )
    };
    assert_eq!(readings(ENSEMBLE, ("last.1", "1,345")), ["1345", "1:345"]);
    assert_eq!(readings(PAXOS, ("value.1", "x")), ["1"]);
    assert_eq!(readings(&enter(PAXOS, &[("promised.1", "7")]).script, ("value.1", "x")), ["7"]);

    for key in ["tickTime", "minSessionTimeout", "maxSessionTimeout"] {
        assert!(edit(ENSEMBLE, change((key, "1.5"))).rejected.is_some(), "{key}");
    }
    assert_eq!(shown(&enter(ENSEMBLE, &[("delay", "1.5")]), "/settings/delay"), "1.5");
}

#[test]
fn an_accepted_number_without_a_value_does_not_run() {
    let has_error = |scenario: Scenario| scenario.diagnostics.iter().any(|it| it.is_error);
    assert!(has_error(enter(PAXOS, &[("accepted.1", "3")])));
    assert!(!has_error(enter(PAXOS, &[("accepted.1", "3"), ("value.1", "x")])));
}
