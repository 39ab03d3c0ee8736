//! `zablab-sim replay` for a `.zrec` file: replays real servers and checks the invariants.

use std::fmt::Display;
use std::fs::File;
use std::io::Read;
use std::path::Path;
use std::process::ExitCode;

use serde_json::{Value, json};
use zablab_core::recording::FILE_HEADER;
use zablab_core::types::ServerId;
use zablab_sim::invariants::Violation;
use zablab_sim::recorded::{Entry, FILE_LEN_MAX, Happening, Marker, Replay, Rest, StopReason};
use zablab_sim::{Host, recorded, trace_json};

/// Returns the content of a file, if it begins like a recording of any version.
pub(crate) fn read(path: &Path) -> Option<Vec<u8>> {
    // A pipe cannot be read a second time if it holds something else.
    if !path.metadata().is_ok_and(|metadata| metadata.is_file()) {
        return None;
    }

    let mut file = File::open(path).ok()?.take(FILE_LEN_MAX + 1);
    let mut bytes = vec![0; FILE_HEADER.len() - 1];
    file.read_exact(&mut bytes).ok()?;
    if !FILE_HEADER.starts_with(&bytes) {
        return None;
    }

    file.read_to_end(&mut bytes).ok()?;
    Some(bytes)
}

/// Replays a recording and prints the result.
///
/// # Errors
/// Fails if the file is damaged or of another version, after printing the result for its readable
/// part.
pub(crate) fn main(file: &[u8], as_json: bool, with_trace: bool) -> Result<ExitCode, String> {
    let print = |line: &dyn Display| print_line!("{line}");
    let replay = recorded::replay(file, |event| {
        if with_trace {
            print(&trace_json::encode(event));
        }
    });
    let Replay { timeline, hash, stop, rest, markers, omitted_markers } =
        replay.map_err(|stop| stop.message)?;

    let mut world = timeline.world().clone();
    let steps = world.steps();
    let ms = world.now().as_ms();
    let hash = format!("{:016x}", hash.value());
    let violation = world.finish().first().cloned();
    let is_unreadable = matches!(stop.reason, StopReason::Damaged | StopReason::Version);
    let is_complete = matches!(stop.reason, StopReason::End | StopReason::Full);
    let is_read_to_end = is_complete || stop.reason == StopReason::Outdated;

    if as_json {
        let violation = violation.as_ref().map(violation_json);
        let same = !matches!(stop.reason, StopReason::Diverged | StopReason::Outdated);
        let result = json!({
            "steps": steps, "ms": ms, "same": same, "violation": violation, "hash": hash,
            "stop": stop, "markers": markers, "omitted_markers": omitted_markers, "rest": rest,
        });
        print(&result);
    } else {
        print(&format!("{steps} steps, {ms} ms recorded, trace hash {hash}"));
        for marker in markers.iter() {
            print(&marker_line(marker));
        }
        if omitted_markers > 0 {
            print(&format!("{omitted_markers} more faults and marks in between are not listed"));
        } else if markers.is_empty() {
            print(&"no faults or marks");
        }
        if stop.reason != StopReason::End && !is_unreadable {
            let ms = stop.at_us.as_ms();
            print(&format!("the exact replay ended at {ms} ms: {}", stop.message));
        }
        match &violation {
            Some(violation) => print(violation),
            None if is_complete => print(&"no invariant violations"),
            None => print(&"no invariant violations in these steps"),
        }
        if let Some(rest) = &rest {
            print_rest(rest);
        }
    }

    if is_unreadable {
        Err(stop.message)
    } else {
        Ok(ExitCode::from(u8::from(violation.is_some() || !is_read_to_end)))
    }
}

fn print_rest(Rest { first, omitted, last }: &Rest) {
    print_line!("the rest of the recording, without replies, state or invariants:");
    for entry in first {
        print_line!("{}", entry_line(entry));
    }
    if *omitted > 0 {
        print_line!("{omitted} more entries in between are not listed");
    }
    for entry in last {
        print_line!("{}", entry_line(entry));
    }
}

/// Describes an entry, such as `at 52 ms: server 1 receives the request create /a`.
fn entry_line(Entry { at_us, server, what }: &Entry) -> String {
    let packets = |port: &str, from: Option<ServerId>, bytes: u64| {
        let from = from.map(|sid| format!(" from server {sid}")).unwrap_or_default();
        format!("server {server} receives {bytes} bytes{from} on {port} connection")
    };
    let text = match what {
        Happening::Action { line } => format!("fault {line}"),
        Happening::Started => format!("server {server} starts"),
        Happening::Exited => format!("server {server} exits"),
        Happening::Paused => format!("server {server} is paused"),
        Happening::Resumed => format!("server {server} resumes"),
        Happening::Connect => format!("server {server} receives a connect request"),
        Happening::Request { text } => format!("server {server} receives the request {text}"),
        Happening::Election { from, bytes } => packets("an election", *from, *bytes),
        Happening::Quorum { from, bytes } => packets("a quorum", *from, *bytes),
    };
    format!("at {} ms: {text}", at_us.as_ms())
}

/// Describes a marker, such as `at 52 ms: lose-reply create /lock, client C2, session 0x1f`.
fn marker_line(marker: &Marker) -> String {
    let kind = json!(marker.kind);
    let what = format!("{} {}", kind.as_str().unwrap_or_default(), marker.text);

    let host = marker.host.map(|host| match host {
        Host::Server(sid) => format!(" server {}", sid.0.max(1)),
        Host::Client(_) => format!(
            ", client {}",
            marker.name.clone().unwrap_or_else(|| host.to_string().to_uppercase())
        ),
    });
    let session = marker.session.map(|session| format!(", session {session}"));
    let host = host.unwrap_or_default();
    let session = session.unwrap_or_default();
    format!("at {} ms: {}{host}{session}", marker.at_us.as_ms(), what.trim_end())
}

/// Describes a violation for `replay --json`.
pub(crate) fn violation_json(violation: &Violation) -> Value {
    json!({
        "invariant": violation.invariant.to_string(),
        "step": violation.step,
        "what": violation.to_string(),
    })
}
