//! Storage edge cases: rejected writes, the order of file operations, and arbitrary input bytes.
#![allow(clippy::unwrap_used, reason = "a panic is a test failure")]

use std::collections::BTreeMap;

use bytes::Bytes;
use proptest::prelude::*;
use zablab_core::config::FilesConfig;
use zablab_core::limits::READ_LEN;
use zablab_core::storage::mark::HistoryMark;
use zablab_core::storage::snapshot::{self, SnapStreamDecoder};
use zablab_core::storage::txnlog::{self, LogScanner, ScanResult};
use zablab_core::storage::{
    FileId, FileOp, LogRequest, ReadError, RecoverError, StorageDir, StorageWriter, Write,
    WriteError, in_memory, install_ops, read_log_chunk, recover, slice_at, snapshot_ops,
};
use zablab_core::tree::Database;
use zablab_core::txn::{Txn, TxnHeader};
use zablab_core::types::{Epoch, SessionId, WallMs, Xid, Zxid};
use zablab_core::wire::txn;

type Disk = BTreeMap<FileId, Bytes>;

fn read(disk: &Disk, file: &FileId, at: u64, len: usize) -> Result<Bytes, ReadError> {
    let content = disk.get(file).map(|content| slice_at(content, at, len));
    content.ok_or_else(|| ReadError { message: "no such file".into() })
}

fn id(name: &str) -> FileId {
    FileId { folder: StorageDir::for_file_name(name), name: name.into() }
}

/// Returns the disk contents after the first start.
fn genesis() -> Disk {
    let file = snapshot::encode_file(&Database::initial()).flatten().collect();
    Disk::from([(id("snapshot.0"), file)])
}

fn recover_files(disk: &Disk) -> StorageWriter {
    let list: Vec<FileId> = disk.keys().cloned().collect();
    let config = FilesConfig { preallocate: 0, ..FilesConfig::default() };
    recover(&list, &mut |file, at, len| read(disk, file, at, len), config).unwrap().files
}

fn plan(files: &mut StorageWriter, disk: &Disk, write: &Write) -> Result<Vec<FileOp>, WriteError> {
    let mut ops = Vec::new();
    files.plan(write, &mut |file, at, len| read(disk, file, at, len), &mut ops).map(|()| ops)
}

fn session_record(zxid: Zxid) -> Bytes {
    let header = TxnHeader { session: SessionId(1), cxid: Xid(0), zxid, time: WallMs(0) };
    txn::encode(&header, &Txn::CreateSession { timeout_ms: 4000 }, None)
}

fn append(zxid: Zxid) -> Write {
    Write::Append { zxid, record: session_record(zxid) }
}

/// Encodes a log file with one record per zxid.
fn log(zxids: &[Zxid]) -> Bytes {
    let records = zxids.iter().map(|zxid| txnlog::encode_record(&session_record(*zxid)));
    std::iter::once(txnlog::encode_header()).chain(records).flatten().collect()
}

#[test]
fn one_sync_makes_a_batch_durable() {
    let disk = genesis();
    let mut files = recover_files(&disk);
    let mut ops = Vec::new();
    for counter in 1..=3 {
        ops.extend(plan(&mut files, &disk, &append(Zxid(counter))).unwrap());
    }
    files.sync(&mut ops);
    files.sync(&mut ops);
    let log = id("log.1");
    let framed = |counter| txnlog::encode_record(&session_record(Zxid(counter)));
    let len = framed(1).len() as u64;
    let want = [
        FileOp::Create(log.clone()),
        FileOp::WriteAt(log.clone(), 0, txnlog::encode_header()),
        FileOp::SyncFolder(StorageDir::Log),
        FileOp::WriteAt(log.clone(), 16, framed(1)),
        FileOp::WriteAt(log.clone(), 16 + len, framed(2)),
        FileOp::WriteAt(log.clone(), 16 + 2 * len, framed(3)),
        FileOp::Sync(log),
    ];
    assert_eq!(ops, want);
}

#[test]
fn syncs_log_before_writing_current_epoch() {
    let disk = genesis();
    let mut files = recover_files(&disk);
    plan(&mut files, &disk, &Write::SetAcceptedEpoch(Epoch(1))).unwrap();
    plan(&mut files, &disk, &append(Zxid::new(Epoch(1), 1))).unwrap();
    let ops = plan(&mut files, &disk, &Write::SetCurrentEpoch(Epoch(1))).unwrap();
    let tmp = id("currentEpoch.tmp");
    let mark = HistoryMark::new(Epoch(1), Zxid::new(Epoch(1), 1));
    let want = [
        FileOp::Sync(id("log.100000001")),
        FileOp::WriteAt(id("durableZxid"), 0, mark.encode(None)),
        FileOp::Sync(id("durableZxid")),
        FileOp::Create(tmp.clone()),
        FileOp::WriteAt(tmp.clone(), 0, Bytes::from_static(b"1")),
        FileOp::Sync(tmp.clone()),
        FileOp::Rename(tmp, "currentEpoch".into()),
        FileOp::SyncFolder(StorageDir::Data),
    ];
    assert_eq!(ops, want);
}

