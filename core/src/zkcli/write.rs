//! Commands that change znodes: `create`, `set`, `delete`, `deleteall`, `setAcl`; and `addauth`.

use alloc::borrow::ToOwned;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use alloc::{format, vec};
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use base64::{Engine, alphabet};
use bytes::Bytes;

use crate::client::parse_acl;
use crate::tree::Owner;
use crate::tree::path::child_path;
use crate::tree::znode::TTL_MAX_MS;
use crate::txn::Acl;
use crate::types::Path;
use crate::wire::client::{
    AuthRequest, CreateMode, CreateRequest, CreateTtlRequest, DeleteRequest, MultiOp, MultiResult,
    Request, Response, SetAclRequest, SetDataRequest,
};

use super::calls::{CliSession, Root, unexpected_response};
use super::error::CliError;
use super::output::CommandOutput;
use super::read::list_subtree;
use super::spec::{CommandSpec, spec};
use super::words::{Arguments, Flag};

/// The expected version that matches any version.
pub(crate) const ANY_VERSION: i32 = -1;
/// The default ACL of a new znode (`OPEN_ACL_UNSAFE`).
const OPEN_ACL: &str = "world:anyone:cdrwa";
/// The default number of znodes that `deleteall` deletes per transaction.
const DEFAULT_BATCH_SIZE: usize = 1000;
/// The most bytes of one transaction of `deleteall`. The rest of the default `jute.maxbuffer` is
/// left for a chroot.
const BATCH_BYTES_MAX: usize = 512 << 10;
/// The bytes that a delete adds to a transaction, apart from its path.
const DELETE_HEADER_LEN: usize = 17;
/// A decoder that, like Java's `Base64.getDecoder`, requires no padding and ignores unused bits.
const BASE64: GeneralPurpose = GeneralPurpose::new(
    &alphabet::STANDARD,
    GeneralPurposeConfig::new()
        .with_decode_padding_mode(DecodePaddingMode::Indifferent)
        .with_decode_allow_trailing_bits(true),
);

/// A command that modifies znodes or the session's credentials.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum WriteCommand {
    /// Creates a znode.
    Create {
        /// The create request.
        create: CreateRequest,
        /// The create mode.
        mode: CreateMode,
        /// The time to live in milliseconds, for TTL modes.
        ttl_ms: i64,
    },
    /// Sets the data of a znode.
    Set {
        /// The path of the znode.
        path: Path,
        /// The new data.
        data: Bytes,
        /// The expected data version.
        version: i32,
        /// Whether to print the stat.
        stat: bool,
    },
    /// Deletes a znode.
    Delete {
        /// The path of the znode.
        path: Path,
        /// The expected data version.
        version: i32,
    },
    /// Deletes a znode and all its descendants.
    DeleteAll {
        /// The root of the subtree.
        path: Path,
        /// The number of deletes per transaction, or 0 to disable batching.
        batch: usize,
    },
    /// Sets the ACL of a znode.
    SetAcl {
        /// The path of the znode.
        path: Path,
        /// The new ACL.
        acl: Vec<Acl>,
        /// The expected ACL version.
        version: i32,
        /// Whether to print the stat.
        stat: bool,
        /// Whether to set the ACL recursively.
        all: bool,
    },
    /// Adds credentials to the session.
    AddAuth {
        /// The authentication scheme.
        scheme: String,
        /// The credentials.
        auth: Option<Bytes>,
    },
}

