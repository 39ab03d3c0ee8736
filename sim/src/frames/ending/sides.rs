//! Names the sides into which a partition has divided the running voters.

use zablab_core::types::ServerId;

use super::{State, general};
use crate::frames::faults::{can_communicate, is_running};
use crate::frames::sentence::{Group, Sentence, Statement};
use crate::simulation::ids::Host;

/// Returns `None` unless there are several sides, and no link works between any two of them.
pub(super) fn describe_sides(state: &State<'_>) -> Option<Statement> {
    let mut sides = sides_of(state)?;
    let largest = (0..sides.len()).max_by_key(|index| sides[*index].len())?;
    let count = sides.len() as u32;
    let sentence = match &sides[..] {
        [_] => return None,
        [_, _] => {
            let group = Group::from_hosts(sides.remove(largest));
            Sentence::TwoSides { group, others: sides.remove(0) }
        }
        [first, second, third] => Sentence::ThreeSides {
            first: first.clone(),
            second: second.clone(),
            third: third.clone(),
        },
        _ => Sentence::ManySides { count, largest: sides[largest].len() as u32 },
    };
    Some(general(sentence))
}

fn sides_of(state: &State<'_>) -> Option<Vec<Vec<Host>>> {
    let world = state.scene.world;
    let is_separated = |one: ServerId, other: ServerId| {
        let (one, other) = (Host::Server(one), Host::Server(other));
        world.net().is_link_blocked(one, other) && world.net().is_link_blocked(other, one)
    };

    let mut sides: Vec<Vec<ServerId>> = Vec::new();
    for &sid in state.faults.voters.iter().filter(|sid| is_running(world, **sid)) {
        let is_mutual = |other: &ServerId| {
            can_communicate(world, sid, *other) && can_communicate(world, *other, sid)
        };
        let own = sides.iter().position(|side| side.iter().all(is_mutual));
        for (index, side) in sides.iter().enumerate() {
            if Some(index) != own && !side.iter().all(|other| is_separated(sid, *other)) {
                return None;
            }
        }
        match own {
            Some(index) => sides[index].push(sid),
            None => sides.push(vec![sid]),
        }
    }
    Some(sides.into_iter().map(|side| side.into_iter().map(Host::Server).collect()).collect())
}
