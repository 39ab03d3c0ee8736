//! Rebuilds the database by loading the newest intact snapshot and replaying the logs after it.
//!
//! A log ends where ZooKeeper would end it, unless the rest is known to have been synced. Other
//! damage is an error that names the file and offset. Source: ZooKeeper's `FileTxnSnapLog.restore`.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use bytes::Bytes;

use super::digests::DigestCheck;
use super::error::RecoverError;
use super::last_batch::LastBatch;
use super::listing::Listing;
use super::names::FileId;
use super::read::{ReadFile, is_zero};
use super::snapshot::{self, Snapshot, SnapshotError};
use super::txnlog::{
    Damage, HEADER_LEN, LogCorruption, LogScanner, Record, ScanError, ScanResult, UnsyncedTail,
};
use crate::committed_log::CommittedLog;
use crate::limits::COMMITTED_LOG_LEN;
use crate::reason::{Diagnostic, Reason};
use crate::tree::Database;
use crate::types::{Epoch, Zxid};
use crate::wire::txn;

/// The result of loading a snapshot and replaying the logs.
pub(super) struct ReplayResult {
    pub(super) database: Database,
    /// The most recently replayed transactions.
    pub(super) recent: CommittedLog,
    pub(super) notes: Vec<Diagnostic>,
    /// The lengths to truncate logs to, which remove torn tails and records past the limit.
    pub(super) truncations: Vec<(FileId, u64)>,
    /// See [`super::VerifiedRecovery::unconfirmed_log`].
    pub(super) unconfirmed_log: Option<(FileId, u64)>,
    /// The records of that log whose sync may have failed.
    pub(super) last_batch: LastBatch,
    /// The number and total size of the replayed transactions.
    pub(super) replayed: (u64, u64),
    /// The files that were read.
    pub(super) files_read: Vec<FileId>,
    /// See [`super::VerifiedRecovery::warnings`].
    pub(super) warnings: Vec<String>,
    /// An error that only [`super::recover_verified`] treats as fatal.
    pub(super) verification_error: Option<RecoverError>,
}

/// The point at which a replay stops.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ReplayLimit {
    /// Replay to the end of the logs.
    None,
    /// Stop at the last transaction at or before this zxid.
    AtMost(Zxid),
    /// Stop at this transaction, which must exist.
    Exactly(Zxid),
}

impl ReplayLimit {
    fn includes(self, zxid: Zxid) -> bool {
        match self {
            ReplayLimit::None => true,
            ReplayLimit::AtMost(last) | ReplayLimit::Exactly(last) => zxid <= last,
        }
    }
}

/// The reasons to refuse a damaged log that ZooKeeper would accept.
#[derive(Clone, Copy, Default)]
pub(super) struct DamagePolicy {
    /// All records up to this zxid were synced.
    pub(super) synced_through: Option<Zxid>,
    /// Whether complete records may only follow a zeroed sector, as in earlier revisions.
    pub(super) requires_hole: bool,
}

/// Loads the newest intact snapshot and replays the logs after it, up to `limit`.
///
/// # Errors
/// Returns a [`RecoverError`] if the files are corrupt or incomplete.
pub(super) fn load(
    listing: &Listing,
    limit: ReplayLimit,
    policy: DamagePolicy,
    read: &mut ReadFile<'_>,
) -> Result<ReplayResult, RecoverError> {
    let mut replay = Replay::from_snapshot(listing, limit, read)?;
    replay.policy = policy;
    replay.replay_logs(listing, read)?;
    replay.end()
}

/// The number of recent transactions that are remembered for detecting duplicate records.
const DUPLICATE_WINDOW: usize = 100_000;

