//! Tests storage against data directories written by ZooKeeper. Every file must decode to the
//! output of an independent decoder, records must round-trip, and recovery must find the recorded
//! state. Further tests cover each kind of corruption.
#![allow(clippy::unwrap_used, reason = "a panic is a test failure")]

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use bytes::Bytes;
use zablab_core::config::FilesConfig;
use zablab_core::reason::Reason;
use zablab_core::storage::snapshot::{self, SnapStreamDecoder};
use zablab_core::storage::txnlog::{
    Damage, LogCorruption, LogScanner, Record, ScanResult, encode_record,
};
use zablab_core::storage::{
    FileId, FileOp, ReadError, RecoverError, Recovery, StorageDir, in_memory, recover, slice_at,
};
use zablab_core::tree::{Database, Znode};
use zablab_core::txn::{Txn, TxnHeader};
use zablab_core::types::{Epoch, Epochs, SessionId, WallMs, Xid, Zxid};
use zablab_core::wire::frame::FrameBuffer;
use zablab_core::wire::quorum::{PacketKind, QuorumPacket};
use zablab_core::wire::txn;

/// An in-memory data directory.
#[derive(Clone, Default)]
struct DataDir {
    files: BTreeMap<FileId, Vec<u8>>,
}

impl DataDir {
    fn load(vector: &str) -> DataDir {
        let mut data_dir = DataDir::default();
        for entry in fs::read_dir(path(vector)).unwrap() {
            let entry = entry.unwrap();
            let name = entry.file_name().into_string().unwrap();
            if entry.file_type().unwrap().is_file() && !name.ends_with(".txt") {
                data_dir.put(&name, fs::read(entry.path()).unwrap());
            }
        }
        data_dir
    }

    fn standalone() -> DataDir {
        DataDir::load("datadir-standalone/version-2")
    }

    /// Loads a log that ZooKeeper cannot replay, together with the empty snapshot from its
    /// directory.
    fn poison(vector: &str) -> DataDir {
        let mut data_dir = DataDir::load(vector);
        data_dir.put("snapshot.0", DataDir::standalone().get("snapshot.0").to_vec());
        data_dir
    }

    fn get(&self, name: &str) -> &[u8] {
        &self.files[&id(name)]
    }

    fn get_mut(&mut self, name: &str) -> &mut Vec<u8> {
        self.files.get_mut(&id(name)).unwrap()
    }

    fn put(&mut self, name: &str, content: Vec<u8>) {
        self.files.insert(id(name), content);
    }

    fn remove(&mut self, name: &str) {
        self.files.remove(&id(name)).unwrap();
    }

    fn recover(&self) -> Result<Recovery, RecoverError> {
        let list: Vec<FileId> = self.files.keys().cloned().collect();
        let mut read = |file: &FileId, at, len| match self.files.get(file) {
            Some(content) => Ok(slice_at(&Bytes::from(content.clone()), at, len)),
            None => Err(ReadError { message: "no such file".into() }),
        };
        recover(&list, &mut read, FilesConfig::default())
    }

    /// Recovers with `snapshot.trust.empty` enabled, which assumes that the logs are complete.
    fn recover_from_logs(&self) -> Result<Recovery, RecoverError> {
        let list: Vec<FileId> = self.files.keys().cloned().collect();
        let mut read = |file: &FileId, at, len| {
            let content = Bytes::copy_from_slice(&self.files[file]);
            Ok(slice_at(&content, at, len))
        };
        recover(&list, &mut read, FilesConfig { trusts_logs: true, ..FilesConfig::default() })
    }

    fn state(&self) -> Database {
        self.recover().unwrap().recovered.database
    }

    fn run(&mut self, ops: &[FileOp]) {
        for op in ops {
            match op {
                FileOp::Create(file) => {
                    self.files.insert(file.clone(), Vec::new());
                }
                FileOp::WriteAt(file, at, bytes) => {
                    let content = self.files.get_mut(file).unwrap();
                    assert_eq!(*at, content.len() as u64);
                    content.extend_from_slice(bytes);
                }
                FileOp::SetLen(file, len) => {
                    self.files.get_mut(file).unwrap().resize(usize::try_from(*len).unwrap(), 0);
                }
                FileOp::Rename(file, to) => {
                    let content = self.files.remove(file).unwrap();
                    self.files.insert(FileId { folder: file.folder, name: to.clone() }, content);
                }
                FileOp::Remove(file) => {
                    self.files.remove(file).unwrap();
                }
                FileOp::Sync(file) => assert!(self.files.contains_key(file)),
                FileOp::SyncFolder(StorageDir::Data | StorageDir::Log | StorageDir::Config) => {}
            }
        }
    }

