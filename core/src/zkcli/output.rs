//! Command results and events, formatted as `zkCli.sh` prints them.

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use core::fmt::Write;

use crate::client::{SessionState, acl_text};
use crate::tree::QuotaStats;
use crate::txn::Acl;
use crate::types::{Path, WallMs, Zxid};
use crate::wire::client::{ClientInfo, Stat};

/// Formats a time as Java's `Date.toString` does. The caller supplies the time zone.
pub(crate) type DateFormat = fn(WallMs) -> String;

/// The result of a successful command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum CommandOutput {
    /// No output.
    Done,
    /// A line of text, with its JSON field name.
    Text(&'static str, String),
    /// Several lines of text, with their JSON field name.
    Lines(&'static str, Vec<String>),
    /// The path of a created znode.
    Created(Path),
    /// The names of a znode's children.
    Children(Vec<Arc<str>>, Option<Stat>),
    /// A list of paths, printed one per line.
    Tree(Vec<Path>),
    /// A list of paths, printed on one line.
    Paths(Vec<Path>),
    /// The data of a znode.
    Data(Option<Bytes>, DataFormat, Option<Stat>),
    /// The stat of a znode.
    Stat(Stat),
    /// The ACL of a znode.
    Acl(Vec<Acl>, Option<Stat>),
    /// The quota limits and usage of a subtree.
    Quota {
        /// The root of the subtree.
        path: Path,
        /// The path of the znode that stores the limits.
        limits_path: Path,
        /// The quota limits.
        limits: QuotaStats,
        /// The current usage.
        used: Option<QuotaStats>,
    },
    /// A numeric result.
    Number(i32),
    /// The path whose watches were removed, and the resulting event types.
    Removed(Path, Vec<&'static str>),
    /// The new configuration of the ensemble.
    Reconfigured(String, Option<Stat>),
    /// The authenticated identities of the connection.
    Identities(Vec<ClientInfo>),
}

/// The output format for znode data.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DataFormat {
    /// Plain text.
    Plain,
    /// Base64-encoded text.
    Base64,
    /// A hex dump with an ASCII column.
    Hex,
}

impl CommandOutput {
    /// Returns the text for standard output, including line endings.
    pub fn text(&self, format_date: DateFormat) -> String {
        let mut text = String::new();
        match self {
            CommandOutput::Done | CommandOutput::Created(_) => {}
            CommandOutput::Text(_, line) => push_line(&mut text, line),
            CommandOutput::Lines(_, lines) => {
                for line in lines {
                    push_line(&mut text, line);
                }
            }
            CommandOutput::Children(children, stat) => {
                push_line(&mut text, &format!("[{}]", children.join(", ")));
                push_stat(&mut text, stat.as_ref(), format_date);
            }
            CommandOutput::Tree(paths) => {
                for path in paths {
                    push_line(&mut text, path);
                }
            }
            CommandOutput::Paths(paths) => push_line(&mut text, &format!("[{}]", paths.join(", "))),
            CommandOutput::Data(data, form, stat) => {
                push_line(&mut text, &format_data(data.as_deref().unwrap_or(b"null"), *form));
                push_stat(&mut text, stat.as_ref(), format_date);
            }
            CommandOutput::Stat(stat) => push_stat(&mut text, Some(stat), format_date),
            CommandOutput::Acl(list, stat) => {
                for acl in list {
                    let who = &acl.id;
                    let letters = permission_letters(acl);
                    push_line(&mut text, &format!("'{},'{}\n: {letters}", who.scheme, who.id));
                }
                push_stat(&mut text, stat.as_ref(), format_date);
            }
            CommandOutput::Quota { path, limits, used, .. } => {
                push_line(&mut text, &format!("Output quota for {path} {}", limits_text(limits)));
                if let Some(QuotaStats { count, bytes, .. }) = used {
                    push_line(
                        &mut text,
                        &format!("Output stat for {path} count={count},bytes={bytes}"),
                    );
                }
            }
            CommandOutput::Number(number) => push_line(&mut text, &number.to_string()),
            CommandOutput::Removed(path, event_types) => {
                for kind in event_types {
                    text.push_str(&format_watch_event(kind, Some(path), None));
                }
            }
            CommandOutput::Reconfigured(config, stat) => {
                push_line(&mut text, &format!("Committed new configuration:\n{config}"));
                push_stat(&mut text, stat.as_ref(), format_date);
            }
            CommandOutput::Identities(infos) => {
                push_line(&mut text, "Auth scheme: User");
                for ClientInfo { scheme, user } in infos {
                    push_line(&mut text, &format!("{scheme}: {user}"));
                }
            }
        }
        text
    }

    /// Returns whether the text consists of watch events, which `printwatches off` suppresses.
    pub fn is_watch_event(&self) -> bool {
        matches!(self, CommandOutput::Removed(..))
    }

    /// Returns the message that `zkCli.sh` prints to standard error, if any.
    pub fn stderr_message(&self) -> Option<String> {
        match self {
            CommandOutput::Created(path) => Some(format!("Created {path}")),
            CommandOutput::Quota { limits_path, .. } => {
                Some(format!("absolute path is {limits_path}"))
            }
            _ => None,
        }
    }
}

/// Serializes limits in the format of the quota znode. The extra `=` keeps it readable by servers
/// that support only soft limits.
pub(crate) fn limits_text(limits: &QuotaStats) -> String {
    let QuotaStats { count, bytes, count_hard, bytes_hard } = limits;
    format!("count={count},bytes={bytes}=;byteHardLimit={bytes_hard};countHardLimit={count_hard}")
}

/// Formats a watch event as `zkCli.sh` prints it, including the blank lines.
pub fn format_watch_event(kind: &str, path: Option<&str>, zxid: Option<Zxid>) -> String {
    format_event(kind, "SyncConnected", path, zxid)
}

/// Formats an event with the given session state as `zkCli.sh` prints it.
pub fn format_event(kind: &str, state: &str, path: Option<&str>, zxid: Option<Zxid>) -> String {
    let path = path.unwrap_or("null");
    let zxid = zxid.map_or(-1, Zxid::to_wire);
    format!("\nWATCHER::\n\nWatchedEvent state:{state} type:{kind} path:{path} zxid: {zxid}\n")
}

/// Replaces the control characters that a terminal would interpret.
pub fn replace_control_chars(text: &str) -> String {
    let harmless = |c: char| if c.is_control() && !"\n\t".contains(c) { '\u{fffd}' } else { c };
    text.chars().map(harmless).collect()
}

/// Returns the state's name in ZooKeeper's `KeeperState`.
pub fn state_name(state: SessionState) -> &'static str {
    match state {
        SessionState::Connecting => "Disconnected",
        SessionState::Connected { .. } => "SyncConnected",
        SessionState::ConnectedReadOnly { .. } => "ConnectedReadOnly",
        SessionState::Expired => "Expired",
        SessionState::Closed => "Closed",
        SessionState::AuthFailed => "AuthFailed",
    }
}

