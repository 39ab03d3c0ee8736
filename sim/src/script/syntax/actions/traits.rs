//! What kind of action a line is: its keyword, its category, and whether it can be moved.
//!
//! The page, the search for causes and the sweeps all take these facts from here.

use serde::Serialize;
use zablab_core::paxos::PaxosCommand;
use zablab_core::zkcli;

use super::{Action, ActionEffect, CAPTION_KEYS, ClientNames, FORMS, TRAITS, WHY_KEYS};
use crate::script::syntax::args::ServerSelector;
use crate::script::syntax::client_action::ClientAction;
use crate::simulation::fault::Fault;
use crate::simulation::step::Step;

/// The part that an action or a step plays in a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub(crate) enum ActionCategory {
    /// A call by a client or a Paxos process.
    Request,
    Fault,
    /// It ends a fault, or does no harm.
    Repair,
    /// It changes when a message arrives.
    Reordering,
    /// It lets time pass, or is a step that the scheduler can also take by itself.
    Automatic,
}

/// The facts about an action that do not depend on the state of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct ActionTraits {
    pub(crate) category: ActionCategory,
    /// Whether it can be to blame for a harm, so that a sweep can try it at other moments.
    pub(crate) is_movable: bool,
    /// Whether `for DURATION` can follow it.
    pub(crate) takes_duration: bool,
}

pub(super) const FAULT: ActionTraits = ActionTraits::of(ActionCategory::Fault);
pub(super) const TIMED_FAULT: ActionTraits = ActionTraits { takes_duration: true, ..FAULT };
pub(super) const REPAIR: ActionTraits = ActionTraits::of(ActionCategory::Repair);
pub(super) const AUTOMATIC: ActionTraits = ActionTraits::of(ActionCategory::Automatic);
const REORDERING: ActionTraits = ActionTraits::of(ActionCategory::Reordering);
const REQUEST: ActionTraits = ActionTraits::of(ActionCategory::Request);
/// A request that changes the ensemble, or how a client behaves.
const DISRUPTIVE_REQUEST: ActionTraits = ActionTraits { is_movable: true, ..REQUEST };

impl ActionTraits {
    const fn of(category: ActionCategory) -> ActionTraits {
        let is_movable = matches!(category, ActionCategory::Fault);
        ActionTraits { category, is_movable, takes_duration: false }
    }

    pub(crate) fn of_step(step: &Step) -> ActionTraits {
        if let Some(fault) = step.fault() {
            return ActionTraits::of_fault(fault);
        }
        Action::from_step(step, &ClientNames::new()).map_or(AUTOMATIC, |action| action.traits())
    }

    pub(crate) fn of_fault(fault: Fault) -> ActionTraits {
        if let Some(action) = Action::from_fault(fault, &ClientNames::new()) {
            return action.traits();
        }
        // No row injects exactly these faults.
        match fault {
            Fault::Release { .. } | Fault::Heal { .. } => REPAIR,
            Fault::Retime { .. } => REORDERING,
            _ => FAULT,
        }
    }
}

impl Action {
    pub(crate) fn traits(&self) -> ActionTraits {
        match self {
            Action::For(action, _) => action.traits(),
            Action::PartitionClient { .. } => TIMED_FAULT,
            Action::HealClient { .. } => REPAIR,
            Action::Client { op, .. } => op.traits(),
            Action::Paxos { .. } | Action::PaxosPhase { .. } => REQUEST,
            _ => self.row().map_or(FAULT, |row| TRAITS[row]),
        }
    }

    /// Returns the first word. For a client or a Paxos process, that is the one after its name.
    pub(crate) fn keyword(&self) -> &'static str {
        match self {
            Action::For(action, _) => action.keyword(),
            Action::PartitionClient { servers: ServerSelector::All, .. } => "isolate",
            Action::PartitionClient { .. } => "partition",
            Action::HealClient { .. } => "heal",
            Action::Client { op, .. } => op.keyword(),
            Action::Paxos { ask, .. } | Action::PaxosPhase { ask, .. } => match ask {
                PaxosCommand::Propose { .. } => "propose",
                PaxosCommand::Prepare { .. } => "prepare",
                PaxosCommand::Accept => "accept",
                PaxosCommand::Read => "read",
            },
            _ => self.row().map_or("", |row| FORMS[row].word),
        }
    }

    /// Returns the keyword with the host or link that it applies to, such as `crash 3`.
    pub(crate) fn head(&self) -> String {
        let keyword = self.keyword();
        match self {
            Action::For(action, _) => action.head(),
            Action::Client { client, .. } => format!("{client}: {keyword}"),
            Action::PartitionClient { client, .. } | Action::HealClient { client, .. } => {
                format!("{keyword} {client}")
            }
            _ if self.host_arg_count() == 0 => keyword.to_owned(),
            _ => format!("{keyword} {}", self.args()[0]),
        }
    }

    /// Returns the arguments of a row that follow its hosts, such as the `2s` of `slow-disk 1 2s`.
    pub(crate) fn values(&self) -> String {
        let values = self.args().into_iter().skip(self.host_arg_count());
        values.map(ToString::to_string).collect::<Vec<_>>().join(" ")
    }

    /// Returns the key of the message `step.KEY`, if the row has one.
    pub(crate) fn caption_key(&self) -> Option<&'static str> {
        Some(CAPTION_KEYS[self.row()?]).filter(|key| !key.is_empty())
    }

    /// Returns the key of the message `why.KEY`, if the row has one.
    pub(crate) fn why_key(&self) -> Option<&'static str> {
        Some(WHY_KEYS[self.row()?]).filter(|key| !key.is_empty())
    }

    /// Returns how many of a row's arguments name its hosts. They come first.
    fn host_arg_count(&self) -> usize {
        match self.effect() {
            Some(ActionEffect::Pairs(..) | ActionEffect::Reset(..)) => 2,
            Some(ActionEffect::One(_, servers)) => servers.len().min(1),
            None
            | Some(
                ActionEffect::Wait(_)
                | ActionEffect::HealAll
                | ActionEffect::Release(None)
                | ActionEffect::ResetQuorum,
            ) => 0,
            Some(_) => 1,
        }
    }
}

impl ClientAction {
    fn traits(&self) -> ActionTraits {
        match self {
            ClientAction::Pause => TIMED_FAULT,
            ClientAction::Crash | ClientAction::Disconnect | ClientAction::MoveTo(_) => FAULT,
            ClientAction::Resume | ClientAction::Close => REPAIR,
            ClientAction::OnReconnect(_) => DISRUPTIVE_REQUEST,
            _ if self.is_reconfig() => DISRUPTIVE_REQUEST,
            _ => REQUEST,
        }
    }

    /// Returns true if this reconfigures the ensemble, directly or through the console.
    pub(crate) fn is_reconfig(&self) -> bool {
        match self {
            ClientAction::Reconfig(_) => true,
            ClientAction::Cli(line) => zkcli::split(line)
                .is_ok_and(|words| words.first().is_some_and(|command| command == "reconfig")),
            _ => false,
        }
    }
}
