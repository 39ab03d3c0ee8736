//! Compares what the Logs view, the Quorums view and the inspector are given with the servers' real
//! trees and disks, in random runs with wiped disks, SNAP and partitions.

mod reality;

use std::collections::{BTreeMap, BTreeSet};

use reality::{Reality, Write, process, write_of};
use zablab_core::trace::{Event, Role};
use zablab_core::types::{ServerId, SessionId, Zxid};
use zablab_sim::frames::{
    ClientState, DiscardFrame, Frame, FrameBuilder, Holding, LogColumns, LogEntry, LogEntryState,
    LogStart, Overlaps, ServerFrame, ServerState, SessionState, SessionStatus,
};
use zablab_sim::simulation::ids::Host;
use zablab_sim::simulation::world::World;
use zablab_sim::{EventKind, TraceEvent};

use super::{initial_world, steps_of};
use crate::random_runs::lost_writes;
use crate::sweep;

/// What the page has received so far.
#[derive(Default, PartialEq, Debug)]
struct Shown {
    servers: BTreeMap<ServerId, ServerFrame>,
    columns: LogColumns,
    overlaps: Overlaps,
    sessions: Vec<SessionStatus>,
    last_committed: Option<Zxid>,
}

impl Shown {
    /// Returns the servers with a snapshot of which no transaction is known.
    fn with_unlisted_snapshots(&self) -> Vec<ServerId> {
        let is_unlisted = |start: &LogStart| start.has_earlier && start.older.is_empty();
        let servers = self.servers.values().filter(|it| it.start.as_ref().is_some_and(is_unlisted));
        servers.map(|server| server.sid).collect()
    }

    fn add(&mut self, frame: &Frame) {
        self.servers.extend(frame.servers.iter().map(|server| (server.sid, server.clone())));
        if let Some(ensemble) = &frame.ensemble {
            self.last_committed = ensemble.last_committed;
        }
        let Some(facts) = frame.facts.clone() else { return };
        self.columns = facts.columns.unwrap_or_else(|| self.columns.clone());
        self.overlaps = facts.overlaps.unwrap_or_else(|| self.overlaps.clone());
        self.sessions = facts.sessions.unwrap_or_else(|| self.sessions.clone());
    }
}

/// A transaction that a leader has committed. It is not a write if it opens or closes a session.
type Commit = (Zxid, Option<Write>);

/// What the test itself has seen of a run.
#[derive(Default)]
struct Past {
    last_commit: Option<Commit>,
    highest_commit: Zxid,
    /// The writes that a serving server has had in its tree.
    served: BTreeSet<Write>,
    /// The last commit before the last election, and whether the winner had it, if it is a write.
    elected_after: Option<(Commit, Option<bool>)>,
    /// The last ACK of each voter that any leader has counted in each epoch.
    acks: BTreeMap<(ServerId, u32), Zxid>,
    /// Each voter with each candidate that it has voted for.
    votes: BTreeSet<(ServerId, ServerId)>,
    /// Each session with each position at which a server has timed it out.
    timeouts: BTreeSet<(SessionId, u64)>,
    /// The sessions whose clients have learned that they expired.
    told_expired: BTreeSet<SessionId>,
}

#[derive(Default)]
struct Check {
    shown: Shown,
    reality: Reality,
    past: Past,
    /// How often each rare case has been checked.
    cases: BTreeMap<&'static str, u64>,
}

type Verdict = Result<(), String>;

macro_rules! ensure {
    ($condition:expr, $($message:tt)*) => {
        if !$condition {
            return Err(format!($($message)*));
        }
    };
}

fn transactions(server: &ServerFrame) -> impl Iterator<Item = &LogEntry> {
    let older = server.start.iter().flat_map(|start| &start.older);
    let is_whole =
        |it: &&LogEntry| !matches!(it.state, LogEntryState::Snapshot | LogEntryState::Torn);
    older.chain(&server.log).filter(is_whole)
}

fn listed_write(entry: &LogEntry) -> Option<Write> {
    Some((entry.zxid, entry.path.clone()?))
}

impl Check {
    fn count(&mut self, case: &'static str, has_occurred: bool) {
        *self.cases.entry(case).or_default() += u64::from(has_occurred);
    }

