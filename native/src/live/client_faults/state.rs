//! The rules that have not fired yet, and the sessions that they refer to. `up` owns this state, so
//! each rule counts the requests on all servers and fires on only one.

use std::collections::{BTreeMap, BTreeSet};

use tokio::sync::oneshot;

use super::filter::Policy;
use super::log::{Candidate, Link, LogEntry, TrafficLog};
use super::request::{Marker, RequestSummary};
use super::rule::Rule;
use super::session::{SessionName, SessionSelector};
use super::traffic::Traffic;

/// Runtime limit (live mode): Pending rules of `zablab up`, such as `lose-reply`. A further rule is
/// rejected.
const RULES_MAX: usize = 1000;
/// Runtime limit (live mode): Sessions that `zablab explore` disconnects, expires and isolates at
/// one request. It chooses the most recent ones.
const TARGETS_MAX: usize = 16;

/// The state of the client faults of one ensemble.
#[derive(Debug, Default)]
pub struct FaultState {
    /// The pending rules, oldest first, each with the number of requests that it has matched.
    pending: Vec<(Rule, u32)>,
    /// The rules whose request arrived, but whose fault could not be injected, and the reasons.
    pub failed: Vec<(Rule, String)>,
    /// The session ids, indexed by [`SessionName`].
    pub ids: Vec<i64>,
    names: BTreeMap<i64, SessionName>,
    /// The named sessions that the traffic log does not show as closed.
    open: BTreeSet<SessionName>,
    pub exempt: BTreeSet<SessionName>,
    are_faults_off: bool,
    pub isolated: BTreeSet<i64>,
    /// The `kill leader` rules that wait until their request has been executed.
    pub withheld: BTreeMap<Link, oneshot::Sender<()>>,
    pub log: Option<TrafficLog>,
}

impl FaultState {
    /// Adds a rule.
    ///
    /// # Errors
    /// Fails if too many rules are pending.
    pub fn add(&mut self, rule: Rule) -> Result<(), String> {
        if self.pending.len() >= RULES_MAX {
            return Err(format!("{RULES_MAX} rules are pending; remove them with `clear`"));
        }
        self.pending.push((rule, 0));
        Ok(())
    }

    /// Removes the pending rules, and returns their number.
    pub fn clear(&mut self) -> usize {
        std::mem::take(&mut self.pending).len()
    }

    /// Returns the pending rules, oldest first.
    pub fn pending(&self) -> impl Iterator<Item = &Rule> {
        self.pending.iter().map(|(rule, _)| rule)
    }

    /// Returns each rule that has not injected its fault, with the reason.
    pub fn unfired(&self) -> Vec<(Rule, String)> {
        let pending = self.pending.iter().map(|(rule, matches)| {
            let reason = match matches {
                0 => format!("no request matched the path '{}'", rule.trigger.pattern.path),
                1 => "only 1 request matched".to_owned(),
                _ => format!("only {matches} requests matched"),
            };
            (rule.clone(), reason)
        });
        self.failed.iter().cloned().chain(pending).collect()
    }

    /// Returns the instructions for the servers.
    pub fn policy(&self) -> Policy {
        Policy {
            patterns: self.pending().map(|rule| rule.trigger.pattern.clone()).collect(),
            isolated: self.isolated.iter().copied().collect(),
            logs_traffic: self.log.is_some(),
        }
    }

    /// Returns the name of a session that has sent a request.
    pub fn name(&self, session: i64) -> Option<SessionName> {
        self.names.get(&session).copied()
    }

    /// Replaces a known name by its session id.
    pub fn resolve(&self, selector: &SessionSelector) -> SessionSelector {
        match selector {
            SessionSelector::Name(name) => self.ids.get(name.0).copied().map(SessionSelector::Id),
            SessionSelector::Id(_) | SessionSelector::Owner(_) => None,
        }
        .unwrap_or_else(|| selector.clone())
    }

    /// Appends to the traffic log, if there is one.
    pub fn log(&mut self, entry: LogEntry) {
        if let LogEntry::Traffic { session, traffic: Traffic::Closed, .. } = &entry
            && let Some(name) = self.names.get(session)
        {
            self.open.remove(name);
        }
        if let Some(log) = &mut self.log {
            log.push(entry);
        }
    }

