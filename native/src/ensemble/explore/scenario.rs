//! The faults and the order of requests of one run.

use std::fmt;

use crate::ensemble::live::client_faults::order::Order;
use crate::ensemble::live::client_faults::rule::{Fault, Rule};
use crate::server::attach::session::{SessionName, SessionSelector};

/// The name of the removal of empty containers in a report.
const REMOVAL: &str = "remove-containers";

/// The values of `--only`, `--order` and `--remove-containers` that repeat a run.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Scenario {
    pub rules: Vec<Rule>,
    pub order: Option<Order>,
    pub removes_containers: bool,
}

impl Scenario {
    /// Returns a scenario without faults.
    pub fn in_order(order: Order) -> Scenario {
        Scenario { order: Some(order), ..Scenario::default() }
    }

    /// Returns whether the command runs undisturbed.
    pub fn is_plain(&self) -> bool {
        self.fault_count() == 0 && self.order.is_none()
    }

    /// Returns the number of faults, including the removal of containers.
    pub fn fault_count(&self) -> usize {
        self.rules.len() + usize::from(self.removes_containers)
    }

    /// Returns whether any of the faults matches.
    pub fn has(&self, is_match: impl Fn(&Fault) -> bool) -> bool {
        self.rules.iter().any(|rule| is_match(&rule.fault))
    }

    /// Returns whether only the order of events differs from an undisturbed run.
    pub fn only_reorders(&self) -> bool {
        !self.removes_containers && !self.has(|fault| !fault.only_reorders())
    }

    /// Returns the order for the scheduler. With a delay, sessions take turns from the start.
    pub fn schedule(&self) -> Option<Order> {
        let has_delay = self.has(|fault| matches!(fault, Fault::Delay(..)));
        if has_delay && self.order.is_none() {
            return Some(Order::default());
        }
        self.order.clone()
    }

    /// Returns the session that needs a follower of its own.
    pub fn lagging_session(&self) -> Option<SessionName> {
        self.rules.iter().find_map(|rule| match rule.fault {
            Fault::Lag(SessionSelector::Name(name)) => Some(name),
            _ => None,
        })
    }

    /// Returns a rank that is lowest for the faults that are most common in production. A bare
    /// order follows the delays, because it does not say which requests race.
    pub fn severity(&self) -> (usize, u32) {
        let severities = self.rules.iter().map(|rule| match rule.fault {
            Fault::Delay(..) => 0,
            Fault::Lag(_) => 1,
            Fault::Disconnect(_) | Fault::LoseRequest | Fault::LoseReply => 3,
            Fault::KillLeader => 4,
            Fault::Expire(_) => 5,
            Fault::Isolate(_) => 6,
            Fault::Outage => 7,
        });
        if self.rules.is_empty() { (1, 2) } else { (self.fault_count(), severities.sum()) }
    }

    /// Returns the name under which the report counts the scenario.
    pub fn category(&self) -> &'static str {
        match &self.rules[..] {
            _ if self.removes_containers => REMOVAL,
            [] => "order",
            [rule] => rule.fault.keyword(),
            _ => "two faults",
        }
    }

    /// Describes what happens, as a clause.
    pub fn describe(&self) -> String {
        let rules = self.rules.iter().map(Rule::describe).collect::<Vec<_>>().join(", and then ");
        let removal = "empty containers are removed at once";
        match (self.rules.is_empty(), self.removes_containers) {
            (true, false) => "its requests are executed in the order below".into(),
            (true, true) => removal.into(),
            (false, false) => rules,
            (false, true) => format!("{rules}, and {removal}"),
        }
    }
}

impl fmt::Display for Scenario {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut rules: Vec<String> = self.rules.iter().map(Rule::to_string).collect();
        if self.removes_containers {
            rules.push(REMOVAL.into());
        }
        match &self.order {
            Some(order) if rules.is_empty() => write!(f, "order {order}"),
            _ => f.write_str(&rules.join("; ")),
        }
    }
}
