//! The faults that change only the order of events: a delayed message, and a lagging follower.
//!
//! Each stalls one direction of one TCP connection. No message is lost, and none passes another one
//! of its session, so all of ZooKeeper's ordering guarantees hold.

use std::time::Duration;

use tokio::sync::oneshot;
use tokio::time::{Instant, sleep, timeout};
use zablab_core::types::SessionId;

use super::activity::wait_until_idle;
use super::awaited::Awaited;
use super::execute::find;
use super::held_request::{HeldRequest, millis};
use super::hold::{Hold, Subject};
use super::log::{Link, LogEntry};
use super::phrase::Phrase;
use super::rule::{Delayed, Trigger};
use crate::ensemble::live::api::ApiError;
use crate::ensemble::live::effects::{Effect, Owner};
use crate::ensemble::live::execute::{ACTION_TIMEOUT, block_link};
use crate::ensemble::live::{partition, supervisor, wait};
use crate::server::attach::filter::{DelayStart, DelayedMessage};
use crate::server::attach::protocol::Command;
use crate::server::attach::session::SessionSelector;

/// Runtime limit (live mode, s): Duration of a `delay-request`, `delay-reply`, `delay-event` or
/// `lag`. It ends earlier after a third of the session timeout.
const DELAY_MAX: Duration = Duration::from_secs(5);

/// Delays a message until the request `until` has been executed, or the clients are idle.
/// `rule` is the index of the rule that has fired.
///
/// # Errors
/// Fails, without a decision about the request, if the session to delay has no connection.
pub async fn delay(
    held: &HeldRequest,
    rule: usize,
    message: &Delayed,
    until: Option<&Trigger>,
) -> Result<(), ApiError> {
    let mut session = held.arrival.session;
    let mut session_timeout = held.session_timeout();
    let (label, output) = match message {
        Delayed::Request => (held.label(), None),
        Delayed::Reply => {
            let reply = Phrase::Reply { message: Box::new(held.label()) };
            (reply, Some((held.link, DelayedMessage::Reply)))
        }
        Delayed::Notification(target) => {
            let (link, id, target_timeout) = connection_of(held, target).await?;
            session = Some(id);
            session_timeout = target_timeout;
            let notification = Phrase::Notification { host: target.to_string() };
            (notification, Some((link, DelayedMessage::Notification)))
        }
    };

    if let Some((link, message)) = output
        && !stall_output(held, rule, link, message).await
    {
        return Ok(());
    }

    label.record(&held.live, &format!("delay {}", SessionId(session.unwrap_or_default())));
    let ended = begin(held, Subject::Session(session), label.clone(), until);
    finish(held, ended, session_timeout, Phrase::Arrived { message: Box::new(label) }).await;

    match output {
        Some((link, _)) => release_output(held, rule, link),
        None => {
            held.log();
            held.decide(None);
        }
    }
    Ok(())
}

/// Releases the request, and waits until a connection holds back its output. Returns false, and
/// leaves the rule listed as failed, if the message to delay is never sent.
async fn stall_output(
    held: &HeldRequest,
    rule: usize,
    link: Link,
    message: DelayedMessage,
) -> bool {
    let live = &held.live;
    let (server, conn) = link;
    let stalled = live.faults().awaited.add(rule, link, Awaited::Delayed(message));
    let failure = "the message to delay was not sent";
    live.faults().rules.add_failure(rule, failure);

    if let Some(connection) = live.supervisor.connection(server) {
        let start = DelayStart { rule, message: Some(message) };
        // Another server may execute the request, so this one must be ready first.
        let _ = timeout(DELAY_MAX, connection.send(Command::DelayOutput { conn, start })).await;
    }
    held.decide(None);

    let has_stalled = timeout(ACTION_TIMEOUT, stalled).await.is_ok();
    if has_stalled {
        live.faults().rules.remove_failure(rule, failure);
    } else {
        release_output(held, rule, link);
    }
    has_stalled
}

/// Ends a rule's delay. The connection then sends the messages that no other delay holds back.
fn release_output(held: &HeldRequest, rule: usize, (server, conn): Link) {
    held.send_to(server, Command::DelayOutput { conn, start: DelayStart { rule, message: None } });
    held.send_to(server, Command::ReleaseOutput { conn });
}

/// Blocks the link from the leader to a session's server, until that server needs the leader to
/// answer a request, or the clients are idle.
///
/// # Errors
/// Fails, without a decision about the request, unless the session is on a learner of its own.
pub async fn lag(
    held: &HeldRequest,
    owner: Owner,
    target: &SessionSelector,
) -> Result<(), ApiError> {
    let live = &held.live;
    let reserved = live.faults().search.reserved_follower;
    let server = match reserved {
        Some((_, place)) if live.faults().is_misplaced(target, place) => {
            return Err(ApiError::not_possible(format!("session {target} is on the leader")));
        }
        Some((server, _)) => server,
        None => connection_of(held, target).await?.0.0,
    };

    // The server must miss only the writes from this request on.
    wait::wait(live, Instant::now() + DELAY_MAX).await?;

    let leader = supervisor::leader(&live.supervisor.observe_all().await).map(|it| it.id);
    let leader = leader.filter(|leader| ![*leader, held.link.0].contains(&server));
    let leader = leader.ok_or_else(|| {
        ApiError::not_possible(format!(
            "session {target} is on the leader or on the sender's server"
        ))
    })?;
    let link = partition::Link { from: leader, to: server };
    let is_partitioned = [link, partition::Link { from: server, to: leader }]
        .into_iter()
        .any(|it| live.faults().effects.is_owned_by(Effect::Blocked(it), Owner::Action));
    if is_partitioned {
        return Err(ApiError::not_possible(format!("server {server} is already partitioned")));
    }

    block_link(live, link, owner).await?;
    let label = Phrase::Applied { message: Box::new(held.label()), sid: server };
    let ended = begin(held, Subject::Server(server), label, None);
    held.decide(None);
    finish(held, ended, held.session_timeout(), Phrase::CaughtUp { sid: server }).await;
    Ok(())
}

/// Returns the connection, the id and the timeout of a session.
async fn connection_of(
    held: &HeldRequest,
    target: &SessionSelector,
) -> Result<(Link, i64, Duration), ApiError> {
    let session = find(&held.live, target, Instant::now() + ACTION_TIMEOUT).await?;
    let disconnected = || ApiError::not_possible(format!("session {target} is not connected"));
    Ok((session.link.ok_or_else(disconnected)?, session.id, millis(session.timeout_ms)))
}

fn begin(
    held: &HeldRequest,
    subject: Subject,
    label: Phrase,
    until: Option<&Trigger>,
) -> oneshot::Receiver<()> {
    let (hold, ended) = Hold::new(subject, held.arrival.request.clone(), label, until.cloned());
    held.live.faults().add_hold(hold);
    ended
}

/// Waits for the end of a hold, and logs it as `end`.
async fn finish(
    held: &HeldRequest,
    ended: oneshot::Receiver<()>,
    session_timeout: Duration,
    end: Phrase,
) {
    tokio::select! {
        _ = ended => {}
        () = wait_until_idle(&held.live) => {}
        // A client gives its connection up after two thirds, of which one may have passed.
        () = sleep(DELAY_MAX.min(session_timeout / 3)) => {}
    }
    end.record(&held.live, "mark");
    held.live.faults().log(LogEntry::Released(end.to_string()));
}