    /// Counts a request, or applies its marker. Removes and returns the oldest rule that fires.
    pub fn on_request(&mut self, session: Option<i64>, request: &RequestSummary) -> Option<Rule> {
        let sender = session.map(|session| self.assign_name(session));
        match request.marker() {
            Some(Marker::Exempt) => self.exempt.extend(sender),
            Some(Marker::FaultsOff) => self.are_faults_off = true,
            Some(Marker::FaultsOn) => self.are_faults_off = false,
            None if !self.are_faults_off => return self.match_rules(sender, request),
            Some(Marker::Mark(_)) | None => {}
        }
        None
    }

    /// Returns the name of a session that has just sent a request.
    pub fn assign_name(&mut self, session: i64) -> SessionName {
        *self.names.entry(session).or_insert_with(|| {
            let name = SessionName(self.ids.len());
            self.ids.push(session);
            self.open.extend(self.log.as_ref().map(|_| name));
            name
        })
    }

    fn match_rules(
        &mut self,
        sender: Option<SessionName>,
        request: &RequestSummary,
    ) -> Option<Rule> {
        let is_exempt = sender.is_some_and(|name| self.exempt.contains(&name));
        if let (Some(log), Some(sender)) = (&mut self.log, sender) {
            let targets = self.open.iter().rev().filter(|name| !self.exempt.contains(name));
            let targets = targets.take(TARGETS_MAX).copied().collect();
            let request = request.clone();
            log.push(LogEntry::Candidate(Candidate { sender, is_exempt, request, targets }));
        }
        let mut due = None;
        for (index, (Rule { trigger, .. }, matches)) in self.pending.iter_mut().enumerate() {
            let is_sender = match &trigger.session {
                None => !is_exempt,
                Some(SessionSelector::Name(name)) => sender == Some(*name),
                Some(SessionSelector::Id(id)) => sender.is_some_and(|it| self.ids[it.0] == *id),
                Some(SessionSelector::Owner(_)) => false,
            };
            if is_sender && trigger.pattern.matches(request) {
                *matches = matches.saturating_add(1);
                due = due.or((*matches >= trigger.occurrence).then_some(index));
            }
        }
        Some(self.pending.remove(due?).0)
    }
}

#[cfg(test)]
mod tests {
    use zablab_core::wire::client::Request;

    use super::super::ClientFault;
    use super::*;

    /// Returns the rule that each `exists` request of a session fires, or an empty string.
    fn fired(rules: &[&str], requests: &[(i64, &str)]) -> Vec<String> {
        let mut state = FaultState::default();
        for rule in rules {
            let parsed = ClientFault::parse(&rule.split(' ').collect::<Vec<_>>());
            let Some(Ok(ClientFault::Add(rule))) = parsed else { panic!("{parsed:?}") };
            state.add(rule).expect("few rules");
        }
        let send = |(session, path): &(i64, &str)| {
            let request = Request::Exists { path: (*path).into(), watch: false };
            let request = RequestSummary::new(&request).expect("it has a path");
            state.on_request(Some(*session), &request).map(|it| it.to_string()).unwrap_or_default()
        };
        requests.iter().map(send).collect()
    }

    #[test]
    fn each_rule_fires_once_oldest_first() {
        let rules = ["lose-request exists /b", "lose-reply exists /a", "lose-request exists /"];
        assert_eq!(fired(&rules, &[(1, "/a"); 3]), [rules[1], rules[2], ""]);
    }

    #[test]
    fn rule_counts_the_matches_of_its_session() {
        for rule in ["lose-reply B 2nd exists /a", "lose-reply 0x5 2nd exists /a"] {
            let requests = [(9, "/a"), (5, "/a"), (5, "/b"), (9, "/a"), (5, "/a")];
            assert_eq!(fired(&[rule], &requests), ["", "", "", "", rule]);
        }
    }

    #[test]
    fn markers_exempt_a_session_or_a_period() {
        let (any, named) = ("lose-reply exists /", "expire B at A exists /");
        let requests = [(1, "/zablab/exempt"), (1, "/a"), (1, "/a"), (2, "/a")];
        assert_eq!(fired(&[any, named], &requests), ["", named, "", any]);
        let requests = [(1, "/zablab/faults-off"), (2, "/a"), (1, "/zablab/faults-on"), (2, "/a")];
        assert_eq!(fired(&[any], &requests), ["", "", "", any]);
    }
}
