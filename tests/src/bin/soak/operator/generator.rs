//! Generates a sequence from a seed.
//!
//! A sequence has one or two episodes. Each begins with a healthy ensemble and has one kind of
//! fault or mistake. Only the last may split the history, because a split can outlast the episode.

use zablab_core::prng::Prng;
use zablab_harness::Fault;
use zablab_harness::power::Tear;

use super::steps::{Age, Damage, Role, Sequence, Step};

/// A `snapCount` that no sequence reaches.
const NO_SNAPSHOTS: u32 = 100_000;
/// A `snapCount` that causes a snapshot and a new log every one or two batches.
const FREQUENT_SNAPSHOTS: u32 = 20;

/// Returns the sequence for `seed`.
pub fn generate(seed: u64) -> Sequence {
    let mut generator = Generator { prng: Prng::new(seed), steps: Vec::new() };
    let first_start = generator.shuffle([1, 2, 3]);
    match generator.prng.below(8) {
        0 => generator.episode(Generator::crashes),
        1 => generator.episode(Generator::power_failure),
        _ => {}
    }

    let kind = generator.prng.below(20);
    generator.episode(match kind {
        0..2 => Generator::crashes,
        2..4 => Generator::power_failure,
        4..9 => Generator::damaged_log,
        9 => Generator::damaged_snapshot,
        10..12 => Generator::replaced_disk,
        12..16 => Generator::shortened_list,
        16..18 => Generator::foreign_ensemble,
        18 => Generator::swapped_ids,
        _ => Generator::lost_majority,
    });

    let has = |test: fn(&Step) -> bool| generator.steps.iter().any(test);
    // A snapshot would make the writes of a power failure durable.
    let forbids_snapshots = has(|step| matches!(step, Step::PowerOffAll(_)));
    let needs_snapshots =
        has(|step| matches!(step, Step::Damage(_, damage) if damage.is_to_snapshot()));
    let frequent = !forbids_snapshots && (needs_snapshots || generator.one_in(4));
    let snap_count = if frequent { FREQUENT_SNAPSHOTS } else { NO_SNAPSHOTS };
    Sequence { seed, first_start, snap_count, steps: generator.steps }
}

/// Returns `items` in random order.
pub fn shuffle<T, const N: usize>(prng: &mut Prng, mut items: [T; N]) -> [T; N] {
    for last in (1..N).rev() {
        items.swap(last, prng.index(last + 1));
    }
    items
}

struct Generator {
    prng: Prng,
    steps: Vec<Step>,
}

impl Generator {
    /// Appends an episode. `body` receives the roles in random order.
    fn episode(&mut self, body: fn(&mut Generator, [Role; 3])) {
        self.write_through_any(&Role::ALL);
        let roles = self.shuffle(Role::ALL);
        body(self, roles);
        let order = self.shuffle(Role::ALL);
        self.steps.push(Step::Recover(order));
    }

    /// Kills, stops, pauses and restarts, with writes whenever a quorum runs.
    fn crashes(&mut self, _: [Role; 3]) {
        let mut up = Role::ALL.to_vec();
        let mut down = Vec::new();
        for _ in 0..2 + self.prng.below(3) {
            if up.len() == 3 && self.one_in(2) {
                let [paused, other, _] = self.shuffle(Role::ALL);
                self.steps.push(Step::Inject(Fault::Pause, paused));
                self.write(other);
                self.steps.push(Step::Inject(Fault::Resume, paused));
            } else if up.len() < 2 || (up.len() == 2 && self.one_in(3)) {
                let role = down.swap_remove(self.prng.index(down.len()));
                self.steps.push(Step::Inject(Fault::Start, role));
                up.push(role);
            } else if self.one_in(4) {
                self.steps.push(Step::CrashAll);
                down.append(&mut up);
            } else {
                let role = up.swap_remove(self.prng.index(up.len()));
                self.halt(role);
                down.push(role);
            }
            if up.len() >= 2 {
                self.write_through_any(&up);
            }
        }
    }

    fn power_failure(&mut self, [a, b, c]: [Role; 3]) {
        if self.one_in(3) {
            self.leave_behind(c, a);
        }
        let tears = [None, Some(Tear::Truncation), Some(Tear::ZeroedTail), Some(Tear::Hole)];
        let tears = [(); 3]
            .map(|()| if self.one_in(2) { Some(Tear::Hole) } else { self.prng.pick(&tears) });
        self.steps.push(Step::PowerOffAll(tears));
        if !self.one_in(3) {
            let [first, second, _] = self.shuffle([a, b, c]);
            self.start_pair(first, second);
        }
    }

