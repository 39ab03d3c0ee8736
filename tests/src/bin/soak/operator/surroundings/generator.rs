//! Generates a sequence from a seed.
//!
//! A sequence has two episodes. Each begins with a healthy ensemble and has one kind of fault.
//! Consecutive seeds take the kinds in turn, so that a short run contains all of them. The roles
//! and the other details are random.

use zablab_core::prng::Prng;
use zablab_harness::Fault;

use super::disks::{CROWD_DISK, FILL_DISK};
use super::steps::{Linked, Loss, NameService, Network, Port, Sequence, Step};
use crate::operator::generator::shuffle;
use crate::operator::steps::Role;

/// Appends the steps of one fault. It receives the roles in random order.
type Episode = fn(&mut Generator, [Role; 3]);

/// Each kind of fault, with its name in the report.
const FAULTS: [(&str, Episode); 23] = [
    ("slow name servers", Generator::slow_name_servers),
    ("full disk", Generator::full_disk),
    ("dead first name server", Generator::dead_first_name_server),
    ("linked files", Generator::linked_files),
    ("dead name servers", Generator::dead_name_servers),
    ("clock stepped forwards", Generator::clock_forwards),
    ("failing name servers", Generator::failing_name_servers),
    ("read-only disk", Generator::read_only_disk),
    ("new address with an outdated name", Generator::outdated_name),
    ("occupied client port", Generator::occupied_client_port),
    ("new address with a missing name", Generator::missing_name),
    ("hard-link backup", Generator::hard_link_backup),
    ("packet loss of a host", Generator::lost_host),
    ("quorum port occupied at start", Generator::quorum_port_occupied_at_start),
    ("packet loss of a link", Generator::lost_link),
    ("crash on a fairly full disk", Generator::crash_on_crowded_disks),
    ("packet loss in one direction", Generator::lost_direction),
    ("clock stepped backwards", Generator::clock_backwards),
    ("packet loss of a port", Generator::lost_port),
    ("occupied election port", Generator::occupied_election_port),
    ("packet loss of a network", Generator::lost_network),
    ("quorum port occupied while running", Generator::quorum_port_occupied_while_running),
    ("partial packet loss", Generator::partial_loss),
];
const EPISODES: usize = 2;
/// Seconds that outlast `syncLimit` and the retries of a failed bind.
const OUTAGE_S: u64 = 8;
/// Seconds that outlast Java's cache of successful lookups.
const JAVA_CACHE_S: u64 = 31;
/// A number of writes that outgrows the preallocated part of a log.
const MANY_WRITES: u64 = 120;
/// The sizes of a clock's step in seconds. The larger ones exceed the session timeout.
const CLOCK_STEPS_S: [i64; 3] = [60, 2 * 3600, 400 * 86_400];

/// Returns the sequence for `seed`.
pub fn generate(seed: u64) -> Sequence {
    let mut prng = Prng::new(seed);
    let first_start = shuffle(&mut prng, [1, 2, 3]);
    let has_hosts_entry = prng.below(2) == 0;

    let mut generator = Generator { prng, steps: Vec::new() };
    let mut faults = Vec::new();
    let first = (seed % FAULTS.len() as u64) as usize * EPISODES;
    for (name, fault) in FAULTS.into_iter().cycle().skip(first).take(EPISODES) {
        faults.push(name);
        generator.episode(fault);
    }
    Sequence { seed, first_start, has_hosts_entry, faults, steps: generator.steps }
}

struct Generator {
    prng: Prng,
    steps: Vec<Step>,
}

impl Generator {
    fn episode(&mut self, fault: Episode) {
        let writer = self.prng.pick(&Role::ALL);
        self.write(writer);
        let roles = shuffle(&mut self.prng, Role::ALL);
        fault(self, roles);
        self.steps.push(Step::Recover);
    }

    fn slow_name_servers(&mut self, _: [Role; 3]) {
        let delay_s = self.prng.pick(&[1, 2, 4]);
        self.fail_over_with_slow_lookups(NameService::Slow(delay_s));
    }

    fn dead_first_name_server(&mut self, _: [Role; 3]) {
        self.fail_over_with_slow_lookups(NameService::FirstDead);
    }

    fn fail_over_with_slow_lookups(&mut self, service: NameService) {
        self.steps.push(Step::Names(service));
        if self.one_in(3) {
            self.steps.push(Step::Wait(JAVA_CACHE_S));
        }
        self.fail_over();
        if self.one_in(2) {
            self.steps.push(Step::Inject(Fault::Start, Role::Leader));
            self.write(Role::Leader);
        }
        self.steps.push(Step::Repair);
    }

