//! Tests of sites and of faults with a duration.

use zablab_sim::simulation::fault::FaultEffect;

use super::*;

const SITES: &str = "zablab script 2\ngiven servers 5\n\
                     given site a: 1,2\ngiven site b: 3,4\n\
    given site \"上海\": 5\ngiven latency a b 12ms\ngiven latency b \"上海\" 90ms\n";

/// Returns the time and the narration keys of each step with a repair or an action.
fn fault_steps(frames: &[Frame]) -> Vec<(u64, String)> {
    let is_fault = |it: &&Frame| it.action.is_some() || it.step.as_deref() == Some("planned fault");
    let keys = |frame: &Frame| {
        let keys =
            frame.narration.iter().map(|it| it.sentence.key()).filter(|key| *key != "vote.own");
        keys.collect::<Vec<_>>().join(" ")
    };
    frames.iter().filter(is_fault).map(|frame| (frame.at_us.0 / 1000, keys(frame))).collect()
}

fn world_after(script: &str) -> zablab_sim::World {
    play(script).timeline.world().clone()
}

#[test]
fn site_latencies_survive_healing() {
    let world = world_after(&format!("{SITES}delay 1->3 2s\nheal\nstart all\n"));
    let mut delays = Vec::new();
    for (_, link) in world.net().links() {
        let request =
            link.in_flight(zablab_sim::simulation::ids::Side::Acceptor).next().expect("a SYN");
        delays.push(format!("{} {} {}", link.opener.host, link.acceptor.host, request.due.0));
    }
    for expected in ["s1 s2 1000", "s1 s3 12000", "s4 s2 12000", "s5 s3 90000", "s1 s5 10000"] {
        assert!(delays.iter().any(|delay| delay == expected), "{expected} in {delays:?}");
    }
}

#[test]
fn invalid_sites_are_reported() {
    for (line, message) in [
        ("given site c: 1", "server 1 is already in site \"a\""),
        ("given site c: observers", "site \"c\" has no servers"),
        ("given site c: 6", "there is no server 6"),
        ("given latency a c 1ms", "there is no site \"c\""),
        ("expect all(s in site c: up(s))", "there is no site \"c\""),
        ("crash site c", "site c"),
        ("given site \" \": 1", "a site name of 1 to 40"),
        ("pause 1 for 0s", "a duration above zero"),
        ("wipe 1 for 1s", "the end of the line"),
    ] {
        let source = Source::Played(format!("{SITES}{line}\n"));
        let problem = Lab::new().handle(Request::Open(source)).expect_err(line);
        assert!(problem.message.contains(message), "{line}: {}", problem.message);
    }
}

#[test]
fn compound_faults_are_narrated_once_and_end_on_time() {
    for (line, expected) in [
        ("isolate site a for 1500ms", [(0, "cut.site.for"), (1500, "healed")]),
        ("partition 1,3 from 2,4 for 1s", [(0, "cut.for"), (1000, "healed")]),
        ("power-off site b for 1s", [(0, "site.lost"), (1000, "started.empty started.empty")]),
        ("pause 2 for 1s", [(0, "pause.for"), (1000, "resumed")]),
        ("crash 2 for 1s", [(0, "crash.for"), (1000, "started.empty")]),
    ] {
        let mut lab = open_lab(SITES);
        act(&mut lab, "start all");
        let mut frames = act(&mut lab, line).frames;
        assert_eq!(frames.last().and_then(|it| it.action.as_deref()), Some(line));
        frames.extend(run_for(&mut lab, 1600).frames);
        assert_eq!(fault_steps(&frames), expected.map(|(ms, keys)| (ms, keys.to_owned())));
        let faults = frames.iter().rev().find_map(|frame| frame.faults.as_ref()).expect(line);
        assert_eq!((faults.ends.len(), faults.away.len()), (0, 0), "{line}");
    }
}

#[test]
fn overlapping_faults_last_until_the_last_one_ends() {
    let ends = |lines: &str| {
        let world = world_after(&format!("{SITES}start all\n{lines}\n"));
        world.temporary_effects().iter().map(|(_, end)| end.0 / 1000).collect::<Vec<_>>()
    };
    assert_eq!(ends("pause 1 for 5s\npause 1 for 2s"), [5000]);
    assert_eq!(ends("pause 1 for 2s\npause 1 for 5s"), [5000]);
    assert_eq!(ends("pause 1 for 2s\ncrash 1 for 1s"), [1000]);
    for permanent in [
        "pause 1\npause 1 for 2s",
        "pause 1 for 2s\npause 1",
        "pause 1 for 2s\nresume 1\npause 1",
        "crash 1 for 2s\nstart 1",
        "isolate 1 for 2s\nheal",
    ] {
        assert_eq!(ends(permanent), [0_u64; 0], "{permanent}");
    }
    let world =
        world_after(&format!("{SITES}partition 1->2\npartition 1 from 2 for 1s\nrun for 2s\n"));
    let blocked = world.net().blocked_links().map(|(from, to)| format!("{from}->{to}"));
    assert_eq!(blocked.collect::<Vec<_>>(), ["s1->s2"]);
    let world = world_after(&format!("{SITES}c: connect 1\nc: pause for 3s\n"));
    assert!(matches!(world.temporary_effects(), [(FaultEffect::Paused(_), MonoTime(3_000_000))]));
}

#[test]
fn temporary_faults_rewind_branch_and_export() {
    let mut lab = open_lab(SITES);
    act(&mut lab, "start all");
    act(&mut lab, "isolate site \"上海\" for 700ms");
    let middle = act(&mut lab, "crash 1 for 500ms").view.position;
    let first = run_for(&mut lab, 800);
    seek(&mut lab, 0, middle);
    assert_eq!(run_for(&mut lab, 800).frames, first.frames);

    seek(&mut lab, 0, middle);
    act(&mut lab, "start 1");
    assert_eq!(fault_steps(&run_for(&mut lab, 800).frames), [(700, "healed".to_owned())]);

    let trace = export(&mut lab, ExportFormat::Jsonl);
    let link = Source::Zlab(export(&mut lab, ExportFormat::Zlab));
    for source in [link, Source::Played(export(&mut lab, ExportFormat::Script))] {
        let (mut copy, opened) = open(source);
        seek(&mut copy, opened.view.branch, opened.view.length);
        assert_eq!(export(&mut copy, ExportFormat::Jsonl), trace);
    }
}