/// Formats the prompt for the command with this history number, including the trailing space.
pub fn format_prompt(server: &str, state: SessionState, number: usize) -> String {
    let state = match state {
        SessionState::Connecting => "CONNECTING",
        SessionState::Connected { .. } => "CONNECTED",
        SessionState::ConnectedReadOnly { .. } => "CONNECTEDREADONLY",
        SessionState::Expired | SessionState::Closed => "CLOSED",
        SessionState::AuthFailed => "AUTH_FAILED",
    };
    format!("[zk: {server}({state}) {number}] ")
}

fn push_line(text: &mut String, line: &str) {
    text.push_str(line);
    text.push('\n');
}

/// Returns the permissions of an ACL entry as letters from `cdrwa`.
pub fn permission_letters(acl: &Acl) -> String {
    let text = acl_text(core::slice::from_ref(acl));
    text.rsplit(':').next().unwrap_or_default().to_owned()
}

/// Appends a stat to `text`, one field per line.
pub fn push_stat(text: &mut String, stat: Option<&Stat>, format_date: DateFormat) {
    let Some(stat) = stat else { return };
    for (name, value) in [
        ("cZxid", stat.czxid.to_string()),
        ("ctime", format_date(stat.ctime)),
        ("mZxid", stat.mzxid.to_string()),
        ("mtime", format_date(stat.mtime)),
        ("pZxid", stat.pzxid.to_string()),
        ("cversion", stat.cversion.to_string()),
        ("dataVersion", stat.version.to_string()),
        ("aclVersion", stat.aversion.to_string()),
        ("ephemeralOwner", format!("{:#x}", stat.ephemeral_owner.0)),
        ("dataLength", stat.data_length.to_string()),
        ("numChildren", stat.num_children.to_string()),
    ] {
        push_line(text, &format!("{name} = {value}"));
    }
}

fn format_data(data: &[u8], form: DataFormat) -> String {
    match form {
        DataFormat::Plain => String::from_utf8_lossy(data).into_owned(),
        DataFormat::Base64 => STANDARD.encode(data),
        DataFormat::Hex => hex_dump(data),
    }
}

