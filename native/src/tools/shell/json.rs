//! The JSON output of `zablab cli --json`.
//!
//! Each command prints a one-line object with a `result`, `error` or `event` field. Zxids and
//! session ids are hexadecimal strings, because most JSON parsers would round 64-bit numbers.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Map, Value, json};
use zablab_core::txn::Acl;
use zablab_core::wire::client::{ClientInfo, ErrorCode, Stat};
use zablab_core::zkcli::CliError;
use zablab_core::zkcli::output::{CommandOutput, permission_letters};

/// Converts a result to a JSON object.
pub fn output_json(output: &CommandOutput) -> Value {
    let mut result = Map::new();
    let mut put = |name: &str, value: Value| result.insert(name.into(), value);
    match output {
        CommandOutput::Done => {}
        CommandOutput::Text(name, text) => drop(put(name, json!(text))),
        CommandOutput::Lines(name, lines) => drop(put(name, json!(lines))),
        CommandOutput::Created(path) => drop(put("path", json!(**path))),
        CommandOutput::Children(names, _) => {
            let names: Vec<&str> = names.iter().map(|name| &**name).collect();
            put("children", json!(names));
        }
        CommandOutput::Tree(paths) | CommandOutput::Paths(paths) => {
            let paths: Vec<&str> = paths.iter().map(|path| &**path).collect();
            put("paths", json!(paths));
        }
        CommandOutput::Data(data, ..) => {
            let (value, encoding) = data_json(data.as_deref());
            put("data", value);
            put("encoding", json!(encoding));
        }
        CommandOutput::Stat(stat) => drop(put("stat", stat_json(stat))),
        CommandOutput::Acl(list, _) => drop(put("acl", acl_json(list))),
        CommandOutput::Quota { path, limits, used, .. } => {
            put("path", json!(**path));
            put(
                "limits",
                json!({
                    "count": limits.count, "bytes": limits.bytes,
                    "countHardLimit": limits.count_hard, "byteHardLimit": limits.bytes_hard,
                }),
            );
            if let Some(used) = used {
                put("used", json!({ "count": used.count, "bytes": used.bytes }));
            }
        }
        CommandOutput::Number(number) => drop(put("number", json!(number))),
        CommandOutput::Removed(path, event_types) => {
            put("path", json!(**path));
            put("removed", json!(event_types));
        }
        CommandOutput::Reconfigured(config, _) => drop(put("config", json!(config))),
        CommandOutput::Identities(infos) => {
            let info = |info: &ClientInfo| json!({ "scheme": info.scheme, "user": info.user });
            put("identities", infos.iter().map(info).collect());
        }
    }

    if let CommandOutput::Children(_, Some(stat))
    | CommandOutput::Data(_, _, Some(stat))
    | CommandOutput::Acl(_, Some(stat))
    | CommandOutput::Reconfigured(_, Some(stat)) = output
    {
        put("stat", stat_json(stat));
    }
    json!({ "result": result })
}

/// Converts an error to a JSON object, including its ZooKeeper error name if it has one.
pub fn error_json(error: &CliError) -> Value {
    let (code, path) = match error {
        CliError::Refused { code, path } => (*code, path),
        CliError::Lost { code, path } => (code.to_wire(), path),
        CliError::UnknownCommand(_)
        | CliError::Usage(_)
        | CliError::NotConnected
        | CliError::Failed(_) => {
            return json!({ "error": { "message": error.to_string() } });
        }
    };
    let name = ErrorCode::from_wire(code).map(|code| format!("{code:?}").to_uppercase());
    let message = error.to_string();
    json!({ "error": { "code": code, "name": name, "path": path, "message": message } })
}

/// Converts data to JSON and returns it with its encoding: base64 if it is not valid UTF-8.
pub fn data_json(data: Option<&[u8]>) -> (Value, &'static str) {
    match data.map(|data| (data, str::from_utf8(data))) {
        None => (Value::Null, "utf-8"),
        Some((_, Ok(text))) => (json!(text), "utf-8"),
        Some((data, Err(_))) => (json!(STANDARD.encode(data)), "base64"),
    }
}

/// Converts an ACL to JSON.
pub fn acl_json(list: &[Acl]) -> Value {
    let entry = |acl: &Acl| {
        let scheme = &acl.id.scheme;
        let id = &acl.id.id;
        json!({ "scheme": scheme.as_str(), "id": id.as_str(), "perms": permission_letters(acl) })
    };
    list.iter().map(entry).collect()
}

/// Converts a stat to JSON.
pub fn stat_json(stat: &Stat) -> Value {
    json!({
        "czxid": stat.czxid.to_string(),
        "mzxid": stat.mzxid.to_string(),
        "ctime": stat.ctime.0,
        "mtime": stat.mtime.0,
        "version": stat.version,
        "cversion": stat.cversion,
        "aversion": stat.aversion,
        "ephemeralOwner": format!("{:#x}", stat.ephemeral_owner.0),
        "dataLength": stat.data_length,
        "numChildren": stat.num_children,
        "pzxid": stat.pzxid.to_string(),
    })
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use zablab_core::types::{SessionId, Zxid};
    use zablab_core::zkcli::output::DataFormat;

    use super::*;

    fn stat() -> Stat {
        Stat {
            czxid: Zxid(0x1_0000_0002),
            ephemeral_owner: SessionId(0x0100_0011_c8f2_0000),
            ..Stat::default()
        }
    }

    #[test]
    fn errors_have_their_zookeeper_names() {
        let name =
            |code| error_json(&CliError::Refused { code, path: None })["error"]["name"].clone();
        assert_eq!((name(-101), name(-108)), ("NONODE".into(), "NOCHILDRENFOREPHEMERALS".into()));
        assert_eq!(name(-999), Value::Null);
    }

    #[test]
    fn json_output_is_lossless() {
        let json = |answer: CommandOutput| output_json(&answer)["result"].clone();
        let data = |data: &'static [u8]| {
            json(CommandOutput::Data(
                Some(Bytes::from_static(data)),
                DataFormat::Plain,
                Some(stat()),
            ))
        };
        assert_eq!(data(b"hi")["data"], "hi");
        assert_eq!(data(b"hi")["encoding"], "utf-8");
        assert_eq!(data(b"\xff")["data"], "/w==");
        assert_eq!(data(b"\xff")["encoding"], "base64");
        assert_eq!(data(b"")["data"], "");
        assert_eq!(data(b"")["stat"]["ephemeralOwner"], "0x1000011c8f20000");
        assert_eq!(data(b"")["stat"]["czxid"], "0x100000002");
        assert_eq!(json(CommandOutput::Data(None, DataFormat::Plain, None))["data"], Value::Null);
        assert_eq!(json(CommandOutput::Done), json!({}));
        assert_eq!(json(CommandOutput::Created("/a".into()))["path"], "/a");
    }
}
