//! A failing system call, or an input beyond a limit, is reported with its cause.

use std::fs::File;
use std::process::{Command, Output, Stdio};

use zablab_harness::requests::create;
use zablab_harness::{Ensemble, zablab};

fn run(arguments: &[&str], stdout: Stdio) -> Output {
    Command::new(zablab()).args(arguments).stdout(stdout).output().expect("the binary starts")
}

#[track_caller]
fn assert_fails_with(output: &Output, cause: &str) {
    assert!(output.status.code().is_some_and(|code| code > 0), "{output:?}");
    assert!(String::from_utf8_lossy(&output.stderr).contains(cause), "{output:?}");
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
    let mut command = Command::new(zablab());
    command
        .args(["cli", "--server", &ensemble.all_hosts(), "stat", "/"])
        .env("TZ", "Asia/Shanghai");
    let output = command.output().expect("the binary starts");
    assert!(String::from_utf8_lossy(&output.stdout).contains("08:00:00 CST 1970"), "{output:?}");
}
