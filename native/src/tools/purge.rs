//! `purge`: removes old snapshots and logs, as `zkCleanup.sh` does.

use std::path::{Path, PathBuf};

use clap::Args;
use zablab_core::limits::SNAPSHOTS_KEPT_MIN;

use crate::common::failure::Failure;
use crate::server::script_variables::find_config;
use crate::server::storage::{self, PlannedPurge, replaced_summary};
use crate::tools::data_dir::DataDir;

/// Arguments of `purge`.
#[derive(Debug, Args)]
pub struct PurgeArgs {
    /// Data directories or configuration files. Default: $ZOOCFG or zoo.cfg, in $ZOOCFGDIR.
    #[arg(value_name = "ZOO.CFG|DATADIR")]
    pub of: Vec<PathBuf>,
    /// Transaction log directory, if different from DATADIR.
    #[arg(long, value_name = "DATALOGDIR")]
    pub logs: Option<PathBuf>,
    /// Number of snapshots to keep (at least 3). Default: autopurge.snapRetainCount.
    #[arg(long, value_name = "N")]
    #[arg(value_parser = clap::value_parser!(u32).range(SNAPSHOTS_KEPT_MIN as i64..))]
    pub keep: Option<u32>,
    /// List the files that would be removed without removing them.
    #[arg(long)]
    pub dry_run: bool,
}

/// Purges each of the directories.
///
/// # Errors
/// Fails at the first directory that cannot be purged.
pub fn purge(args: &PurgeArgs) -> Result<(), Failure> {
    if args.logs.is_some() && args.of.len() > 1 {
        return Err(Failure::config("--logs cannot be used with more than one DATADIR"));
    }
    if args.of.is_empty() {
        return purge_one(&find_config(None)?, args);
    }
    args.of.iter().try_for_each(|path| purge_one(path, args))
}

fn purge_one(path: &Path, args: &PurgeArgs) -> Result<(), Failure> {
    let dir = DataDir::resolve(path, args.logs.as_deref())?;
    let keep = match args.keep {
        Some(keep) => keep as usize,
        None => dir.keep.clone()?.unwrap_or(SNAPSHOTS_KEPT_MIN),
    };

    // Only Zablab takes the lock that prevents a purge from racing with a log truncation.
    if !args.dry_run && storage::holder_pid(&dir.data).is_none() {
        dir.require_unused()?;
    }

    dir.require_readable()?;
    let mut disk = dir.disk();
    let name = dir.data.display();
    let planned = PlannedPurge::new(&disk, keep).map_err(Failure::data)?;
    let size_mb = planned.bytes_freed(&disk) as f64 / 1e6;
    let (verb, purged) = if args.dry_run {
        ("would be removed", planned)
    } else {
        ("removed", planned.execute(&mut disk).map_err(Failure::data)?)
    };

    for file in purged.files() {
        print_line!("{}", disk.path(file).display());
    }
    if let Some(summary) = replaced_summary(&disk, &disk.list().map_err(Failure::data)?) {
        print_line!("{name}: {summary}");
    }

    let count = purged.files().count();
    match purged.purge.oldest {
        Some(oldest) if count > 0 => print_line!(
            "{name}: {count} files, {size_mb:.1} MB, {verb}; keeping {keep} snapshots from {oldest}"
        ),
        None if count > 0 => print_line!("{name}: {count} files, {size_mb:.1} MB, {verb}"),
        Some(_) => print_line!("{name}: nothing to remove"),
        None => {
            print_line!("{name}: nothing to remove, there are fewer than {keep} valid snapshots")
        }
    }
    Ok(())
}
