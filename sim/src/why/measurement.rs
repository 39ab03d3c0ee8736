//! A length of time that a run has shown.

use serde::Serialize;
use zablab_core::types::MonoTime;

use crate::frames::Window;
use crate::simulation::world::World;

/// How long something has taken.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(tag = "is", content = "us", rename_all = "camelCase")]
pub enum Measurement {
    /// It is over, and has taken this many µs.
    Value(u64),
    /// It was not over after this many µs, when it was last observed.
    NotYet(u64),
    /// The run has nothing of the kind.
    Nothing,
}

impl Measurement {
    /// Measures the time in which a write would not have committed.
    pub(super) fn of_outages(world: &World, window: Window) -> Measurement {
        if world.nodes().all(|(_, node)| node.starts == 0) {
            return Measurement::Nothing;
        }
        Measurement::of_periods(world.history().service.periods(), window, world.now())
    }

    /// Measures the time from the first ballot until a value was chosen.
    pub(super) fn of_choice(world: &World) -> Measurement {
        let ballots = &world.history().ballots;
        if ballots.proposers.is_empty() {
            return Measurement::Nothing;
        }
        Measurement::between(ballots.first_ballot_at, ballots.chosen_at, world.now())
    }

    pub(super) fn between(start: MonoTime, end: Option<MonoTime>, now: MonoTime) -> Measurement {
        match end {
            Some(end) => Measurement::Value(end.0.saturating_sub(start.0)),
            None => Measurement::NotYet(now.0.saturating_sub(start.0)),
        }
    }

    /// Adds up the parts of some periods that lie in a window. A period without an end lasts now.
    pub(super) fn of_periods(
        periods: impl Iterator<Item = (MonoTime, Option<MonoTime>)>,
        window: Window,
        now: MonoTime,
    ) -> Measurement {
        let limit = window.to.map_or(now, |to| to.min(now));
        let mut total_us = 0;
        let mut is_open = false;
        for (start, end) in periods {
            total_us += end.unwrap_or(now).min(limit).0.saturating_sub(start.max(window.from).0);
            is_open |= end.is_none() && window.to.is_none_or(|to| now < to);
        }
        if is_open { Measurement::NotYet(total_us) } else { Measurement::Value(total_us) }
    }

    /// Returns the longer of two, which is unfinished if either is.
    pub(super) fn longer(self, other: Measurement) -> Measurement {
        use Measurement::{NotYet, Nothing, Value};
        match (self, other) {
            (Nothing, other) | (other, Nothing) => other,
            (Value(one), Value(other)) => Value(one.max(other)),
            (Value(one) | NotYet(one), Value(other) | NotYet(other)) => NotYet(one.max(other)),
        }
    }

    /// Returns the time in µs, if it is over.
    pub fn value(self) -> Option<u64> {
        if let Measurement::Value(us) = self { Some(us) } else { None }
    }
}
