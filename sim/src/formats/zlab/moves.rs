//! The moves of a recorded run and their text form.

use std::fmt;

use serde::{Deserialize, Serialize};
use zablab_core::types::ServerId;

use crate::legacy::keywords::current_keyword;
use crate::script::Action;
use crate::simulation::fault::Fault;
use crate::simulation::ids::{HalfConnectionId, Host, LinkId};
use crate::simulation::step::Step;

/// One entry of a recorded run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Move {
    /// The scheduler takes this many steps.
    Auto(u64),
    /// A script action.
    Act(Action),
    /// One specific step.
    Step(ExactStep),
}

/// A step that identifies its message, connection or host exactly, which script actions cannot do.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
#[allow(missing_docs, reason = "the variants are those of Step and Fault")]
pub enum ExactStep {
    Deliver { lane: HalfConnectionId, seq: u64 },
    GiveUp { lane: HalfConnectionId },
    Tick { host: Host },
    CompleteIo { server: ServerId },
    CompleteSnapshot { server: ServerId },
    Hold { lane: HalfConnectionId, seq: u64 },
    Drop { lane: HalfConnectionId, seq: u64 },
    Release { lane: HalfConnectionId },
    Reset { link: LinkId },
    Duplicate { lane: HalfConnectionId, seq: u64 },
    Retime { lane: HalfConnectionId, seq: u64, in_us: u32 },
    Planned,
}

impl From<ExactStep> for Step {
    fn from(exact: ExactStep) -> Step {
        match exact {
            ExactStep::Deliver { lane, seq } => Step::Deliver { lane, seq },
            ExactStep::GiveUp { lane } => Step::GiveUp { lane },
            ExactStep::Tick { host } => Step::Tick { host },
            ExactStep::CompleteIo { server } => Step::CompleteIo { server },
            ExactStep::CompleteSnapshot { server } => Step::CompleteSnapshot { server },
            ExactStep::Hold { lane, seq } => Step::from(Fault::Hold { lane, seq }),
            ExactStep::Drop { lane, seq } => Step::from(Fault::Drop { lane, seq }),
            ExactStep::Release { lane } => Step::from(Fault::Release { lane }),
            ExactStep::Reset { link } => Step::from(Fault::Reset { link }),
            ExactStep::Duplicate { lane, seq } => Step::from(Fault::Duplicate { lane, seq }),
            ExactStep::Retime { lane, seq, in_us } => {
                Step::from(Fault::Retime { lane, seq, in_us })
            }
            ExactStep::Planned => Step::Planned,
        }
    }
}

impl ExactStep {
    /// Parses the text produced by `Display`.
    fn parse(text: &str) -> Option<ExactStep> {
        let (name, object) = text.split_once(' ')?;
        match current_keyword(name) {
            "deliver" => {
                parse_message_id(object).map(|(lane, seq)| ExactStep::Deliver { lane, seq })
            }
            "hold" => parse_message_id(object).map(|(lane, seq)| ExactStep::Hold { lane, seq }),
            "drop" => parse_message_id(object).map(|(lane, seq)| ExactStep::Drop { lane, seq }),
            "duplicate" => {
                parse_message_id(object).map(|(lane, seq)| ExactStep::Duplicate { lane, seq })
            }
            "retime" => {
                let (name, in_us) = object.split_once(' ')?;
                let (lane, seq) = parse_message_id(name)?;
                Some(ExactStep::Retime { lane, seq, in_us: in_us.parse().ok()? })
            }
            "planned" if object == "fault" => Some(ExactStep::Planned),
            "tcp-timeout" => parse_half_connection(object).map(|lane| ExactStep::GiveUp { lane }),
            "release" => parse_half_connection(object).map(|lane| ExactStep::Release { lane }),
            "tick" => Host::try_from(object.to_owned()).ok().map(|host| ExactStep::Tick { host }),
            "complete-io" => parse_server_id(object).map(|server| ExactStep::CompleteIo { server }),
            "complete-snapshot" => {
                parse_server_id(object).map(|server| ExactStep::CompleteSnapshot { server })
            }
            "reset" => object.parse().ok().map(|link| ExactStep::Reset { link: LinkId(link) }),
            _ => None,
        }
    }
}

