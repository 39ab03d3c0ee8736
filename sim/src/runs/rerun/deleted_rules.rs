//! Recognizes the situations in which revisions 1 to 3 applied a rule that has since been deleted.
//!
//! These rules recorded member lists in `currentEpoch`, treated servers with other lists or
//! addresses specially, truncated a log despite a wrong checksum, and then restricted the server's
//! vote. A replay is exact until a rule would have applied, so it reaches the first such situation.

use bytes::Bytes;
use zablab_core::config::{Ensemble, Revision};
use zablab_core::injected_bugs::Bug;
use zablab_core::sorted::{SortedMap, SortedSet};
use zablab_core::storage::epoch::CURRENT_EPOCH;
use zablab_core::storage::mark::HistoryMark;
use zablab_core::storage::names::DURABLE_ZXID;
use zablab_core::storage::txnlog::{LogScanner, ScanError, ScanResult};
use zablab_core::storage::{FileId, in_memory};
use zablab_core::trace::{Event, Role};
use zablab_core::types::{ServerId, Zxid};

use crate::simulation::fault::{CorruptionTarget, Fault};
use crate::simulation::ids::{Host, Side};
use crate::simulation::node::Node;
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::world::World;

/// How surely an earlier release applied a deleted rule.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(crate) enum Evidence {
    #[default]
    None,
    /// The rule applied, but may have made no difference.
    Possible,
    /// The release's trace differs from this one.
    Certain,
}

/// Follows one branch of a replay.
#[derive(Clone, Debug, Default)]
pub(super) struct Detector {
    /// Whether a server's `zoo.cfg` lists other members than the initial ones.
    has_edited_list: bool,
    /// The ids that other servers have taken by mistake, and so advertised another address for.
    borrowed_ids: SortedSet<ServerId>,
    /// The servers whose disks may have lost sectors.
    lost_sectors: SortedSet<ServerId>,
    /// Those of them whose newest log has a hole.
    holes: SortedSet<ServerId>,
    /// The space that member lists would have taken on each disk since its last `fill-disk`.
    list_bytes: SortedMap<ServerId, u64>,
    has_established: bool,
}

impl Detector {
    /// Begins at an initial state, which may already have a leader.
    pub(super) fn new(world: &World) -> Detector {
        let has_joining = world.config().servers.values().any(|server| server.joins);
        let has_established = world.nodes().any(|(_, node)| node.is_up());
        let has_edited_list = has_joining && !world.config().timing.reconfig;
        Detector { has_edited_list, has_established, ..Detector::default() }
    }

    /// Examines the events of a step, and the world after it.
    pub(super) fn observe(&mut self, world: &World, events: &[TraceEvent]) -> Evidence {
        let found = events.iter().map(|event| self.observe_event(world, event)).max();
        let lacks_space = self.list_bytes.iter().any(|(sid, bytes)| {
            world.node(*sid).is_some_and(|node| !node.disk().has_space_for(*bytes))
        });
        let found = found.unwrap_or_default();
        if lacks_space { found.max(Evidence::Possible) } else { found }
    }

    fn observe_event(&mut self, world: &World, event: &TraceEvent) -> Evidence {
        if let Some(fault) = event.what.fault() {
            return self.observe_fault(world, fault);
        }
        let Some(Host::Server(sid)) = event.host else { return Evidence::None };
        let Some(node) = world.node(sid) else { return Evidence::None };
        let is_possible = match &event.what {
            EventKind::Core(Event::MemberListDiffers { .. }) => return Evidence::Certain,
            EventKind::StartRefused { .. } => self.holes.contains(&sid),

            // Only revision 3 restricted the vote.
            EventKind::Started { .. } if self.holes.remove(&sid) => {
                let is_restricted = world.revision().number() == 3;
                return if is_restricted { Evidence::Certain } else { Evidence::None };
            }
            EventKind::DiskFailed { .. } => {
                self.lost_sectors.insert(sid);
                false
            }
            EventKind::Crashed { .. } | EventKind::Stopped { .. } => {
                self.look_for_hole(sid, node);
                false
            }
            EventKind::ConnectionOpened { lane, peer: Host::Server(peer) }
            | EventKind::ConnectionClosed { lane, peer: Host::Server(peer) } => {
                lane.to == Side::Opener && self.borrowed_ids.contains(peer)
            }
            EventKind::Core(Event::RoleChanged { .. }) => self.has_edited_list,
            EventKind::Core(Event::CurrentEpochSet { .. })
                if node.disk().is_limited() && records_lists(world) =>
            {
                let list = world.config().ensemble().to_text();
                *self.list_bytes.entry(sid).or_default() += 1 + list.len() as u64;
                false
            }
            // A list with groups and default weights changed when it was sent or stored. A later
            // epoch then saw two lists, and wrote `currentEpoch` a second time.
            EventKind::Core(Event::Established { .. }) => {
                let has_groups = world.config().servers.values().any(|it| it.group.is_some());
                std::mem::replace(&mut self.has_established, true)
                    && has_groups
                    && records_lists(world)
            }
            _ => false,
        };
        if is_possible { Evidence::Possible } else { Evidence::None }
    }

