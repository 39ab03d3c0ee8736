//! Finds the writes that got OK and that a later leader does not have.
//!
//! Invariant K6 compares epochs, so it misses a loss after which an epoch is used again. It also
//! exempts misconfigured servers. A user has lost the write in those cases too.

use zablab_core::types::{Epoch, MonoTime, Path, ServerId, Zxid};

use crate::invariants::{Checker, TransactionId};
use crate::simulation::ids::ClientId;

/// A write for which a client has received OK.
#[derive(Clone, Debug)]
pub(crate) struct AcknowledgedWrite {
    pub(crate) client: ClientId,
    pub(crate) op: i32,
    pub(crate) path: Option<Path>,
    pub(crate) zxid: Zxid,
    /// The server that answered.
    pub(crate) server: ServerId,
    /// `None` while that server runs outside the ensemble, because its log is not tracked.
    pub(crate) transaction: Option<TransactionId>,
    pub(crate) step: u64,
}

/// The acknowledged writes that a serving leader lacks.
#[derive(Clone, Debug)]
pub(crate) struct Loss {
    /// The writes, oldest first. The other fields are about the first one.
    pub(crate) writes: Vec<AcknowledgedWrite>,
    /// The first leader that served without the write.
    pub(crate) leader: ServerId,
    /// When that leader began to serve.
    pub(crate) at: MonoTime,
    /// The voters with which that leader began to serve, including itself.
    pub(crate) quorum: Vec<ServerId>,
    /// The servers that had the write when that leader was elected.
    pub(crate) holders: Vec<ServerId>,
    /// The holders that have truncated or replaced their logs since.
    pub(crate) resynchronized: Vec<ServerId>,
}

/// A server's last election as leader.
#[derive(Clone, Debug)]
struct Election {
    leader: ServerId,
    step: u64,
    /// Each server's log at that time, if it is known.
    logs: Vec<(ServerId, TransactionId)>,
    resynchronized: Vec<ServerId>,
    /// The voters with which the leader began to serve. Those that joined later have not chosen it.
    quorum: Option<Vec<ServerId>>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Losses {
    acknowledged: Vec<AcknowledgedWrite>,
    elections: Vec<Election>,
    pub(crate) current: Option<Loss>,
}

impl Losses {
    pub(crate) fn on_acknowledged(&mut self, write: AcknowledgedWrite) {
        self.acknowledged.push(write);
    }

    /// Identifies the writes of a server that has been outside the ensemble and is back in it.
    pub(crate) fn on_start(&mut self, server: ServerId, checker: &Checker) {
        let Some(last) = checker.last_logged(server) else { return };
        for write in &mut self.acknowledged {
            if write.server == server && write.transaction.is_none() {
                let transaction = checker.transaction(server, write.zxid);
                write.transaction = transaction.filter(|it| checker.precedes(*it, last));
            }
        }
    }

    pub(crate) fn on_elected(
        &mut self,
        leader: ServerId,
        step: u64,
        logs: Vec<(ServerId, TransactionId)>,
    ) {
        self.elections.retain(|election| election.leader != leader);
        self.elections.push(Election {
            leader,
            step,
            logs,
            resynchronized: Vec::new(),
            quorum: None,
        });
    }

    /// Called when TRUNC or SNAP has removed transactions from a server.
    pub(crate) fn on_resynchronized(&mut self, server: ServerId) {
        let in_elections = self.elections.iter_mut().map(|it| &mut it.resynchronized);
        let in_loss = self.current.iter_mut().map(|it| &mut it.resynchronized);
        for servers in in_elections.chain(in_loss) {
            if !servers.contains(&server) {
                servers.push(server);
            }
        }
    }

    /// Called when a leader or one of its learners begins to serve.
    pub(crate) fn on_serving(
        &mut self,
        leader: ServerId,
        epoch: Epoch,
        quorum: Vec<ServerId>,
        checker: &Checker,
        now: MonoTime,
    ) {
        let election = self.elections.iter_mut().find(|election| election.leader == leader);
        let Some((election, last)) = election.zip(checker.last_logged(leader)) else { return };
        let quorum = election.quorum.get_or_insert(quorum).clone();

        // A leader that is established late may have been replaced already. It cannot have the
        // writes of its successor.
        let is_expected =
            |it: &&AcknowledgedWrite| it.step < election.step || it.zxid.epoch() < epoch;
        let is_missing =
            |it: &&AcknowledgedWrite| it.transaction.is_some_and(|it| !checker.precedes(it, last));
        let expected = self.acknowledged.iter().filter(is_expected);
        let writes: Vec<AcknowledgedWrite> = expected.filter(is_missing).cloned().collect();

        let Some(first) = writes.first().and_then(|write| write.transaction) else {
            // With a reused epoch, the server that kept a lost write can win a later election.
            let is_back = |loss: &mut Loss| {
                loss.writes[0].transaction.is_some_and(|it| checker.precedes(it, last))
            };
            self.current.take_if(is_back);
            return;
        };
        if let Some(loss) = &mut self.current
            && loss.writes[0].transaction == Some(first)
        {
            loss.writes = writes;
            return;
        }

        let holders = election.logs.iter().filter(|(_, log)| checker.precedes(first, *log));
        self.current = Some(Loss {
            writes,
            leader,
            at: now,
            quorum,
            holders: holders.map(|(server, _)| *server).collect(),
            resynchronized: election.resynchronized.clone(),
        });
    }
}
