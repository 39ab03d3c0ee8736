//! Seeded schedules of single-server faults.

use std::io;
use std::time::{Duration, Instant};

use zablab_core::prng::Prng;
use zablab_harness::{ClosedLink, Direction, Exit, Fault, Mode, Network, Servers};

use crate::availability::{Availability, OUTAGE_MAX, Verdict};
use crate::expulsions::Expulsions;
use crate::report::Report;

/// The faults that do not need the network proxies.
pub const PROCESS_FAULTS: &[Fault] = &[Fault::Crash, Fault::Pause];

/// A fault with its time and its target.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ScheduledFault {
    /// The delay after the previous fault.
    pub after: Duration,
    /// The target's index among the healthy servers, or `None` for the leader.
    pub victim: Option<u64>,
    /// The kind of fault.
    pub kind: Fault,
    /// The duration of the fault.
    pub duration: Duration,
    /// The seed for any further random choices.
    pub seed: u64,
}

/// An endless generator of random faults.
#[derive(Clone, Debug)]
pub struct FaultGenerator {
    prng: Prng,
    kinds: Vec<Fault>,
}

impl FaultGenerator {
    /// Creates a generator for faults of the given `kinds`.
    pub fn new(seed: u64, kinds: &[Fault]) -> FaultGenerator {
        FaultGenerator { prng: Prng::new(seed), kinds: kinds.to_vec() }
    }

    /// Generates the next fault.
    pub fn next_fault(&mut self) -> ScheduledFault {
        let kind = self.kinds[self.prng.below(self.kinds.len() as u64) as usize];
        let mut ms = |from, to| Duration::from_millis(from + self.prng.below(to - from));
        let after = ms(1000, 3500);
        // A fault is either too short to cause an election or long enough to force one.
        let lasts = if ms(0, 2).is_zero() { ms(100, 1000) } else { ms(4000, 7000) };
        let victim = if self.prng.below(3) > 0 { Some(self.prng.below(1000)) } else { None };
        let seed = self.prng.next_u64();
        ScheduledFault { after, victim, kind: vary(kind, seed), duration: lasts, seed }
    }
}

/// Injects faults and clears them when they expire.
pub struct FaultInjector {
    faults: FaultGenerator,
    next: (Instant, ScheduledFault),
    /// The active faults, each with its end time and server id.
    active: Vec<(Instant, u16, ScheduledFault)>,
    network: Network,
    /// The server whose disk is small enough to be filled.
    small_disk: Option<u16>,
    /// Restarted servers that do not answer yet, and so are not part of a connected quorum.
    starting: Vec<u16>,
    /// A wiped server that has not synchronized yet. It still counts as failed: a quorum that
    /// includes it may lack acknowledged writes.
    wiped: Option<u16>,
    availability: Availability,
    expulsions: Expulsions,
}

impl FaultInjector {
    /// Creates an injector and schedules the first fault.
    pub fn new(
        mut faults: FaultGenerator,
        network: Network,
        small_disk: Option<u16>,
    ) -> FaultInjector {
        let first = faults.next_fault();
        let next = (Instant::now() + first.after, first);
        FaultInjector {
            faults,
            next,
            active: Vec::new(),
            network,
            small_disk,
            starting: Vec::new(),
            wiped: None,
            availability: Availability::new(Instant::now()),
            expulsions: Expulsions::default(),
        }
    }

    /// Injects faults for `duration` under write load, and checks that the ensemble stays available
    /// and disconnects no healthy learner. `last_write` returns when a write was last acknowledged.
    ///
    /// # Errors
    /// See [`FaultInjector::tick`].
    pub fn run_for(
        &mut self,
        duration: Duration,
        servers: &mut Servers,
        report: &Report,
        last_write: impl Fn() -> Instant,
    ) -> io::Result<()> {
        let until = Instant::now() + duration;
        // Since the last call, the writers were paused and servers may have been restarted.
        self.availability.restart(Instant::now());
        self.network.take_closed();

        let mut stalled_since = None;
        loop {
            self.check_expulsions(servers, report);
            if !self.is_quorum_connected(servers) {
                self.availability.restart(Instant::now());
            }

            let verdict = self.availability.check(Instant::now(), last_write());
            if verdict == Verdict::Stalled {
                stalled_since.get_or_insert_with(&last_write);
            } else if let Some(since) = stalled_since.take() {
                report.log(format!("no write was acknowledged for {:.1?}", since.elapsed()));
            }

            match verdict {
                Verdict::Available if Instant::now() >= until => return Ok(()),
                Verdict::Available => self.tick(servers, report)?,
                Verdict::Stalled => {}
                Verdict::Unavailable => {
                    let faults: Vec<_> =
                        self.active.iter().map(|(_, id, f)| (id, f.kind)).collect();
                    let limit = OUTAGE_MAX.as_secs();
                    report.record_failure(format!(
                        "no write for {limit} s despite a quorum: {faults:?}"
                    ));
                    return Ok(());
                }
            }
            std::thread::sleep(Duration::from_millis(10));
        }
    }

