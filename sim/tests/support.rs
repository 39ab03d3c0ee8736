//! Helpers that the tests share.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Value, json};
use zablab_cli::testing::pinned;
use zablab_sim::frames::Frame;
use zablab_sim::lab::Lab;
use zablab_sim::lab::messages::{Done, ExportFormat, FramesRequest, Payload, Request, Source};
use zablab_sim::runs::{self, CompletedRun};
use zablab_sim::script::{self, Failure};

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

/// Returns the scripts in a directory of `sim/tests`.
pub fn scripts_in(directory: &str) -> Vec<PathBuf> {
    let mut paths = list(repository("sim/tests").join(directory));
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "txt"));
    assert!(!paths.is_empty(), "{directory} has no scripts");
    paths
}

/// Returns a script with the lines that semicolons separate. The header can be in any part, so
/// that settings can precede a shared beginning.
pub fn script_of(parts: &[&str]) -> String {
    let mut lines: Vec<&str> = parts.iter().flat_map(|part| part.split("; ")).collect();
    lines.sort_by_key(|line| !line.starts_with("zablab script"));
    lines.iter().map(|line| format!("{line}\n")).collect()
}

/// Writes a temporary file, and returns its path. Each test has a directory of its own.
pub fn save(name: &str, content: impl AsRef<[u8]>) -> String {
    let test = std::thread::current().name().unwrap_or_default().replace("::", "-");
    let directory = format!("{}/{test}", env!("CARGO_TARGET_TMPDIR"));
    fs::create_dir_all(&directory).expect("the directory is created");

    let path = format!("{directory}/{name}");
    fs::write(&path, content).expect("the file is written");
    path
}

/// Returns the command that runs `zablab-sim` in the repository's root.
pub fn simulator_command(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_zablab-sim"));
    command.current_dir(repository(".")).args(arguments);
    command
}

/// Runs a command, and returns the exit code, standard output and standard error.
pub fn finish(command: &mut Command) -> (Option<i32>, String, String) {
    let output = command.output().expect("the simulator starts");
    let text = |bytes| String::from_utf8(bytes).expect("the output is UTF-8");
    (output.status.code(), text(output.stdout), text(output.stderr))
}

/// Runs `zablab-sim`, and returns the exit code, standard output and standard error.
pub fn simulator(arguments: &[&str]) -> (Option<i32>, String, String) {
    finish(&mut simulator_command(arguments))
}

/// Pins an output that no script can hold, as a section of `outputs.txt`.
#[track_caller]
pub fn pin(heading: &str, output: &str) {
    let section = format!("{}\n", output.trim_end());
    pinned::check_section(repository("sim/tests/outputs.txt"), heading, &section);
}

/// Returns the English messages of one file, by their keys.
pub fn messages(name: &str) -> BTreeMap<String, Value> {
    let text = read(repository(&format!("messages/en/{name}.json")));
    serde_json::from_str(&text).expect("the messages are a JSON object")
}

/// Plays a script, which must meet its expectations and match its output blocks.
pub fn play(text: &str) -> CompletedRun {
    let script = script::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    runs::play(&script, true).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// Plays a script that may violate invariants. Its other lines must succeed.
pub fn play_any(text: &str) -> CompletedRun {
    let script = script::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let run = runs::play_leniently(&script).unwrap_or_else(|error| panic!("{error}\n{text}"));
    for (line, failure) in &run.failures {
        assert!(matches!(failure, Failure::Broken(_)), "line {line}: {failure}\n{text}");
    }
    run.played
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
