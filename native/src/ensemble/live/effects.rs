//! The lasting effects of faults, and the faults that own them.
//!
//! Faults overlap: a `lag` and a partition can block the same link. An effect therefore lasts until
//! its last owner has ended. This module only keeps the books; [`super::execute`] applies them.

use std::collections::BTreeSet;

use super::partition::{BlockedLinks, Link};

/// A change to the ensemble that lasts until it is undone.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Effect {
    /// No data passes in one direction between two servers.
    Blocked(Link),
    /// The traffic of this session is dropped.
    Isolated(i64),
    /// This server is down, and starts when the effect ends. Only an outage has this effect,
    /// because nothing but `start` follows a `kill`.
    Down(u16),
}

/// The fault that an effect belongs to.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Owner {
    /// An action such as `partition`, which lasts until another action ends it.
    Action,
    /// The rule with this index, which ends its fault by itself.
    Rule(usize),
}

/// The current effects, each with its owners.
#[derive(Clone, Debug, Default)]
pub(crate) struct Effects(BTreeSet<(Effect, Owner)>);

impl Effects {
    /// Makes `owner` one of the owners of `effect`.
    pub(crate) fn add(&mut self, effect: Effect, owner: Owner) {
        self.0.insert((effect, owner));
    }

    /// Removes the selected owners from their effects. Returns the effects that have ended, because
    /// they have no owner left.
    pub(crate) fn release(&mut self, is_selected: impl Fn(Effect, Owner) -> bool) -> Vec<Effect> {
        let before: BTreeSet<Effect> = self.iter().map(|(effect, _)| effect).collect();
        self.0.retain(|(effect, owner)| !is_selected(*effect, *owner));
        before.into_iter().filter(|effect| !self.contains(*effect)).collect()
    }

    /// Returns each effect once for each of its owners.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (Effect, Owner)> {
        self.0.iter().copied()
    }

    /// Returns whether any fault has this effect.
    pub(crate) fn contains(&self, effect: Effect) -> bool {
        self.iter().any(|(other, _)| other == effect)
    }

    /// Returns whether `owner` is among the owners of `effect`.
    pub(crate) fn is_owned_by(&self, effect: Effect, owner: Owner) -> bool {
        self.0.contains(&(effect, owner))
    }

    /// Returns the links that any fault blocks.
    pub(crate) fn blocked_links(&self) -> BlockedLinks {
        let links = self.iter().filter_map(|(effect, _)| match effect {
            Effect::Blocked(link) => Some(link),
            Effect::Isolated(_) | Effect::Down(_) => None,
        });
        BlockedLinks(links.collect())
    }

    /// Returns the sessions that any fault isolates.
    pub(crate) fn isolated_sessions(&self) -> BTreeSet<i64> {
        let sessions = self.iter().filter_map(|(effect, _)| match effect {
            Effect::Isolated(session) => Some(session),
            Effect::Blocked(_) | Effect::Down(_) => None,
        });
        sessions.collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn effect_ends_with_its_last_owner_in_any_order() {
        let owners = [Owner::Action, Owner::Rule(0), Owner::Rule(1)];
        let link = Link { from: 1, to: 2 };
        for effect in [Effect::Blocked(link), Effect::Isolated(7), Effect::Down(1)] {
            for last in owners {
                let mut effects = Effects::default();
                for owner in owners {
                    effects.add(effect, owner);
                }

                assert_eq!(effects.release(|_, owner| owner != last), []);
                assert!(effects.contains(effect));
                assert_eq!(effects.release(|_, owner| owner == last), [effect]);
                assert_eq!(effects.release(|_, _| true), []);
            }
        }
    }
}
