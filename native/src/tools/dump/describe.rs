//! Formats transactions and znodes as text and as JSON. Transaction names and field order match
//! ZooKeeper's `TxnLogToolkit`.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use jiff::Timestamp;
use serde_json::{Map, Value, json};
use zablab_core::client::acl_text;
use zablab_core::tree::path::to_external;
use zablab_core::tree::{Database, Owner, Znode};
use zablab_core::txn::{Acl, CreateKind, LogRecord, Txn};
use zablab_core::types::WallMs;
use zablab_core::wire::client::ErrorCode;
use zablab_core::zkcli::output::push_stat;

use crate::common::date::format_date;
use crate::tools::shell::json::{acl_json, data_json, stat_json};

/// How much of a value the text output shows: characters of a text, or bytes of other data.
const PREVIEW_LEN: usize = 80;

/// Formats the transaction header that starts each line.
pub fn header_text(record: &LogRecord) -> String {
    let header = &record.header;
    let time = time_text(header.time);
    let session = header.session;
    let zxid = header.zxid;
    format!("{time} session {session} cxid 0x{:x} zxid {zxid}", header.cxid.0)
}

/// Converts a transaction header to JSON.
pub fn header_json(record: &LogRecord) -> Map<String, Value> {
    let header = &record.header;
    let mut object = Map::new();
    object.insert("zxid".into(), json!(header.zxid.to_string()));
    object.insert("time".into(), json!(header.time.0));
    object.insert("session".into(), json!(header.session.to_string()));
    object.insert("cxid".into(), json!(header.cxid.0));
    object
}

/// Formats a time like the server log does, for example `2026-12-18T17:37:51.123Z`.
fn time_text(time: WallMs) -> String {
    let known = Timestamp::from_millisecond(time.0);
    known.map_or_else(|_| format!("{} ms", time.0), |time| format!("{time:.3}"))
}

/// Formats a transaction as text.
pub fn txn_text(txn: &Txn) -> String {
    let name = txn_name(txn);
    match txn {
        Txn::CreateSession { timeout_ms } => format!("{name} {timeout_ms} ms"),
        Txn::CloseSession { paths } => {
            let paths = paths.as_deref().unwrap_or_default();
            paths.iter().fold(name.into(), |text, path| format!("{text} {path}"))
        }
        Txn::Error(code) => format!("{name} {}", error_text(*code)),
        Txn::Create(create) => {
            let data = data_text(create.data.as_deref());
            let acl = acl_text(&create.acl);
            let kind = match create.kind {
                CreateKind::Ttl(ms) => format!(" ttl {ms} ms"),
                _ if create.ephemeral => " ephemeral".into(),
                _ => String::new(),
            };
            format!("{name} {} {data} {acl}{kind}", create.path)
        }
        Txn::Delete { path, .. } => format!("{name} {path}"),
        Txn::SetData { path, data, version, .. } => {
            format!("{name} {path} {} version {version}", data_text(data.as_deref()))
        }
        Txn::SetAcl { path, acl, version } => {
            format!("{name} {path} {} version {version}", acl_text(acl))
        }
        Txn::Check { path, version } => format!("{name} {path} version {}", version - 1),
        Txn::Multi(parts) => {
            let parts: Vec<String> = parts.iter().map(txn_text).collect();
            format!("{name} [{}]", parts.join("; "))
        }
    }
}

