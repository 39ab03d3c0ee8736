//! The conditions of the sentences about lost sessions.
//!
//! The sentences that one ending or fate has about a client must all be true of the same session,
//! and of the same step in which a server has timed it out.

use zablab_core::client::SessionState;
use zablab_core::txn::Txn;
use zablab_core::types::{MonoTime, ServerId, SessionId};
use zablab_core::wire::client::OpCode;
use zablab_sim::frames::sentence::{Possessions, Sentence as S};
use zablab_sim::simulation::ids::Host;
use zablab_sim::simulation::ids::Host::Server;

use super::requests::asks_for_watch;
use crate::truth::chronicle::{ClientState, State, Timeout, is_open};
use crate::truth::facts::*;

/// A session that has ended against its client's will.
struct Loss<'a> {
    session: SessionId,
    timeout: Option<&'a Timeout>,
}

pub fn holds(sentence: &S, it: &Facts<'_>) -> Option<bool> {
    if !is_about_loss(sentence) {
        return None;
    }
    let own = it.passage.iter().filter(|statement| statement.host == Some(it.host));
    let sentences = own.map(|it| &it.sentence).filter(|it| is_about_loss(it)).chain([sentence]);
    let explains =
        |loss: &Loss<'_>| sentences.clone().all(|one| is_true_of(one, loss, it) == Some(true));
    Some(losses(it).iter().any(explains))
}

fn is_about_loss(sentence: &S) -> bool {
    let key = sentence.key();
    key.starts_with("ending.expired")
        || matches!(sentence, S::FateLost { .. } | S::HasNewSession | S::IsUnaware)
}

/// Misconfigured servers can have several histories, each with a leader of its own.
pub(super) fn is_committed_by_rival(timeout: &Timeout, it: &Facts<'_>) -> bool {
    let leader = process(it.after, timeout.server);
    it.past.has_misconfiguration()
        && it.past.chronicle.now().can_commit(timeout.server)
        && leader.is_some_and(|it| !it.database().sessions.contains_key(&timeout.session))
}

fn losses<'a>(it: &'a Facts<'_>) -> Vec<Loss<'a>> {
    let chronicle = &it.past.chronicle;
    let mut sessions: Vec<_> = chronicle.of_client(it.host).map(|(_, it)| it.session).collect();
    sessions.dedup();

    let mut losses = Vec::new();
    for session in sessions {
        let is_told = told_at(session, it).is_some();
        let is_gone = !it.past.committed.sessions.contains_key(&session);
        for timeout in chronicle.timeouts.iter().filter(|it| it.session == session) {
            if is_told || is_gone || is_committed_by_rival(timeout, it) {
                losses.push(Loss { session, timeout: Some(timeout) });
            }
        }
        if is_told {
            losses.push(Loss { session, timeout: None });
        }
    }
    losses
}

fn is_true_of(sentence: &S, loss: &Loss<'_>, it: &Facts<'_>) -> Option<bool> {
    let Facts { host, past, .. } = *it;
    let session = loss.session;
    let then = || Some(&past.chronicle.samples[loss.timeout?.sample].state);
    let current = past.chronicle.now().clients.get(&host);
    let is_decided_by =
        |server| Some(loss.timeout?.server == server && is_silent(loss.timeout?, it)?);
    Some(match *sentence {
        S::LostSession => true,
        S::FateLost { what } => has_lost(what, loss, it),
        S::WatchesEnded => had_watches(loss, it),
        S::EphemeralLost { ref path } => {
            loss.timeout.is_some()
                && states_of(session, it)
                    .any(|(_, it)| it.ephemerals.iter().any(|it| **it == **path))
                && is_closed_by_commit(session, it)
        }
        S::ReleaseNeverCommitted { ref path } => {
            let timed_out_at = loss.timeout?.at;
            let has_tried = it.history().iter().any(|call| {
                call.request.op() == OpCode::Delete
                    && call.called <= timed_out_at
                    && call.request.path().is_some_and(|it| it.starts_with(path))
            });
            has_tried && then()?.clients.get(&host)?.has_znode_at(path)
        }
        S::HasNewSession => ![session, SessionId(0)].contains(&current?.session),
        S::IsUnaware => current?.session == session && is_open(current?.state),

        S::NoHeartbeat { server } => is_decided_by(server)?,
        S::SessionUnknown => {
            let told_at = told_at(session, it)?;
            let mut answers = past.deliveries_to(host).filter(|(at, _)| *at <= told_at);
            let Server(server) = answers.next_back()?.1.from else { return Some(false) };
            let mut states = states_of(session, it).filter(|(at, _)| *at <= told_at);
            !states.next_back()?.1.known_by.contains(&server)
        }
        _ => false,
    })
}