    fn observe_fault(&mut self, world: &World, fault: Fault) -> Evidence {
        match fault {
            Fault::ZooCfg { .. } => self.has_edited_list = true,
            Fault::FillDisk { server, .. } => _ = self.list_bytes.remove(&server),
            Fault::Myid { server, says } if server != says => {
                self.borrowed_ids.insert(says);
            }
            // The offset was usually within the list, where damage was ignored.
            Fault::FlipByte { server, of: CorruptionTarget::CurrentEpoch, at: 1.. }
                if records_lists(world) && world.node(server).is_some_and(|it| it.starts > 0) =>
            {
                return Evidence::Certain;
            }
            Fault::LoseSectors { server, .. } | Fault::RestoreDisk { server } => {
                if matches!(fault, Fault::LoseSectors { .. }) {
                    self.lost_sectors.insert(server);
                }
                if let Some(node) = world.node(server) {
                    self.look_for_hole(server, node);
                }
            }
            Fault::Wipe { server } => {
                self.holes.remove(&server);
            }
            _ => {}
        }
        Evidence::None
    }

    fn look_for_hole(&mut self, sid: ServerId, node: &Node) {
        let disk = node.disk();
        let files = || disk.files().filter_map(|file| Some((file.clone(), disk.read(file)?)));
        if self.lost_sectors.contains(&sid) && has_hole(&files().collect::<Vec<_>>()) {
            self.holes.insert(sid);
        } else {
            self.holes.remove(&sid);
        }
    }
}

fn records_lists(world: &World) -> bool {
    let config = world.config();
    !config.standalone && !config.timing.reconfig && !world.bugs().has(Bug::UnlistedPeersRejected)
}

/// Returns whether a LOOKING server has a proposed configuration. In the first release of revision
/// 4, its votes spread that configuration, and the configuration could make it a candidate.
pub(super) fn has_proposal_in_election(world: &World) -> bool {
    world.nodes().any(|(sid, node)| {
        let has_proposal = node.process().is_some_and(|it| it.membership().next.is_some());
        has_proposal && world.role(sid) == Some(Role::Looking)
    })
}

/// Returns whether the newest log is damaged before its end, but after the part that `durableZxid`
/// covers.
fn has_hole(files: &[(FileId, Bytes)]) -> bool {
    let logs = files.iter().filter_map(|(file, bytes)| Some((file.log_start()?, bytes)));
    let Some((first, bytes)) = logs.max_by_key(|(first, _)| *first) else { return false };
    let Ok(Some(mut scan)) = LogScanner::open(in_memory(bytes.clone())) else { return false };

    let mut damaged = first;
    loop {
        match scan.next_record() {
            Ok(ScanResult::Record(record)) => damaged = Zxid(record.zxid.0.saturating_add(1)),
            Err(ScanError::Corrupt(_)) => break,
            Ok(_) | Err(_) => return false,
        }
    }

    let mark = content(files, DURABLE_ZXID).and_then(HistoryMark::decode);
    mark.is_none_or(|(mark, _)| mark.zxid < damaged)
}

fn content<'a>(files: &'a [(FileId, Bytes)], name: &str) -> Option<&'a [u8]> {
    files.iter().find(|(file, _)| file.name == name).map(|(_, bytes)| &bytes[..])
}

/// Returns whether a deleted rule applied to a real server that started with these files. `own` is
/// its member list, and `first` that of the first server in the recording.
pub(crate) fn applied_to_real_server(
    revision: Revision,
    files: &[(FileId, Bytes)],
    own: Option<&Ensemble>,
    first: Option<&Ensemble>,
) -> bool {
    let lists = content(files, CURRENT_EPOCH).and_then(|file| std::str::from_utf8(file).ok());
    let lists = lists.and_then(|text| text.split_once('\n')).map_or("", |(_, lists)| lists.trim());
    let has_other_list = !lists.is_empty() && own.is_some_and(|own| own.to_text().trim() != lists);
    let has_restriction = content(files, "discardedZxid").is_some() || has_hole(files);
    !revision.matches_zookeeper() && (own != first || has_other_list || has_restriction)
}
