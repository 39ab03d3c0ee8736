//! Decides which runs the specification can describe.

use std::collections::BTreeMap;

use zablab_core::config::{ElectionAlg, PeerRole};
use zablab_core::trace::Event;
use zablab_core::types::{Epoch, ServerId};
use zablab_core::wire::client::OpCode;
use zablab_core::wire::quorum::PacketKind;
use zablab_sim::{EventKind, Fault, Host, InitialServer, SimConfig, TraceEvent, World};

/// The reason why a run is outside the specification.
pub type Skip = &'static str;

/// Checks the initial configuration of a run.
pub fn check_config(config: &SimConfig) -> Result<(), Skip> {
    let any = |test: fn(&InitialServer) -> bool| config.servers.values().any(test);
    let reasons = [
        (any(|it| it.paxos.is_some()), "Paxos"),
        (config.standalone || config.voters().count() < 2, "a single voter"),
        (any(|it| it.group.is_some() || it.weight.is_some()), "hierarchical quorums"),
        (any(|it| it.joins), "membership changes"),
        (config.timing.election != ElectionAlg::Fast, "an election algorithm before Zab 1.0"),
        (any(|it| it.preset.counter.is_some()), "a preset zxid counter"),
    ];
    reasons.into_iter().find(|(applies, _)| *applies).map_or(Ok(()), |(_, why)| Err(why))
}

/// The specification needs each transaction of the initial histories.
pub const EXISTING_DATA: Skip = "a recording that starts with existing data";

const DAMAGE: Skip = "a voter's synced data is damaged";

/// Checks the events of one step.
pub fn check_step(config: &SimConfig, events: &[TraceEvent]) -> Result<(), Skip> {
    let has_crash = events.iter().any(|event| matches!(event.what, EventKind::Crashed { .. }));
    events.iter().try_for_each(|event| check_event(config, event, has_crash))
}

fn check_event(config: &SimConfig, event: &TraceEvent, has_crash: bool) -> Result<(), Skip> {
    let votes = |sid| config.servers.get(&sid).is_some_and(|it| it.role == PeerRole::Participant);
    match (event.host, &event.what) {
        (_, EventKind::FaultInjected(Fault::ZooCfg { .. } | Fault::Myid { .. })) => {
            Err("membership changes")
        }
        (_, EventKind::Core(Event::Proposed { op, .. })) if *op == OpCode::Reconfig.to_wire() => {
            Err("membership changes")
        }
        (
            _,
            &EventKind::FaultInjected(
                Fault::Wipe { server }
                | Fault::RestoreDisk { server }
                | Fault::FlipByte { server, .. },
            ),
        ) if votes(server) => Err(DAMAGE),
        // Only a stopped server loses synced sectors, and only from revision 3 on.
        (_, &EventKind::FaultInjected(Fault::LoseSectors { server, .. }))
            if votes(server) && !has_crash && config.timing.revision.number() >= 3 =>
        {
            Err(DAMAGE)
        }
        (
            Some(Host::Server(server)),
            EventKind::Core(Event::PacketSent { kind: PacketKind::ObserverInfo, .. }),
        ) if votes(server) => Err("a voter without data joins as an observer"),
        _ => Ok(()),
    }
}

/// The highest acceptedEpoch that each leader has received from followers, and from observers.
#[derive(Default)]
pub struct ReportedEpochs(BTreeMap<ServerId, (Epoch, Epoch)>);

impl ReportedEpochs {
    /// Checks that no observer determines a new epoch, because the specification has no observers.
    pub fn check_step(&mut self, world: &World, events: &[TraceEvent]) -> Result<(), Skip> {
        for event in events {
            let (Some(Host::Server(sid)), EventKind::Core(event)) = (event.host, &event.what)
            else {
                continue;
            };
            let (followers, observers) = self.0.entry(sid).or_default();
            match *event {
                Event::RoleChanged { .. } => _ = self.0.remove(&sid),
                Event::PacketReceived { kind: PacketKind::FollowerInfo, zxid, .. } => {
                    *followers = zxid.epoch().max(*followers);
                }
                Event::PacketReceived { kind: PacketKind::ObserverInfo, zxid, .. } => {
                    *observers = zxid.epoch().max(*observers);
                }
                Event::EpochProposed { epoch }
                    if observers.next() == Some(epoch)
                        && observers > followers
                        && world.view(sid).is_some_and(|it| *observers > it.epochs.accepted) =>
                {
                    return Err("an observer determines the new epoch");
                }
                _ => {}
            }
        }
        Ok(())
    }
}
