//! Turns the requests of a run into the scenarios to try next.

mod faults;

use std::collections::{BTreeSet, HashMap, HashSet};
use std::hash::{DefaultHasher, Hash, Hasher};

use zablab_core::tree::path;

use super::history::{Call, History};
use super::scenario::Scenario;
use crate::ensemble::live::client_faults::log::Candidate;
use crate::ensemble::live::client_faults::rule::{Delayed, Fault, Rule, Trigger};
use crate::server::attach::pattern::{Pattern, WILDCARD};
use crate::server::attach::request::{Operation, RequestSummary, SEQUENCE_DIGITS};
use crate::server::attach::session::{SessionName, SessionSelector};
use faults::{Choice, EARLY, FIRST, LAST, LATE, Site};

/// Runtime limit (live mode): Requests of a run at which `zablab explore` tries faults. It reports
/// how many later ones it skips.
pub const REQUESTS_MAX: usize = 2000;
/// A longer name becomes a wildcard, and a deeper path is cut, so that a rule fits into an action.
const NAME_BYTES_MAX: usize = 100;
const DEPTH_MAX: usize = 30;
/// Runtime limit (live mode): Requests after a fault at which `zablab explore` tries a second fault
/// or the end of a delay. It chooses the first ones.
const FOLLOW_UPS_MAX: usize = 16;
/// This many requests after a fault count as recovery, even if they also occur without the fault.
const RETRIES: usize = 4;

/// A scenario to try.
#[derive(Clone, Debug, Default)]
pub struct Trial {
    pub scenario: Scenario,
    /// The last request of the session that the fault hits. Failures are grouped by it.
    pub request: Option<Pattern>,
    /// Trials with a lower rank run first.
    pub rank: usize,
    /// Whether the run differs from the observed one, so that the rule's request may not occur.
    pub is_speculative: bool,
}

/// Some trials, and the number of further faults that are equivalent to one of them.
#[derive(Debug, Default)]
pub struct Plan {
    pub trials: Vec<Trial>,
    pub equivalent: usize,
}

/// Plans with the knowledge of the runs without faults.
pub struct Planner {
    /// The znode names that are not random.
    stable: BTreeSet<String>,
    /// The requests that the code under test sends without faults.
    usual: HashSet<Pattern>,
    /// Whether the order of requests is up to chance, so that scenarios must fix it.
    is_concurrent: bool,
    /// Whether the ensemble works without one of its servers.
    has_spare_server: bool,
    /// The fingerprints of the recoveries that have had second faults planned.
    recoveries: HashSet<u64>,
}

/// Returns whether a call can trigger a fault. The reads of an exempt session are assertions, but
/// its writes are what the others react to.
pub fn is_trigger(call: &Call) -> bool {
    !call.candidate.is_exempt || call.candidate.request.is_write
}

impl Planner {
    /// Creates a planner from all runs without faults.
    pub fn new(runs: &[&History], is_concurrent: bool, has_spare_server: bool) -> Planner {
        let names = |run: &&History| -> BTreeSet<String> {
            let paths = run.calls.iter().map(|call| call.candidate.request.path());
            paths.flat_map(|path| path.split('/')).map(String::from).collect()
        };
        let with_calls = runs.iter().filter(|run| !run.calls.is_empty());
        let stable = with_calls.map(names).reduce(|a, b| &a & &b).unwrap_or_default();
        let calls = runs.iter().flat_map(|run| &run.calls).filter(|it| !it.candidate.is_exempt);
        let usual = calls.map(|call| pattern_for(&call.candidate.request, &stable)).collect();
        Planner { stable, usual, is_concurrent, has_spare_server, recoveries: HashSet::new() }
    }

    /// Plans one fault at each request of `runs`. Concurrent sessions repeat the order of the first
    /// run that has the request. Otherwise, the request must occur in most runs.
    pub fn first_faults(&self, runs: &[&History]) -> Plan {
        let runs_required = if self.is_concurrent { 1 } else { runs.len() / 2 + 1 };
        let mut plan = Plan::default();
        let mut counts = HashMap::new();
        for run in runs {
            let triggers = (0..run.calls.len()).filter(|index| is_trigger(&run.calls[*index]));
            let mut equivalent = 0;
            for index in triggers.take(REQUESTS_MAX) {
                let order = if self.is_concurrent { Some(run.order_through(index)) } else { None };
                let new = self.faults_at(run, index, &Scenario { order, ..Scenario::default() });
                equivalent += new.equivalent;
                for trial in new.trials {
                    // In an earlier run, the target may not have been waiting for this request yet.
                    let is_target = |name: &SessionName| {
                        trial.scenario.has(|it| it.target() == Some(&SessionSelector::Name(*name)))
                    };
                    let hits_waiter =
                        self.is_concurrent && run.calls[index].notified.iter().any(is_target);

                    let count =
                        counts.entry((trial.scenario.rules.clone(), hits_waiter)).or_insert(0);
                    *count += 1;
                    if *count == runs_required {
                        plan.trials.extend(with_head_start(trial));
                    }
                }
            }
            plan.equivalent = plan.equivalent.max(equivalent);
            plan.trials.extend(with_removal(&Trial::default(), run));
        }
        plan
    }

