//! The rules that have not fired yet, and the sessions that they refer to. `up` owns this state, so
//! each rule counts the requests on all servers and fires on only one.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, SystemTime};

use tokio::sync::mpsc;
use tokio::time::Instant;

use super::activity::Activity;
use super::added_rule::AddedRule;
use super::awaited::AwaitedMessages;
use super::containers::Containers;
use super::hold::Hold;
use super::log::{Candidate, Link, LogEntry, RequestId, TrafficLog};
use super::rule::{Fault, Rule};
use crate::ensemble::live::effects::{Effect, Effects, Owner};
use crate::server::attach::filter::{Arrival, Policy};
use crate::server::attach::request::{Marker, RequestSummary};
use crate::server::attach::session::{SessionName, SessionSelector};
use crate::server::attach::traffic::Traffic;

/// Runtime limit (live mode): Pending rules of `zablab up`, such as `lose-reply`. A further rule is
/// rejected.
const RULES_MAX: usize = 1000;
/// Runtime limit (live mode): Sessions that `zablab explore` disconnects, expires and isolates at
/// one request. It chooses the most recent ones.
const TARGETS_MAX: usize = 16;

/// A message for the scheduler of `explore`.
#[derive(Debug)]
pub enum SchedulerEvent {
    /// A request of this session is held.
    Arrived(Link, i64, Arrival),
    Answered(RequestId),
}

/// The progress of the `outage` rules.
#[derive(Debug, Default)]
pub struct OutageState {
    /// If set, an outage stops no server. It only delays the sessions that are not exempt.
    pub control_delay: Option<Duration>,
    /// The start of the first outage.
    pub started: Option<Instant>,
    /// The time until which a starting server is held, before it opens its data and its ports.
    pub restart: Option<Instant>,
    /// The end of the election after the last outage.
    pub ended: Option<Instant>,
}