/// The syntax of the write commands.
pub(crate) const SPECS: &[CommandSpec] = &[
    CommandSpec {
        flags: &[
            Flag::plain("s", "sequential: append a counter to the name"),
            Flag::plain("e", "ephemeral: delete when this session ends"),
            Flag::plain("c", "container: delete when its last child is deleted"),
            Flag::with_value("t", "ttl", "delete if unmodified for this many ms"),
        ],
        words: 1..=3,
        ..spec("create", "[-s] [-e] [-c] [-t ttl] path [data] [acl]", "create a znode")
    },
    CommandSpec {
        flags: &[
            Flag::plain("s", "print the stat"),
            Flag::with_value("v", "version", "expected data version"),
            Flag::plain("b", "the data is base64-encoded"),
        ],
        words: 2..=2,
        ..spec("set", "[-s] [-v version] [-b] path data", "set the data of a znode")
    },
    CommandSpec {
        flags: &[Flag::with_value("v", "version", "expected data version")],
        words: 1..=1,
        ..spec("delete", "[-v version] path", "delete a znode that has no children")
    },
    CommandSpec {
        flags: &[Flag::with_value("b", "batch", "deletes per transaction; 0 disables batching")],
        words: 1..=1,
        ..spec("deleteall", "path [-b batch size]", "delete a znode and its descendants")
    },
    CommandSpec {
        flags: &[
            Flag::plain("s", "print the stat"),
            Flag::with_value("v", "version", "expected ACL version"),
            Flag::plain("R", "apply to all descendants too"),
        ],
        words: 2..=2,
        ..spec("setAcl", "[-s] [-v version] [-R] path acl", "set the ACL of a znode")
    },
    CommandSpec { words: 1..=2, ..spec("addauth", "scheme auth", "authenticate this session") },
];

/// Parses a write command. Returns `None` if `spec` is for another command.
///
/// # Errors
/// Fails if the options conflict or a value is invalid.
pub(crate) fn parse(
    spec: &CommandSpec,
    arguments: &Arguments,
) -> Result<Option<WriteCommand>, CliError> {
    let path = || Path::from(arguments.word(0));
    let version = || spec.number(arguments, "v").map(|given| given.unwrap_or(ANY_VERSION));
    Ok(Some(match spec.name {
        "create" => create(spec, arguments)?,
        "set" => {
            let text = arguments.word(1);
            let data = if arguments.has("b") {
                let wrong = |_| CliError::Usage(format!("{text} is not base64"));
                BASE64.decode(text).map_err(wrong)?.into()
            } else {
                Bytes::copy_from_slice(text.as_bytes())
            };
            WriteCommand::Set { path: path(), data, version: version()?, stat: arguments.has("s") }
        }
        "delete" => WriteCommand::Delete { path: path(), version: version()? },
        "deleteall" => {
            let batch = spec.number(arguments, "b")?.unwrap_or(DEFAULT_BATCH_SIZE);
            WriteCommand::DeleteAll { path: path(), batch }
        }
        "setAcl" => WriteCommand::SetAcl {
            path: path(),
            acl: acl(arguments.word(1))?,
            version: version()?,
            stat: arguments.has("s"),
            all: arguments.has("R"),
        },
        "addauth" => {
            let auth = arguments.words.get(1);
            let auth = auth.map(|auth| Bytes::copy_from_slice(auth.as_bytes()));
            WriteCommand::AddAuth { scheme: arguments.word(0).to_owned(), auth }
        }
        _ => return Ok(None),
    }))
}

fn create(spec: &CommandSpec, arguments: &Arguments) -> Result<WriteCommand, CliError> {
    let usage = |text: &str| Err(CliError::Usage(text.into()));
    let [sequential, ephemeral, container, has_ttl] =
        ["s", "e", "c", "t"].map(|flag| arguments.has(flag));
    if container && (ephemeral || sequential) {
        return usage(
            "-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential.",
        );
    }
    if has_ttl && ephemeral {
        return usage("TTLs cannot be used with Ephemeral znodes");
    }
    if has_ttl && container {
        return usage("TTLs cannot be used with Container znodes");
    }

    let ttl_ms = spec.number(arguments, "t")?;
    if ttl_ms.is_some_and(|ms| Owner::Ttl(ms).encode().is_none()) {
        let text = format!("ttl must be positive and cannot be larger than: {TTL_MAX_MS}");
        return usage(&text);
    }

    let mode = match (sequential, ephemeral, has_ttl) {
        _ if container => CreateMode::Container,
        (true, true, _) => CreateMode::EphemeralSequential,
        (false, true, _) => CreateMode::Ephemeral,
        (true, false, true) => CreateMode::PersistentSequentialWithTtl,
        (false, false, true) => CreateMode::PersistentWithTtl,
        (true, false, false) => CreateMode::PersistentSequential,
        (false, false, false) => CreateMode::Persistent,
    };

    let data = arguments.words.get(1).map(|data| Bytes::copy_from_slice(data.as_bytes()));
    let acl = acl(arguments.words.get(2).map_or(OPEN_ACL, String::as_str))?;
    let create = CreateRequest { path: arguments.word(0).into(), data, acl, flags: mode.to_wire() };
    Ok(WriteCommand::Create { create, mode, ttl_ms: ttl_ms.unwrap_or(0) })
}

