//! The conditions of the sentences about a client that could not connect for a while.

use zablab_core::client::SessionState;
use zablab_sim::frames::sentence::Sentence as S;
use zablab_sim::simulation::ids::Host;

use crate::truth::chronicle::Sample;
use crate::truth::facts::*;

/// The sentence states tenths of a second.
const ROUNDING_US: u64 = 50_000;

pub fn holds(sentence: &S, it: &Facts<'_>) -> Option<bool> {
    let S::WasOffline { seconds } = sentence else { return None };
    Some(!periods(it.host, micros(*seconds), it).is_empty())
}

/// Returns the periods of at least this length in which a client was connecting, and which an
/// outage does not cover.
fn periods<'a>(client: Host, length_us: u64, it: &'a Facts<'_>) -> Vec<&'a [Sample]> {
    let is_offline = |sample: &Sample| {
        let own = sample.state.clients.get(&client);
        own.is_some_and(|it| it.state == SessionState::Connecting)
    };
    let samples = &it.past.chronicle.samples;
    let mut periods = Vec::new();
    let mut next = 0;
    for period in samples.chunk_by(|one, other| is_offline(one) == is_offline(other)) {
        next += period.len();
        let end = samples.get(next).map_or(it.after.now(), |it| it.at);
        let has_service = period.iter().any(|sample| !sample.state.is_outage());
        if is_offline(&period[0])
            && has_service
            && end.0 - period[0].at.0 + ROUNDING_US >= length_us
        {
            periods.push(period);
        }
    }
    periods
}
