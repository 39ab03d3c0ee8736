//! Checks client histories for linearizability, with the Wing-Gong-Lowe checker of `todc-utils`.
//!
//! Clients treat a few znodes as versioned registers. The check uses only what a client sees: its
//! requests, their times, and the data, versions and errors in the replies. It ignores zxids. All
//! writes are checked, and the reads that follow a successful `sync` in their session. Other reads
//! may be stale. A write without a definite result may take effect at any later time, or never.

mod register;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use bytes::Bytes;
use zablab_core::prng::Prng;
use zablab_core::tree::acl_cache::{ALL, world_anyone};
use zablab_core::types::{MonoTime, Path};
use zablab_core::wire::client::{
    CreateMode, CreateRequest, ErrorCode, Request, Response, SetDataRequest,
};
use zablab_sim::client::Call;

use register::{Contents, Operation, Precondition, TimedOperation, WriteResult};

/// The prefix of every register's path.
pub const REGISTER_PREFIX: &str = "/register-";
/// The version that matches any version in a request.
const ANY_VERSION: i32 = -1;

/// The result of a check.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Verdict {
    /// The number of checked writes with a definite result.
    pub writes: usize,
    /// The number of checked writes with an unknown outcome.
    pub unknown_writes: usize,
    /// The number of checked reads.
    pub reads: usize,
    /// The registers whose history is not linearizable, each with a listing of that history.
    pub rejected: Vec<(Path, String)>,
}

/// Returns a client's next request to the register at `path`: a read after `sync`, a create, or a
/// plain or conditional write of `value`. Values must be unique.
pub fn next_request(prng: &mut Prng, history: &[Call], path: Path, value: u64) -> Request {
    if let Some(Request::Sync { path }) = history.last().map(|call| &call.request) {
        return Request::GetData { path: path.clone(), watch: false };
    }
    let data = Some(Bytes::from(value.to_string()));
    let recent = history.iter().rev().take(16);
    let seen = recent.filter(|call| register_of(call) == Some(&path)).find_map(observed_version);
    match (prng.below(3), seen) {
        (0, _) => Request::Sync { path },
        (1, None) => {
            let flags = CreateMode::Persistent.to_wire();
            Request::Create(CreateRequest { path, data, acl: vec![world_anyone(ALL)], flags })
        }
        (1, Some(version)) => Request::SetData(SetDataRequest { path, data, version }),
        _ => Request::SetData(SetDataRequest { path, data, version: ANY_VERSION }),
    }
}

/// Checks the histories of all clients, which must share one clock. Linearizability is a local
/// property, so each register is checked by itself.
pub fn check<'a>(histories: impl IntoIterator<Item = &'a [Call]>) -> Verdict {
    let mut registers: BTreeMap<&Path, Vec<TimedOperation>> = BTreeMap::new();
    for history in histories {
        let mut last_sync: Option<&Call> = None;
        for call in history {
            if matches!(response(call), Some(Response::Sync { .. })) {
                last_sync = Some(call);
            }
            let synced = last_sync.filter(|sync| sync.session == call.session);
            if let Some(path) = register_of(call) {
                let operation = to_operation(call, synced.map(|sync| sync.called));
                registers.entry(path).or_default().extend(operation);
            }
        }
    }
    let mut verdict = Verdict::default();
    for (path, operations) in registers {
        for timed in &operations {
            match timed.operation {
                Operation::Write { result: WriteResult::Unknown, .. } => {
                    verdict.unknown_writes += 1
                }
                Operation::Write { .. } => verdict.writes += 1,
                Operation::Read(_) => verdict.reads += 1,
            }
        }
        if !register::is_linearizable(&operations) {
            let lines = operations.iter().map(|operation| format!("{operation:?}\n"));
            verdict.rejected.push((path.clone(), lines.collect()));
        }
    }
    verdict
}

fn register_of(call: &Call) -> Option<&Path> {
    let path = match &call.request {
        Request::Create(CreateRequest { path, .. })
        | Request::SetData(SetDataRequest { path, .. })
        | Request::GetData { path, .. } => path,
        _ => return None,
    };
    path.starts_with(REGISTER_PREFIX).then_some(path)
}

fn response(call: &Call) -> Option<&Response> {
    call.returned.as_ref()?.1.result.as_ref().ok()
}

fn has_error(call: &Call, errors: &[ErrorCode]) -> bool {
    let code = call.returned.as_ref().map(|(_, outcome)| outcome.code());
    errors.iter().any(|error| Some(error.to_wire()) == code)
}

fn observed_version(call: &Call) -> Option<i32> {
    match response(call)? {
        Response::Create { .. } => Some(0),
        Response::Stat(stat) | Response::Data { stat, .. } => Some(stat.version),
        _ => None,
    }
}

/// Converts a call. `synced` is the time of the session's last successful `sync`, which is when a
/// read begins. Returns `None` for a read that has no guarantee or no result.
fn to_operation(call: &Call, synced: Option<MonoTime>) -> Option<TimedOperation> {
    let returned = call.returned.as_ref().map(|(at, _)| *at);
    let (precondition, data) = match &call.request {
        Request::Create(create) => (Precondition::Absent, &create.data),
        Request::SetData(set) if set.version == ANY_VERSION => (Precondition::Exists, &set.data),
        Request::SetData(set) => (Precondition::Version(set.version), &set.data),
        _ => {
            let contents = match response(call) {
                Some(Response::Data { data, stat }) => Some(Contents {
                    version: stat.version,
                    value: data.clone().unwrap_or_default(),
                }),
                _ if has_error(call, &[ErrorCode::NoNode]) => None,
                _ => return None,
            };
            let called = synced.filter(|_| !call.read_only)?;
            return Some(TimedOperation { called, returned, operation: Operation::Read(contents) });
        }
    };
    let result = match observed_version(call) {
        Some(version) => WriteResult::Applied { version },
        None if has_error(call, &[ErrorCode::NoNode]) => WriteResult::NoNode,
        None if has_error(call, &[ErrorCode::NodeExists, ErrorCode::BadVersion]) => {
            WriteResult::Conflict
        }
        None => WriteResult::Unknown,
    };
    let returned = returned.filter(|_| result != WriteResult::Unknown);
    let value = data.clone().unwrap_or_default();
    let operation = Operation::Write { precondition, value, result };
    Some(TimedOperation { called: call.called, returned, operation })
}
