//! The faults of a plan, their repairs, and the faults that can take their place.

use std::ops::Range;

use serde::{Deserialize, Serialize};
use zablab_core::types::ServerId;

use crate::frames::ActionDetails;
use crate::frames::step_syntax::step_text;
use crate::script::syntax::actions::ClientNames;
use crate::simulation::fault::{CrashOutcome, Fault, FaultEffect};
use crate::simulation::ids::Host;
use crate::simulation::op::ClientOp;
use crate::simulation::step::Step;
use crate::why::plan::{Candidate, Moment, Plan, What};
use crate::why::wording::Class;

/// An action of a plan that injects a fault.
#[derive(Clone, Debug)]
pub(super) struct PlannedFault {
    pub(super) candidate: Candidate,
    pub(super) operations: Range<usize>,
    /// True if it is no longer where the original run has it.
    pub(super) is_postponed: bool,
}

impl PlannedFault {
    /// Returns all faults, in the order of the run.
    pub(super) fn all(plan: &Plan) -> Vec<PlannedFault> {
        let mut faults = Vec::new();
        for operations in actions_from(plan, 0) {
            let candidate = &plan.candidates[plan.operations[operations.start].candidate];
            if candidate.class == Class::Fault {
                faults.push(PlannedFault {
                    candidate: candidate.clone(),
                    operations,
                    is_postponed: false,
                });
            }
        }
        faults
    }

    pub(super) fn at_us(&self, plan: &Plan) -> u64 {
        plan.operations[self.operations.start].moment.at_us
    }

    /// Returns the index of the first request between the fault and its repair.
    pub(super) fn next_request(&self, plan: &Plan) -> Option<usize> {
        let end = self.repair(plan).map_or(plan.operations.len(), |repair| repair.start);
        (self.operations.end..end).find(|index| match plan.operations[*index].steps.first() {
            Some(Step::Act { op, .. }) => {
                !matches!(**op, ClientOp::Connect { .. }) && !op.ends_connection()
            }
            step => matches!(step, Some(Step::Ask { .. } | Step::AskPhase { .. })),
        })
    }

    /// Moves the fault behind the next action. Returns false if there is none, or if it is the
    /// repair.
    pub(super) fn postpone(&mut self, plan: &mut Plan) -> bool {
        let Some(next) = actions_from(plan, self.operations.end).next() else { return false };
        if self.repair(plan).as_ref() == Some(&next) {
            return false;
        }

        let start = self.operations.start;
        if plan.operations[next.start].is_immediate {
            plan.operations[next.start].moment = plan.operations[start].moment;
            plan.operations[next.start].is_immediate = plan.operations[start].is_immediate;
        }
        let at_us = plan.operations[next.end - 1].moment.at_us;
        for operation in &mut plan.operations[self.operations.clone()] {
            operation.moment = Moment { steps: Some(0), ..Moment::at(at_us) };
            operation.is_immediate = true;
        }

        plan.operations[start..next.end].rotate_right(next.len());
        plan.checkpoints.retain(|(index, _)| *index < start);
        self.operations = start + next.len()..next.end;
        self.is_postponed = true;
        true
    }

    /// Returns the first operation in script syntax.
    pub(super) fn text(&self, plan: &Plan, names: &ClientNames) -> String {
        let operation = &plan.operations[self.operations.start];
        match &operation.what {
            What::Action(action) | What::Step { similar: Some(action), .. } => action.to_string(),
            _ => operation.steps.first().map(|step| step_text(step, names)).unwrap_or_default(),
        }
    }

    /// Returns the keyword of the first operation, and that keyword with its host or link.
    pub(super) fn short_names(&self, names: &ClientNames) -> (&'static str, String) {
        if let Some(action) = &self.candidate.action {
            return (action.keyword(), action.head());
        }
        let first = self.candidate.steps.first();
        let keyword = first.map_or("", |step| ActionDetails::of_step(step, names).keyword);
        (keyword, keyword.to_owned())
    }

    /// Returns the duration of a fault that ends by itself.
    pub(super) fn duration_us(&self) -> Option<u64> {
        match self.candidate.steps.first()? {
            Step::TemporaryFault { us, .. } => Some(*us),
            _ => None,
        }
    }

