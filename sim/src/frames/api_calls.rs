//! Formats client requests and replies with the names of ZooKeeper's Java API.

use zablab_core::types::Path;
use zablab_core::wire::client::{
    CreateMode, CreateRequest, CreateTtlRequest, MultiOp, Request, Response, SetDataRequest,
};

/// Longer data is shown as its size.
const DATA_SHOWN_MAX: usize = 40;
/// The most operations of a multi, or children of a znode, that are listed.
const ITEMS_SHOWN_MAX: usize = 6;
/// The expected version that disables the version check.
const ANY_VERSION: i32 = -1;

/// Formats a request, such as `setData /a "x" version=0`. A multi has one line per operation.
/// Returns `None` if the operation and path describe the request well enough.
pub(super) fn format_request(request: &Request) -> Option<String> {
    let read = |name: &str, path: &Path, watch: bool| {
        format!("{name} {path}{}", if watch { " watch" } else { "" })
    };
    Some(match request {
        Request::Create(create) | Request::Create2(create) => format_create(create),
        Request::SetData(set) => format_set_data(set),
        Request::Delete(delete) => format!("delete {}{}", delete.path, expected(delete.version)),
        Request::Exists { path, watch } => read("exists", path, *watch),
        Request::GetData { path, watch } => read("getData", path, *watch),
        Request::GetChildren { path, watch } | Request::GetChildren2 { path, watch } => {
            read("getChildren", path, *watch)
        }
        Request::Multi(ops) => format!("multi\n  {}", list(ops.iter().map(format_op), "\n  ")),
        _ => return None,
    })
}

/// Formats what a successful reply adds to "OK": data, children, or a sequential znode's name.
pub(super) fn format_reply(request: &Request, response: &Response) -> Option<String> {
    match response {
        Response::Data { data, .. } => Some(quote(data.as_deref().unwrap_or_default())),
        Response::Children(names) | Response::Children2 { children: names, .. } => {
            let mut names = names.clone();
            names.sort();
            Some(format!("[{}]", list(names.iter().map(|name| (**name).to_owned()), ", ")))
        }
        Response::Create { path } | Response::Create2 { path, .. }
            if request.path() != Some(path) =>
        {
            Some(path.to_string())
        }
        _ => None,
    }
}

fn format_op(op: &MultiOp) -> String {
    match op {
        MultiOp::Create(create)
        | MultiOp::Create2(create)
        | MultiOp::CreateContainer(create)
        | MultiOp::CreateTtl(CreateTtlRequest { create, .. }) => format_create(create),
        MultiOp::Delete(delete) => format!("delete {}{}", delete.path, expected(delete.version)),
        MultiOp::SetData(set) => format_set_data(set),
        MultiOp::Check(check) => format!("check {}{}", check.path, expected(check.version)),
    }
}

fn format_create(create: &CreateRequest) -> String {
    let mode = CreateMode::from_wire(create.flags);
    let mut text = format!("create {}", create.path);
    if let Some(data) = create.data.as_deref().filter(|data| !data.is_empty()) {
        text.push(' ');
        text.push_str(&quote(data));
    }
    if mode.is_some_and(CreateMode::is_ephemeral) {
        text.push_str(" ephemeral");
    }
    if mode.is_some_and(CreateMode::is_sequential) {
        text.push_str(" sequential");
    }
    text
}

fn format_set_data(set: &SetDataRequest) -> String {
    let data = quote(set.data.as_deref().unwrap_or_default());
    format!("setData {} {data}{}", set.path, expected(set.version))
}

fn expected(version: i32) -> String {
    if version == ANY_VERSION { String::new() } else { format!(" version={version}") }
}

/// Returns whether data is not text, and so is shown as its size.
pub(super) fn is_binary(data: &[u8]) -> bool {
    let is_control = |byte: &u8| byte.is_ascii_control() && !byte.is_ascii_whitespace();
    str::from_utf8(data).is_err() || data.iter().take(DATA_SHOWN_MAX).any(is_control)
}

/// Returns a short text in quotes, and the size of other data.
pub(super) fn quote(data: &[u8]) -> String {
    if data.len() > DATA_SHOWN_MAX || is_binary(data) {
        format!("byte[{}]", data.len())
    } else {
        format!("\"{}\"", String::from_utf8_lossy(data))
    }
}

fn list(mut items: impl Iterator<Item = String>, separator: &str) -> String {
    let mut shown: Vec<String> = items.by_ref().take(ITEMS_SHOWN_MAX).collect();
    shown.extend(items.next().map(|_| "…".to_owned()));
    shown.join(separator)
}

#[cfg(test)]
mod tests {
    use zablab_core::wire::client::CheckVersionRequest;

    use super::*;

    fn set(data: &[u8], version: i32) -> SetDataRequest {
        SetDataRequest { path: "/".into(), data: Some(data.to_vec().into()), version }
    }

    #[test]
    fn multi_lists_its_operations_with_expected_versions() {
        let check = MultiOp::Check(CheckVersionRequest { path: "/".into(), version: 3 });
        let multi = Request::Multi(vec![check, MultiOp::SetData(set(b"x", ANY_VERSION))]);
        let text = format_request(&multi).expect("formatted");
        assert_eq!(text, "multi\n  check / version=3\n  setData / \"x\"");
    }

    #[test]
    fn binary_data_is_shown_as_its_size() {
        assert_eq!(quote(b"\x80K"), "byte[2]");
        assert_eq!(quote(b"\0"), "byte[1]");
        assert_eq!(quote(b"a\n"), "\"a\n\"");
    }

    #[test]
    fn long_data_and_long_lists_are_abbreviated() {
        let request = Request::SetData(set(&[b'x'; 41], 0));
        assert_eq!(format_request(&request).expect("formatted"), "setData / byte[41] version=0");
        let names = Response::Children((0..9).rev().map(|n| n.to_string().into()).collect());
        assert_eq!(format_reply(&request, &names).expect("formatted"), "[0, 1, 2, 3, 4, 5, …]");
    }
}
