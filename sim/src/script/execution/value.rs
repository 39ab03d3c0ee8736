//! The values that predicates and patterns compare.

use std::fmt;

use zablab_core::paxos::{Ballot, Proposal};
use zablab_core::types::{Epoch, ServerId, Zxid};

use crate::script::syntax::ast::Term;
use crate::script::vocabulary::eq_ignoring_separators;
use crate::simulation::paxos;

/// The id that events give an unidentified peer, or the candidate of a non-voter.
const NO_SERVER: i128 = ServerId::NONE.0 as i128;

/// The value of a term.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Value {
    /// An absent value.
    None,
    /// A Boolean.
    Bool(bool),
    /// An integer.
    Int(i128),
    /// A string.
    Str(String),
    /// A protocol constant, such as `LEADING`.
    Word(String),
    /// A zxid.
    Zxid(Zxid),
    /// A vote.
    Vote {
        /// The id of the proposed leader.
        leader: i128,
        /// The candidate's last zxid.
        zxid: Zxid,
    },
    /// A Paxos ballot.
    Ballot(Ballot),
    /// A Paxos proposal.
    Proposal(Proposal),
}

impl Value {
    /// Returns true if this value matches the literal.
    pub(crate) fn matches_literal(&self, literal: &Term) -> bool {
        match (self, literal) {
            (
                Value::None | Value::Int(NO_SERVER) | Value::Vote { leader: NO_SERVER, .. },
                Term::None,
            ) => true,
            (Value::Int(n), Term::Int(literal)) => n == literal,
            (Value::Str(text), Term::Str(literal)) => text == literal,
            (Value::Bool(matches_literal), Term::Word(literal)) => {
                eq_ignoring_separators(&matches_literal.to_string(), literal)
            }
            (Value::Word(word) | Value::Str(word), Term::Word(literal)) => {
                eq_ignoring_separators(word, literal)
            }
            (Value::Zxid(zxid), Term::Pair(..)) => zxid_literal(literal) == Some(*zxid),
            (Value::Vote { leader, zxid }, Term::Pair(candidate, counter)) => {
                leader == candidate && i128::from(zxid.counter()) == *counter
            }
            (Value::Vote { leader, zxid }, Term::Vote(candidate, epoch, counter)) => {
                leader == candidate && *zxid == Zxid::new(Epoch(*epoch), *counter)
            }
            (Value::Ballot(ballot), Term::Int(round)) => i128::from(ballot.round) == *round,
            (Value::Ballot(ballot), Term::Pair(round, proposer)) => {
                let number = (i128::from(ballot.round), i128::from(ballot.proposer.0));
                number == (*round, *proposer)
            }
            (Value::Proposal(proposal), Term::Proposal(round, value)) => {
                i128::from(proposal.ballot.round) == *round && *proposal.value == **value
            }
            _ => false,
        }
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::None | Value::Int(NO_SERVER) | Value::Vote { leader: NO_SERVER, .. } => {
                f.write_str("none")
            }
            Value::Bool(matches_literal) => write!(f, "{matches_literal}"),
            Value::Int(n) => write!(f, "{n}"),
            Value::Str(text) if is_name(text) => f.write_str(text),
            Value::Str(text) => write!(f, "{text:?}"),
            Value::Word(word) => f.write_str(word),
            Value::Zxid(zxid) => write!(f, "{zxid:?}"),
            Value::Vote { leader, zxid } => write!(f, "({leader},{zxid:?})"),
            Value::Ballot(ballot) => {
                write!(f, "({},{})", ballot.round, paxos::process_name(ballot.proposer))
            }
            Value::Proposal(proposal) => {
                write!(f, "({},{:?})", proposal.ballot.round, proposal.value)
            }
        }
    }
}

/// Updates a stored output line. Earlier releases printed [`NO_SERVER`] as a number.
pub(crate) fn without_placeholder_id(line: &str) -> String {
    let vote = format!("=({NO_SERVER},{:?})", Zxid::from_wire(i64::MIN));
    line.replace(&vote, "=none").replace(&format!("={NO_SERVER}"), "=none")
}

fn is_name(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_ascii_alphanumeric())
}

pub(super) fn zxid_literal(literal: &Term) -> Option<Zxid> {
    let Term::Pair(epoch, counter) = literal else { return None };
    Some(Zxid::new(Epoch(u32::try_from(*epoch).ok()?), u32::try_from(*counter).ok()?))
}
