//! Scripted regression tests for failures found by fuzzing and for options that no lesson covers.

use zablab_sim::{runs, script};

use crate::support::{list, play, read, repository};

/// The first comment of each script says what it shows. `defaults.rs` plays those in `defaults/`.
#[test]
fn every_regression_script_passes() {
    let mut paths = list(repository("sim/tests/scripts"));
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "txt"));
    assert!(paths.len() >= 90, "found only {} scripts", paths.len());

    let mut failures = Vec::new();
    for path in paths {
        let name = path.display();
        // A panic in the simulator does not name the script.
        println!("{name}");
        let script = script::parse(&read(&path)).expect("the script parses");
        if let Err(error) = runs::play(&script, true) {
            failures.push(format!("{name}: {error}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn unidentified_learner_is_printed_as_none_and_stored_output_still_matches() {
    let text = "zablab script 2\ngiven established 2,3\nhold 1->3 FOLLOWERINFO\nstart 1\n\
                run until event LearnerRefused learner=none within 25s\n----\n\n";
    let script = script::parse(text).expect("script parses");
    let text = runs::rewrite(text, &script, &runs::play(&script, false).expect("script runs"));
    assert!(text.contains("S3 LearnerRefused learner=none "), "{text}");
    play(&text.replace("=none", &format!("={}", i64::MIN)));
}
