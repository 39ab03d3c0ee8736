//! Narrates the discovery and synchronization phases, from the election to the first write.

use zablab_core::trace::{Event, SyncMode};
use zablab_core::types::{Epoch, ServerId, Zxid};
use zablab_core::wire::quorum::PacketKind;

use super::Telling;
use crate::names::Host;
use crate::reel::beat::{Arg, Beat};
use crate::reel::frame::{Tray, TrayOf};
use crate::reel::scene::Scene;
use crate::reel::sync::why_whole;

pub(super) fn telling(scene: &Scene<'_>, sid: ServerId, event: &Event) -> Telling {
    let host = Host::Server(sid);
    let leads = scene.leads(sid);
    match event {
        Event::EpochProposed { epoch } => match scene.tray(sid, TrayOf::Promises) {
            Some(tray) if tray.is_majority() => {
                Beat::new("epoch.proposed", host).epoch("epoch", *epoch).with_quorum(tray).into()
            }
            _ => Telling::Plain,
        },
        // Only an injected bug reports the epoch as set before it is written.
        Event::AcceptedEpochSet { epoch }
            if scene.epochs(sid).is_some_and(|epochs| epochs.accepted != *epoch) =>
        {
            Beat::new("epoch.accepted.unwritten", host).epoch("epoch", *epoch).into()
        }
        Event::AcceptedEpochSet { epoch } => {
            let told = scene.sent(host, PacketKind::LeaderInfo);
            match (leads, told.is_empty()) {
                (true, false) => {
                    let beat = Beat::new("epoch.accepted.leader", host).epoch("epoch", *epoch);
                    beat.with("to", Arg::Hosts(told)).into()
                }
                (true, true) => Telling::Aside,
                (false, _) => Beat::new("epoch.accepted", host).epoch("epoch", *epoch).into(),
            }
        }
        Event::CurrentEpochSet { epoch } => {
            let told = scene.sent(host, PacketKind::Ack);
            if leads || told.is_empty() {
                return Telling::Aside;
            }
            let is_written = scene.epochs(sid).is_none_or(|epochs| epochs.current == *epoch);
            let tells = if is_written { "epoch.current" } else { "epoch.current.unwritten" };
            let beat = Beat::new(tells, host).epoch("epoch", *epoch);
            beat.with("to", Arg::Hosts(told)).into()
        }
        Event::HistoryAdopted { epoch, last } => adopted(scene, sid, leads, *epoch, *last),
        Event::Established { epoch } => match scene.tray(sid, TrayOf::Synced) {
            Some(tray) if tray.is_majority() => {
                Beat::new("established", host).epoch("epoch", *epoch).with_quorum(tray).into()
            }
            _ => Telling::Plain,
        },
        Event::SyncChosen { mode: SyncMode::Diff, entries: 0, .. } => Telling::Aside,
        Event::SyncChosen { learner, peer_last: last, mode: SyncMode::Snap, to, .. } => {
            let beat = |tells| Beat::new(tells, host).server("learner", *learner);
            let up = scene.servers.get(&sid).and_then(|frame| frame.up.as_ref());
            let why = up.and_then(|up| why_whole(*last, up.min_committed_log, *to));
            why.map_or(Telling::Plain, |tells| beat(tells).zxid("last", *last).into())
        }
        _ => Telling::Plain,
    }
}

fn adopted(scene: &Scene<'_>, sid: ServerId, leads: bool, epoch: Epoch, last: Zxid) -> Telling {
    let had = scene.before.get(&sid).map(|before| before.last_logged);
    let tells = match (leads, last == Zxid::ZERO) {
        (true, true) => "history.leader.empty",
        (true, false) => "history.leader",
        (false, true) => "history.empty",
        (false, false) if had == Some(last) => "history.same",
        (false, false) => "history.new",
    };
    Beat::new(tells, Host::Server(sid)).epoch("epoch", epoch).zxid("last", last).into()
}

/// Narrates the handshake packets between a learner and its leader.
pub(super) fn received(
    scene: &Scene<'_>,
    sid: ServerId,
    from: ServerId,
    kind: PacketKind,
    zxid: Zxid,
) -> Telling {
    let beat = |tells| Beat::new(tells, Host::Server(sid)).server("from", from);
    match kind {
        PacketKind::FollowerInfo => beat("report").epoch("epoch", zxid.epoch()).into(),
        PacketKind::ObserverInfo => beat("report.observer").epoch("epoch", zxid.epoch()).into(),
        PacketKind::AckEpoch => {
            let tells = if zxid == Zxid::ZERO { "epoch.acked.empty" } else { "epoch.acked" };
            let acked = beat(tells).zxid("last", zxid);
            let count = scene.tray(sid, TrayOf::Promises).and_then(|tray| counted(sid, tray));
            Telling::both(acked, count)
        }
        PacketKind::UpToDate => beat("uptodate").into(),
        // An ACK of NEWLEADER is narrated only while the quorum is incomplete.
        _ => match scene.tray(sid, TrayOf::Synced) {
            Some(tray) if tray.have < tray.need => {
                Telling::both(beat("synced"), counted(sid, tray))
            }
            _ => Telling::Aside,
        },
    }
}

fn counted(sid: ServerId, tray: &Tray) -> Option<Beat> {
    let tells = match (tray.have < tray.need, tray.is_majority()) {
        (true, _) => "count",
        (false, true) => "count.quorum",
        (false, false) => return None,
    };
    Some(Beat::new(tells, Host::Server(sid)).with_quorum(tray))
}