    /// Returns the last record of `log`.
    fn last_record(&self, log: &str) -> Record {
        records(self.get(log)).pop().unwrap()
    }
}

fn path(vector: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("vectors").join(vector)
}

fn id(name: &str) -> FileId {
    FileId { folder: StorageDir::for_file_name(name), name: name.into() }
}

fn records(log: &[u8]) -> Vec<Record> {
    let mut scan = LogScanner::open(in_memory(Bytes::copy_from_slice(log))).unwrap().unwrap();
    let mut records = Vec::new();
    while let ScanResult::Record(record) = scan.next_record().unwrap() {
        records.push(record);
    }
    records
}

/// Returns the lines that the independent decoder printed for `file`.
fn expected_lines(vector: &str, file: &str) -> Vec<String> {
    let text = fs::read_to_string(path(vector)).unwrap();
    let is_title = |line: &str| !line.starts_with(' ');
    let mut lines = text.lines().skip_while(|line| !(is_title(line) && line.contains(file)));
    assert!(lines.next().is_some(), "{file}");
    lines.take_while(|line| !is_title(line)).map(String::from).collect()
}

/// Formats `data` as a Python bytes literal, as the independent decoder does.
fn python_bytes(data: Option<&[u8]>) -> String {
    let Some(data) = data else { return "None".into() };
    let mut out = String::from("b'");
    for byte in data {
        match byte {
            b'\n' => out += "\\n",
            0x20..=0x7e => out.push(char::from(*byte)),
            _ => out += &format!("\\x{byte:02x}"),
        }
    }
    out + "'"
}

fn znode_line(path: &str, znode: &Znode) -> String {
    let Znode { acl, czxid, mzxid, pzxid, ctime, mtime, version, cversion, aversion, .. } = znode;
    format!(
        "  node '{path}' {} acl {} czxid {:x} mzxid {:x} ctime {ctime} mtime {mtime} ver {version} \
         cver {cversion} aver {aversion} eo {:x} pzxid {:x}",
        python_bytes(znode.data.as_deref()),
        acl.0,
        czxid.0,
        mzxid.0,
        znode.ephemeral_owner,
        pzxid.0,
    )
}

#[test]
fn snapshots_match_reference_decoder() {
    let standalone =
        ["snapshot.0", "snapshot.1c"].map(|name| ("datadir-standalone", "version-2/", name));
    let ensemble = ["snapshot.0", "snapshot.100000016", "snapshot.200000006"]
        .map(|name| ("datadir-ensemble-trunc", "", name));
    for (vector, folder, name) in standalone.into_iter().chain(ensemble) {
        let data_dir = DataDir::load(&format!("{vector}/{folder}"));
        let file = Bytes::copy_from_slice(data_dir.get(name));
        let decoded = snapshot::decode_file(in_memory(file.clone())).unwrap();
        let lines = expected_lines(&format!("{vector}/expected-decode.txt"), &format!("{name} "));
        let mut want: Vec<&String> = lines.iter().filter(|l| l.starts_with("  node ")).collect();
        let mut have: Vec<String> =
            decoded.state.tree.walk().map(|(path, znode)| znode_line(&path, znode)).collect();
        want.sort();
        have.sort();
        assert_eq!(have.iter().collect::<Vec<_>>(), want);
        let sessions: Vec<String> =
            decoded.state.sessions.iter().map(|(id, ms)| format!("('{id}', {ms})")).collect();
        let count = decoded.state.sessions.len();
        let have = format!("  sessions {count} [");
        let want = lines.iter().find(|line| line.starts_with("  sessions ")).unwrap();
        assert!(want.starts_with(&have), "{want}");
        assert!(sessions.iter().all(|session| want.contains(session)), "{want} {sessions:?}");
        let acls = lines.iter().find(|line| line.starts_with("  acls ")).unwrap();
        let count = decoded.state.tree.acls().len();
        assert!(acls.starts_with(&format!("  acls {count} [")), "{acls}");
        // The snapshot of an empty state has digest 0, which means that there is no digest.
        if let Some((_, digest)) = decoded.digest {
            assert_eq!(digest, decoded.state.tree.digest());
        }
        assert_snapshot_round_trips(&decoded.state, &file);
    }
}

