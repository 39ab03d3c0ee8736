//! Finds the script lines that have no effect, and the given states that break a rule of the
//! protocol. It observes a run and never changes it.

pub(crate) mod broken_rule;
mod given_lines;
mod paxos_state;
mod settings;
mod steps;
mod zab_state;

use self::broken_rule::BrokenRule;
use super::message_rules::{MessageRules, Rule};
use crate::script::Action;
use crate::script::syntax::ast::{Command, Line, Script};
use crate::simulation::fault::Fault;
use crate::simulation::step::Step;
use crate::simulation::trace::TraceEvent;
use crate::simulation::world::World;

/// A script line that is valid, but has no effect or describes an impossible state.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
#[error("line {line}: warning: {reason}")]
pub struct Warning {
    /// The line number (1-based).
    pub line: u32,
    pub(crate) reason: Remark,
}

impl Warning {
    fn no_effect(line: u32, reason: NoEffect) -> Warning {
        Warning { line, reason: Remark::NoEffect(reason) }
    }

    fn rule(line: u32, rule: BrokenRule) -> Warning {
        Warning { line, reason: Remark::BrokenRule(rule) }
    }
}

/// What a warning says about its line.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
pub(crate) enum Remark {
    #[error("{0}")]
    NoEffect(NoEffect),
    #[error("impossible state: {0}")]
    BrokenRule(BrokenRule),
}

/// Why a line has no effect. The editor shows the message `issue.no-effect.VARIANT`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
pub(crate) enum NoEffect {
    #[error("no effect: the server is not running")]
    Stopped,
    #[error("no effect: the server is running")]
    Running,
    #[error("no effect: the client has no session; connect it first")]
    NoSession,
    #[error("no effect: the process is paused")]
    Paused,
    #[error("no effect: the process is not paused")]
    NotPaused,
    #[error("no effect: the server is not a serving leader")]
    NotLeading,
    #[error(
        "the live session keeps its original servers and options; close it first, or use \
         `move-to SERVER`"
    )]
    LiveSession,
    #[error("no effect: this is already the case")]
    Unchanged,
    #[error("no effect: there is no such fault to end")]
    NoFault,
    #[error("no effect: no server, link or connection matches")]
    NoTarget,
    #[error("no effect: the record, file or backup does not exist")]
    NoFile,
    #[error("no effect: the rule has not caught any message")]
    NoMatch,
    #[error("no effect: TCP discards duplicates")]
    NoDatagrams,
    #[error("no effect: the process ignores this request in its current state")]
    Ignored,
    #[error("no effect: no step is taken and no time passes")]
    NoTime,
    #[error("no effect: a later `given` line overrides this one")]
    Overridden,
    #[error("no effect with the settings of this run")]
    Inapplicable,
}

/// Returns true if a step cannot do what it says, and that is not the case already either.
pub(crate) fn is_futile(world: &World, step: &Step) -> bool {
    steps::why_no_effect(world, step).is_some_and(|reason| reason != NoEffect::Unchanged)
}

/// Collects the warnings of a run.
#[derive(Clone, Debug, Default)]
pub(crate) struct WarningCollector {
    warnings: Vec<Warning>,
    /// The active hold and drop rules that have not caught a message, with their line numbers.
    unmatched: Vec<(u32, Rule)>,
    /// Why the steps of the current action have had no effect. `None` once one of them has.
    reason: Option<NoEffect>,
    /// The numbers of hold rules and of drop rules before the current line.
    rule_counts: (usize, usize),
    /// The step count and the time in µs before the current line.
    start: (u64, u64),
    /// The previous line, if it is a `run for` in which no step was due.
    idle_line: Option<u32>,
}

impl WarningCollector {
    pub(crate) fn new(script: &Script, world: &World) -> WarningCollector {
        let mut warnings = settings::unused_settings(script, world.config());
        warnings.extend(paxos_state::broken_rules(script, world.config()));
        warnings.extend(zab_state::broken_rules(script, world.config()));
        WarningCollector { warnings, ..WarningCollector::default() }
    }

