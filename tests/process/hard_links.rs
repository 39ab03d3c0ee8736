//! A backup made with hard links stays as it was, whatever a server does to its own files.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use zablab_harness::{
    STARTUP_TIMEOUT, Standalone, contents, data_files, finish, run_to_failure, zablab,
};

use crate::peers::three_servers;

/// A linked copy of a data directory, and the content that its files had at first.
struct Backup {
    dir: PathBuf,
    content: BTreeMap<PathBuf, Vec<u8>>,
}

impl Backup {
    /// Links the files of `data_dir` into a new directory next to it.
    fn take(data_dir: &Path) -> Backup {
        let dir = data_dir.with_file_name("backup");
        link_files(data_dir, &dir);
        Backup { content: contents(&dir), dir }
    }

    fn restore(&self, data_dir: &Path) {
        fs::remove_dir_all(data_dir.join("version-2")).expect("the directory exists");
        link_files(&self.dir, data_dir);
    }

    #[track_caller]
    fn assert_unchanged(&self) {
        for (name, content) in contents(&self.dir) {
            assert!(content == self.content[&name], "{name:?} has changed");
        }
    }

    fn assert_passes_check(&self) {
        let mut check = Command::new(zablab());
        check.arg("dump").arg(&self.dir).arg("--check");
        finish(&mut check, "", STARTUP_TIMEOUT);
    }
}

fn link_files(from: &Path, to: &Path) {
    fs::create_dir_all(to.join("version-2")).expect("the directory is writable");
    for file in fs::read_dir(from.join("version-2")).expect("the directory exists") {
        let file = file.expect("the entry is readable");
        fs::hard_link(file.path(), to.join("version-2").join(file.file_name())).expect("a link");
    }
}

fn server_with_a_znode() -> (Standalone, PathBuf) {
    let server = Standalone::started("preAllocSize=64\n");
    server.cli("create /saved\n");
    let data = server.path("data");
    (server, data)
}

#[test]
fn a_backup_is_unchanged_by_its_original_and_by_a_linked_restore() {
    for is_running in [false, true] {
        let (server, data) = server_with_a_znode();
        if !is_running {
            server.expect("stop", 0);
        }
        let backup = Backup::take(&data);
        if !is_running {
            server.expect("start", 0);
        }
        for _ in 0..2 {
            // These are enough writes for a periodic update of `durableZxid`.
            server.cli(&"create -s /later-\n".repeat(40));
            server.expect("stop", 0);
            backup.assert_unchanged();

            backup.restore(&data);
            server.expect("start", 0);
            assert!(server.cli("ls /\n").contains("[saved, zookeeper]"));
        }
    }
}

#[test]
fn recovery_does_not_truncate_a_backup() {
    // The first cuts a torn end from the log, and the second completes a TRUNC.
    let changes: [fn(&Path) -> std::io::Result<()>; 2] = [
        |dir| fs::write(dir.join("log.1"), [fs::read(dir.join("log.1"))?, vec![1]].concat()),
        |dir| fs::write(dir.join("truncating.1"), ""),
    ];
    for change in changes {
        let (server, data) = server_with_a_znode();
        server.expect("stop", 0);
        change(&data.join("version-2")).expect("the directory is writable");
        let backup = Backup::take(&data);
        server.expect("start", 0);
        assert!(data_files(&data, "").iter().any(|path| path.to_string_lossy().contains("tail-")));
        backup.assert_unchanged();
    }
}

#[test]
fn a_backup_of_a_running_follower_survives_the_next_epoch() {
    let mut ensemble = three_servers();
    ensemble.start_in_order("");
    ensemble.write(1, 3);
    let backup = Backup::take(&ensemble.data_dir(1));
    ensemble.crash(3);
    ensemble.wait_until_all_serve();
    ensemble.write(1, 3);
    backup.assert_unchanged();
    backup.assert_passes_check();
}

#[test]
fn a_linked_lock_file_is_named_as_a_possible_cause() {
    let (_original, data) = server_with_a_znode();
    let copy = Standalone::new("");
    let lock = copy.path("data/zablab.lock");
    fs::hard_link(data.join("zablab.lock"), &lock).expect("a link");
    let message = run_to_failure(&mut copy.command("serve"), STARTUP_TIMEOUT);
    assert!(message.contains(&format!("remove the link {}", lock.display())), "{message}");
}
