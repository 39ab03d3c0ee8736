//! Compares the lab's console with `zablab cli` against a real ensemble.

use std::io::{self, Read, Write};
use std::process::{Command, Stdio};

use zablab_harness::{Ensemble, zablab};
use zablab_sim::frames::Frame;
use zablab_sim::lab::Lab;
use zablab_sim::lab::messages::{Request, Source, StepSelection};
use zablab_sim::simulation::console::ConsoleEntryKind;

/// The commands, one per line. `SERVERS` stands for the connect string.
const COMMANDS: &str = include_str!("console_commands.txt");
/// A command whose output separates the outputs of the others.
const SEPARATOR: &str = "help quit";
const SEPARATOR_OUTPUT: &str = "quit\n    close the session and exit\n";

#[test]
fn console_prints_the_same_as_zablab_cli() {
    let commands: Vec<&str> = COMMANDS.lines().collect();
    assert!(commands.len() >= 100);
    let input: String = commands.iter().map(|line| format!("{line}\n{SEPARATOR}\n")).collect();
    let outputs = |text: String| text.split(SEPARATOR_OUTPUT).map(mask).collect::<Vec<_>>();
    let (real, simulated) = (outputs(real_output(&input)), outputs(simulated_output(&input)));
    for ((command, real), simulated) in commands.iter().zip(&real).zip(&simulated) {
        assert_eq!(simulated, real, "{command}");
    }
    assert_eq!((real.len(), simulated.len()), (commands.len() + 1, commands.len() + 1));
}

/// Returns the standard output and standard error of `zablab cli`, interleaved as on a terminal.
fn real_output(input: &str) -> String {
    let ensemble = Ensemble::configured(
        3,
        "defaults=zookeeper\nextendedTypesEnabled=true\nenforceQuota=true\n",
    );
    let hosts = ensemble.all_hosts();
    let (mut reader, writer) = io::pipe().expect("cannot create a pipe");
    let mut child = Command::new(zablab())
        .args(["cli", "--wait-for-connection", "--server", &hosts])
        .stdin(Stdio::piped())
        .stdout(writer.try_clone().expect("cannot duplicate the pipe"))
        .stderr(writer)
        .spawn()
        .expect("the binary starts");
    let mut stdin = child.stdin.take().expect("stdin is piped");
    stdin.write_all(input.replace("SERVERS", &hosts).as_bytes()).expect("stdin is open");
    drop(stdin);
    let mut output = String::new();
    reader.read_to_string(&mut output).expect("the output is UTF-8");
    child.wait().expect("child process handle");
    output
}

/// Returns the text that the page's console shows, without the prompts and command lines.
fn simulated_output(input: &str) -> String {
    let mut lab = Lab::new();
    let mut ask = |request| lab.handle(request).expect("the request is valid").frames;
    let script = "zablab script 2\ngiven extended-types on\ngiven enforce-quota on\n";
    ask(Request::Open(Source::Script(script.into())));
    ask(Request::Act { line: "start all".into(), at_us: None });
    let mut frames = Vec::new();
    for line in input.replace("SERVERS", "S1,S2,S3").lines() {
        let line = format!("c1: cli \"{}\"", line.replace('\\', "\\\\").replace('"', "\\\""));
        frames.extend(ask(Request::Act { line, at_us: None }));
        while is_busy(&frames) {
            frames.extend(ask(Request::Step(StepSelection::Count(1))));
        }
    }
    let violations: Vec<_> = frames.iter().flat_map(|frame| &frame.broken).collect();
    assert!(violations.is_empty(), "{violations:?}");
    let consoles = frames.into_iter().flat_map(|frame| frame.consoles.unwrap_or_default());
    let entries = consoles.flat_map(|console| console.printed).filter(|entry| match entry.kind {
        ConsoleEntryKind::Command | ConsoleEntryKind::Hint => false,
        // `zablab cli` prints session state changes only at a terminal.
        ConsoleEntryKind::Event => !entry.text.contains("type:None"),
        ConsoleEntryKind::Output | ConsoleEntryKind::Warning | ConsoleEntryKind::Error => true,
    });
    entries.map(|entry| entry.text + "\n").collect()
}

fn is_busy(frames: &[Frame]) -> bool {
    let last = frames.iter().rev().find_map(|frame| frame.consoles.as_ref()?.first());
    last.is_some_and(|console| console.busy)
}

/// Removes times, session ids and addresses, and the epoch of each zxid.
fn mask(output: &str) -> String {
    let counter = |zxid: u64| zxid & u64::from(u32::MAX);
    let mask_line = |line: &str| match line.rsplit_once([' ', '=']) {
        Some((name, hex)) if name.ends_with("Zxid =") => {
            let zxid = u64::from_str_radix(hex.trim_start_matches("0x"), 16).expect("a hex zxid");
            format!("{name} {}", counter(zxid))
        }
        Some((event, zxid)) if event.ends_with("zxid:") && zxid != "-1" => {
            format!("{event} {}", counter(zxid.parse().expect("a decimal zxid")))
        }
        Some((name @ "ephemeralOwner =", id)) if id != "0x0" => name.to_owned(),
        Some((name, _)) if name == "ip:" || name.starts_with("server.") => name.to_owned(),
        _ if line.starts_with("ctime = ") || line.starts_with("mtime = ") => line[..5].to_owned(),
        _ => line.to_owned(),
    };
    output.split('\n').map(mask_line).collect::<Vec<_>>().join("\n")
}
