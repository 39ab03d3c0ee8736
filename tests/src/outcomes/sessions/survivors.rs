//! The sessions and ephemeral znodes that exist after a step.

use std::collections::{BTreeMap, BTreeSet};

use zablab_core::types::SessionId;

use super::{Clients, Owner, Status};
use crate::outcomes::step::list;

/// What has survived on all serving servers.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Survivors {
    pub sessions: BTreeSet<Owner>,
    pub ephemerals: BTreeSet<String>,
}

impl Survivors {
    /// Returns the survivors among the sessions `opened`, or `None` if they may still change. They
    /// are final when the servers `serving` agree, and each client is either connected to one of
    /// them or knows that its session has ended.
    pub fn observe(
        clients: &impl Clients,
        opened: &BTreeMap<Owner, SessionId>,
        serving: &[u16],
    ) -> Option<Survivors> {
        let mut sessions = BTreeSet::new();
        for owner in opened.keys() {
            match clients.status(*owner) {
                Status::Idle { server, .. } if serving.contains(&server) => {
                    sessions.insert(*owner);
                }
                Status::Idle { .. } | Status::Busy => return None,
                Status::Ended => {}
            }
        }

        let dumps = serving.iter().map(|id| clients.dump(*id)).collect::<Option<Vec<_>>>()?;
        let dump = dumps.first()?;
        let servers_agree = dumps.iter().all(|other| other == dump);
        let clients_agree =
            opened.iter().all(|(owner, id)| dump.sessions.contains(id) == sessions.contains(owner));
        if !servers_agree || !clients_agree {
            return None;
        }
        Some(Survivors { sessions, ephemerals: dump.ephemerals.clone() })
    }

    /// Returns the end of a transcript's line: the sessions that have ended since `before`, and
    /// the survivors. Empty lists are omitted.
    pub fn describe(&self, before: &Survivors) -> String {
        let lists = [
            ("ended", list(before.sessions.difference(&self.sessions))),
            ("sessions", list(&self.sessions)),
            ("ephemerals", list(&self.ephemerals)),
        ];

        let mut text = String::new();
        for (title, names) in lists {
            if !names.is_empty() {
                text += &format!(" | {title} {names}");
            }
        }
        text
    }
}
