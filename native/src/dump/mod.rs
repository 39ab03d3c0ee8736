//! `zablab dump`: what lies on disk, of this server or of ZooKeeper's own. It reads the files a
//! part at a time and never writes to them.
//!
//! What the bytes mean is the core's. Not here: what a start makes of a data directory (see
//! [`crate::storage::open`]).

mod describe;
mod files;
mod repair;
mod sheet;
mod znode;

use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

use clap::Args;
use zablab_core::storage::{FileId, Folder};
use zablab_core::types::Zxid;

use self::sheet::Sheet;
use crate::data_dir::DataDir;
use crate::failure::Failure;
use crate::storage::{self, Disk};

/// What the help ends with.
pub const HELP: &str = "\
Of a log each transaction is told; of a snapshot each session and znode; of a data directory the
transactions of all its logs, and of its snapshots a line. What is damaged is told with its file and
byte, and does not end the output.

  zablab dump /data                                      every transaction that is there
  zablab dump /data --check                              is it whole, and does a server start on it?
  zablab dump /data --path /a                            what happened to /a
  zablab dump /data --path /a --at 0x200000005           what was in /a after that transaction
  zablab dump /data --repair-to /new                     a copy without what is damaged

With --json each of these is an object in a line of its own; zxids and sessions are texts in hex,
and data that is not UTF-8 is in base64, as \"encoding\" says.

Exit codes: 0 done, and nothing is damaged or missing; 1 something is damaged, a transaction may be
missing (also from a copy), or the znode was not there; 2 the arguments cannot be used; 3 a file
cannot be read or written.";

/// Arguments of `dump`.
#[derive(Debug, Args)]
pub struct DumpArgs {
    /// Logs, snapshots, data directories, or configurations that name one.
    #[arg(required = true, value_name = "FILE|DATADIR|ZOO.CFG")]
    pub of: Vec<PathBuf>,
    /// Where the logs are, if not in DATADIR.
    #[arg(long, value_name = "DATALOGDIR")]
    pub logs: Option<PathBuf>,
    /// Tell only whether the files are whole, and whether a server starts on them.
    #[arg(long, conflicts_with_all = ["path", "at", "repair_to"])]
    pub check: bool,
    /// Tell only of this znode: its history, or with --at its state.
    #[arg(long, value_name = "ZNODE", conflicts_with = "repair_to")]
    pub path: Option<String>,
    /// Tell the state after this transaction.
    #[arg(long, value_name = "ZXID", value_parser = zxid, conflicts_with = "repair_to")]
    pub at: Option<Zxid>,
    /// Write a copy to this new folder that a server starts on, and tell what was left out.
    #[arg(long, value_name = "FOLDER")]
    pub repair_to: Option<PathBuf>,
    /// In the copy, keep transactions that can be read though their checksums are wrong.
    #[arg(long, requires = "repair_to")]
    pub keep_changed: bool,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

/// What an argument names.
enum Named {
    File(Box<Disk>, FileId, Kind),
    Dir(DataDir),
}

/// What a file is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Kind {
    Log,
    Snapshot,
}

/// Runs the command.
///
/// # Errors
/// What the exit codes say.
pub fn dump(args: &DumpArgs) -> Result<(), Failure> {
    let of_one = [("--logs", args.logs.is_some()), ("--repair-to", args.repair_to.is_some())];
    if let Some((option, _)) = of_one.iter().find(|(_, given)| *given && args.of.len() > 1) {
        return Err(Failure::config(format!("{option} belongs to one DATADIR, there are several")));
    }
    if let Some(path) = args.path.as_deref()
        && !zablab_core::tree::path::is_valid(path)
    {
        return Err(Failure::config(format!("{path:?} is no path of a znode")));
    }
    let mut sheet = Sheet::new(args.json, args.check || args.repair_to.is_some());
    for path in &args.of {
        match name(path, args.logs.as_deref())? {
            Named::File(disk, file, kind) => {
                if let Some(folder) = &args.repair_to {
                    let file = (&*disk, &file, kind);
                    repair::file(file, folder, args.keep_changed, &mut sheet)?;
                } else if args.path.is_some() || args.at.is_some() {
                    let why = "--path and --at need a whole data directory";
                    return Err(Failure::config(format!("{}: {why}", path.display())));
                } else {
                    files::file(&disk, &file, kind, !args.check, &mut sheet)?;
                }
            }
            Named::Dir(dir) => of_dir(&dir, args, &mut sheet)?,
        }
    }
    sheet.end()
}

fn of_dir(dir: &DataDir, args: &DumpArgs, sheet: &mut Sheet) -> Result<(), Failure> {
    if args.repair_to.is_some() {
        dir.require_unused()?;
    }
    if let Some(pid) = storage::holder(&dir.data) {
        eprintln!("process {pid} is writing there: the newest log may end in a part of a record");
    }
    match (&args.repair_to, args.path.as_deref(), args.at) {
        (Some(folder), ..) => repair::dir(dir, folder, args.keep_changed, sheet),
        (None, Some(path), None) => znode::history(dir, path, sheet),
        (None, Some(path), Some(at)) => znode::state(dir, path, at, sheet),
        (None, None, Some(at)) => znode::tree(dir, at, sheet),
        (None, None, None) => files::dir(dir, !args.check, sheet),
    }
}

/// A file is known by its name, or by how it begins; everything else is a configuration.
fn name(path: &Path, logs: Option<&Path>) -> Result<Named, Failure> {
    if path.is_dir() {
        return DataDir::named(path, logs).map(Named::Dir);
    }
    let unreadable = |error| Failure::data(format!("{}: {error}", path.display()));
    let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let id = FileId { folder: Folder::of(&name), name };
    if id.is_data_file() && path.exists() && !path.is_file() {
        return Err(Failure::data(format!("{}: not a regular file", path.display())));
    }
    let mut magic = [0; 4];
    let opened = File::open(path).and_then(|mut file| file.read(&mut magic));
    opened.map_err(unreadable)?;
    let kind = match &magic {
        b"ZKLG" => Kind::Log,
        b"ZKSN" => Kind::Snapshot,
        _ if id.log_start().is_some() => Kind::Log,
        _ if id.snapshot_end().is_some() => Kind::Snapshot,
        _ => return DataDir::named(path, logs).map(Named::Dir),
    };
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty());
    let disk = Disk::of_folder(folder.unwrap_or(Path::new(".")));
    Ok(Named::File(Box::new(disk), id, kind))
}

/// As this program and ZooKeeper write it.
fn zxid(text: &str) -> Result<Zxid, String> {
    let digits = text.strip_prefix("0x").ok_or("write it in hex, as in 0x200000005")?;
    let number = u64::from_str_radix(digits, 16);
    number.map(Zxid).map_err(|error| error.to_string())
}
