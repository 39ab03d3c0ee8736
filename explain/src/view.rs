//! The parts of a report that the page requests: some lines, and the state at one of them.

use std::collections::BTreeMap;
use std::ops::Range;

use serde::Serialize;

use crate::captures::Field;
use crate::chart::{self, Chart, Plotter};
use crate::elections::Election;
use crate::event::{Cause, Event, Fact, Role, Sid, Verdict, Vote, VoteField};
use crate::finding::{Arg, Args, Message};
use crate::read::{MIXED_LOG, without_header};
use crate::replay::Replay;
use crate::report::Report;
use crate::rules::{clients, notices};
use crate::tally::{Outcome, Tally};
use crate::terms::Term;
use crate::time::time_of_day;

const SERVERS_SHOWN: usize = 12;

/// A line of the input, without control characters.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Row {
    /// The index of the file, in the order of reading.
    pub file: usize,
    /// The path inside that file, if it is an archive.
    pub member: Option<String>,
    /// The server that wrote the line, if the line is explained and that is known.
    pub server: Option<Sid>,
    /// The 1-based line number in that file or member.
    pub number: u32,
    /// The line. An explained line includes its continuation and its exception.
    pub text: String,
    /// What the line means.
    pub caption: Option<Message>,
    /// The text without the header.
    message: String,
    index: u32,
    position: Option<u32>,
    time: Option<String>,
    vote: Option<Vote>,
}

/// The ensemble at one line, as far as the logs show it.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Moment {
    #[cfg_attr(test, ts(type = "Row & { position: number }"))]
    row: Row,
    servers: Vec<Server>,
    /// The sender and the receiver of a vote.
    arrow: Option<(Sid, Sid)>,
    comparison: Option<Comparison>,
    replay: Option<Replay>,
    #[serde(flatten)]
    chart: Chart,
}