/// Parses `HALF_CONNECTION.SEQ`, such as `3a.1`.
fn parse_message_id(text: &str) -> Option<(HalfConnectionId, u64)> {
    let (name, seq) = text.split_once('.')?;
    Some((parse_half_connection(name)?, seq.parse().ok()?))
}

fn parse_half_connection(text: &str) -> Option<HalfConnectionId> {
    HalfConnectionId::try_from(text.to_owned()).ok()
}

fn parse_server_id(text: &str) -> Option<ServerId> {
    text.parse().ok().map(ServerId)
}

impl fmt::Display for ExactStep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = |lane: HalfConnectionId| String::from(lane);
        let message = |lane, seq: u64| format!("{}.{seq}", name(lane));

        match *self {
            ExactStep::Deliver { lane, seq } => write!(f, "deliver {}", message(lane, seq)),
            ExactStep::GiveUp { lane } => write!(f, "tcp-timeout {}", name(lane)),
            ExactStep::Tick { host } => write!(f, "tick {host}"),
            ExactStep::CompleteIo { server } => write!(f, "complete-io {server}"),
            ExactStep::CompleteSnapshot { server } => write!(f, "complete-snapshot {server}"),
            ExactStep::Hold { lane, seq } => write!(f, "hold {}", message(lane, seq)),
            ExactStep::Drop { lane, seq } => write!(f, "drop {}", message(lane, seq)),
            ExactStep::Release { lane } => write!(f, "release {}", name(lane)),
            ExactStep::Reset { link } => write!(f, "reset {}", link.0),
            ExactStep::Duplicate { lane, seq } => write!(f, "duplicate {}", message(lane, seq)),
            ExactStep::Retime { lane, seq, in_us } => {
                write!(f, "retime {} {in_us}", message(lane, seq))
            }
            ExactStep::Planned => f.write_str("planned fault"),
        }
    }
}

/// An error from parsing a step.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("invalid step {text:?}")]
pub struct ParseStepError {
    text: String,
}

impl From<ExactStep> for String {
    fn from(step: ExactStep) -> String {
        step.to_string()
    }
}

impl TryFrom<String> for ExactStep {
    type Error = ParseStepError;

    fn try_from(text: String) -> Result<ExactStep, ParseStepError> {
        ExactStep::parse(&text).ok_or(ParseStepError { text })
    }
}

impl From<Action> for Move {
    fn from(action: Action) -> Move {
        Move::Act(action)
    }
}

impl Move {
    /// Returns the action of a [`Move::Act`].
    pub(crate) fn action(&self) -> Option<Action> {
        match self {
            Move::Act(action) => Some(action.clone()),
            _ => None,
        }
    }

    /// Returns true if the move changes the course of the run, and does not only let time pass or
    /// choose among the scheduled steps.
    pub(crate) fn is_intervention(&self) -> bool {
        match self {
            Move::Auto(_) | Move::Act(Action::Wait(_)) => false,
            Move::Act(_) => true,
            Move::Step(exact) => Step::from(*exact).fault().is_some(),
        }
    }

    /// Returns the number of positions that this move spans.
    pub(crate) fn units(&self) -> u64 {
        match self {
            Move::Auto(steps) => *steps,
            Move::Act(_) | Move::Step(_) => 1,
        }
    }

    /// Parses one line of a `.zlab` file's content.
    pub(super) fn parse(line: &str) -> Option<Move> {
        if let Some(steps) = line.strip_prefix("auto ") {
            return steps.parse().ok().filter(|steps| *steps > 0).map(Move::Auto);
        }
        if let Some(step) = line.strip_prefix("step ") {
            return ExactStep::parse(step).map(Move::Step);
        }
        Action::parse(line).ok().map(Move::from)
    }
}

/// Formats the move as a line of `.zlab` content.
impl fmt::Display for Move {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Move::Auto(steps) => write!(f, "auto {steps}"),
            Move::Act(action) => action.fmt(f),
            Move::Step(exact) => write!(f, "step {exact}"),
        }
    }
}