    fn dead_name_servers(&mut self, _: [Role; 3]) {
        self.fail_over_without_lookups(NameService::Dead);
    }

    fn failing_name_servers(&mut self, _: [Role; 3]) {
        self.fail_over_without_lookups(NameService::Failing);
    }

    fn fail_over_without_lookups(&mut self, service: NameService) {
        self.steps.push(Step::Names(service));
        if self.one_in(3) {
            self.steps.push(Step::Wait(JAVA_CACHE_S));
        }
        self.fail_over();
        if self.one_in(2) {
            // This server has never resolved a name, so it can only join after the repair.
            self.steps.extend([Step::Inject(Fault::Start, Role::Leader), Step::Wait(OUTAGE_S)]);
        }
        self.steps.push(Step::Repair);
        self.write(Role::Low);
    }

    fn outdated_name(&mut self, roles: [Role; 3]) {
        self.steps.push(Step::Vanish(roles[0]));
        self.return_with_new_address(roles);
    }

    fn missing_name(&mut self, roles: [Role; 3]) {
        self.steps.extend([Step::Vanish(roles[0]), Step::RemoveNames(roles[0])]);
        self.return_with_new_address(roles);
    }

    /// The vanished server `a` starts before or after its new address is published.
    fn return_with_new_address(&mut self, [a, b, c]: [Role; 3]) {
        self.write(b);
        self.steps.push(Step::NewHost(a));
        if self.one_in(3) {
            self.steps.extend([Step::Wait(OUTAGE_S), Step::Repair, Step::Inject(Fault::Start, a)]);
        } else {
            self.steps.extend([Step::Inject(Fault::Start, a), Step::Wait(OUTAGE_S), Step::Repair]);
            // A server that cannot find its own address cannot open its election port.
            self.steps.push(Step::StartIfExited(a));
        }
        self.depend_on([a, b, c]);
    }

    fn lost_host(&mut self, roles: [Role; 3]) {
        self.lose_packets(Loss::Host(roles[0]), roles);
    }

    fn lost_link(&mut self, roles: [Role; 3]) {
        self.lose_packets(Loss::Link(roles[0], roles[1]), roles);
    }

    fn lost_direction(&mut self, roles: [Role; 3]) {
        self.lose_packets(Loss::Direction(roles[0], roles[1]), roles);
    }

    fn lost_port(&mut self, roles: [Role; 3]) {
        if self.one_in(2) {
            let roles = [Role::Leader, Role::Low, Role::High];
            self.lose_packets(Loss::Port(Role::Leader, Port::Quorum), roles);
            return;
        }
        // The election port matters only during an election.
        let [a, b, c] = roles;
        self.steps.push(Step::PacketLoss(Loss::Port(a, Port::Election)));
        self.restart(Role::Leader);
        self.write(b);
        self.steps.push(Step::Repair);
        self.depend_on([a, b, c]);
    }

    fn partial_loss(&mut self, roles: [Role; 3]) {
        let percent = self.prng.pick(&[5, 10, 20]);
        self.steps.push(Step::PacketLoss(Loss::Percent(roles[0], percent)));
        self.write(roles[0]);
        self.depend_on(roles);
        self.steps.push(Step::Repair);
    }

    /// Applies a `loss` that affects `a` and spares `c`.
    fn lose_packets(&mut self, loss: Loss<Role>, [a, b, c]: [Role; 3]) {
        self.steps.extend([Step::PacketLoss(loss), Step::TryWrite(a, 3)]);
        self.write(c);
        if self.one_in(2) {
            self.restart(b);
            self.write(c);
        }
        self.steps.extend([Step::Wait(OUTAGE_S), Step::Repair]);
        self.depend_on([a, b, c]);
    }

    /// Each network fails in turn, because the servers choose which one they use.
    fn lost_network(&mut self, roles: [Role; 3]) {
        for network in shuffle(&mut self.prng, Network::ALL) {
            self.steps.extend([Step::PacketLoss(Loss::Network(network)), Step::Wait(OUTAGE_S)]);
            for role in roles {
                self.write(role);
            }
            self.steps.push(Step::Repair);
        }
    }

    fn occupied_client_port(&mut self, roles: [Role; 3]) {
        self.start_on_occupied_port(Port::Client, roles);
    }

    fn occupied_election_port(&mut self, roles: [Role; 3]) {
        self.start_on_occupied_port(Port::Election, roles);
    }

    fn start_on_occupied_port(&mut self, port: Port, [a, b, _]: [Role; 3]) {
        self.halt(a);
        self.steps.extend([
            Step::Occupy(a, port),
            Step::Inject(Fault::Start, a),
            Step::Wait(OUTAGE_S),
        ]);
        self.write(b);
        self.steps.push(Step::Repair);
    }

