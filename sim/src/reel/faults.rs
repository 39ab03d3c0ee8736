//! How many servers an ensemble can do without, and which ones.

use serde::Serialize;
use zablab_core::policy::Policy;
use zablab_core::quorum::Quorums;
use zablab_core::types::ServerId;

use crate::names::Host;
use crate::step::Step;
use crate::world::World;

/// How many of the servers whose votes count an ensemble can do without.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct FaultsFrame {
    /// Those that are stopped or paused.
    pub away: Vec<ServerId>,
    /// Whichever so many are away, the others are a quorum.
    pub tolerated: u32,
    /// Each of these could go, too, and a quorum would stay.
    pub spare: Vec<ServerId>,
}

/// What has become of `shown` by a step, if it is something else. With a transaction that is
/// `committed`, others may have votes that count.
pub(super) fn changed(
    world: &World,
    step: &Step,
    committed: bool,
    shown: &mut FaultsFrame,
) -> Option<FaultsFrame> {
    let may_differ = committed || matches!(step, Step::Fault(_)) || away(world) != shown.away;
    let now = may_differ.then(|| of(world)).filter(|now| now != shown)?;
    shown.clone_from(&now);
    Some(now)
}

/// Those whose votes count, and that are stopped or paused.
fn away(world: &World) -> Vec<ServerId> {
    let is_away = |sid: &ServerId| {
        let is_up = world.node(*sid).is_some_and(|node| node.is_up());
        !is_up || world.net().is_asleep(Host::Server(*sid))
    };
    quorums(world).voters().filter(is_away).collect()
}

/// What is left while these are away.
pub(super) fn of(world: &World) -> FaultsFrame {
    let away = away(world);
    let quorums = quorums(world);
    let voters: Vec<ServerId> = quorums.voters().collect();
    let is_quorum_without = |gone: &dyn Fn(usize) -> bool| {
        let left = voters.iter().enumerate().filter(|(place, _)| !gone(*place));
        quorums.is_quorum(&Policy::CORRECT, left.map(|(_, sid)| *sid))
    };
    // Each set of voters is a number, whose bits are its members; there are nine at most.
    let sets = 0..1_u32 << voters.len();
    let fatal = sets.filter(|set| !is_quorum_without(&|place| set >> place & 1 == 1));
    let fewest = fatal.map(u32::count_ones).min().unwrap_or(0);
    let is_spare = |sid: &ServerId| {
        !away.contains(sid)
            && is_quorum_without(&|place| voters[place] == *sid || away.contains(&voters[place]))
    };
    let spare = voters.iter().copied().filter(is_spare).collect();
    FaultsFrame { away, tolerated: fewest.saturating_sub(1), spare }
}

/// Of the servers, or of the acceptors of Paxos.
fn quorums(world: &World) -> Quorums {
    match world.given().acceptors().next() {
        Some(_) => Quorums::majority(world.given().acceptors()),
        None => world.checker().quorums().clone(),
    }
}
