//! Tests of the released encodings, and of the released types that keep a copy of their data.

use std::sync::Arc;

use zablab_core::client::ReconnectTrait;
use zablab_core::types::ServerId;

use super::conversions::Convert;
use super::released::{actions, fault};
use crate::bugs::BugSet;
use crate::current::{self, Fault, trace_json};
use crate::ids::{ClientId, Host, PeerPort};
use crate::scheduler::{Fifo, Scheduler};
use crate::script::ast::{Direction, HostName};
use crate::script::syntax::args::Duration;
use crate::script::{self, Action, parse_action};
use crate::timeline::BranchId;
use crate::trace_json::to_text;
use crate::{SimConfig, Step, Timeline, World};

fn new_world() -> World {
    World::new(Arc::new(SimConfig::with_voters(3, 1)), BugSet::default()).expect("empty disks")
}

#[test]
fn a_port_fault_keeps_its_released_form() {
    let server = ServerId(2);
    let to = Host::Server(server);
    let quorum = Host::Client(ClientId(u32::MAX));
    let election = Host::Client(ClientId(u32::MAX - 1));
    let client = Host::Client(ClientId(1));
    for (own, released, json) in [
        (
            Fault::BlockPort { server, port: PeerPort::Quorum },
            fault::Fault::CutOneWay { from: quorum, to },
            r#"{"CutOneWay":{"from":"port:quorum","to":"s2"}}"#,
        ),
        (
            Fault::UnblockPort { server, port: PeerPort::Election },
            fault::Fault::HealOneWay { from: election, to },
            r#"{"HealOneWay":{"from":"port:election","to":"s2"}}"#,
        ),
        (
            Fault::CutOneWay { from: client, to },
            fault::Fault::CutOneWay { from: client, to },
            r#"{"CutOneWay":{"from":"c1","to":"s2"}}"#,
        ),
    ] {
        assert_eq!(fault::Fault::from_current(own), Some(released));
        assert_eq!(released.into_current(), own);
        assert_eq!(to_text(&released), json);
        assert_eq!(serde_json::from_str(json).ok(), Some(released));

        let mut world = new_world();
        let events = world.execute(&current::Step::Fault(own));
        let event = events.iter().find(|event| event.what.fault() == Some(own)).expect("injected");
        let line = trace_json::encode(event);
        assert!(line.ends_with(&json[1..]), "{line}");
        assert_eq!(trace_json::decode(&line).ok().as_ref(), Some(event));
    }
}

#[test]
fn actions_on_ports_and_clients_keep_their_released_form() {
    use actions::Action::{CutOneWay, For, HealOneWay};

    let way = |from: &str, to: &str| Direction {
        from: HostName::Client(from.to_owned()),
        to: HostName::Client(to.to_owned()),
    };
    for (line, released) in [
        ("block-port 1..3,5 quorum", CutOneWay(way("port:quorum", "*1..3,5"))),
        ("unblock-port voters election", HealOneWay(way("port:election", "*voters"))),
        ("isolate c for 2ms", For(Box::new(CutOneWay(way("c", "*all"))), Duration(2000))),
        ("partition c from site \"北京 #1\"", CutOneWay(way("c", "*site \"北京 #1\""))),
        ("heal quorum from 2", HealOneWay(way("quorum", "*2"))),
        ("partition c->d", CutOneWay(way("c", "d"))),
    ] {
        assert_eq!(released.to_string(), line);
        assert_eq!(parse_action(line), Ok(released));
    }
    assert!(matches!(Action::parse("block-port 1 quorum"), Ok(Action::BlockPort(..))));
}