    /// Returns the operations of the first action that repairs some of the fault.
    pub(super) fn repair(&self, plan: &Plan) -> Option<Range<usize>> {
        let faults: Vec<Fault> = self.candidate.steps.iter().filter_map(Step::fault).collect();
        let is_repair = |repair: Fault| {
            faults.iter().any(|fault| {
                fault.own_repair() == Some(repair)
                    || fault.effects().any(|effect| repairs(repair, effect))
            })
        };
        actions_from(plan, self.operations.end).find(|operations| {
            let steps = plan.operations[operations.clone()].iter().flat_map(|it| &it.steps);
            steps.filter_map(Step::fault).any(is_repair)
        })
    }
}

/// Returns the operations of each action.
fn actions_from(plan: &Plan, mut start: usize) -> impl Iterator<Item = Range<usize>> {
    plan.operations[start..].chunk_by(|a, b| a.candidate == b.candidate).map(move |operations| {
        let range = start..start + operations.len();
        start = range.end;
        range
    })
}

fn repairs(repair: Fault, effect: FaultEffect) -> bool {
    match repair {
        Fault::Start { server } => effect == FaultEffect::Down(server),
        Fault::Resume { host } => effect == FaultEffect::Paused(host),
        Fault::HealOneWay { from, to } => effect == FaultEffect::Blocked(from, to),
        Fault::Heal { a, b } => {
            effect == FaultEffect::Blocked(a, b) || effect == FaultEffect::Blocked(b, a)
        }
        Fault::UnblockPort { server, port } => effect == FaultEffect::PortBlocked(server, port),
        Fault::HealAll => !matches!(effect, FaultEffect::Down(_) | FaultEffect::Paused(_)),
        _ => false,
    }
}

/// A way in which one server can fail.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub(crate) enum ServerFaultKind {
    Crash,
    PowerOff,
    Pause,
    Isolate,
}

impl ServerFaultKind {
    pub(super) const ALL: [Self; 4] = [Self::Crash, Self::PowerOff, Self::Pause, Self::Isolate];
}

/// The failure of one server.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct ServerFault {
    pub(super) kind: ServerFaultKind,
    pub(super) server: ServerId,
}

impl ServerFault {
    /// Recognizes the steps of an action. `servers` are all servers of the run.
    pub(super) fn from_steps(steps: &[Step], servers: &[ServerId]) -> Option<ServerFault> {
        let faults: Vec<Fault> = steps.iter().filter_map(Step::fault).collect();
        let (kind, server) = match faults[..] {
            [Fault::Crash { server, .. }] => (ServerFaultKind::Crash, server),
            [Fault::PowerOff { server, .. }] => (ServerFaultKind::PowerOff, server),
            [Fault::Pause { host: Host::Server(server) }] => (ServerFaultKind::Pause, server),
            [Fault::Partition { .. }, ..] if faults.len() + 1 == servers.len() => {
                let isolated =
                    servers.iter().find(|sid| faults.iter().all(|it| cuts_off(*it, **sid)));
                (ServerFaultKind::Isolate, *isolated?)
            }
            _ => return None,
        };
        Some(ServerFault { kind, server })
    }

    /// Returns the faults that make up this failure, each with its repair.
    pub(super) fn parts(self, servers: &[ServerId]) -> Vec<(Fault, Fault)> {
        let server = self.server;
        let host = Host::Server(server);
        let keep = CrashOutcome::NOTHING;
        match self.kind {
            ServerFaultKind::Crash => {
                vec![(Fault::Crash { server, keep }, Fault::Start { server })]
            }
            ServerFaultKind::PowerOff => {
                vec![(Fault::PowerOff { server, keep }, Fault::Start { server })]
            }
            ServerFaultKind::Pause => vec![(Fault::Pause { host }, Fault::Resume { host })],
            ServerFaultKind::Isolate => {
                let others = servers.iter().copied().map(Host::Server).filter(|it| *it != host);
                others
                    .map(|b| (Fault::Partition { a: host, b }, Fault::Heal { a: host, b }))
                    .collect()
            }
        }
    }
}

fn cuts_off(fault: Fault, server: ServerId) -> bool {
    matches!(fault, Fault::Partition { a, b } if [a, b].contains(&Host::Server(server)))
}