#[derive(Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct Server {
    id: Sid,
    role: Option<Role>,
    vote: Option<Vote>,
    /// Without a log of its own: what the selected line's server last saw of it.
    seen: Option<Contact>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct Comparison {
    sid: Sid,
    winner: Vote,
    loser: Vote,
    field: VoteField,
    kind: Decision,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
enum Decision {
    Switched,
    Kept,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
enum Contact {
    Vote,
    Refused,
    Unreachable,
}

impl Report {
    fn event(&self, position: u32) -> Option<&Event> {
        self.order.events.get(position as usize).map(|index| &self.history.events[*index as usize])
    }

    /// Returns the explained line at a position of the merged order.
    pub fn explained_row(&self, position: u32) -> Option<Row> {
        self.event(position).map(|event| self.row(event.line, event.extra_lines, Some(event)))
    }

    /// Returns a range of the lines of all files.
    pub fn rows(&self, range: Range<u32>) -> Vec<Row> {
        let events = self.history.events.iter().filter(|event| range.contains(&event.line));
        let events: BTreeMap<u32, &Event> = events.map(|event| (event.line, event)).collect();
        let lines = range.start..range.end.min(self.lines.count);
        lines.map(|line| self.row(line, 0, events.get(&line).copied())).collect()
    }

    fn row(&self, index: u32, extra_lines: u32, event: Option<&Event>) -> Row {
        let (file, number) = self.lines.locate(index);
        let offsets = (0..u32::BITS).filter(|offset| (extra_lines | 1) >> offset & 1 == 1);
        let lines: Vec<&str> = offsets.map(|offset| self.lines.get(index + offset)).collect();
        let text = lines.join("\n");
        Row {
            file,
            member: self.lines.member(index).map(str::to_owned),
            server: event.and_then(|event| event.server),
            number,
            message: without_header(&text).to_owned(),
            text,
            caption: event.map(|event| self.caption(event)),
            index,
            position: event.map(|event| event.position),
            time: event.and_then(|event| event.time).map(time_of_day),
            vote: event.and_then(Event::notification).map(|it| it.vote),
        }
    }

    fn caption(&self, event: &Event) -> Message {
        let mut args = [("server", Arg::server(event.server))].into_iter().collect::<Args>();
        let mut with = |key: &'static str, name, value| {
            args.insert(name, value);
            key
        };
        let upper =
            |value: &dyn std::fmt::Debug| Arg::Text(format!("{value:?}").to_ascii_uppercase());

        let key = match event.fact {
            Fact::Notice(notice, captures) => {
                let topic = notices::topic(notice, &captures).name();
                let peer = captures.get_u32(Field::Peer);
                let mut args = notices::args(&self.history, &captures);
                args.extend([
                    ("server", Arg::server(peer.or(event.server))),
                    ("by", Arg::server(event.server)),
                ]);
                return Message { key: format!("finding.{topic}.title"), args };
            }
            Fact::Client(line) => {
                let key = format!("finding.{}.title", clients::topic(&line).name());
                return Message { key, args: clients::args(&self.history, &line) };
            }
            Fact::Notification(it) => {
                let key = match (it.state, event.verdict) {
                    _ if Some(it.from) == event.server => "ownVote",
                    (Role::Leading | Role::Following, _) => "report",
                    (_, Some(Verdict::Adopted)) => "adopted",
                    (_, Some(Verdict::Kept)) => "kept",
                    (_, Some(Verdict::Same)) => "same",
                    (_, Some(Verdict::OldRound)) => "oldRound",
                    (_, None) => "vote",
                };
                with(key, "peer", Arg::server(it.from));
                with(key, "leader", Arg::server(it.vote.leader))
            }
            Fact::Started => "started",
            Fact::LastLine => "last",
            Fact::OwnId | Fact::Version(_) | Fact::Setting(..) => "setting",
            Fact::Listening(_) => "listening",
            Fact::CannotListen => "cannotListen",
            Fact::Role(Role::Looking, _) => "looking",
            Fact::Role(Role::Leading, _) => "leading",
            Fact::Role(..) => "following",
            Fact::ElectionTook(_) => "took",
            Fact::NewElection { .. } => "election",
            Fact::NotificationTimeout(_) => "timeout",
            Fact::Unreachable { peer, .. } => {
                let is_refused = event.cause == Some(Cause::Refused);
                with(if is_refused { "refused" } else { "unreachable" }, "peer", Arg::server(peer))
            }
            Fact::SmallerId { peer } => with("smallerId", "peer", Arg::server(peer)),
            Fact::ChannelBroken { peer } => with("broken", "peer", Arg::server(peer)),
            Fact::LeaderAddress(_) => "leaderAddress",
            Fact::LeaderUnreachable(_) => "leaderUnreachable",
            Fact::SyncReceived(mode) => with("received", "mode", upper(&mode)),
            Fact::CurrentEpoch(epoch) => with("epoch", "epoch", Arg::text(epoch)),
            Fact::Serving => "serving",
            Fact::ObserverPhase => "observerPhase",
            Fact::Processing => "processing",
            Fact::Stored(zxid) => with("stored", "zxid", Arg::zxid(zxid)),
            Fact::NewLogFile(zxid) => with("newLogFile", "zxid", Arg::zxid(zxid)),
            Fact::FirstProposal { .. } => "proposal",
            Fact::Committed(_) => "committed",
            Fact::LeaderLost(_) if event.cause == Some(Cause::ReadTimeout) => "leaderSilent",
            Fact::LeaderLost(_) => "leaderLost",
            Fact::LearnerConnected(peer) => with("connected", "peer", Arg::server(peer)),
            Fact::SyncPlan(plan) => with("plan", "peer", Arg::server(plan.learner)),
            Fact::SyncSent { mode, learner, .. } => {
                with("sent", "peer", Arg::learner(learner));
                with("sent", "mode", upper(&mode))
            }
            Fact::Established { epoch, .. } => with("established", "epoch", Arg::text(epoch)),
            // A connection that has not identified itself has the id 0.
            Fact::LearnerLost(_) | Fact::LearnerClosed(0) => "learnerLost",
            Fact::LearnerClosed(peer) => with("learnerClosed", "peer", Arg::server(peer)),
        };
        Message { key: format!("reader.line.{key}"), args }
    }

    /// Returns the state at a position of the merged order. If an `incident` is given, the chart
    /// shows only that one.
    pub fn moment(&self, position: u32, incident: Option<usize>) -> Option<Moment> {
        let event = self.event(position)?;
        let history = &self.history;
        let term = history.term_of(self.order.events[position as usize] as usize);
        let is_looking = term.role == Some(Role::Looking);
        // The loss of a leader belongs to the election that follows.
        let is_loss = matches!(event.fact, Fact::LeaderLost(_));
        let steps = if is_loss { 2 } else { usize::from(is_looking) };
        let result = (0..steps).try_fold(term, |term, _| history.next(term));
        let outcome = result.and_then(|it| it.outcome);
        let outcome = outcome.filter(|it| matches!(it, Outcome::Elected { .. }));
        let election = outcome.and_then(|it| Election::all(history, Some(it)).next());

        let incident = incident.and_then(|index| self.summary.incidents.get(index));
        let clock = incident.and_then(|it| self.event(it.from)).map_or(MIXED_LOG + 1, |it| it.log);
        let chart = Plotter { history, order: &self.order, clock }.chart(position, incident);

        Some(Moment {
            row: self.explained_row(position)?,
            servers: self.servers(term, position),
            arrow: event
                .notification()
                .map(|it| it.from)
                .zip(event.server)
                .filter(|it| it.0 != it.1),
            comparison: if is_looking { self.comparison(term, event) } else { None },
            replay: election.and_then(|it| Replay::new(&it, &self.voters)),
            chart,
        })
    }

    /// Counts the votes before a position.
    fn tally(&self, term: &Term, end: u32) -> Tally {
        let events = self.history.events_of(term);
        let mut tally = Tally::start(events);
        for event in events.iter().take_while(|event| event.position < end) {
            tally.count(event);
        }
        tally
    }

    fn comparison(&self, term: &Term, event: &Event) -> Option<Comparison> {
        let received = event.notification()?.vote;
        let (kind, winner, loser) = match self.tally(term, event.position).count(event)? {
            (Verdict::Adopted, held) => (Decision::Switched, received, held),
            (Verdict::Kept, held) => (Decision::Kept, held, received),
            _ => return None,
        };
        Some(Comparison {
            sid: event.server?,
            winner,
            loser,
            field: winner.deciding_field(loser),
            kind,
        })
    }

    fn servers(&self, viewer: &Term, position: u32) -> Vec<Server> {
        let unknown = |id| Server { id, ..Server::default() };
        let mut servers: BTreeMap<Sid, Server> =
            self.voters.iter().map(|id| (*id, unknown(*id))).collect();

        let is_looking = viewer.role == Some(Role::Looking);
        for event in self.history.events_of(viewer).iter().take_while(|it| it.position <= position)
        {
            let server = match event.fact {
                // After the election, a vote says nothing about its sender's present role.
                Fact::Notification(it) if is_looking || event.position == position => {
                    let vote = if it.state == Role::Looking { Some(it.vote) } else { None };
                    Server { id: it.from, role: Some(it.state), vote, seen: Some(Contact::Vote) }
                }
                Fact::Unreachable { peer, .. } => {
                    Server { seen: Some(reachability(event)), ..unknown(peer) }
                }
                _ => continue,
            };
            servers.insert(server.id, server);
        }

        for term in chart::known_terms(&self.history) {
            let extent = chart::extent(&self.history, term);
            if let Some(id) = term.server
                && (extent.start..=extent.end).contains(&position)
            {
                let vote = if term.own_vote.is_some() {
                    self.tally(term, position + 1).proposal
                } else {
                    None
                };
                servers.insert(id, Server { id, role: term.role, vote, seen: None });
            }
        }
        servers.into_values().take(SERVERS_SHOWN).collect()
    }
}

fn reachability(event: &Event) -> Contact {
    if event.cause == Some(Cause::Refused) { Contact::Refused } else { Contact::Unreachable }
}