fn states_of<'a>(
    session: SessionId,
    it: &'a Facts<'_>,
) -> impl DoubleEndedIterator<Item = (MonoTime, &'a ClientState)> {
    it.past.chronicle.of_client(it.host).filter(move |(_, it)| it.session == session)
}

/// Returns the time at which the client learned that its session had expired.
fn told_at(session: SessionId, it: &Facts<'_>) -> Option<MonoTime> {
    Some(states_of(session, it).find(|(_, it)| it.state == SessionState::Expired)?.0)
}

fn is_closed_by_commit(session: SessionId, it: &Facts<'_>) -> bool {
    it.past.commits().any(|record| {
        record.header.session == session && matches!(record.txn, Txn::CloseSession { .. })
    })
}

/// Returns true if the session had these things when its client was last heard, and has lost them.
fn has_lost(what: Possessions, loss: &Loss<'_>, it: &Facts<'_>) -> bool {
    let session = loss.session;
    let end = loss.timeout.map(|it| it.at).or(told_at(session, it));
    let open = || states_of(session, it).filter(|(at, it)| Some(*at) <= end && is_open(it.state));
    let last_connected = open().rfind(|(_, it)| it.server.is_some()).map(|(_, it)| it);

    let had_ephemerals = open().any(|(_, it)| !it.ephemerals.is_empty());
    let has_ephemerals = it.past.committed.tree.ephemerals_of(session).next().is_some();
    (!names(what, "ephemerals") || had_ephemerals && !has_ephemerals)
        && (!names(what, "watches") || had_watches(loss, it))
        && (!names(what, "locks") || last_connected.is_some_and(|it| !it.held.is_empty()))
}

fn had_watches(loss: &Loss<'_>, it: &Facts<'_>) -> bool {
    let end = loss.timeout.map(|it| it.at).or(told_at(loss.session, it));
    let began = states_of(loss.session, it).find(|(_, it)| is_open(it.state)).map(|(at, _)| at);
    it.history().iter().any(|call| {
        let returned_at = call.returned.as_ref().map(|(at, _)| *at);
        asks_for_watch(&call.request) && (began..=end).contains(&returned_at)
    })
}

pub fn names(what: Possessions, name: &str) -> bool {
    what.code == "has.all" || what.code.contains(name)
}

/// Returns true if no message of the client has reached a server within the timeout, either
/// directly or as a session in a learner's PING.
fn is_silent(timeout: &Timeout, it: &Facts<'_>) -> Option<bool> {
    let timeout_ms = states_of(timeout.session, it).next_back()?.1.timeout_ms;
    // A clock can run up to a tenth too fast.
    let since = MonoTime(timeout.at.0.saturating_sub(u64::from(timeout_ms) * 900));
    let heard_by = |sid: ServerId| {
        let deliveries = it.past.deliveries_to(Server(sid));
        let own =
            deliveries.filter(|(_, message)| message.from == it.host && message.kind != "connect");
        own.map(|(at, _)| at).filter(move |at| (since..timeout.at).contains(at))
    };
    let is_passed_on = |learner: ServerId, heard_at: MonoTime| {
        let follows =
            |state: &State| state.serves(learner) && !state.paused.contains(&Host::Server(learner));
        it.past.chronicle.states_at(heard_at).all(follows)
            && it.past.deliveries_to(Server(timeout.server)).any(|(at, message)| {
                (message.from, &*message.kind) == (Server(learner), "PING")
                    && at < timeout.at
                    && it.past.sent_at[&message.id] > heard_at
            })
    };

    let mut learners = it.after.nodes().map(|(sid, _)| sid).filter(|sid| *sid != timeout.server);
    let is_heard = heard_by(timeout.server).next().is_some()
        || learners.any(|sid| heard_by(sid).any(|at| is_passed_on(sid, at)));
    Some(!is_heard)
}
