//! Checks the recovered history against the [mark files](crate::storage::mark), and updates them.

use alloc::vec::Vec;

use crate::storage::error::RecoverError;
use crate::storage::mark::{DISCARDED_ZXID, HistoryMark};
use crate::storage::names::{FileId, StorageDir};
use crate::storage::ops::{FileOp, epoch_ops};
use crate::storage::read::{ReadFile, read_to_end};
use crate::types::{Epoch, Zxid};

/// The mark files as recovery finds them.
pub(super) struct StoredMarks {
    durable: DurableFile,
    discarded: Option<HistoryMark>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum DurableFile {
    /// ZooKeeper or an earlier release wrote the directory.
    Missing,
    /// The file is damaged, or does not have the length that an update overwrites.
    Invalid,
    Valid(HistoryMark),
}

impl StoredMarks {
    /// Reads the mark files among `files`.
    ///
    /// # Errors
    /// Fails if a file cannot be read, or if `discardedZxid` is damaged.
    pub(super) fn read(
        files: &[FileId],
        read: &mut ReadFile<'_>,
    ) -> Result<StoredMarks, RecoverError> {
        let mut content = |file: FileId| {
            let content = files.contains(&file).then(|| read_to_end(&file, read)).transpose();
            content.map_err(|error| RecoverError::Read { file, error })
        };
        let durable = content(FileId::durable_mark())?.map_or(DurableFile::Missing, |text| {
            let mark = HistoryMark::decode(&text).filter(|(mark, of)| mark.encode(*of) == text);
            mark.map_or(DurableFile::Invalid, |(mark, _)| DurableFile::Valid(mark))
        });
        let file = FileId::discarded_mark();
        let discarded = content(file.clone())?
            .map(|text| HistoryMark::decode(&text).ok_or(RecoverError::BadMark { file }));
        Ok(StoredMarks { durable, discarded: discarded.transpose()?.map(|(mark, _)| mark) })
    }

    /// Returns whether a server that maintains `durableZxid` has used the directory.
    pub(super) fn has_durable_file(&self) -> bool {
        self.durable != DurableFile::Missing
    }

    /// Returns the zxid that is known to have been synced. A mark from before `currentEpoch` says
    /// nothing: ZooKeeper or an earlier release has run since, and may have truncated the log.
    pub(super) fn synced_through(&self, current: Option<Epoch>) -> Option<Zxid> {
        let DurableFile::Valid(mark) = self.durable else { return None };
        (Some(mark.epoch) >= current).then_some(mark.zxid)
    }

    /// Plans `discardedZxid` for the recovered history that ends at `end`. `discarded` is the last
    /// transaction that this recovery discards. Returns the mark that restricts the vote.
    pub(super) fn update_discarded(
        &self,
        end: HistoryMark,
        discarded: Option<Zxid>,
        ops: &mut Vec<FileOp>,
    ) -> Option<HistoryMark> {
        let discarded = discarded.map(|zxid| HistoryMark::new(end.epoch, zxid));
        let discarded = discarded.max(self.discarded).filter(|mark| *mark > end);
        match discarded {
            _ if discarded == self.discarded => {}
            Some(mark) => epoch_ops(DISCARDED_ZXID, mark.encode(None), ops),
            None => ops.push(FileOp::Remove(FileId::discarded_mark())),
        }
        discarded
    }

    /// Plans `durableZxid` for the recovered and synced history that ends at `end`.
    pub(super) fn update_durable(&self, end: HistoryMark, ops: &mut Vec<FileOp>) {
        match self.durable {
            // Even an equal mark may be only in the page cache, above a higher one on disk.
            DurableFile::Valid(_) => end.overwrite_durably(ops),
            DurableFile::Missing | DurableFile::Invalid => {
                if self.durable == DurableFile::Invalid {
                    ops.push(FileOp::Remove(FileId::durable_mark()));
                }
                ops.push(FileOp::Create(FileId::durable_mark()));
                end.overwrite_durably(ops);
                ops.push(FileOp::SyncFolder(StorageDir::Log));
            }
        }
    }
}