/// Formats data as a hex dump with 16 bytes per row.
fn hex_dump(data: &[u8]) -> String {
    let numbers = "|  0  1  2  3  4  5  6  7  8  9  a  b  c  d  e  f |";
    let frame = "+".to_owned() + &"-".repeat(49) + "+";
    let line = "-".repeat(16);
    let mut text = format!("         {frame}\n         {numbers}\n+--------{frame}{line}+");

    for (row, bytes) in data.chunks(16).enumerate() {
        let hex: String = bytes.iter().map(|byte| format!(" {byte:02x}")).collect();
        let shown = |&byte: &u8| match byte {
            b' '..=b'~' => char::from(byte),
            _ => '.',
        };
        let ascii: String = bytes.iter().map(shown).collect();
        // Writing to a `String` cannot fail.
        let _ = write!(text, "\n|{:08x}|{hex:<48} |{ascii:<16}|", row * 16);
    }
    text + &format!("\n+--------{frame}{line}+")
}

#[cfg(test)]
mod tests {
    use crate::client::parse_acl;
    use crate::types::SessionId;

    use super::*;

    fn millis(at: WallMs) -> String {
        at.0.to_string()
    }

    fn stat() -> Stat {
        Stat {
            czxid: Zxid(0x1_0000_0002),
            mzxid: Zxid(0x1_0000_0003),
            ctime: WallMs(0),
            mtime: WallMs(1000),
            ephemeral_owner: SessionId(0x0100_0011_c8f2_0000),
            data_length: 3,
            ..Stat::default()
        }
    }

    #[test]
    fn results_are_printed_as_in_zk_cli() {
        let names = || vec!["a".into(), "b".into()];
        assert_eq!(CommandOutput::Children(names(), None).text(millis), "[a, b]\n");
        let text = CommandOutput::Children(names(), Some(stat())).text(millis);
        let lines: Vec<&str> = text.lines().collect();
        assert_eq!(lines[..2], ["[a, b]", "cZxid = 0x100000002"]);
        assert_eq!(
            lines[9..],
            ["ephemeralOwner = 0x1000011c8f20000", "dataLength = 3", "numChildren = 0"]
        );
        let data = |data: Option<&'static [u8]>, form| {
            CommandOutput::Data(data.map(Bytes::from_static), form, None).text(millis)
        };
        assert_eq!(data(None, DataFormat::Plain), "null\n");
        assert_eq!(data(Some(b"hi"), DataFormat::Plain), "hi\n");
        assert_eq!(data(Some(b"hi"), DataFormat::Base64), "aGk=\n");
        let acl = parse_acl("world:anyone:rc,digest:bob:x=:w").expect("a valid ACL");
        let printed = "'world,'anyone\n: cr\n'digest,'bob:x=\n: w\n";
        assert_eq!(CommandOutput::Acl(acl, None).text(millis), printed);
        assert_eq!(CommandOutput::Created("/a".into()).text(millis), "");
        assert_eq!(CommandOutput::Created("/a".into()).stderr_message(), Some("Created /a".into()));
    }

    #[test]
    fn formats_hex_dump() {
        let expected = "         +-------------------------------------------------+\n\
            \x20        |  0  1  2  3  4  5  6  7  8  9  a  b  c  d  e  f |\n\
            +--------+-------------------------------------------------+----------------+\n\
            |00000000| 68 69 0a                                        |hi.             |\n\
            +--------+-------------------------------------------------+----------------+";
        assert_eq!(hex_dump(b"hi\n"), expected);
        assert_eq!(hex_dump(&[0; 17]).lines().count(), 6);
    }

    #[test]
    fn quotas_are_printed_as_in_zk_cli() {
        let figures = |text: &[u8]| QuotaStats::parse(text).expect("figures");
        let limits = figures(b"count=5,bytes=-1=;byteHardLimit=-1;countHardLimit=7");
        assert_eq!(limits_text(&limits), "count=5,bytes=-1=;byteHardLimit=-1;countHardLimit=7");
        let used = Some(figures(b"count=3,bytes=2"));
        let limits_path = "/zookeeper/quota/a/zookeeper_limits".into();
        let text =
            CommandOutput::Quota { path: "/a".into(), limits_path, limits, used }.text(millis);
        let expected = "Output quota for /a count=5,bytes=-1=;byteHardLimit=-1;countHardLimit=7\n\
                        Output stat for /a count=3,bytes=2\n";
        assert_eq!(text, expected);
    }

    #[test]
    fn replaces_terminal_control_characters() {
        assert_eq!(replace_control_chars("a\u{1b}[2J\tb\r\n"), "a\u{fffd}[2J\tb\u{fffd}\n");
    }
}
