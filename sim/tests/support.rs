//! Helpers that the tests share.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Value, json};
use zablab_sim::frames::Frame;
use zablab_sim::lab::Lab;
use zablab_sim::lab::messages::{Done, ExportFormat, FramesRequest, Payload, Request, Source};
use zablab_sim::runs::{self, CompletedRun};
use zablab_sim::script;

pub fn repository(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path)
}

pub fn read(path: impl AsRef<Path>) -> String {
    let path = path.as_ref();
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Returns the files and subdirectories of a directory, sorted by name.
pub fn list(directory: impl AsRef<Path>) -> Vec<PathBuf> {
    let entries = fs::read_dir(directory).expect("the directory exists");
    let mut paths: Vec<PathBuf> = entries.map(|it| it.expect("a readable entry").path()).collect();
    paths.sort();
    paths
}

/// Writes a temporary file, and returns its path.
pub fn save(name: &str, content: impl AsRef<[u8]>) -> String {
    let path = format!("{}/{name}", env!("CARGO_TARGET_TMPDIR"));
    fs::write(&path, content).expect("the file is written");
    path
}

/// Runs `zablab-sim` in the repository's root, and returns the exit code, standard output and
/// standard error.
pub fn simulator(arguments: &[&str]) -> (Option<i32>, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_zablab-sim"));
    command.current_dir(repository(".")).args(arguments);
    let output = command.output().expect("the simulator starts");

    let text = |bytes| String::from_utf8(bytes).expect("the output is UTF-8");
    (output.status.code(), text(output.stdout), text(output.stderr))
}

/// Plays a script, which must meet its expectations and match its output blocks.
pub fn play(text: &str) -> CompletedRun {
    let script = script::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    runs::play(&script, true).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

pub fn open(source: Source) -> (Lab, Done) {
    let mut lab = Lab::new();
    let done = ask(&mut lab, Request::Open(source));
    (lab, done)
}

pub fn ask(lab: &mut Lab, ask: Request) -> Done {
    lab.handle(ask).unwrap_or_else(|problem| panic!("{problem:?}"))
}

pub fn act(lab: &mut Lab, line: &str) -> Done {
    ask(lab, Request::Act { line: line.into(), at_us: None })
}

pub fn seek(lab: &mut Lab, branch: u64, position: u64) -> Done {
    ask(lab, Request::Seek { branch, position, forget: false })
}

pub fn frames(lab: &mut Lab, branch: u64, from: u64, to: u64) -> Vec<Frame> {
    ask(lab, Request::Frames(FramesRequest::new(branch, from, to))).frames
}

pub fn predicate_holds(lab: &mut Lab, predicate: &str) -> bool {
    match ask(lab, Request::Check { predicate: predicate.into() }).more {
        Payload::Value(value) => value,
        more => panic!("{more:?}"),
    }
}

pub fn export(lab: &mut Lab, form: ExportFormat) -> String {
    match ask(lab, Request::Export { r#as: form }).more {
        Payload::Data(data) => data,
        more => panic!("{more:?}"),
    }
}

pub fn respond(lab: &mut Lab, mut request: Value) -> Value {
    request["v"] = json!(1);
    request["id"] = json!(1);
    serde_json::from_str(&lab.respond(&request).encode()).expect("a response is JSON")
}