    fn step(&mut self, world: &World, frame: &Frame, events: &[TraceEvent]) -> Verdict {
        let mut opaque = self.shown.with_unlisted_snapshots();
        self.shown.add(frame);
        opaque.extend(self.shown.with_unlisted_snapshots());

        let mut before = BTreeMap::new();
        for server in &frame.servers {
            before.insert(server.sid, self.reality.servers.get(&server.sid).cloned());
            self.reality.refresh(world, server.sid);
            if server.up.as_ref().is_some_and(|up| up.serving) {
                self.past.served.extend(self.reality.servers[&server.sid].applied.iter().cloned());
            }
        }
        for client in frame.clients.iter().filter(|it| it.state == ClientState::Expired) {
            self.past.told_expired.extend(client.session);
        }

        for event in events {
            let (EventKind::Core(event), Some(Host::Server(sid))) = (&event.what, event.host)
            else {
                continue;
            };
            self.observe(world, sid, event, frame.position);
            if let Event::Truncated { .. } | Event::SnapshotInstalled { .. } = event {
                let had = before[&sid].clone().unwrap_or_default().writes;
                let discard = frame.discards.iter().find(|it| it.sid == sid);
                self.check_discard(world, sid, &had, discard, opaque.contains(&sid))?;
            }
        }

        for server in &frame.servers {
            self.check_log(server).map_err(|why| format!("{why}\nin {server:?}"))?;
        }
        self.check_columns()?;
        self.check_overlap()?;
        self.check_sessions(world)?;

        let (shown, highest) = (self.shown.last_committed, self.past.highest_commit);
        self.count("a hidden commit flag", shown.is_none() && highest != Zxid::ZERO);
        ensure!(shown.is_none_or(|it| it >= highest), "commits end at {shown:?}, not {highest:?}");
        Ok(())
    }

    fn observe(&mut self, world: &World, sid: ServerId, event: &Event, position: u64) {
        let past = &mut self.past;
        match *event {
            Event::Acked { zxid, by } => {
                let last = past.acks.entry((by, zxid.epoch().0)).or_default();
                *last = zxid.max(*last);
            }
            Event::VoteChanged { vote, .. } | Event::NotificationSent { vote, .. } => {
                past.votes.insert((sid, vote.leader));
            }
            Event::Committed { zxid } if world.role(sid) == Some(Role::Leading) => {
                let applied = process(world, sid).into_iter().flat_map(|it| it.history().applied());
                let record = applied.into_iter().find(|record| record.zxid() == zxid);
                let in_tree = self.reality.servers[&sid].applied.iter().find(|it| it.0 == zxid);
                past.last_commit = Some((zxid, record.and_then(write_of).or(in_tree.cloned())));
                past.highest_commit = past.highest_commit.max(zxid);
            }
            Event::RoleChanged { role: Role::Leading, .. } => {
                let own = &self.reality.servers[&sid].writes;
                past.elected_after = past.last_commit.clone().map(|commit| {
                    let has_write = commit.1.as_ref().map(|write| own.contains(write));
                    (commit, has_write)
                });
            }
            Event::SessionExpired { session } => drop(past.timeouts.insert((session, position))),
            _ => {}
        }
    }

    /// A row lists exactly the server's writes from its first entry on.
    fn check_log(&mut self, server: &ServerFrame) -> Verdict {
        let Some(real) = self.reality.servers.get(&server.sid) else { return Ok(()) };
        let listed: BTreeSet<Write> = transactions(server).filter_map(listed_write).collect();
        let has_earlier = server.start.as_ref().map_or(server.earlier > 0, |it| it.has_earlier);
        let first = transactions(server).next().map_or(Zxid(u64::MAX), |entry| entry.zxid);
        let expected = real.writes.iter().filter(|(zxid, _)| !has_earlier || *zxid >= first);
        ensure!(expected.eq(&listed), "the server has {:?}", real.writes);

        for entry in transactions(server) {
            let Some(write) = listed_write(entry) else { continue };
            let is_served = self.past.served.contains(&write);
            ensure!(entry.state != LogEntryState::Applied || is_served, "{write:?} has no commit");
            let is_applied = real.applied.contains(&write);
            ensure!(!entry.is_uncommitted_in_tree || is_applied, "{write:?} is not in the tree");
        }
        let has_open_snapshot = transactions(server).any(|entry| entry.in_snapshot);
        self.count("the contents of a snapshot", has_open_snapshot);
        Ok(())
    }

