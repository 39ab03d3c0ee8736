//! The logs that the editor shortens behave like the whole history.

use std::fmt::Write;

use proptest::prelude::*;
use proptest::sample::select;
use zablab_core::trace::{Event, SyncMode};
use zablab_core::types::ServerId;
use zablab_sim::lab::editor::messages::{Change, Scenario};

use zablab_sim::{EventKind, Host};

use super::{case, edit};
use crate::support::play;

/// The epoch and counter of a last zxid.
type Last = (u32, u32);

fn enter(script: &str, rows: &[Last]) -> Scenario {
    (1..).zip(rows).fold(edit(script, None), |before, (sid, (epoch, counter))| {
        let change = Change::LastZxid { sid: ServerId(sid), text: format!("{epoch}:{counter}") };
        let after = edit(&before.script, Some(change));
        assert_eq!(after.rejected, None);
        after
    })
}

/// Writes every record of the history that the rows are prefixes of.
fn whole_logs(rows: &[Last]) -> String {
    let mut lines = String::new();
    for (sid, last) in (1..).zip(rows) {
        for epoch in 1..=last.0 {
            let ends = rows.iter().filter(|row| row.0 == epoch && *row <= last);
            let end = ends.map(|row| row.1).max().unwrap_or(0);
            for first in (1..=end).step_by(5000) {
                let last = end.min(first + 4999);
                writeln!(lines, "given log {sid}: {epoch}:{first}..{epoch}:{last}").expect("text");
            }
        }
    }
    lines
}

/// Returns the leader, and the modes of all synchronizations.
fn outcome(script: &str, commands: &str) -> (Vec<Host>, Vec<(ServerId, SyncMode)>) {
    let played = play(&format!("{script}{commands}"));
    let (mut leaders, mut modes) = (Vec::new(), Vec::new());
    for event in &played.events {
        if let EventKind::Core(Event::SyncChosen { learner, mode, .. }) = &event.what {
            leaders.extend(event.host);
            modes.push((*learner, *mode));
        }
    }
    leaders.dedup();
    modes.sort_by_key(|(sid, _)| *sid);
    (leaders, modes)
}

const ELECT: &str = "start all\nadvance 1s\n";

#[test]
fn a_server_that_lacks_one_transaction_gets_a_diff() {
    for counter in [1000, 1001, 0x5e1, 0xa3f2c, u32::MAX - 1] {
        let scenario =
            enter("zablab script 2\n", &[(1, counter), (1, counter + 1), (1, counter + 1)]);
        let modes = [1, 2].map(|sid| (ServerId(sid), SyncMode::Diff)).to_vec();
        assert_eq!(
            outcome(&scenario.script, ELECT),
            (vec![Host::Server(ServerId(3))], modes),
            "{counter}"
        );
    }
}

#[test]
fn logs_follow_the_settings_or_say_that_they_cannot() {
    let warnings =
        |it: &Scenario| it.diagnostics.iter().map(|it| case(&it.issue)).collect::<Vec<_>>();
    let first_mode = |scenario: &Scenario| outcome(&scenario.script, "\nadvance 1s").1[0].1;
    let behind =
        enter("zablab script 2\ngiven log-diff 0\nstart all\n", &[(1, 1100), (1, 2200), (1, 2200)]);
    assert_eq!((first_mode(&behind), warnings(&behind)), (SyncMode::Snap, vec![]));
    let larger =
        edit(&behind.script, Some(Change::ZooCfg { text: "snapshotSizeFactor=0.33".into() }));
    assert_eq!((first_mode(&larger), warnings(&larger)), (SyncMode::Diff, vec![]));

    let released = edit(
        "given revision 1\ngiven log all: 1:1505\ngiven log 3: 1:1506\ngiven snapshot all: 1:1505\nstart all",
        None,
    );
    assert_eq!(
        (first_mode(&released), warnings(&released)),
        (SyncMode::Snap, vec!["logs-outdated".into()])
    );
    let fixed = edit(&released.script, released.diagnostics[0].fix.clone());
    assert_eq!((first_mode(&fixed), warnings(&fixed)), (SyncMode::Diff, vec![]));

    let large = |last| enter("zablab script 2\nstart all\n", &[(1, 900_000), (1, last), (1, last)]);
    assert_eq!((first_mode(&large(902_000)), warnings(&large(902_000))), (SyncMode::Diff, vec![]));
    assert_eq!(warnings(&large(990_000)), ["logs-shortened"]);
    // No log file holds this many transactions.
    assert_eq!(warnings(&large(2_000_000)), [""; 0]);
}

/// Returns last zxids whose distances are near the limits of `committedLog` and of the shortening.
fn rows() -> impl Strategy<Value = Vec<Last>> {
    let offset = prop_oneof![0..8u32, 0..150u32, 497..503u32, 998..1003u32, 0..2000u32];
    let row = (select(&[1, 1, 1, 2][..]), offset);
    (select(&[1, 995, 1500][..]), prop::collection::vec(row, 3)).prop_map(|(base, rows)| {
        rows.into_iter()
            .map(|(epoch, offset)| (epoch, offset + if epoch == 1 { base } else { 1 }))
            .collect()
    })
}

proptest! {
    // `PROPTEST_CASES` overrides the number.
    #![proptest_config(ProptestConfig::with_cases(16))]

    #[test]
    fn the_winner_and_the_modes_equal_those_of_the_whole_logs(
        rows in rows(),
        window in select(&[5, 500, 500, 1500][..]),
        percent in select(&[0, 33, 33, 400][..]),
        is_late in any::<bool>(),
    ) {
        let settings = format!(
            "zablab script 2\ngiven commit-log-count {window}\ngiven log-diff {percent}\n"
        );
        let start = if is_late { "start 1,2\nadvance 1s\nstart 3\nadvance 1s\n" } else { ELECT };
        let whole = outcome(&format!("{settings}{}", whole_logs(&rows)), start);
        prop_assert_eq!(outcome(&enter(&format!("{settings}{start}"), &rows).script, ""), whole);
    }
}