    fn damaged_log(&mut self, roles: [Role; 3]) {
        let age = self.prng.pick(&[Age::Old, Age::Recent, Age::Recent, Age::Last]);
        let damage = self.prng.pick(&[
            Damage::ZeroedValue(age),
            Damage::ZeroedValue(age),
            Damage::ZeroedValue(age),
            Damage::ZeroedHeader(age),
            Damage::FlippedValue(age),
            Damage::FlippedLength(age),
            Damage::TruncatedInside(age),
            Damage::TruncatedBefore(age),
            Damage::DeletedLog,
        ]);
        self.lose_data(roles, Step::Damage(roles[0], damage));
    }

    fn damaged_snapshot(&mut self, roles: [Role; 3]) {
        self.write(roles[0]);
        let damage = self.prng.pick(&[Damage::FlippedSnapshot, Damage::TruncatedSnapshot]);
        self.lose_data(roles, Step::Damage(roles[0], damage));
    }

    fn replaced_disk(&mut self, roles: [Role; 3]) {
        let role = roles[0];
        if self.one_in(2) {
            let autocreate = self.one_in(2);
            self.lose_data(roles, Step::Wipe { role, autocreate });
        } else {
            self.steps.push(Step::Inject(Fault::BackupDisk, role));
            self.write(role);
            self.lose_data(roles, Step::Inject(Fault::RestoreDisk, role));
        }
    }

    /// Applies `loss` to server `a`, either in a running ensemble or before `a` forms a quorum with
    /// `c`, which has usually missed the latest writes.
    fn lose_data(&mut self, [a, b, c]: [Role; 3], loss: Step) {
        if self.one_in(4) {
            self.halt(a);
            self.write(b);
            self.steps.extend([loss, Step::Inject(Fault::Start, a)]);
            self.write(a);
            return;
        }
        if self.one_in(5) {
            self.steps.push(Step::CrashAll);
        } else {
            self.leave_behind(c, b);
            self.halt(a);
            self.halt(b);
        }
        self.steps.push(loss);
        self.start_pair(a, c);
    }

    /// Server `a` runs with a shorter list, while `b` and `c` commit and restart.
    fn shortened_list(&mut self, [a, b, c]: [Role; 3]) {
        let with = if self.one_in(3) { Some(b) } else { None };
        let standalone = self.one_in(3);

        self.halt(a);
        self.steps
            .extend([Step::Shorten { role: a, with, standalone }, Step::Inject(Fault::Start, a)]);
        if with.is_some() && self.one_in(2) {
            self.halt(b);
            self.steps.extend([
                Step::Shorten { role: b, with: Some(a), standalone },
                Step::Inject(Fault::Start, b),
            ]);
            self.write(a);
        } else {
            if self.one_in(3) {
                self.write(a);
            }
            self.write(b);
        }

        self.restart_one_of([b, c]);
        self.steps.push(Step::Correct);
        if self.one_in(4) {
            self.steps.push(Step::Inject(Fault::Start, a));
            self.halt(c);
        }
    }

    fn foreign_ensemble(&mut self, [a, b, c]: [Role; 3]) {
        self.halt(a);
        let alone = self.one_in(2);
        let epoch = self.prng.pick(&[0, 7, 7]);
        self.steps.push(Step::Foreign { at: a, alone, epoch });
        self.write(b);
        self.restart_one_of([b, c]);
        self.steps.push(Step::Correct);
    }

    fn swapped_ids(&mut self, [a, b, c]: [Role; 3]) {
        self.leave_behind(a, b);
        self.halt(b);
        self.steps.extend([Step::SwapIds(a, b), Step::Inject(Fault::Start, a)]);
        self.write(c);
        if self.one_in(2) {
            self.steps.push(Step::Inject(Fault::Start, b));
            self.write(b);
        }
        self.steps.push(Step::Correct);
    }

    /// Server `a` continues alone after the disks of `b` and `c` are lost, and then grows again.
    fn lost_majority(&mut self, [a, b, c]: [Role; 3]) {
        if self.one_in(3) {
            self.leave_behind(a, b);
        }
        self.steps.push(Step::CrashAll);
        self.steps.extend([b, c].map(|role| Step::Wipe { role, autocreate: true }));
        let standalone = self.one_in(2);
        self.steps.extend([
            Step::Shorten { role: a, with: None, standalone },
            Step::Inject(Fault::Start, a),
        ]);
        self.write(a);
        self.steps.push(Step::Correct);
        self.start_pair(a, b);
    }

