//! Damage to the synced data of voters: zeroed sectors and flipped bytes.
//!
//! The records beyond `durableZxid` get only a wrong checksum. Other damage there can look like the
//! end of the log, and Zablab then starts without them, as ZooKeeper does.

use zablab_core::prng::Prng;
use zablab_core::storage::FileId;
use zablab_core::storage::mark::HistoryMark;
use zablab_core::storage::names::DURABLE_ZXID;
use zablab_core::storage::txnlog::{Record, SECTOR_LEN};
use zablab_core::types::{ServerId, Zxid};

use super::{Stage, crash, pick, shuffled, start};
use crate::fuzz::random::one_in;
use crate::simulation::disk::{Disk, record_end};
use crate::simulation::fault::{CorruptionTarget, Fault};
use crate::simulation::world::World;

/// The offset of a log record's transaction, after the checksum and the length.
const TXN_OFFSET: u64 = 12;

/// Generates the stages that damage the disks of `victims`.
pub(super) fn stages(prng: &mut Prng, world: &World, victims: &[ServerId]) -> Vec<Stage> {
    if one_in(prng, 2) {
        return restart_with_lagging_voters(prng, world, victims);
    }
    let mut stages = vec![Stage::Commit(prng.below(20) as usize)];
    for victim in victims.iter().copied() {
        stages.extend(match prng.below(3) {
            0 => [Stage::Damage(victim), Stage::Run(prng.below(200)), crash(victim), start(victim)],
            _ => [crash(victim), Stage::Damage(victim), start(victim), Stage::Run(prng.below(200))],
        });
    }
    stages
}

/// Commits writes while a minority is down, stops the ensemble and damages the victims. The victims
/// and that minority then start first, so that no running server has an intact copy of the writes.
fn restart_with_lagging_voters(prng: &mut Prng, world: &World, victims: &[ServerId]) -> Vec<Stage> {
    let voters = || world.config().voters();
    let mut lagging = shuffled(prng, voters().filter(|sid| !victims.contains(sid)));
    let up_to_date = lagging.split_off((voters().count() - 1) / 2);

    let mut stages = vec![Stage::KeepDown(lagging.iter().copied().collect())];
    stages.extend(lagging.iter().copied().map(crash));
    stages.push(Stage::Commit(4 + prng.below(30) as usize));

    stages.push(Stage::KeepDown(up_to_date.iter().copied().collect()));
    stages.extend(up_to_date.iter().chain(victims).copied().map(crash));
    stages.extend(victims.iter().copied().map(Stage::Damage));

    stages.extend(shuffled(prng, lagging.iter().chain(victims).copied()).into_iter().map(start));
    stages.push(Stage::Run(100 + prng.below(200)));
    stages
}

/// Chooses one fault for a server's disk, unless the server has not restarted since the last one.
pub(super) fn choose_damage(prng: &mut Prng, world: &World, server: ServerId) -> Option<Fault> {
    if !world.checker().is_disk_trusted(server) {
        return None;
    }

    let node = world.node(server)?;
    let disk = node.disk();
    let files = disk.data_files();
    let index = if one_in(prng, 2) { 0 } else { prng.below(files.len() as u64) as usize };
    let file = files.get(index)?;

    let mut spared =
        if file.log_start().is_some() { disk.durable_records(file) } else { Vec::new() };
    spared.retain(|record| Some(record.zxid) > durable_mark(disk));

    if !node.is_up() && !one_in(prng, 3) {
        let mask = choose_sectors(prng, disk.read(file)?.len() as u64, &spared)?;
        return Some(Fault::LoseSectors { server, mask, syncs: index as u32 });
    }
    let (of, at) = choose_byte(prng, disk, file, &spared)?;
    Some(Fault::FlipByte { server, of, at })
}

/// Returns the mask of one or several sectors, none of which overlaps the records `spared`.
fn choose_sectors(prng: &mut Prng, file_len: u64, spared: &[Record]) -> Option<u32> {
    let bit = |sector: u64| 1_u32 << (sector % u64::from(u32::BITS));
    let sectors =
        |record: &Record| record.offset / SECTOR_LEN..record_end(record).div_ceil(SECTOR_LEN);
    let spared = spared.iter().flat_map(sectors).fold(0, |mask, sector| mask | bit(sector));
    let all = (0..file_len.div_ceil(SECTOR_LEN)).map(bit);
    let allowed: Vec<u32> = all.filter(|bit| bit & spared == 0).collect();
    let more = if one_in(prng, 4) { prng.next_u64() as u32 & !spared } else { 0 };
    Some(pick(prng, &allowed)? | more)
}

/// Chooses a byte of `file`. In the records `spared`, the length and the terminator stay intact.
fn choose_byte(
    prng: &mut Prng,
    disk: &Disk,
    file: &FileId,
    spared: &[Record],
) -> Option<(CorruptionTarget, u32)> {
    let anywhere = prng.next_u64() as u32;
    if let Some(zxid) = file.snapshot_end() {
        return Some((CorruptionTarget::Snapshot(zxid), anywhere));
    }
    if file.log_start().is_none() {
        let of = pick(prng, &[CorruptionTarget::AcceptedEpoch, CorruptionTarget::CurrentEpoch])?;
        return Some((of, anywhere));
    }

    let records = disk.durable_records(file);
    let record = pick(prng, &records.iter().collect::<Vec<_>>())?;
    let at = if spared.contains(record) {
        (TXN_OFFSET + prng.below(record.txn.len() as u64)) as u32
    } else {
        anywhere
    };
    Some((CorruptionTarget::Record(record.zxid), at))
}

/// Returns the zxid up to which the server has recorded its log as synced.
fn durable_mark(disk: &Disk) -> Option<Zxid> {
    let text = disk.read(disk.files().find(|file| file.name == DURABLE_ZXID)?)?;
    HistoryMark::decode(&text).map(|(mark, _)| mark.zxid)
}
