//! The kinds of fault that a run injects, and how often it chooses each of them.

use zablab_core::prng::Prng;

use crate::fuzz::coverage::{FaultSet, Kind};
use crate::fuzz::random::one_in;
use crate::script::syntax::actions::{DRAWN, OPTIONAL};

/// A kind of fault or repair that the fuzzer can generate. Some kinds expand to several faults.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum FaultKind {
    Crash,
    CrashAll,
    PowerOff,
    PowerOffAll,
    LoseSectors,
    Start,
    BlockLink,
    Isolate,
    Partition,
    HealOne,
    HealAll,
    Reset,
    DropMessage,
    HoldMessage,
    SlowDisk,
    FailDisk,
    FillDisk,
    FreeDisk,
    FlipByte,
    Pause,
    Resume,
    WipeObserver,
    /// Ends one of the lasting faults that have a repair of their own.
    RepairLasting,
    /// A fault from the script action table, identified by name.
    Action(&'static str),
}

/// A kind of fault that a mix may contain.
struct Candidate {
    kind: FaultKind,
    weight_max: u64,
    /// The member of a [`FaultSet`] that enables this kind. A repair is always enabled.
    enabled_by: Option<Kind>,
}

const fn fault(kind: FaultKind, weight_max: u64, enabled_by: Kind) -> Candidate {
    Candidate { kind, weight_max, enabled_by: Some(enabled_by) }
}

const fn repair(kind: FaultKind, weight_max: u64) -> Candidate {
    Candidate { kind, weight_max, enabled_by: None }
}

/// The kinds that the action table cannot generate, because they depend on the state of the world.
const KINDS: [Candidate; 22] = [
    fault(FaultKind::Crash, 12, Kind::Crash),
    fault(FaultKind::CrashAll, 1, Kind::Crash),
    fault(FaultKind::PowerOff, 6, Kind::PowerOff),
    fault(FaultKind::PowerOffAll, 1, Kind::PowerOff),
    fault(FaultKind::LoseSectors, 2, Kind::LoseSectors),
    repair(FaultKind::Start, 36),
    fault(FaultKind::BlockLink, 4, Kind::Partition),
    fault(FaultKind::Isolate, 4, Kind::Partition),
    fault(FaultKind::Partition, 2, Kind::Partition),
    repair(FaultKind::HealOne, 6),
    repair(FaultKind::HealAll, 6),
    fault(FaultKind::Reset, 6, Kind::Reset),
    fault(FaultKind::DropMessage, 6, Kind::Drop),
    fault(FaultKind::HoldMessage, 6, Kind::Hold),
    fault(FaultKind::SlowDisk, 3, Kind::SlowDisk),
    fault(FaultKind::FailDisk, 1, Kind::FailDisk),
    fault(FaultKind::FillDisk, 1, Kind::FillDisk),
    repair(FaultKind::FreeDisk, 4),
    fault(FaultKind::FlipByte, 4, Kind::FlipByte),
    fault(FaultKind::Pause, 4, Kind::Pause),
    repair(FaultKind::Resume, 8),
    fault(FaultKind::WipeObserver, 4, Kind::Wipe),
];

/// The kinds of fault that are enabled in a run, each with its weight.
#[derive(Clone, Debug)]
pub(super) struct FaultMix {
    weights: Vec<(FaultKind, u64)>,
}

