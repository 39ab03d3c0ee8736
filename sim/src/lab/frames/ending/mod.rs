//! States how a run has gone wrong: first the harm, then the mechanism.
//!
//! An ending depends only on the world, so it is the same however a step is reached. It does not
//! say which actions caused it; [`crate::why`] finds those by running again.

mod blocked;
mod clients;
mod data;
mod groups;
mod paxos;
mod servers;
mod surprises;
mod violations;

use super::faults::FaultsFrame;
use super::overview::{EndingFrame, EnsembleFrame, Severity, SituationFrame, WaitFrame};
use super::sentence::{Sentence, Statement};
use super::step_context::StepContext;
use crate::ids::Host;

/// The state of a run, with the summaries that the frames already have.
pub(super) struct State<'a> {
    pub(super) scene: &'a StepContext<'a>,
    pub(super) ensemble: &'a EnsembleFrame,
    pub(super) faults: &'a FaultsFrame,
    pub(super) situation: &'a SituationFrame,
    /// If false, a finder may stop at its first surprise, because surprises are never merged.
    pub(super) needs_all: bool,
}

type Finder = fn(&State<'_>) -> Vec<EndingFrame>;

/// The functions that find endings, from the worst harm to the least.
const ZOOKEEPER_FINDERS: &[Finder] = &[
    data::lost_write,
    data::split_brain,
    data::past_split_brain,
    violations::of_safety,
    clients::two_holders,
    servers::no_quorum,
    servers::retry_loops,
    servers::no_leader,
    servers::stopped,
    clients::refused_sessions,
    clients::stalled_requests,
    clients::stalled_commits,
    blocked::blocked_recipes,
    servers::unable_to_join,
    violations::of_liveness,
    surprises::repeated_writes,
    servers::past_outage,
    clients::expired_sessions,
    surprises::stale_reads,
    surprises::unanswered_writes,
    surprises::missing_notifications,
    surprises::skipped_versions,
    clients::lost_connections,
    surprises::failed_writes,
    clients::lost_sessions,
    surprises::denied_requests,
    servers::cut_off,
];
const PAXOS_FINDERS: &[Finder] =
    &[violations::of_paxos, paxos::duel, paxos::stuck_proposers, paxos::failed_reads];

impl State<'_> {
    pub(super) fn worst_ending(&self) -> Option<EndingFrame> {
        self.finders().iter().find_map(|find| groups::merge_alike(find(self)))
    }

    pub(super) fn has_harm(&self, id: &str) -> bool {
        id.split(groups::ID_SEPARATOR).all(|id| {
            data::is_among_lost_writes(self.scene, id)
                || servers::is_unfinished_outage(self, id)
                || self.finders().iter().any(|find| find(self).iter().any(|ending| ending.id == id))
        })
    }

    fn finders(&self) -> &'static [Finder] {
        let is_paxos = self.scene.world.config().acceptors().next().is_some();
        if is_paxos { PAXOS_FINDERS } else { ZOOKEEPER_FINDERS }
    }

    fn wait_of(&self, host: Host) -> Option<&WaitFrame> {
        self.situation.waits.iter().find(|wait| wait.host == host)
    }
}

impl EndingFrame {
    /// Returns true if a server has denied a request, as its ACLs, quotas or settings demand.
    pub(crate) fn is_denial(&self) -> bool {
        self.kind == surprises::REQUEST_DENIED
    }

    /// Creates an ending that breaks no guarantee. `subject` distinguishes harms of the same kind.
    fn new(kind: &'static str, subject: &str, harm: Statement) -> EndingFrame {
        EndingFrame {
            kind,
            id: format!("{kind} {subject}"),
            breaks_guarantee: false,
            severity: Severity::Disruption,
            has_passed: false,
            harm,
            mechanism: Vec::new(),
            servers: Vec::new(),
            record: None,
        }
    }

    /// Adds statements to the mechanism, as far as they are new.
    fn explained_by(mut self, statements: Vec<Statement>) -> EndingFrame {
        for statement in statements {
            if !self.mechanism.contains(&statement) {
                self.mechanism.push(statement);
            }
        }
        self
    }
}

/// Returns a statement that is about no single host.
fn general(sentence: Sentence) -> Statement {
    Statement { host: None, sentence, event: None }
}

/// Returns what is in the way of a host, without the states that each attempt passes through.
fn lasting_obstacles(wait: &WaitFrame) -> Vec<Statement> {
    let is_passing = |statement: &Statement| {
        matches!(
            statement.sentence,
            Sentence::CauseBackoff
                | Sentence::CauseNotVoting { .. }
                | Sentence::CauseNotLeading
                | Sentence::CauseNotSynced { .. }
        )
    };
    let obstacles = wait.reasons.iter().skip(1).map(|reason| &reason.item);
    obstacles.filter(|statement| !is_passing(statement)).cloned().collect()
}
