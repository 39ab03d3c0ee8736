//! Runs every scenario under `lessons/` to its end. Its expectations and all invariants must hold,
//! and both rewinding and reopening it from a link must reproduce the same state.
//!
//! A scenario with an injected bug (`given bug`) is also run without the bug, and must then violate
//! no invariant. If its expectations depend on the bug, the comment `# Without the bug: FILE` names
//! the variant that is run instead. A script without a bug can violate an invariant only
//! through a fault outside the failure model.
//!
//! `REWRITE=1` regenerates the output blocks of the scripts and each lesson's `run.json`; review
//! the diff. `LESSON=ID` runs only the scripts with that file or directory name.

#[path = "lessons/challenges.rs"]
mod challenges;
#[path = "lessons/fault_budget.rs"]
mod fault_budget;
#[path = "lessons/injected_bugs.rs"]
mod injected_bugs;
#[path = "lessons/script_facts.rs"]
mod script_facts;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use zablab_cli::testing::pinned;
use zablab_core::process::Process;
use zablab_core::trace::Event;
use zablab_core::types::{ServerId, SessionId};
use zablab_core::wire::client::OpCode;
use zablab_sim::formats::zlab;
use zablab_sim::runs::CompletedRun;
use zablab_sim::{EventKind, Host, runs, script};
use zablab_tests::sweep;

/// The system's allocator would take a fifth of the tests' time.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The maximum length of a link that chat and email clients pass on intact.
const LINK_LEN_MAX: usize = 2000;
/// The distance between two backward seeks. Every position is still visited when replaying forward.
const STRIDE: usize = 50;
/// The first line of every lesson's script.
const HEADER: &str = "zablab script 2\n";

/// Returns all scripts and practice templates.
fn script_files() -> Vec<PathBuf> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../lessons");
    let mut found: Vec<PathBuf> =
        entries(&root).iter().flat_map(|part| entries(part)).flat_map(|it| entries(&it)).collect();
    found.retain(|path| path.extension().is_some_and(|extension| extension == "txt"));
    found
}

fn scripts() -> Vec<PathBuf> {
    let mut found = script_files();
    // A practice template has blanks that the web UI fills in, so the web UI's tests run it.
    found.retain(|path| !path.ends_with("practice.txt"));
    found.sort();
    assert!(
        found.iter().any(|path| path.ends_with("course/leader-election/script.txt")),
        "no scripts: {found:?}"
    );
    if let Some(id) = std::env::var_os("LESSON") {
        found.retain(|path| {
            path.file_stem() == Some(&id) || path.parent().is_some_and(|it| it.ends_with(&id))
        });
        assert!(!found.is_empty(), "no script or directory named {id:?}");
    }
    found
}

fn entries(folder: &Path) -> Vec<PathBuf> {
    let Ok(entries) = fs::read_dir(folder) else { return Vec::new() };
    entries.map(|entry| entry.expect("directory is readable").path()).collect()
}

fn play(path: &Path, text: &str, check_output: bool) -> Result<CompletedRun, String> {
    let script = script::parse(text).map_err(|error| error.to_string())?;
    let played = runs::play(&script, check_output).map_err(|error| error.to_string())?;
    if !check_output {
        pinned::check_file(path, &runs::rewrite(text, &script, &played.outputs));
    }
    Ok(played)
}

/// Checks that a run round-trips through a link of acceptable length.
fn check_link_round_trip(text: &str, played: &CompletedRun) -> Result<(), String> {
    let script = script::parse(text).map_err(|error| error.to_string())?;
    let link = zlab::to_link(&runs::record(&script, played)).map_err(|e| e.to_string())?;
    let run = zlab::from_link(&link).map_err(|error| error.to_string())?;
    let opened = runs::open(&run).map_err(|failure| failure.to_string())?;
    let world = |played: &CompletedRun| played.timeline.world().fingerprint();
    if !opened.same || world(&opened.played) != world(played) {
        return Err("the link does not reproduce the run".to_owned());
    }
    let len = link.len();
    if len <= LINK_LEN_MAX { Ok(()) } else { Err(format!("link too long: {len} chars")) }
}

