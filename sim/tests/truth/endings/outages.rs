//! The conditions of the sentences about outages.

use zablab_core::types::MonoTime;
use zablab_sim::frames::sentence::Sentence as S;

use crate::truth::chronicle::State;
use crate::truth::facts::*;

/// The sentences state tenths of a second.
const ROUNDING_US: u64 = 50_000;

/// A period in which no server could commit.
struct Outage {
    began: MonoTime,
    ended: Option<MonoTime>,
}

pub fn holds(sentence: &S, it: &Facts<'_>) -> Option<bool> {
    if !sentence.key().starts_with("ending.outage") {
        return None;
    }
    let is_meant = |outage: &&Outage| match (it.harm(), outage.ended) {
        (Some(S::WasUnavailable { seconds }), Some(ended)) => {
            (ended.0 - outage.began.0).abs_diff(micros(*seconds)) <= ROUNDING_US
        }
        (Some(S::WasUnavailable { .. }), None) => false,
        (_, ended) => ended.is_none(),
    };
    let outages = outages(it);
    Some(outages.iter().filter(is_meant).any(|outage| is_true_of(sentence, outage, it)))
}

fn outages(it: &Facts<'_>) -> Vec<Outage> {
    let samples = &it.past.chronicle.samples;
    // A leader that resumes and steps down at the same instant has not ended an outage.
    let is_service = |index: &usize| {
        !samples[*index].state.is_outage()
            && samples[*index..]
                .iter()
                .take_while(|it| it.at == samples[*index].at)
                .last()
                .is_some_and(|it| !it.state.is_outage())
    };

    let mut outages = Vec::new();
    // The time before the first server starts is no outage.
    let mut next =
        samples.iter().position(|it| !it.state.servers.is_empty()).unwrap_or(samples.len());
    while let Some(first) = (next..samples.len()).find(|index| samples[*index].state.is_outage()) {
        let end = (first..samples.len()).find(is_service);
        next = end.unwrap_or(samples.len());
        outages
            .push(Outage { began: samples[first].at, ended: end.map(|index| samples[index].at) });
    }
    outages
}

fn is_true_of(sentence: &S, outage: &Outage, it: &Facts<'_>) -> bool {
    match sentence {
        S::WasUnavailable { .. } => true,
        S::RecoveredEarly => it.past.chronicle.samples.windows(2).any(|pair| {
            let blocks = |it: &State| {
                it.blocked.len() + it.blocked_quorum_ports.len() + it.blocked_election_ports.len()
            };
            Some(pair[1].at) <= outage.ended && blocks(&pair[1].state) < blocks(&pair[0].state)
        }),
        _ => false,
    }
}
