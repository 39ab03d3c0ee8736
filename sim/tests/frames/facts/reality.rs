//! What the servers really have, read from their trees, their queues and their disks.

use std::collections::{BTreeMap, BTreeSet};

use zablab_core::endpoint::Endpoint;
use zablab_core::txn::{LogRecord, Txn};
use zablab_core::types::{ServerId, SessionId, Zxid};
use zablab_sim::simulation::world::World;
use zablab_sim::{Fault, Step};

/// A write: its zxid, and the znode that it creates. No other write creates that znode.
pub type Write = (Zxid, String);

pub fn write_of(record: &LogRecord) -> Option<Write> {
    let Txn::Create(create) = &record.txn else { return None };
    Some((record.zxid(), create.path.to_string()))
}

/// The contents of one server.
#[derive(Clone, Debug, Default)]
pub struct Contents {
    /// The writes in its tree.
    pub applied: BTreeSet<Write>,
    /// Those, and the ones that it has only logged.
    pub writes: BTreeSet<Write>,
    pub sessions: BTreeSet<SessionId>,
}

/// The contents of each server. One that refuses to start has none.
#[derive(Default)]
pub struct Reality {
    pub servers: BTreeMap<ServerId, Contents>,
    /// Every write that a server has ever logged.
    pub known: BTreeSet<Write>,
}

impl Reality {
    pub fn refresh(&mut self, world: &World, sid: ServerId) {
        if let Some(process) = process(world, sid) {
            return self.read(sid, process);
        }

        // A stopped server has what it would recover from its disk.
        let mut copy = world.clone();
        copy.execute(&Step::Fault(Fault::Start { server: sid }));
        match process(&copy, sid) {
            Some(process) => self.read(sid, process),
            None => drop(self.servers.remove(&sid)),
        }
    }

    fn read(&mut self, sid: ServerId, process: &Endpoint) {
        let pending: Vec<Write> = process.history().pending().iter().filter_map(write_of).collect();
        self.known.extend(pending.iter().cloned());

        let database = process.database();
        let is_in_tree =
            |(zxid, path): &&Write| database.tree.get(path).is_some_and(|it| it.czxid == *zxid);
        let applied: BTreeSet<Write> = self.known.iter().filter(is_in_tree).cloned().collect();
        let writes = applied.iter().cloned().chain(pending).collect();
        let sessions = database.sessions.iter().map(|(id, _)| *id).collect();
        self.servers.insert(sid, Contents { applied, writes, sessions });
    }
}

pub fn process(world: &World, sid: ServerId) -> Option<&Endpoint> {
    world.node(sid)?.process()
}
