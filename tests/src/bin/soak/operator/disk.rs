//! Damages, copies and inspects the data directory of a server.

use std::fs;
use std::io;
use std::ops::Range;
use std::path::{Path, PathBuf};

use zablab_harness::power::SECTOR_LEN;
use zablab_harness::txnlog;

use super::ledger::VALUE_LEN;
use super::steps::{Age, Damage};

const SECTOR: usize = SECTOR_LEN as usize;
/// The offset in a record of the third byte of its length.
const LENGTH_BYTE: usize = 10;
/// An offset in the record of a write that is past its header and path.
const VALUE_OFFSET: usize = 80;

/// Applies `damage` to the stopped server in `folder`. Returns false if it has no such file.
///
/// # Errors
/// Fails if the files cannot be read or written.
pub fn apply(folder: &Path, damage: Damage) -> io::Result<bool> {
    let is_snapshot = damage.is_to_snapshot();
    let files = txnlog::files(folder, if is_snapshot { "snapshot." } else { "log." })?;
    for path in files.iter().rev() {
        let mut file = fs::read(path)?;
        // The two implementations roll their logs at different times. Skipping the logs without a
        // write makes the damage comparable.
        if !is_snapshot && writes(&file).is_empty() {
            if damage == Damage::DeletedLog {
                fs::remove_file(path)?;
            }
            continue;
        }

        edit(&mut file, damage);
        if damage == Damage::DeletedLog {
            fs::remove_file(path)?
        } else {
            fs::write(path, file)?
        }
        return Ok(true);
    }
    Ok(false)
}

/// Returns the records of `log` that create a znode, as opposed to a session.
fn writes(log: &[u8]) -> Vec<Range<usize>> {
    txnlog::records(log).into_iter().filter(|record| record.len() > VALUE_LEN).collect()
}

fn edit(file: &mut Vec<u8>, damage: Damage) {
    let writes = writes(file);
    let len = file.len();
    let record = |age| match age {
        Age::Old => writes[0].start,
        Age::Recent => writes[writes.len().saturating_sub(3)].start,
        Age::Last => writes[writes.len() - 1].start,
    };

    match damage {
        Damage::ZeroedValue(age) => {
            let sector = (record(age) + VALUE_OFFSET).next_multiple_of(SECTOR);
            file[sector..][..SECTOR].fill(0);
        }
        Damage::ZeroedHeader(age) => file[record(age) / SECTOR * SECTOR..][..SECTOR].fill(0),
        Damage::FlippedValue(age) => file[record(age) + VALUE_OFFSET] ^= 0xff,
        Damage::FlippedLength(age) => file[record(age) + LENGTH_BYTE] ^= 0x10,
        Damage::TruncatedInside(age) => file.truncate(record(age) + VALUE_OFFSET),
        Damage::TruncatedBefore(age) => file.truncate(record(age)),
        Damage::FlippedSnapshot => file.iter_mut().skip(len / 2).take(1).for_each(|it| *it ^= 0xff),
        Damage::TruncatedSnapshot => file.truncate(len / 2),
        Damage::DeletedLog => {}
    }
}

/// Returns the path and checksum of each log and snapshot of the server in `folder`.
///
/// # Errors
/// Fails if the files cannot be read.
pub fn checksums(folder: &Path) -> io::Result<Vec<(PathBuf, u32)>> {
    let files = [txnlog::files(folder, "log.")?, txnlog::files(folder, "snapshot.")?].concat();
    files.into_iter().map(|path| Ok((path.clone(), crc32fast::hash(&fs::read(path)?)))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn damage_hits_the_chosen_write() {
        let record =
            |len: usize| [&[7; 8], &(len as u32).to_be_bytes()[..], &vec![1; len], b"B"].concat();
        let log =
            [vec![9; txnlog::HEADER_LEN], record(40), record(VALUE_LEN + 80).repeat(5)].concat();
        let intact = writes(&log);
        for (age, index) in [(Age::Old, 0), (Age::Recent, 2), (Age::Last, 4)] {
            let edited = |damage| {
                let mut file = log.clone();
                edit(&mut file, damage);
                file
            };
            for damage in [Damage::ZeroedValue(age), Damage::FlippedValue(age)] {
                let file = edited(damage);
                assert_eq!(writes(&file), intact);
                let changed = |record: &Range<usize>| file[record.clone()] != log[record.clone()];
                assert_eq!(intact.iter().position(changed), Some(index));
            }
            for damage in [Damage::FlippedLength, Damage::TruncatedInside, Damage::TruncatedBefore]
            {
                assert_eq!(writes(&edited(damage(age))), intact[..index]);
            }
        }
    }
}
