//! Narrates the path of a request: forwarding, proposal, logging, ACK, commit and reply.

use zablab_core::trace::Event;
use zablab_core::types::{Path, ServerId, Zxid};
use zablab_core::wire::quorum::PacketKind;

use super::Telling;
use crate::names::Host;
use crate::reel::beat::{Arg, Beat};
use crate::reel::frame::TrayOf;
use crate::reel::scene::Scene;

pub(super) fn telling(scene: &Scene<'_>, sid: ServerId, event: &Event) -> Telling {
    let host = Host::Server(sid);
    match event {
        Event::Requested { op, path, .. } => requested(scene, host, *op, path.as_ref()),
        Event::Proposed { zxid, op, .. } => {
            let to = scene.sent(host, PacketKind::Proposal);
            let tells = if to.is_empty() { "proposed.alone" } else { "proposed" };
            let beat = Beat::new(tells, host).zxid("zxid", *zxid);
            let beat = beat.op(*op, scene.path_of(sid, *zxid));
            beat.with("to", Arg::Hosts(to)).into()
        }
        Event::Appended { zxid, .. } => {
            let came = |event: &Event| {
                matches!(event, Event::PacketReceived { kind: PacketKind::Proposal, .. })
            };
            match scene.has(host, &came) {
                true => Beat::new("logged", host).zxid("zxid", *zxid).into(),
                false => Telling::Silent,
            }
        }
        Event::Synced { last_logged, .. } => {
            let to = scene.sent(host, PacketKind::Ack);
            match to.is_empty() || scene.has(host, &is_of_the_epoch) {
                true => Telling::Silent,
                false => {
                    let beat = Beat::new("acked.sent", host).zxid("zxid", *last_logged);
                    beat.with("to", Arg::Hosts(to)).into()
                }
            }
        }
        Event::Acked { zxid, by } => acked(scene, sid, *zxid, *by),
        Event::Committed { zxid } => committed(scene, sid, *zxid),
        Event::Applied { error: 0, .. } if scene.has(host, &is_committed) => Telling::Silent,
        Event::Applied { error: 0, .. } => Telling::Aside,
        Event::Replied { error: 0, .. } if scene.has(host, &is_committed) => {
            Beat::new("replied", host).into()
        }
        Event::Replied { error: 0, .. } if scene.has(host, &is_requested) => Telling::Silent,
        _ => Telling::Plain,
    }
}

fn is_committed(event: &Event) -> bool {
    matches!(event, Event::Committed { .. })
}

fn is_requested(event: &Event) -> bool {
    matches!(event, Event::Requested { .. })
}

fn is_of_the_epoch(event: &Event) -> bool {
    matches!(event, Event::AcceptedEpochSet { .. } | Event::CurrentEpochSet { .. })
}

fn requested(scene: &Scene<'_>, host: Host, op: i32, path: Option<&Path>) -> Telling {
    let about = |tells| Beat::new(tells, host).op(op, path.map(|path| &**path));
    let to = scene.sent(host, PacketKind::Request);
    if !to.is_empty() {
        return about("request.forwarded").with("to", Arg::Hosts(to)).into();
    }
    let answers = |event: &Event| matches!(event, Event::Replied { error: 0, .. });
    match scene.has(host, &answers) && !scene.has(host, &is_committed) {
        true => about("request.read").into(),
        false if scene.has(host, &|event| matches!(event, Event::Proposed { .. })) => {
            Telling::Silent
        }
        false => Telling::Plain,
    }
}

fn acked(scene: &Scene<'_>, sid: ServerId, zxid: Zxid, by: ServerId) -> Telling {
    let host = Host::Server(sid);
    if scene.has(host, &is_committed) {
        return Telling::Silent;
    }
    let beat = |tells| Beat::new(tells, host).zxid("zxid", zxid).server("by", by);
    let tray = scene.tray(sid, TrayOf::Acks).filter(|tray| tray.zxid == Some(zxid));
    let is_done = scene.before.get(&sid).is_some_and(|before| before.last_applied >= zxid);
    match (tray, by == sid) {
        (Some(tray), true) => beat("acked.self").with_quorum(tray).into(),
        (Some(tray), false) => beat("acked").with_quorum(tray).into(),
        (None, _) if is_done => beat("acked.late").into(),
        (None, _) => Telling::Plain,
    }
}

fn committed(scene: &Scene<'_>, sid: ServerId, zxid: Zxid) -> Telling {
    let host = Host::Server(sid);
    let last = scene.core_events(host).rev().find(|event| is_committed(event));
    if last != Some(&Event::Committed { zxid }) {
        // Narrate only the last of the transactions committed in this step.
        return Telling::Silent;
    }
    if !scene.leads(sid) {
        return learned(scene, sid, zxid);
    }
    let to = scene.sent(host, PacketKind::Commit);
    let by = scene.core_events(host).rev().find_map(|event| match event {
        Event::Acked { by, .. } => Some(*by),
        _ => None,
    });
    match (scene.tray(sid, TrayOf::Acks), by) {
        (Some(tray), Some(by)) if !to.is_empty() && tray.is_majority() => {
            let disks = scene.on_disk(zxid);
            let tells = match by == sid {
                // A faulty disk or an injected bug acknowledged a write that is not durable.
                _ if disks < tray.have => "committed.unwritten",
                true => "committed.self",
                false => "committed",
            };
            let beat = Beat::new(tells, host).zxid("zxid", zxid).server("by", by);
            let beat = beat.with("disks", Arg::Number(disks));
            beat.with("to", Arg::Hosts(to)).with_quorum(tray).into()
        }
        _ => Telling::Plain,
    }
}

/// Narrates that a learner has learned of a commit and applied it.
fn learned(scene: &Scene<'_>, sid: ServerId, zxid: Zxid) -> Telling {
    let host = Host::Server(sid);
    let applied = scene.core_events(host).find_map(|event| match event {
        Event::Applied { zxid: of, op, error: 0, .. } if *of == zxid => Some(*op),
        _ => None,
    });
    let beat = |tells| Beat::new(tells, host).zxid("zxid", zxid);
    match applied {
        Some(op) => beat("learned").op(op, scene.path_of(sid, zxid)).into(),
        None => beat("learned.only").into(),
    }
}