    /// Plans shorter versions of a delay that did no harm. Each ends at a request that overtook the
    /// delayed message, because the other session may have covered its tracks by going on.
    pub fn shorter_delays(&self, trial: &Trial, run: &History) -> Plan {
        let mut plan = Plan::default();
        let Some((Rule { fault: Fault::Delay(message, None), trigger }, earlier)) =
            trial.scenario.rules.split_last()
        else {
            return plan;
        };
        let end = run.released_at.unwrap_or(run.calls.len());
        let Some([held, meanwhile @ ..]) = run.calls.get(run.fault_at.saturating_sub(1)..end)
        else {
            return plan;
        };

        let held = &held.candidate;
        let later = run.calls[end..].iter().map(|call| &call.candidate);
        let later: Vec<_> = later.filter(|it| it.sender == held.sender).take(RETRIES).collect();

        let trials = meanwhile.iter().enumerate().filter_map(|(index, call)| {
            let conflicts = |own: &&Candidate| own.request.conflicts_with(&call.candidate.request);
            let rank = match message {
                _ if call.candidate.sender == held.sender || !is_trigger(call) => return None,
                _ if call.candidate.request.is_on_session() => return None,
                Delayed::Request if conflicts(&held) => FIRST,
                Delayed::Request if later.iter().any(conflicts) => LAST,
                Delayed::Reply if conflicts(&held) => LATE,
                _ => return None,
            };

            let until = Box::new(self.trigger(meanwhile, index));
            let fault = Fault::Delay(message.clone(), Some(until));
            let rules = [earlier, &[Rule { fault, trigger: trigger.clone() }]].concat();
            let scenario = Scenario { rules, ..trial.scenario.clone() };
            Some(Trial { scenario, rank: trial.rank + rank, ..trial.clone() })
        });

        plan.trials.extend(trials.take(FOLLOW_UPS_MAX));
        plan
    }

    /// Plans a second fault at each request of the recovery from a fault that did no harm. A client
    /// whose session has expired appears in `run` under its next name, which the rules then use.
    pub fn second_faults(&mut self, trial: &Trial, run: &History) -> Plan {
        let mut plan = Plan::default();
        let [first] = &trial.scenario.rules[..] else { return plan };
        // Each pair gets its own run with removal.
        if trial.scenario.removes_containers {
            return plan;
        }

        let pattern = |call: &Call| pattern_for(&call.candidate.request, &self.stable);
        let sent: HashSet<Pattern> = run.calls[..run.fault_at].iter().map(pattern).collect();

        let mut fingerprint = DefaultHasher::new();
        let is_executed = matches!(first.fault, Fault::LoseReply | Fault::KillLeader);
        (&first.trigger, is_executed, first.fault.only_reorders()).hash(&mut fingerprint);

        let later = run.calls.iter().enumerate().skip(run.fault_at).filter(|it| is_trigger(it.1));
        let (reconnection, later): (Vec<_>, Vec<_>) =
            later.partition(|(_, call)| is_reconnection(call));
        reconnection.len().hash(&mut fingerprint);
        let recovery = later.into_iter().enumerate().filter_map(|(distance, (index, call))| {
            let pattern = pattern(call);
            let Candidate { sender, is_exempt, targets, .. } = &call.candidate;
            (sender, targets, &pattern, call.is_error).hash(&mut fingerprint);
            let is_new = !is_exempt && !self.usual.contains(&pattern);
            let is_retry = distance < RETRIES || sent.contains(&pattern);
            if is_new {
                Some((index, EARLY))
            } else if is_retry {
                Some((index, LAST))
            } else {
                None
            }
        });

        let reconnection = reconnection.iter().take(RETRIES).map(|(index, _)| (*index, FIRST));
        for (index, rank) in reconnection.chain(recovery.take(FOLLOW_UPS_MAX)) {
            let new = self.faults_at(run, index, &trial.scenario);
            plan.equivalent += new.equivalent;
            let postpone = |it: Trial| Trial { rank: trial.rank + rank + it.rank, ..it };
            plan.trials.extend(new.trials.into_iter().map(postpone));
        }

        // A delay that no request has overtaken changes nothing.
        let is_void = run.released_at == Some(run.fault_at);
        if is_void || !self.recoveries.insert(fingerprint.finish()) {
            plan.equivalent += std::mem::take(&mut plan.trials).len();
        }
        plan
    }

