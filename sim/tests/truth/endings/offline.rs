//! The conditions of the sentences about a client that could not connect for a while.

use zablab_core::client::SessionState;
use zablab_core::types::ServerId;
use zablab_sim::frames::sentence::{Group, Sentence as S};
use zablab_sim::simulation::ids::Host;
use zablab_sim::simulation::ids::Host::Server;

use crate::truth::chronicle::{Sample, State};
use crate::truth::facts::*;
use crate::truth::summaries::all;

/// The sentence states tenths of a second.
const ROUNDING_US: u64 = 50_000;

pub fn holds(sentence: &S, it: &Facts<'_>) -> Option<bool> {
    if !sentence.key().starts_with("ending.offline") {
        return None;
    }
    let S::WasOffline { seconds } = it.harm()? else { return None };
    let chronicle = &it.past.chronicle;

    // An ending can stand for several clients, and then "its server" is that of one of them.
    let mut clients: Vec<Host> = chronicle.connect_strings.keys().copied().collect();
    if matches!(it.host, Host::Client(_)) {
        clients = vec![it.host];
    }
    let was_true = |group: &Group, is_true: &dyn Fn(&State, Host, ServerId) -> bool| {
        clients.iter().any(|client| {
            let mut samples = periods(*client, micros(*seconds), it).into_iter().flatten();
            samples.any(|sample| all(group, |sid| is_true(&sample.state, *client, sid)))
        })
    };
    Some(match sentence {
        S::WasOffline { .. } => !periods(it.host, micros(*seconds), it).is_empty(),
        S::ServersWereDown { group } => {
            was_true(group, &|state, _, sid| !state.servers.contains_key(&sid))
        }
        S::ServersWerePaused { group } => {
            was_true(group, &|state, _, sid| state.paused.contains(&Server(sid)))
        }
        S::ServersWereUnreachable { group } => {
            was_true(group, &|state, client, sid| state.is_blocked(client, Server(sid)))
        }
        S::ServersWereNotServing { group } => {
            was_true(group, &|state, _, sid| state.is_running(sid) && !state.serves(sid))
        }
        _ => false,
    })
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
