use std::collections::HashMap;

use zablab_core::prng::Prng;

use super::*;
use crate::ensemble::explore::parse_rule;

const LOSS: &str = "lose-reply B create /a";

fn trial(rule: &str) -> Trial {
    let rules = Vec::from_iter(parse_rule(rule));
    let request = rules.first().map(|rule| rule.trigger.pattern.clone());
    Trial { scenario: Scenario { rules, ..Scenario::default() }, request, ..Trial::default() }
}

/// Simulates a search. `fails` gets a run's rule, or "", and the number of its earlier runs.
fn search(rules: &[&str], mut fails: impl FnMut(&str, usize) -> bool) -> Evidence<()> {
    search_causes(rules, |rule, run| fails(rule, run).then(|| cause(Kind::Failure)))
}

fn cause(kind: Kind) -> Cause {
    Cause::with_message(kind, "wrong".into())
}

fn search_causes(
    rules: &[&str],
    mut outcome: impl FnMut(&str, usize) -> Option<Cause>,
) -> Evidence<()> {
    let mut evidence = Evidence::default();
    let mut counts = HashMap::new();
    let mut run = |trial: &Trial| {
        let rule = trial.scenario.to_string();
        let count = *counts.entry(rule.clone()).and_modify(|it| *it += 1).or_insert(0);
        outcome(&rule, count).map(|cause| (cause, ()))
    };
    for trial in [""; 3].iter().chain(rules).map(|rule| trial(rule)) {
        evidence.add(&trial, run(&trial));
        while let checks @ [_, ..] = &evidence.next_checks(true)[..] {
            for check in checks {
                let failure = run(&check.trial);
                evidence.finish(check, failure.as_ref().map(|it| &it.0));
                evidence.add(&check.trial, failure);
            }
        }
    }
    evidence
}

fn confirmed(evidence: &Evidence<()>) -> Vec<String> {
    let groups = evidence.groups();
    groups.iter().filter(|it| it.is_confirmed).map(|it| it.scenario.to_string()).collect()
}

#[test]
fn chance_is_that_of_fishers_exact_test() {
    // The lady tasting tea.
    let chance = Rate { failed: 3, runs: 4 }.chance_against(Rate { failed: 1, runs: 4 });
    assert!((chance - 17.0 / 70.0).abs() < 1e-12, "{chance}");
}

#[test]
fn intermittent_failure_is_confirmed_but_a_single_one_is_not() {
    for (period, expected) in [(1, true), (2, true), (4, true), (100, false)] {
        let evidence = search(&[LOSS], |rule, run| rule == LOSS && run % period == 0);
        assert_eq!(evidence.groups()[0].is_confirmed, expected, "{period}");
    }
}

#[test]
fn missed_deadline_is_always_reported_but_confirmed_only_if_no_run_recovers() {
    let stuck = Some(Cause { must_always_occur: true, ..cause(Kind::Failure) });
    let early = Some(cause(Kind::Inconclusive));
    for (outcomes, is_confirmed) in [
        ([&stuck, &stuck], true),
        ([&stuck, &early], true),
        ([&early, &stuck], true),
        ([&early, &None], false),
        ([&stuck, &None], false),
        ([&early, &early], false),
    ] {
        let evidence = search_causes(&["outage at B create /a"], |rule, run| {
            outcomes[run % 2].clone().filter(|_| !rule.is_empty())
        });
        let [group] = &evidence.groups()[..] else { panic!("{outcomes:?}") };
        assert_eq!((group.is_confirmed, group.is_inconclusive), (is_confirmed, !is_confirmed));
    }
}

#[test]
fn fault_that_makes_a_rare_failure_certain_is_confirmed() {
    assert_eq!(confirmed(&search(&[LOSS], |rule, run| rule == LOSS || run % 5 == 0)), [LOSS]);
}

#[test]
fn race_that_always_fails_undisturbed_is_confirmed_by_an_order_that_passes() {
    let rules = ["delay-request B getData /a", LOSS, "delay-request C getData /a"];
    assert_eq!(confirmed(&search(&rules, |rule, _| rule != rules[2])), rules[..1]);
    assert!(search(&rules, |_, _| true).groups().is_empty());
}

#[test]
fn random_failures_are_rarely_blamed_on_a_fault() {
    let rules = (0..20).flat_map(|it| [format!("{LOSS}{it}"), format!("delay-reply get /{it}")]);
    let rules: Vec<String> = rules.collect();
    let rules: Vec<&str> = rules.iter().map(String::as_str).collect();
    let is_blamed = |percent: &u64| {
        let mut prng = Prng::new(*percent);
        !confirmed(&search(&rules, |_, _| prng.below(100) < *percent)).is_empty()
    };
    let blamed: Vec<u64> = (1..100).filter(is_blamed).collect();
    assert!(blamed.len() <= 3, "{blamed:?}");
}

#[test]
fn mildest_fault_leads_each_request_and_known_failures_are_not_repeated() {
    let rules =
        ["isolate B at B create /a", LOSS, "expire B at B create /a", "lose-reply B delete /a"];
    let evidence = search(&rules, |rule, _| !rule.is_empty());
    assert_eq!(confirmed(&evidence), [LOSS, rules[3]]);
    assert_eq!(evidence.groups()[0].others.len(), 2);
    assert_eq!(evidence.suspects.iter().map(|it| it.rate.runs).collect::<Vec<_>>(), [4, 2, 1, 2]);
    assert!(evidence.predicts(&trial("lose-reply B 2nd create /a")));
    assert!(!evidence.predicts(&trial("lose-request B create /a")));
}