    /// Returns the longest time that a connected quorum went without acknowledging a write.
    pub fn longest_outage(&self) -> Duration {
        self.availability.longest()
    }

    fn is_quorum_connected(&mut self, servers: &Servers) -> bool {
        self.starting.retain(|id| !servers.responds(*id));
        let mut connected = self.unaffected(servers);
        let size = connected.len() + self.failed().count();
        connected.retain(|id| !self.starting.contains(id));
        2 * connected.len() > size
    }

    fn check_expulsions(&mut self, servers: &Servers, report: &Report) {
        let now = Instant::now();
        for (_, id, _) in &self.active {
            self.expulsions.mark_faulty(*id, now);
        }
        for link in self.expulsions.suspects(self.network.take_closed(), now) {
            let ClosedLink { learner, leader, epoch, opened, closed } = link;
            if servers.mode(leader) != Some(Mode::Leader(epoch)) {
                continue;
            }
            if !servers.is_zablab(learner) && !servers.is_zablab(leader) {
                // A 3.8.0 follower fails on a COMMIT that follows NEWLEADER (ZOOKEEPER-4394).
                report.count("disconnects between ZooKeeper servers");
            } else {
                report.record_failure(format!(
                    "healthy server {learner} lost leader {leader} of epoch {epoch} {:.1?} ago, \
                     {:.1?} after connecting",
                    now - closed,
                    closed - opened
                ));
            }
        }
    }

    /// Returns the servers that count against the number of tolerated failures.
    fn failed(&self) -> impl Iterator<Item = u16> {
        self.active.iter().map(|(_, id, _)| *id).chain(self.wiped)
    }

    fn unaffected(&self, servers: &Servers) -> Vec<u16> {
        let mut healthy = servers.healthy();
        healthy.retain(|id| self.failed().all(|failed| failed != *id));
        healthy
    }

    /// Starts and ends the faults that are due. Only a minority of the servers is faulty at any
    /// time, so the rest always form a quorum.
    ///
    /// # Errors
    /// Fails if a server cannot be started or its files cannot be changed.
    pub fn tick(&mut self, servers: &mut Servers, report: &Report) -> io::Result<()> {
        let now = Instant::now();
        self.check_unexpected_exits(servers, report);
        self.end_faults(servers, |until| until <= now)?;

        let (at, fault) = self.next;
        if at > now {
            return Ok(());
        }
        let next = self.faults.next_fault();
        self.next = (now + next.after, next);

        self.wiped.take_if(|id| servers.mode(*id).is_some());
        let healthy = self.unaffected(servers);
        let failed = self.failed().count();
        if 2 * (failed + 1) >= healthy.len() + failed {
            return Ok(());
        }

        let leader = servers.leader();
        let mut followers = healthy.clone();
        followers.retain(|id| Some(*id) != leader);
        let victim = match (fault.kind, fault.victim) {
            (Fault::FillDisk { .. }, _) => self.small_disk,
            // Only followers lose power, because a leader counts its own ACK without sending
            // anything. ZooKeeper is excluded because it refuses to start on some torn records.
            (Fault::PowerOff { .. }, _) => followers.into_iter().find(|id| servers.is_zablab(*id)),
            // Wiping a replica is safe only if all servers are up to date.
            (Fault::Wipe, place) => {
                let all_serve = failed == 0 && healthy.iter().all(|id| servers.mode(*id).is_some());
                if all_serve {
                    Some(followers[place.unwrap_or(0) as usize % followers.len()])
                } else {
                    None
                }
            }
            (_, Some(place)) => Some(healthy[place as usize % healthy.len()]),
            (_, None) => leader,
        };
        let Some(id) = victim.filter(|id| healthy.contains(id)) else { return Ok(()) };

        report.count(counter(fault.kind));
        let role = if Some(id) == leader { "leader" } else { "server" };
        report.log(format!("{} of {role} {id} for {:?}", fault.kind, fault.duration));
        begin_fault(servers, id, fault, report)?;
        self.availability.restart(Instant::now());
        self.active.push((Instant::now() + fault.duration, id, fault));
        Ok(())
    }

