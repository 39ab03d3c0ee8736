//! Recovery refuses damage to synced records, and keeps whatever else it discards.

use zablab_core::storage::StorageWriter;

use super::*;

impl Dir {
    /// Executes file operations.
    fn after(mut self, ops: &[FileOp]) -> Dir {
        for op in ops {
            self = match op {
                FileOp::Create(file) => self.with(&file.name, b""),
                FileOp::WriteAt(file, at, bytes) => self.edited(&file.name, |content| {
                    let range = *at as usize..*at as usize + bytes.len();
                    content.resize(content.len().max(range.end), 0);
                    content[range].copy_from_slice(bytes);
                }),
                FileOp::SetLen(file, len) => self.edited(&file.name, |it| it.resize(*len as _, 0)),
                FileOp::Rename(file, name) => self.renamed(&file.name, name),
                FileOp::Remove(file) => self.without(&file.name),
                FileOp::Sync(_) | FileOp::SyncFolder(_) => self,
            };
        }
        self
    }

    fn restarted(self) -> Dir {
        let repairs = self.recover().unwrap().recovery.repairs;
        self.after(&repairs)
    }

    /// Returns the operations that `plan` produces after a restart, and the directory before them.
    fn planned(
        self,
        plan: impl FnOnce(&mut StorageWriter, &Dir, &mut Vec<FileOp>),
    ) -> (Dir, Vec<FileOp>) {
        let (dir, mut ops) = (self.restarted(), Vec::new());
        plan(&mut dir.recover().unwrap().recovery.files, &dir, &mut ops);
        (dir, ops)
    }

    /// Returns whether any file contains the record of `zxid`.
    fn has_record(&self, zxid: Zxid) -> bool {
        let path = format!("/{:016x}", zxid.0);
        self.files.values().any(|file| file.windows(path.len()).any(|it| it == path.as_bytes()))
    }
}

fn hundred_records() -> Dir {
    Dir::new().log(Zxid(1), 100, &[7; 100])
}

fn with_hole() -> Dir {
    hundred_records().synced_through(Zxid(3)).edited("log.1", |log| lose_page(log))
}

#[test]
fn any_loss_of_synced_records_prevents_startup() {
    let dir = hundred_records().synced_through(Zxid(100));
    let end = 16 + 100 * record_len();
    assert_eq!(dir.last_zxid(), Zxid(100));
    for at in (0..end).step_by(512) {
        let zeroed = dir.clone().edited("log.1", |log| log[at..at + 512].fill(0));
        assert!(zeroed.recover().is_err(), "sector at {at}");
    }
    for len in [0, 16, end - record_len(), end - 1] {
        dir.clone().edited("log.1", |log| log.truncate(len)).assert_refused("durableZxid");
    }
    dir.without("log.1").assert_refused("durableZxid");
}

#[test]
fn a_mark_from_before_the_current_epoch_is_ignored() {
    let dir = Dir::new().log(make_zxid(1, 1), 2, b"").synced_through(make_zxid(1, 9));
    let dir = dir.with("acceptedEpoch", b"2");
    dir.clone().with("currentEpoch", b"1").assert_refused("durableZxid");
    assert_eq!(dir.with("currentEpoch", b"2").last_zxid(), make_zxid(1, 2));
}

#[test]
fn a_standalone_server_survives_a_hole_in_an_epoch_before_current_epoch() {
    let dir = Dir::new().with("acceptedEpoch", b"2").with("currentEpoch", b"2").restarted();
    let dir = dir.log(make_zxid(1, 1), 100, &[7; 100]);
    let dir = dir.edited("log.100000001", |log| lose_page(log));
    assert_eq!(dir.last_zxid(), make_zxid(1, ((4096 - 16) / record_len()) as u32));
}

#[test]
fn adopting_an_epoch_marks_its_initial_history_as_synced() {
    let dir = Dir::new().with("acceptedEpoch", b"1").with("currentEpoch", b"0");
    let (dir, ops) = dir.planned(|files, dir, ops| {
        let log = hundred_records().files.remove("log.1").unwrap();
        let record = Bytes::copy_from_slice(&log[16 + 12..16 + record_len() - 1]);
        for write in [Write::Append { zxid: Zxid(1), record }, Write::SetCurrentEpoch(Epoch(1))] {
            files.plan(&write, &mut dir.reader(), ops).unwrap();
        }
    });
    dir.after(&ops).edited("log.1", |log| log.truncate(20)).assert_refused("durableZxid");
}

#[test]
fn discarded_records_are_kept_wherever_recovery_is_interrupted() {
    let repairs = with_hole().recover().unwrap().recovery.repairs;
    for done in 0..=repairs.len() {
        let dir = with_hole().after(&repairs[..done]).restarted();
        assert_eq!(dir.last_zxid(), Zxid(((4096 - 16) / record_len()) as u64), "after {done}");
        assert!(dir.has_record(Zxid(100)), "after {done}");
        assert_eq!(dir.list().iter().filter(|file| file.is_discarded_tail()).count(), 1);
    }
}

