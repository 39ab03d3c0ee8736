//! The estimate with which revisions 1 to 3 limited the reads behind a write. Only stored runs and
//! recordings use it.

use bytes::Bytes;

use super::read_cost;
use crate::tree::{Database, Znode};
use crate::txn::Acl;
use crate::types::Path;
use crate::wire::client::{ReadOp, Request};

/// The assumed length of a child name, in bytes.
const ESTIMATED_NAME_LEN: usize = 32;

/// Estimates the reply size of a queued read in bytes, including its processing cost.
pub(crate) fn estimate_reply_size(request: &Request, database: &Database) -> u64 {
    let data_len = |znode: &Znode| znode.data.as_ref().map_or(0, Bytes::len);
    let names_len = |znode: &Znode| znode.children as usize * ESTIMATED_NAME_LEN;
    let acl_len = |znode: &Znode| database.tree.acls().get(znode.acl).map_or(0, Acl::list_len);
    let of = |path: &Path, len: &dyn Fn(&Znode) -> usize| {
        database.tree.get(path).map_or(0, |znode| len(znode) as u64)
    };

    match request {
        Request::GetData { path, .. } => of(path, &data_len),
        Request::GetChildren { path, .. } | Request::GetChildren2 { path, .. } => {
            of(path, &names_len)
        }
        Request::GetAcl { path } => of(path, &acl_len),
        Request::MultiRead(ops) => {
            let lens = ops.iter().map(|op| match op {
                ReadOp::GetData { path, .. } => of(path, &data_len),
                ReadOp::GetChildren { path, .. } => of(path, &names_len),
            });
            lens.sum()
        }
        other => read_cost(other, database),
    }
}