/// The state of the faults of one ensemble.
#[derive(Debug, Default)]
pub struct FaultState {
    /// All rules so far, oldest first.
    pub rules: Vec<AddedRule>,
    /// The indices of the rules that still wait for their request.
    pub pending: BTreeSet<usize>,
    /// The indices of the rules that have fired, and whose fault has not ended.
    pub injecting: BTreeSet<usize>,
    /// The rules whose request arrived, but whose fault could not be injected, and the reasons.
    pub failed: Vec<(Rule, String)>,
    /// The session ids, indexed by [`SessionName`].
    pub ids: Vec<i64>,
    names: BTreeMap<i64, SessionName>,
    /// The named sessions that the traffic log does not show as closed.
    open: BTreeSet<SessionName>,
    pub exempt: BTreeSet<SessionName>,
    pub are_faults_off: bool,
    pub(crate) effects: Effects,
    pub(crate) awaited: AwaitedMessages,
    pub log: Option<TrafficLog>,
    /// The sessions in the traffic log, oldest first.
    pub opened: Vec<i64>,
    pub activity: Activity,
    /// The follower to which `explore` connects only the session that will lag, and the index
    /// in `opened` at which it expects that session.
    pub reserved_follower: Option<(u16, usize)>,
    pub outage: OutageState,
    pub containers: Containers,
    /// The longest timeout of a session whose request was held.
    pub longest_session_timeout: Duration,
    pub(super) scheduler: Option<mpsc::UnboundedSender<SchedulerEvent>>,
    pub(super) holds: Vec<Hold>,
    /// The number of delays and lags that have fired and not ended.
    pub(super) reordering: usize,
    last_delayed: Option<SessionName>,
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
        self.pending.insert(self.rules.len());
        self.rules.push(AddedRule { rule, matches: 0, hit: None });
        Ok(())
    }

    /// Removes the pending rules, and returns their number.
    pub fn clear(&mut self) -> usize {
        std::mem::take(&mut self.pending).len()
    }

    /// Returns the pending rules, oldest first.
    pub fn pending(&self) -> impl Iterator<Item = &Rule> {
        self.pending.iter().map(|index| &self.rules[*index].rule)
    }

    /// Returns each rule that has not injected its fault, with the reason.
    pub fn unfired(&self) -> Vec<(Rule, String)> {
        let pending = self.pending.iter().map(|index| &self.rules[*index]);
        let missed = pending.map(|added| (added.rule.clone(), added.describe_miss()));
        self.failed.iter().cloned().chain(missed).collect()
    }

    /// Returns whether the ensemble belongs to `zablab explore`.
    pub fn is_exploring(&self) -> bool {
        self.log.as_ref().is_some_and(|log| !log.is_passive)
    }

    /// Returns the instructions for the servers.
    pub fn policy(&self) -> Policy {
        let holds_all = self.is_exploring()
            || self.reordering > 0
            || self.pending().any(|rule| rule.fault.only_reorders());
        Policy {
            patterns: self.pending().map(|rule| rule.trigger.pattern.clone()).collect(),
            isolated: self.effects.isolated_sessions().into_iter().collect(),
            logs_traffic: holds_all || self.log.is_some(),
            holds_all,
        }
    }

    /// Returns the isolations that `isolate` has caused, as an action or as a rule. The short one
    /// before an expiry is a part of `expire`, which `heal` does not affect.
    pub(crate) fn isolations(&self) -> Vec<(Effect, Owner)> {
        let is_isolate = |(effect, owner): &(Effect, Owner)| match owner {
            Owner::Action => matches!(effect, Effect::Isolated(_)),
            Owner::Rule(index) => matches!(self.rules[*index].rule.fault, Fault::Isolate(_)),
        };
        self.effects.iter().filter(is_isolate).collect()
    }

    /// Returns the name of a session that has sent a request.
    pub fn name(&self, session: i64) -> Option<SessionName> {
        self.names.get(&session).copied()
    }

    /// Returns the end of the delay that replaces an outage, if a session must still wait for it.
    pub(super) fn control_delay_end(&self, session: Option<i64>) -> Option<Instant> {
        let end = self.outage.started? + self.outage.control_delay?;
        let name = session.and_then(|session| self.name(session));
        let is_exempt = name.is_some_and(|name| self.exempt.contains(&name));
        if is_exempt || Instant::now() >= end { None } else { Some(end) }
    }

    /// Returns whether `target` is known not to be the session at this index of `opened`.
    pub(super) fn is_misplaced(&self, target: &SessionSelector, place: usize) -> bool {
        let placed = self.opened.get(place);
        match self.resolve(target) {
            SessionSelector::Id(id) => placed != Some(&id),
            _ => placed.is_some_and(|id| self.name(*id).is_some()),
        }
    }

    /// Replaces a known name by its session id.
    pub fn resolve(&self, selector: &SessionSelector) -> SessionSelector {
        match selector {
            SessionSelector::Name(name) => self.ids.get(name.0).copied().map(SessionSelector::Id),
            SessionSelector::Id(_) | SessionSelector::Owner(_) => None,
        }
        .unwrap_or_else(|| selector.clone())
    }

    /// Returns the session whose requests go first: that of the next or the last delay. It runs
    /// ahead up to its delay, so that the others have as much as possible left to do.
    pub(super) fn preferred(&self) -> Option<SessionName> {
        self.last_delayed.or_else(|| delayed_session(self.pending().next()?))
    }

    /// Handles a request that is about to be executed. Returns the messages that it races with.
    pub(super) fn overtake(
        &mut self,
        id: RequestId,
        session: i64,
        request: &RequestSummary,
    ) -> Vec<String> {
        let sender = (session, self.assign_name(session));
        self.activity.on_request(session, request);
        self.holds.retain(Hold::is_active);
        self.holds.iter_mut().filter_map(|hold| hold.on_request(id, sender, request)).collect()
    }

    pub(super) fn on_session_timeout(&mut self, timeout: Duration) {
        self.longest_session_timeout = self.longest_session_timeout.max(timeout);
    }

    /// Excludes a session from further faults.
    pub(super) fn on_session_end(&mut self, session: i64) {
        if let Some(name) = self.names.get(&session) {
            self.open.remove(name);
        }
    }

    /// Handles a message that a server has reported.
    pub fn on_traffic(&mut self, session: i64, link: Link, traffic: Traffic, at: SystemTime) {
        match traffic {
            Traffic::Opened if self.is_exploring() => self.opened.push(session),
            Traffic::Closed | Traffic::Expired => self.on_session_end(session),
            Traffic::Reply { xid, .. } => {
                self.holds.retain(|hold| hold.awaited != Some((link, xid)));
                if let Some(scheduler) = &self.scheduler {
                    // The scheduler ends only with its run.
                    let _ = scheduler.send(SchedulerEvent::Answered((link, xid)));
                }
            }
            _ => {}
        }
        if let Some(log) = &mut self.log {
            log.insert(at, LogEntry::Traffic { session, link, traffic });
        }
    }

    /// Appends to the traffic log, if there is one.
    pub fn log(&mut self, entry: LogEntry) {
        if let Some(log) = &mut self.log {
            log.push(entry);
        }
    }

    /// Counts a request, or applies its marker. Returns the index of the oldest rule that fires.
    pub fn on_request(&mut self, session: Option<i64>, request: &RequestSummary) -> Option<usize> {
        let sender = match session {
            Some(session) if request.is_on_session() => self.name(session),
            Some(session) => Some(self.assign_name(session)),
            None => None,
        };
        if self.is_exploring() {
            self.containers.on_request(request);
        }

        match request.marker() {
            Some(Marker::Exempt) => self.exempt.extend(sender),
            Some(Marker::FaultsOff) => self.are_faults_off = true,
            Some(Marker::FaultsOn) => self.are_faults_off = false,
            None if !self.are_faults_off => return self.match_rules(session, sender, request),
            Some(Marker::Mark(_)) | None => {}
        }
        None
    }

    /// Returns the name of a session that has just sent a request.
    pub fn assign_name(&mut self, session: i64) -> SessionName {
        let is_exploring = self.is_exploring();
        *self.names.entry(session).or_insert_with(|| {
            let name = SessionName(self.ids.len());
            self.ids.push(session);
            if is_exploring {
                self.open.extend([name]);
            }
            name
        })
    }

    fn match_rules(
        &mut self,
        session: Option<i64>,
        sender: Option<SessionName>,
        request: &RequestSummary,
    ) -> Option<usize> {
        let is_exempt = sender.is_some_and(|name| self.exempt.contains(&name));
        if let (Some(log), Some(sender)) = (&mut self.log, sender) {
            let targets = self.open.iter().rev().filter(|name| !self.exempt.contains(name));
            let targets = targets.take(TARGETS_MAX).copied().collect();
            let request = request.clone();
            log.push(LogEntry::Candidate(Candidate { sender, is_exempt, request, targets }));
        }

        let mut due = None;
        for &index in &self.pending {
            let AddedRule { rule: Rule { trigger, .. }, matches, .. } = &mut self.rules[index];
            let is_sender = match &trigger.session {
                None => !is_exempt,
                Some(SessionSelector::Id(id)) => session == Some(*id),
                Some(SessionSelector::Name(name)) => sender == Some(*name),
                Some(SessionSelector::Owner(_)) => false,
            };
            if is_sender && trigger.pattern.matches(request) {
                *matches = matches.saturating_add(1);
                if due.is_none() && *matches >= trigger.occurrence {
                    due = Some(index);
                }
            }
        }

        let index = self.pending.take(&due?)?;
        let added = &mut self.rules[index];
        let owner = sender.map_or("the".into(), |name| format!("{name}'s"));
        added.hit = Some(format!("{owner} {request}"));
        let rule = added.rule.clone();

        self.injecting.insert(index);
        self.reordering += usize::from(rule.fault.only_reorders());
        if rule.may_end_a_session() {
            self.containers.on_session_loss();
        }
        self.last_delayed = delayed_session(&rule).or(self.last_delayed);
        Some(index)
    }
}

