//! Asks a harm's query of one run, and compares two of its results.
//!
//! These are the only sources of the numbers in an explanation. A threshold here decides which
//! comparisons are shown first, and never what they say.

use std::borrow::Cow;

use serde::Serialize;
use zablab_core::departure::Departure;
use zablab_core::types::MonoTime;

use super::measurement::Measurement;
use super::wording::Phrase;
use crate::frames::sentence::SentenceArg;
use crate::frames::{EndingFrame, FrameBuilder, HarmKind, Query, Window, error_name};
use crate::script::syntax::actions::ClientNames;
use crate::simulation::client::Call;
use crate::simulation::ids::Host;
use crate::simulation::world::World;

/// A difference of this length matters however long the harm is, because it would be one itself.
const NOTABLE_US: u64 = 3_000_000;

/// The result of a query in one run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Reading {
    amount: Amount,
    /// When the run was examined.
    at: MonoTime,
    /// The rules of Zablab's own that had acted by then.
    departures: Vec<Departure>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Amount {
    Time(Measurement),
    /// The wait for an answer, and that answer.
    Answer(Measurement, Option<Answer>),
    Count(usize),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Answer {
    code: i32,
    effect: Option<Effect>,
}

/// What has become of a write whose answer was an error.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Effect {
    Applied,
    NotApplied,
    Undecided,
}

impl Answer {
    fn of(call: &Call, world: &World) -> Option<Answer> {
        let (_, outcome) = call.returned.as_ref()?;
        let failure = world.history().failed_writes.all.iter().find(|it| it.call == call.id);
        let effect = failure.map(|it| match it.is_applied {
            Some(true) => Effect::Applied,
            Some(false) => Effect::NotApplied,
            None => Effect::Undecided,
        });
        Some(Answer { code: outcome.code(), effect })
    }

    fn is_error(self) -> bool {
        self.code != 0
    }
}

/// A harm's measurement in a rerun, beside that of the run itself.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Comparison {
    text: Phrase,
    /// True if the harm is counted, and the rerun has none.
    is_prevented: bool,
    /// The rules of Zablab's own that have acted in the rerun.
    #[cfg_attr(feature = "ts", ts(type = "Array<string>"))]
    departures: Vec<Departure>,
    #[serde(skip)]
    #[cfg_attr(feature = "ts", ts(skip))]
    until: MonoTime,
}

impl Reading {
    /// `shift_us` is how much later this run has begun than the one in which the query arose.
    pub(super) fn of(query: &Query, world: &World, shift_us: i64, checks_end: bool) -> Reading {
        let now = world.now();
        let shifted = |Window { from, to }| {
            let shift = |time: MonoTime| MonoTime(time.0.saturating_add_signed(shift_us));
            Window { from: shift(from), to: to.map(shift) }
        };
        let amount = match query {
            Query::Outage(window) => Amount::Time(Measurement::of_outages(world, shifted(*window))),
            Query::Connection(client, window) => {
                let periods = world.history().offline.periods(*client);
                Amount::Time(Measurement::of_periods(periods, shifted(*window), now))
            }
            Query::Absence(server, window) => {
                let periods = world.history().absences.periods(*server);
                Amount::Time(Measurement::of_periods(periods, shifted(*window), now))
            }
            Query::Choice => Amount::Time(Measurement::of_choice(world)),
            Query::Answer { client, request, nth } => {
                let calls = world.client(*client).map_or(&[][..], |it| it.history());
                match calls.iter().filter(|it| it.request == *request).nth(*nth) {
                    Some(call) => {
                        let answered = call.returned.as_ref().map(|it| it.0);
                        let wait = Measurement::between(call.called, answered, now);
                        Amount::Answer(wait, Answer::of(call, world))
                    }
                    None => Amount::Answer(Measurement::Nothing, None),
                }
            }
            Query::Count { kind, clients } => {
                let (world, frames) = observe(world, checks_end);
                let is_counted = |harm: &&EndingFrame| {
                    harm.harm_kind == *kind
                        && (clients.is_empty()
                            || clients.iter().any(|it| harm.harm.host == Some(*it)))
                };
                Amount::Count(frames.every_harm(&world).iter().filter(is_counted).count())
            }
        };
        Reading { amount, at: now, departures: departures_in(world) }
    }

    /// Returns true if a longer run could have another result. A count can only become the
    /// `original` one.
    pub(super) fn is_open(&self, original: Option<&Reading>) -> bool {
        match self.amount {
            Amount::Answer(_, Some(answer)) => answer.effect == Some(Effect::Undecided),
            Amount::Time(time) | Amount::Answer(time, _) => matches!(time, Measurement::NotYet(_)),
            Amount::Count(_) => original.is_some_and(|it| self.is_much_less_than(it)),
        }
    }

    pub(super) fn is_much_less_than(&self, other: &Reading) -> bool {
        match (self.amount, other.amount) {
            (Amount::Count(count), Amount::Count(other)) => count < other && 2 * count <= other,
            // An error is the harm, however soon it comes. A much later one has another reason.
            (Amount::Answer(time, answer), Amount::Answer(other, Some(error)))
                if error.is_error() =>
            {
                let times = time.value().zip(other.value());
                let is_later = times.is_some_and(|(us, other_us)| us >= other_us + NOTABLE_US);
                is_later || answer != Some(error)
            }
            (Amount::Answer(_, Some(answer)), _) if answer.is_error() => false,
            (
                Amount::Time(time) | Amount::Answer(time, _),
                Amount::Time(other) | Amount::Answer(other, _),
            ) => is_much_shorter(time, other),
            _ => false,
        }
    }

