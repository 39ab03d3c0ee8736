//! The `allow` line of a challenge: the actions that an attempt may use, and how often.
//!
//! Use is counted from the steps that lead to the current position, so going back refunds it.

use std::fmt::{self, Display, Formatter};

use serde::Serialize;

use super::actions::{self, Action, ClientNames};
use crate::legacy::keywords::current_fault_name;
use crate::script::parsing::error::{Expected, ParseError, SyntaxError};
use crate::script::parsing::lexer::Tokens;
use crate::script::parsing::parse_client::client_action;
use crate::simulation::fault::Fault;
use crate::simulation::step::Step;

const PARTITION: &str = "partition";

/// The allowed actions by keyword, each with its limit or `None` for any number of uses.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FaultBudget(Vec<(String, Option<u32>)>);

/// How much of one action's allowance an attempt has used.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Allowance {
    /// The keyword of the action or client operation.
    pub action: String,
    /// The number of uses allowed, or null if there is no limit.
    pub limit: Option<u32>,
    /// The number of uses so far.
    pub used: u32,
}

/// The reason why a budget does not cover an attempt.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum OverBudget {
    /// The `allow` line does not name the action.
    #[error("`{action}` is not allowed in this challenge")]
    Forbidden {
        /// The action's keyword.
        action: String,
    },
    /// The action was used more often than allowed.
    #[error("`{action}` exceeds its fault budget of {limit}")]
    Spent {
        /// The action's keyword.
        action: String,
        /// The number of uses allowed.
        limit: u32,
    },
}

impl FaultBudget {
    /// Parses the arguments of an `allow` line, such as `crash 3 start *`.
    ///
    /// # Errors
    /// Fails if an action is unknown or repeated, or has no limit. The error's line number is 1.
    pub(crate) fn parse(text: &str) -> Result<FaultBudget, ParseError> {
        Ok(FaultBudget::read(&mut Tokens::new(1, text)?)?)
    }

    pub(crate) fn read(tokens: &mut Tokens) -> Result<FaultBudget, SyntaxError> {
        let mut limits: Vec<(String, Option<u32>)> = Vec::new();
        while limits.is_empty() || !tokens.is_done() {
            let action = current_fault_name(&tokens.word("an action, such as crash")?).to_owned();
            if !is_action_keyword(&action) {
                return tokens.error_at_previous(Expected::ActionKeyword);
            }
            if limits.iter().any(|(other, _)| *other == action) {
                return tokens.error_at_previous("each action only once");
            }

            let limit = if tokens.take_punct("*") {
                None
            } else {
                Some(tokens.number_u32("a number of uses or \"*\"", 1)?)
            };
            limits.push((action, limit));
        }
        Ok(FaultBudget(limits))
    }

    /// Counts the uses of each allowed action in `steps`. An action on several servers counts once
    /// per server. Links that are blocked in consecutive steps count as one partition.
    ///
    /// # Errors
    /// Fails at the first step that the budget does not cover.
    pub(crate) fn charge_steps<'a>(
        &self,
        steps: impl Iterator<Item = &'a Step>,
    ) -> Result<Vec<Allowance>, OverBudget> {
        let unused = |(action, limit): &(String, Option<u32>)| Allowance {
            action: action.clone(),
            limit: *limit,
            used: 0,
        };
        let mut allowances: Vec<Allowance> = self.0.iter().map(unused).collect();

        let mut in_partition = false;
        for keyword in steps.map(keyword_of) {
            let is_partition = keyword.as_deref() == Some(PARTITION);
            let continues_partition = in_partition && is_partition;
            in_partition = is_partition;
            if continues_partition {
                continue;
            }

            let Some(action) = keyword else { continue };
            let Some(allowance) = allowances.iter_mut().find(|one| one.action == action) else {
                return Err(OverBudget::Forbidden { action });
            };
            allowance.used += 1;
            if let Some(limit) = allowance.limit.filter(|limit| allowance.used > *limit) {
                return Err(OverBudget::Spent { action, limit });
            }
        }
        Ok(allowances)
    }
}

impl Display for FaultBudget {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let entry = |(action, limit): &(String, Option<u32>)| match limit {
            Some(limit) => format!("{action} {limit}"),
            None => format!("{action} *"),
        };
        f.write_str(&self.0.iter().map(entry).collect::<Vec<_>>().join(" "))
    }
}

/// Returns whether this is the current keyword of an action or a client operation.
pub(crate) fn is_action_keyword(word: &str) -> bool {
    if actions::keywords().split(' ').any(|keyword| keyword == word) {
        return true;
    }

    // After a known operation, the parser expects something other than an operation.
    match Tokens::new(1, word).and_then(|mut tokens| client_action(&mut tokens)) {
        Ok(_) => true,
        Err(error) => !error.expected.is_client_operation(),
    }
}

/// Returns the keyword under which a step is counted, or `None` if it only lets time pass.
fn keyword_of(step: &Step) -> Option<String> {
    let keyword = match step.fault() {
        Some(Fault::Hold { .. }) => "hold",
        Some(Fault::Release { .. }) => "release",
        Some(Fault::Drop { .. }) => "drop",
        Some(Fault::Reset { .. }) => "reset",
        Some(Fault::Duplicate { .. }) => "duplicate",
        Some(Fault::Retime { .. }) => "delay",
        None if matches!(step, Step::Wait { .. }) => return None,
        _ => Action::from_step(step, &ClientNames::new())?.keyword(),
    };
    Some(keyword.to_owned())
}