/// Parses an ACL. Unlike `zkCli.sh`, which skips invalid entries, this rejects the whole ACL,
/// because the remaining entries could grant too much or too little access.
fn acl(text: &str) -> Result<Vec<Acl>, CliError> {
    let wrong = || {
        let entry = text.split(',').find(|entry| parse_acl(entry).is_none()).unwrap_or(text);
        let perms = entry.split_once(':').and_then(|(_, rest)| rest.rsplit_once(':'));
        let letter = perms.and_then(|(_, perms)| perms.chars().find(|c| !"cdrwa".contains(*c)));
        CliError::Usage(match letter {
            Some(letter) => format!("Unknown perm type: {letter}"),
            None => format!("{entry} does not have the form scheme:id:perm"),
        })
    };
    parse_acl(text).ok_or_else(wrong)
}

impl WriteCommand {
    /// Executes the command against the server.
    ///
    /// # Errors
    /// Fails if a request fails.
    pub async fn run(&self, connection: &impl CliSession) -> Result<CommandOutput, CliError> {
        match self {
            WriteCommand::Create { create, mode, ttl_ms } => {
                let path = &create.path;
                let create = create.clone();
                let request = match mode {
                    CreateMode::Container => Request::CreateContainer(create),
                    mode if mode.is_ttl() => {
                        Request::CreateTtl(CreateTtlRequest { create, ttl_ms: *ttl_ms })
                    }
                    _ => Request::Create(create),
                };
                match connection.request_for_path(path, request).await? {
                    Response::Create { path } | Response::Create2 { path, .. } => {
                        Ok(CommandOutput::Created(path))
                    }
                    other => Err(unexpected_response(&other)),
                }
            }
            WriteCommand::Set { path, data, version, stat: wanted } => {
                let data = Some(data.clone());
                let set = SetDataRequest { path: path.clone(), data, version: *version };
                let stat = connection.write(Root::Chroot, path, Request::SetData(set)).await?;
                Ok(if *wanted { CommandOutput::Stat(stat) } else { CommandOutput::Done })
            }
            WriteCommand::Delete { path, version } => {
                delete(connection, path, *version).await?;
                Ok(CommandOutput::Done)
            }
            WriteCommand::DeleteAll { path, batch } => delete_all(connection, path, *batch).await,
            WriteCommand::SetAcl { path, acl, version, stat: wanted, all: false } => {
                let set = SetAclRequest { path: path.clone(), acl: acl.clone(), version: *version };
                let stat = connection.write(Root::Chroot, path, Request::SetAcl(set)).await?;
                Ok(if *wanted { CommandOutput::Stat(stat) } else { CommandOutput::Done })
            }
            WriteCommand::SetAcl { path, acl, version, all: true, .. } => {
                let mut failed = Vec::new();
                for path in list_subtree(connection, path, false).await? {
                    let set =
                        SetAclRequest { path: path.clone(), acl: acl.clone(), version: *version };
                    match connection.write(Root::Chroot, &path, Request::SetAcl(set)).await {
                        Ok(_) => {}
                        Err(error @ CliError::Refused { .. }) => failed.push(error.to_string()),
                        Err(error) => return Err(error),
                    }
                }
                if failed.is_empty() {
                    Ok(CommandOutput::Done)
                } else {
                    Err(CliError::Failed(failed.join("\n")))
                }
            }
            WriteCommand::AddAuth { scheme, auth } => {
                let auth = AuthRequest { scheme: scheme.clone(), auth: auth.clone() };
                connection.send_request(Request::Auth(auth)).await?;
                Ok(CommandOutput::Done)
            }
        }
    }
}

