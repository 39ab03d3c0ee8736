//! The conditions of the sentences about the sessions that have survived a fault.

use zablab_core::process::Process;
use zablab_core::types::MonoTime;
use zablab_core::wire::client::OpCode;
use zablab_sim::frames::sentence::{Possessions, Sentence as S};

use super::requests::has_set_watches_again;
use super::sessions::names;
use crate::truth::chronicle::{ClientState, Sample, State, is_open};
use crate::truth::facts::*;

pub fn holds(sentence: &S, it: &Facts<'_>) -> Option<bool> {
    let Facts { host, past, .. } = *it;
    let chronicle = &past.chronicle;
    if let S::JavaWouldGiveUp { seconds } = *sentence {
        return Some(has_been_without_contact(micros(seconds), it));
    }

    let client = chronicle.now().clients.get(&host)?;
    // The samples of the present connection, and of the gap before it.
    let connection = || {
        chronicle.while_true(|state| {
            state.clients.get(&host).is_some_and(|it| it.is_connected() && it.link == client.link)
        })
    };
    let gap = || {
        let earlier = &chronicle.samples[..chronicle.samples.len() - connection().len()];
        let was_connected = |sample: &Sample| {
            let old = sample.state.clients.get(&host);
            old.is_some_and(|it| it.session == client.session && it.is_connected())
        };
        // A server can crash after its reply, so that the connection is never open at both ends.
        let was_answered = |sample: &Sample| {
            let old = sample.state.clients.get(&host);
            old.is_some_and(|it| it.session == client.session && it.server.is_some())
        };
        let last = earlier.iter().rposition(was_connected);
        Some(&earlier[last.or_else(|| earlier.iter().rposition(was_answered))? + 1..])
    };
    Some(match *sentence {
        // A local session is in no committed state.
        S::FateKept { what } => {
            let is_local = chronicle
                .of_client(host)
                .all(|(_, it)| it.session != client.session || !it.is_known);
            client.is_connected() && (client.is_known || is_local) && has_kept(what, client, it)?
        }
        S::FateWaiting { what } => {
            !client.is_connected()
                && is_open(client.state)
                && client.is_known
                && has_kept(what, client, it)?
        }
        S::LockIsGone { ref path } => client.believes_to_hold(path) && !client.has_znode_at(path),

        S::TimeoutRestarted { server } => {
            let first = chronicle.samples.len() - connection().len() - gap()?.len() - 1;
            let begins_to_serve = |pair: &[Sample]| {
                let serves = |state: &State| state.leads(server) && state.serves(server);
                !serves(&pair[0].state) && serves(&pair[1].state)
            };
            chronicle.samples[first..=first + gap()?.len() + 1].windows(2).any(begins_to_serve)
        }
        S::WatchesSetAgain => has_set_watches_again(it)?,
        S::NoExpiryWithoutLeader => chronicle.now().is_outage(),
        _ => return None,
    })
}

fn has_kept(what: Possessions, client: &ClientState, it: &Facts<'_>) -> Option<bool> {
    let own = client_of(it.after, it.host)?;
    let has_watches = !own.session()?.view().watches.is_empty();
    // A client believes that it holds a lock until its own release has been answered.
    let is_released = |lock: &str| {
        let mut calls = own.history().iter().rev();
        let last_write = calls.find(|call| {
            call.request.op().is_write()
                && call.request.path().is_some_and(|it| it.starts_with(lock))
        });
        last_write.is_some_and(|call| call.request.op() == OpCode::Delete)
    };
    let has_locks = client.held.iter().any(|it| client.has_znode_at(it))
        && client.held.iter().all(|it| client.has_znode_at(it) || is_released(it));
    // "Kept" is about a znode that existed during an outage, or while the client had no connection.
    let has_old_znode = it.past.chronicle.states().any(|state| {
        state.clients.get(&it.host).is_some_and(|old| {
            (state.is_outage() || !old.is_connected())
                && old.ephemerals.iter().any(|path| client.ephemerals.contains(path))
        })
    });
    Some(
        (!names(what, "ephemerals") || has_old_znode)
            && (!names(what, "watches") || has_watches)
            && (!names(what, "locks") || has_locks),
    )
}

/// Returns true if `us` is 4/3 of a session's timeout, and the client has had neither a message nor
/// an accepted connection for that long (`ClientCnxn`).
fn has_been_without_contact(us: u64, it: &Facts<'_>) -> bool {
    let states = it.past.chronicle.of_client(it.host);
    let mut limits_us = states.clone().map(|(_, it)| u64::from(it.timeout_ms) * 4000 / 3);
    let Some(limit_us) = limits_us.find(|limit| limit.abs_diff(us) <= 50_000) else { return false };

    let mut contacts: Vec<MonoTime> = it.past.deliveries_to(it.host).map(|(at, _)| at).collect();
    for ((_, old), (at, new)) in states.clone().zip(states.skip(1)) {
        if new.link.is_some() && new.link != old.link {
            contacts.push(at);
        }
    }
    contacts.push(it.after.now());
    contacts.sort();
    // The limit is in whole milliseconds.
    contacts.windows(2).any(|pair| pair[1].0 - pair[0].0 + 1000 >= limit_us)
}
