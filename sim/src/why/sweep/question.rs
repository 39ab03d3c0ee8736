//! The questions that a sweep can answer, and the harms that raise them.

use serde::{Deserialize, Serialize};

use crate::frames::{EndingFrame, HarmKind, Severity};

/// What a sweep finds out about each of its runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "SweepQuestion"))]
#[cfg_attr(not(target_family = "wasm"), derive(clap::ValueEnum))]
#[serde(rename_all = "kebab-case")]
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
    /// The answers with and without such a harm, if the question has only those two.
    pub(super) answers: Option<(&'static str, &'static str)>,
}

/// The questions about ZooKeeper, from the most serious to the least.
pub(super) const ZOOKEEPER_QUESTIONS: &[Definition] = &[
    Definition::open(Question::Guarantee, "question.guarantee"),
    Definition::open(Question::Holders, "question.holders")
        .with_answers("answer.holders.yes", "answer.holders.no"),
    Definition::open(Question::Outage, "question.outage"),
    Definition::open(Question::Session, "question.session")
        .with_answers("answer.session.yes", "answer.session.no"),
    Definition::open(Question::StaleRead, "question.staleRead")
        .with_answers("answer.staleRead.yes", "answer.staleRead.no"),
    Definition::open(Question::Duplicate, "question.duplicate")
        .with_answers("answer.duplicate.yes", "answer.duplicate.no"),
    Definition::open(Question::Watch, "question.watch")
        .with_answers("answer.watch.yes", "answer.watch.no"),
    Definition::open(Question::Stuck, "question.stuck")
        .with_answers("answer.stuck.yes", "answer.stuck.no"),
    Definition::open(Question::Connection, "question.connection")
        .with_answers("answer.connection.yes", "answer.connection.no"),
    Definition::open(Question::Server, "question.server")
        .with_answers("answer.server.yes", "answer.server.no"),
    Definition::open(Question::Leader, "question.leader"),
    Definition::open(Question::Request, "question.requests"),
    Definition::open(Question::Recipes, "question.recipes"),
];
pub(super) const PAXOS_QUESTIONS: &[Definition] = &[
    Definition::open(Question::Guarantee, "question.guarantee"),
    Definition::open(Question::Chosen, "question.chosen"),
    Definition::open(Question::Learned, "question.learned"),
];

impl Definition {
    const fn open(question: Question, key: &'static str) -> Definition {
        Definition { question, key, answers: None }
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
        match harm.harm_kind {
            HarmKind::TwoHolders => Question::Holders,
            HarmKind::NoQuorum | HarmKind::NoLeader => Question::Outage,
            // A loop that is not one server's keeps the whole ensemble from serving.
            HarmKind::RetryLoop if harm.harm.host.is_none() => Question::Outage,
            HarmKind::RetryLoop
            | HarmKind::Halted
            | HarmKind::StartRefused
            | HarmKind::CannotJoin
            | HarmKind::CutOff => Question::Server,
            HarmKind::SessionExpired => Question::Session,
            HarmKind::StaleRead => Question::StaleRead,
            HarmKind::AppliedTwice => Question::Duplicate,
            HarmKind::MissedChange => Question::Watch,
            HarmKind::RequestStalled | HarmKind::ClientBlocked => Question::Stuck,
            HarmKind::CannotConnect | HarmKind::SessionRefused => Question::Connection,
            HarmKind::WriteFailed
            | HarmKind::AppliedDespiteError
            | HarmKind::RequestDenied
            | HarmKind::RequestDelayed => Question::Request,
            HarmKind::NothingChosen => Question::Chosen,
            HarmKind::ReadFailed => Question::Learned,
            HarmKind::WriteLost
            | HarmKind::SplitBrain
            | HarmKind::CommitLost
            | HarmKind::Diverged
            | HarmKind::UncommittedWrite
            | HarmKind::WrongOrder
            | HarmKind::StaleData
            | HarmKind::WrongAnswer
            | HarmKind::UnreliableWatch
            | HarmKind::WrongSessionEnd
            | HarmKind::WrongRecovery
            | HarmKind::HistoryGap
            | HarmKind::EpochReused
            | HarmKind::WriteAtRisk
            | HarmKind::UnsafeElection
            | HarmKind::PromiseBroken
            | HarmKind::TwoValues => Question::Guarantee,
        }
    }

    pub(super) fn definition(self) -> &'static Definition {
        definitions().find(|it| it.question == self).expect("every question has a definition")
    }
}

fn definitions() -> impl Iterator<Item = &'static Definition> {
    ZOOKEEPER_QUESTIONS.iter().chain(PAXOS_QUESTIONS)
}
