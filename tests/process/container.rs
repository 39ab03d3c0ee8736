//! Tests the container image's scripts without running a container. `tests/containers` runs it.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::process::{Command, Stdio};

use zablab_harness::{
    ChildProcess, STARTUP_TIMEOUT, TempDir, capture, finish, free_ports, mode, root, wait_for,
    zablab,
};
use zablab_sim::lab::Lab;
use zablab_sim::lab::editor::messages::{Change, EditorReply, EditorTask};
use zablab_sim::lab::messages::{Payload, Request};

/// Returns a command that runs the entrypoint script, with `folder` in place of all the image's
/// directories.
fn entry(folder: &TempDir, command: &[&str]) -> Command {
    let scripts = root().join("native/packaging/container");
    let programs = zablab().parent().expect("binary has a parent directory");
    let path = format!("{}:{}:/usr/bin:/bin", scripts.display(), programs.display());
    let mut entry = Command::new(scripts.join("entrypoint.sh"));
    entry.env_clear().env("PATH", path).current_dir(folder.path());
    entry.envs(["ZOO_CONF_DIR", "ZOO_DATA_DIR", "ZOO_DATA_LOG_DIR"].map(|name| (name, ".")));
    // With `env` as the command, the script does not switch to the image's user.
    entry.arg("env").args(command);
    entry
}

fn generated_zoo_cfg(variables: &[(&str, &str)]) -> String {
    let folder = TempDir::new();
    let mut cat = entry(&folder, &["cat", "zoo.cfg"]);
    cat.envs(variables.iter().copied());
    finish(&mut cat, "", STARTUP_TIMEOUT)
}

/// Returns the script that the lab's editor makes from a pasted text.
fn import(text: &str) -> String {
    let change = Some(Change::ZooCfg { text: text.to_owned() });
    let task = EditorTask::Edit { script: "zablab script 2\nstart all\n".to_owned(), change };
    match Lab::new().handle(Request::Editor { task }).expect("a reply").more {
        Payload::Editor(EditorReply::Edit { scenario }) if scenario.rejected.is_none() => {
            scenario.script
        }
        other => panic!("{other:?}"),
    }
}

#[test]
fn entrypoint_adds_a_client_port_only_if_the_server_has_none() {
    let (bare, mixed) = ("server.1=a:1:2 server.2=b:1:2", "server.1=a:1:2;3 server.2=b:1:2");
    for (id, servers, extra, expected) in [
        ("1", bare, "", "clientPort=7"),
        ("1", "", bare, "clientPort=7"),
        ("1", mixed, "", "server.1=a:1:2;3"),
        ("2", mixed, "", "clientPort=7 server.1=a:1:2;3"),
        ("1", bare, "clientPort=8", "clientPort=8"),
        ("1", bare, "secureClientPort=9", "secureClientPort=9"),
        ("1", "", "clientPort=8", "clientPort=8"),
        ("2", "", "", "server.2=localhost:2888:3888;7"),
    ] {
        let variables = [
            ("ZOO_PORT", "7"),
            ("ZOO_MY_ID", id),
            ("ZOO_SERVERS", servers),
            ("ZOO_CFG_EXTRA", extra),
        ];
        let file = generated_zoo_cfg(&variables);
        let ports = file.lines().filter(|line| line.contains("lientPort") || line.contains(';'));
        assert_eq!(ports.collect::<Vec<_>>().join(" "), expected, "{variables:?}");
    }
}

/// The mount of a log directory, as `findmnt` prints it.
const OWN_LAYER: &str = "/ /";
const ANONYMOUS: &str =
    "/logs /volumes/0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef/_data";
const NAMED: &str = "/logs /volumes/logs/_data";
const DATA_VOLUME: &str = "/data /volumes/data/_data";

/// Directories `data` and `logs` with the given files, whose content follows a `=`.
fn volumes(files: &str) -> TempDir {
    let folder = TempDir::new();
    for file in ["data/myid=1", "logs/other"].into_iter().chain(files.split_whitespace()) {
        let (path, content) = file.split_once('=').unwrap_or((file, ""));
        let path = folder.path().join(path);
        fs::create_dir_all(path.parent().expect("a parent")).expect("directory is writable");
        fs::write(path, content).expect("directory is writable");
    }
    folder
}