    /// A server discards the writes that it loses and that its leader does not have.
    fn check_discard(
        &mut self,
        world: &World,
        sid: ServerId,
        had: &BTreeSet<Write>,
        discard: Option<&DiscardFrame>,
        is_opaque: bool,
    ) -> Verdict {
        let entries = discard.iter().flat_map(|discard| &discard.entries);
        let listed: BTreeSet<Write> = entries.filter_map(listed_write).collect();
        let lost: BTreeSet<Write> = had - &self.reality.servers[&sid].writes;
        ensure!(listed.is_subset(&lost), "S{sid} has lost {lost:?}, not {listed:?}");

        let leader = process(world, sid).and_then(|it| self.reality.servers.get(&it.leader()?));
        let first = discard.filter(|it| it.after.is_none()).map(|it| it.entries[0].zxid);
        let is_known = |write: &&Write| first.is_none_or(|first| write.0 >= first);
        let is_resent = |write: &&Write| leader.is_none_or(|it| it.writes.contains(*write));
        let unlisted = lost.difference(&listed).filter(is_known).find(|it| !is_resent(it));
        ensure!(unlisted.is_none() || is_opaque, "S{sid} has also lost {unlisted:?}");

        self.count("a discard by TRUNC", discard.is_some_and(|it| it.mode == "TRUNC"));
        self.count("a discard by SNAP", discard.is_some_and(|it| it.mode == "SNAP"));
        Ok(())
    }

    /// A snapshot covers a column exactly if the server has a transaction with that zxid.
    fn check_columns(&mut self) -> Verdict {
        let LogColumns { zxids, holes, .. } = &self.shown.columns;
        ensure!(zxids.iter().flatten().is_sorted_by(|a, b| a < b), "unordered columns {zxids:?}");

        let mut has_hole = false;
        for (sid, server) in &self.shown.servers {
            let mut cells = transactions(server).filter(|entry| !entry.in_snapshot);
            ensure!(cells.all(|it| zxids.contains(&Some(it.zxid))), "S{sid} lacks a column");

            let Some(start) = server.start.as_ref().filter(|it| !it.has_earlier) else { continue };
            if server.sync.as_ref().is_some_and(|sync| sync.holds_snapshot) {
                continue;
            }
            for (column, zxid) in zxids.iter().enumerate().filter(|it| *it.1 <= start.snapshot) {
                let Some(zxid) = zxid else { continue };
                // `check_log` has compared these entries with the server's tree.
                let has_it = transactions(server).any(|entry| entry.zxid == *zxid);
                let is_hole = holes.contains(&(*sid, column));
                ensure!(has_it != is_hole, "S{sid} has {zxid:?}: {has_it}, in {zxids:?}");
                has_hole |= is_hole;
            }
        }
        for (sid, column) in holes {
            let sync = self.shown.servers[sid].sync.as_ref();
            let real = self.reality.servers.get(sid).filter(|_| sync.is_none());
            let mut writes = real.iter().flat_map(|it| &it.writes);
            ensure!(writes.all(|it| Some(it.0) != zxids[*column]), "S{sid} has column {column}");
        }
        self.count("a hole in a snapshot", has_hole);
        Ok(())
    }

    fn check_overlap(&mut self) -> Verdict {
        let Some(overlap) = self.shown.overlaps.committed.clone() else { return Ok(()) };
        let ((zxid, write), had_it) = self.past.elected_after.clone().ok_or("no election")?;
        ensure!(overlap.write == zxid, "the last commit was {zxid:?}, not that of {overlap:?}");

        let has_acked = |sid: &ServerId| self.past.acks.get(&(*sid, zxid.epoch().0)) >= Some(&zxid);
        ensure!(overlap.first.iter().all(has_acked), "an ACK is invented in {overlap:?}");
        let has_voted = |sid: &ServerId| self.past.votes.contains(&(*sid, overlap.leader));
        ensure!(overlap.second.iter().all(has_voted), "a vote is invented in {overlap:?}");

        let Some(write) = write else { return Ok(()) };
        let is_right = overlap.leader_had_it.is_none() || overlap.leader_had_it == had_it;
        ensure!(is_right, "the winner had {write:?}: {had_it:?}, unlike in {overlap:?}");
        for (sid, holding) in &overlap.holdings {
            let Some(real) = self.reality.servers.get(sid) else { continue };
            let has_it = real.writes.contains(&write);
            let is_right = *holding == Holding::Unknown || has_it == (*holding != Holding::None);
            ensure!(is_right, "S{sid} has {write:?}: {has_it}, unlike in {overlap:?}");
            self.count("an unknown holding", *holding == Holding::Unknown);
            self.count("a known holding", *holding != Holding::Unknown);
        }
        self.count("a winner without the write", overlap.leader_had_it == Some(false));
        Ok(())
    }

