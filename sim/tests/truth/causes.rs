//! Checks the causes of endings against reruns that share no code with the search: a cause's line
//! is deleted from the script, and the script is run again.

use zablab_sim::why::{self, Verdict};

use super::{bad_seeds, free_play};
use crate::frames::{initial_world, steps_of};

const DEFAULT_RUNS: u64 = 12;

/// Returns the id of a script's ending, from the plain script runner.
fn ending_id(text: &str) -> Option<String> {
    let (mut world, _) = initial_world(text);
    for step in &steps_of(text) {
        world.execute(step);
    }
    why::ending_of(&world).map(|ending| ending.id)
}

fn without_line(text: &str, number: u32) -> String {
    let kept = (1..).zip(text.lines()).filter(|(own, _)| *own != number);
    kept.map(|(_, line)| format!("{line}\n")).collect()
}

#[test]
fn a_script_without_a_needed_cause_lacks_the_harm() {
    let mut checked = 0;
    for seed in bad_seeds(DEFAULT_RUNS) {
        // `advance` keeps the later actions at their times when an earlier one is deleted.
        let text = free_play::bad_script(seed).replace("run for", "advance");
        let explanation = crate::why::explain_text(&text);
        let harm = explanation.ending.map(|ending| ending.id);
        assert_eq!(harm, ending_id(&text), "seed {seed}");
        assert!(
            explanation.caveats.iter().all(|it| it.key != "caveat.unrepeatable"),
            "seed {seed}"
        );

        for suspect in explanation.suspects {
            let is_needed = matches!(suspect.verdict, Verdict::Needed | Verdict::Precondition);
            // All lines of the groups are one cause.
            if is_needed && suspect.phrase.key != "groups" {
                let line = suspect.line.expect("a script has lines");
                assert_ne!(ending_id(&without_line(&text, line)), harm, "seed {seed}, line {line}");
                checked += 1;
            }
        }
    }
    println!("{checked} causes were checked");
    assert!(checked > 0);
}
