use super::*;

/// Parses calls such as `B get /a, A set /a`. Session A is exempt, and all are open from the start.
fn history(calls: &str) -> History {
    let mut history = History::default();
    let mut targets = BTreeSet::new();
    for call in calls.split(", ") {
        let (sender, request) = call.split_once(' ').expect("a sender");
        let sender: SessionName = sender.parse().expect("a name");
        let is_exempt = sender.0 == 0;
        let request = RequestSummary::parse(request);
        targets.extend((!is_exempt).then_some(sender));
        let targets = targets.iter().rev().copied().collect();
        history.calls.push(Candidate { sender, is_exempt, request, targets }.into());
        history.opened_at.insert(sender, 0);
    }
    history
}

fn plan(runs: &[&str]) -> (Planner, Plan) {
    let runs: Vec<History> = runs.iter().map(|calls| history(calls)).collect();
    let runs: Vec<&History> = runs.iter().collect();
    let planner = Planner::new(&runs, false, true);
    let plan = planner.first_faults(&runs);
    (planner, plan)
}

/// Returns the rest of each scenario that starts with `prefix`, in the order of the search.
fn listed(plan: &Plan, prefix: &str) -> Vec<String> {
    let mut trials = plan.trials.clone();
    trials.sort_by_key(|trial| trial.rank);
    let rest = |it: &Trial| Some(it.scenario.to_string().strip_prefix(prefix)?.trim().to_owned());
    trials.iter().filter_map(rest).collect()
}

fn trial<'a>(plan: &'a Plan, rule: &str) -> &'a Trial {
    plan.trials.iter().find(|trial| trial.scenario.to_string() == rule).expect(rule)
}

#[test]
fn writes_and_new_kinds_come_first_and_random_names_are_wildcards() {
    let runs = [("/x", 2), ("/y", 3), ("/z", 2)].map(|(root, polls)| {
        format!("B get {root}/n-0000000001, ").repeat(polls) + &format!("B create {root}/lock-")
    });
    let (_, plan) = plan(&runs.each_ref().map(String::as_str));
    let expected = ["B create /*/lock-", "B getData /*/*", "B 2nd getData /*/*"];
    assert_eq!(listed(&plan, "lose-request"), expected);
    assert_eq!(listed(&plan, "lose-reply"), expected[..1]);
}

#[test]
fn exempt_writes_trigger_faults_of_others_unless_these_are_equivalent() {
    let (_, plan) = plan(&["B get /b, A create /a b/q/, A set /c, A set /b, A get /b"]);
    assert_eq!(listed(&plan, "disconnect B at A"), ["create /*/q", "setData /b"]);
    assert_eq!(listed(&plan, "lose-request"), ["B getData /b"]);
}

#[test]
fn conflicting_requests_are_delayed_first() {
    let (_, plan) = plan(&["B get /x, B set /y, B set /a, C get /a"]);
    assert_eq!(listed(&plan, "delay-request"), ["B setData /a", "B setData /y"]);
}

#[test]
fn only_a_read_without_sync_can_be_stale() {
    for (calls, expected) in [
        ("A set /a, B get /a", &["B at A setData /a"][..]),
        ("B get /b, A create /a, B ls /", &["B at A create /a"]),
        ("A create /a, B get /a", &[]),
        ("A set /a, B sync /a, B get /a", &[]),
        ("A set /a, B set /b, B get /a", &[]),
        ("B set /a, B get /a, A get /a", &[]),
    ] {
        assert_eq!(listed(&plan(&[calls]).1, "lag"), expected, "{calls}");
    }
}

#[test]
fn session_gets_a_fault_again_in_an_order_in_which_it_waits() {
    let late = history("B ls /a, A delete /a/b, B stat /a/b");
    let mut waiting = history("B ls /a, B stat /a/b, A delete /a/b");
    waiting.calls[2].notified.insert(SessionName(1));
    let runs = [&late, &late, &waiting, &waiting];
    let plan = Planner::new(&runs, true, true).first_faults(&runs);
    assert_eq!(listed(&plan, "disconnect B at A delete"), ["/a/b"; 2]);
}

#[test]
fn harmless_delay_is_ended_at_each_conflicting_request() {
    let (planner, plan) = plan(&["B set /a, C get /a"]);
    let mut run = history("B set /a, C get /x, C set /a, C set /a, C get /a");
    run.fault_at = 1;
    run.released_at = Some(4);
    let shorter = planner.shorter_delays(trial(&plan, "delay-request B setData /a"), &run);
    let ends = listed(&shorter, "delay-request B setData /a until");
    assert_eq!(ends, ["C setData /a", "C 2nd setData /a"]);
}

#[test]
fn second_fault_follows_a_client_into_its_new_session_once() {
    let (mut planner, plan) = plan(&["B create /a"]);
    let mut run = history("B create /a, C create /a, C get /a");
    run.fault_at = 1;
    let second = planner.second_faults(trial(&plan, "expire B at B create /a"), &run);
    let losses = listed(&second, "expire B at B create /a; lose-request");
    assert_eq!(losses, ["C getData /a", "C create /a"]);
    let again = planner.second_faults(trial(&plan, "isolate B at B create /a"), &run);
    assert_eq!(
        (again.trials.len(), again.equivalent),
        (0, second.trials.len() + second.equivalent)
    );
}

#[test]
fn close_is_lost_and_is_late_for_those_who_read_its_znodes() {
    let (_, observed) = plan(&["C get /x, B closeSession /g/b, C ls /g, A closeSession"]);
    assert_eq!(
        listed(&observed, "lose-request"),
        ["B closeSession", "C getData /x", "C getChildren /g"]
    );
    assert_eq!(listed(&observed, "delay-request"), ["B closeSession"]);
    assert_eq!(listed(&observed, "lag"), ["C at B closeSession"]);

    let (_, last) = plan(&["B closeSession /g/b"]);
    assert_eq!(listed(&last, ""), ["lose-request B closeSession"]);
}

#[test]
fn second_fault_hits_each_step_of_a_reconnection_first() {
    let (mut planner, plan) = plan(&["B get /a"]);
    let mut run = history("B get /a, B reconnect, B auth, B setWatches, B get /a");
    run.fault_at = 1;
    let second = planner.second_faults(trial(&plan, "lose-request B getData /a"), &run);
    let losses = listed(&second, "lose-request B getData /a; lose-request B");
    assert_eq!(losses, ["reconnect", "auth", "setWatches", "2nd getData /a"]);
}
