//! `zablab dump`: inspects the data files of Zablab or ZooKeeper. Files are read incrementally and
//! never modified.
//!
//! The core decodes the file formats. For recovery at startup, see [`storage::open`].

mod describe;
mod files;
mod output;
mod repair;
mod znode;

use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

use clap::Args;
use zablab_core::storage::{FileId, StorageDir};
use zablab_core::types::Zxid;

use self::output::Output;
use crate::common::failure::Failure;
use crate::common::file_system::is_known_to_exist;
use crate::server::storage::{self, Disk};
use crate::tools::data_dir::DataDir;

/// The text printed after the options in `--help`.
pub const HELP: &str = "\
Prints every transaction of a log, or every session and znode of a snapshot. For a data directory,
prints the transactions of all logs and a summary of each snapshot. Corruption is reported with its
file and byte offset, and does not stop the output.

  zablab dump /data                                      print all transactions
  zablab dump /data --check                              verify the files and check startup
  zablab dump /data --path /a                            print the history of /a
  zablab dump /data --path /a --at 0x200000005           print /a as of that transaction
  zablab dump /data --repair-to /new                     write a copy without the corrupt parts

A value of more than 80 characters is shortened, and followed by \"...\" and its size.

With --json, each item is a one-line object with whole values. Zxids and session ids are
hexadecimal strings, and non-UTF-8 data is base64-encoded, as indicated by \"encoding\".

Exit codes: 0 success, nothing is corrupt or missing; 1 data is corrupt, a transaction may be
missing (including from a repaired copy), or the znode did not exist; 2 invalid arguments; 3 a file
cannot be read or written.";

/// Arguments of `dump`.
#[derive(Debug, Args)]
pub struct DumpArgs {
    /// Transaction logs, snapshots, data directories or configuration files.
    #[arg(required = true, value_name = "FILE|DATADIR|ZOO.CFG")]
    pub of: Vec<PathBuf>,
    /// Transaction log directory, if different from DATADIR.
    #[arg(long, value_name = "DATALOGDIR")]
    pub logs: Option<PathBuf>,
    /// Only verify the files and check that a server would start on them.
    #[arg(long, conflicts_with_all = ["path", "at", "repair_to"])]
    pub check: bool,
    /// Print only this znode: its history, or its state if --at is given.
    #[arg(long, value_name = "ZNODE", conflicts_with = "repair_to")]
    pub path: Option<String>,
    /// Print the state as of this transaction.
    #[arg(long, value_name = "ZXID", value_parser = parse_zxid, conflicts_with = "repair_to")]
    pub at: Option<Zxid>,
    /// Write a repaired copy to this new directory and report what was left out.
    #[arg(long, value_name = "DIR")]
    pub repair_to: Option<PathBuf>,
    /// When repairing, keep transactions that can be decoded but have a wrong checksum.
    #[arg(long, requires = "repair_to")]
    pub keep_changed: bool,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

/// The file or data directory that an argument refers to.
enum Target {
    File(Box<Disk>, FileId, FileKind),
    Dir(DataDir),
}

/// The type of a data file.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum FileKind {
    Log,
    Snapshot,
}

/// Runs the command.
///
/// # Errors
/// Fails with one of the exit codes listed in [`HELP`].
pub fn dump(args: &DumpArgs) -> Result<(), Failure> {
    let of_one = [("--logs", args.logs.is_some()), ("--repair-to", args.repair_to.is_some())];
    if let Some((option, _)) = of_one.iter().find(|(_, given)| *given && args.of.len() > 1) {
        return Err(Failure::config(format!("{option} requires a single DATADIR")));
    }
    if let Some(path) = args.path.as_deref()
        && !zablab_core::tree::path::is_valid(path)
    {
        return Err(Failure::config(format!("invalid znode path {path:?}")));
    }

    let mut output = Output::new(args.json, args.check || args.repair_to.is_some());
    for path in &args.of {
        match name(path, args.logs.as_deref())? {
            Target::File(disk, file, kind) => {
                if let Some(destination) = &args.repair_to {
                    let file = (&*disk, &file, kind);
                    repair::repair_file(file, destination, args.keep_changed, &mut output)?;
                } else if args.path.is_some() || args.at.is_some() {
                    let why = "--path and --at require a data directory";
                    return Err(Failure::config(format!("{}: {why}", path.display())));
                } else {
                    files::dump_file(&disk, &file, kind, !args.check, &mut output)?;
                }
            }
            Target::Dir(dir) => run_on_dir(&dir, args, &mut output)?,
        }
    }
    output.finish()
}

fn run_on_dir(dir: &DataDir, args: &DumpArgs, out: &mut Output) -> Result<(), Failure> {
    if args.repair_to.is_some() {
        dir.require_unused()?;
    }
    dir.require_readable()?;
    if let Some(pid) = storage::holder_pid(&dir.data) {
        eprint_line!("in use by process {pid}: the newest log may end with a partial record");
    }
    match (&args.repair_to, args.path.as_deref(), args.at) {
        (Some(destination), ..) => repair::repair_dir(dir, destination, args.keep_changed, out),
        (None, Some(path), None) => znode::print_history(dir, path, out),
        (None, Some(path), Some(at)) => znode::print_znode_at(dir, path, at, out),
        (None, None, Some(at)) => znode::print_tree(dir, at, out),
        (None, None, None) => files::dump_dir(dir, !args.check, out),
    }
}

/// Identifies a data file by its magic number or name. Any other file is treated as a configuration
/// file.
fn name(path: &Path, logs: Option<&Path>) -> Result<Target, Failure> {
    if path.is_dir() {
        return DataDir::resolve(path, logs).map(Target::Dir);
    }

    let unreadable = |error| Failure::data(format!("{}: {error}", path.display()));
    let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let id = FileId { folder: StorageDir::for_file_name(&name), name };
    if id.is_data_file() && is_known_to_exist(path) && !path.is_file() {
        return Err(Failure::data(format!("{}: not a regular file", path.display())));
    }

    let mut magic = [0; 4];
    let opened = File::open(path).and_then(|mut file| file.read(&mut magic));
    opened.map_err(unreadable)?;
    let kind = match &magic {
        b"ZKLG" => FileKind::Log,
        b"ZKSN" => FileKind::Snapshot,
        _ if id.log_start().is_some() => FileKind::Log,
        _ if id.snapshot_end().is_some() => FileKind::Snapshot,
        _ => return DataDir::resolve(path, logs).map(Target::Dir),
    };

    let dir = path.parent().filter(|dir| !dir.as_os_str().is_empty());
    let disk = Disk::for_dir(dir.unwrap_or(Path::new(".")));
    Ok(Target::File(Box::new(disk), id, kind))
}

/// Parses a zxid in the hexadecimal form that Zablab and ZooKeeper print.
fn parse_zxid(text: &str) -> Result<Zxid, String> {
    let digits = text.strip_prefix("0x").ok_or("expected a hex zxid such as 0x200000005")?;
    let number = u64::from_str_radix(digits, 16);
    number.map(Zxid).map_err(|error| error.to_string())
}