/// Asserts that `state` round-trips. The order of siblings is unspecified, so the decoded states
/// are compared instead of the bytes.
fn assert_snapshot_round_trips(state: &Database, file: &Bytes) {
    let encoded: Vec<u8> = snapshot::encode_file(state).flatten().collect();
    // The last zxid and its seal are new in 3.9.
    assert_eq!(encoded.len(), file.len() + 8 + 13);
    let again = snapshot::decode_file(in_memory(encoded.into())).unwrap();
    assert_eq!(again.state.tree, state.tree);
    assert_eq!(again.state.sessions, state.sessions);
}

#[test]
fn reads_oldest_snapshot_format() {
    let data_dir = DataDir::load("datadir-handmade");
    let file = Bytes::copy_from_slice(data_dir.get("snapshot.5"));
    let decoded = snapshot::decode_file(in_memory(file.clone())).unwrap();
    assert_eq!(decoded.digest, None);
    for len in 0..file.len() {
        assert!(snapshot::decode_file(in_memory(file.slice(..len))).is_err(), "{len}");
    }
}

#[test]
fn records_match_reference_decoder_and_round_trip() {
    for (vector, expected, log) in [
        ("datadir-standalone/version-2", "datadir-standalone/expected-decode.txt", "log.1"),
        ("datadir-standalone/version-2", "datadir-standalone/expected-decode.txt", "log.1d"),
        ("datadir-ensemble-trunc", "datadir-ensemble-trunc/expected-decode.txt", "log.100000001"),
        ("datadir-ensemble-trunc", "datadir-ensemble-trunc/expected-decode.txt", "log.300000001"),
        ("poison-ttl", "poison-ttl/decode.txt", "log.1"),
        ("poison-check", "poison-check/decode.txt", "log.1"),
    ] {
        let data_dir = DataDir::load(vector);
        let file = data_dir.get(log);
        let lines = expected_lines(expected, &format!("{log} "));
        let lines: Vec<&String> = lines.iter().filter(|line| line.starts_with("  @")).collect();
        let records = records(file);
        assert_eq!(records.len(), lines.len());
        for (record, line) in records.iter().zip(lines) {
            let decoded = txn::decode(record.txn.clone()).unwrap();
            let header = decoded.header;
            let have = format!(
                "  @{} len {} crc True eor 42 cl={:x} cxid={} zxid={:x} t={} type={} ",
                record.offset,
                record.txn.len(),
                header.session.0,
                header.cxid,
                header.zxid.0,
                header.time,
                decoded.txn.op().to_wire(),
            );
            assert!(line.starts_with(&have), "{line}\n{have}");
            let digest = decoded.digest.map(|digest| format!("00000002{digest:016x}"));
            assert!(line.ends_with(&format!("rest={}", digest.unwrap_or_default())), "{line}");
            assert_eq!(txn::encode(&header, &decoded.txn, decoded.digest), record.txn);
            let framed = encode_record(&record.txn);
            let at = usize::try_from(record.offset).unwrap();
            assert_eq!(framed, file[at..at + framed.len()]);
        }
    }
}

#[test]
fn recovers_standalone_data_dir() {
    let mut data_dir = DataDir::standalone();
    let Recovery { recovered, files, repairs } = data_dir.recover().unwrap();
    let database = recovered.database;
    assert_eq!(database.last_zxid, Zxid(0x1f));
    assert_eq!(database.tree.digest(), 0x8_e20f_d3ca);
    assert_eq!(recovered.epochs, Epochs::default());
    assert_eq!(recovered.notes, []);
    let recent: Vec<u64> = recovered.recent.iter().map(|record| record.zxid().0).collect();
    assert_eq!(recent, [0x1d, 0x1e, 0x1f]);
    assert_eq!(files.last_zxid(), Zxid(0x1f));
    let sessions: Vec<SessionId> = database.sessions.iter().map(|(id, _)| *id).collect();
    let ids = [0x0100_001b_0fd2_0000, 0x0100_001b_0fd2_0002, 0x0100_001b_1e32_0000];
    assert_eq!(sessions, ids.map(SessionId));
    let after = database.tree.get("/after").unwrap();
    assert_eq!((after.data.as_deref(), after.version), (Some(&b"2"[..]), 1));
    // The repairs change no existing file.
    let before = data_dir.files.clone();
    data_dir.run(&repairs);
    assert!(data_dir.files.remove(&id("durableZxid")).is_some());
    assert!(data_dir.files == before);
}