    /// Adds each possible fault at a call to `base`.
    fn faults_at(&self, run: &History, index: usize, base: &Scenario) -> Plan {
        let has_spare_server = self.has_spare_server
            && !base.has(|fault| matches!(fault, Fault::KillLeader | Fault::Lag(_)));
        let site = Site { run, index, is_concurrent: self.is_concurrent, has_spare_server };
        let trigger = self.trigger(&run.calls, index);
        let repetitions = site.repetitions(|it| pattern_for(it, &self.stable) == trigger.pattern);

        let mut plan = Plan::default();
        for Choice { fault, rank } in site.choices() {
            let Some(rank) = rank else {
                plan.equivalent += 1;
                continue;
            };
            if exceeds_deadlines(base, &fault) {
                plan.equivalent += 1;
                continue;
            }

            let is_hit = |it: &&Candidate| {
                fault.target().is_none_or(|target| *target == SessionSelector::Name(it.sender))
            };
            let hit = run.calls[..=index].iter().map(|call| &call.candidate).rfind(is_hit);
            let request = hit.map(|hit| pattern_for(&hit.request, &self.stable));

            let mut scenario = base.clone();
            scenario.rules.push(Rule { fault, trigger: trigger.clone() });
            let rank = rank + repetitions;
            plan.trials.push(Trial { scenario, request, rank, is_speculative: false });
        }
        plan
    }

    fn trigger(&self, calls: &[Call], index: usize) -> Trigger {
        let Candidate { sender, request, .. } = &calls[index].candidate;
        let pattern = pattern_for(request, &self.stable);
        let earlier = calls[..index].iter().map(|call| &call.candidate);
        let matches = earlier.filter(|it| it.sender == *sender && pattern.matches(&it.request));
        let occurrence = matches.count() as u32 + 1;
        Trigger { session: Some(SessionSelector::Name(*sender)), occurrence, pattern }
    }
}

/// Returns whether a call restores a session, its credentials or its watches.
fn is_reconnection(call: &Call) -> bool {
    let operation = call.candidate.request.operation;
    operation.is_on_session() && operation != Operation::CloseSession
}

/// Plans a harmless trial again with the removal of empty containers, if that could matter.
pub fn with_removal(trial: &Trial, run: &History) -> Option<Trial> {
    if !run.is_removal_visible || trial.scenario.removes_containers {
        return None;
    }

    // Most other faults add nothing to the removal alone.
    let is_promising = trial.scenario.rules.iter().all(Rule::may_end_a_session);
    let rank = trial.rank + if is_promising { FIRST } else { LAST };
    let scenario = Scenario { removes_containers: true, ..trial.scenario.clone() };
    // The removal may keep the rule's request from occurring.
    Some(Trial { scenario, rank, is_speculative: true, ..trial.clone() })
}

/// Returns whether a run would have an outage and another fault that lasts a session timeout.
/// Together, they take longer than most tests wait for a correct client. The pair with `expire`
/// or `lose-request` in place of one of them stands for it.
fn exceeds_deadlines(base: &Scenario, fault: &Fault) -> bool {
    base.has(|first| {
        matches!(
            (first, fault),
            (Fault::Outage, Fault::Outage | Fault::Isolate(_)) | (Fault::Isolate(_), Fault::Outage)
        )
    })
}

/// Precedes a delay in an observed order by one in which the delayed session runs ahead.
fn with_head_start(trial: Trial) -> Vec<Trial> {
    let is_delay = |it: &Fault| matches!(it, Fault::Delay(Delayed::Request | Delayed::Reply, _));
    if trial.scenario.order.is_none() || !trial.scenario.has(is_delay) {
        return vec![trial];
    }
    let scenario = Scenario { order: None, ..trial.scenario.clone() };
    let ahead = Trial { scenario, is_speculative: true, ..trial.clone() };
    vec![ahead, Trial { rank: trial.rank + EARLY, ..trial }]
}

/// Returns a pattern that matches the request in every run. A name that is not `stable` is random,
/// and sequence numbers depend on scheduling.
fn pattern_for(request: &RequestSummary, stable: &BTreeSet<String>) -> Pattern {
    let is_kept = |name: &str| {
        let digits = name.bytes().rev().take_while(u8::is_ascii_digit).count();
        stable.contains(name)
            && digits < SEQUENCE_DIGITS
            && name.len() <= NAME_BYTES_MAX
            && !name.contains(char::is_whitespace)
    };
    let names = request.path().split('/').skip(1).take_while(|name| !name.is_empty());
    let names: Vec<&str> =
        names.take(DEPTH_MAX).map(|name| if is_kept(name) { name } else { WILDCARD }).collect();
    let path = Some(format!("/{}", names.join("/"))).filter(|path| path::is_valid(path));
    Pattern { operation: request.operation, path: path.unwrap_or_else(|| "/".into()) }
}

#[cfg(test)]
mod tests;
