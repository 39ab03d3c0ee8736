//! A run in the terms of `TraceZab.tla`.

use std::collections::BTreeMap;
use std::fmt;

use zablab_core::types::{Epoch, ServerId, Zxid};

/// The steps that are not actions of Apache's specification, apart from comparisons.
pub const EXTENSIONS: [&str; 7] = [
    "LoseProposals",
    "LoseCurrentEpoch",
    "SyncCommittedOnly",
    "InterruptSync",
    "LeadWithoutQuorum",
    "JoinEarlierLeader",
    "RaiseCurrentEpoch",
];

/// The initial state and the steps of one run.
#[derive(Clone, Debug, Default)]
pub struct Trace {
    /// Each voter's acceptedEpoch, currentEpoch and history.
    pub disks: BTreeMap<ServerId, Value>,
    pub steps: Vec<Step>,
    /// No epoch of the run is higher.
    pub max_epoch: Epoch,
}

impl Trace {
    /// Returns the extensions that the run needs.
    pub fn extensions(&self) -> impl Iterator<Item = &'static str> {
        EXTENSIONS.into_iter().filter(|name| self.steps.iter().any(|step| step.name == *name))
    }
}

/// One case of the operator `Take`.
#[derive(Clone, Debug)]
pub struct Step {
    pub name: &'static str,
    pub arguments: Vec<Value>,
    /// The simulator's step that revealed it.
    pub origin: usize,
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}({})", self.name, join(&self.arguments))
    }
}

/// A TLA+ value.
#[derive(Clone, Debug)]
pub enum Value {
    Bool(bool),
    Number(i64),
    Tuple(Vec<Value>),
    Set(Vec<Value>),
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Bool(value) => f.write_str(if *value { "TRUE" } else { "FALSE" }),
            Value::Number(number) => write!(f, "{number}"),
            Value::Tuple(items) => write!(f, "<<{}>>", join(items)),
            Value::Set(items) => write!(f, "{{{}}}", join(items)),
        }
    }
}

impl From<ServerId> for Value {
    fn from(sid: ServerId) -> Value {
        Value::Number(sid.0)
    }
}

impl From<Epoch> for Value {
    fn from(epoch: Epoch) -> Value {
        Value::Number(epoch.0.into())
    }
}

impl From<Zxid> for Value {
    fn from(zxid: Zxid) -> Value {
        Value::Tuple(vec![zxid.epoch().into(), Value::Number(zxid.counter().into())])
    }
}

/// Formats items with commas between them.
pub fn join(items: impl IntoIterator<Item = impl fmt::Display>) -> String {
    items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(", ")
}
