//! Recovery ends a damaged log where ZooKeeper does, and refuses incomplete histories.
#![allow(clippy::unwrap_used, reason = "a panic is a test failure")]

mod marks;

use std::collections::BTreeMap;

use bytes::Bytes;
use zablab_core::config::{FilesConfig, Revision};
use zablab_core::storage::mark::HistoryMark;
use zablab_core::storage::txnlog::{encode_header, encode_record};
use zablab_core::storage::{
    FileId, FileOp, ReadError, RecoverError, StorageDir, VerifiedRecovery, Write, recover,
    recover_at_revision, recover_verified, slice_at, snapshot,
};
use zablab_core::tree::Database;
use zablab_core::txn::{CreateKind, CreateTxn, Txn, TxnHeader};
use zablab_core::types::{Epoch, SessionId, WallMs, Xid, Zxid};
use zablab_core::wire::txn;

/// A data directory and the state that results from its transactions.
#[derive(Clone)]
struct Dir {
    files: BTreeMap<String, Vec<u8>>,
    state: Database,
}

fn id(name: &str) -> FileId {
    FileId { folder: StorageDir::for_file_name(name), name: name.into() }
}

fn make_zxid(epoch: u32, counter: u32) -> Zxid {
    Zxid::new(Epoch(epoch), counter)
}

impl Dir {
    fn new() -> Dir {
        Dir { files: BTreeMap::new(), state: Database::initial() }.snapshot()
    }

    fn snapshot(self) -> Dir {
        let name = format!("snapshot.{:x}", self.state.last_zxid.0);
        let bytes: Vec<u8> = snapshot::encode_file(&self.state).flatten().collect();
        self.with(&name, &bytes)
    }

    fn with(mut self, name: &str, bytes: &[u8]) -> Dir {
        self.files.insert(name.into(), bytes.into());
        self
    }

    /// Records that the log was synced up to `zxid`.
    fn synced_through(self, zxid: Zxid) -> Dir {
        self.with("durableZxid", &HistoryMark::new(Epoch(0), zxid).encode(None))
    }

    fn without(mut self, name: &str) -> Dir {
        self.files.remove(name).unwrap();
        self
    }

    fn renamed(self, from: &str, to: &str) -> Dir {
        let bytes = self.files[from].clone();
        self.without(from).with(to, &bytes)
    }

    fn edited(mut self, name: &str, edit: impl FnOnce(&mut Vec<u8>)) -> Dir {
        edit(self.files.get_mut(name).unwrap());
        self
    }

    /// Adds a preallocated log of `count` transactions, each of which creates a znode.
    fn log(mut self, first: Zxid, count: u64, data: &[u8]) -> Dir {
        let mut log = encode_header().to_vec();
        for zxid in (first.0..first.0 + count).map(Zxid) {
            let header = TxnHeader { session: SessionId(1), cxid: Xid(1), zxid, time: WallMs(1) };
            let txn = Txn::Create(CreateTxn {
                path: format!("/{:016x}", zxid.0).into(),
                data: Some(Bytes::copy_from_slice(data)),
                acl: Vec::new(),
                kind: CreateKind::Create,
                ephemeral: false,
                parent_cversion: self.state.tree.node_count() as i32,
            });
            self.state.apply(&header, &txn);
            log.extend(encode_record(&txn::encode(&header, &txn, Some(self.state.tree.digest()))));
        }
        log.resize(log.len() + 8192, 0);
        self.with(&format!("log.{:x}", first.0), &log)
    }

    fn list(&self) -> Vec<FileId> {
        self.files.keys().map(|name| id(name)).collect()
    }

    fn reader(&self) -> impl FnMut(&FileId, u64, usize) -> Result<Bytes, ReadError> {
        |file, at, len| Ok(slice_at(&self.files[&file.name].clone().into(), at, len))
    }

    fn recover(&self) -> Result<VerifiedRecovery, RecoverError> {
        recover_verified(&self.list(), &mut self.reader(), FilesConfig::default())
    }

    fn last_zxid(&self) -> Zxid {
        self.recover().unwrap().recovery.recovered.database.last_zxid
    }

    #[track_caller]
    fn assert_refused(&self, name: &str) {
        let error = self.recover().map(|_| ()).unwrap_err().to_string();
        assert!(error.contains(name), "{error}");
    }
}

/// Returns the encoded length of a record whose znode has 100 bytes of data.
fn record_len() -> usize {
    Dir::new().log(Zxid(1), 1, &[7; 100]).files["log.1"].len() - 8192 - 16
}

/// Zeroes the second page, which contains the end of a record.
fn lose_page(log: &mut [u8]) {
    log[4096..8192].fill(0);
}

