//! The scripts of the container image, without a container.

use std::fs;
use std::process::{Command, Stdio};

use super::ensemble::SERVING_FOR;
use super::tools::{Client, Folder, finish, free_ports, mode, root, wait_for, zablab};

/// The entry script, with one folder in the place of all of the image.
fn entry(folder: &Folder, command: &[&str]) -> Command {
    let scripts = root().join("native/packaging/container");
    let programs = zablab().parent().expect("it is in a folder");
    let path = format!("{}:{}:/usr/bin:/bin", scripts.display(), programs.display());
    let mut entry = Command::new(scripts.join("entrypoint.sh"));
    entry.env_clear().env("PATH", path).current_dir(folder.path());
    entry.envs(["ZOO_CONF_DIR", "ZOO_DATA_DIR", "ZOO_DATA_LOG_DIR"].map(|name| (name, ".")));
    // Behind `env` the script does not change to the image's user.
    entry.arg("env").args(command);
    entry
}

/// The expected texts are what the script of the official image 3.9.4 writes.
#[test]
fn the_variables_give_the_files_of_the_official_image() {
    let files = |folder: &Folder, variables: &[(&str, &str)]| {
        let mut cat = entry(folder, &["cat", "zoo.cfg", "myid"]);
        cat.envs(variables.iter().copied());
        finish(cat, "", SERVING_FOR)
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
    let folder = Folder::new();
    assert_eq!(files(&folder, &[]), usual);
    assert_eq!(files(&folder, &all), usual, "files that are there stay");
    assert_eq!(files(&Folder::new(), &all), changed);
}

#[test]
fn three_of_them_are_an_ensemble() {
    let first = free_ports(3);
    let servers = [1, 2, 3].map(|id| (id, first + id - 1, Folder::new()));
    let lines = servers.each_ref().map(|(id, port, _)| {
        format!("server.{id}=127.0.0.1:{}:{};127.0.0.1:{port}", port + 1000, port + 2000)
    });
    let _running = servers.each_ref().map(|(id, _, folder)| {
        let mut serve = entry(folder, &["zkServer.sh", "start-foreground"]);
        serve.env("ZOO_MY_ID", id.to_string()).env("ZOO_SERVERS", lines.join(" "));
        let log = fs::File::create(folder.path().join("log")).expect("the folder takes files");
        Client::start(
            serve.stdin(Stdio::null()).stderr(log).env("ZOO_ADMINSERVER_ENABLED", "false"),
        )
    });
    for (id, port, folder) in &servers {
        let mode = wait_for(SERVING_FOR, || mode(*port)).expect("it serves");
        let run = |command: &[&str]| finish(entry(folder, command), "", SERVING_FOR);
        assert!(run(&["zkServer.sh", "status"]).contains(&format!("Mode: {mode}\n")));
        let (host, below_the_last) = (format!("127.0.0.1:{port}"), "/a".repeat(usize::from(*id)));
        run(&["zkCli.sh", "-server", &host, "create", &below_the_last]);
    }
}