#[test]
fn a_torn_end_that_zookeeper_left_in_an_older_log_survives_an_interrupted_first_start() {
    let dir = Dir::new().log(make_zxid(1, 1), 2, &[7; 100]).log(make_zxid(2, 1), 2, &[7; 100]);
    let dir = dir.with("acceptedEpoch", b"2").with("currentEpoch", b"2");
    let dir = dir.edited("log.100000001", |log| {
        log.truncate(16 + 2 * record_len());
        log.extend([1; 5]);
    });
    let repairs = dir.recover().unwrap().recovery.repairs;
    for done in 0..=repairs.len() {
        assert_eq!(
            dir.clone().after(&repairs[..done]).last_zxid(),
            make_zxid(2, 2),
            "after {done}"
        );
    }
}

#[test]
fn a_second_tail_at_the_same_zxid_does_not_overwrite_the_first() {
    let torn = |dir: Dir, byte| {
        let end = 16 + 100 * record_len();
        dir.edited("log.1", |log| {
            log.truncate(end);
            log.extend([byte; 5]);
        })
    };
    let dir = torn(torn(hundred_records(), 1).restarted(), 2).restarted();
    assert_eq!(dir.list().iter().filter(|file| file.is_discarded_tail()).count(), 2);
}

#[test]
fn discarded_zxid_is_neither_written_nor_read() {
    assert!(!with_hole().restarted().files.contains_key("discardedZxid"));
    for content in [&HistoryMark::new(Epoch(0), Zxid(200)).encode(None)[..], b"?"] {
        let dir = hundred_records().with("discardedZxid", content).restarted();
        assert_eq!((dir.last_zxid(), &dir.files["discardedZxid"][..]), (Zxid(100), content));
    }
}

#[test]
fn a_damaged_durable_mark_is_rewritten() {
    let dir = hundred_records().with("durableZxid", &[0; 80]).restarted();
    let expected = HistoryMark::new(Epoch(0), Zxid(100));
    assert_eq!(HistoryMark::decode(&dir.files["durableZxid"]), Some((expected, None)));
}

#[test]
fn truncation_keeps_every_record_wherever_it_is_interrupted() {
    let dir = Dir::new().log(Zxid(1), 4, b"").snapshot().log(Zxid(5), 2, b"");
    let (dir, ops) = dir.planned(|files, dir, ops| {
        files.plan(&Write::Truncate { after: Zxid(2) }, &mut dir.reader(), ops).unwrap();
    });
    for done in 1..=ops.len() {
        let mut dir = dir.clone().after(&ops[..done]).restarted();
        assert_eq!(dir.last_zxid(), Zxid(2), "after {done}");
        assert!(dir.files.remove("replaced.2.snapshot.4").is_some(), "after {done}");
        assert!((1..=6).all(|zxid| dir.has_record(Zxid(zxid))), "after {done}");
    }
}

#[test]
fn a_mark_that_was_not_moved_with_the_logs_is_ignored() {
    let dir = hundred_records();
    let mut files = dir.list();
    files.push(FileId { folder: StorageDir::Data, name: "durableZxid".into() });
    let verified = recover_verified(&files, &mut dir.reader(), FilesConfig::default()).unwrap();
    assert_eq!(verified.recovery.recovered.database.last_zxid, Zxid(100));
}

/// After a failed sync, records may be only in the page cache, where a sync does not reach them.
#[test]
fn a_log_is_unconfirmed_unless_the_mark_covers_all_its_records() {
    let unconfirmed = |dir: Dir| dir.recover().unwrap().unconfirmed_log;
    let whole_log = Some((id("log.1"), 16 + 100 * record_len() as u64));
    assert_eq!(unconfirmed(hundred_records().synced_through(Zxid(97))), whole_log);
    assert_eq!(unconfirmed(hundred_records()), whole_log);
    assert_eq!(unconfirmed(hundred_records().restarted()), None);
}

#[test]
fn only_the_last_batch_beyond_the_mark_is_unconfirmed() {
    let from = |dir: Dir| dir.recover().unwrap().unconfirmed_from;
    let record = |n: u64| Some((Zxid(n), 16 + (n - 1) * record_len() as u64));
    assert_eq!(from(hundred_records().synced_through(Zxid(97))), record(98));
    assert_eq!(from(hundred_records()), record(1));
    assert_eq!(from(Dir::new().log(Zxid(1), 1200, &[7; 100])), record(201));
    assert_eq!(from(hundred_records().restarted()), None);
}

#[test]
fn a_larger_max_batch_size_extends_the_unconfirmed_records() {
    let recovery = Dir::new().log(Zxid(1), 1200, &[7; 100]).recover().expect("an intact log");
    let first = |size| recovery.unconfirmed_from_with(size).map(|(zxid, _)| zxid.0);
    assert_eq!([10, 1100, usize::MAX].map(first), [201, 101, 1].map(Some));
}
