//! Handles the files of earlier releases: closes them to other users, and warns about stored data
//! that no longer has an effect.

use std::collections::BTreeSet;
use std::fs::{self, Permissions};
use std::io;
use std::os::unix::fs::PermissionsExt;

use tracing::{info, warn};
use zablab_core::storage::FileId;
use zablab_core::storage::epoch::CURRENT_EPOCH;
use zablab_core::storage::mark::HistoryMark;

use super::Disk;
use super::durable_mark::{is_copied_mark, postdate};

/// The file with which release 39e97078 restricted the vote of a server that had discarded records.
const DISCARDED_ZXID: &str = "discardedZxid";

/// The permission bits for users other than the owner and the group.
const OTHER_BITS: u32 = 0o007;

/// Removes the permissions of other users from the data files. Releases up to 0.6.0 let them read,
/// as ZooKeeper does. A failure causes only a warning.
pub fn close_to_other_users(disk: &Disk) {
    let files = disk.list().unwrap_or_default();
    let has_data =
        |it: &&FileId| it.is_data_file() || it.replaced_by().is_some() || it.is_discarded_tail();
    let mut closed = 0;
    for file in files.iter().filter(has_data) {
        match close_file(disk, file) {
            Ok(was_open) => closed += usize::from(was_open),
            Err(error) => {
                warn!("cannot close {} to other users: {error}", disk.path(file).display())
            }
        }
    }
    if closed > 0 {
        info!("closed {closed} data files to other users; their group keeps its permissions");
    }
}

/// Returns whether other users had permissions.
fn close_file(disk: &Disk, file: &FileId) -> io::Result<bool> {
    let path = disk.path(file);
    let mode = path.metadata()?.permissions().mode();
    if mode & OTHER_BITS == 0 {
        return Ok(false);
    }

    // A change of its mode makes `durableZxid` look like a copy.
    let is_original_mark = *file == FileId::durable_mark() && !is_copied_mark(disk, file);
    fs::set_permissions(&path, Permissions::from_mode(mode & !OTHER_BITS))?;
    if is_original_mark {
        postdate(&path).map_err(|error| error.source)?;
    }
    Ok(true)
}

/// Returns a warning with a remedy for each such file among `files`. The server's history ends at
/// `end`.
pub fn ignored_data_warnings(disk: &Disk, files: &[FileId], end: HistoryMark) -> Vec<String> {
    let read = |name: &str| {
        let file = files.iter().find(|file| file.name == name)?;
        Some(fs::read(disk.path(file)).unwrap_or_default())
    };
    let discarded = read(DISCARDED_ZXID).map(|content| discarded_warning(&content, end));
    let lists = read(CURRENT_EPOCH).and_then(|content| member_lists_warning(&content));
    discarded.into_iter().chain(lists).collect()
}

/// Describes `discardedZxid` on a server whose history ends at `end`.
fn discarded_warning(content: &[u8], end: HistoryMark) -> String {
    let discarded = match HistoryMark::decode(content) {
        Some((mark, _)) if mark <= end => {
            return format!(
                "{DISCARDED_ZXID} is from an earlier release and is ignored; this server has \
                 caught up since, so remove the file"
            );
        }
        Some((mark, _)) => format!("transactions up to {}", mark.zxid),
        None => "transactions".into(),
    };
    format!(
        "{DISCARDED_ZXID} shows that an earlier release discarded {discarded}, which this server \
         may have acknowledged. The file no longer restricts this server's vote, so start this \
         server only while the others have a leader. Keep {DISCARDED_ZXID} and any replaced.* \
         files, which hold the discarded records, until it has rejoined"
    )
}

/// Describes the member lists that follow the first line of `currentEpoch`, if there are any.
fn member_lists_warning(content: &[u8]) -> Option<String> {
    let text = String::from_utf8_lossy(content);
    let (_, lists) = text.split_once('\n')?;
    let lists: BTreeSet<String> = lists.split("\n\n").filter_map(voters).collect();
    if lists.is_empty() {
        return None;
    }
    Some(format!(
        "{CURRENT_EPOCH} has member lists from an earlier release (voters {}), which are ignored: \
         a leader no longer needs a quorum of them. If this server now lists other voters, finish \
         that change with the earlier release. Otherwise no action is needed, and the next \
         election removes the lists",
        Vec::from_iter(lists).join(" and ")
    ))
}

/// Returns the ids of the voters in a member list, separated by commas.
fn voters(list: &str) -> Option<String> {
    let servers = list.lines().filter_map(|line| line.strip_prefix("server.")?.split_once('='));
    let voters = servers.filter(|(_, address)| !address.contains(":observer"));
    let ids: Vec<&str> = voters.map(|(id, _)| id).collect();
    if ids.is_empty() { None } else { Some(ids.join(",")) }
}

#[cfg(test)]
mod tests {
    use zablab_core::types::{Epoch, Zxid};

    use super::*;

    #[test]
    fn discarded_records_matter_until_the_server_has_caught_up() {
        let mark = |epoch, counter| HistoryMark::new(Epoch(epoch), Zxid::new(Epoch(2), counter));
        let file = mark(2, 20).encode(None);
        assert!(discarded_warning(&file, mark(2, 19)).contains("up to 0x200000014"));
        assert!(discarded_warning(b"damaged", mark(2, 19)).contains("may have acknowledged"));
        for end in [mark(2, 20), mark(3, 4)] {
            assert!(discarded_warning(&file, end).ends_with("remove the file"));
        }
    }

    #[test]
    fn names_the_voters_of_each_member_list() {
        assert_eq!(member_lists_warning(b"2"), None);
        assert_eq!(member_lists_warning(b"2\n"), None);
        let file = "2\nserver.1=a:1:2:participant\nserver.2=b:1:2:observer\nversion=0\n\n\
                    server.1=a:1:2:participant\nserver.3=c:1:2:participant\nversion=0";
        let warning = member_lists_warning(file.as_bytes()).expect("there are lists");
        assert!(warning.contains("(voters 1 and 1,3)"), "{warning}");
    }
}
