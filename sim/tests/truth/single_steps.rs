//! Checks the phrases of "Why?" about single steps, which the lab stores and no script can contain.

use zablab_core::types::ServerId;
use zablab_sim::formats::zlab::{ExactStep, Move, RecordedRun};
use zablab_sim::simulation::ids::Host;
use zablab_sim::why::{self, Explanation, Phrase, Source, SuspectGroup};
use zablab_sim::{runs, script};

use super::phrases::hosts_of;
use crate::support::script_of;

/// `why.rs` tests the last three, with a fuzzer's schedules and with a run of 600 faults.
pub const PHRASES: [&str; 6] =
    ["pick", "picks", "resetOne", "caveat.picks", "caveat.limit", "unknown"];

const START: &str = "zablab script 2; given established; a: connect 3; advance 1s";
const STEPS_BETWEEN: u64 = 20;

fn start() -> RecordedRun {
    let script = script::parse(&script_of(&[START])).expect("valid");
    runs::record(&script, &runs::play(&script, false).expect("runs"))
}

/// Explains the outage that follows these steps, which have no part in it.
fn explain_outage_after(steps: &[ExactStep]) -> Explanation {
    let mut run = start();
    let branch = &mut run.branches[0];
    for step in steps {
        // Steps of the same time would be named as one action.
        branch.moves.extend([Move::Step(*step), Move::Auto(STEPS_BETWEEN)]);
    }
    branch.moves.push(Move::Act(script::parse_action("crash 1,2").expect("valid")));
    branch.moves.push(Move::Auto(STEPS_BETWEEN));
    run.cursor.position = branch.units();
    why::explain(Source::up_to_cursor(&run)).expect("runs")
}

fn irrelevant_phrases(explanation: &Explanation) -> Vec<&Phrase> {
    let irrelevant = explanation.suspects.iter().filter(|it| it.group == SuspectGroup::Minor);
    irrelevant.map(|it| &it.phrase).collect()
}

#[test]
fn a_few_steps_out_of_turn_are_named_one_by_one_and_many_together() {
    for (count, expected) in [(1, &["pick"][..]), (8, &["picks"])] {
        let tick = ExactStep::Tick { host: Host::Server(ServerId(3)) };
        let explanation = explain_outage_after(&vec![tick; count]);
        let keys: Vec<&str> = irrelevant_phrases(&explanation).iter().map(|it| it.key).collect();
        assert_eq!(keys, expected);
    }
}

#[test]
fn a_reset_names_the_ends_of_its_connection() {
    let played = runs::open(&start()).expect("opens").played;
    let links: Vec<_> = played.timeline.world().net().links().collect();
    assert!(!links.is_empty());

    for (link, ends) in links {
        let explanation = explain_outage_after(&[ExactStep::Reset { link }]);
        let [phrase] = irrelevant_phrases(&explanation)[..] else { panic!("{explanation:?}") };
        let named = [hosts_of(phrase, "hosts"), hosts_of(phrase, "others")].concat();
        assert_eq!((phrase.key, named.len()), ("resetOne", 2));
        assert!(named.contains(&ends.opener.host) && named.contains(&ends.acceptor.host));
    }
}