/// Returns the number of records that ZooKeeper reads from a log, or `None` if it fails. Follows
/// `FileTxnIterator.next` and `Util.readTxnBytes`.
fn records_read_by_zookeeper(log: &[u8]) -> Option<u64> {
    let (mut rest, mut count) = (&log[16..], 0);
    while let Some(length) = rest.get(8..12) {
        let length = u32::from_be_bytes(length.try_into().unwrap()) as usize;
        if length > 0xf_ffff + 1024 {
            return None;
        }
        if length == 0 || rest.get(12 + length) != Some(&b'B') {
            break;
        }
        if encode_record(&rest[12..12 + length])[..8] != rest[..8] {
            return None;
        }
        (rest, count) = (&rest[13 + length..], count + 1);
    }
    Some(count)
}

/// Asserts that recovery treats `log.1` as ZooKeeper does, with any mark that does not cover it.
#[track_caller]
fn assert_recovers_like_zookeeper(dir: Dir) -> Option<u64> {
    let expected = records_read_by_zookeeper(&dir.files["log.1"]);
    let with_epoch = dir.clone().with("acceptedEpoch", b"1").with("currentEpoch", b"1");
    let outdated = with_epoch.synced_through(Zxid(1000));
    let damaged = dir.clone().with("durableZxid", b"?");
    for dir in [dir.clone().synced_through(Zxid::ZERO), outdated, damaged, dir] {
        match expected {
            Some(count) => assert_eq!(dir.last_zxid(), Zxid(count)),
            None => dir.assert_refused("log.1 is corrupt"),
        }
    }
    expected
}

#[test]
fn a_lost_sector_ends_the_log_unless_it_causes_a_wrong_checksum() {
    let dir = Dir::new().log(Zxid(1), 10, &[7; 700]);
    let lose = |at: usize| dir.clone().edited("log.1", |log| log[at..at + 512].fill(0));
    let sectors = (512..7000).step_by(512);
    let outcomes: Vec<_> = sectors.map(|at| assert_recovers_like_zookeeper(lose(at))).collect();
    assert!(outcomes.contains(&None) && outcomes.contains(&Some(0)), "{outcomes:?}");
}

#[test]
fn a_changed_byte_has_the_same_effect_as_in_zookeeper() {
    for data in [[0; 100], [b'B'; 100]] {
        let dir = Dir::new().log(Zxid(1), 4, &data);
        for at in 16 + record_len()..16 + 2 * record_len() {
            for flip in [1, 0x80] {
                assert_recovers_like_zookeeper(dir.clone().edited("log.1", |log| log[at] ^= flip));
            }
        }
    }
    let last_length = 16 + record_len() + 8;
    let dir = Dir::new().log(Zxid(1), 2, &[7; 100]).edited("log.1", |log| log[last_length] = 0x80);
    assert_eq!(assert_recovers_like_zookeeper(dir), None);
}

#[test]
fn complete_records_after_a_hole_cause_a_warning() {
    let dir = Dir::new().log(Zxid(1), 1100, &[7; 100]).edited("log.1", |log| lose_page(log));
    let VerifiedRecovery { recovery, warnings, .. } = dir.recover().unwrap();
    let kept = (4096 - 16) / record_len();
    assert_eq!(recovery.recovered.database.last_zxid, Zxid(kept as u64));
    let end = (16 + kept * record_len()) as u64;
    let truncation = [FileOp::SetLen(id("log.1"), end), FileOp::Sync(id("log.1"))];
    assert!(recovery.repairs.ends_with(&truncation));
    let complete = 1100 - (8192 - 16_usize).div_ceil(record_len());
    let expected = format!("{complete} complete records up to 0x44c");
    assert!(warnings[0].contains(&expected), "{warnings:?}");
}

#[test]
fn stored_simulations_end_a_log_only_at_a_hole() {
    let dir = Dir::new().log(Zxid(1), 100, &[7; 100]);
    let starts = |dir: Dir| {
        let config = FilesConfig::default();
        recover_at_revision(&dir.list(), &mut dir.reader(), config, Revision::FIRST).is_ok()
    };
    assert!(starts(dir.clone().edited("log.1", |log| lose_page(log))));
    for at in [16 + 10, 16 + 11, 16 + record_len() - 1] {
        assert!(!starts(dir.clone().edited("log.1", |log| log[at] ^= 0xff)), "byte {at}");
    }
}