    fn check_sessions(&mut self, world: &World) -> Verdict {
        let is_open =
            |it: &SessionStatus| matches!(it.state, SessionState::Active | SessionState::Expiring);
        let open: BTreeSet<SessionId> =
            self.shown.sessions.iter().filter(|it| is_open(it)).map(|it| it.id).collect();

        // While all servers serve in step with one leader, its sessions are the ensemble's.
        let views: Vec<_> = self.shown.servers.values().map(|it| it.up.as_ref()).collect();
        let leader = views[0].and_then(|up| up.leader);
        let has_applied_all = |up: &ServerState| up.last_applied == up.last_logged;
        let is_in_step =
            |up: &ServerState| up.serving && up.leader == leader && has_applied_all(up);
        if views.iter().all(|up| up.is_some_and(is_in_step)) {
            let real = &self.reality.servers[&leader.ok_or("no leader")?].sessions;
            ensure!(open == *real, "the leader has {real:?}, not {:?}", self.shown.sessions);
        }
        if self.reality.servers.len() == views.len() {
            let exists = |id| self.reality.servers.values().any(|it| it.sessions.contains(id));
            ensure!(open.iter().all(exists), "no server has one of {:?}", self.shown.sessions);
        }

        for status in self.shown.sessions.clone() {
            let SessionStatus { id, state, timed_out, .. } = status;
            let has_timed_out = timed_out.is_some_and(|at| self.past.timeouts.contains(&(id, at)));
            ensure!(timed_out.is_none() || has_timed_out, "no timeout for {status:?}");
            let needs_timeout = state == SessionState::Expiring
                || (state == SessionState::Expired && !self.past.told_expired.contains(&id));
            ensure!(!needs_timeout || has_timed_out, "nothing explains {status:?}");

            for sid in &status.trackers {
                let sessions = world.view(*sid).into_iter().flat_map(|view| view.sessions);
                let mut own = sessions.filter(|session| session.id == id);
                ensure!(own.any(|it| it.expires_at_ms.is_some()), "no deadline for {status:?}");
            }
            self.count("an expiring session", state == SessionState::Expiring);
            self.count("an expired session", state == SessionState::Expired);
            self.count("a closed session", state == SessionState::Closed);
        }
        Ok(())
    }
}

fn check_run(text: &str) -> Result<BTreeMap<&'static str, u64>, String> {
    let (mut world, names) = initial_world(text);
    let events = world.drain_events();
    let mut builder = FrameBuilder::new(&world, 0, &names);
    let mut check = Check::default();
    check.step(&world, &builder.frame_of_state(&world, &events), &events)?;

    for (position, step) in (1..).zip(steps_of(text)) {
        let events = world.execute(&step);
        let frame = builder.frame_of_step(&world, &step, &events);
        // Most steps are heartbeats, which change nothing but timers.
        let is_routine = frame.noise && frame.facts.is_none() && events.iter().all(is_traffic);
        if !is_routine || position % 16 == 0 {
            check.step(&world, &frame, &events).map_err(|why| format!("step {position}: {why}"))?;
        } else {
            check.shown.add(&frame);
        }

        // A link opens with a full frame, which must say the same as all frames before it.
        if position % 97 == 0 {
            let mut fresh = Shown::default();
            fresh.add(&FrameBuilder::new(&world, position, &names).frame_of_state(&world, &[]));
            ensure!(
                fresh == check.shown,
                "step {position}: another full frame\n{fresh:?}\n{:?}",
                check.shown
            );
        }
    }
    Ok(check.cases)
}

/// Returns true for an event that a heartbeat has too.
fn is_traffic(event: &TraceEvent) -> bool {
    matches!(
        event.what,
        EventKind::Core(Event::PacketSent { .. } | Event::PacketReceived { .. })
            | EventKind::MessageSent { .. }
            | EventKind::MessageDelivered { .. }
    )
}

#[test]
fn the_facts_agree_with_the_servers_trees_and_disks() {
    let mut cases: BTreeMap<&str, u64> = BTreeMap::new();
    let mut failures = Vec::new();
    for seed in sweep::few_seeds(500) {
        match check_run(&lost_writes::script(seed)) {
            Ok(own) => own.into_iter().for_each(|(case, n)| *cases.entry(case).or_default() += n),
            Err(why) => failures.push((seed, why)),
        }
    }

    if let Some((seed, why)) = failures.first() {
        let first_line = |why: &str| why.chars().take_while(|it| *it != '\n').take(99).collect();
        let all: BTreeMap<_, String> =
            failures.iter().map(|(seed, why)| (seed, first_line(why))).collect();
        panic!("{all:#?}\nseed {seed}, {why}\n{}", lost_writes::script(*seed));
    }

    if sweep::is_short() {
        return;
    }
    // Saying that nothing is known would also be true.
    let unknown = cases.remove("an unknown holding").unwrap_or_default();
    assert!(unknown * 20 < cases["a known holding"], "{unknown} are unknown, of {cases:?}");
    assert!(cases.len() >= 10 && cases.values().all(|count| *count > 0), "{cases:?}");
}