#[test]
fn the_log_alone_gives_the_digest_of_the_snapshot() {
    let mut data_dir = DataDir::standalone();
    data_dir.remove("snapshot.1c");
    data_dir.remove("log.1d");
    let database = data_dir.state();
    assert_eq!(database.last_zxid, Zxid(0x1c));
    assert_eq!(database.tree.digest(), 0x8_6073_03e4);
}

#[test]
fn recovers_ensemble_member_data_dir() {
    let data_dir = DataDir::load("datadir-ensemble-trunc");
    let recovered = data_dir.recover().unwrap().recovered;
    assert_eq!(recovered.database.last_zxid, Zxid(0x3_0000_0002));
    assert_eq!(recovered.epochs, Epochs { accepted: Epoch(3), current: Epoch(3) });
    assert_eq!(recovered.database.tree.digest(), 0x4_d6df_47c3);
    assert_eq!(recovered.notes, []);
    // Replay from the older snapshots crosses a TRUNC and two epoch changes.
    for newest in ["snapshot.200000006", "snapshot.100000016"] {
        let mut older = data_dir.clone();
        older.remove(newest);
        assert_eq!(older.state().tree.digest(), recovered.database.tree.digest());
    }
}

#[test]
fn recovers_handmade_data_dir() {
    let database = DataDir::load("datadir-handmade").state();
    assert_eq!(database.last_zxid, Zxid(8));
    let hello = database.tree.get("/hello").unwrap();
    let have = (hello.data.as_deref(), hello.version, hello.mzxid);
    assert_eq!(have, (Some(&b"new"[..]), 1, Zxid(8)));
    let kid = database.tree.get("/hello/kid").unwrap();
    assert_eq!((kid.data.as_deref(), kid.czxid), (Some(&b"k"[..]), Zxid(6)));
    let eph = database.tree.get("/eph").unwrap();
    assert_eq!((eph.data.as_deref(), eph.ephemeral_owner), (None, 0x77));
}

#[test]
fn recovers_logs_with_poisoned_transactions() {
    let ttl = DataDir::poison("poison-ttl").state();
    assert_eq!(ttl.last_zxid, Zxid(0x14));
    assert_eq!(ttl.tree.get("/ttly"), None);
    let check = DataDir::poison("poison-check").state();
    assert_eq!(check.last_zxid, Zxid(0x3e));
    assert_eq!(check.tree.digest(), 0x5_51a5_0866);
}

#[test]
fn a_changed_byte_in_the_last_record_is_corruption() {
    let mut data_dir = DataDir::standalone();
    let last = data_dir.last_record("log.1d");
    data_dir.get_mut("log.1d")[usize::try_from(last.offset).unwrap() + 20] ^= 1;
    let error = data_dir.recover().unwrap_err();
    let RecoverError::CorruptLog { file, corrupt: LogCorruption { offset, damage } } = error else {
        panic!("{error}");
    };
    assert_eq!((file, offset), (id("log.1d"), last.offset));
    assert!(matches!(damage, Damage::Checksum { .. }));
}

/// Asserts that recovery drops the last record and truncates the log at `end`, and that a second
/// recovery needs no repair.
fn assert_drops_last_record(mut data_dir: DataDir, end: u64) {
    let Recovery { recovered, repairs, .. } = data_dir.recover().unwrap();
    assert_eq!(recovered.database.last_zxid, Zxid(0x1e));
    assert_eq!(recovered.database.tree.digest(), 0x8_d759_4dcd);
    assert_eq!(recovered.notes.len(), 2, "{:?}", recovered.notes);
    assert!(
        recovered.notes[1].text.contains("is kept as replaced.1e.tail-"),
        "{:?}",
        recovered.notes
    );
    assert!(repairs.contains(&FileOp::SetLen(id("log.1d"), end)));
    data_dir.run(&repairs);
    assert_eq!(data_dir.get("log.1d").len() as u64, end);
    assert_eq!(data_dir.recover().unwrap().recovered.notes, []);
    assert_eq!(data_dir.state(), recovered.database);
}