#[test]
fn a_hole_is_refused_if_it_was_synced_or_leaves_a_gap() {
    let log = |first| Dir::new().log(first, 100, &[7; 100]);
    let lost = |dir: Dir, name| dir.edited(name, |log| lose_page(log));
    lost(log(Zxid(1)).snapshot().synced_through(Zxid(100)), "log.1").assert_refused("log.1");
    lost(log(Zxid(1)).log(Zxid(101), 1, b""), "log.1").assert_refused("log.65");
    let (name, two_epochs) = ("log.100000001", log(make_zxid(1, 1)).log(make_zxid(2, 1), 1, b""));
    lost(two_epochs.clone(), name).assert_refused("log.200000001");
    lost(two_epochs.synced_through(make_zxid(2, 1)), name).assert_refused(name);
}

#[test]
fn a_hole_that_zookeeper_left_before_a_new_epoch_ends_the_older_log() {
    let (first, name) = (make_zxid(1, 1), "log.100000001");
    let mut torn = Dir::new().log(first, 100, &[7; 100]).files.remove(name).unwrap();
    lose_page(&mut torn);
    let kept = ((4096 - 16) / record_len()) as u64;
    let dir = Dir::new().log(first, kept, &[7; 100]).log(make_zxid(2, 1), 2, b"").with(name, &torn);
    assert_eq!((dir.last_zxid(), dir.recover().unwrap().warnings.len()), (make_zxid(2, 2), 1));
}

#[test]
fn member_lists_in_current_epoch_are_neither_read_nor_written() {
    let list = "server.1=10.0.0.1:2888:3888:participant\nversion=0";
    for rest in [list.as_bytes(), b"server.1=10.0.0.1:28", b"\xff\0\n7"] {
        let dir = Dir::new().with("acceptedEpoch", b"3");
        let dir = dir.with("currentEpoch", &[b"2\n", rest].concat());
        let VerifiedRecovery { mut recovery, warnings, .. } = dir.recover().unwrap();
        assert_eq!((recovery.recovered.epochs.current, warnings), (Epoch(2), Vec::new()));
        let write = Write::SetCurrentEpoch(Epoch(3));
        let mut ops = Vec::new();
        recovery.files.plan(&write, &mut dir.reader(), &mut ops).unwrap();
        assert!(ops.contains(&FileOp::WriteAt(id("currentEpoch.tmp"), 0, "3".into())), "{ops:?}");
    }
}

#[test]
fn accepts_lost_page_if_next_log_continues_history() {
    let kept = ((4096 - 16) / record_len()) as u64;
    let mut torn = Dir::new().log(Zxid(1), 100, &[7; 100]).files.remove("log.1").unwrap();
    lose_page(&mut torn);
    let dir = Dir::new().log(Zxid(1), kept, &[7; 100]).log(Zxid(kept + 1), 2, b"");
    let dir = dir.with("log.1", &torn);
    assert_eq!((dir.last_zxid(), dir.recover().unwrap().warnings), (Zxid(kept + 2), Vec::new()));
}

#[test]
fn zeroed_header_is_rejected_only_by_verified_recovery() {
    let dir = Dir::new().log(Zxid(1), 2, b"").log(Zxid(3), 100, &[7; 100]);
    for len in [512, dir.files["log.3"].len()] {
        let dir = dir.clone().edited("log.3", |log| log[..len].fill(0));
        dir.assert_refused("log.3");
        let recovery = recover(&dir.list(), &mut dir.reader(), FilesConfig::default()).unwrap();
        assert_eq!(recovery.recovered.database.last_zxid, Zxid(2));
        assert!(recovery.repairs.contains(&FileOp::Remove(id("log.3"))));
    }
    assert_eq!(dir.with("log.3", b"").last_zxid(), Zxid(2));
}

#[test]
fn a_lost_log_at_the_end_of_an_epoch_is_refused() {
    let dir = Dir::new().log(make_zxid(1, 1), 2, b"").log(make_zxid(2, 1), 2, b"").log(
        make_zxid(3, 1),
        2,
        b"",
    );
    assert_eq!((dir.last_zxid(), dir.recover().unwrap().warnings), (make_zxid(3, 2), Vec::new()));
    let middle = "log.200000001";
    dir.clone().without("log.100000001").assert_refused(middle);
    dir.clone().without(middle).assert_refused("log.300000001");
    dir.clone().with(middle, b"").assert_refused(middle);
    dir.clone().edited(middle, |log| log.fill(0)).assert_refused(middle);
    for len in [16, 60, 150] {
        dir.clone().edited(middle, |log| log.truncate(len)).assert_refused("log.300000001");
    }
}

#[test]
fn the_name_of_an_empty_log_reveals_a_gap() {
    let dir = Dir::new().log(Zxid(1), 2, b"").log(Zxid(3), 2, b"").log(Zxid(5), 0, b"");
    assert_eq!(dir.last_zxid(), Zxid(4));
    dir.without("log.3").assert_refused("log.5");
}

