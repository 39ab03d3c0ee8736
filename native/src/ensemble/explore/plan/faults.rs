//! Chooses the faults at one request, ranks them, and recognizes those that add nothing.

use std::collections::BTreeSet;

use crate::ensemble::explore::history::History;
use crate::ensemble::live::client_faults::log::Candidate;
use crate::ensemble::live::client_faults::rule::{Delayed, Fault};
use crate::server::attach::request::{Operation, RequestSummary};
use crate::server::attach::session::{SessionName, SessionSelector};

// The ranks of faults. Mild faults come early: they are quick, and make the clearest reports.
pub const FIRST: usize = 0;
pub const EARLY: usize = 1;
pub const LATE: usize = 2;
pub const LAST: usize = 3;
/// Runtime limit (live mode): Requests before and after a request in which `zablab explore` looks
/// for conflicts. More distant requests count as independent.
const WINDOW: usize = 200;

/// A possible fault. It has no rank if it is equivalent to another one.
pub struct Choice {
    pub fault: Fault,
    pub rank: Option<usize>,
}

/// One call of a run.
pub struct Site<'a> {
    pub run: &'a History,
    pub index: usize,
    pub is_concurrent: bool,
    pub has_spare_server: bool,
}

impl Site<'_> {
    /// Returns the faults that the call can trigger.
    pub fn choices(&self) -> Vec<Choice> {
        let mut choices = Vec::new();
        let mut add = |fault, rank| choices.push(Choice { fault, rank });
        let call = &self.run.calls[self.index];
        let Candidate { sender, is_exempt, request, targets } = &call.candidate;
        match request.operation {
            Operation::CloseSession => return self.choices_at_close(),
            operation if operation.is_on_session() => return self.choices_at_reconnection(),
            _ => {}
        }

        if !is_exempt {
            let has_effect = request.is_write && !call.is_error;
            let (request_rank, reply_rank) = self.delay_ranks();
            add(Fault::Delay(Delayed::Request, None), request_rank);
            add(Fault::Delay(Delayed::Reply, None), reply_rank);

            // If a request changes nothing, it makes no difference which message is lost.
            add(Fault::LoseReply, if has_effect { Some(FIRST) } else { None });
            add(Fault::LoseRequest, Some(if request.is_write { FIRST } else { EARLY }));
            if self.has_spare_server && request.is_write {
                add(Fault::KillLeader, Some(LATE));
            }

            // One outage is tried in each state in which the session's writes leave the tree.
            let previous = self.before().find(|other| other.sender == *sender);
            let is_new_state = previous.is_none_or(|previous| previous.request.is_write);
            // A session stays in its last state for the longest time.
            let is_last = self.after().all(|other| other.sender != *sender);
            let outage_rank = if is_last {
                Some(EARLY)
            } else if is_new_state {
                Some(LAST)
            } else {
                None
            };
            add(Fault::Outage, outage_rank);
        }

        for target in targets.iter().rev() {
            let session = || SessionSelector::Name(*target);
            let penalty = if target == sender { Some(0) } else { self.bystander_penalty(*target) };
            // For the sender, this is the same as a lost request.
            if target != sender {
                add(Fault::Disconnect(session()), penalty.map(|it| it + EARLY));
            }

            add(Fault::Expire(session()), penalty.map(|it| it + LATE));
            add(Fault::Isolate(session()), penalty.map(|it| it + LATE));
            if call.notified.contains(target) {
                add(Fault::Delay(Delayed::Notification(session()), None), Some(EARLY));
            }
        }

        if self.has_spare_server && request.is_write && !call.is_error {
            for reader in self.stale_readers() {
                add(Fault::Lag(SessionSelector::Name(reader)), Some(FIRST));
            }
        }
        choices
    }

    /// Returns the faults at a `closeSession`. It is a write if its session has ephemeral znodes.
    fn choices_at_close(&self) -> Vec<Choice> {
        let mut choices = Vec::new();
        let mut add = |fault, rank| choices.push(Choice { fault, rank: Some(rank) });
        let call = &self.run.calls[self.index];
        let Candidate { sender, is_exempt, request, targets } = &call.candidate;

        // Unless the test continues, a fault can only disturb the client's own shutdown.
        let is_observed = request.is_write && self.after().next().is_some();
        if !is_exempt {
            add(Fault::LoseRequest, if is_observed { FIRST } else { LAST });
        }
        if !is_exempt && is_observed {
            add(Fault::Delay(Delayed::Request, None), EARLY);
        }
        if !request.is_write {
            return choices;
        }

        for target in targets.iter().filter(|it| *it != sender && call.notified.contains(it)) {
            let session = || SessionSelector::Name(*target);
            add(Fault::Disconnect(session()), EARLY);
            add(Fault::Delay(Delayed::Notification(session()), None), EARLY);
        }
        if self.has_spare_server {
            for reader in self.stale_readers() {
                add(Fault::Lag(SessionSelector::Name(reader)), FIRST);
            }
        }
        choices
    }

    /// Returns the faults at a `reconnect`, `auth` or `setWatches`.
    fn choices_at_reconnection(&self) -> Vec<Choice> {
        let Candidate { sender, request, .. } = self.own();
        // Only `setWatches` has an effect that outlasts its connection: it may fire watches.
        let reply_rank =
            if request.operation == Operation::SetWatches { Some(EARLY) } else { None };
        // An expiry before the client is back is the same as one at its previous request.
        let expiry_rank = if request.operation == Operation::Reconnect { None } else { Some(LATE) };
        vec![
            Choice { fault: Fault::LoseRequest, rank: Some(FIRST) },
            Choice { fault: Fault::LoseReply, rank: reply_rank },
            Choice { fault: Fault::Expire(SessionSelector::Name(*sender)), rank: expiry_rank },
        ]
    }

    /// Counts the sender's recent requests of the same kind.
    pub fn repetitions(&self, is_alike: impl Fn(&RequestSummary) -> bool) -> usize {
        let own = self.own();
        let same = self.before().filter(|it| it.request.operation == own.request.operation);
        same.filter(|it| it.sender == own.sender && is_alike(&it.request)).take(2 * LAST).count()
    }

    fn own(&self) -> &Candidate {
        &self.run.calls[self.index].candidate
    }

    /// Returns the earlier calls on znodes, the most recent first.
    fn before(&self) -> impl Iterator<Item = &Candidate> {
        let calls = self.run.calls[..self.index].iter().rev().take(WINDOW);
        calls.map(|call| &call.candidate).filter(|it| !it.request.is_on_session())
    }

    fn after(&self) -> impl Iterator<Item = &Candidate> {
        let calls = self.run.calls[self.index + 1..].iter().take(WINDOW);
        calls.map(|call| &call.candidate).filter(|it| !it.request.is_on_session())
    }

    /// Ranks the delays of the request and of its reply.
    fn delay_ranks(&self) -> (Option<usize>, Option<usize>) {
        let own = self.own();
        let conflicts = |other: &Candidate| other.request.conflicts_with(&own.request);

        // In another order, the earlier requests of a concurrent session may come later.
        let earlier = self
            .before()
            .filter(|it| self.is_concurrent && (!it.is_exempt || it.targets.contains(&own.sender)));
        let others: Vec<_> =
            self.after().chain(earlier).filter(|it| it.sender != own.sender).collect();
        if others.iter().any(|other| conflicts(other)) {
            return (Some(FIRST), Some(LATE));
        }

        // The end of a session deletes its ephemeral znodes without any request.
        let reads_foreign = self.before().any(|it| {
            it.sender != own.sender && it.request.operation == Operation::Create && conflicts(it)
        });
        let may_matter = reads_foreign || own.request.is_write && !others.is_empty();
        let request_rank = if may_matter { Some(LAST) } else { None };

        // Threads that share the session may send their requests while a reply is delayed.
        let precedes_own_write = !own.request.is_write && self.after().any(conflicts);
        let reply_rank = if precedes_own_write { Some(LAST) } else { None };
        (request_rank, reply_rank)
    }

    /// Returns how much later a fault on another session is tried, or `None` if the fault would
    /// have had the same effect at the previous request.
    fn bystander_penalty(&self, target: SessionName) -> Option<usize> {
        let concerns_target = |call: &Candidate| {
            let mut requests = self.before().chain(self.after()).filter(|it| it.sender == target);
            call.sender == target || requests.any(|it| it.request.conflicts_with(&call.request))
        };
        let previous = self.before().find(|it| !it.is_exempt || it.request.is_write);
        let is_new = previous.is_none_or(|it| !it.targets.contains(&target) || concerns_target(it));
        if !is_new && !concerns_target(self.own()) {
            return None;
        }

        // A session that is about to send a request gets much the same fault at that request.
        let is_active = self.is_concurrent
            && !self.run.calls[self.index].notified.contains(&target)
            && self.after().take(self.own().targets.len()).any(|it| it.sender == target);
        Some(if is_active { LAST } else { 0 })
    }

    /// Returns the sessions that read what this call writes, before anything makes their server
    /// catch up: a write, a `sync`, or the creation of the session.
    fn stale_readers(&self) -> BTreeSet<SessionName> {
        let own = self.own();
        let mut readers = BTreeSet::new();
        let mut current = BTreeSet::from([own.sender]);
        for Candidate { sender, is_exempt, request, .. } in self.after() {
            let is_set_up = own.is_exempt
                && own.request.operation == Operation::Create
                && !own.targets.contains(sender);
            let is_open = self.run.opened_at.get(sender).is_some_and(|at| *at <= self.index);
            let reaches_leader = request.is_write || request.operation == Operation::Sync;
            if *is_exempt || is_set_up || !is_open || reaches_leader {
                current.insert(*sender);
            } else if !current.contains(sender) && request.conflicts_with(&own.request) {
                readers.insert(*sender);
            }
        }
        readers
    }
}