    /// Halts `stale`, and commits writes without it.
    fn leave_behind(&mut self, stale: Role, other: Role) {
        self.halt(stale);
        self.write(other);
    }

    /// Starts two servers in either order, and writes through `second`.
    fn start_pair(&mut self, first: Role, second: Role) {
        let order = self.shuffle([first, second]);
        self.steps.extend(order.map(|role| Step::Inject(Fault::Start, role)));
        self.write(second);
    }

    fn restart_one_of(&mut self, roles: [Role; 2]) {
        let role = self.prng.pick(&roles);
        self.halt(role);
        self.steps.push(Step::Inject(Fault::Start, role));
        self.write(role);
    }

    fn halt(&mut self, role: Role) {
        let fault = if self.one_in(2) { Fault::Crash } else { Fault::Stop };
        self.steps.push(Step::Inject(fault, role));
    }

    fn write(&mut self, role: Role) {
        self.steps.push(Step::Write(role, 6 + self.prng.below(10)));
    }

    fn write_through_any(&mut self, roles: &[Role]) {
        let role = self.prng.pick(roles);
        self.write(role);
    }

    fn one_in(&mut self, count: u64) -> bool {
        self.prng.below(count) == 0
    }

    fn shuffle<T, const N: usize>(&mut self, items: [T; N]) -> [T; N] {
        shuffle(&mut self.prng, items)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sequences_are_determined_by_seed() {
        assert_eq!(generate(1), generate(1));
        assert_ne!(generate(1).steps, generate(2).steps);
    }

    #[test]
    fn released_results_stay_valid() {
        let text: String = (1..=200).map(|seed| generate(seed).stored_text()).collect();
        assert_eq!(crc32fast::hash(text.as_bytes()), 0x5f58_030b);
    }

    #[test]
    fn the_first_200_sequences_contain_every_fault() {
        let text: String = (1..=200).map(|seed| generate(seed).stored_text()).collect();
        let faults = "Kill( Stop( KillAll Pause Hole Truncation ZeroedTail ZeroedValue(Old \
            ZeroedValue(Recent ZeroedValue(Last ZeroedHeader FlippedValue FlippedLength \
            TruncatedInside TruncatedBefore DeletedLog FlippedSnapshot TruncatedSnapshot Wipe \
            Restore Shorten SwapIds Foreign";
        for fault in faults.split(' ') {
            assert!(text.contains(fault), "{fault}");
        }
    }

    #[test]
    fn files_change_only_while_their_server_is_stopped() {
        for sequence in (0..2000).map(generate) {
            let mut up = Role::ALL.to_vec();
            let mut misconfigured = Vec::new();
            for step in &sequence.steps {
                let (running, stopped) = match *step {
                    Step::Write(role, _) | Step::Inject(Fault::Crash | Fault::Stop, role) => {
                        (vec![role], vec![])
                    }
                    Step::Inject(Fault::Pause, role)
                    | Step::Inject(Fault::Resume, role)
                    | Step::Inject(Fault::BackupDisk, role) => (vec![role], vec![]),
                    Step::Inject(Fault::Start, role)
                    | Step::Damage(role, _)
                    | Step::Inject(Fault::RestoreDisk, role)
                    | Step::Wipe { role, .. }
                    | Step::Shorten { role, .. }
                    | Step::Foreign { at: role, .. } => (vec![], vec![role]),
                    Step::SwapIds(a, b) => (vec![], vec![a, b]),
                    _ => (vec![], vec![]),
                };
                assert!(running.iter().all(|role| up.contains(role)), "{step:?} in {sequence}");
                assert!(!stopped.iter().any(|role| up.contains(role)), "{step:?} in {sequence}");
                match *step {
                    Step::Inject(Fault::Crash | Fault::Stop, role) => {
                        up.retain(|other| *other != role)
                    }
                    Step::CrashAll | Step::PowerOffAll(_) => up.clear(),
                    Step::Inject(Fault::Start, role) => up.push(role),
                    Step::Shorten { .. } | Step::SwapIds(..) => misconfigured.extend(stopped),
                    Step::Correct => {
                        up.retain(|role| !misconfigured.contains(role));
                        misconfigured.clear();
                    }
                    Step::Recover(_) => {
                        assert_eq!(misconfigured, [], "{sequence}");
                        up = Role::ALL.to_vec();
                    }
                    _ => {}
                }
            }
            assert!(matches!(sequence.steps.last(), Some(Step::Recover(_))));
        }
    }
}