/// Converts a transaction to JSON.
pub fn txn_json(txn: &Txn) -> Map<String, Value> {
    let mut object = Map::new();
    let mut put = |name: &str, value: Value| drop(object.insert(name.into(), value));
    put("type", json!(txn_name(txn)));

    match txn {
        Txn::CreateSession { timeout_ms } => put("timeout", json!(timeout_ms)),
        Txn::CloseSession { paths } => {
            let paths = paths.as_deref().map(|paths| paths.iter().map(|path| json!(**path)));
            put("paths", paths.map_or(Value::Null, Iterator::collect));
        }
        Txn::Error(code) => put("error", json!(code)),
        Txn::Create(create) => {
            put("path", json!(*create.path));
            put_data(create.data.as_deref(), &mut put);
            put("acl", acl_json(&create.acl));
            put("ephemeral", json!(create.ephemeral));
            if let CreateKind::Ttl(ms) = create.kind {
                put("ttl", json!(ms));
            }
            put("parentCversion", json!(create.parent_cversion));
        }
        Txn::Delete { path, .. } => put("path", json!(**path)),
        Txn::SetData { path, data, version, .. } => {
            put("path", json!(**path));
            put_data(data.as_deref(), &mut put);
            put("version", json!(version));
        }
        Txn::SetAcl { path, acl, version } => {
            put("path", json!(**path));
            put("acl", acl_json(acl));
            put("version", json!(version));
        }
        Txn::Check { path, version } => {
            put("path", json!(**path));
            put("version", json!(version - 1));
        }
        Txn::Multi(parts) => put("parts", parts.iter().map(|part| json!(txn_json(part))).collect()),
    }
    object
}

/// Formats a znode with its stat and ACL as lines of text.
pub fn znode_lines(path: &str, znode: &Znode, database: &Database) -> Vec<String> {
    let mut stat = String::new();
    push_stat(&mut stat, Some(&znode.stat()), format_date);

    let mut lines = vec![to_external(path).to_string()];
    lines.extend(stat.lines().map(|line| format!("  {line}")));
    match znode.owner() {
        Owner::Persistent | Owner::Session(_) => {}
        Owner::Container => lines.push("  container".into()),
        Owner::Ttl(ms) => lines.push(format!("  ttl = {ms} ms")),
    }
    lines.push(format!("  acl = {}", acl_text(&znode_acl(znode, database))));
    lines.push(format!("  data = {}", data_text(znode.data.as_deref())));
    lines
}

/// Converts a znode with its stat and ACL to JSON.
pub fn znode_json(path: &str, znode: &Znode, database: &Database) -> Map<String, Value> {
    let mut object = Map::new();
    let mut put = |name: &str, value: Value| drop(object.insert(name.into(), value));

    put("path", json!(to_external(path)));
    put_data(znode.data.as_deref(), &mut put);
    put("stat", stat_json(&znode.stat()));
    match znode.owner() {
        Owner::Persistent | Owner::Session(_) => {}
        Owner::Container => put("container", json!(true)),
        Owner::Ttl(ms) => put("ttl", json!(ms)),
    }
    put("acl", acl_json(&znode_acl(znode, database)));
    object
}

/// Returns a znode's ACL, which may be missing in a fuzzy snapshot written by ZooKeeper.
fn znode_acl(znode: &Znode, database: &Database) -> Vec<Acl> {
    database.tree.acls().client_acl(znode.acl).unwrap_or_default()
}

fn put_data(data: Option<&[u8]>, put: &mut impl FnMut(&str, Value)) {
    let (data, encoding) = data_json(data);
    put("data", data);
    put("encoding", json!(encoding));
}

/// Formats a preview of a value: quoted if it is text, otherwise base64-encoded. A shortened value
/// is followed by its size.
pub fn data_text(data: Option<&[u8]>) -> String {
    let Some(data) = data else { return "null".into() };

    // The value is cut before it is encoded, so that no escape sequence is split.
    let (shown, shown_len) = match str::from_utf8(data) {
        Ok(text) if !text.contains(char::is_control) => {
            let end = text.char_indices().nth(PREVIEW_LEN).map_or(text.len(), |(at, _)| at);
            (format!("\"{}\"", text[..end].escape_debug()), end)
        }
        Ok(_) | Err(_) => {
            let end = data.len().min(PREVIEW_LEN);
            (format!("base64:{}", STANDARD.encode(&data[..end])), end)
        }
    };
    if shown_len < data.len() { format!("{shown}... ({} bytes)", data.len()) } else { shown }
}

fn error_text(code: i32) -> String {
    ErrorCode::from_wire(code).map_or(code.to_string(), |known| format!("{code} ({known:?})"))
}

