//! Keeps an explanation from saying that a fault has happened when it has had no effect, such as
//! the wipe of a running server's disk.

use super::plan::Candidate;
use super::targets::Targets;
use super::wording::Phrase;
use crate::script::Action;
use crate::script::syntax::actions::ClientNames;
use crate::simulation::fault::Fault;
use crate::simulation::step::Step;
use crate::simulation::world::World;

impl Candidate {
    /// Says what has happened, or only what was run if nothing is known to have happened.
    pub(super) fn account(&self) -> Phrase {
        let mut affected = Targets::default();
        let mut has_effect = self.has_caught;
        for step in self.steps.iter().filter(|it| !self.futile_steps.contains(it)) {
            affected.extend(&Targets::of_step(step));
            has_effect = true;
        }

        if !has_effect && let Some(command) = self.command() {
            return Phrase::new("action").value(&command);
        }
        if has_effect && !self.futile_steps.is_empty() && !self.targets.is_link() {
            return self.phrase.clone().only_about(affected.hosts);
        }
        self.description()
    }

    /// Whether this is a rule that holds or drops messages as `fault` has just done in `world`.
    pub(super) fn is_rule_for(&self, fault: Fault, world: &World) -> bool {
        let ((Some(Action::Hold(..)), Fault::Hold { lane, .. })
        | (Some(Action::Drop(..)), Fault::Drop { lane, .. })) = (&self.action, fault)
        else {
            return false;
        };
        // A drop can end its connection.
        world.net().link(lane.link).is_none_or(|link| {
            self.targets.hosts.contains(&link.end(lane.to.other()).host)
                && self.targets.others.contains(&link.end(lane.to).host)
        })
    }

    /// Says what is done. A client is cut off one direction at a time, so only all steps together
    /// show whether one direction stays open.
    pub(super) fn description(&self) -> Phrase {
        let mut blocked = Targets::default();
        for step in &self.steps {
            let Some(Fault::PartitionOneWay { from, to }) = step.fault() else {
                return self.phrase.clone();
            };
            blocked.extend(&Targets { hosts: vec![from], others: vec![to] });
        }
        if !blocked.is_link() || blocked.hosts.iter().any(|it| blocked.others.contains(it)) {
            return self.phrase.clone();
        }
        self.phrase.clone().one_way(&blocked)
    }

    /// Returns `None` for a setting.
    fn command(&self) -> Option<String> {
        if let Some(action) = self.action.as_ref().filter(|_| self.parts.is_empty()) {
            return Some(action.to_string());
        }
        let faults = self.steps.iter().filter_map(Step::fault);
        let actions = faults.filter_map(|it| Action::from_fault(it, &ClientNames::new()));
        let commands: Vec<String> = actions.map(|it| it.to_string()).collect();
        if commands.is_empty() { None } else { Some(commands.join("; ")) }
    }
}