/// Pins a lesson's `run.json`, which holds the run's link and milestones so that
/// the web UI does not have to run the script.
fn check_run_json(path: &Path, played: &CompletedRun) -> Result<(), String> {
    let name = path.file_stem().and_then(|stem| stem.to_str()?.strip_prefix("script"));
    let Some(suffix) = name.filter(|_| path.with_file_name("en.md").exists()) else {
        return Ok(());
    };
    let file = path.with_file_name(format!("run{suffix}.json"));
    // Line numbers and answers are those of the script with its current output.
    let text = fs::read_to_string(path).map_err(|error| error.to_string())?;
    let script = script::parse(&text).map_err(|error| error.to_string())?;
    let link = zlab::to_link(&runs::record(&script, played)).map_err(|e| e.to_string())?;
    let mut prepared = script_facts::script_facts(&script);
    prepared.insert("link".to_owned(), link.into());
    prepared.insert("steps".to_owned(), played.timeline.position().into());
    prepared.insert("milestones".to_owned(), serde_json::json!(played.milestones));
    pinned::check_file(file, &format!("{:#}\n", serde_json::Value::Object(prepared)));
    Ok(())
}

/// Seeks backward in strides, replays forward, and compares the states with their fingerprints.
fn check_rewind(text: &str) -> Result<(), String> {
    let script = script::parse(text).map_err(|error| error.to_string())?;
    let played = runs::play_with_fingerprints(&script, false);
    let mut played = played.map_err(|error| error.to_string())?;
    let last = played.timeline.position();
    let mut check = |position: usize| {
        played.timeline.seek(position);
        let Some(was) = played.fingerprints.get(&position) else { return Ok(()) };
        let is = played.timeline.world().fingerprint();
        (is == *was).then_some(()).ok_or(format!("step {position}: {is:x}, expected {was:x}"))
    };
    for from in (0..=last).step_by(STRIDE).collect::<Vec<_>>().into_iter().rev() {
        for position in from..=(from + STRIDE).min(last) {
            check(position)?;
        }
    }
    Ok(())
}

#[test]
fn every_script_selects_the_revision_of_the_server() {
    for path in script_files() {
        let text = fs::read_to_string(&path).expect("the script can be read");
        assert!(text.starts_with(HEADER), "{}", path.display());
        assert!(!text.contains("given revision"), "{}", path.display());
    }
}

#[test]
fn documented_example_script_passes() {
    let docs = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/reference/scripts.md");
    let docs = fs::read_to_string(docs).expect("the reference is readable");
    let example = docs.split("```text\n").find(|block| block.starts_with(HEADER));
    let example = example.and_then(|block| block.split("```").next()).expect("example script");
    assert_eq!(play(Path::new(""), example, true).map(|_| ()), Ok(()));
}