    /// Clears all active faults.
    ///
    /// # Errors
    /// See [`FaultInjector::tick`].
    pub fn clear_all(&mut self, servers: &mut Servers, report: &Report) -> io::Result<()> {
        self.check_unexpected_exits(servers, report);
        self.end_faults(servers, |_| true)?;
        // The caller waits until all servers serve, and may then remove some from the ensemble.
        self.starting.clear();
        self.wiped = None;
        Ok(())
    }

    fn end_faults(
        &mut self,
        servers: &mut Servers,
        is_over: impl Fn(Instant) -> bool,
    ) -> io::Result<()> {
        for (until, id, fault) in std::mem::take(&mut self.active) {
            self.expulsions.mark_faulty(id, Instant::now());
            match fault.kind {
                _ if !is_over(until) => self.active.push((until, id, fault)),
                Fault::Crash | Fault::PowerOff { .. } => self.restart(servers, id)?,
                Fault::Wipe => {
                    self.restart(servers, id)?;
                    self.wiped = Some(id);
                }
                Fault::Pause => servers.inject(Fault::Resume, &[id])?,
                Fault::Isolate | Fault::PartitionOneWay(_) => servers.inject(Fault::Heal, &[id])?,
                Fault::FillDisk { .. } => {
                    servers.inject(Fault::FreeDisk, &[id])?;
                    // The server has exited or is about to, unless it had nothing to write.
                    servers.inject(Fault::Crash, &[id])?;
                    // The disk was full until now, and removing the filler can take long.
                    self.expulsions.mark_faulty(id, Instant::now());
                    self.restart(servers, id)?;
                }
                other => unreachable!("no plan schedules {other}"),
            }
        }
        Ok(())
    }

    fn restart(&mut self, servers: &mut Servers, id: u16) -> io::Result<()> {
        self.starting.push(id);
        servers.inject(Fault::Start, &[id])
    }

    /// Reports every server that exited for a reason other than a full disk.
    fn check_unexpected_exits(&self, servers: &mut Servers, report: &Report) {
        for Exit { id, code, line } in servers.take_exited() {
            let is_full = |(_, hit, fault): &(Instant, u16, ScheduledFault)| {
                *hit == id && matches!(fault.kind, Fault::FillDisk { .. })
            };
            if !self.active.iter().any(is_full) {
                report.record_failure(format!("server {id} exited with code {code:?}: {line}"));
            }
        }
    }
}

/// Chooses the details of `kind` from `seed`.
fn vary(kind: Fault, seed: u64) -> Fault {
    match kind {
        Fault::PowerOff { .. } => Fault::PowerOff { seed },
        Fault::PartitionOneWay(_) if seed.is_multiple_of(2) => {
            Fault::PartitionOneWay(Direction::Incoming)
        }
        Fault::PartitionOneWay(_) => Fault::PartitionOneWay(Direction::Outgoing),
        other => other,
    }
}

fn begin_fault(
    servers: &mut Servers,
    id: u16,
    fault: ScheduledFault,
    report: &Report,
) -> io::Result<()> {
    if fault.kind == Fault::Wipe {
        servers.inject(Fault::Crash, &[id])?;
        servers.set_autocreate(id, fault.seed.is_multiple_of(2))?;
    }

    let torn_logs = servers.torn_logs();
    servers.inject(fault.kind, &[id])?;
    if servers.torn_logs() > torn_logs {
        report.count("torn logs");
    }
    Ok(())
}

/// Returns the name of the fault's counter in the report.
fn counter(kind: Fault) -> &'static str {
    match kind {
        Fault::Crash => "kills",
        Fault::Pause => "pauses",
        Fault::Isolate => "partitions",
        Fault::PartitionOneWay(_) => "one-way partitions",
        Fault::PowerOff { .. } => "power failures",
        Fault::FillDisk { .. } => "full disks",
        Fault::Wipe => "wiped followers",
        other => unreachable!("no plan schedules {other}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn faults_are_determined_by_seed() {
        let some = |seed| {
            let mut faults = FaultGenerator::new(seed, PROCESS_FAULTS);
            (0..100).map(|_| faults.next_fault()).collect::<Vec<ScheduledFault>>()
        };
        assert_eq!(some(1), some(1));
        assert_ne!(some(1), some(2));
        let kills = some(3).iter().filter(|fault| fault.kind == Fault::Crash).count();
        assert!((30..70).contains(&kills), "{kills} of 100");
    }
}
