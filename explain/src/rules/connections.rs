//! Who cannot reach whose election port, and which connection warnings are harmless.

use std::collections::{BTreeMap, BTreeSet};

use super::voting::{STALL_MS, is_stalled, is_startup};
use super::witnesses::{State, Witnesses};
use crate::event::{Cause, Event, Fact, Role, Sid};
use crate::finding::{Arg, Findings};
use crate::kinds::{Kind, Topic};
use crate::terms::History;

/// `explained` holds the positions of the lines that another finding accounts for.
pub(super) fn explain(
    history: &History,
    witnesses: &Witnesses,
    explained: &BTreeSet<u32>,
    findings: &mut Findings,
) {
    let mut last_heard: BTreeMap<(u32, Sid), u32> = BTreeMap::new();
    for event in &history.events {
        last_heard.extend(event.notification().map(|it| ((event.log, it.from), event.position)));
    }

    let mut loopback = None;
    for term in &history.terms {
        let events = history.events_of(term);
        // An excerpt may begin inside an election, before the line that shows the role.
        let stalled_next = match term.role {
            None => history.next(term).filter(|it| is_stalled(history, it)),
            Some(_) => None,
        };
        let later = stalled_next.map_or(&[][..], |it| history.events_of(it));
        let is_stalled = is_stalled(history, term);
        let is_starting = !is_stalled && is_startup(history, term);
        let heard: BTreeSet<Sid> =
            events.iter().chain(later).filter_map(Event::notification).map(|it| it.from).collect();

        let mut dropped = BTreeSet::new();
        let mut waited_ms = 0;
        if !term.continues {
            loopback = None;
        }
        for event in events.iter().filter(|event| !explained.contains(&event.position)) {
            match event.fact {
                Fact::Listening(address) => {
                    loopback =
                        if is_loopback(&history.address(address)) { Some(event) } else { None };
                }
                Fact::Unreachable { peer, address } => {
                    let printed = &history.words[address as usize];
                    let address = history.address(address);
                    if is_stalled
                        && !is_loopback(&address)
                        && let Some(listening) = loopback.take()
                    {
                        findings.add(Topic::Loopback, event.server, listening).cite([event]);
                    }

                    let answers_later = last_heard.get(&(event.log, peer)) > Some(&event.position);
                    let topic =
                        unreachable_topic(event, printed, &address, is_starting, answers_later);
                    let (topic, proof) = blame_process(topic, witnesses, peer, event);
                    let finding = findings.add(topic, Some(peer), event).cite(proof);
                    finding.arg("address", Arg::Text(address));
                }
                Fact::SmallerId { peer } if is_stalled && !heard.contains(&peer) => {
                    if !dropped.insert(peer) || waited_ms >= STALL_MS {
                        findings.add(Topic::NoCallback, Some(peer), event);
                    }
                }
                Fact::SmallerId { peer } if stalled_next.is_some() && !heard.contains(&peer) => {
                    findings.add(Topic::NoCallback, Some(peer), event);
                }
                Fact::SmallerId { .. } if is_stalled || stalled_next.is_some() => {}
                Fact::NotificationTimeout(ms) if is_stalled => waited_ms = i64::from(ms / 2),
                Fact::ChannelBroken { peer }
                    if waited_ms > 0
                        && event.cause == Some(Cause::ClosedByPeer)
                        && !heard.contains(&peer) =>
                {
                    findings.add(Topic::NoCallbackClosed, Some(peer), event);
                }
                _ => single_line(event, findings),
            }
        }
    }
}

/// Classifies a failed attempt to connect to a peer. `printed` is the address as the line has it.
fn unreachable_topic(
    event: &Event,
    printed: &str,
    address: &str,
    is_starting: bool,
    answers_later: bool,
) -> Topic {
    if address.starts_with("0.0.0.0:3888") && !answers_later {
        return Topic::WrongMyidWildcard;
    }
    match event.cause {
        Some(Cause::Refused) if is_starting && answers_later => Topic::HarmlessStartup,
        Some(Cause::Refused) if is_loopback(address) => Topic::PortRefusedLoopback,
        Some(Cause::Refused) => Topic::PortRefused,
        Some(Cause::Tls) => Topic::PortUnreachableTls,
        Some(Cause::Unresolved) => Topic::UnresolvedName,
        Some(Cause::ConnectTimeout) => Topic::PortUnreachableTimeout,
        Some(Cause::NoRoute) => Topic::PortUnreachableRoute,
        None if is_name_only(printed) => Topic::PortUnreachableName,
        _ => Topic::PortUnreachable,
    }
}

/// Replaces the topic of a refusal if the peer's own log shows that it did not run, and returns
/// that line too.
fn blame_process<'a>(
    topic: Topic,
    witnesses: &Witnesses<'a>,
    peer: Sid,
    refusal: &Event,
) -> (Topic, Option<&'a Event>) {
    if topic.kind() != Kind::PortRefused {
        return (topic, None);
    }
    match witnesses.state(peer, refusal) {
        Some(State::Stopped(stop)) => (Topic::PortRefusedStopped, Some(stop)),
        // A follower that runs may be silent for days, but logs when its leader holds an election.
        Some(State::Down { last, start })
            if last.role == Some(Role::Following)
                && last.leader.is_some()
                && last.leader == refusal.server
                && witnesses.term_of(refusal).role == Some(Role::Looking) =>
        {
            (Topic::PortRefusedDown, Some(start))
        }
        _ => (topic, None),
    }
}

fn single_line(event: &Event, findings: &mut Findings) {
    let (topic, server) = match (event.fact, event.cause) {
        (Fact::SmallerId { .. }, _) => (Topic::HarmlessSmallerId, None),
        (Fact::FirstProposal { .. }, _) => (Topic::HarmlessProposal, None),
        (Fact::ChannelBroken { peer }, _) => (Topic::ChannelClosed, Some(peer)),
        (Fact::CannotListen, Some(Cause::ForeignAddress)) => {
            (Topic::WrongMyidAddress, event.server)
        }
        (Fact::CannotListen, Some(Cause::AddressInUse)) => (Topic::CannotBindUsed, event.server),
        (Fact::CannotListen, Some(Cause::Unresolved)) => {
            (Topic::CannotBindUnresolved, event.server)
        }
        (Fact::CannotListen, Some(Cause::ClosedLocally)) => {
            (Topic::ChannelClosedListener, event.server)
        }
        (Fact::CannotListen, None) => (Topic::CannotBind, event.server),
        _ => return,
    };
    findings.add(topic, server, event);
}

/// Java prints a resolved name as `name/IP:port`.
fn is_name_only(address: &str) -> bool {
    let is_name = address.starts_with(char::is_alphabetic) && address.contains(':');
    (is_name && !address.contains('/')) || address.contains("/<unresolved>")
}

fn is_loopback(address: &str) -> bool {
    address.split('/').any(|part| part.starts_with("127.") || part.starts_with("localhost"))
}
