//! Builds common client requests.

use bytes::Bytes;
use zablab_core::tree::acl_cache::{ALL, world_anyone};
use zablab_core::wire::client::{CreateMode, CreateRequest, Request, SetDataRequest};

/// Returns a request that creates an empty persistent znode.
pub fn create(path: &str) -> Request {
    Request::Create(new_znode(path, None, CreateMode::Persistent))
}

/// Returns a request that creates an empty ephemeral znode.
pub fn create_ephemeral(path: &str) -> Request {
    Request::Create(new_znode(path, None, CreateMode::Ephemeral))
}

/// Returns the arguments that create a znode with an open ACL.
pub fn new_znode(path: &str, data: Option<Bytes>, mode: CreateMode) -> CreateRequest {
    CreateRequest { path: path.into(), data, acl: vec![world_anyone(ALL)], flags: mode.to_wire() }
}

/// Returns a request that writes `len` bytes.
pub fn set_data(path: &str, len: usize) -> Request {
    Request::SetData(new_data(path, len))
}

/// Returns the arguments that write `len` bytes, whatever the znode's version is.
pub fn new_data(path: &str, len: usize) -> SetDataRequest {
    SetDataRequest { path: path.into(), data: Some(vec![b'x'; len].into()), version: -1 }
}

/// Returns a request that reads a znode without setting a watch.
pub fn get_data(path: &str) -> Request {
    Request::GetData { path: path.into(), watch: false }
}