#[test]
fn snapshot_rolls_log() {
    let disk = genesis();
    let mut files = recover_files(&disk);
    plan(&mut files, &disk, &append(Zxid(1))).unwrap();
    let state = Database { last_zxid: Zxid(1), ..Database::initial() };
    let ops: Vec<FileOp> = snapshot_ops(&state, None).collect();
    let end = [
        FileOp::Sync(id("tmp.snapshot.1")),
        FileOp::Rename(id("tmp.snapshot.1"), "snapshot.1".into()),
        FileOp::SyncFolder(StorageDir::Data),
    ];
    assert!(ops.ends_with(&end));
    files.snapshot_taken(Zxid(1));
    let ops = plan(&mut files, &disk, &append(Zxid(2))).unwrap();
    assert_eq!(ops[..2], [FileOp::Sync(id("log.1")), FileOp::Create(id("log.2"))]);
}

#[test]
fn rejects_out_of_order_append() {
    let disk = genesis();
    let mut files = recover_files(&disk);
    plan(&mut files, &disk, &append(Zxid(2))).unwrap();
    for zxid in [Zxid(1), Zxid(2)] {
        let error = plan(&mut files, &disk, &append(zxid)).unwrap_err();
        assert_eq!(error, WriteError::OutOfOrder { last: Zxid(2), zxid });
    }
}

#[test]
fn rejects_decreasing_or_inconsistent_epochs() {
    let disk = genesis();
    let mut files = recover_files(&disk);
    plan(&mut files, &disk, &Write::SetAcceptedEpoch(Epoch(5))).unwrap();
    plan(&mut files, &disk, &Write::SetCurrentEpoch(Epoch(4))).unwrap();
    let bad = [
        Write::SetAcceptedEpoch(Epoch(4)),
        Write::SetCurrentEpoch(Epoch(3)),
        Write::SetCurrentEpoch(Epoch(6)),
    ];
    for write in bad {
        let error = plan(&mut files, &disk, &write).unwrap_err();
        assert!(matches!(error, WriteError::EpochOrder { .. }), "{write:?}");
    }
}

#[test]
fn a_truncation_before_the_oldest_snapshot_stops_the_server() {
    let mut disk = genesis();
    disk.insert(id("log.1"), log(&[Zxid(1), Zxid(2), Zxid(3)]));
    let cut = |disk: &Disk, after| {
        plan(&mut recover_files(disk), disk, &Write::Truncate { after }).map_err(
            |error| match error {
                WriteError::Truncate { after: _, why } => why,
                other => panic!("{other}"),
            },
        )
    };
    // No snapshot precedes the truncation point.
    let state = Database { last_zxid: Zxid(2), ..Database::initial() };
    disk.remove(&id("snapshot.0"));
    disk.insert(id("snapshot.2"), snapshot::encode_file(&state).flatten().collect());
    let (after, last) = (Zxid(1), Zxid::ZERO);
    assert_eq!(cut(&disk, after).unwrap_err(), RecoverError::NotFound { after, last });
    // Truncating to the zxid of the snapshot needs no earlier log.
    let ops = cut(&disk, Zxid(2)).unwrap();
    let len = (log(&[Zxid(1), Zxid(2)])).len() as u64;
    assert!(ops.contains(&FileOp::SetLen(id("log.1"), len)));
}

/// Applies `ops` to `disk`.
fn run(disk: &mut Disk, ops: Vec<FileOp>) {
    for op in ops {
        match op {
            FileOp::Create(file) => {
                disk.insert(file, Bytes::new());
            }
            FileOp::WriteAt(file, at, bytes) => {
                let content = disk.get_mut(&file).unwrap();
                *content = [&content[..usize::try_from(at).unwrap()], &bytes].concat().into();
            }
            FileOp::SetLen(file, len) => {
                let content = disk.get_mut(&file).unwrap();
                *content = content.slice(..usize::try_from(len).unwrap());
            }
            FileOp::Rename(file, name) => {
                let content = disk.remove(&file).unwrap();
                disk.insert(FileId { folder: file.folder, name }, content);
            }
            FileOp::Remove(file) => {
                disk.remove(&file).unwrap();
            }
            FileOp::Sync(_) | FileOp::SyncFolder(_) => {}
        }
    }
}

