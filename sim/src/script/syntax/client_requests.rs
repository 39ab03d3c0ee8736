//! Converts between a script's client actions and ZooKeeper requests.

use bytes::Bytes;
use zablab_core::tree::acl_cache::{ALL, world_anyone};
use zablab_core::wire::client::{
    AddWatchMode, AuthRequest, CheckVersionRequest, CreateMode, CreateRequest, DeleteRequest,
    MultiOp, Request, SetAclRequest, SetDataRequest, WatcherType,
};

use super::args::ServerSelector;
use super::client_action::{ClientAction, Data, MultiPart, Read, Write};
use super::reconfig::Reconfig;
use crate::script::{LINE_LEN_MAX, SESSION_TIMEOUT_MS};
use crate::simulation::op::ClientOp;

/// The byte that fills values specified only by their size.
const FILL_BYTE: u8 = b'x';

/// Returns the client operation for an action and its repeat count. Returns `None` for faults and
/// for `connect`, which needs the server set resolved.
pub(crate) fn action_to_op(action: &ClientAction) -> Option<(ClientOp, u32)> {
    Some(match action {
        ClientAction::Connect { .. }
        | ClientAction::Crash
        | ClientAction::Pause
        | ClientAction::Resume => {
            return None;
        }
        ClientAction::Disconnect => (ClientOp::Disconnect, 1),
        ClientAction::MoveTo(sid) => (ClientOp::MoveTo(*sid), 1),
        ClientAction::Close => (ClientOp::Close, 1),
        ClientAction::OnReconnect(added) => (ClientOp::OnReconnect(*added), 1),
        ClientAction::Cli(line) => (ClientOp::Cli(line.clone()), 1),
        ClientAction::Write { write, times } => (ClientOp::Request(request(write)), *times),
        ClientAction::Multi(parts) => {
            let parts = parts.iter().map(part_to_multi_op).collect();
            (ClientOp::Request(Request::Multi(parts)), 1)
        }
        ClientAction::Read { what, path, watch, times } => {
            let path = path.as_str().into();
            let watch = *watch;
            let request = match what {
                Read::Get => Request::GetData { path, watch },
                Read::Exists => Request::Exists { path, watch },
                Read::Children => Request::GetChildren2 { path, watch },
                Read::Acl => Request::GetAcl { path },
            };
            (ClientOp::Request(request), *times)
        }
        ClientAction::Reconfig(reconfig) => (ClientOp::Request(reconfig.request()), 1),
        ClientAction::Sync(path) => {
            (ClientOp::Request(Request::Sync { path: path.as_str().into() }), 1)
        }
        ClientAction::Auth { scheme, secret } => {
            let auth = Some(Bytes::copy_from_slice(secret.as_bytes()));
            let request = AuthRequest { scheme: scheme.clone(), auth };
            (ClientOp::Request(Request::Auth(request)), 1)
        }
        ClientAction::SetAcl { path, acl, version } => {
            let path = path.as_str().into();
            let version = version.unwrap_or(-1);
            let request = SetAclRequest { path, acl: acl.clone(), version };
            (ClientOp::Request(Request::SetAcl(request)), 1)
        }
        ClientAction::AddWatch { path, recursive } => {
            let mode = if *recursive {
                AddWatchMode::PersistentRecursive
            } else {
                AddWatchMode::Persistent
            };
            let path = path.as_str().into();
            let mode = mode.to_wire();
            (ClientOp::Request(Request::AddWatch { path, mode }), 1)
        }
        ClientAction::Recipe(ask) => (ClientOp::Recipe(ask.clone()), 1),
        ClientAction::RemoveWatches(path) => {
            let path = path.as_str().into();
            let kind = WatcherType::Any.to_wire();
            (ClientOp::Request(Request::RemoveWatches { path, kind }), 1)
        }
    })
}

fn request(write: &Write) -> Request {
    multi_op(write).into()
}

fn part_to_multi_op(part: &MultiPart) -> MultiOp {
    match part {
        MultiPart::Write(write) => multi_op(write),
        MultiPart::Check(path, version) => {
            let path = path.as_str().into();
            MultiOp::Check(CheckVersionRequest { path, version: *version })
        }
    }
}

fn multi_op(write: &Write) -> MultiOp {
    let bytes = |data: &Data| match data {
        Data::Text(text) => Some(Bytes::copy_from_slice(text.as_bytes())),
        Data::Size(size) => Some(vec![FILL_BYTE; *size as usize].into()),
    };
    match write {
        Write::Create { path, data, ephemeral, sequential, acl } => {
            let mode = match (ephemeral, sequential) {
                (false, false) => CreateMode::Persistent,
                (true, false) => CreateMode::Ephemeral,
                (false, true) => CreateMode::PersistentSequential,
                (true, true) => CreateMode::EphemeralSequential,
            };
            MultiOp::Create(CreateRequest {
                path: path.as_str().into(),
                data: bytes(data),
                acl: acl.clone().unwrap_or_else(|| vec![world_anyone(ALL)]),
                flags: mode.to_wire(),
            })
        }
        Write::Set { path, data, version } => MultiOp::SetData(SetDataRequest {
            path: path.as_str().into(),
            data: bytes(data),
            version: version.unwrap_or(-1),
        }),
        Write::Delete { path, version } => MultiOp::Delete(DeleteRequest {
            path: path.as_str().into(),
            version: version.unwrap_or(-1),
        }),
    }
}

