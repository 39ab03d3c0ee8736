//! The questions that a sweep can answer, and the harms that raise them.

use serde::{Deserialize, Serialize};

use crate::frames::{EndingFrame, Severity};

/// What a sweep finds out about each of its runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "SweepQuestion"))]
#[cfg_attr(not(target_family = "wasm"), derive(clap::ValueEnum))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Question {
    /// Is a guarantee broken?
    Guarantee,
    /// Do two clients hold the same lock?
    Holders,
    /// Does the ensemble keep serving?
    Outage,
    /// Does a client lose its session?
    Session,
    /// Is a read stale?
    StaleRead,
    /// Does a write take effect twice?
    Duplicate,
    /// Does a watcher miss a change?
    Watch,
    /// Is a client stuck waiting?
    Stuck,
    /// Can the clients connect in the end?
    Connection,
    /// Is a server left out of the ensemble?
    Server,
    /// Is there a new election? For a moved fault: who leads in the end?
    Leader,
    /// What becomes of the request that the fault interrupts?
    Request,
    /// How do the clients' locks, queues and other recipes end?
    Recipes,
    /// Which value does Paxos choose?
    Chosen,
    /// What do the Paxos processes learn or read?
    Learned,
}

/// A question with the keys of its texts.
#[derive(Debug)]
pub(super) struct Definition {
    pub(super) question: Question,
    pub(super) key: &'static str,
    /// The kinds of harm that raise the question.
    kinds: &'static [&'static str],
    /// The answers with and without such a harm, if the question has only those two.
    pub(super) answers: Option<(&'static str, &'static str)>,
}

/// The questions about ZooKeeper, from the most serious to the least.
pub(super) const ZOOKEEPER_QUESTIONS: &[Definition] = &[
    Definition::open(Question::Guarantee, "question.guarantee", &[]),
    Definition::open(Question::Holders, "question.holders", &["two-holders"])
        .with_answers("answer.holders.yes", "answer.holders.no"),
    Definition::open(Question::Outage, "question.outage", &["no-quorum", "no-leader"]),
    Definition::open(Question::Session, "question.session", &["session-expired"])
        .with_answers("answer.session.yes", "answer.session.no"),
    Definition::open(Question::StaleRead, "question.staleRead", &["stale-read"])
        .with_answers("answer.staleRead.yes", "answer.staleRead.no"),
    Definition::open(Question::Duplicate, "question.duplicate", &["applied-twice"])
        .with_answers("answer.duplicate.yes", "answer.duplicate.no"),
    Definition::open(Question::Watch, "question.watch", &["missed-change"])
        .with_answers("answer.watch.yes", "answer.watch.no"),
    Definition::open(Question::Stuck, "question.stuck", &["request-stalled", "client-blocked"])
        .with_answers("answer.stuck.yes", "answer.stuck.no"),
    Definition::open(Question::Connection, "question.connection", CONNECTION_KINDS)
        .with_answers("answer.connection.yes", "answer.connection.no"),
    Definition::open(Question::Server, "question.server", SERVER_KINDS)
        .with_answers("answer.server.yes", "answer.server.no"),
    Definition::open(Question::Leader, "question.leader", &[]),
    Definition::open(Question::Request, "question.requests", REQUEST_KINDS),
    Definition::open(Question::Recipes, "question.recipes", &[]),
];
pub(super) const PAXOS_QUESTIONS: &[Definition] = &[
    Definition::open(Question::Guarantee, "question.guarantee", &[]),
    Definition::open(Question::Chosen, "question.chosen", &["nothing-chosen"]),
    Definition::open(Question::Learned, "question.learned", &["read-failed"]),
];

const CONNECTION_KINDS: &[&str] = &["cannot-connect", "session-refused"];
const SERVER_KINDS: &[&str] = &["halted", "start-refused", "cannot-join", "cut-off", "retry-loop"];
const REQUEST_KINDS: &[&str] = &["write-failed", "applied-despite-error", "request-denied"];

impl Definition {
    const fn open(
        question: Question,
        key: &'static str,
        kinds: &'static [&'static str],
    ) -> Definition {
        Definition { question, key, kinds, answers: None }
    }

    const fn with_answers(self, with_harm: &'static str, without: &'static str) -> Definition {
        Definition { answers: Some((with_harm, without)), ..self }
    }
}

impl Question {
    /// Returns the question that a harm raises.
    pub(super) fn of_harm(harm: &EndingFrame) -> Question {
        if matches!(harm.severity, Severity::Violation | Severity::Risk) {
            return Question::Guarantee;
        }
        // A loop that is not one server's keeps the whole ensemble from serving.
        if harm.kind == "retry-loop" && harm.harm.host.is_none() {
            return Question::Outage;
        }
        let raised = definitions().find(|it| it.kinds.contains(&harm.kind));
        raised.map_or(Question::Guarantee, |it| it.question)
    }

    pub(super) fn definition(self) -> &'static Definition {
        definitions().find(|it| it.question == self).expect("every question has a definition")
    }
}

fn definitions() -> impl Iterator<Item = &'static Definition> {
    ZOOKEEPER_QUESTIONS.iter().chain(PAXOS_QUESTIONS)
}
