//! The transactions that one server has, whether in memory, in its log or in a snapshot.
//!
//! A snapshot does not list its transactions, and its zxid does not determine them: after a wiped
//! disk, the snapshot at `2:0` can lack `1:2`. A lineage therefore follows the records that a
//! server appends, and passes to a learner together with a snapshot.
//!
//! The invariants have histories of their own, which are exact only until a guarantee is broken.

use std::collections::VecDeque;
use std::hash::Hasher;
use std::sync::Arc;

use zablab_core::sorted::sort;
use zablab_core::storage::in_memory;
use zablab_core::storage::txnlog::{LogScanner, ScanResult};
use zablab_core::txn::LogRecord;
use zablab_core::types::Zxid;
use zablab_core::wire::txn;

use crate::simulation::disk::Disk;
use crate::simulation::fingerprint::Fnv;

/// The most records that a lineage keeps. Of older transactions, it knows only the zxids.
const RECORDS_MAX: usize = 48;

/// A transaction. Unlike its zxid, this stays unique if an epoch is used twice.
#[derive(Clone, Debug)]
pub(crate) struct Transaction {
    pub(crate) record: Arc<LogRecord>,
    origin: Origin,
}

/// The hash of the first record of an epoch, if that record is known.
type Origin = Option<u64>;

/// Transactions with consecutive zxids.
#[derive(Clone, Copy, Debug)]
struct Span {
    first: Zxid,
    last: Zxid,
    origin: Origin,
}

/// A server's transactions, oldest first.
#[derive(Clone, Debug, Default)]
pub(crate) struct Lineage {
    /// The transactions up to this zxid are in a snapshot that was not written during the run.
    unknown_through: Option<Zxid>,
    spans: Vec<Span>,
    newest: VecDeque<Transaction>,
}

impl Lineage {
    /// Returns the lineage of a disk whose past is unknown.
    pub(crate) fn of_unknown_disk(disk: &Disk) -> Lineage {
        let records = read_records(disk);
        let snapshots = || disk.files().filter_map(|file| file.snapshot_end());
        let precedes_log = |end: &Zxid| records.first().is_none_or(|first| *end < first.zxid());

        let mut lineage = Lineage::unknown(snapshots().filter(precedes_log).max());
        lineage.follow(records.iter());
        lineage.end_at(lineage.last_zxid().max(snapshots().max().unwrap_or_default()));
        lineage
    }

    /// Returns the part of this lineage that a crash has left on its server's disk.
    pub(crate) fn on_disk(mut self, disk: &Disk) -> Lineage {
        let records = read_records(disk);
        let snapshot = disk.files().filter_map(|file| file.snapshot_end()).max();
        let snapshot = snapshot.unwrap_or_default();
        if records.last().is_some_and(|last| last.zxid() >= snapshot) {
            self.follow(records.iter());
        } else {
            self.end_at(snapshot);
        }
        self
    }

    /// Returns the lineage of a snapshot with unknown contents, or an empty one.
    pub(crate) fn unknown(through: Option<Zxid>) -> Lineage {
        let unknown_through = through.filter(|zxid| *zxid != Zxid::ZERO);
        Lineage { unknown_through, ..Lineage::default() }
    }