/// The state of a log replay.
pub(super) struct Replay {
    loaded: ReplayResult,
    /// The zxid in the snapshot's name, after which the log is replayed.
    base: Zxid,
    limit: ReplayLimit,
    policy: DamagePolicy,
    digests: DigestCheck,
    /// The log file of the last applied record, and the zxid that precedes that file.
    current_log: Option<(FileId, Zxid)>,
    /// Corrupt snapshots newer than `base` whose zxid the replay has not reached yet.
    corrupt_snapshots: Vec<(Zxid, FileId, SnapshotError)>,
    /// The zxid counter and CRC-32 of each recently applied record.
    replayed: Vec<u64>,
}

/// A log file with the starting zxids of itself and its successor.
#[derive(Clone, Copy)]
struct LogFile<'a> {
    file: &'a FileId,
    /// The zxid in the log's name.
    first: Zxid,
    /// The zxid in the name of the next log.
    next: Option<Zxid>,
}

impl Replay {
    fn new(database: Database, digest: Option<(Zxid, u64)>, notes: Vec<Diagnostic>) -> Replay {
        Replay {
            base: database.last_zxid,
            limit: ReplayLimit::None,
            policy: DamagePolicy::default(),
            digests: DigestCheck::new(&database, digest),
            current_log: None,
            corrupt_snapshots: Vec::new(),
            replayed: Vec::new(),
            loaded: ReplayResult {
                database,
                recent: CommittedLog::new(COMMITTED_LOG_LEN),
                notes,
                truncations: Vec::new(),
                unconfirmed_log: None,
                last_batch: LastBatch::default(),
                replayed: (0, 0),
                files_read: Vec::new(),
                warnings: Vec::new(),
                verification_error: None,
            },
        }
    }

    fn from_snapshot(
        listing: &Listing,
        limit: ReplayLimit,
        read: &mut ReadFile<'_>,
    ) -> Result<Replay, RecoverError> {
        let mut corrupt_snapshots = Vec::new();
        let mut notes = Vec::new();
        for (base, file) in listing.snapshots.iter().rev().filter(|(zxid, _)| limit.includes(*zxid))
        {
            match snapshot::decode_file(|at, len| read(file, at, len)) {
                Ok(Snapshot { mut state, digest }) => {
                    state.last_zxid = *base;
                    corrupt_snapshots.retain(|(zxid, _, _)| zxid > base);
                    let mut replay =
                        Replay { limit, corrupt_snapshots, ..Replay::new(state, digest, notes) };
                    replay.loaded.files_read.push(file.clone());
                    return Ok(replay);
                }
                Err(error) => {
                    notes.push(Reason::SnapshotSkipped.message(&[file, &error]));
                    corrupt_snapshots.push((*base, file.clone(), error));
                }
            }
        }

        match (corrupt_snapshots.into_iter().next(), limit) {
            (Some((_, file, error)), _) => Err(RecoverError::NoValidSnapshot { file, error }),
            (None, ReplayLimit::AtMost(after) | ReplayLimit::Exactly(after)) => {
                Err(RecoverError::NotFound { after, last: Zxid::ZERO })
            }
            (None, ReplayLimit::None) => unreachable!("the caller checked that a snapshot exists"),
        }
    }

    /// Starts a replay from an empty tree.
    pub(super) fn from_empty_tree(note: Diagnostic) -> Replay {
        Replay::new(Database::initial(), None, [note].into())
    }

    /// Replays the newest log that can contain the first record after the snapshot, and all later
    /// logs.
    pub(super) fn replay_logs(
        &mut self,
        listing: &Listing,
        read: &mut ReadFile<'_>,
    ) -> Result<(), RecoverError> {
        let candidates: Vec<_> =
            listing.logs.iter().filter(|log| self.limit.includes(log.0)).collect();
        let from =
            candidates.iter().rposition(|(first, _)| first.0 <= self.base.0.saturating_add(1));
        for (at, (first, file)) in candidates.iter().enumerate().skip(from.unwrap_or(0)) {
            let next = candidates.get(at + 1).map(|(next, _)| *next);
            self.replay_log(LogFile { file, first: *first, next }, read)?;
        }
        Ok(())
    }

