//! Tests of the startup checks, and of commands that run while another process uses the data
//! directory.

use std::fs::{self, File};
use std::net::TcpListener;
use std::os::fd::OwnedFd;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use zablab_harness::{
    ChildProcess, Finished, Standalone, capture, contents, free_ports, mode, root, zablab,
};

use super::certificates::Certificates;

const MAIN_CLASS: &str = "org.apache.zookeeper.server.quorum.QuorumPeerMain";

/// Starts a shell that stands in for another process, and blocks on its standard input.
fn other_process(arguments: &[&str], dir: &Path, output: Stdio) -> ChildProcess {
    let mut shell = Command::new("/bin/sh");
    shell.args(["-c", "read line"]).args(arguments).current_dir(dir);
    ChildProcess::start(shell.stdin(Stdio::piped()).stdout(output))
}

fn run(server: &Standalone, command: &str, options: &[&str]) -> Finished {
    capture(server.command(command).args(options).current_dir(dir(server)))
}

fn dir(server: &Standalone) -> &Path {
    server.folder.path()
}

fn write(server: &Standalone, name: &str, text: &str) -> PathBuf {
    let path = dir(server).join(name);
    fs::create_dir_all(path.parent().expect("parent directory")).expect("path is writable");
    fs::write(&path, text).expect("path is writable");
    path
}

/// Runs the commands concurrently, because each waits a few seconds before it gives up.
fn assert_refused(server: &Standalone, commands: &[(&str, &[&str], i32)], reason: &str) {
    let before = contents(dir(server));
    std::thread::scope(|scope| {
        for (command, options, code) in commands {
            scope.spawn(move || run(server, command, options).expect(*code, reason));
        }
    });
    assert_eq!(contents(dir(server)), before);
}

const ALL_COMMANDS: [(&str, &[&str], i32); 7] = [
    ("serve", &["--exit-with-parent"], 3),
    ("start", &[], 1),
    ("restart", &[], 1),
    ("stop", &[], 1),
    ("status", &[], 1),
    ("purge", &[], 3),
    ("dump", &["--repair-to", "copy"], 3),
];

#[test]
fn no_command_touches_a_log_that_another_process_writes() {
    let server = Standalone::new("");
    server.append_config(&format!("dataLogDir={}/logs\n", dir(&server).display()));
    let log = File::options().append(true).open(write(&server, "logs/version-2/log.1", "ZK"));
    let writer = other_process(&[], dir(&server), log.expect("file exists").into());
    assert_refused(&server, &ALL_COMMANDS, &format!("log.1 is in use by process {}", writer.id()));
}

#[test]
fn an_idle_zookeeper_on_other_ports_is_found_and_stopped() {
    let server = Standalone::new("");
    write(&server, "other.cfg", "dataDir=elsewhere\ndataLogDir=data\nclientPort=1\n");
    let mut zookeeper = other_process(&[MAIN_CLASS, "other.cfg"], dir(&server), Stdio::null());
    let pid = zookeeper.id().to_string();
    assert_refused(&server, &ALL_COMMANDS, &format!("in use by ZooKeeper process {pid}"));
    let pid_file = write(&server, "data/zookeeper_server.pid", &pid);
    run(&server, "stop", &[]).expect(0, "STOPPED");
    assert!(zookeeper.status().is_some() && !pid_file.exists());
}

#[test]
fn a_bound_port_is_found_before_any_file_changes() {
    let server = Standalone::new("initLimit=5\nsyncLimit=5\nreconfigEnabled=true\n");
    let port = free_ports(3);
    let line = |n| format!("server.{}=127.0.0.1:{}:{}\n", n + 1, port + n + 1000, port + n + 2000);
    server.append_config(&[0, 1, 2].map(line).concat());
    write(&server, "data/myid", "1");
    write(&server, "data/initialize", "");
    let _election = TcpListener::bind(("127.0.0.1", port + 2000)).expect("port is free");
    let commands = ALL_COMMANDS.map(|(command, options, code)| {
        (command, options, if command == "serve" { 1 } else { code })
    });
    let commands: Vec<_> = commands.into_iter().filter(|(name, ..)| *name != "status").collect();
    assert_refused(&server, &commands, &format!("127.0.0.1:{}", port + 2000));
}

#[test]
fn a_bound_quorum_port_prevents_neither_start_nor_stop() {
    let server = Standalone::new("initLimit=5\nsyncLimit=5\nstandaloneEnabled=false\n");
    let port = free_ports(1);
    server.append_config(&format!("server.1=127.0.0.1:{}:{}\n", port + 1000, port + 2000));
    write(&server, "data/myid", "1");
    let _quorum = TcpListener::bind(("127.0.0.1", port + 1000)).expect("port is free");
    for command in ["stop", "restart", "stop"] {
        server.expect(command, 0);
    }
}

#[test]
fn ignores_reused_pid_and_read_only_process() {
    let server = Standalone::new("");
    write(&server, "other.cfg", "dataDir=elsewhere\n");
    let mut other = other_process(&[MAIN_CLASS, "other.cfg"], dir(&server), Stdio::null());
    let _reader = File::open(write(&server, "data/version-2/notes", "")).expect("file exists");
    for command in ["stop", "restart"] {
        write(&server, "data/zookeeper_server.pid", &other.id().to_string());
        server.expect(command, 0);
    }
    assert!(other.status().is_none());
}

