//! Tests of mistakes with `dataDir` and `dataLogDir`. Each refusal must name the cause, and its
//! advice must lead to a server that has all its data.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::PathBuf;

use zablab_harness::{Standalone, capture, free_ports};

/// A stopped server that has stored the znode `/kept`.
struct Fixture(Standalone);

#[test]
fn logs_left_in_data_dir_are_named() {
    for has_log_dir in [false, true] {
        for setting in ["", "datadir.autocreate=false"] {
            let server = Fixture::new(false);
            server.set_dirs("data", "logs");
            server.configure(setting);
            if has_log_dir {
                fs::create_dir_all(server.path("logs/version-2")).expect("path is writable");
            }

            server.assert_refused("data/version-2: dataDir has transaction logs, such as log.1");
            server.assert_refused("move durableZxid, log.* to");
            if !has_log_dir {
                server.assert_tools_fail("such as log.1");
            }
            server.move_files(&["log.", "durableZxid"], "data/version-2", "logs/version-2");
            server.assert_starts_with_data();
        }
    }
}

#[test]
fn copied_logs_are_not_to_be_overwritten() {
    let server = Fixture::new(true);
    fs::copy(server.path("logs/version-2/log.1"), server.path("data/version-2/log.1"))
        .expect("the log exists");
    server.assert_refused("logs/version-2 also has a log.1");
    server.move_files(&["log."], "data/version-2", "old");
    server.assert_starts_with_data();
}

#[test]
fn swapped_directories_are_named() {
    let server = Fixture::new(true);
    server.set_dirs("logs", "data");
    server.assert_refused("seem to be swapped; exchange their values");
    server.set_dirs("data", "logs");
    server.assert_starts_with_data();
}

#[test]
fn snapshots_left_in_the_log_directory_are_named() {
    let server = Fixture::new(false);
    server.set_dirs("snapshots", "data");
    server.assert_refused("snapshot.* to a new directory");
    server.assert_tools_fail("dataLogDir has files that belong in dataDir");
    let files = ["snapshot.", "acceptedEpoch", "currentEpoch"];
    server.move_files(&files, "data/version-2", "snapshots/version-2");
    server.assert_starts_with_data();
}

#[test]
fn two_names_of_one_directory_are_named() {
    let server = Fixture::new(false);
    symlink("data", server.path("link")).expect("path is writable");
    server.set_dirs("data", "link");
    server.assert_refused("dataLogDir is another name for dataDir");
}

#[test]
fn logs_outside_their_version_directory_are_named() {
    let server = Fixture::new(true);
    server.set_dirs("data", "logs/version-2");
    server.assert_refused("remove version-2 from the end");

    server.set_dirs("data", "moved");
    server.move_files(&["log."], "logs/version-2", "moved");
    server.assert_refused("moved has log.*; create the directory, and move them there");
    server.assert_tools_fail("moved has log.*");
    server.move_files(&["log."], "moved", "moved/version-2");
    server.assert_starts_with_data();
}

#[test]
fn what_blocks_a_directory_is_named() {
    let server = Fixture::new(true);
    fs::write(server.path("file"), "").expect("path is writable");
    symlink("unmounted", server.path("link")).expect("path is writable");

    for setting in ["", "datadir.autocreate=false"] {
        server.configure(setting);
        for (dir, cause) in [
            ("file", "/file is not a directory"),
            ("file/logs", "/file is not a directory"),
            ("link/logs", "/link is a broken link to unmounted"),
        ] {
            server.set_dirs("data", dir);
            server.assert_refused(cause);
            server.assert_tools_fail(cause);
        }
    }
    server.set_dirs("file", "logs");
    server.assert_fails("serve", &["--exit-with-parent"], 2, "/file is not a directory");
}

#[test]
fn a_missing_myid_does_not_hide_its_cause() {
    let server = Fixture::new(true);
    let port = free_ports(2);
    let member = format!("server.1=127.0.0.1:{port}:{}", port + 1);
    server.configure(&format!("initLimit=5\nsyncLimit=5\nstandaloneEnabled=false\n{member}"));
    fs::write(server.path("data/myid"), "1").expect("path is writable");
    symlink("unmounted", server.path("link")).expect("path is writable");

    for (data, logs, cause) in [
        ("logs", "data", "exchange the values of dataDir and dataLogDir"),
        ("data/version-2", "logs", "remove version-2 from the end of dataDir"),
        ("missing", "logs", "dataDir does not exist"),
        ("link", "logs", "/link is a broken link to unmounted"),
    ] {
        server.set_dirs(data, logs);
        server.assert_fails("serve", &["--exit-with-parent"], 2, cause);
    }
}

impl Fixture {
    fn new(has_log_dir: bool) -> Fixture {
        let server = Fixture(Standalone::new(""));
        if has_log_dir {
            server.set_dirs("data", "logs");
        }
        server.0.expect("start", 0);
        server.0.cli("create /kept\n");
        server.0.expect("stop", 0);
        server
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path(name)
    }

    /// Appends lines to `zoo.cfg`, where the last value of a key counts.
    fn configure(&self, lines: &str) {
        self.0.append_config(&format!("{lines}\n"));
    }

    fn set_dirs(&self, data: &str, logs: &str) {
        self.configure(&format!("dataDir={}", self.path(data).display()));
        self.configure(&format!("dataLogDir={}", self.path(logs).display()));
    }

    fn move_files(&self, prefixes: &[&str], from: &str, to: &str) {
        fs::create_dir_all(self.path(to)).expect("path is writable");
        for entry in fs::read_dir(self.path(from)).expect("a directory").flatten() {
            let name = entry.file_name();
            if prefixes.iter().any(|prefix| name.to_string_lossy().starts_with(prefix)) {
                fs::rename(entry.path(), self.path(to).join(name)).expect("file exists");
            }
        }
    }

    /// Asserts that each command that starts the server, or says why it cannot, names `cause`.
    #[track_caller]
    fn assert_refused(&self, cause: &str) {
        self.assert_fails("serve", &["--exit-with-parent"], 3, cause);
        self.assert_fails("start", &[], 1, cause);
        self.assert_fails("restart", &[], 3, cause);
        self.assert_fails("status", &[], 1, cause);
    }

    #[track_caller]
    fn assert_tools_fail(&self, cause: &str) {
        self.assert_fails("dump", &[], 3, cause);
        self.assert_fails("dump", &["--check"], 3, cause);
        self.assert_fails("purge", &[], 3, cause);
    }

    #[track_caller]
    fn assert_fails(&self, command: &str, options: &[&str], code: i32, cause: &str) {
        let output = capture(self.0.command(command).args(options));
        assert!(
            output.code == Some(code) && output.stderr.contains(cause),
            "{command}: {output:?}"
        );
    }

    #[track_caller]
    fn assert_starts_with_data(&self) {
        self.0.expect("start", 0);
        let children = self.0.cli("ls /\n");
        assert!(children.contains("kept"), "{children}");
    }
}
