//! The names by which rules and reports refer to sessions.

use std::collections::{BTreeMap, BTreeSet};

use crate::server::attach::session::{SessionName, SessionSelector};

/// The sessions that have sent a request. They are named in that order, and keep their names.
#[derive(Debug, Default)]
pub struct Sessions {
    /// The session ids, indexed by [`SessionName`].
    ids: Vec<i64>,
    /// The inverse of `ids`.
    names: BTreeMap<i64, SessionName>,
    /// The sessions that trigger only the rules that name them. A name need not be assigned yet.
    exempt: BTreeSet<SessionName>,
}

impl Sessions {
    /// Returns the ids of the named sessions, in the order of their names.
    pub fn ids(&self) -> &[i64] {
        &self.ids
    }

    /// Returns the name of a session that has sent a request.
    pub fn name(&self, session: i64) -> Option<SessionName> {
        self.names.get(&session).copied()
    }

    /// Replaces a known name by its session id.
    pub fn resolve(&self, selector: &SessionSelector) -> SessionSelector {
        match selector {
            SessionSelector::Name(name) => self.ids.get(name.0).copied().map(SessionSelector::Id),
            SessionSelector::Id(_) | SessionSelector::Owner(_) => None,
        }
        .unwrap_or_else(|| selector.clone())
    }

    pub fn exempt(&self) -> &BTreeSet<SessionName> {
        &self.exempt
    }

    pub fn is_exempt(&self, session: i64) -> bool {
        self.name(session).is_some_and(|name| self.exempt.contains(&name))
    }

    pub fn add_exempt(&mut self, names: impl IntoIterator<Item = SessionName>) {
        self.exempt.extend(names);
    }

    /// Gives the next name to a session that has none.
    pub(super) fn add(&mut self, session: i64) -> SessionName {
        let name = SessionName(self.ids.len());
        self.ids.push(session);
        self.names.insert(session, name);
        name
    }
}