fn txn_name(txn: &Txn) -> &'static str {
    match txn {
        Txn::CreateSession { .. } => "createSession",
        Txn::CloseSession { .. } => "closeSession",
        Txn::Error(_) => "error",
        Txn::Create(create) => match create.kind {
            CreateKind::Create => "create",
            CreateKind::Create2 => "create2",
            CreateKind::Container => "createContainer",
            CreateKind::Ttl(_) => "createTTL",
        },
        Txn::Delete { container: false, .. } => "delete",
        Txn::Delete { container: true, .. } => "deleteContainer",
        Txn::SetData { reconfig: false, .. } => "setData",
        Txn::SetData { reconfig: true, .. } => "reconfig",
        Txn::SetAcl { .. } => "setACL",
        Txn::Check { .. } => "check",
        Txn::Multi(_) => "multi",
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use zablab_core::client::parse_acl;
    use zablab_core::txn::CreateTxn;

    use super::*;

    #[test]
    fn formats_transactions_as_text_and_json() {
        let create = Txn::Create(CreateTxn {
            path: "/a".into(),
            data: Some(Bytes::from_static(b"hi")),
            acl: parse_acl("world:anyone:r").expect("a valid ACL"),
            kind: CreateKind::Ttl(500),
            ephemeral: false,
            parent_cversion: 1,
        });
        assert_eq!(txn_text(&create), "createTTL /a \"hi\" world:anyone:r ttl 500 ms");
        let json = txn_json(&create);
        assert_eq!((&json["data"], &json["ttl"]), (&json!("hi"), &json!(500)));
        let failed = Txn::Multi(vec![create, Txn::Error(-101)]);
        assert!(txn_text(&failed).ends_with("; error -101 (NoNode)]"), "{}", txn_text(&failed));
        let session = Txn::CloseSession { paths: Some(vec!["/b".into(), "/c".into()]) };
        assert_eq!(txn_text(&session), "closeSession /b /c");
        assert_eq!(txn_json(&session)["paths"], json!(["/b", "/c"]));
        assert_eq!(txn_json(&Txn::CloseSession { paths: None })["paths"], Value::Null);
    }

    #[test]
    fn truncates_values_and_encodes_control_characters() {
        assert_eq!(data_text(None), "null");
        assert_eq!(data_text(Some(b"")), "\"\"");
        assert_eq!(data_text(Some(b"a\"b")), "\"a\\\"b\"");
        assert_eq!(data_text(Some(b"\x1b[2J")), "base64:G1sySg==");
        let long = data_text(Some(&[b'x'; 100]));
        assert_eq!(long, format!("\"{}\"... (100 bytes)", "x".repeat(PREVIEW_LEN)));
        assert_eq!(time_text(WallMs(1500)), "1970-01-01T00:00:01.500Z");
    }

    #[test]
    fn a_text_is_either_complete_or_marked() {
        for (unit, printed) in
            [("x", "x"), ("\"", "\\\""), ("\\", "\\\\"), ("锁", "锁"), ("\u{200b}", "\\u{200b}")]
        {
            let shown = |count| data_text(Some(unit.repeat(count).as_bytes()));
            let complete = format!("\"{}\"", printed.repeat(80));
            assert_eq!(shown(80), complete);
            assert_eq!(shown(81), format!("{complete}... ({} bytes)", 81 * unit.len()));
        }
    }

    #[test]
    fn binary_data_is_either_complete_or_marked() {
        for len in 1..=100 {
            let data: Vec<u8> = (0..len).collect();
            let shown = data_text(Some(&data));
            let unmarked = shown.strip_suffix(&format!("... ({len} bytes)"));
            let encoded = unmarked.unwrap_or(&shown).strip_prefix("base64:").expect("not text");
            let decoded = STANDARD.decode(encoded).expect("valid base64");
            assert!(data.starts_with(&decoded), "{shown}");
            assert_eq!(unmarked.is_some(), decoded != data, "{shown}");
        }
    }

    #[test]
    fn json_has_the_whole_value() {
        let text = "锁\"".repeat(1000);
        let mut data = Value::Null;
        put_data(Some(text.as_bytes()), &mut |name, value| {
            if name == "data" {
                data = value;
            }
        });
        assert_eq!(data, text);
    }
}
