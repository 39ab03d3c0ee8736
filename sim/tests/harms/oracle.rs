//! Finds the harms of a run in its trace alone, without the world or the lab's frames.
//!
//! It knows only the runs of `random_runs::harms`: equal votes, no one-way faults, one data znode
//! and one lock.

use std::collections::{BTreeMap, BTreeSet};

use zablab_core::recipes::{Notice, Verb};
use zablab_core::trace::{Event, Role};
use zablab_core::types::{ServerId, SessionId, Zxid};
use zablab_core::wire::client::{OpCode, Response};
use zablab_core::wire::quorum::PacketKind;
use zablab_sim::simulation::ids::Host;
use zablab_sim::simulation::op::ClientOp;
use zablab_sim::{EventKind, Fault, TraceEvent};

/// The harms besides outages.
#[derive(Default, PartialEq, Eq, Debug)]
pub struct Damage {
    pub lost_writes: usize,
    pub lost_sessions: BTreeMap<Host, usize>,
    pub stale_readers: BTreeSet<Host>,
    pub double_holders: usize,
}

#[derive(Default)]
pub struct Oracle {
    pub damage: Damage,
    /// The start and the end of each outage, in µs.
    pub outages: Vec<(u64, Option<u64>)>,

    voters: usize,
    has_served: bool,
    paused: BTreeSet<Host>,
    /// When each host last resumed, in µs.
    resumed_at: BTreeMap<Host, u64>,
    cuts: BTreeSet<(Host, Host)>,
    established: BTreeSet<Host>,
    leader_of: BTreeMap<Host, Host>,
    /// Pairs of a leader and a follower, from NEWLEADER until its ACK, and after that.
    syncing: BTreeSet<(Host, Host)>,
    synced: BTreeSet<(Host, Host)>,

    proposals: BTreeMap<Zxid, Proposal>,
    last_zxid: BTreeMap<Host, Zxid>,
    committed: BTreeSet<Zxid>,
    acknowledged: Vec<Zxid>,

    /// Each pending call's opcode, and the last committed `setData` when it was made.
    calls: BTreeMap<u64, (OpCode, Option<Zxid>)>,
    sessions: BTreeMap<Host, SessionId>,
    timed_out: BTreeSet<SessionId>,
    lost: BTreeSet<SessionId>,
    /// How often each client believes that it holds the lock, and whether another took it since.
    holders: BTreeMap<Host, (u32, bool)>,
}

struct Proposal {
    previous: Zxid,
    op: i32,
    session: SessionId,
}

impl Oracle {
    pub fn new(voters: usize) -> Oracle {
        Oracle { voters, ..Oracle::default() }
    }

    pub fn read_step(&mut self, events: &[TraceEvent]) {
        for event in events {
            match (&event.what, event.host) {
                (EventKind::FaultInjected(Fault::Resume { host }), _) => {
                    self.resume(*host, event.at.0);
                }
                (EventKind::FaultInjected(fault), _) => self.read_fault(*fault),
                (EventKind::Core(core), Some(host)) => self.read_server(host, core),
                (EventKind::Started { .. } | EventKind::Crashed { .. }, Some(host)) => {
                    self.leave_role(host);
                    self.paused.remove(&host);
                }
                (what, Some(host @ Host::Client(_))) => self.read_client(host, what),
                _ => {}
            }
        }
        if let Some(event) = events.last() {
            self.update_outages(event.at.0);
        }
    }

    fn resume(&mut self, host: Host, now: u64) {
        if self.paused.remove(&host) {
            self.resumed_at.insert(host, now);
        }
    }

    /// A leader that leaves its role because of a pause has served no client since it resumed.
    fn reopen_outage(&mut self, leader: Host) {
        // A follower that has resumed with it can leave first, and so begin another outage.
        let resumed_at = Some(self.resumed_at[&leader]);
        if self.established.iter().all(|it| *it == leader)
            && let Some(index) = self.outages.iter().position(|(_, end)| *end >= resumed_at)
        {
            self.outages.truncate(index + 1);
            self.outages[index].1 = None;
        }
    }

    fn read_fault(&mut self, fault: Fault) {
        match fault {
            Fault::Pause { host } => _ = self.paused.insert(host),
            Fault::Partition { a, b } => self.cuts.extend([(a, b), (b, a)]),
            Fault::HealAll => self.cuts.clear(),
            Fault::CrashClient { client } => {
                self.sessions.remove(&Host::Client(client));
                self.holders.remove(&Host::Client(client));
            }
            _ => {}
        }
    }

    fn read_server(&mut self, host: Host, event: &Event) {
        match *event {
            Event::RoleChanged { role, leader } => {
                self.leave_role(host);
                if let (Role::Following, Some(leader)) = (role, leader) {
                    self.leader_of.insert(host, Host::Server(leader));
                }
            }
            Event::PacketSent { to, kind: PacketKind::NewLeader, .. } => {
                self.syncing.insert((host, Host::Server(to)));
            }
            Event::PacketReceived { from, kind: PacketKind::Ack, .. } => {
                self.synced.extend(self.syncing.take(&(host, Host::Server(from))));
            }
            Event::HistoryAdopted { last, .. } => _ = self.last_zxid.insert(host, last),
            Event::Established { epoch } => self.adopt_history(host, Zxid::new(epoch, 0)),
            Event::Proposed { zxid, op, session, .. } => {
                let previous = self.last_zxid.insert(host, zxid).unwrap_or_default();
                let proposal = Proposal { previous, op, session };
                self.proposals.insert(zxid, proposal);
                // After a wipe, an epoch can be used again. The earlier write is then lost.
                self.committed.remove(&zxid);
                for earlier in self.acknowledged.iter_mut().filter(|it| **it == zxid) {
                    *earlier = Zxid::ZERO;
                }
            }
            Event::Committed { zxid } => self.commit(zxid),
            Event::PauseDetected { role: Role::Leading, .. } => self.reopen_outage(host),
            Event::SessionExpired { session } => _ = self.timed_out.insert(session),
            _ => {}
        }
    }