    pub(crate) fn begin_line(&mut self, world: &World, rules: &MessageRules) {
        self.reason = Some(NoEffect::NoTarget);
        self.rule_counts = (rules.hold.len(), rules.lose.len());
        self.start = (world.steps(), world.now().0);
    }

    /// Examines a step of an action before it is applied.
    pub(crate) fn before_action_step(&mut self, world: &World, step: &Step) {
        if self.reason.is_some() {
            self.reason = steps::why_no_effect(world, step);
        }
    }

    /// Examines the events of that step.
    pub(crate) fn after_action_step(&mut self, events: &[TraceEvent]) {
        if events.iter().any(steps::is_refusal) {
            self.reason = Some(NoEffect::Ignored);
        }
    }

    /// Notes the rules that catch a message, if `step` is about to hold or drop one.
    pub(crate) fn before_step(&mut self, world: &World, step: &Step) {
        if let Some(Fault::Hold { lane, seq } | Fault::Drop { lane, seq }) = step.fault()
            && let Some(link) = world.net().link(lane.link)
            && let Some(item) = link.in_flight(lane.to).find(|item| item.seq == seq)
        {
            self.unmatched.retain(|(_, rule)| !rule.matches(link, lane.to, item));
        }
    }

    pub(crate) fn end_line(&mut self, line: &Line, world: &World, rules: &MessageRules) {
        // An idle `run for` does not delay an action. Elsewhere, it shows that nothing happens.
        if let Some(idle_line) = self.idle_line.take()
            && matches!(line.command, Command::Act(_))
        {
            self.warnings.push(Warning::no_effect(idle_line, NoEffect::NoTime));
        }

        let (holds, drops) = self.rule_counts;
        let new_rule = rules.hold.get(holds).or(rules.lose.get(drops));
        let has_removed_rules = rules.hold.len() < holds || rules.lose.len() < drops;
        let (steps_before, us_before) = self.start;
        let took_no_step = world.steps() == steps_before;

        let reason = match (&line.command, line.command.action()) {
            (_, Some(Action::Wait(_))) if world.now().0 == us_before => Some(NoEffect::NoTime),
            (_, Some(Action::Wait(_))) => None,
            (Command::RunFor(_), _) if took_no_step => {
                self.idle_line = Some(line.number);
                None
            }
            (Command::Step(_) | Command::Advance(_), _) if took_no_step => Some(NoEffect::NoTime),
            (_, Some(_)) if let Some(rule) = new_rule => {
                if self.reason.is_some() {
                    self.unmatched.push((line.number, rule.clone()));
                }
                None
            }
            (_, Some(_)) if has_removed_rules => {
                self.report_unmatched(rules);
                None
            }
            (_, Some(Action::Release(_) | Action::ReleaseAll())) if self.reason.is_some() => {
                Some(NoEffect::NoFault)
            }
            (_, Some(_)) => self.reason,
            _ => None,
        };
        if let Some(reason) = reason {
            self.warnings.push(Warning::no_effect(line.number, reason));
        }
    }

    /// Warns about the unmatched rules that are not among the `active` ones.
    fn report_unmatched(&mut self, active: &MessageRules) {
        self.unmatched.retain(|(line, rule)| {
            let is_active = active.hold.contains(rule) || active.lose.contains(rule);
            if !is_active {
                self.warnings.push(Warning::no_effect(*line, NoEffect::NoMatch));
            }
            is_active
        });
    }

    /// Returns the warnings in any order. Unless the run `has_ended`, its rules may still match.
    pub(crate) fn take(&mut self, has_ended: bool) -> Vec<Warning> {
        if has_ended {
            self.report_unmatched(&MessageRules::default());
        }
        std::mem::take(&mut self.warnings)
    }
}