fn delayed_session(Rule { fault, trigger }: &Rule) -> Option<SessionName> {
    match (fault, fault.target().or(trigger.session.as_ref())?) {
        (Fault::Delay(..), SessionSelector::Name(name)) => Some(*name),
        _ => None,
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
            let index = state.on_request(Some(*session), &request);
            index.map(|index| state.rules[index].rule.to_string()).unwrap_or_default()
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
    fn request_on_a_session_gives_it_no_name() {
        let mut state = FaultState::default();
        state.on_request(Some(1), &RequestSummary::parse("auth"));
        state.on_request(Some(2), &RequestSummary::parse("get /a"));
        assert_eq!([state.name(1), state.name(2)], [None, Some(SessionName(0))]);
    }

    #[test]
    fn markers_exempt_a_session_or_a_period() {
        let any = "lose-reply exists /";
        let named = "expire B at A exists /";
        let requests = [(1, "/zablab/exempt"), (1, "/a"), (1, "/a"), (2, "/a")];
        assert_eq!(fired(&[any, named], &requests), ["", named, "", any]);
        let requests = [(1, "/zablab/faults-off"), (2, "/a"), (1, "/zablab/faults-on"), (2, "/a")];
        assert_eq!(fired(&[any], &requests), ["", "", "", any]);
    }
}