    fn replay_log(
        &mut self,
        log: LogFile<'_>,
        read: &mut ReadFile<'_>,
    ) -> Result<(), RecoverError> {
        let file = log.file;
        let failed = |error| RecoverError::from_scan_error(file, error);
        let unreadable = |error| failed(ScanError::Read(error));
        let opened = LogScanner::open(|at, len| read(file, at, len));
        let mut scan = match opened {
            Ok(Some(scan)) => scan,
            Ok(None) => return self.handle_headerless_log(log, None, read),
            Err(ScanError::Corrupt(corrupt)) => {
                return self.handle_headerless_log(log, Some(corrupt), read);
            }
            Err(error) => return Err(failed(error)),
        };

        self.loaded.files_read.push(file.clone());
        let mut last_read = None;
        let end = loop {
            let end = scan.offset();
            match scan.next_record() {
                Ok(ScanResult::Record(record)) if !self.limit.includes(record.zxid) => break end,
                Ok(ScanResult::Record(record)) => {
                    let is_first = last_read.replace(record.zxid).is_none();
                    if is_first {
                        self.check_first_record(log, record.zxid);
                    }
                    self.track_unconfirmed(log, &record, end, scan.offset());
                    self.record(file, record)?;
                }
                Ok(ScanResult::End) if end == HEADER_LEN => {
                    self.warn_if_newest_is_empty(log);
                    break end;
                }
                Ok(ScanResult::End) if self.limit != ReplayLimit::None => break end,
                Ok(ScanResult::End) => return Ok(()),
                Ok(ScanResult::Torn(damage)) => {
                    let is_end = scan.reads_as_end_of_file().map_err(unreadable)?;
                    if !is_end && !self.policy.requires_hole || self.hides_synced_records(log) {
                        return Err(failed(LogCorruption { offset: end, damage }.into()));
                    }
                    self.discard_torn_record(log, end, damage);
                    break end;
                }
                Err(ScanError::Corrupt(corrupt)) => {
                    if self.policy.requires_hole && !scan.is_hole().map_err(unreadable)? {
                        return Err(failed(corrupt.into()));
                    }
                    let tail = scan.unsynced_tail(corrupt).map_err(unreadable)?;
                    self.discard_tail(log, last_read, corrupt, tail)?;
                    break end;
                }
                Err(error) => return Err(failed(error)),
            }
        };

        if last_read.is_none() {
            self.check_log_without_records(log);
        }
        self.loaded.truncations.push((file.clone(), end));
        Ok(())
    }

    /// Checks that a log is named after its first transaction, `zxid`.
    fn check_first_record(&mut self, log: LogFile<'_>, zxid: Zxid) {
        if zxid != log.first {
            let why = format!("starts with transaction {zxid}");
            self.set_verification_error(RecoverError::Misnamed { file: log.file.clone(), why });
        }
    }

    /// Remembers a record of the newest log that is not known to be synced. It occupies the bytes
    /// from `start` to `end`.
    fn track_unconfirmed(&mut self, log: LogFile<'_>, record: &Record, start: u64, end: u64) {
        if log.next.is_none() && self.policy.synced_through < Some(record.zxid) {
            let unconfirmed = &mut self.loaded.unconfirmed_log;
            let (_, known_end) = unconfirmed.get_or_insert_with(|| (log.file.clone(), start));
            *known_end = end;
            self.loaded.last_batch.push(record);
        }
    }

    /// Notes the torn record at the end of a log, and warns if a crash does not explain it.
    fn discard_torn_record(&mut self, log: LogFile<'_>, end: u64, damage: Damage) {
        let file = log.file;
        self.note_torn_tail(file, end, damage);
        if log.next.is_none() && !damage.is_zero_fill() {
            self.loaded.warnings.push(format!(
                "{file} ends in a damaged record at byte {end} ({damage}), which is discarded; the \
                 file may have been truncated or changed"
            ));
        }
    }