    /// Makes the lineage end with these records, which are consecutive and oldest first.
    pub(crate) fn follow<'a>(&mut self, records: impl DoubleEndedIterator<Item = &'a LogRecord>) {
        let mut added = Vec::new();
        let mut shared = None;
        for record in records.rev() {
            if self.find(record.zxid()).is_some_and(|it| is_same_record(&it.record, record)) {
                shared = Some(record.zxid());
                break;
            }
            added.push(record);
        }

        if let Some(shared) = shared {
            self.truncate_after(shared);
        } else if let Some(first) = added.last() {
            self.truncate_after(preceding(first.zxid()));
            if !first.zxid().follows(self.last_zxid()) {
                *self = Lineage::unknown(Some(preceding(first.zxid())));
            }
        }
        for record in added.into_iter().rev() {
            self.append(record);
        }
    }

    /// Makes this the lineage of a snapshot at `zxid`, which may be the start of an epoch.
    pub(crate) fn end_at(&mut self, zxid: Zxid) {
        self.truncate_after(zxid);
        if self.last_zxid() < zxid && zxid.counter() > 0 {
            *self = Lineage::unknown(Some(zxid));
        }
    }

    fn truncate_after(&mut self, zxid: Zxid) {
        while self.newest.pop_back_if(|it| it.record.zxid() > zxid).is_some() {}
        while self.spans.pop_if(|span| span.first > zxid).is_some() {}
        if let Some(span) = self.spans.last_mut() {
            span.last = span.last.min(zxid);
        }
        if self.unknown_through.is_some_and(|through| through > zxid) {
            *self = Lineage::unknown(Some(zxid));
        }
    }

    fn append(&mut self, record: &LogRecord) {
        let zxid = record.zxid();
        // An injected bug can make a log repeat a zxid.
        self.truncate_after(preceding(zxid));

        let same_epoch = self.spans.last_mut().filter(|span| span.last.epoch() == zxid.epoch());
        let origin = match &same_epoch {
            Some(span) => span.origin,
            None if zxid.counter() == 1 => Some(hash_of(record)),
            None => None,
        };
        match same_epoch {
            Some(span) if span.last == preceding(zxid) => span.last = zxid,
            _ => self.spans.push(Span { first: zxid, last: zxid, origin }),
        }

        if self.newest.len() == RECORDS_MAX {
            self.newest.pop_front();
        }
        self.newest.push_back(Transaction { record: Arc::new(record.clone()), origin });
    }

    /// Returns the zxid of the last transaction, or that of a snapshot with unknown contents.
    pub(crate) fn last_zxid(&self) -> Zxid {
        self.spans.last().map(|span| span.last).or(self.unknown_through).unwrap_or_default()
    }

    /// Iterates over the transactions whose records are known, oldest first.
    pub(crate) fn newest(&self) -> impl DoubleEndedIterator<Item = &Transaction> {
        self.newest.iter()
    }

    /// Returns one of those transactions.
    pub(crate) fn find(&self, zxid: Zxid) -> Option<&Transaction> {
        let not_later = self.newest.iter().rev().find(|it| it.record.zxid() <= zxid);
        not_later.filter(|it| it.record.zxid() == zxid)
    }

    /// Returns whether the lineage has a transaction, or `None` if that is unknown.
    pub(crate) fn contains(&self, transaction: &Transaction) -> Option<bool> {
        let zxid = transaction.record.zxid();
        if let Some(own) = self.find(zxid) {
            return Some(is_same_record(&own.record, &transaction.record));
        }
        match self.span_of(zxid) {
            Some(span) => Some(span.origin? == transaction.origin?),
            None => self.has_zxid(zxid),
        }
    }

    /// Returns whether any transaction has this zxid, or `None` if that is unknown.
    pub(crate) fn has_zxid(&self, zxid: Zxid) -> Option<bool> {
        if self.unknown_through.is_some_and(|through| zxid <= through) {
            return None;
        }
        Some(self.span_of(zxid).is_some())
    }

    /// Returns the number of transactions before `zxid`, or `None` if that is unknown.
    pub(crate) fn count_before(&self, zxid: Zxid) -> Option<u64> {
        if self.unknown_through.is_some() {
            return None;
        }
        let earlier = self.spans.iter().filter(|span| span.first < zxid);
        Some(earlier.map(|span| span.last.min(preceding(zxid)).0 - span.first.0 + 1).sum())
    }

    fn span_of(&self, zxid: Zxid) -> Option<&Span> {
        self.spans.iter().rfind(|span| (span.first..=span.last).contains(&zxid))
    }
}

fn preceding(zxid: Zxid) -> Zxid {
    Zxid(zxid.0.saturating_sub(1))
}

fn is_same_record(one: &LogRecord, other: &LogRecord) -> bool {
    // Most calls compare a record with its own copy, which can be large.
    std::ptr::eq(&*one.encoded, &*other.encoded) || one.encoded == other.encoded
}

fn hash_of(record: &LogRecord) -> u64 {
    let mut hasher = Fnv::default();
    hasher.write(&record.encoded);
    hasher.finish()
}

/// Reads each log file up to its end or its first damage.
fn read_records(disk: &Disk) -> Vec<LogRecord> {
    let mut logs: Vec<_> = disk.files().filter_map(|it| Some((it.log_start()?, it))).collect();
    sort(&mut logs);

    let mut records = Vec::new();
    for (_, file) in logs {
        let scan = disk.read(file).and_then(|it| LogScanner::open(in_memory(it)).ok().flatten());
        let Some(mut scan) = scan else { continue };
        while let Ok(ScanResult::Record(record)) = scan.next_record() {
            records.extend(txn::decode(record.txn).ok());
        }
    }
    records
}
