//! Generates the requests with which clients use the registers.
//!
//! A register's number determines its kind. Odd registers are also deleted and made ephemeral, and
//! every second pair of numbers has twin znodes.

use bytes::Bytes;
use zablab_core::prng::Prng;
use zablab_core::tree::acl_cache::{ALL, world_anyone};
use zablab_core::types::Path;
use zablab_core::wire::client::{
    CreateMode, CreateRequest, DeleteRequest, MultiOp, Request, SetDataRequest,
};
use zablab_sim::simulation::client::Call;

use super::calls::{ANY_VERSION, REGISTER_PREFIX, TWIN_SUFFIX, observed_version, register_of};

/// The number of consecutive registers that include one of every kind.
pub const REGISTER_KINDS: u64 = 4;
/// The number of its last calls that a client considers.
const RECENT_CALLS: usize = 16;
/// The number of pending calls at which a client stops writing to deletable registers. Their
/// versions repeat, so the checker's search grows much faster with the unknown outcomes.
const PENDING_CALLS_MAX: usize = 3;

/// A write, apart from its path and version.
#[derive(Clone, Copy)]
enum Write {
    Create(CreateMode),
    Set,
    Delete,
}

/// Returns the path of a register.
pub fn register_path(number: u64) -> Path {
    format!("{REGISTER_PREFIX}{number}").into()
}

/// Returns the path of a register's second znode, if it has one.
pub fn twin_path(number: u64) -> Option<Path> {
    let has_twin = number % REGISTER_KINDS >= 2;
    if has_twin { Some(format!("{REGISTER_PREFIX}{number}{TWIN_SUFFIX}").into()) } else { None }
}

/// Returns a client's next request to a register: a read after `sync`, a create, or a plain or
/// conditional delete or write of `value`. Values must be unique.
pub fn next_request(prng: &mut Prng, history: &[Call], register: u64, value: u64) -> Request {
    if let Some(Request::Sync { path }) = history.last().map(|call| &call.request) {
        return Request::GetData { path: path.clone(), watch: false };
    }

    let recent = || history.iter().rev().take(RECENT_CALLS);
    let is_busy = recent().filter(|call| call.returned.is_none()).count() >= PENDING_CALLS_MAX;
    let is_deletable = !register.is_multiple_of(2);
    let register = if is_deletable && is_busy { register - 1 } else { register };

    let path = register_path(register);
    let twin = twin_path(register);
    if prng.below(3) == 0 {
        let reads_twin = prng.below(2) == 0;
        return Request::Sync { path: twin.filter(|_| reads_twin).unwrap_or(path) };
    }

    let seen = recent().filter(|call| register_of(call) == Some(&*path)).find_map(observed_version);
    let (write, version) = if is_deletable && !is_busy {
        choose_any_write(prng, seen)
    } else {
        choose_lasting_write(prng, seen)
    };
    match twin {
        None => write.to_op(path, version, value).into(),
        // If the condition of the second part fails, the first must be rolled back.
        Some(twin) => Request::Multi(vec![
            write.to_op(path, ANY_VERSION, value),
            write.to_op(twin, version, value),
        ]),
    }
}

/// Chooses a write that keeps the register, and its expected version. `seen` is the version that
/// the client saw last.
fn choose_lasting_write(prng: &mut Prng, seen: Option<i32>) -> (Write, i32) {
    match (prng.below(2), seen) {
        (0, None) => (Write::Create(CreateMode::Persistent), ANY_VERSION),
        (0, Some(version)) => (Write::Set, version),
        _ => (Write::Set, ANY_VERSION),
    }
}

fn choose_any_write(prng: &mut Prng, seen: Option<i32>) -> (Write, i32) {
    let write = prng.pick(&[
        Write::Create(CreateMode::Persistent),
        Write::Create(CreateMode::Ephemeral),
        Write::Create(CreateMode::Ephemeral),
        Write::Set,
        Write::Set,
        Write::Delete,
        Write::Delete,
    ]);
    (write, prng.pick(&[ANY_VERSION, seen.unwrap_or(0)]))
}

impl Write {
    fn to_op(self, path: Path, version: i32, value: u64) -> MultiOp {
        let data = Some(Bytes::from(value.to_string()));
        match self {
            Write::Create(mode) => {
                let acl = vec![world_anyone(ALL)];
                MultiOp::Create(CreateRequest { path, data, acl, flags: mode.to_wire() })
            }
            Write::Set => MultiOp::SetData(SetDataRequest { path, data, version }),
            Write::Delete => MultiOp::Delete(DeleteRequest { path, version }),
        }
    }
}
