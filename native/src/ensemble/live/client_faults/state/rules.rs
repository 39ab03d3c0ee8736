//! The rules of an ensemble, and the stage that each has reached.

use std::collections::BTreeSet;

use crate::ensemble::live::client_faults::added_rule::AddedRule;
use crate::ensemble::live::client_faults::rule::{Fault, Rule};
use crate::server::attach::request::RequestSummary;
use crate::server::attach::session::{SessionName, SessionSelector};

/// Runtime limit (live mode): Pending rules of `zablab up`, such as `lose-reply`. A further rule is
/// rejected.
const RULES_MAX: usize = 1000;

/// The session that has sent a request.
#[derive(Clone, Copy)]
pub(super) struct Sender {
    /// `None` before the session exists.
    pub(super) id: Option<i64>,
    /// `None` before the session's first request on a znode.
    pub(super) name: Option<SessionName>,
    pub(super) is_exempt: bool,
}

/// All rules so far. A rule is pending until it fires or is removed. After it has fired, it is
/// injecting until its fault ends. It keeps its index throughout.
#[derive(Debug, Default)]
pub struct Rules {
    /// Oldest first.
    added: Vec<AddedRule>,
    /// The indices of the rules that still wait for their request.
    pending: BTreeSet<usize>,
    /// The indices of the rules that have fired, and whose fault has not ended.
    injecting: BTreeSet<usize>,
    /// The rules whose request arrived, but whose fault could not be injected, and the reasons.
    pub failures: Vec<(Rule, String)>,
    /// Whether a client has turned the faults off. Requests are not counted meanwhile.
    pub are_off: bool,
    /// The number of delays and lags that have fired and not ended.
    reordering: usize,
    /// The session of the last delay that has fired.
    last_delayed: Option<SessionName>,
}

impl Rules {
    /// Adds a pending rule.
    ///
    /// # Errors
    /// Fails if too many rules are pending.
    pub fn add(&mut self, rule: Rule) -> Result<(), String> {
        if self.pending.len() >= RULES_MAX {
            return Err(format!("{RULES_MAX} rules are pending; remove them with `clear`"));
        }
        self.pending.insert(self.added.len());
        self.added.push(AddedRule { rule, matches: 0, hit: None });
        Ok(())
    }

    /// Removes the pending rules, and returns their number.
    pub fn clear(&mut self) -> usize {
        std::mem::take(&mut self.pending).len()
    }

    /// Removes the pending rules from this index on.
    pub fn clear_from(&mut self, first: usize) {
        self.pending.retain(|index| *index < first);
    }

    /// Returns every rule that has been added, by index.
    pub fn added(&self) -> &[AddedRule] {
        &self.added
    }

    /// Returns the rule with this index.
    pub fn get(&self, index: usize) -> &Rule {
        &self.added[index].rule
    }

    /// Returns the pending rules, oldest first.
    pub fn pending(&self) -> impl Iterator<Item = &Rule> {
        self.pending.iter().map(|index| self.get(*index))
    }

    pub fn pending_indices(&self) -> &BTreeSet<usize> {
        &self.pending
    }

    pub fn injecting_indices(&self) -> &BTreeSet<usize> {
        &self.injecting
    }

    pub fn add_failure(&mut self, index: usize, reason: &str) {
        self.failures.push((self.get(index).clone(), reason.to_owned()));
    }

    /// Undoes one call of [`Rules::add_failure`]. An identical rule may be listed too.
    pub fn remove_failure(&mut self, index: usize, reason: &str) {
        let failure = (self.get(index).clone(), reason.to_owned());
        if let Some(position) = self.failures.iter().rposition(|other| *other == failure) {
            self.failures.remove(position);
        }
    }

    /// Returns each rule that has not injected its fault, with the reason.
    pub fn unfired(&self) -> Vec<(Rule, String)> {
        let pending = self.pending.iter().map(|index| &self.added[*index]);
        let missed = pending.map(|added| (added.rule.clone(), added.describe_miss()));
        self.failures.iter().cloned().chain(missed).collect()
    }

    /// Returns whether a delay or a lag is pending or in progress.
    pub(super) fn may_reorder(&self) -> bool {
        self.reordering > 0 || self.pending().any(|rule| rule.fault.only_reorders())
    }

    /// Returns the session whose requests go first: that of the next or the last delay. It runs
    /// ahead up to its delay, so that the others have as much as possible left to do.
    pub fn preferred_session(&self) -> Option<SessionName> {
        self.last_delayed.or_else(|| delayed_session(self.pending().next()?))
    }

    /// Counts a request for each pending rule that it matches. Fires the oldest rule that is due,
    /// and returns its index.
    pub(super) fn on_request(&mut self, sender: Sender, request: &RequestSummary) -> Option<usize> {
        let index = self.count_matches(sender, request)?;
        self.pending.remove(&index);
        self.injecting.insert(index);

        let added = &mut self.added[index];
        let owner = sender.name.map_or("the".into(), |name| format!("{name}'s"));
        added.hit = Some(format!("{owner} {request}"));

        self.reordering += usize::from(added.rule.fault.only_reorders());
        self.last_delayed = delayed_session(&added.rule).or(self.last_delayed);
        Some(index)
    }

    /// Notes that a delay or a lag no longer needs the servers to hold every request.
    pub fn on_reordering_end(&mut self) {
        self.reordering -= 1;
    }

    /// Notes that the fault of the rule with this index has ended.
    pub fn on_fault_end(&mut self, index: usize) {
        self.injecting.remove(&index);
    }

    /// Returns the index of the oldest rule that is due.
    fn count_matches(&mut self, sender: Sender, request: &RequestSummary) -> Option<usize> {
        let mut due = None;
        for &index in &self.pending {
            let AddedRule { rule: Rule { trigger, .. }, matches, .. } = &mut self.added[index];
            let is_sender = match &trigger.session {
                None => !sender.is_exempt,
                Some(SessionSelector::Id(id)) => sender.id == Some(*id),
                Some(SessionSelector::Name(name)) => sender.name == Some(*name),
                Some(SessionSelector::Owner(_)) => false,
            };
            if is_sender && trigger.pattern.matches(request) {
                *matches = matches.saturating_add(1);
                if due.is_none() && *matches >= trigger.occurrence {
                    due = Some(index);
                }
            }
        }
        due
    }
}

fn delayed_session(Rule { fault, trigger }: &Rule) -> Option<SessionName> {
    match (fault, fault.target().or(trigger.session.as_ref())?) {
        (Fault::Delay(..), SessionSelector::Name(name)) => Some(*name),
        _ => None,
    }
}
