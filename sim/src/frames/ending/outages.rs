//! The endings that state an outage by its length and its origin.
//!
//! The timeline shows every outage, so one that has hit no request stays out of the caption.

use super::clients::{STUCK_US, operation_of};
use super::repetitions::separate_repetitions;
use super::{State, general};
use crate::frames::occurrence::{Occurrence, Period};
use crate::frames::overview::EndingFrame;
use crate::frames::sentence::{Decimal, Sentence, Statement};
use crate::ids::Host;
use crate::world::history::{LeaderLoss, Outage};

/// An earlier outage must not count as the present one in a rerun, so it has an id of its own.
const PAST_OUTAGE_ID: &str = "past-outage";

/// Finds the outages that are over, and that a request has run into.
pub(super) fn felt(state: &State<'_>) -> Vec<EndingFrame> {
    past(state, true)
}

/// Finds the other outages that are over.
pub(super) fn unfelt(state: &State<'_>) -> Vec<EndingFrame> {
    past(state, false)
}

/// Finds a leader whose request pipeline has long been stalled.
pub(super) fn stuck_leader(state: &State<'_>) -> Vec<EndingFrame> {
    let leader = state.ensemble.leader.filter(|sid| state.scene.world.is_stuck(*sid));
    let Some((leader, _)) = leader.zip(lasting_outage(state)) else { return Vec::new() };
    let host = Host::Server(leader);
    let ending = EndingFrame::new("no-leader", "stuck", Sentence::LeaderIsStuck.at(host));
    let mechanism = vec![Sentence::CauseStalledRequests.at(host), Sentence::LeadsStuck.at(host)];
    vec![ending.explained_by(mechanism)]
}

/// Finds a long outage that still lasts, whether or not the servers have noticed it.
pub(super) fn lasting(state: &State<'_>) -> Vec<EndingFrame> {
    let Some(outage) = lasting_outage(state) else { return Vec::new() };
    let ending = EndingFrame::new("no-leader", "yet", general(Sentence::NoLeader));
    vec![ending.explained_by(origin_of(state, outage))]
}

/// Returns true if `wanted` is a past outage, and in this run that outage has not even ended.
pub(super) fn is_unfinished(state: &State<'_>, wanted: &Occurrence) -> bool {
    let now = state.scene.world.now();
    wanted.key == PAST_OUTAGE_ID
        && lasting_outage(state)
            .is_some_and(|it| wanted.vicinity.overlaps(Period::new(it.began, now)))
}

fn lasting_outage<'a>(state: &State<'a>) -> Option<&'a Outage> {
    let world = state.scene.world;
    let outage = world.history().service.outage.as_ref();
    outage.filter(|it| it.is_long(world.now()) && !state.ensemble.available)
}

/// Returns the outages that have hit a request, or the others, beginning with the latest.
fn past(state: &State<'_>, has_hit_request: bool) -> Vec<EndingFrame> {
    let service = &state.scene.world.history().service;
    let outages = &service.past_outages;
    if outages.iter().all(|it| it.has_hit_request() != has_hit_request) {
        return Vec::new();
    }

    let mut endings: Vec<EndingFrame> = outages.iter().map(|it| describe(state, it)).collect();
    separate_repetitions(&mut endings);
    if let Some((last, next)) = endings.last_mut().zip(service.outage.as_ref()) {
        last.occurrences[0].precede(next.began);
    }

    let mut selected = Vec::new();
    for (outage, ending) in outages.iter().zip(endings).rev() {
        if outage.has_hit_request() == has_hit_request {
            selected.push(ending);
        }
    }
    selected
}

fn describe(state: &State<'_>, outage: &Outage) -> EndingFrame {
    let now = state.scene.world.now();
    let mut mechanism = origin_of(state, outage);
    let group = state.scene.group(&|sid| outage.missing.contains(&sid));
    let kind = if group.count > 0 { "no-quorum" } else { "no-leader" };
    if state.scene.world.config().standalone {
        mechanism.push(general(Sentence::OnlyServerStopped));
    } else if group.count > 0 {
        mechanism.push(general(Sentence::HadNoQuorum { group }));
    } else if mechanism.is_empty() || outage.has_hit_request() {
        mechanism.push(general(Sentence::HadNoLeader));
    }
    if let Some(unserved) = &outage.unserved {
        let host = Host::Client(unserved.client);
        mechanism.push(Sentence::WasNotServed { op: operation_of(&unserved.request) }.at(host));
        // Slow disks hold a write up long before the servers give up.
        let earlier_us = outage.began.0.saturating_sub(unserved.called.0);
        if earlier_us >= STUCK_US {
            mechanism.push(Sentence::HadWaited { seconds: rounded_seconds(earlier_us) }.at(host));
        }
    }

    let seconds = rounded_seconds(outage.duration_us(now));
    let ending = EndingFrame {
        id: PAST_OUTAGE_ID.to_owned(),
        occurrences: vec![Occurrence::new(PAST_OUTAGE_ID.to_owned())],
        has_passed: true,
        ..EndingFrame::new(kind, "", general(Sentence::WasUnavailable { seconds }))
    };
    ending.during(Period::new(outage.began, outage.ended.unwrap_or(now))).explained_by(mechanism)
}

/// The timeline rounds in the same way.
fn rounded_seconds(us: u64) -> Decimal {
    Decimal((us + 50_000) / 100_000, 1)
}

/// Says what became of the leader, if its followers have long waited for it.
fn origin_of(state: &State<'_>, outage: &Outage) -> Vec<Statement> {
    let Some((leader, loss)) = outage.lost_leader else { return Vec::new() };
    if !outage.is_noticed_late(state.scene.world.now()) {
        return Vec::new();
    }
    let sentence = match loss {
        LeaderLoss::Down => Sentence::LeaderWentDown,
        LeaderLoss::Paused => Sentence::LeaderWasPaused,
        LeaderLoss::CutOff => Sentence::LeaderWasCutOff,
        // No timeout of the followers ends this.
        LeaderLoss::Stuck => return vec![Sentence::LeaderWasStuck.at(Host::Server(leader))],
    };
    vec![sentence.at(Host::Server(leader)), general(Sentence::FollowersWait)]
}
