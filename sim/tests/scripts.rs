//! Plays the test scripts, and checks their output blocks. The first comment of each script says
//! what it shows.

use zablab_cli::testing::pinned;
use zablab_sim::{runs, script};

use crate::support::{list, play, read, repository, save, script_of, scripts_in, simulator};

/// Regression tests for failures found by fuzzing, and for options that no lesson covers.
/// `defaults.rs` plays those in `defaults/`.
#[test]
fn pinned_regressions() {
    let mut failures = Vec::new();
    for path in [scripts_in("scripts"), scripts_in("scripts/data-size")].concat() {
        let name = path.display();
        // A panic in the simulator does not name the script.
        println!("{name}");
        let text = read(&path);
        let script = script::parse(&text).expect("the script parses");
        match runs::play(&script, !pinned::is_rewriting()) {
            Ok(played) if pinned::is_rewriting() => {
                pinned::check_file(&path, &runs::rewrite(&text, &script, &played.outputs));
            }
            Ok(_) => {}
            Err(error) => failures.push(format!("{name}: {error}")),
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Runs the scripts in a directory of `reports/`. Only `zablab-sim` can word their output.
fn check_reports(directory: &str) {
    let path = format!("sim/tests/reports/{directory}");
    let flags: &[&str] = if pinned::is_rewriting() { &["--rewrite"] } else { &[] };
    let (code, unpinned, errors) = simulator(&[&["run", &path], flags].concat());
    assert_eq!(code, Some(0), "{errors}\nIf that is intended, run this test with REWRITE=1.");
    assert_eq!(unpinned, "", "a report has no output block");
}

/// Defines one test for each directory, so that they run in parallel.
macro_rules! report_tests {
    ($($test:ident: $directory:literal,)*) => {
        const REPORT_DIRECTORIES: &[&str] = &[$($directory),*];
        $(#[test]
        fn $test() {
            check_reports($directory);
        })*
    };
}

report_tests! {
    pinned_causes: "causes",
    pinned_edges: "edges",
    pinned_endings: "endings",
    pinned_fates: "fates",
    pinned_harms: "harms",
    pinned_histories: "histories",
    pinned_moments: "moments",
    pinned_narrations: "narrations",
    pinned_settings: "settings",
    pinned_unmet_needs: "unmet-needs",
}

#[test]
fn every_directory_of_reports_has_a_test() {
    let directories = list(repository("sim/tests/reports"));
    let names = directories.iter().filter_map(|path| path.file_name()?.to_str());
    assert_eq!(names.collect::<Vec<_>>(), REPORT_DIRECTORIES);
}

#[test]
fn a_report_describes_the_run_up_to_its_line_as_its_command_does() {
    let start = script_of(&["zablab script 2; given established; crash 1,2; advance 4s"]);
    let path = save("start.txt", &start);
    for (report, command) in [
        ("narrate", &["run", "--narrate"][..]),
        ("why details harm 1", &["why", "--details", "--harm", "1"]),
        ("vary setting servers", &["vary", "--setting", "servers"]),
    ] {
        let expected = simulator(&[command, &[&path]].concat()).1.replace("\n\n", "\n");
        let whole = save("whole.txt", format!("{start}{report}\nstart all\nadvance 4s\n"));
        assert_eq!(simulator(&["run", &whole]).1, expected, "{report}");
    }
}

#[test]
fn a_stale_report_fails_until_it_is_rewritten() {
    // The second report cites a line that the first block moves.
    let text = "zablab script 2\ngiven established\nnarrate\n----\nstale\n\n\
                crash 1,2\nadvance 4s\nwhy\n----\n";
    let path = save("stale.txt", text);
    let (code, _, errors) = simulator(&["run", &path]);
    assert!(code == Some(1) && errors.contains("line 3: output mismatch"), "{errors}");

    assert_eq!(simulator(&["run", "--rewrite", &path]).0, Some(0));
    assert_eq!(simulator(&["run", &path]).0, Some(0), "{}", read(&path));
}

#[test]
fn an_invalid_report_fails_with_its_line() {
    for (report, cause) in [
        ("why not", "expected the end of the line"),
        ("why harm", "expected a name"),
        ("why harm 2", "there is no harm 2"),
        ("vary", "required arguments"),
        ("vary setting colour", "invalid value 'colour'"),
    ] {
        let path = save("invalid.txt", format!("zablab script 2\nstart all\n{report}\n"));
        let (code, _, errors) = simulator(&["run", &path]);
        assert!(code == Some(1) && errors.contains("line 3") && errors.contains(cause), "{errors}");
    }
}

#[test]
fn a_client_can_have_the_name_of_a_report() {
    play(
        "zablab script 2\ngiven established\nwhy: connect 1\nadvance 1s\n\
          expect state(why) == CONNECTED",
    );
}

#[test]
fn unidentified_learner_is_printed_as_none_and_stored_output_still_matches() {
    let text = "zablab script 2\ngiven established 2,3\nhold 1->3 FOLLOWERINFO\nstart 1\n\
                run until event LearnerRefused learner=none within 25s\n----\n\n";
    let script = script::parse(text).expect("script parses");
    let played = runs::play(&script, false).expect("script runs");
    let text = runs::rewrite(text, &script, &played.outputs);
    assert!(text.contains("S3 LearnerRefused learner=none "), "{text}");
    play(&text.replace("=none", &format!("={}", i64::MIN)));
}
