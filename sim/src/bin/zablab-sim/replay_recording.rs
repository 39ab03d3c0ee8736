//! `zablab-sim replay` for a `.zrec` file: replays real servers and checks the invariants.

use std::fmt::Display;
use std::fs::File;
use std::io::Read;
use std::path::Path;
use std::process::ExitCode;

use serde_json::{Value, json};
use zablab_core::recording::FILE_HEADER;
use zablab_sim::invariants::Violation;
use zablab_sim::recorded::{FILE_LEN_MAX, Marker, Replay, StopReason};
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
    let Replay { timeline, hash, stop, markers, omitted_markers, .. } =
        replay.map_err(|stop| stop.message)?;

    let mut world = timeline.world().clone();
    let steps = world.steps();
    let ms = world.now().as_ms();
    let hash = format!("{:016x}", hash.value());
    let violation = world.finish().first().cloned();
    let is_unreadable = matches!(stop.reason, StopReason::Damaged | StopReason::Version);
    let is_complete = matches!(stop.reason, StopReason::End | StopReason::Full);

    if as_json {
        let violation = violation.as_ref().map(violation_json);
        let same = !matches!(stop.reason, StopReason::Diverged | StopReason::Outdated);
        let result = json!({
            "steps": steps, "ms": ms, "same": same, "violation": violation, "hash": hash,
            "stop": stop, "markers": markers, "omitted_markers": omitted_markers,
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
            print(&format!("stopped at {} ms: {}", stop.at_us.as_ms(), stop.message));
        }
        match &violation {
            Some(violation) => print(violation),
            None if is_complete => print(&"no invariant violations"),
            None => print(&"no invariant violations in these steps"),
        }
    }

    if is_unreadable {
        Err(stop.message)
    } else {
        Ok(ExitCode::from(u8::from(violation.is_some() || !is_complete)))
    }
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