/// Returns the action that produces this client operation, if there is one.
pub(super) fn op_to_action(op: &ClientOp) -> Option<ClientAction> {
    Some(match op {
        ClientOp::Connect { servers, timeout_ms, read_only } => {
            let to = ServerSelector::List(servers.iter().map(|sid| (*sid, *sid)).collect());
            let is_default = *timeout_ms == SESSION_TIMEOUT_MS;
            let timeout_us = if is_default { None } else { Some(u64::from(*timeout_ms) * 1000) };
            ClientAction::Connect { to, timeout_us, read_only: *read_only }
        }
        ClientOp::Disconnect => ClientAction::Disconnect,
        ClientOp::MoveTo(sid) => ClientAction::MoveTo(*sid),
        ClientOp::Close => ClientAction::Close,
        ClientOp::OnReconnect(added) => ClientAction::OnReconnect(*added),
        ClientOp::Cli(line) => ClientAction::Cli(line.clone()),
        ClientOp::Request(request) => request_to_action(request)?,
        ClientOp::Recipe(ask) => ClientAction::Recipe(ask.clone()),
    })
}

fn request_to_action(request: &Request) -> Option<ClientAction> {
    let read = |what, path: &str, watch| ClientAction::Read {
        what,
        path: path.to_owned(),
        watch,
        times: 1,
    };
    let write = |op: MultiOp| match multi_op_to_part(&op) {
        Some(MultiPart::Write(write)) => Some(ClientAction::Write { write, times: 1 }),
        Some(MultiPart::Check(..)) | None => None,
    };

    match request {
        Request::GetAcl { path } => Some(read(Read::Acl, path, false)),
        Request::SetAcl(set) => Some(ClientAction::SetAcl {
            path: set.path.to_string(),
            acl: set.acl.clone(),
            version: expected_version(set.version),
        }),
        Request::Auth(auth) => Some(ClientAction::Auth {
            scheme: auth.scheme.clone(),
            secret: String::from_utf8_lossy(auth.auth.as_deref().unwrap_or_default()).into_owned(),
        }),
        Request::AddWatch { path, mode } => Some(ClientAction::AddWatch {
            path: path.to_string(),
            recursive: *mode == AddWatchMode::PersistentRecursive.to_wire(),
        }),
        Request::RemoveWatches { path, kind } if *kind == WatcherType::Any.to_wire() => {
            Some(ClientAction::RemoveWatches(path.to_string()))
        }
        Request::Create(create) => write(MultiOp::Create(create.clone())),
        Request::Delete(delete) => write(MultiOp::Delete(delete.clone())),
        Request::SetData(set) => write(MultiOp::SetData(set.clone())),
        Request::Multi(ops) => {
            ops.iter().map(multi_op_to_part).collect::<Option<_>>().map(ClientAction::Multi)
        }
        Request::GetData { path, watch } => Some(read(Read::Get, path, *watch)),
        Request::Exists { path, watch } => Some(read(Read::Exists, path, *watch)),
        Request::GetChildren2 { path, watch } => Some(read(Read::Children, path, *watch)),
        Request::Sync { path } => Some(ClientAction::Sync(path.to_string())),
        Request::Reconfig(reconfig) => Reconfig::from_request(reconfig).map(ClientAction::Reconfig),
        // Scripts have no syntax for these requests.
        Request::CreateSession { .. }
        | Request::CloseSession
        | Request::Create2(_)
        | Request::Check(_)
        | Request::CreateContainer(_)
        | Request::CreateTtl(_)
        | Request::DeleteContainer { .. }
        | Request::MultiRead(_)
        | Request::GetEphemerals { .. }
        | Request::GetAllChildrenNumber { .. }
        | Request::WhoAmI
        | Request::GetChildren { .. }
        | Request::Ping
        | Request::CheckWatches { .. }
        | Request::RemoveWatches { .. }
        | Request::SetWatches(_)
        | Request::SetWatches2(_) => None,
    }
}

fn multi_op_to_part(op: &MultiOp) -> Option<MultiPart> {
    let text = |data: &Option<Bytes>| {
        let data = data.as_deref().unwrap_or_default();
        let is_long = data.len() > LINE_LEN_MAX && data.iter().all(|byte| *byte == FILL_BYTE);
        match u32::try_from(data.len()) {
            Ok(size) if is_long => Data::Size(size),
            _ => Data::Text(String::from_utf8_lossy(data).into_owned()),
        }
    };

    Some(match op {
        MultiOp::Create(create) => {
            let mode = CreateMode::from_wire(create.flags)?;
            MultiPart::Write(Write::Create {
                path: create.path.to_string(),
                data: text(&create.data),
                ephemeral: mode.is_ephemeral(),
                sequential: mode.is_sequential(),
                acl: if create.acl == [world_anyone(ALL)] {
                    None
                } else {
                    Some(create.acl.clone())
                },
            })
        }
        MultiOp::SetData(set) => MultiPart::Write(Write::Set {
            path: set.path.to_string(),
            data: text(&set.data),
            version: expected_version(set.version),
        }),
        MultiOp::Delete(delete) => MultiPart::Write(Write::Delete {
            path: delete.path.to_string(),
            version: expected_version(delete.version),
        }),
        MultiOp::Check(check) => MultiPart::Check(check.path.to_string(), check.version),
        MultiOp::Create2(_) | MultiOp::CreateContainer(_) | MultiOp::CreateTtl(_) => return None,
    })
}

/// Returns the version that a request requires, or `None` for -1, which matches any version.
fn expected_version(version: i32) -> Option<i32> {
    if version == -1 { None } else { Some(version) }
}