#[test]
fn a_zookeeper_with_other_data_on_the_port_is_not_this_server() {
    let server = Standalone::new("");
    write(&server, "other.cfg", "dataDir=elsewhere\n");
    let port = OwnedFd::from(TcpListener::bind(("127.0.0.1", server.port)).expect("port is free"));
    let mut other = other_process(&[MAIN_CLASS, "other.cfg"], dir(&server), port.into());
    run(&server, "stop", &[]).expect(0, "no zookeeper to stop");
    run(&server, "status", &[]).expect(1, "is not using the data directory");
    assert!(other.status().is_none());
}

#[test]
fn every_check_loads_what_serve_loads() {
    let certificates = Certificates::new();
    certificates.add("server");
    let secure = format!("secureClientPort={}\nsecureClientPortAddress=127.0.0.1\n", free_ports(1));
    let server = Standalone::started(&(certificates.server_lines() + &secure));
    let valid = fs::read_to_string(server.config()).expect("file exists");
    let taken = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let taken = taken.local_addr().map(|addr| (addr.port(), taken)).expect("socket is bound");
    let file = write(&server, "file", "");
    for (line, code, reason) in [
        (format!("secureClientPort={}\n", taken.0), 1, "cannot listen on"),
        (format!("dataLogDir={}/logs\n", file.display()), 3, "/file is not a directory"),
        (format!("ssl.keyStore.location={}.pem\n", file.display()), 2, "file.pem"),
    ] {
        write(&server, "zoo.cfg", &(valid.clone() + &line));
        run(&server, "restart", &[]).expect(code, reason);
        assert!(mode(server.port).is_some(), "{line}");
    }
    server.expect("stop", 0);
    run(&server, "start", &[]).expect(1, "file.pem");
    run(&server, "status", &[]).expect(1, "file.pem");
    run(&server, "dump", &["--check"]).expect(2, "file.pem");
}

#[test]
fn restart_leaves_a_server_running_whose_data_cannot_be_recovered() {
    let server = Standalone::started("");
    server.cli("create /a\n");
    let snapshot = write(&server, "data/version-2/snapshot.99", "not a snapshot");
    run(&server, "restart", &[]).expect(3, "snapshot.99");
    fs::remove_file(snapshot).expect("file exists");
    server.append_config(&format!("dataLogDir={}/logs\n", dir(&server).display()));
    run(&server, "restart", &[]).expect(3, "logs/version-2");
    assert!(mode(server.port).is_some());
}

#[test]
fn commands_ignore_keys_that_they_do_not_need() {
    let server = Standalone::started("");
    server.append_config("tickTime=soon\nautopurge.snapRetainCount=many\n");
    run(&server, "purge", &[]).expect(2, "snapRetainCount");
    run(&server, "purge", &["--keep", "3"]).expect(0, "nothing to remove");
    server.expect("stop", 0);
    run(&server, "dump", &[]).expect(0, "");
}

#[test]
fn start_prints_why_the_server_failed() {
    let server = Standalone::new("");
    write(&server, "data/version-2/snapshot.5", "not a snapshot");
    let initialize = write(&server, "data/initialize", "");
    run(&server, "start", &[]).expect(1, "snapshot");
    assert!(initialize.exists());
}

#[test]
fn honors_initialize_file_in_either_directory() {
    for name in ["data/initialize", "logs/initialize"] {
        let server = Standalone::new("db.autocreate=false\n");
        server.append_config(&format!("dataLogDir={}/logs\n", dir(&server).display()));
        let initialize = write(&server, name, "");
        server.expect("start", 0);
        let log = fs::read_to_string(dir(&server).join("data/zablab.log")).expect("file exists");
        assert!(log.contains("found the initialize file") && !initialize.exists(), "{name}: {log}");
        server.expect("stop", 0);
    }
}

#[test]
fn the_options_and_variables_of_the_scripts_are_honored() {
    let server = Standalone::new("audit.enable=true\n");
    let conf = dir(&server).join("conf");
    let script = |name: &str, arguments: &[&str], variables: &[(&str, &str)]| {
        let programs = zablab().parent().expect("binary has a parent directory").display();
        let mut script = Command::new(root().join("native/packaging/container").join(name));
        script.env("PATH", format!("{programs}:/usr/bin:/bin")).envs(variables.iter().copied());
        capture(script.arg("--config").arg(&conf).args(arguments))
    };
    let variables = "ZOOCFG=a.cfg\nZOO_LOG_DIR=$ZOOCFGDIR/logs\nZOOPIDFILE=$ZOOCFGDIR/run/pid\n";
    write(&server, "conf/zookeeper-env.sh", variables);
    fs::copy(server.config(), conf.join("a.cfg")).expect("path is writable");
    let no_autocreate = [("ZOO_DATADIR_AUTOCREATE_DISABLE", "1")];
    script("zkServer.sh", &["start"], &no_autocreate).expect(1, "version-2 is missing");
    script("zkServer.sh", &["print-cmd"], &[]).expect(0, "conf/a.cfg'\n");
    let started = script("zkServer.sh", &["start"], &[("ZOO_LOG_FILE", "a.log")]);
    let exist =
        ["logs/a.log", "logs/zookeeper_audit.log", "run/pid"].map(|it| conf.join(it).exists());
    let status = script("zkServer.sh", &["status", "a.cfg"], &[]);
    let purged = script("zkCleanup.sh", &["-n", "3"], &[]);
    // The scripts in the configuration directory also apply to a file elsewhere.
    let stopped = script("zkServer.sh", &["stop", &server.config().to_string_lossy()], &[]);
    started.expect(0, "STARTED");
    assert_eq!(exist, [true; 3]);
    status.expect(0, "Mode: standalone");
    purged.expect(0, "nothing to remove");
    stopped.expect(0, "STOPPED");
}