    /// Returns whether a torn end of `log` was synced and would go unnoticed: a later transaction
    /// is durable, and the next log starts a new epoch, so its zxids reveal no gap.
    fn hides_synced_records(&self, log: LogFile<'_>) -> bool {
        let last = self.loaded.database.last_zxid;
        log.next.is_some_and(|next| next.epoch() > last.epoch())
            && self.policy.synced_through > Some(last)
    }

    /// Handles a log without a valid header. A crash can cause this only in the newest log.
    fn handle_headerless_log(
        &mut self,
        log: LogFile<'_>,
        corrupt: Option<LogCorruption>,
        read: &mut ReadFile<'_>,
    ) -> Result<(), RecoverError> {
        let file = log.file;
        let failed = |error| RecoverError::from_scan_error(file, error);
        let blank = RecoverError::BlankLog { file: file.clone() };
        if let Some(corrupt) = corrupt {
            let header =
                read(file, 0, HEADER_LEN as usize).map_err(|error| failed(error.into()))?;
            if !is_zero(&header) {
                return Err(failed(corrupt.into()));
            }
            self.note_torn_tail(file, corrupt.offset, corrupt.damage);
        }

        if log.next.is_some() {
            return Err(blank);
        }
        let after_header = read(file, HEADER_LEN, 1).map_err(|error| failed(error.into()))?;
        if !after_header.is_empty() || log.first <= self.base {
            self.set_verification_error(blank);
        }

        self.check_log_without_records(log);
        self.warn_if_newest_is_empty(log);
        self.loaded.truncations.push((file.clone(), 0));
        Ok(())
    }

    fn warn_if_newest_is_empty(&mut self, log: LogFile<'_>) {
        if log.next.is_none() {
            self.loaded.warnings.push(format!(
                "{} has no transaction: either the server failed while creating it, or the \
                 transactions from {} on are missing",
                log.file, log.first
            ));
        }
    }

    /// Checks that the name of an empty log does not imply missing transactions.
    fn check_log_without_records(&mut self, log: LogFile<'_>) {
        let file = log.file.clone();
        let last = self.loaded.database.last_zxid;
        if log.first > last && !log.first.follows(last) {
            self.set_verification_error(RecoverError::Unreached { file, zxid: log.first, last });
        }
    }

    /// Discards a log from `corrupt` onward, unless ZooKeeper refuses it or that part was synced.
    fn discard_tail(
        &mut self,
        log: LogFile<'_>,
        last_read: Option<Zxid>,
        corrupt: LogCorruption,
        tail: Option<UnsyncedTail>,
    ) -> Result<(), RecoverError> {
        let LogCorruption { offset, damage } = corrupt;
        let damaged = last_read.map_or(log.first, |last| Zxid(last.0.saturating_add(1)));
        // ZooKeeper does not truncate a log; its next log file may reuse the discarded zxids.
        let is_superseded = log.next == Some(damaged);
        let is_synced = !is_superseded && self.policy.synced_through >= Some(damaged);
        let tail = match tail {
            Some(tail) if self.limit == ReplayLimit::None && !is_synced => tail,
            Some(_) | None => {
                return Err(RecoverError::CorruptLog { file: log.file.clone(), corrupt });
            }
        };

        self.note_torn_tail(log.file, offset, damage);
        if !is_superseded && let Some((_, last)) = tail.zxids {
            self.loaded.warnings.push(format!(
                "{} ends at the damaged record at byte {offset} ({damage}), so {} complete records \
                 up to {last} are discarded. After a power failure none of them was acknowledged; \
                 otherwise the disk has lost data",
                log.file, tail.records
            ));
        }
        Ok(())
    }

    fn note_torn_tail(&mut self, file: &FileId, end: u64, damage: Damage) {
        self.loaded.notes.push(Reason::TornRecord.message(&[file, &damage, &end]));
    }