#[test]
fn truncates_incomplete_last_record() {
    let data_dir = DataDir::standalone();
    let last = data_dir.last_record("log.1d");
    let start = usize::try_from(last.offset).unwrap();
    for kept in 1..12 + last.txn.len() + 1 {
        let mut cut = data_dir.clone();
        cut.get_mut("log.1d").truncate(start + kept);
        // A remainder of only zeros is indistinguishable from padding.
        if cut.get("log.1d")[start..].iter().any(|byte| *byte != 0) {
            assert_drops_last_record(cut, last.offset);
        }
    }
}

#[test]
fn truncates_last_record_with_zeroed_tail() {
    let data_dir = DataDir::standalone();
    let last = data_dir.last_record("log.1d");
    let start = usize::try_from(last.offset).unwrap();
    for kept in 8..12 + last.txn.len() + 1 {
        let mut zeroed = data_dir.clone();
        zeroed.get_mut("log.1d")[start + kept..].fill(0);
        assert_drops_last_record(zeroed, last.offset);
    }
}

#[test]
fn truncates_last_record_with_wrong_terminator() {
    let mut data_dir = DataDir::standalone();
    let last = data_dir.last_record("log.1d");
    let start = usize::try_from(last.offset).unwrap();
    data_dir.get_mut("log.1d")[start + 12 + last.txn.len()] = 0x43;
    assert_drops_last_record(data_dir, last.offset);
}

#[test]
fn damage_before_a_synced_record_is_corruption() {
    let mut data_dir = DataDir::standalone();
    // The first start records the end of the log in `durableZxid`.
    data_dir.run(&data_dir.recover().unwrap().repairs);
    let log = data_dir.get("log.1d").to_vec();
    let records = records(&log);
    let (first, next) = (records[0].offset as usize, records[1].offset as usize);
    for (at, byte) in log.iter().enumerate().take(next).skip(first) {
        for flip in [1, 0x80, *byte] {
            let mut damaged = data_dir.clone();
            damaged.get_mut("log.1d")[at] ^= flip;
            if flip == 0 {
                continue;
            }
            let error = damaged.recover().unwrap_err();
            let RecoverError::CorruptLog { file, corrupt } = error else { panic!("{error}") };
            assert_eq!((file, corrupt.offset), (id("log.1d"), first as u64));
        }
    }
}

#[test]
fn skips_corrupt_snapshot_covered_by_log() {
    let mut data_dir = DataDir::standalone();
    let want = data_dir.state();
    data_dir.get_mut("snapshot.1c")[1000] ^= 1;
    let recovered = data_dir.recover().unwrap().recovered;
    assert_eq!(recovered.database.tree.digest(), want.tree.digest());
    assert_eq!(recovered.database.last_zxid, want.last_zxid);
    let skipped = Reason::SnapshotSkipped.message(&[&"snapshot.1c", &""]);
    assert!(recovered.notes[0].text.starts_with(&skipped.text), "{:?}", recovered.notes);
}

#[test]
fn every_changed_byte_of_a_snapshot_is_noticed() {
    let data_dir = DataDir::standalone();
    let file = data_dir.get("snapshot.1c");
    for at in (0..8).chain(16..file.len()) {
        let mut damaged = file.to_vec();
        damaged[at] ^= 1;
        assert!(snapshot::decode_file(in_memory(damaged.into())).is_err(), "{at}");
    }
}

#[test]
fn rejects_corrupt_snapshot_not_covered_by_log() {
    let mut data_dir = DataDir::standalone();
    data_dir.get_mut("snapshot.1c")[1000] ^= 1;
    data_dir.remove("log.1");
    data_dir.remove("log.1d");
    let error = data_dir.recover().unwrap_err();
    assert!(matches!(error, RecoverError::SnapshotLost { file, .. } if file == id("snapshot.1c")));
}

#[test]
fn a_log_without_a_snapshot_is_refused() {
    let mut data_dir = DataDir::standalone();
    data_dir.remove("snapshot.0");
    data_dir.remove("snapshot.1c");
    let error = data_dir.recover().unwrap_err();
    assert_eq!(error, RecoverError::NoSnapshot { file: id("log.1") });
}