impl FaultMix {
    /// Gives a random weight to every repair, and to about two thirds of the `enabled` faults.
    pub(super) fn generate(prng: &mut Prng, enabled: FaultSet) -> FaultMix {
        let action = |&(name, weight_max): &(&'static str, u64)| {
            fault(FaultKind::Action(name), weight_max, Kind::Drawn(name))
        };

        // These take random numbers only if they are enabled, so that other runs stay the same.
        let is_enabled = |(name, _): &&(&'static str, u64)| enabled.contains(Kind::Drawn(name));
        let mut optional: Vec<Candidate> = OPTIONAL.iter().filter(is_enabled).map(action).collect();
        if !optional.is_empty() {
            optional.push(repair(FaultKind::RepairLasting, 6));
        }

        let mut weights = Vec::new();
        for candidate in KINDS.into_iter().chain(DRAWN.iter().map(action)).chain(optional) {
            let is_included = match candidate.enabled_by {
                Some(member) => !one_in(prng, 3) && enabled.contains(member),
                None => true,
            };
            let weight = 1 + prng.below(candidate.weight_max);
            if is_included {
                weights.push((candidate.kind, weight));
            }
        }
        FaultMix { weights }
    }

    pub(super) fn contains(&self, kind: FaultKind) -> bool {
        self.weights.iter().any(|(included, _)| *included == kind)
    }

    /// Removes the kinds for which `keep` returns false.
    pub(super) fn retain(&mut self, keep: impl Fn(FaultKind) -> bool) {
        self.weights.retain(|(kind, _)| keep(*kind));
    }

    /// Chooses a kind with a probability that is proportional to its weight.
    pub(super) fn draw(&self, prng: &mut Prng) -> Option<FaultKind> {
        let total = self.weights.iter().map(|(_, weight)| weight).sum();
        let mut remaining = prng.below(total);
        for &(kind, weight) in &self.weights {
            if remaining < weight {
                return Some(kind);
            }
            remaining -= weight;
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::syntax::actions::traits::ActionCategory;
    use crate::script::syntax::actions::{DRAWN_AS, FORMS, TRAITS};

    /// The faults of the action table that `FaultBuilder` generates, because they depend on the
    /// state of the world.
    const BUILT_FROM_STATE: [(&str, FaultKind); 14] = [
        ("Crash", FaultKind::Crash),
        ("PowerOff", FaultKind::PowerOff),
        ("LoseSectors", FaultKind::LoseSectors),
        ("Wipe", FaultKind::WipeObserver),
        ("Partition", FaultKind::BlockLink),
        ("Isolate", FaultKind::Isolate),
        ("Hold", FaultKind::HoldMessage),
        ("Drop", FaultKind::DropMessage),
        ("Reset", FaultKind::Reset),
        ("SlowDisk", FaultKind::SlowDisk),
        ("FailDisk", FaultKind::FailDisk),
        ("FillDisk", FaultKind::FillDisk),
        ("FlipByte", FaultKind::FlipByte),
        ("Pause", FaultKind::Pause),
    ];

    /// The remaining faults that the mix never contains, each with the reason.
    const EXCLUDED: [(&str, &str); 7] = [
        ("BlockPort", "the firewall incident"),
        ("ZooCfg", "only safe in a certain order, which `RollingRestart` generates"),
        ("Chaos", "consists of crashes, pauses and partitions, which are generated"),
        ("Duplicate", "affects datagrams only; fuzzed ensembles use TCP"),
        ("Forge", "a Byzantine fault, and affects datagrams only"),
        ("Myid", "an operator mistake, which `Incidents` generates"),
        ("RestoreDisk", "only safe in certain states, which `Incidents` waits for"),
    ];

    #[test]
    fn every_fault_is_generated_or_excluded() {
        let has_weight = |kind| KINDS.iter().any(|row| row.kind == kind && row.weight_max > 0);
        let mut fault_count = 0;
        for ((form, drawn_as), traits) in FORMS.iter().zip(DRAWN_AS).zip(TRAITS) {
            if traits.category != ActionCategory::Fault {
                continue;
            }
            let ways = [
                DRAWN.iter().chain(OPTIONAL).any(|(name, most)| name == drawn_as && *most > 0),
                BUILT_FROM_STATE.iter().any(|(name, kind)| *name == form.name && has_weight(*kind)),
                EXCLUDED.iter().any(|(name, _)| *name == form.name),
            ];
            let count = ways.into_iter().filter(|way| *way).count();
            assert_eq!(count, 1, "{} must be either generated or excluded", form.name);
            fault_count += 1;
        }
        assert_eq!(
            DRAWN.len() + OPTIONAL.len() + BUILT_FROM_STATE.len() + EXCLUDED.len(),
            fault_count,
            "stale table entry"
        );
    }
}
