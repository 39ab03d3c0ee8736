//! Converts a client's calls to the operations of a register.

use bytes::Bytes;
use zablab_core::types::MonoTime;
use zablab_core::wire::client::{CreateMode, ErrorCode, MultiOp, MultiResult, Request, Response};
use zablab_sim::simulation::client::Call;

use super::register::{
    Change, Contents, Operation, Precondition, Session, TimedOperation, WriteResult,
};

/// The prefix of every register's path.
pub(super) const REGISTER_PREFIX: &str = "/register-";
/// The suffix of a register's second znode.
pub(super) const TWIN_SUFFIX: &str = "-twin";
/// The version that matches any version in a request.
pub(super) const ANY_VERSION: i32 = -1;

/// Returns the path of the register that a call reads or writes.
pub(super) fn register_of(call: &Call) -> Option<&str> {
    let path: &str = match &call.request {
        Request::Create(_) | Request::SetData(_) | Request::Delete(_) | Request::GetData { .. } => {
            call.request.path()?
        }
        Request::Multi(parts) => match parts.last()? {
            MultiOp::Create(create) => &create.path,
            MultiOp::SetData(set) => &set.path,
            MultiOp::Delete(delete) => &delete.path,
            _ => return None,
        },
        _ => return None,
    };
    let register = path.strip_suffix(TWIN_SUFFIX).unwrap_or(path);
    if register.starts_with(REGISTER_PREFIX) { Some(register) } else { None }
}

pub(super) fn response(call: &Call) -> Option<&Response> {
    call.returned.as_ref()?.1.result.as_ref().ok()
}

/// Returns the version of the register that a call's reply shows.
pub(super) fn observed_version(call: &Call) -> Option<i32> {
    if let Some(Response::Data { stat, .. }) = response(call) {
        return Some(stat.version);
    }
    match write_result(call) {
        WriteResult::Applied { version } => Some(version),
        _ => None,
    }
}

/// Converts a call. `synced` is the time of the session's last successful `sync`, which is when a
/// read begins. Returns `None` for a read that has no guarantee or no result.
pub(super) fn to_operation(
    client: usize,
    call: &Call,
    synced: Option<MonoTime>,
) -> Option<TimedOperation> {
    let called = call.called;
    let returned = call.returned.as_ref().map(|(at, _)| *at);
    if let Request::GetData { .. } = call.request {
        let operation = to_read(call)?;
        return Some(TimedOperation { client, called, began: synced?, returned, operation });
    }

    let session = Session { client, number: call.session };
    let (precondition, change, value) = describe_write(&call.request, session)?;
    let result = write_result(call);
    let returned = if result == WriteResult::Unknown { None } else { returned };
    let operation = Operation::Write { precondition, change, value, result };
    Some(TimedOperation { client, called, began: called, returned, operation })
}

fn to_read(call: &Call) -> Option<Operation> {
    if call.read_only {
        return None;
    }
    match response(call) {
        Some(Response::Data { data, stat }) => Some(Operation::Read(Some(Contents {
            version: stat.version,
            value: data.clone().unwrap_or_default(),
            is_ephemeral: stat.ephemeral_owner.0 != 0,
        }))),
        _ if has_error(call, &[ErrorCode::NoNode]) => Some(Operation::Read(None)),
        _ => None,
    }
}

/// Returns the precondition, the change and the value of a write by `session`.
fn describe_write(request: &Request, session: Session) -> Option<(Precondition, Change, Bytes)> {
    let expecting = |version| match version {
        ANY_VERSION => Precondition::Exists,
        version => Precondition::Version(version),
    };
    match request {
        Request::Create(create) => {
            let is_ephemeral = CreateMode::from_wire(create.flags)?.is_ephemeral();
            let owner = if is_ephemeral { Some(session) } else { None };
            let value = create.data.clone().unwrap_or_default();
            Some((Precondition::Absent, Change::Create { owner }, value))
        }
        Request::SetData(set) => {
            Some((expecting(set.version), Change::Set, set.data.clone().unwrap_or_default()))
        }
        Request::Delete(delete) => Some((expecting(delete.version), Change::Delete, Bytes::new())),
        // The parts make the same change, and the last one has the condition.
        Request::Multi(parts) => describe_write(&parts.last()?.clone().into(), session),
        _ => None,
    }
}

fn write_result(call: &Call) -> WriteResult {
    if has_error(call, &[ErrorCode::NoNode]) {
        return WriteResult::NoNode;
    }
    if has_error(call, &[ErrorCode::NodeExists, ErrorCode::BadVersion]) {
        return WriteResult::Conflict;
    }
    match response(call) {
        Some(Response::Create { .. }) => WriteResult::Applied { version: 0 },
        Some(Response::Stat(stat)) => WriteResult::Applied { version: stat.version },
        Some(Response::Empty) => WriteResult::Deleted,
        Some(Response::Multi(parts)) => {
            let mut results = parts.iter().map(part_result);
            let first = results.next().unwrap_or(WriteResult::Torn);
            if results.all(|other| other == first) { first } else { WriteResult::Torn }
        }
        _ => WriteResult::Unknown,
    }
}

fn part_result(part: &MultiResult) -> WriteResult {
    match part {
        MultiResult::Create { .. } => WriteResult::Applied { version: 0 },
        MultiResult::SetData { stat } => WriteResult::Applied { version: stat.version },
        MultiResult::Delete => WriteResult::Deleted,
        _ => WriteResult::Unknown,
    }
}

fn has_error(call: &Call, errors: &[ErrorCode]) -> bool {
    let code = call.returned.as_ref().map(|(_, outcome)| outcome.code());
    errors.iter().any(|error| Some(error.to_wire()) == code)
}
