//! A failing system call, or an input beyond a limit, is reported with its cause.

use std::fs::File;
use std::os::unix::fs::symlink;
use std::process::{Command, Stdio};

use zablab_harness::requests::create;
use zablab_harness::{Ensemble, Finished, TempDir, capture, cli_command, zablab};

fn run(arguments: &[&str], stdout: Stdio) -> Finished {
    capture(Command::new(zablab()).args(arguments).stdout(stdout))
}

#[track_caller]
fn assert_fails_with(output: &Finished, cause: &str) {
    assert!(output.code > Some(0) && output.stderr.contains(cause), "{output:?}");
}

#[test]
#[cfg(target_os = "linux")]
fn lost_output_is_a_failure() {
    let ensemble = Ensemble::start(1);
    let hosts = ensemble.all_hosts();
    let data = ensemble.data_dir(1).display().to_string();
    let config = ensemble.server_dir(1).join("zoo.cfg").display().to_string();
    for arguments in [
        &["cli", "--server", &hosts, "ls", "/"][..],
        &["purge", "--dry-run", &data],
        &["status", &config],
        &["print-cmd", &config],
    ] {
        let full = File::options().write(true).open("/dev/full").expect("Linux has it");
        assert_fails_with(&run(arguments, full.into()), "cannot write to standard output");
    }
}

#[test]
#[cfg(target_os = "linux")]
fn a_refused_thread_is_a_failure() {
    let ensemble = Ensemble::stopped(1, "");
    let hosts = ensemble.all_hosts();
    for arguments in [
        &["cli", "--server", &hosts, "ls", "/"][..],
        &["bench", "get", "--server", &hosts],
        &["up", "--temporary", "--", "true"],
        &["explore", "--", "true"],
    ] {
        let mut command = Command::new(zablab());
        command.args(arguments).current_dir(ensemble.dir());
        // No machine has room for such a stack.
        command.env("RUST_MIN_STACK", (1_u64 << 60).to_string());
        assert_fails_with(&capture(&mut command), "cannot start the runtime thread");
    }

    let mut serve = Command::new(zablab());
    serve.arg("serve").arg(ensemble.server_dir(1).join("zoo.cfg"));
    serve.env("RUST_MIN_STACK", (1_u64 << 60).to_string());
    assert_fails_with(&capture(&mut serve), "cannot start the logger thread");
}

#[test]
fn an_unusable_directory_is_reported_with_its_error() {
    let dir = TempDir::new();
    let circle = dir.path().join("circle");
    symlink(&circle, &circle).expect("a link");
    let circle = circle.display().to_string();
    let recording = format!("{circle}/a.zrec");

    for option in [["--page", &circle], ["--save-if-failed", &recording]] {
        let arguments = [&["up", "--temporary"], &option[..], &["--", "true"]].concat();
        assert_fails_with(&run(&arguments, Stdio::null()), "levels of symbolic links");
    }
}

#[test]
fn a_huge_configuration_file_is_refused() {
    let ensemble = Ensemble::stopped(1, "");
    let config = ensemble.dir().join("huge.cfg");
    File::create(&config).and_then(|file| file.set_len(1 << 30)).expect("a sparse file");
    let output = run(&["status", &config.display().to_string()], Stdio::null());
    assert_fails_with(&output, "larger than 16 MiB");
}

#[test]
fn deleteall_keeps_long_names_within_a_request() {
    let ensemble = Ensemble::start(1);
    let mut session = ensemble.connect(1);
    session.expect_success(&create("/a"));
    for index in 0..600 {
        session.expect_success(&create(&format!("/a/{index:02000}")));
    }
    assert_eq!(ensemble.cli(1, "deleteall /a\nls /").trim(), "[zookeeper]");
}

#[test]
fn a_time_zone_is_found_by_its_name() {
    let ensemble = Ensemble::start(1);
    let mut command = cli_command(&ensemble.all_hosts());
    let output = capture(command.args(["stat", "/"]).env("TZ", "Asia/Shanghai"));
    assert!(output.stdout.contains("08:00:00 CST 1970"), "{output:?}");
}