    /// Says what the query has found in the run itself, which ends at `end`.
    pub(super) fn describe(&self, query: &Query, end: MonoTime) -> Phrase {
        let key = if self.at > end { "measured.later" } else { "measured" };
        Phrase::new(key).part("query", name_of(query)).part("reading", self.phrase())
    }

    fn phrase(&self) -> Phrase {
        use Measurement::{NotYet, Nothing, Value};
        let timed = |key, us| Phrase::new(key).seconds("seconds", us);
        match self.amount {
            Amount::Time(Value(us)) => timed("reading.time", us),
            Amount::Time(NotYet(us)) => timed("reading.notYet", us),
            Amount::Answer(Value(us) | NotYet(us), None) => timed("reading.noAnswer", us),
            Amount::Answer(Value(us) | NotYet(us), Some(Answer { code, effect })) => {
                let key = match effect {
                    Some(Effect::Applied) => "reading.answer.applied",
                    Some(Effect::NotApplied) => "reading.answer.notApplied",
                    Some(Effect::Undecided) | None => "reading.answer",
                };
                timed(key, us).value(&error_name(code))
            }
            Amount::Time(Nothing) | Amount::Answer(Nothing, _) => Phrase::new("reading.nothing"),
            Amount::Count(0) => timed("reading.none", self.at.0),
            Amount::Count(count) => Phrase::new("reading.count").count(count),
        }
    }

    fn is_value(&self) -> bool {
        match self.amount {
            Amount::Time(time) | Amount::Answer(time, _) => time.value().is_some(),
            Amount::Count(count) => count > 0,
        }
    }
}

fn is_much_shorter(time: Measurement, other: Measurement) -> bool {
    use Measurement::{NotYet, Nothing, Value};
    match (time, other) {
        (NotYet(_), _) | (_, Nothing) => false,
        (Nothing, _) | (Value(_), NotYet(_)) => true,
        (Value(us), Value(other_us)) => us + NOTABLE_US.min(other_us / 2) < other_us,
    }
}

fn name_of(query: &Query) -> Phrase {
    let within = |name: Phrase, window: &Window| {
        let phrase = match window.to {
            Some(to) => Phrase::new("query.between").seconds("end", to.0),
            None => Phrase::new("query.since"),
        };
        phrase.seconds("start", window.from.0).part("query", name)
    };
    match query {
        Query::Outage(window) => within(Phrase::new("query.outage"), window),
        Query::Connection(client, window) => {
            within(Phrase::new("query.connection").about(vec![Host::Client(*client)]), window)
        }
        Query::Absence(server, window) => {
            within(Phrase::new("query.absence").about(vec![Host::Server(*server)]), window)
        }
        Query::Choice => Phrase::new("query.choice"),
        Query::Answer { client, request, .. } => {
            let path = request.path().map(|it| it.to_string());
            let op = SentenceArg::Op { code: request.op().to_wire(), path };
            Phrase::new("query.answer").about(vec![Host::Client(*client)]).with("op", op)
        }
        Query::Count { kind, clients } => {
            let name = Phrase::new(match kind {
                HarmKind::SessionExpired => "query.sessions",
                HarmKind::WriteLost => "query.losses",
                HarmKind::TwoHolders => "query.holders",
                HarmKind::StaleRead => "query.staleReads",
                _ => "query.harms",
            });
            if clients.is_empty() {
                return name;
            }
            Phrase::new("query.of").about(clients.clone()).part("query", name)
        }
    }
}

impl Comparison {
    /// `omitted` is the number of causes that the rerun has left out.
    pub(super) fn new(rerun: &Reading, original: &Reading, omitted: usize) -> Comparison {
        let (reading, before) = (rerun.phrase(), original.phrase());
        let result = if reading == before {
            Phrase::new("reading.same").part("reading", reading)
        } else if rerun.is_value() && original.is_value() {
            Phrase::new("reading.instead").part("reading", reading).part("original", before)
        } else {
            reading
        };
        Comparison {
            text: Phrase::new("compared").count(omitted).part("reading", result),
            is_prevented: rerun.amount == Amount::Count(0),
            departures: rerun.departures.clone(),
            until: rerun.at,
        }
    }

    /// Returns the sentence that states both results.
    pub fn text(&self) -> &Phrase {
        &self.text
    }

    /// Returns the rules of Zablab's own that have acted in the rerun.
    pub fn departures(&self) -> &[Departure] {
        &self.departures
    }

    /// Returns the time at which the rerun was measured.
    pub fn until(&self) -> MonoTime {
        self.until
    }
}

/// Returns the rules of Zablab's own for which a rerun is marked.
pub(super) fn departures_in(world: &World) -> Vec<Departure> {
    world.history().departures.behind_outcome(world.config().data_size().is_some())
}

/// Describes a world as the lab would. With `checks_end`, that is a copy on which the run is over.
pub(crate) fn observe(world: &World, checks_end: bool) -> (Cow<'_, World>, FrameBuilder) {
    let mut world = Cow::Borrowed(world);
    if checks_end {
        world.to_mut().finish();
    }
    let frames = FrameBuilder::new(&world, 0, &ClientNames::new());
    (world, frames)
}
