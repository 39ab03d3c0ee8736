//! Tests of the faults that the web UI injects: their effects, how frames report them, and that
//! share links preserve them.

use zablab_sim::frames::FaultsFrame;
use zablab_sim::script::actions::FORMS;

use super::*;

const PAXOS: &str = "zablab script 2\ngiven paxos acceptors 3\ngiven paxos proposers 1\n";

fn faults(done: &Done) -> FaultsFrame {
    done.frames.iter().rev().find_map(|frame| frame.faults.clone()).expect("a frame reports faults")
}

/// Asserts that the run's share link replays identically and without invariant violations.
fn assert_replays_cleanly(lab: &mut Lab) {
    let link = export(lab, ExportFormat::Zlab);
    let opened = ask(&mut Lab::new(), Request::Open(Source::Zlab(link)));
    assert!(matches!(opened.more, Payload::Value(true)));
    assert_eq!(opened.frames.iter().find_map(|frame| frame.broken.first()), None);
}

#[test]
fn manual_documents_every_action() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/reference/scripts.md");
    let manual = std::fs::read_to_string(path).expect("the manual is readable");
    for form in FORMS {
        let end = if form.args.is_empty() { '`' } else { ' ' };
        assert!(manual.contains(&format!("`{}{end}", form.word)), "{}", form.name);
    }
}

#[test]
fn crashed_paused_and_partitioned_servers_are_unavailable() {
    let mut lab = open_lab("zablab script 2\ngiven servers 6\ngiven observers 6\n");
    let mut after = |line| {
        let FaultsFrame { away, tolerated, quorum, .. } = faults(&act(&mut lab, line));
        (away.iter().map(|sid| sid.0).collect::<Vec<_>>(), tolerated, quorum)
    };
    assert_eq!(after("start 1..5"), (vec![], 2, true));
    assert_eq!(after("pause 1"), (vec![1], 2, true));
    assert_eq!(after("partition 5 from 1..4"), (vec![1, 5], 2, true));
    assert_eq!(after("crash 2"), (vec![1, 2, 5], 2, false));
    assert_eq!(after("heal"), (vec![1, 2], 2, true));
}

#[test]
fn packet_loss_delays_tcp_and_drops_datagrams() {
    let mut lab = lab_with_leader(SCRIPT);
    assert_eq!(faults(&act(&mut lab, "packet-loss 1->3 50")).lasting[0].value, 50);
    act(&mut lab, "c1: set /a \"y\" times 5");
    run_for(&mut lab, 150);
    assert!(predicate_holds(&mut lab, "version(3,/a) < 5"));
    assert_eq!(faults(&act(&mut lab, "packet-loss 1->3 0")).lasting, []);
    run_for(&mut lab, 7000);
    assert!(predicate_holds(&mut lab, "version(3,/a) == 5"));
    assert_replays_cleanly(&mut lab);

    let mut lab = open_lab(PAXOS);
    act(&mut lab, "lossy P1->A1 99");
    act(&mut lab, "P1: propose \"x\"");
    run_for(&mut lab, 5000);
    assert!(predicate_holds(&mut lab, "chosen() == \"x\" and promised(A1) == none"));
    assert_replays_cleanly(&mut lab);
}

#[test]
fn jitter_delays_datagrams_within_bound() {
    let mut lab = open_lab(PAXOS);
    act(&mut lab, "jitter P1->A1 1s");
    act(&mut lab, "P1: prepare \"x\"");
    run_for(&mut lab, 15);
    assert!(predicate_holds(&mut lab, "promised(A1) == none and promised(A2) == 1"));
    run_for(&mut lab, 1020);
    assert!(predicate_holds(&mut lab, "promised(A1) == 1"));
    assert_replays_cleanly(&mut lab);
}

#[test]
fn retimed_message_keeps_fifo_order() {
    for (moved, in_us, expected) in [(1, 2000, [2, 2, 10]), (1, 30_000, [10, 30, 30])] {
        let mut lab = lab_with_leader(SCRIPT);
        let asked = act(&mut lab, "c1: get /a times 3");
        let sent: Vec<_> = asked.frames.iter().flat_map(|frame| &frame.sent).collect();
        let name = serde_json::to_string(&sent[moved].id).expect("id serializes");
        act(&mut lab, &format!("step retime {} {in_us}", name.trim_matches('"')));
        let frames = run_for(&mut lab, 100).frames;
        let ms = sent.iter().filter_map(|flight| {
            let end = frames.iter().find(|frame| frame.ended.iter().any(|end| end.id == flight.id));
            end.map(|frame| (frame.at_us.0 - asked.view.now_us.0) / 1000)
        });
        assert_eq!(ms.collect::<Vec<_>>(), expected);
        assert_replays_cleanly(&mut lab);
    }
}

#[test]
fn torn_record_is_discarded_on_restart() {
    let mut lab = lab_with_leader(SCRIPT);
    let idle = lab.handle(Request::Act { line: "torn-write 3".into(), at_us: None });
    assert!(idle.expect_err("disk is idle").message.contains("no disk write is in progress"));
    act(&mut lab, "slow-disk 3 1s");
    act(&mut lab, "c1: create /b");
    run_for(&mut lab, 25);
    assert!(predicate_holds(&mut lab, "last_logged(3) == (1,3)"));
    act(&mut lab, "torn-write 3");
    act(&mut lab, "start 3");
    assert!(predicate_holds(&mut lab, "last_logged(3) == (1,2)"));
    assert!(export(&mut lab, ExportFormat::Jsonl).contains("\"notes\":[\""), "no recovery note");
    assert_replays_cleanly(&mut lab);
}

#[test]
fn long_client_pause_expires_session() {
    let mut lab = lab_with_leader(SCRIPT);
    act(&mut lab, "c1: create /e ephemeral");
    run_for(&mut lab, 200);
    act(&mut lab, "pause-until-expired c1");
    run_for(&mut lab, 60_000);
    assert!(predicate_holds(&mut lab, "state(c1) == EXPIRED and not exists(3,/e)"));
    assert_replays_cleanly(&mut lab);
}

#[test]
fn forced_election_succeeds_despite_clock_drift() {
    let mut lab = lab_with_leader(SCRIPT);
    assert_eq!(faults(&act(&mut lab, "drift-clock 3 -100000")).lasting[0].value, -100_000);
    act(&mut lab, "elect");
    run_for(&mut lab, 30_000);
    assert!(predicate_holds(&mut lab, "epoch(1) == 2 and epoch(2) == 2 and epoch(3) == 2"));
    assert_replays_cleanly(&mut lab);
}

#[test]
fn chaos_is_deterministic_and_terminates() {
    let trace = |seed: u32| {
        let mut lab = lab_with_leader(SCRIPT);
        assert!(faults(&act(&mut lab, &format!("chaos seed {seed} every 10s times 6"))).trouble);
        let after = faults(&run_for(&mut lab, 160_000));
        assert!(!after.trouble && after.away.is_empty(), "{after:?}");
        assert!(predicate_holds(&mut lab, "trees_equal(1,2,3)"));
        assert_replays_cleanly(&mut lab);
        export(&mut lab, ExportFormat::Jsonl)
    };
    let first = trace(0);
    assert!(first == trace(0) && (1..5).all(|seed| trace(seed) != first));

    let mut lab = lab_with_leader(SCRIPT);
    act(&mut lab, "chaos seed 1 every 10s times 6");
    assert!(!faults(&act(&mut lab, "calm")).trouble);
    assert!(run_for(&mut lab, 30_000).frames.iter().all(|frame| frame.faults.is_none()));
    assert_replays_cleanly(&mut lab);
}