#[test]
fn snapshot_trust_empty_replays_complete_logs() {
    let mut data_dir = DataDir::standalone();
    let want = data_dir.state();
    data_dir.remove("snapshot.0");
    data_dir.remove("snapshot.1c");
    let error = data_dir.recover().unwrap_err().to_string();
    assert!(error.contains("snapshot.trust.empty=true"), "{error}");
    let Recovery { recovered, repairs, .. } = data_dir.recover_from_logs().unwrap();
    assert_eq!(recovered.database.tree.digest(), want.tree.digest());
    assert_eq!(recovered.database.last_zxid, want.last_zxid);
    // The repairs write a snapshot, so later starts do not need the option.
    data_dir.run(&repairs);
    assert_eq!(data_dir.state().tree.digest(), want.tree.digest());
    data_dir.remove("log.1");
    assert_eq!(data_dir.state().last_zxid, want.last_zxid);
    // Without the first log, the history is incomplete.
    data_dir.files.retain(|file, _| file.name.starts_with("log."));
    assert!(matches!(data_dir.recover_from_logs().unwrap_err(), RecoverError::Gap { .. }));
}

#[test]
fn skips_error_with_repeated_zxid() {
    let mut data_dir = DataDir::standalone();
    let want = data_dir.state();
    let last = data_dir.last_record("log.1d");
    let header =
        TxnHeader { session: SessionId(1), cxid: Xid(1), zxid: last.zxid, time: WallMs(1) };
    let end = usize::try_from(last.offset).unwrap() + 12 + last.txn.len() + 1;
    let log = data_dir.get_mut("log.1d");
    log.truncate(end);
    log.extend_from_slice(&encode_record(&txn::encode(&header, &Txn::Error(-5), None)));
    assert_eq!(data_dir.state(), want);
    // Any other transaction that repeats a zxid is out of order.
    let session = Txn::CreateSession { timeout_ms: 1 };
    let log = data_dir.get_mut("log.1d");
    log.extend_from_slice(&encode_record(&txn::encode(&header, &session, None)));
    assert!(matches!(data_dir.recover().unwrap_err(), RecoverError::Gap { .. }));
}

#[test]
fn transactions_that_were_logged_twice_count_once() {
    let mut data_dir = DataDir::standalone();
    let want = data_dir.state();
    let last = data_dir.last_record("log.1d");
    let end = usize::try_from(last.offset).unwrap() + 12 + last.txn.len() + 1;
    let log = data_dir.get_mut("log.1d");
    log.truncate(end);
    log.extend_from_within(16..);
    assert_eq!(data_dir.state(), want);
}

#[test]
fn a_missing_log_is_a_gap() {
    let mut data_dir = DataDir::standalone();
    data_dir.remove("snapshot.1c");
    data_dir.remove("log.1");
    let (last, zxid) = (Zxid(0), Zxid(0x1d));
    let gap = RecoverError::Gap { file: id("log.1d"), offset: 16, last, zxid };
    assert_eq!(data_dir.recover().unwrap_err(), gap);
}

#[test]
fn a_dropped_tail_may_be_followed_by_another_log() {
    let mut data_dir = DataDir::standalone();
    let last = data_dir.last_record("log.1d");
    let start = usize::try_from(last.offset).unwrap();
    let mut next = data_dir.get("log.1d")[..16].to_vec();
    next.extend_from_slice(&encode_record(&last.txn));
    data_dir.put("log.1f", next);
    data_dir.get_mut("log.1d").truncate(start + 30);
    assert_eq!(data_dir.state().last_zxid, Zxid(0x1f));
}

#[test]
fn rejects_inconsistent_epochs() {
    let data_dir = DataDir::load("datadir-ensemble-trunc");
    let with = |name: &str, text: &str| {
        let mut data_dir = data_dir.clone();
        data_dir.put(name, text.into());
        data_dir.recover()
    };
    let error = with("acceptedEpoch", "2").unwrap_err();
    assert!(matches!(error, RecoverError::EpochOrder { .. }));
    let error = with("acceptedEpoch", "three").unwrap_err();
    assert!(matches!(error, RecoverError::BadEpoch { .. }));
    // Simulate a crash after writing the history but before updating `currentEpoch`.
    let recovery = with("currentEpoch", "1").unwrap();
    assert_eq!(recovery.recovered.epochs, Epochs { accepted: Epoch(3), current: Epoch(3) });
    let mut behind = data_dir.clone();
    behind.put("acceptedEpoch", "2".into());
    behind.put("currentEpoch", "2".into());
    let error = behind.recover().unwrap_err();
    let ahead = RecoverError::HistoryAhead { last: Zxid(0x3_0000_0002), accepted: Epoch(2) };
    assert_eq!(error, ahead);
    let mut lost = data_dir.clone();
    lost.files.retain(|file, _| file.name.ends_with("Epoch"));
    assert!(matches!(lost.recover().unwrap_err(), RecoverError::NoSnapshot { .. }));
}

