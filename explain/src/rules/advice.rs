//! Chooses each finding's advice. Where it would send the user to a log that was supplied, it
//! says what that log shows instead.

use std::collections::BTreeSet;

use super::witnesses::{State, Witnesses};
use crate::event::{Event, ROLES, Role, Sid};
use crate::finding::{Arg, Finding, Message};
use crate::kinds::{Kind, Topic};
use crate::order::Order;
use crate::terms::History;
use crate::time::readable;

pub(crate) fn choose(
    history: &History,
    order: &Order,
    voters: &BTreeSet<Sid>,
    findings: &mut [Finding],
) {
    let witnesses = Witnesses::new(history, order);
    let is_complete = voters.len() > 1 && voters.iter().all(|id| witnesses.has_log(*id));

    for finding in findings {
        let event = &history.events[order.events[finding.position as usize] as usize];
        finding.next = match finding.id.kind() {
            Kind::NoQuorum | Kind::QuorumLost | Kind::NotEstablished if is_complete => {
                Message::new(&format!("{}.nextWithLogs", finding.kind), [])
            }
            _ => advice(&witnesses, finding, event).unwrap_or_else(|| finding.message("next")),
        };
    }
}

/// Returns advice from the log of the server that a finding from another log is about.
fn advice(witnesses: &Witnesses, finding: &Finding, event: &Event) -> Option<Message> {
    let subject = match finding.id.kind() {
        _ if finding.id == Topic::LeaderStoppedClean => return None,
        Kind::QuorumPort if finding.id != Topic::QuorumPortTls => "quorumPort",
        Kind::PortRefused | Kind::NoCallback => "port",
        Kind::PortUnreachable if !matches!(finding.id, Topic::PortUnreachableTls) => "port",
        Kind::LeaderStopped | Kind::LeaderLost | Kind::LearnerLost => "stopped",
        Kind::LeaderTimedOut | Kind::LearnerTimedOut => "silent",
        _ => return None,
    };
    let server = finding.server.filter(|id| event.server != Some(*id))?;

    // A port also refuses before its leader has opened it, and after that leader has given up.
    let is_refused = finding.id == Topic::QuorumPortRefused;
    // A follower gives up at about the time at which its leader does.
    if subject == "quorumPort" && !is_refused && witnesses.has_led_during_term(server, event) {
        return Some(Message::new("witness.quorumPort", [("server", Arg::server(server))]));
    }

    let time = |line: &Event| Some(("time", Arg::Text(readable(line.time?))));
    let (case, detail) = match witnesses.state(server, event)? {
        State::Stopped(stop) => ("clean", time(stop)?),
        State::Down { start, .. } => ("down", time(start)?),
        State::Ended(last) => ("ended", time(last)?),
        State::Running(role) => {
            let name = ROLES.iter().find(|it| it.1 == role)?.0;
            let case = match subject {
                "stopped" => return None,
                "quorumPort" if role != Role::Leading => "notLeading",
                "quorumPort" if is_refused => return None,
                other => other,
            };
            (case, ("role", Arg::text(name)))
        }
    };
    Some(Message::new(&format!("witness.{case}"), [("server", Arg::server(server)), detail]))
}
