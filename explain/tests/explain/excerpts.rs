//! Each excerpt in `excerpts.txt` has exactly the findings in its `===` line.

use crate::{explain, topics};

#[test]
fn excerpts_have_their_findings() {
    let cases = include_str!("excerpts.txt").split("=== ").filter_map(|it| it.split_once('\n'));
    let results = cases.map(|(expected, text)| (expected, topics(&explain(&[text])).join(", ")));
    assert_eq!(Vec::from_iter(results.filter(|(expected, found)| expected != found)), []);
}

#[test]
fn repetitions_collapse_and_keep_the_longest_delay() {
    let line =
        |ms| format!("WARN fsync-ing the write ahead log in SyncThread:2 took {ms}ms which\n");
    let report = explain(&[(1000..3000).map(line).collect::<String>()]);
    let [finding] = &report.summary.findings[..] else { panic!("{:?}", topics(&report)) };
    assert_eq!((finding.count, &finding.args["ms"]), (2000, &zablab_explain::Arg::Number(2999)));
}

#[test]
fn counts_exclude_copies_and_other_addresses() {
    let counts =
        |text: String| Vec::from_iter(explain(&[text]).summary.findings.iter().map(|it| it.count));
    let failure = "Unable to access datadir, exiting abnormally\n";
    assert_eq!(counts(format!("{failure}ERROR {failure}")), [1]);
    assert_eq!(counts(format!("ERROR {failure}{failure}").repeat(2)), [2]);
    let cause = "java.io.IOException: CRC check failed\n";
    assert_eq!(counts(format!("ERROR Failed\n{cause}Caused by: {cause}")), [1]);
    let refusal = |host| format!("WARN Too many connections from /10.0.0.{host} - max is 9\n");
    assert_eq!(counts([1, 2, 1].map(refusal).concat()), [2, 1]);
}

#[test]
fn a_rare_unrecognized_error_is_cited_after_frequent_ones() {
    let report = explain(&["[myid:1] ERROR Frequent\n".repeat(20) + "[myid:1] FATAL Rare"]);
    assert_eq!(report.summary.findings[0].evidence, [0, 1, 2, 20].into());
}

#[test]
fn spliced_logs_cause_no_panic() {
    let logs =
        ["3.9-isolate-leader", "zablab-isolate-leader"].map(|it| crate::runs::logs(it).concat());
    let sources = [&logs[0], &logs[1], include_str!("excerpts.txt"), "é节\n4294967295ffffffff"];
    let mut state = 1_u64;
    let mut below = |limit: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (state >> 33) as usize % limit
    };
    for _ in 0..3000 {
        let mut text = b"INFO LOOKING\n".to_vec();
        for _ in 0..12 {
            let source = sources[below(sources.len())].as_bytes();
            text.extend(source[below(source.len())..].iter().take(1 << below(12)));
        }
        let report = explain(&[text]);
        assert_eq!((0..).map_while(|it| report.moment(it, None)).count(), report.summary.explained);
    }
}

#[test]
fn evidence_has_the_causes_of_an_exception_without_its_frames() {
    let lines = ["[myid:1] ERROR Failed", "a.BException: c", "Caused by: d.EException"];
    let report = explain(&[lines.join("\n").replace("\nCaused", "\n\tat a.B.c(B.java:1)\nCaused")]);
    assert_eq!(report.explained_row(0).expect("a row").text, lines.join("\n"));
}

#[test]
fn only_the_first_routine_lines_are_recorded() {
    let report = explain(&["INFO Processing ruok command from /10.0.0.9:1\n".repeat(50)]);
    assert_eq!((topics(&report), report.summary.explained), (vec!["harmless.command".into()], 10));
}

#[test]
fn a_goodbye_names_the_address_with_or_without_a_server_id() {
    for id in ["", "sid:2 "] {
        let report = explain(&[format!("WARN ******* GOODBYE {id}/10.0.0.2:41000 ********")]);
        let address = zablab_explain::Arg::Text("10.0.0.2:41000".into());
        assert_eq!(report.summary.findings[0].args["address"], address);
    }
}