    fn set_verification_error(&mut self, error: RecoverError) {
        self.loaded.verification_error.get_or_insert(error);
    }

    fn record(&mut self, file: &FileId, record: Record) -> Result<(), RecoverError> {
        let last = self.loaded.database.last_zxid;
        if record.zxid <= self.base || record.is_repeated_error(last) {
            return Ok(());
        }

        let Record { zxid, offset, txn } = record;
        let sum = u64::from(zxid.counter()) << 32 | u64::from(crc32fast::hash(&txn));
        // ZooKeeper 3.8.0 may log transactions twice when it catches up with its leader.
        if zxid <= last && self.replayed.contains(&sum) {
            return Ok(());
        }
        if self.replayed.len() == 2 * DUPLICATE_WINDOW {
            self.replayed.drain(..DUPLICATE_WINDOW);
        }
        self.replayed.push(sum);
        if !zxid.follows(last) {
            return Err(RecoverError::Gap { file: file.clone(), offset, last, zxid });
        }

        // Copy the bytes so that the record does not keep the whole log buffer alive.
        let record = txn::decode(Bytes::copy_from_slice(&txn))
            .map_err(|error| RecoverError::BadTxn { file: file.clone(), offset, zxid, error })?;
        if self.current_log.as_ref().is_none_or(|(current_log, _)| current_log != file) {
            self.current_log = Some((file.clone(), last));
            self.digests.start_log(last, zxid);
        }
        self.loaded.database.apply(&record.header, &record.txn);
        assert_eq!(self.loaded.database.last_zxid, zxid);

        // A NEWLEADER zxid never appears in a log, so the next transaction's digest verifies the
        // state at that zxid.
        let is_checked =
            |snapshot: Zxid| snapshot.counter() == 0 && snapshot < zxid && record.digest.is_some();
        self.corrupt_snapshots
            .retain(|(snapshot, _, _)| *snapshot != zxid && !is_checked(*snapshot));
        if self.digests.detects_missing_transactions(&self.loaded.database, &record)
            && let Some((file, last)) = self.current_log.clone()
        {
            self.set_verification_error(RecoverError::DigestGap { file, last, zxid });
        }

        self.loaded.replayed.0 += 1;
        self.loaded.replayed.1 += txn.len() as u64;
        self.loaded.recent.push(record);
        Ok(())
    }

    pub(super) fn end(self) -> Result<ReplayResult, RecoverError> {
        let Replay { mut loaded, limit, corrupt_snapshots, digests, .. } = self;
        let last = loaded.database.last_zxid;
        if let ReplayLimit::Exactly(after) = limit
            && after != last
        {
            return Err(RecoverError::NotFound { after, last });
        }

        for (zxid, file, error) in corrupt_snapshots {
            if zxid.counter() != 0 {
                return Err(RecoverError::SnapshotLost { file, error, last });
            }
            loaded.verification_error = Some(RecoverError::SnapshotLost { file, error, last });
        }

        if let Some((zxid, file)) = digests.pending_snapshot_zxid().zip(loaded.files_read.first()) {
            let error = RecoverError::Unreached { file: file.clone(), zxid, last };
            // A ZooKeeper follower can apply a transaction before logging it, and gets it from the
            // leader again. Epoch 0 is that of a standalone server.
            if zxid.epoch() == Epoch(0) {
                loaded.verification_error.get_or_insert(error);
            } else {
                loaded.warnings.push(format!("{error}"));
            }
        }

        // As in ZooKeeper, a mismatch does not prevent startup, because the digest may be wrong.
        if let Some(since) = digests.first_mismatch() {
            loaded.notes.push(Reason::DigestMismatch.message(&[&last]));
            loaded.warnings.push(format!(
                "the digests have not matched the tree since {since}: a transaction is missing, or \
                 this server has diverged from its leader"
            ));
        }
        Ok(loaded)
    }
}
