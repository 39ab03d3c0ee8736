//! Tests the container image's scripts without running a container. `tests/containers` runs it.

use std::fs;
use std::process::{Command, Stdio};

use zablab_harness::{
    ChildProcess, STARTUP_TIMEOUT, TempDir, finish, free_ports, mode, root, wait_for, zablab,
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

/// Runs the entrypoint with separate directories. Returns the `dataLogDir` of its `zoo.cfg`.
fn chosen_log_dir(folder: &TempDir) -> String {
    let mut cat = entry(folder, &["cat", "zoo.cfg"]);
    cat.env("ZOO_DATA_DIR", folder.path().join("data")).env("ZOO_DATA_LOG_DIR", "logs");
    let zoo_cfg = finish(&mut cat, "", STARTUP_TIMEOUT);
    let chosen = zoo_cfg.lines().find_map(|line| line.strip_prefix("dataLogDir="));
    chosen.expect("a dataLogDir").replace(&format!("{}/", folder.path().display()), "")
}

#[test]
fn entrypoint_keeps_new_logs_with_the_data_and_existing_logs_where_they_are() {
    for (existing, expected) in [
        (&[][..], "data/datalog"),
        (&["data/version-2", "data/datalog/version-2"], "data/datalog"),
        (&["data/version-2", "logs/version-2"], "logs"),
        // The server refuses to start without its logs.
        (&["data/version-2"], "logs"),
    ] {
        let folder = TempDir::new();
        for directory in existing {
            fs::create_dir_all(folder.path().join(directory)).expect("directory is writable");
        }
        assert_eq!(chosen_log_dir(&folder), expected, "{existing:?}");
        let had_logs = existing.contains(&"logs/version-2");
        assert_eq!(folder.path().join("logs/version-2").exists(), had_logs, "{existing:?}");
    }
}

#[test]
fn entrypoint_leads_a_mounted_zoo_cfg_to_the_logs_in_the_data_volume() {
    let folder = TempDir::new();
    fs::write(folder.path().join("zoo.cfg"), "dataLogDir=logs\n").expect("directory is writable");
    assert_eq!(chosen_log_dir(&folder), "logs");
    let target = fs::read_link(folder.path().join("logs/version-2")).expect("a link");
    assert_eq!(target, folder.path().join("data/datalog/version-2"));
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
        finish(&mut cat, "", STARTUP_TIMEOUT)
    };
    let usual = "dataDir=.\ndataLogDir=./datalog\ntickTime=2000\ninitLimit=5\nsyncLimit=2\n\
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
    let changed = "dataDir=.\ndataLogDir=./datalog\ntickTime=500\ninitLimit=10\nsyncLimit=4\n\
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