#[test]
fn files_replaced_by_snapshot_are_kept_but_ignored() {
    let mut disk = genesis();
    // A transaction from an epoch that no other server knows, with a higher zxid than the new
    // snapshot.
    let lost = Zxid::new(Epoch(2), 1);
    disk.insert(id("log.1"), log(&[Zxid(1), Zxid(2)]));
    disk.insert(id("log.200000001"), log(&[lost]));
    disk.insert(id("acceptedEpoch"), Bytes::from_static(b"2"));
    disk.insert(id("durableZxid"), HistoryMark::new(Epoch(2), lost).encode(None));
    let before = disk.clone();
    let mut files = recover_files(&disk);
    let state = Database { last_zxid: Zxid::new(Epoch(1), 5), ..Database::initial() };
    run(&mut disk, install_ops(&state, None).collect());
    let install = Write::InstallSnapshot { state: Box::new(state) };
    let ops = plan(&mut files, &disk, &install).unwrap();
    run(&mut disk, ops);
    for name in ["snapshot.0", "log.1", "log.200000001"] {
        let aside = FileId { folder: id(name).folder, name: format!("replaced.100000005.{name}") };
        assert_eq!(disk.get(&aside), before.get(&id(name)), "{name}");
        assert!(!disk.contains_key(&id(name)), "{name}");
    }
    assert_eq!(recover_files(&disk).last_zxid(), Zxid::new(Epoch(1), 5));
    // The replaced files are not read even if the new snapshot is corrupt.
    disk.insert(id("snapshot.100000005"), Bytes::from_static(b"?"));
    let list: Vec<FileId> = disk.keys().cloned().collect();
    let mut read = |file: &FileId, at, len| read(&disk, file, at, len);
    let error = recover(&list, &mut read, FilesConfig::default()).unwrap_err();
    assert!(matches!(error, RecoverError::NoValidSnapshot { .. }), "{error}");
}

#[test]
fn chunked_scan_detects_torn_and_corrupt_records() {
    const LEN: usize = 3 << 20;
    let record = |counter: u64| {
        let header =
            TxnHeader { session: SessionId(1), cxid: Xid(0), zxid: Zxid(counter), time: WallMs(0) };
        let txn = [&txn::encode(&header, &Txn::Error(-1), None)[..], &[7; LEN]].concat();
        txnlog::encode_record(&txn)
    };
    let log: Vec<u8> =
        std::iter::once(txnlog::encode_header()).chain((1..=4).map(record)).flatten().collect();
    let judge = |log: Vec<u8>| {
        let mut longest = 0;
        let file = Bytes::from(log);
        let read = |at, len| {
            longest = longest.max(len);
            Ok(slice_at(&file, at, len))
        };
        let mut scan = LogScanner::open(read).unwrap().unwrap();
        let mut count = 0;
        let end = loop {
            match scan.next_record() {
                Ok(ScanResult::Record(_)) => count += 1,
                Ok(ScanResult::End) => break "end",
                Ok(ScanResult::Torn(_)) => break "torn",
                Err(_) => break "corrupt",
            }
        };
        drop(scan);
        assert!(longest < 5 << 20, "{longest} bytes in one read");
        (count, end)
    };
    assert_eq!(judge(log.clone()), (4, "end"));
    let zeros = [&log[..], &[0; 6 << 20]].concat();
    assert_eq!(judge(zeros), (4, "end"));
    assert_eq!(judge(log[..log.len() - 9].to_vec()), (3, "torn"));
    let second = 16 + record(1).len();
    for (at, byte) in [(second + 11, 0xff), (second + record(2).len() - 1, 0)] {
        // A wrong length or a missing end marker is corruption if complete records follow.
        let mut damaged = log.clone();
        damaged[at] = byte;
        assert_eq!(judge(damaged), (1, "corrupt"), "{at}");
    }
    let mut length = log[..second + record(2).len()].to_vec();
    length[second + 8] = 0x7f;
    assert_eq!(judge(length), (1, "torn"), "a length of 2 GB");
}

#[test]
fn rejects_two_marker_files() {
    let mut disk = genesis();
    disk.insert(id("syncing.5"), Bytes::new());
    disk.insert(id("truncating.6"), Bytes::new());
    let list: Vec<FileId> = disk.keys().cloned().collect();
    let error =
        recover(&list, &mut |file, at, len| read(&disk, file, at, len), FilesConfig::default())
            .unwrap_err();
    let (first, second) = (id("syncing.5"), id("truncating.6"));
    assert_eq!(error, RecoverError::TwoMarkers { first, second });
}