#[test]
fn the_released_parsers_refuse_newer_lines() {
    for line in [
        "firewall 1->3",
        "firewall 1->3 for 2s",
        "stall-requests 3",
        "resume-requests 3",
        "given data-size 1GB",
        "given link-speed 1Gbit/s",
        "given disk-speed 1GB/s",
        "given global-outstanding-limit 1",
        "given max-batch-size 1",
        "given container-check-interval 1s",
    ] {
        let text = format!("zablab script 2\ngiven established\n{line}\n");
        let error = script::parse(&text).expect_err(line);
        assert_eq!(error.line, 3, "{line}");
        assert!(error.found.contains(line) && error.found.contains("current::script::parse"));
        assert!(parse_action(line).is_err(), "{line}");

        let parsed = current::script::parse(&text).expect(line);
        let played = current::script::play(&parsed, true).expect(line);
        let file = current::zlab::encode(&current::script::record(&parsed, &played)).expect(line);
        let error = crate::formats::zlab::decode(&file).expect_err(line).to_string();
        assert!(error.contains("current::zlab::decode"), "{error}");
        assert!(current::zlab::decode(&file).is_ok(), "{line}");

        for event in played.events.iter().filter(|event| event.what.fault().is_some()) {
            let json = trace_json::encode(event);
            assert_eq!(trace_json::decode(&json).ok().as_ref(), Some(event));
            assert!(crate::formats::trace_json::decode(&json).is_err(), "{json}");
        }
    }
}

#[test]
fn no_typed_line_is_read_as_an_encoding() {
    let console_lines =
        ReconnectTrait::ALL.iter().map(|it| format!("c: cli \"on-reconnect\\n{}\"", it.name()));
    let partitions = [
        "partition c->*1",
        "partition c->\"*1\"",
        "partition port:quorum->1",
        "heal \"port:quorum\"->1",
        "partition port:quorum from 1",
    ];
    for line in console_lines.chain(partitions.map(String::from)) {
        assert!(Action::parse(&line).is_err(), "{line}");
    }

    for line in ["c: cli \"on-reconnect restart-xids\"", "c: cli \"ls\\n/\""] {
        let Ok(Action::Client { op, .. }) = Action::parse(line) else { panic!("{line}") };
        assert_eq!(op.added_trait(), None, "{line}");
    }
}

#[test]
fn both_interfaces_play_a_script_alike() {
    let text = "zablab script 2\ngiven established\nc: connect 1\nc: on-reconnect restart-xids\n\
                block-port 3 quorum for 1s\nisolate c for 10ms\ncrash 2\nrun for 3s\n";
    let old = script::parse(text).expect("valid");
    let new = current::script::parse(text).expect("valid");
    assert_eq!(old.to_string(), new.to_string());

    let old_run = script::play(&old, true).expect("passes");
    let new_run = current::script::play(&new, true).expect("passes");
    assert_eq!(old_run.events.to_current(), new_run.events);
    assert_eq!(
        crate::formats::zlab::encode(&script::record(&old, &old_run)),
        current::zlab::encode(&current::script::record(&new, &new_run))
    );
}

#[test]
fn a_world_lends_its_latest_events_and_effects() {
    let mut world = new_world();
    let initial = world.events().to_vec();
    assert!(!initial.is_empty() && world.temporary_faults().is_empty());
    assert_eq!(world.take_events(), initial);
    assert!(world.events().is_empty());

    let host = Host::Server(ServerId(1));
    world.apply(&Step::fault_for(fault::Fault::Pause { host }, Some(5)));
    let effects: Vec<_> = world.temporary_faults().iter().map(|(effect, _)| *effect).collect();
    assert_eq!(effects, [fault::FaultEffect::Paused(host)]);
}

#[test]
fn a_timeline_lends_the_steps_that_it_has() {
    let changes: [fn(&mut Timeline); 5] = [
        |timeline| {
            for _ in 0..10 {
                let step = Fifo.choose(timeline.world().event_queue()).expect("a step");
                timeline.apply(&step);
            }
        },
        |timeline| {
            timeline.seek(4);
            timeline.apply(&Step::Fault(fault::Fault::HealAll));
        },
        Timeline::fork,
        |timeline| assert!(timeline.truncate(BranchId::ROOT, 6)),
        |timeline| assert!(!timeline.truncate(BranchId(9), 0)),
    ];
    let mut timeline = Timeline::from_world(new_world());
    for change in changes {
        change(&mut timeline);
        assert_eq!(timeline.branches().to_vec().into_current(), timeline.to_current().branches());
    }
    assert_eq!(timeline.steps(BranchId(2)).last(), Some(&Step::Fault(fault::Fault::HealAll)));
}