    /// The server can follow, but then wins an election and cannot lead.
    fn quorum_port_occupied_at_start(&mut self, _: [Role; 3]) {
        self.halt(Role::High);
        self.steps.extend([
            Step::Occupy(Role::High, Port::Quorum),
            Step::Inject(Fault::Start, Role::High),
        ]);
        self.write(Role::High);
        self.fail_over_after_repair();
    }

    fn quorum_port_occupied_while_running(&mut self, _: [Role; 3]) {
        self.steps.push(Step::Occupy(Role::High, Port::Quorum));
        if self.one_in(2) {
            self.steps.push(Step::Occupy(Role::Low, Port::Quorum));
        }
        self.fail_over_after_repair();
    }

    fn fail_over_after_repair(&mut self) {
        self.halt(Role::Leader);
        self.steps.extend([Step::Wait(OUTAGE_S), Step::Repair]);
        self.write(Role::Low);
    }

    fn full_disk(&mut self, [a, b, c]: [Role; 3]) {
        let is_everywhere = self.one_in(2);
        self.steps.push(Step::Inject(FILL_DISK, a));
        if is_everywhere {
            self.steps.extend([Step::Inject(FILL_DISK, b), Step::Inject(FILL_DISK, c)]);
            self.steps.push(Step::TryWrite(b, MANY_WRITES));
        } else {
            self.steps.push(Step::Write(b, MANY_WRITES));
        }
        if self.one_in(2) {
            self.restart(a);
        }
        self.steps.extend([Step::Wait(OUTAGE_S), Step::Repair]);
    }

    fn read_only_disk(&mut self, [a, b, _]: [Role; 3]) {
        self.halt(a);
        self.write(b);
        self.steps.extend([
            Step::ReadOnlyDisk(a),
            Step::Inject(Fault::Start, a),
            Step::Wait(OUTAGE_S),
        ]);
        self.write(b);
        self.steps.push(Step::Repair);
    }

    /// The crash directly follows a write, so that the logs end with recent transactions.
    fn crash_on_crowded_disks(&mut self, [a, b, c]: [Role; 3]) {
        self.steps.push(Step::GrowLogs(a));
        self.steps.extend(Role::ALL.map(|role| Step::Inject(CROWD_DISK, role)));
        self.steps.push(Step::Wait(2));
        self.write(b);
        self.steps.push(Step::CrashAll);
        self.steps.extend([a, b, c].map(|role| Step::Inject(Fault::Start, role)));
        self.write(c);
        self.steps.push(Step::Repair);
    }

    /// Links each kind of file on some server during a rolling restart, and then crashes all.
    fn linked_files(&mut self, roles: [Role; 3]) {
        use Linked::{Config, DataDir, LogsAndSnapshots, MyId, Version2};

        let kinds = shuffle(&mut self.prng, [Config, MyId, DataDir, Version2, LogsAndSnapshots]);
        for (role, kinds) in roles.into_iter().zip(kinds.chunks(2)) {
            self.halt(role);
            self.steps.extend(kinds.iter().map(|kind| Step::Link(role, *kind)));
            self.steps.push(Step::Inject(Fault::Start, role));
            self.write(role);
        }
        self.steps.push(Step::CrashAll);
    }

    fn hard_link_backup(&mut self, [a, b, c]: [Role; 3]) {
        if self.one_in(3) {
            self.steps.push(Step::Backup(a));
            self.restart(a);
        } else {
            self.halt(a);
            self.steps.extend([Step::Backup(a), Step::Inject(Fault::Start, a)]);
        }
        self.write(a);
        self.halt(a);
        self.steps.extend([Step::Restore(a), Step::Inject(Fault::Start, a)]);
        self.write(a);
        self.depend_on([a, b, c]);
    }

    fn clock_forwards(&mut self, roles: [Role; 3]) {
        let step_s = self.prng.pick(&CLOCK_STEPS_S);
        self.step_clocks(step_s, roles);
    }

    fn clock_backwards(&mut self, roles: [Role; 3]) {
        let step_s = self.prng.pick(&CLOCK_STEPS_S);
        self.step_clocks(-step_s, roles);
    }

    /// Always steps the leader's clock, because the leader expires sessions.
    fn step_clocks(&mut self, step_s: i64, [a, b, c]: [Role; 3]) {
        for role in Role::ALL {
            if role == Role::Leader || self.one_in(2) {
                self.steps.push(Step::JumpClock(role, step_s));
            }
        }
        self.steps.push(Step::Wait(3));
        self.write(a);
        self.restart(Role::Leader);
        self.write(Role::Leader);
        self.depend_on([a, b, c]);
    }