/// Runs the entrypoint as for a server. Returns the directory in which that server finds its logs,
/// or the error.
fn log_dir(folder: &TempDir, log_mount: &str) -> Result<String, String> {
    let findmnt = folder.path().join("findmnt");
    let script = format!(
        "#!/bin/sh\ncase $* in */logs*) echo {log_mount} ;; *) echo {DATA_VOLUME} ;; esac\n"
    );
    fs::write(&findmnt, script).expect("directory is writable");
    fs::set_permissions(&findmnt, Permissions::from_mode(0o755)).expect("chmod failed");

    let mut start = entry(folder, &["true", "zkServer.sh", "start-foreground"]);
    start.env("PATH", format!("{}:/usr/bin:/bin", folder.path().display()));
    start.env("ZOO_DATA_DIR", "data").env("ZOO_DATA_LOG_DIR", "logs");
    let started = capture(&mut start);
    if started.code != Some(0) {
        return Err(started.stderr);
    }

    let zoo_cfg = fs::read_to_string(folder.path().join("zoo.cfg")).expect("the file exists");
    let configured = zoo_cfg.lines().find_map(|line| line.strip_prefix("dataLogDir="));
    let dir = folder.path().join(configured.expect("a dataLogDir")).join("version-2");
    let dir = dir.canonicalize().expect("the directory exists");
    let root = folder.path().canonicalize().expect("the directory exists");
    let dir = dir.parent().and_then(|dir| dir.strip_prefix(root).ok());
    Ok(dir.expect("a directory of the test").display().to_string())
}

#[test]
#[cfg(target_os = "linux")]
fn entrypoint_keeps_the_logs_where_they_last() {
    let beside = "data/datalog";
    for (mount, files, expected) in [
        (OWN_LAYER, "", beside),
        (ANONYMOUS, "", beside),
        (NAMED, "", "logs"),
        (DATA_VOLUME, "", "logs"),
        (ANONYMOUS, "data/version-2/snapshot.5", beside),
        (ANONYMOUS, "data/version-2/snapshot.0 logs/version-2/other", beside),
        (ANONYMOUS, "logs/version-2/log.1=a", beside),
        (OWN_LAYER, "logs/version-2/log.1=a data/datalog/version-2/durableZxid", beside),
        // These moves were interrupted.
        (ANONYMOUS, "logs/version-2/log.1=a data/datalog/version-2.incomplete/log.1", beside),
        (ANONYMOUS, "logs/version-2/log.1=a data/datalog/version-2/log.1=a", beside),
        (NAMED, "logs/version-2/log.1=a data/datalog/version-2/other", "logs"),
        (NAMED, "logs/version-2/other data/datalog/version-2/log.1=a", beside),
    ] {
        for zoo_cfg in ["", "zoo.cfg=dataLogDir=logs", "zoo.cfg=dataLogDir=data/datalog"] {
            let has_logs = files.contains("log.1");
            let is_chosen_by_file = zoo_cfg.ends_with(beside) && !has_logs;
            let expected = if is_chosen_by_file { beside } else { expected };
            let folder = volumes(&format!("{files} {zoo_cfg}"));
            for start in 1..=2 {
                let case = format!("start {start} with {mount} {files} {zoo_cfg}");
                assert_eq!(log_dir(&folder, mount).as_deref(), Ok(expected), "{case}");
                let log = fs::read(folder.path().join(expected).join("version-2/log.1"));
                assert_eq!(log.is_ok_and(|content| content == b"a"), has_logs, "{case}");
            }
        }
    }
}

#[test]
#[cfg(target_os = "linux")]
fn entrypoint_refuses_lost_logs_and_two_different_sets() {
    let (lost, different) = ("logs are neither in", "have different transaction logs");
    for (files, expected) in [
        ("data/version-2/snapshot.0", lost),
        ("data/version-2/snapshot.5 data/version-2/snapshot.9", lost),
        ("data/version-2/snapshot.5 data/zablab.files.lock", lost),
        ("logs/version-2/log.1=a data/datalog/version-2/log.1=b", different),
        ("logs/version-2/log.1=a data/datalog/version-2/log.2=a", different),
    ] {
        for mount in [ANONYMOUS, NAMED] {
            let folder = volumes(files);
            let error = log_dir(&folder, mount).expect_err(files);
            assert!(error.contains(expected), "{files}: {error}");
            assert_eq!(log_dir(&folder, mount), Err(error), "a refusal changes nothing");
        }
    }
}

#[test]
fn the_lab_reads_the_variables_as_the_entrypoint_does() {
    let servers = "server.1=0.0.0.0:1:2 server.2=b:1:2 server.3=c:1:2 server.4=d:1:2:observer";
    let groups = format!("{servers} group.1=1 group.2=2:3 weight.3=0");
    for variables in [
        &[("ZOO_PORT", "2182"), ("ZOO_SERVERS", servers)][..],
        &[("ZOO_SERVERS", "server.1=a:1:2;3 server.2=b:1:2:participant;0.0.0.0:3")],
        &[("ZOO_SERVERS", servers), ("ZOO_INIT_LIMIT", "9"), ("ZOO_MAX_SESSION_TIMEOUT", "9000")],
        &[("ZOO_CFG_EXTRA", "tickTime=700"), ("ZOO_TICK_TIME", "500"), ("ZOO_SERVERS", servers)],
        &[("ZOO_CFG_EXTRA", "server.2=b:1:2:observer"), ("ZOO_SERVERS", servers)],
        &[("ZOO_CFG_EXTRA", "a=b,snapCount=5 syncLimit:7"), ("ZOO_SERVERS", servers)],
        &[("ZOO_CFG_EXTRA", &groups)],
    ] {
        let lines = variables.iter().map(|(name, value)| format!("    {name}: {value}\n"));
        let compose =
            format!("zk:\n  image: zablab\n  environment:\n{}", lines.collect::<String>());
        assert_eq!(import(&compose), import(&generated_zoo_cfg(variables)), "{compose}");
    }
}