#[test]
fn initial_snapshot_matches_zookeeper() {
    let mut data_dir = DataDir::default();
    let Recovery { recovered, repairs, .. } = data_dir.recover().unwrap();
    assert_eq!(recovered.database, Database::initial());
    data_dir.run(&repairs);
    assert_eq!(data_dir.files.keys().collect::<Vec<_>>(), [&id("snapshot.0"), &id("durableZxid")]);
    let java = DataDir::standalone();
    let [java, ours] = [&java, &data_dir].map(|data_dir| data_dir.get("snapshot.0"));
    // The bytes up to the second seal are identical. Zablab appends a third seal.
    assert_eq!(java.len(), 457);
    assert_eq!(ours, [java, &ours[457..]].concat());
    assert_eq!(ours.len(), 457 + 21);
    assert_eq!(data_dir.state(), Database::initial());
}

#[test]
fn rejects_file_in_wrong_directory() {
    let mut data_dir = DataDir::standalone();
    let log = data_dir.files.remove(&id("log.1")).unwrap();
    let file = FileId { folder: StorageDir::Data, name: "log.1".into() };
    data_dir.files.insert(file.clone(), log);
    assert_eq!(data_dir.recover().unwrap_err(), RecoverError::Misplaced { file });
}

#[test]
fn decodes_snap_stream_from_any_chunk_size() {
    let state = DataDir::standalone().state();
    let stream: Bytes = snapshot::encode_snap_stream(&state).flatten().collect();
    let body: Bytes = snapshot::encode_body(&state).flatten().collect();
    assert_eq!(stream, [&body[..], b"\0\0\0\x0aBenWasHere"].concat());
    let packets = [&stream[..], b"next"].concat();
    for piece_len in [1, 2, 3, 7, 64, 1000, packets.len()] {
        let mut decoder = SnapStreamDecoder::default();
        let mut read = 0;
        let mut got = None;
        while got.is_none() {
            let end = packets.len().min(read + piece_len);
            let mut chunk = Bytes::copy_from_slice(&packets[read..end]);
            got = decoder.push(&mut chunk).unwrap();
            assert!(got.is_some() || chunk.is_empty());
            read = end - chunk.len();
        }
        assert_eq!(read, stream.len());
        let got = got.unwrap();
        assert_eq!(got.tree.digest(), state.tree.digest());
        assert_eq!(got.sessions, state.sessions);
        assert_eq!(got.last_zxid, Zxid::ZERO);
    }
    let mut unsigned = Bytes::from([&body[..], b"\0\0\0\x0aBenWasGone"].concat());
    assert!(SnapStreamDecoder::default().push(&mut unsigned).is_err());
}

#[test]
fn a_recorded_snap_is_read() {
    let stream = fs::read(path("peer/quorum-snap.leader2learner.bin")).unwrap();
    let mut buffer = FrameBuffer::default();
    buffer.push(stream.into());
    let kinds = [PacketKind::LeaderInfo, PacketKind::Snap];
    for kind in kinds {
        assert_eq!(QuorumPacket::decode(&mut buffer).unwrap().unwrap().kind, kind);
    }
    let mut rest = buffer.take(buffer.len());
    let state = SnapStreamDecoder::default().push(&mut rest).unwrap().unwrap();
    // The expected digest comes from the next PROPOSAL, which is a createSession.
    assert_eq!(state.tree.digest(), 0x4_2a4b_faa6);
    assert_eq!(state.sessions.iter().next(), Some((&SessionId(0x0100_0016_b3dc_0001), &20_000)));
    buffer.push(rest);
    let next = QuorumPacket::decode(&mut buffer).unwrap().unwrap();
    assert_eq!(next.kind, PacketKind::NewLeader);
}