    /// Halts the leader, and writes through the server that must follow the next one.
    fn fail_over(&mut self) {
        self.halt(Role::Leader);
        self.write(Role::Low);
    }

    /// Halts `b`, so that a write needs `a`.
    fn depend_on(&mut self, [a, b, c]: [Role; 3]) {
        self.halt(b);
        let writer = self.prng.pick(&[a, c]);
        self.write(writer);
    }

    fn restart(&mut self, role: Role) {
        self.halt(role);
        self.steps.push(Step::Inject(Fault::Start, role));
    }

    fn halt(&mut self, role: Role) {
        let fault = if self.one_in(3) { Fault::Stop } else { Fault::Crash };
        self.steps.push(Step::Inject(fault, role));
    }

    fn write(&mut self, role: Role) {
        self.steps.push(Step::Write(role, 6 + self.prng.below(10)));
    }

    fn one_in(&mut self, count: u64) -> bool {
        self.prng.below(count) == 0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sequences_are_determined_by_seed() {
        assert_eq!(generate(1), generate(1));
        let same_faults = generate(1 + FAULTS.len() as u64);
        assert_eq!(generate(1).faults, same_faults.faults);
        assert_ne!(generate(1).steps, same_faults.steps);
    }

    #[test]
    fn any_40_consecutive_sequences_contain_every_fault_three_times() {
        for first in 0..FAULTS.len() as u64 {
            let faults: Vec<_> =
                (first..first + 40).flat_map(|seed| generate(seed).faults).collect();
            for (name, _) in FAULTS {
                assert!(faults.iter().filter(|it| **it == name).count() >= 3, "{name}, {first}");
            }
        }
    }

    #[test]
    fn released_results_stay_valid() {
        let text: String = (1..=200).map(|seed| generate(seed).stored_text()).collect();
        assert_eq!(crc32fast::hash(text.as_bytes()), 0xf955_f0dd);
    }

    #[test]
    fn the_first_40_sequences_contain_every_step() {
        let text: String = (1..=40).map(|seed| generate(seed).stored_text()).collect();
        let steps = "Slow( FirstDead (Dead) Failing Vanish RemoveNames NewHost (Host( (Link( \
            Direction Quorum)) Election)) Percent First)) Second)) Client) FillDisk CrowdDisk \
            ReadOnlyDisk Config MyId DataDir Version2 LogsAndSnapshots Backup Restore AdjustClock \
            Kill( Stop( KillAll Wait(31) true false";
        for step in steps.split(' ') {
            assert!(text.contains(step), "{step}");
        }
    }

    #[test]
    fn steps_find_their_server_in_the_right_state_and_every_fault_is_repaired() {
        for sequence in (0..2000).map(generate) {
            let mut up = Role::ALL.to_vec();
            let mut needs_repair = false;
            for step in &sequence.steps {
                match *step {
                    Step::Write(role, _) | Step::TryWrite(role, _) | Step::GrowLogs(role) => {
                        assert!(up.contains(&role), "{step:?} in {sequence}");
                    }
                    Step::Inject(Fault::Crash | Fault::Stop, role) | Step::Vanish(role) => {
                        assert!(up.contains(&role), "{step:?} in {sequence}");
                        up.retain(|other| *other != role);
                    }
                    Step::Inject(Fault::Start, role) => {
                        assert!(!up.contains(&role), "{step:?} in {sequence}");
                        up.push(role);
                    }
                    Step::Link(role, _) | Step::Restore(role) => {
                        assert!(!up.contains(&role), "{step:?} in {sequence}");
                    }
                    Step::NewHost(role) | Step::ReadOnlyDisk(role) => {
                        assert!(!up.contains(&role), "{step:?} in {sequence}");
                        needs_repair = true;
                    }
                    Step::Names(_)
                    | Step::RemoveNames(_)
                    | Step::PacketLoss(_)
                    | Step::Occupy(..)
                    | Step::Inject(Fault::FillDisk { .. }, _) => needs_repair = true,
                    Step::CrashAll => up.clear(),
                    Step::Repair => needs_repair = false,
                    Step::Recover => {
                        assert!(!needs_repair, "{sequence}");
                        up = Role::ALL.to_vec();
                    }
                    Step::Wait(_)
                    | Step::Inject(..)
                    | Step::StartIfExited(_)
                    | Step::Backup(_)
                    | Step::JumpClock(..) => {}
                }
            }
            assert_eq!(sequence.steps.last(), Some(&Step::Recover));
        }
    }
}