    fn leave_role(&mut self, host: Host) {
        self.established.remove(&host);
        self.leader_of.remove(&host);
        self.synced.retain(|(leader, follower)| *leader != host && *follower != host);
    }

    /// An established leader commits its whole log, and nothing else survives.
    fn adopt_history(&mut self, leader: Host, start: Zxid) {
        self.established.insert(leader);
        let mut history = BTreeSet::new();
        let mut zxid = self.last_zxid[&leader];
        while let Some(proposal) = self.proposals.get(&zxid)
            && history.insert(zxid)
        {
            zxid = proposal.previous;
        }

        // A log can end at the start of an epoch if nothing has been proposed in it.
        let previous = self.last_zxid[&leader];
        if previous != start {
            self.proposals.insert(start, Proposal { previous, op: 0, session: SessionId(0) });
        }

        if !self.committed.is_subset(&history) {
            self.committed.clear();
            self.calls.values_mut().for_each(|(_, latest)| *latest = None);
        }
        self.damage.lost_writes =
            self.acknowledged.iter().filter(|it| !history.contains(it)).count();
        for zxid in history {
            self.commit(zxid);
        }
    }

    fn commit(&mut self, zxid: Zxid) {
        let Proposal { op, session, .. } = self.proposals[&zxid];
        self.committed.insert(zxid);
        if op == OpCode::CloseSession.to_wire()
            && self.timed_out.contains(&session)
            && let Some((&client, _)) = self.sessions.iter().find(|(_, own)| **own == session)
        {
            self.lose_session(client, session);
        }
    }

    fn lose_session(&mut self, client: Host, session: SessionId) {
        if self.lost.insert(session) {
            *self.damage.lost_sessions.entry(client).or_default() += 1;
        }
    }

    fn read_client(&mut self, client: Host, event: &EventKind) {
        match event {
            EventKind::ClientConnected { session, .. } => {
                _ = self.sessions.insert(client, *session)
            }
            EventKind::ClientExpired => {
                if let Some(session) = self.sessions.remove(&client) {
                    self.lose_session(client, session);
                }
            }
            EventKind::ClientCalled { call, op } => {
                let is_set = |it: &Zxid| self.proposals[it].op == OpCode::SetData.to_wire();
                let latest = self.committed.iter().copied().rfind(is_set);
                self.calls.insert(call.0, (*op, latest));
            }
            EventKind::ClientReturned { call, outcome } => {
                let (op, latest) = self.calls[&call.0];
                match &outcome.result {
                    Ok(Response::Data { stat, .. }) if Some(stat.mzxid) < latest => {
                        self.damage.stale_readers.insert(client);
                    }
                    Ok(_) if op.is_write() => self.acknowledged.extend(outcome.zxid),
                    _ => {}
                }
            }
            EventKind::RecipeTold { notice: Notice::Held { .. }, .. } => self.acquire(client),
            EventKind::RecipeTold { notice: Notice::Lost, .. } => _ = self.holders.remove(&client),
            EventKind::ClientActed { op } => {
                if matches!(&**op, ClientOp::Recipe(command) if command.verb == Verb::Unlock) {
                    self.holders.entry(client).and_modify(|(count, _)| *count -= 1);
                    self.holders.retain(|_, (count, _)| *count > 0);
                }
            }
            _ => {}
        }
    }

    fn acquire(&mut self, client: Host) {
        let (count, _) = self.holders.entry(client).or_default();
        *count += 1;
        if *count > 1 {
            return;
        }
        for (other, (_, is_counted)) in &mut self.holders {
            if *other != client && !std::mem::replace(is_counted, true) {
                self.damage.double_holders += 1;
            }
        }
    }

    fn update_outages(&mut self, now: u64) {
        let is_available = self.established.iter().any(|leader| self.can_commit(*leader));
        self.has_served |= is_available;
        match (self.outages.last_mut(), is_available) {
            (Some((_, end @ None)), true) => *end = Some(now),
            (Some((_, None)), false) | (_, true) => {}
            (Some((_, end)), false) if *end == Some(now) => *end = None,
            (_, false) if self.has_served => self.outages.push((now, None)),
            (_, false) => {}
        }
    }

    fn can_commit(&self, leader: Host) -> bool {
        let supports = |follower: &Host| {
            self.synced.contains(&(leader, *follower))
                && self.leader_of.get(follower) == Some(&leader)
                && !self.paused.contains(follower)
                && !self.cuts.contains(&(leader, *follower))
        };
        let servers = (1..=self.voters as u8).map(|sid| Host::Server(ServerId(sid.into())));
        !self.paused.contains(&leader) && 2 * (servers.filter(supports).count() + 1) > self.voters
    }
}