#[test]
fn ignores_unrelated_file_names() {
    let mut disk = genesis();
    for name in ["myid", "snapshot.x", "log.", "log.1.old", "log.+1", "zookeeper_server.pid"] {
        disk.insert(id(name), Bytes::from_static(b"?"));
    }
    assert_eq!(recover_files(&disk).last_zxid(), Zxid::ZERO);
}

/// Runs recovery on `disk`, which must not panic for any contents.
fn try_recover(disk: &Disk) {
    let list: Vec<FileId> = disk.keys().cloned().collect();
    let _ = recover(&list, &mut |file, at, len| read(disk, file, at, len), FilesConfig::default());
}

proptest! {
    #[test]
    fn arbitrary_log_bytes_do_not_panic(bytes in prop::collection::vec(any::<u8>(), 0..300)) {
        if let Ok(Some(mut scan)) = LogScanner::open(in_memory(bytes.clone().into())) {
            while let Ok(ScanResult::Record(_)) = scan.next_record() {}
        }
        let log = [&txnlog::encode_header()[..], &bytes].concat();
        let framed = txnlog::encode_record(&bytes);
        let mut disk = genesis();
        disk.insert(id("log.1"), log.into());
        try_recover(&disk);
        disk.insert(id("log.1"), [&txnlog::encode_header()[..], &framed].concat().into());
        try_recover(&disk);
    }

    #[test]
    fn arbitrary_snapshot_bytes_do_not_panic(bytes in prop::collection::vec(any::<u8>(), 0..300)) {
        let _ = snapshot::decode_file(in_memory(bytes.clone().into()));
        let _ = SnapStreamDecoder::default().push(&mut bytes.into());
    }

    #[test]
    fn corrupted_snap_stream_does_not_panic(
        changes in prop::collection::vec((any::<prop::sample::Index>(), any::<u8>()), 1..4),
        piece_len in 1_usize..200,
    ) {
        let state = Database::initial();
        let mut stream: Vec<u8> = snapshot::encode_snap_stream(&state).flatten().collect();
        for (at, byte) in changes {
            let at = at.index(stream.len());
            stream[at] = byte;
        }
        let mut decoder = SnapStreamDecoder::default();
        for piece in stream.chunks(piece_len) {
            if !matches!(decoder.push(&mut Bytes::copy_from_slice(piece)), Ok(None)) {
                break;
            }
        }
    }

    #[test]
    fn records_round_trip(txns in prop::collection::vec(
        prop::collection::vec(any::<u8>(), 32..90), 0..6), padding in 0_usize..40)
    {
        let framed = txns.iter().map(|txn| txnlog::encode_record(txn));
        let mut file: Vec<u8> =
            std::iter::once(txnlog::encode_header()).chain(framed).flatten().collect();
        file.resize(file.len() + padding, 0);
        let mut scan = LogScanner::open(in_memory(file.into())).unwrap().unwrap();
        for txn in txns {
            let ScanResult::Record(record) = scan.next_record().unwrap() else {
                panic!("early end")
            };
            prop_assert_eq!(record.txn, txn);
        }
        prop_assert_eq!(scan.next_record(), Ok(ScanResult::End));
    }
}

#[test]
fn log_reader_distinguishes_a_concurrent_append_from_damage() {
    let count = READ_LEN as u64 / 40;
    let zxids: Vec<Zxid> = (1..count).map(Zxid).collect();
    let (older, grown) = (log(&zxids[..2]), log(&zxids[2..]));
    assert!(grown.len() > READ_LEN + 100);
    let two_records = log(&zxids[2..4]).len();
    // The first read of the newest log sees no header, whole records, or part of a record.
    for (written, expected) in [(0, 2), (two_records, 4), (two_records + 20, 4)] {
        let mut start = grown[..written].to_vec();
        start.resize(READ_LEN, 0);
        let with_hole = Bytes::from([&start, &grown[READ_LEN..]].concat());
        let records = |later: &Bytes| {
            let mut first = Some(&with_hole);
            let mut read = |file: &FileId, at, len| match &*file.name {
                "log.1" => Ok(slice_at(&older, at, len)),
                _ => Ok(slice_at(first.take().unwrap_or(later), at, len)),
            };
            let wanted = LogRequest { from: Zxid(1), place: None, len: u64::MAX, limit: None };
            read_log_chunk(&[id("log.1"), id("log.3")], &wanted, &mut read)
                .map(|it| it.records.len())
        };
        assert_eq!(records(&grown), Some(expected), "appended after {written} bytes");
        assert_eq!(records(&with_hole), None, "damaged after {written} bytes");
    }
}