/// The expected contents were generated by the entrypoint of the official 3.9.4 image.
#[test]
fn entrypoint_generates_same_files_as_official_image() {
    let files = |folder: &TempDir, variables: &[(&str, &str)]| {
        let mut cat = entry(folder, &["cat", "zoo.cfg", "myid"]);
        cat.envs(variables.iter().copied());
        let files = finish(&mut cat, "", STARTUP_TIMEOUT);
        let folder = folder.path().canonicalize().expect("the directory exists");
        files.replace(&format!("{}/", folder.display()), "")
    };
    let usual = "dataDir=.\ndataLogDir=.\ntickTime=2000\ninitLimit=5\nsyncLimit=2\n\
        autopurge.snapRetainCount=3\nautopurge.purgeInterval=0\nmaxClientCnxns=60\n\
        standaloneEnabled=true\nadmin.enableServer=true\nserver.1=localhost:2888:3888;2181\n1\n";
    let all = [
        ("ZOO_TICK_TIME", "500"),
        ("ZOO_INIT_LIMIT", "10"),
        ("ZOO_SYNC_LIMIT", "4"),
        ("ZOO_AUTOPURGE_SNAPRETAINCOUNT", "7"),
        ("ZOO_AUTOPURGE_PURGEINTERVAL", "1"),
        ("ZOO_MAX_CLIENT_CNXNS", "0"),
        ("ZOO_STANDALONE_ENABLED", "false"),
        ("ZOO_ADMINSERVER_ENABLED", "false"),
        ("ZOO_SERVERS", "server.1=a:1:2;3 server.2=[::1]:1:2;3"),
        ("ZOO_4LW_COMMANDS_WHITELIST", "ruok, *"),
        ("ZOO_CFG_EXTRA", "a=b c=d"),
        ("ZOO_MY_ID", "2"),
    ];
    let changed = "dataDir=.\ndataLogDir=.\ntickTime=500\ninitLimit=10\nsyncLimit=4\n\
        autopurge.snapRetainCount=7\nautopurge.purgeInterval=1\nmaxClientCnxns=0\n\
        standaloneEnabled=false\nadmin.enableServer=false\nserver.1=a:1:2;3\n\
        server.2=[::1]:1:2;3\n4lw.commands.whitelist=ruok, *\na=b\nc=d\n2\n";
    let folder = TempDir::new();
    assert_eq!(files(&folder, &[]), usual);
    assert_eq!(files(&folder, &all), usual, "existing files should be kept");
    assert_eq!(files(&TempDir::new(), &all), changed);
}

#[test]
fn three_containers_form_ensemble() {
    let first = free_ports(3);
    let servers = [1, 2, 3].map(|id| (id, first + id - 1, TempDir::new()));
    let lines = servers.each_ref().map(|(id, port, _)| {
        format!("server.{id}=127.0.0.1:{}:{};127.0.0.1:{port}", port + 1000, port + 2000)
    });
    let _running = servers.each_ref().map(|(id, _, folder)| {
        let mut serve = entry(folder, &["zkServer.sh", "start-foreground"]);
        serve.env("ZOO_MY_ID", id.to_string()).env("ZOO_SERVERS", lines.join(" "));
        let log = fs::File::create(folder.path().join("log")).expect("directory is writable");
        ChildProcess::start(
            serve.stdin(Stdio::null()).stderr(log).env("ZOO_ADMINSERVER_ENABLED", "false"),
        )
    });
    for (id, port, folder) in &servers {
        let mode = wait_for(STARTUP_TIMEOUT, || mode(*port)).expect("server starts serving");
        let run = |command: &[&str]| finish(&mut entry(folder, command), "", STARTUP_TIMEOUT);
        assert!(run(&["zkServer.sh", "status"]).contains(&format!("Mode: {mode}\n")));
        let (host, below_the_last) = (format!("127.0.0.1:{port}"), "/a".repeat(usize::from(*id)));
        run(&["zkCli.sh", "-server", &host, "create", &below_the_last]);
    }
}