#[test]
fn every_scenario_passes_as_pinned_and_can_be_rewound_and_shared() {
    let check_output = !pinned::is_rewriting();
    let (mut failures, mut syncs) = (Vec::new(), [0; 3]);
    for (index, path) in scripts().into_iter().enumerate() {
        let text = fs::read_to_string(&path).expect("the script can be read");
        let done = play(&path, &text, check_output).and_then(|played| {
            check_sync_counters(&played, &mut syncs)?;
            check_run_json(&path, &played)?;
            if !sweep::includes_script(&path) {
                return Ok(());
            }
            check_link_round_trip(&text, &played)?;
            if sweep::includes(index) {
                check_rewind(&text)?;
            }
            Ok(())
        });
        if let Err(why) = done {
            failures.push(format!("{}: {why}", path.display()));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
    // A single lesson need not use every synchronization mode.
    assert!(std::env::var_os("LESSON").is_some() || !syncs.contains(&0), "{syncs:?}");
}

/// Returns the script without its bugs and expected violations, or `None` if it has no bug.
fn without_bugs(text: &str) -> Option<String> {
    let prefixes = ["given bug ", "expect-violation "];
    let is_bug = |line: &&str| prefixes.iter().any(|prefix| line.starts_with(prefix));
    let has_bug = text.lines().any(|line| line.starts_with("given bug "));
    let kept = text.lines().filter(|line| !is_bug(line)).collect::<Vec<_>>();
    has_bug.then(|| kept.join("\n") + "\n")
}

/// Returns true if the script names a variant without the bug, which is tested separately.
fn has_correct_variant(path: &Path, text: &str) -> bool {
    let name = text.lines().find_map(|line| line.strip_prefix("# Without the bug: "));
    let variant = name.and_then(|name| fs::read_to_string(path.with_file_name(name)).ok());
    variant.is_some_and(|variant| without_bugs(&variant).is_none())
}

#[test]
fn scenarios_pass_without_injected_bug() {
    let mut failures = Vec::new();
    for path in scripts().into_iter().filter(|path| !challenges::is_challenge(path)) {
        let text = fs::read_to_string(&path).expect("the script can be read");
        let Some(text) = without_bugs(&text).filter(|_| !has_correct_variant(&path, &text)) else {
            continue;
        };
        if let Err(why) = play(&path, &text, true) {
            failures.push(format!("{}: {why}", path.display()));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

/// Counts the DIFF, TRUNC and SNAP synchronizations in each server's trace since its last start.
fn syncs_chosen(played: &CompletedRun) -> BTreeMap<ServerId, [u64; 3]> {
    let mut chosen = BTreeMap::new();
    for event in &played.events {
        let Some(Host::Server(sid)) = event.host else { continue };
        match event.what {
            EventKind::Started { .. } => drop(chosen.insert(sid, [0; 3])),
            EventKind::Core(Event::SyncChosen { mode, .. }) => {
                // With `given established`, a server starts and counts before the trace begins.
                chosen.entry(sid).and_modify(|counts| counts[mode as usize] += 1);
            }
            _ => {}
        }
    }
    chosen
}

/// Checks each server's DIFF, TRUNC and SNAP counters against the trace, and adds them to `totals`.
fn check_sync_counters(played: &CompletedRun, totals: &mut [u64; 3]) -> Result<(), String> {
    for (sid, chosen) in syncs_chosen(played) {
        let node = played.timeline.world().node(sid);
        let Some(process) = node.and_then(|node| node.process()) else { continue };
        let stats = process.view().stats;
        let counted = [stats.syncs_diff, stats.syncs_trunc, stats.syncs_snap];
        if counted != chosen {
            return Err(format!("{sid} counts {counted:?} synchronizations, expected {chosen:?}"));
        }
        *totals = [0, 1, 2].map(|mode| totals[mode] + chosen[mode]);
    }
    Ok(())
}

/// Returns the session of each create that server 1 applied, in order.
fn senders(played: &CompletedRun) -> Vec<SessionId> {
    let creations = played.events.iter().filter_map(|event| match event.what {
        EventKind::Core(Event::Applied { op, session, .. })
            if op == OpCode::Create.to_wire() && event.host == Some(Host::Server(ServerId(1))) =>
        {
            Some(session)
        }
        _ => None,
    });
    creations.collect()
}

/// 200 seeds must produce at least half of the 20 possible interleavings of two clients with three
/// writes each.
#[test]
fn concurrent_writes_interleave_in_many_orders() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../lessons/scenarios/broadcast/concurrent-writes.txt");
    let text = fs::read_to_string(path).expect("the script can be read");
    let seeds = 1..=200;
    let orders: BTreeSet<Vec<bool>> = seeds
        .map(|seed| {
            let text = text.replace("given seed 1\n", &format!("given seed {seed}\n"));
            let script = script::parse(&text).expect("script parses");
            let played = runs::play(&script, true).unwrap_or_else(|error| panic!("{error}"));
            let senders = senders(&played);
            assert_eq!(senders.len(), 6, "seed {seed}");
            let first = senders.iter().min().copied();
            senders.iter().map(|sender| Some(*sender) == first).collect()
        })
        .collect();
    assert!(orders.len() >= 10, "{} orders", orders.len());
}
