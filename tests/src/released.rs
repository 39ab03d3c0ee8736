//! Checks that the runs and scripts saved by released versions (`tests/released`) still open.

use std::fs;
use std::path::PathBuf;

use zablab_sim::formats::zlab;
use zablab_sim::lab::Lab;
use zablab_sim::lab::messages::{Done, Request, Source, View};
use zablab_sim::{runs, script};

/// Returns the directory with the files of the release at `commit`.
fn folder(commit: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("released").join(commit)
}

fn text(file: &str) -> String {
    fs::read_to_string(folder("2f6717f").join(file)).expect("fixture exists")
}

fn open(source: Source) -> Done {
    let done = Lab::new().handle(Request::Open(source));
    done.unwrap_or_else(|problem| panic!("{problem:?}"))
}

/// Formats `view` as in `runs.txt`: the current branch, the position, and each branch's parent and
/// length.
fn shape(view: &View) -> String {
    let branches = view.branches.iter().map(|branch| match branch.parent {
        Some(parent) => format!("{}@{}:{}", parent.branch, parent.at, branch.length),
        None => format!("-:{}", branch.length),
    });
    let branches: Vec<String> = branches.collect();
    format!("{} {} {}", view.branch, view.position, branches.join(","))
}

#[test]
fn links_open_with_all_their_branches() {
    let runs = text("runs.txt");
    assert_eq!(runs.lines().count(), 3);
    for line in runs.lines() {
        let (head, link) = line.rsplit_once(' ').expect("line ends with a link");
        let (name, expected) = head.split_once(' ').expect("line starts with a name");
        let run = zlab::from_link(link).unwrap_or_else(|error| panic!("{name}: {error}"));
        assert_eq!(zlab::from_link(&zlab::to_link(&run).expect("run encodes")), Ok(run), "{name}");
        let done = open(Source::Zlab(link.to_owned()));
        assert_eq!(shape(&done.view), expected, "{name}");
        assert_eq!(done.frames.len() as u64, done.view.position + 1, "{name}");
    }
}

#[test]
fn counterexample_violates_same_invariant() {
    let file = fs::read(folder("2f6717f").join("counterexample.zlab")).expect("fixture exists");
    let run = zlab::decode(&file).expect("run decodes");
    assert_eq!(zlab::encode(&run).expect("run encodes"), file);
    let done = open(Source::Zlab(zlab::to_link(&run).expect("run fits in a link")));
    let broken = done.frames.iter().flat_map(|frame| &frame.broken);
    let broken: Vec<String> = broken.map(|it| it.invariant.to_string()).collect();
    assert_eq!(broken, ["E3"]);
}

#[test]
fn an_exported_script_runs() {
    let script =
        script::parse(&(text("paxos.txt") + "# default revision\n")).expect("script parses");
    runs::play(&script, true).expect("script passes");
}

/// Later fixes would change both runs: one delays a learner's timeout, and one logs a failed login.
#[test]
fn runs_keep_their_trace_hashes() {
    let read = |file| fs::read(folder("3e6f5fc").join(file)).expect("fixture exists");
    let link = String::from_utf8(read("failed-login.txt")).expect("link is text");
    for run in [zlab::decode(&read("slow-learner.zlab")), zlab::from_link(link.trim())] {
        assert!(runs::open(&run.expect("run decodes")).expect("run opens").same);
    }
}