async fn delete(connection: &impl CliSession, path: &Path, version: i32) -> Result<(), CliError> {
    let request = Request::Delete(DeleteRequest { path: path.clone(), version });
    connection.request_for_path(path, request).await.map(drop)
}

/// Deletes a znode and all its descendants, deepest first.
async fn delete_all(
    connection: &impl CliSession,
    top: &Path,
    batch: usize,
) -> Result<CommandOutput, CliError> {
    let mut paths = vec![top.clone()];
    let mut at = 0;
    while let Some(parent) = paths.get(at).cloned() {
        let (names, _) = connection.children(Root::Chroot, &parent, false).await?;
        paths.extend(names.iter().map(|name| child_path(&parent, name)));
        at += 1;
    }

    // Children must be deleted before their parents.
    paths.reverse();
    if batch == 0 {
        for path in &paths {
            delete(connection, path, ANY_VERSION).await?;
        }
        return Ok(CommandOutput::Done);
    }

    let mut rest = &paths[..];
    while !rest.is_empty() {
        let some;
        (some, rest) = rest.split_at(batch_len(rest, batch));
        let delete = |path: &Path| {
            MultiOp::Delete(DeleteRequest { path: path.clone(), version: ANY_VERSION })
        };
        let request = Request::Multi(some.iter().map(delete).collect());
        let results = match connection.request_for_path(top, request).await? {
            Response::Multi(results) => results,
            other => return Err(unexpected_response(&other)),
        };
        if results.iter().any(|result| matches!(result, MultiResult::Error(_))) {
            return Err(CliError::Failed("Failed to delete some node(s) in the subtree!".into()));
        }
    }
    Ok(CommandOutput::Done)
}

/// Returns how many of the first paths fit into one transaction, which is at least one.
fn batch_len(paths: &[Path], count_max: usize) -> usize {
    let mut bytes = 0;
    let fitting = paths.iter().take(count_max).take_while(|path| {
        bytes += DELETE_HEADER_LEN + path.len();
        bytes <= BATCH_BYTES_MAX
    });
    fitting.count().max(1)
}

#[cfg(test)]
mod tests {
    use super::super::command::Command;
    use super::super::command::tests::parse;
    use super::*;

    fn created(line: &str) -> (CreateRequest, i64) {
        match parse(line) {
            Ok(Command::Write(WriteCommand::Create { create, ttl_ms, .. })) => (create, ttl_ms),
            other => panic!("{line}: {other:?}"),
        }
    }

    #[test]
    fn base64_is_decoded_as_in_java() {
        for data in ["YQ==", "YQ", "YR=="] {
            assert_eq!(parse(&format!("set -b /a {data}")), parse("set /a a"), "{data}");
        }
    }

    #[test]
    fn create_options_select_create_mode() {
        for (options, flags) in
            [("", 0), ("-e", 1), ("-s", 2), ("-e -s", 3), ("-c", 4), ("-t 9", 5), ("-s -t 9", 6)]
        {
            let (create, ttl_ms) = created(&format!("create {options} /a"));
            assert_eq!((create.flags, ttl_ms), (flags, if flags > 4 { 9 } else { 0 }), "{options}");
        }
        let (create, _) = created("create /a \"\" world:anyone:r");
        assert_eq!((create.data, create.acl[0].perms), (Some(Bytes::new()), 1));
        let (create, _) = created("create /a");
        assert_eq!((create.data, create.acl[0].perms), (None, 31));
        for (line, said) in [
            ("create -c -s /a", "-c cannot be combined"),
            ("create -t 1 -e /a", "TTLs cannot be used with Ephemeral znodes"),
            ("create -t 0 /a", "ttl must be positive and cannot be larger than: 1099511627775"),
            ("create -t x /a", "create -t: invalid number 'x'"),
            ("create /a d foo", "foo does not have the form scheme:id:perm"),
            ("create /a d world:anyone:r,ip:1.2.3.4:rx", "Unknown perm type: x"),
            ("set -b /a %", "% is not base64"),
        ] {
            let refused = parse(line).expect_err("parsing should fail").to_string();
            assert!(refused.starts_with(said), "{line}: {refused}");
        }
    }
}
