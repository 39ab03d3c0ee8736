//! Turns the requests of runs without faults into the rules to try, most promising first.

use std::collections::{BTreeSet, HashMap};

use zablab_core::tree::path;

use crate::live::client_faults::log::Candidate;
use crate::live::client_faults::request::RequestSummary;
use crate::live::client_faults::rule::{Fault, Pattern, Rule, Trigger, WILDCARD};
use crate::live::client_faults::session::SessionSelector;

/// Runtime limit (live mode): Requests of a run at which `zablab explore` tries faults. It reports
/// how many later ones it skips.
pub const REQUESTS_MAX: usize = 2000;
/// A longer name becomes a wildcard, and a deeper path is cut, so that a rule fits into an action.
const NAME_BYTES_MAX: usize = 100;
const DEPTH_MAX: usize = 30;
/// The length of the suffix of a sequential znode.
const SEQUENCE_DIGITS: usize = 10;

/// Returns the rules whose request occurs in most of `runs`.
///
/// The first fault of each kind for each operation and path comes before any repetition, and writes
/// come before reads.
pub fn plan(runs: &[Vec<&Candidate>], can_kill_leader: bool) -> Vec<Rule> {
    let stable = runs.iter().map(|run| names_in(run)).reduce(|a, b| &a & &b).unwrap_or_default();
    let mut found: HashMap<Rule, (usize, bool, usize)> = HashMap::new();
    for run in runs {
        for (rule, is_write) in rules_for(run, &stable, can_kill_leader) {
            let position = found.len();
            found.entry(rule).or_insert((position, is_write, 0)).2 += 1;
        }
    }
    let mut rules: Vec<_> = found.into_iter().filter(|(_, it)| 2 * it.2 > runs.len()).collect();
    rules.sort_by_key(|(_, (position, ..))| *position);
    let mut seen = HashMap::new();
    let rank = |(rule, (position, is_write, _)): (Rule, (usize, bool, usize))| {
        let is_on_sender = rule.fault.target() == rule.trigger.session.as_ref();
        let kind =
            (std::mem::discriminant(&rule.fault), is_on_sender, rule.trigger.pattern.clone());
        let repetition = *seen.entry(kind).and_modify(|count| *count += 1).or_insert(0_usize);
        ((repetition, !is_write, position), rule)
    };
    let mut ranked: Vec<_> = rules.into_iter().map(rank).collect();
    ranked.sort_by_key(|(rank, _)| *rank);
    ranked.into_iter().map(|(_, rule)| rule).collect()
}

fn names_in<'a>(run: &[&'a Candidate]) -> BTreeSet<&'a str> {
    run.iter().flat_map(|candidate| candidate.request.path().split('/')).collect()
}

/// Returns the rules for one run, each with whether its request is a write.
fn rules_for(
    run: &[&Candidate],
    stable: &BTreeSet<&str>,
    can_kill_leader: bool,
) -> Vec<(Rule, bool)> {
    let mut rules = Vec::new();
    // The reads of an exempt session are assertions, but its writes are what the others react to.
    let triggers = run.iter().enumerate().filter(|(_, it)| !it.is_exempt || it.request.is_write);
    for (index, Candidate { sender, is_exempt, request, targets }) in triggers.take(REQUESTS_MAX) {
        let pattern = pattern_for(request, stable);
        let is_match = |it: &&&Candidate| it.sender == *sender && pattern.matches(&it.request);
        let occurrence = run[..index].iter().filter(is_match).count() as u32 + 1;
        let trigger =
            Trigger { session: Some(SessionSelector::Name(*sender)), occurrence, pattern };
        let mut faults = Vec::new();
        if !is_exempt {
            faults.extend([Fault::LoseReply, Fault::LoseRequest]);
        }
        for target in targets.iter().rev() {
            let session = || SessionSelector::Name(*target);
            // An isolation comes first, because its outcome depends less on timing.
            faults.extend([Fault::Isolate(session()), Fault::Expire(session())]);
            // For the sender, this is the same as a lost request.
            faults.extend((target != sender).then(|| Fault::Disconnect(session())));
        }
        faults.extend(
            (can_kill_leader && request.is_write && !is_exempt).then_some(Fault::KillLeader),
        );
        let rule = |fault| (Rule { fault, trigger: trigger.clone() }, request.is_write);
        rules.extend(faults.into_iter().map(rule));
    }
    rules
}

/// Returns a pattern that matches the request in every run. A name that is not `stable` is random,
/// and sequence numbers depend on scheduling.
fn pattern_for(request: &RequestSummary, stable: &BTreeSet<&str>) -> Pattern {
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
mod tests {
    use super::*;
    use crate::live::client_faults::request::Operation::{self, Create, GetData};
    use crate::live::client_faults::session::SessionName;

    /// Session A is exempt, and B is the only other session.
    fn candidate(sender: usize, operation: Operation, path: &str) -> Candidate {
        let parts = vec![(operation, path.to_owned())];
        let request = RequestSummary { operation, is_write: operation == Create, parts };
        let targets = vec![SessionName(1)];
        Candidate { sender: SessionName(sender), is_exempt: sender == 0, request, targets }
    }

    fn planned(runs: &[Vec<Candidate>]) -> Vec<String> {
        let runs: Vec<Vec<&Candidate>> = runs.iter().map(|run| run.iter().collect()).collect();
        plan(&runs, true).iter().map(ToString::to_string).collect()
    }

    #[test]
    fn writes_and_new_kinds_come_first_and_random_names_are_wildcards() {
        let run = |(root, polls): (&str, usize)| {
            let mut run = vec![candidate(1, GetData, &format!("{root}/n-0000000001")); polls];
            run.push(candidate(1, Create, &format!("{root}/lock-")));
            run
        };
        let rules = planned(&[("/x", 2), ("/y", 3), ("/z", 2)].map(run));
        let losses: Vec<_> = rules.iter().filter_map(|it| it.strip_prefix("lose-reply ")).collect();
        assert_eq!(losses, ["B create /*/lock-", "B getData /*/*", "B 2nd getData /*/*"]);
        assert_eq!(rules.len(), 5 + 2 * 4, "{rules:?}");
    }

    #[test]
    fn exempt_session_triggers_faults_of_others_with_its_writes() {
        let rules = planned(&[vec![candidate(0, Create, "/a b/q/"), candidate(0, GetData, "/a")]]);
        let expected =
            ["isolate", "expire", "disconnect"].map(|it| format!("{it} B at A create /*/q"));
        assert_eq!(rules, expected);
    }
}
