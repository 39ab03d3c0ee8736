//! Tests for the read invariants K3 and K10.

use bytes::Bytes;
use zablab_core::client::CallId;
use zablab_core::types::{MonoTime, SessionId, WallMs, Zxid};
use zablab_core::wire::client::{Request, Response, SetDataRequest};
use zablab_core::wire::records::Stat;

use super::{TestRun, z};
use crate::simulation::client::{Call, Outcome};

fn stat(mzxid: Zxid) -> Stat {
    let version = mzxid.counter().cast_signed();
    Stat { mzxid, version, mtime: WallMs(0), ..Stat::default() }
}

fn call(id: u64, request: Request, zxid: Zxid, response: Response) -> Call {
    let outcome = Outcome { zxid: Some(zxid), result: Ok(response) };
    Call {
        id: CallId(id),
        session: 1,
        request,
        read_only: false,
        called: MonoTime(0),
        returned: Some((MonoTime(1), outcome)),
    }
}

/// Returns a successful `setData` call that writes `value` at `zxid`.
fn set(id: u64, zxid: Zxid, value: &'static str) -> Call {
    let data = Some(Bytes::from_static(value.as_bytes()));
    let request = SetDataRequest { path: "/a".into(), data, version: -1 };
    call(id, Request::SetData(request), zxid, Response::Stat(stat(zxid)))
}

/// Returns a `getData` call that is answered at `zxid` with `value` and `mzxid`.
fn get(id: u64, zxid: Zxid, mzxid: Zxid, value: &'static str) -> Call {
    let data = Some(Bytes::from_static(value.as_bytes()));
    let request = Request::GetData { path: "/a".into(), watch: false };
    call(id, request, zxid, Response::Data { data, stat: stat(mzxid) })
}

fn check_calls(calls: &[Call]) -> TestRun {
    let mut run = TestRun::new();
    run.next().check_reads(calls.iter());
    run
}

#[test]
fn accepts_reads_of_written_values() {
    let calls = [
        set(1, z(1, 1), "x"),
        get(2, z(1, 2), z(1, 1), "x"),
        set(3, z(1, 3), "y"),
        // A stale read from a lagging server.
        get(4, z(1, 2), z(1, 1), "x"),
        get(5, z(1, 3), z(1, 3), "y"),
    ];
    check_calls(&calls).assert_violations(&[]);
}

#[test]
fn k3_detects_value_never_written() {
    let calls = [set(1, z(1, 1), "x"), get(2, z(1, 1), z(1, 1), "y")];
    check_calls(&calls).assert_violations(&["K3"]);
}

#[test]
fn k3_detects_overwritten_value() {
    let calls = [set(1, z(1, 1), "x"), set(2, z(1, 2), "y"), get(3, z(1, 2), z(1, 1), "x")];
    check_calls(&calls).assert_violations(&["K3"]);
}

#[test]
fn k3_detects_value_newer_than_reply() {
    let calls = [get(1, z(1, 1), z(1, 2), "y")];
    check_calls(&calls).assert_violations(&["K3"]);
}

fn exists(id: u64, zxid: Zxid, stat: Stat) -> Call {
    let request = Request::Exists { path: "/a".into(), watch: false };
    call(id, request, zxid, Response::Stat(stat))
}

#[test]
fn k10_detects_mzxid_before_czxid() {
    let stat = Stat { czxid: z(1, 2), pzxid: z(1, 2), ..stat(z(1, 1)) };
    check_calls(&[exists(1, z(1, 2), stat)]).assert_violations(&["K10"]);
}

#[test]
fn k10_detects_ephemeral_with_children() {
    let stat = Stat { ephemeral_owner: SessionId(5), num_children: 1, ..stat(z(1, 1)) };
    check_calls(&[exists(1, z(1, 1), stat)]).assert_violations(&["K10"]);
}

#[test]
fn k10_detects_non_increasing_version() {
    let read =
        |id, counter, version| exists(id, z(1, counter), Stat { version, ..stat(z(1, counter)) });
    check_calls(&[read(1, 3, 2), read(2, 1, 0), read(3, 2, 1)]).assert_violations(&[]);
    check_calls(&[read(1, 3, 2), read(2, 1, 0), read(3, 2, 2)]).assert_violations(&["K10"]);
}
