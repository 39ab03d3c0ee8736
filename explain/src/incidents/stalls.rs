//! Finds the outages that lasted although a majority ran. What began them does not explain that.

use std::collections::{BTreeMap, BTreeSet};

use super::{Context, quorum};
use crate::absences::Absence;
use crate::event::{Fact, Role, Sid};
use crate::finding::Finding;
use crate::kinds::{Kind, Part, Topic};

/// A healthy majority elects a leader and synchronizes with it in less time.
const LASTING_MS: i64 = 10_000;
/// Bounds the work for servers in a crash loop.
const PRESENCES_MAX: usize = 100;

/// A period in which a majority ran without a leader.
pub(super) struct Stall {
    pub servers: BTreeSet<Sid>,
    /// The index of a finding that shows different member lists on these servers.
    pub disagreement: Option<usize>,
    begin_ms: i64,
}

/// A period in which one process took part in elections.
struct Presence {
    server: Sid,
    begin_ms: i64,
    end_ms: i64,
}

impl Stall {
    /// Returns the first stall of the outage between two positions.
    pub(crate) fn find(
        context: &Context,
        absences: &[Absence],
        from: u32,
        to: u32,
    ) -> Option<Stall> {
        let begin_ms = context.time(from)?;
        let end_ms = context.time(to)?;
        if end_ms - begin_ms < LASTING_MS {
            return None;
        }

        let lists = context.member_lists.iter().map(|index| (*index, &context.findings[*index]));
        let lists: Vec<(usize, &Finding)> = lists
            .filter(|(_, it)| it.extent.0 <= to && it.healed_at.is_none_or(|at| at > from))
            .collect();

        // The others count such an observer as a voter.
        let observers = lists.iter().filter(|it| it.1.id == Topic::MemberListsObserver);
        let observers: BTreeSet<Sid> = observers.filter_map(|it| it.1.server).collect();
        let mut presences = Vec::new();
        for absence in absences {
            add_presences(context, absence, &mut presences);
        }
        presences.retain(|it| {
            let is_voter = context.voters.contains(&it.server) || observers.contains(&it.server);
            is_voter && it.end_ms - it.begin_ms >= LASTING_MS
        });
        presences.truncate(PRESENCES_MAX);

        let running_from = |ms: i64| -> BTreeSet<Sid> {
            let lasts = |it: &&Presence| it.begin_ms <= ms && ms + LASTING_MS <= it.end_ms;
            presences.iter().filter(lasts).map(|it| it.server).collect()
        };
        let beginnings: BTreeSet<i64> =
            presences.iter().map(|it| it.begin_ms.max(begin_ms)).collect();
        let begin_ms = beginnings.into_iter().find(|ms| {
            ms + LASTING_MS <= end_ms && quorum::is_majority(context, running_from(*ms).len())
        })?;

        // Further servers may have started or noticed the failure meanwhile.
        presences.retain(|it| (it.begin_ms..=it.end_ms).contains(&(begin_ms + LASTING_MS)));
        let servers: BTreeSet<Sid> = presences.iter().map(|it| it.server).collect();
        let disagreements =
            lists.iter().filter(|it| it.1.server.is_some_and(|id| servers.contains(&id)));
        let disagreement = disagreements.max_by_key(|it| it.1.extent.1).map(|it| it.0);
        Some(Stall { servers, disagreement, begin_ms })
    }

    /// Whether a finding can explain why these servers had no leader.
    pub(crate) fn is_explained_by(
        &self,
        context: &Context,
        finding: &Finding,
        old_leader: Option<Sid>,
    ) -> bool {
        // The others may not need a leader that was cut off from them.
        let is_cut_off = finding.part() == Part::Connection
            && finding.server == old_leader
            && quorum::is_majority(context, self.servers.len() - 1);
        let is_trigger = matches!(
            finding.id.kind(),
            Kind::LeaderStopped | Kind::LeaderTimedOut | Kind::ZxidRollover
        );
        if is_trigger || is_cut_off || finding.part() == Part::Link {
            return false;
        }

        let is_theirs = finding.server.is_some_and(|id| self.servers.contains(&id));
        let is_current = context.time(finding.extent.1) >= Some(self.begin_ms);
        is_theirs && (is_current || finding.part() == Part::Fault)
    }
}

/// Adds the presences of an absent server, and those of the servers whose votes it received.
fn add_presences(context: &Context, absence: &Absence, presences: &mut Vec<Presence>) {
    // The index of each server's presence that a further line would continue.
    let mut current: BTreeMap<Sid, usize> = BTreeMap::new();
    for event in &context.history.events[absence.first..=absence.last] {
        let voter = match event.fact {
            Fact::Started => {
                current.clear();
                continue;
            }
            Fact::Unreachable { peer, .. } | Fact::ChannelBroken { peer } => {
                current.remove(&peer);
                None
            }
            Fact::Notification(it) if it.state == Role::Looking => Some(it.from),
            Fact::Role(..) | Fact::NewElection { .. } | Fact::NotificationTimeout(_) => None,
            // A process may take long to start.
            _ if current.is_empty() => continue,
            _ => None,
        };

        let Some(ms) = context.order.time(event) else { continue };
        for server in event.server.into_iter().chain(voter) {
            let index = *current.entry(server).or_insert_with(|| {
                presences.push(Presence { server, begin_ms: ms, end_ms: ms });
                presences.len() - 1
            });
            presences[index].end_ms = ms;
        }
    }
}
