//! Recognizes the situations in which an earlier release applied its rule for joining servers.
//!
//! A server kept its initial file until an active configuration listed it, and could also restart
//! while only the proposed configuration listed it. Where it now stores a configuration that it
//! had seen proposed, it then removed the proposed file instead. Any other write of the
//! configuration usually takes no step, so most runs with a joining server have kept their trace.

use zablab_core::config::{Ensemble, dynamic};
use zablab_core::sorted::{SortedMap, SortedSet};
use zablab_core::storage::FileId;
use zablab_core::trace::Event;
use zablab_core::types::{ServerId, Zxid};

use super::deleted_rules::Evidence;
use crate::simulation::ids::Host;
use crate::simulation::io;
use crate::simulation::io::ConfigLoadError;
use crate::simulation::node::Node;
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::world::World;

/// Follows one branch of a replay.
#[derive(Clone, Debug, Default)]
pub(super) struct JoinerDetector {
    /// The servers that have activated a configuration that lists them.
    members: SortedSet<ServerId>,
    /// The servers that have activated only configurations that do not list them.
    joiners: SortedSet<ServerId>,
    /// The version of each server's proposed configuration.
    proposed: SortedMap<ServerId, Zxid>,
}

impl JoinerDetector {
    /// Begins at an initial state, in which servers may already have activated a configuration.
    pub(super) fn new(world: &World) -> JoinerDetector {
        let mut detector = JoinerDetector::default();
        for (sid, node) in world.nodes() {
            if active_config(node).is_some_and(|active| active.version > 0) {
                detector.on_activated(sid, node);
            }
        }
        detector
    }

    /// Examines the events of a step, and the world after it.
    pub(super) fn observe(&mut self, world: &World, events: &[TraceEvent]) -> Evidence {
        events.iter().map(|event| self.observe_event(world, event)).max().unwrap_or_default()
    }

    fn observe_event(&mut self, world: &World, event: &TraceEvent) -> Evidence {
        let Some(Host::Server(sid)) = event.host else { return Evidence::None };
        let Some(node) = world.node(sid) else { return Evidence::None };

        match &event.what {
            EventKind::Core(Event::ConfigSeen { version }) => {
                self.proposed.insert(sid, *version);
            }
            EventKind::Core(Event::ConfigActivated { version }) => {
                self.on_activated(sid, node);
                let is_same_write = self.proposed.get(&sid).is_some_and(|seen| seen <= version);
                if is_same_write {
                    self.proposed.remove(&sid);
                }

                let has_no_step =
                    node.running.server().is_some_and(|it| it.joiner_writes.has_stored(version.0));
                let is_same = (is_same_write || has_no_step) && !node.disk().is_limited();
                if self.joiners.contains(&sid) && !is_same {
                    return Evidence::Possible;
                }
            }
            // The write was interrupted, and had other file operations than it has today.
            EventKind::Crashed { .. } | EventKind::DiskFailed { .. }
                if self.joiners.contains(&sid) && !is_unlisted_on_disk(node) =>
            {
                return Evidence::Possible;
            }
            EventKind::StartRefused { .. }
                if is_unlisted_on_disk(node)
                    && (self.joiners.contains(&sid) || is_proposed_on_disk(sid, node)) =>
            {
                return Evidence::Certain;
            }
            _ => {}
        }
        Evidence::None
    }

    fn on_activated(&mut self, sid: ServerId, node: &Node) {
        if active_config(node).is_some_and(|active| active.servers.contains_key(&sid)) {
            self.members.insert(sid);
            self.joiners.remove(&sid);
        } else if !self.members.contains(&sid) {
            self.joiners.insert(sid);
        }
    }
}

fn active_config(node: &Node) -> Option<&Ensemble> {
    node.process()?.membership().ensemble.as_ref()
}

fn is_unlisted_on_disk(node: &Node) -> bool {
    matches!(io::read_config(node.disk(), node.membership()), Err(ConfigLoadError::Removed { .. }))
}

fn is_proposed_on_disk(sid: ServerId, node: &Node) -> bool {
    let Some(bytes) = node.disk().read(&FileId::config(dynamic::NEXT_SUFFIX)) else { return false };
    let proposed = Ensemble::parse(&String::from_utf8_lossy(&bytes));
    proposed.is_ok_and(|proposed| proposed.servers.contains_key(&sid))
}