#[test]
fn a_fuzzy_snapshot_needs_the_log_up_to_its_digest() {
    let dir = Dir::new().log(Zxid(1), 2, b"").log(Zxid(3), 2, b"").snapshot();
    let dir = dir.renamed("snapshot.4", "snapshot.2");
    assert_eq!(dir.last_zxid(), Zxid(4));
    dir.without("log.3").assert_refused("snapshot.2");
}

#[test]
fn a_series_of_snapshots_without_logs_gives_a_warning() {
    let warnings = |dir: &Dir| dir.recover().unwrap().warnings.len();
    let one = Dir::new().log(Zxid(1), 2, b"").snapshot().without("log.1");
    assert_eq!(warnings(&one), 0);
    assert_eq!(warnings(&one.log(Zxid(3), 2, b"").snapshot().without("log.3")), 1);
}

#[test]
fn a_misnamed_file_is_refused_if_it_may_hold_newer_transactions() {
    let dir = Dir::new().log(Zxid(1), 2, b"").log(Zxid(3), 2, b"");
    dir.clone().renamed("log.3", "log.3.gz").assert_refused("log.3.gz");
    dir.clone().renamed("log.3", "log.4").assert_refused("log.4");
    dir.clone().with("log.01", &encode_header()).assert_refused("log.01");
    dir.clone().with("snapshot.9.bak", b"?").assert_refused("snapshot.9.bak");
    let copies = dir.with("log.3.bak", b"?").with("snapshot.2.bak", b"?");
    assert_eq!(copies.with("snapshot.9.tmp", b"?").last_zxid(), Zxid(4));
}

#[test]
fn truncation_ends_at_the_last_record_that_is_not_above_the_zxid() {
    let dir = Dir::new().log(make_zxid(1, 1), 2, b"").log(make_zxid(2, 1), 2, b"");
    for (after, last) in [
        (make_zxid(2, 0), make_zxid(1, 2)),
        (make_zxid(1, 7), make_zxid(1, 2)),
        (make_zxid(1, 0), Zxid::ZERO),
    ] {
        let (mut files, mut ops) = (dir.recover().unwrap().recovery.files, Vec::new());
        files.plan(&Write::Truncate { after }, &mut dir.reader(), &mut ops).unwrap();
        assert_eq!(files.last_zxid(), last);
        assert!(
            ops.iter()
                .any(|op| matches!(op, FileOp::Rename(log, _) if log.name == "log.200000001"))
        );
        // A crash right after the marker leads to the same history.
        let FileOp::Create(marker) = &ops[0] else { panic!("{ops:?}") };
        assert_eq!(dir.clone().with(&marker.name, b"").last_zxid(), last);
    }
}

#[test]
fn snapshot_with_zxid_minus_one_is_not_treated_as_newest() {
    let dir = Dir::new().renamed("snapshot.0", "snapshot.ffffffffffffffff");
    assert_eq!(dir.last_zxid(), Zxid::ZERO);
    let dir = dir.snapshot().log(Zxid(1), 3, b"");
    assert_eq!(dir.last_zxid(), Zxid(3));
    dir.without("snapshot.0").assert_refused("log.1");
}

#[test]
fn data_dir_with_epoch_minus_one_recovers_as_empty() {
    let wiped = Dir::new().without("snapshot.0").with("currentEpoch", b"-1");
    for (text, accepted) in [("-1", Epoch(0)), ("4", Epoch(4))] {
        let dir = wiped.clone().with("acceptedEpoch", text.as_bytes());
        let recovery = dir.recover().unwrap().recovery;
        let epochs = recovery.recovered.epochs;
        assert_eq!((epochs.accepted, epochs.current), (accepted, Epoch(0)));
        let rewrite = FileOp::Rename(id("currentEpoch.tmp"), "currentEpoch".into());
        assert!(recovery.repairs.contains(&rewrite));
        dir.log(make_zxid(1, 1), 1, b"").assert_refused("log.100000001");
    }
}

#[test]
fn renames_incomplete_zookeeper_snapshot_after_trunc() {
    let history = Dir::new().log(make_zxid(1, 1), 4, b"").with("acceptedEpoch", b"2");
    for name in ["snapshot.200000000", "snapshot.200000003"] {
        let dir = history.clone().with(name, b"ZKSN").with("currentEpoch", b"1");
        let VerifiedRecovery { recovery, warnings, .. } = dir.recover().unwrap();
        assert_eq!(recovery.recovered.database.last_zxid, make_zxid(1, 4));
        assert!(warnings[0].contains(name));
        // If the file kept its name, it would block the first start after the next synchronization.
        let aside = FileOp::Rename(id(name), format!("replaced.100000004.{name}"));
        assert!(recovery.repairs.contains(&aside));
        dir.with("currentEpoch", b"2").assert_refused(name);
    }
}
