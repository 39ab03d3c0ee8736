//! Tests of `zablab cli`: every command against an ensemble, and interactive use at a terminal.

use std::io::{Read, Write};
use std::process::{Command, Stdio};
use std::sync::mpsc::Receiver;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use zablab_harness::{
    ChildProcess, Ensemble, TempDir, capture, cli, cli_command, four_letter, free_ports, wait_for,
    zablab,
};

/// The timeout for one command, long enough to cover an election.
const COMMAND_TIMEOUT: Duration = Duration::from_secs(60);

/// A `zablab cli` process with JSON output.
struct Client {
    child: ChildProcess,
    lines: Receiver<String>,
    events: Vec<String>,
}

impl Client {
    fn start(hosts: &str) -> Client {
        let mut command = cli_command(hosts);
        command.args(["--json", "--wait-for-connection"]);
        command.stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut child = ChildProcess::start(&mut command);
        Client { lines: child.lines(), child, events: Vec::new() }
    }

    fn next(&mut self) -> String {
        let line = self.lines.recv_timeout(COMMAND_TIMEOUT);
        line.unwrap_or_else(|_| panic!("timed out after {:?}", self.events))
    }

    /// Runs `command` and returns its result. Watch events that arrive first are saved.
    fn run_command(&mut self, command: &str) -> String {
        self.child.send(format!("{command}\n"));
        loop {
            let line = self.next();
            if line.starts_with("{\"event\":") {
                self.events.push(line);
            } else {
                return line;
            }
        }
    }

    /// Runs `command` and asserts that its result contains all `words`.
    fn expect(&mut self, command: &str, words: &[&str]) {
        let answer = self.run_command(command);
        for word in words {
            assert!(answer.contains(word), "{command}: {word} is not in {answer}");
        }
    }

    /// Waits for a watch event that contains all `words`.
    fn await_event(&mut self, words: &[&str]) {
        let fits = |event: &String| words.iter().all(|word| event.contains(word));
        while !self.events.iter().any(fits) {
            let line = self.next();
            assert!(line.starts_with("{\"event\":"), "{words:?}: {line}");
            self.events.push(line);
        }
        self.events.clear();
    }

    fn end(mut self) -> i32 {
        let ended = self.child.wait(COMMAND_TIMEOUT);
        ended.and_then(|status| status.code()).expect("client should exit at end of input")
    }
}

/// Returns the server with the most connections. The `stat` query adds one to every server.
fn connected_server(ensemble: &Ensemble) -> u16 {
    let clients = |id: &u16| {
        let stat = four_letter(ensemble.port(*id), "stat").expect("server responds");
        stat.lines().filter(|line| line.starts_with(" /")).count()
    };
    ensemble.ids().max_by_key(clients).expect("ensemble is not empty")
}

#[test]
fn a_connection_is_listed_after_its_watches_have_fired() {
    let ensemble = Ensemble::start(1);
    let ask = |word| four_letter(ensemble.port(1), word).expect("server responds");
    let mut client = Client::start(&ensemble.all_hosts());
    for command in ["create /a", "get -w /a", "set /a new"] {
        client.expect(command, &["\"result\""]);
    }
    client.await_event(&["NodeDataChanged"]);

    assert_eq!(ask("wchs"), "1 connections watching 0 paths\nTotal watches:0\n");
    let sessions = ask("wchc");
    assert!(sessions.starts_with("0x") && !sessions.contains('\t'), "{sessions}");
    assert_eq!(ask("wchp"), "\n");

    for command in ["get -w /a", "removewatches /a -d"] {
        client.expect(command, &["\"result\""]);
    }
    assert_eq!(ask("wchs"), "0 connections watching 0 paths\nTotal watches:0\n");
}

#[test]
fn every_command_works_and_session_survives_failover() {
    let mut ensemble = Ensemble::configured(3, "extendedTypesEnabled=true\nenforceQuota=true\n");
    let mut client = Client::start(&ensemble.all_hosts());
    let done = "{\"result\":{}}";
    client.expect("create /a one", &["{\"result\":{\"path\":\"/a\"}}"]);
    client.await_event(&["\"None\"", "SyncConnected"]);
    client.expect("create /a", &["\"code\":-110", "\"name\":\"NODEEXISTS\"", "\"path\":\"/a\""]);
    client.expect("create -e -s /a/e-", &["/a/e-0000000000"]);
    client.expect("create -c /a/c", &["/a/c"]);
    client.expect("create -t 60000 /a/t", &["/a/t"]);
    client.expect("ls /a", &["[\"c\",\"e-0000000000\",\"t\"]"]);
    client
        .expect("ls -s /a", &["\"cversion\":3", "\"numChildren\":3", "\"ephemeralOwner\":\"0x0\""]);
    client.expect("ls -R /a", &["[\"/a\",\"/a/c\",\"/a/e-0000000000\",\"/a/t\"]"]);
    client.expect("set -b /a /w==", &[done]);
    client.expect("get /a", &["\"data\":\"/w==\"", "\"encoding\":\"base64\""]);
    client.expect("set -s -v 1 /a two", &["\"version\":2"]);
    client.expect("get -s /a", &["\"data\":\"two\"", "\"encoding\":\"utf-8\"", "\"version\":2"]);
    client.expect("get /a/c", &["\"data\":null"]);
    // GBK is harmless in a comment, but must not be stored as damaged data.
    client.child.send(b"set /a \xb5\xc4\nsync / # \xb5\xc4\n");
    assert!(client.next().contains("not UTF-8"));
    assert!(client.next().contains("Sync is OK"));
    client.expect("stat /a", &["\"dataLength\":3"]);
    client.expect("sync /", &["Sync is OK"]);
    client.expect("delete -v 5 /a/c", &["BADVERSION"]);
    client.expect("delete /a/c", &[done]);
    client.expect("getEphemerals", &["[\"/a/e-0000000000\"]"]);
    client.expect("getAllChildrenNumber /a", &["\"number\":2"]);
    client.expect("setquota -N 4 /a", &["\"warnings\":[]"]);
    client.expect("create /a/4", &["/a/4"]);
    client.expect("create /a/5", &["QUOTAEXCEEDED"]);
    client.expect("listquota /a", &["\"countHardLimit\":4", "\"used\":{\"bytes\":3,\"count\":4}"]);
    client.expect("setquota -b 4 /a", &["\"warnings\":[]"]);
    client.expect("set /a three", &[done]);
    for warning in ["current count=5, hardCountLimit=4", "current bytes=5, softByteLimit=4"] {
        let line = format!("WARN Quota exceeded: /a [{warning}]");
        ensemble.wait_for_line(ensemble.leader(), &line);
    }
    client.expect("setquota -n 9 /a/4", &["has a parent /a which has a quota"]);
    client.expect("delquota /a", &[done]);
    client.expect("create /a/5", &["/a/5"]);
    client.expect("addauth digest bob:secret", &[done]);
    client.expect("whoami", &["{\"scheme\":\"digest\",\"user\":\"bob\"}"]);
    client.expect("setAcl -s /a/5 auth::r", &["\"aversion\":1"]);
    client.expect("getAcl /a/5", &["\"perms\":\"r\"", "\"scheme\":\"digest\""]);
    client.expect("set /a/5 x", &["NOAUTH"]);
    client.expect("config", &["server.1=127.0.0.1:", ":participant\\n", "version=0", "utf-8"]);
    client.expect("config -c -s", &["\"data\":", "\"stat\":"]);
    client.expect("version", &["zablab"]);
    client.expect("history", &["36 - version", "37 - history"]);
    client.expect("redo 1", &["NODEEXISTS"]);
    client.expect("printwatches", &["printwatches is on"]);
    client.expect("help", &["getAllChildrenNumber path"]);
    client.expect("reconfig -remove 3", &["\"code\":-123", "\"path\":\"/zookeeper/config\""]);
    client.expect("frobnicate", &["Command not found frobnicate"]);
    client.expect("set /a \"unended", &["Missing closing quote"]);

    client.expect("addWatch /a", &[done]);
    client.expect("get -w /a/4", &["\"data\":null"]);
    client.expect("get -w /a/5", &["\"data\":null"]);
    client.expect("removewatches -d /a/5", &["[\"DataWatchRemoved\"]"]);
    client.expect("removewatches -d /a/5", &["NOWATCHER"]);
    client.events.clear();
    ensemble.crash(connected_server(&ensemble));
    client.await_event(&["Disconnected"]);
    client.await_event(&["SyncConnected"]);
    client.expect("getEphemerals", &["[\"/a/e-0000000000\"]"]);
    client.expect("whoami", &["\"user\":\"bob\""]);
    client.expect("set /a/4 x", &[done]);
    client.await_event(&["NodeDataChanged", "\"path\":\"/a/4\"", "\"zxid\":\"0x"]);

    client.expect("close", &[done]);
    client.expect("ls /", &["Not connected"]);
    let below = format!("connect {}/a", ensemble.all_hosts());
    client.expect(&below, &[done]);
    client.expect("ls /", &["[\"4\",\"5\",\"t\"]"]);
    client.expect("setquota -n 5 /", &["\"warnings\":[]"]);
    client.expect("config", &["\"data\":", "utf-8"]);
    client.expect(&format!("connect {}", ensemble.all_hosts()), &[done]);
    client.expect("listquota /a", &["\"count\":5"]);
    client.expect("deleteall /zookeeper/quota/a", &[done]);
    client.expect("deleteall /a -b 2", &["NOAUTH", "\"path\":\"/a/5\""]);
    client.expect("addauth digest bob:secret", &[done]);
    client.expect("deleteall /a -b 2", &[done]);
    client.expect("ls /", &["[\"zookeeper\"]"]);
    client.expect("get /a", &["NONODE"]);
    assert_eq!(client.end(), 1, "the last command failed");
}

#[test]
fn single_command_sets_exit_code() {
    let ensemble = Ensemble::start(1);
    let code = |hosts: &str, words: &[&str]| {
        let output = capture(cli_command(hosts).args(words));
        (output.code.expect("exit code"), output.stdout)
    };
    let hosts = ensemble.all_hosts();
    assert_eq!(code(&hosts, &["create", "-e", "/a", "two words"]), (0, String::new()));
    assert_eq!(code(&hosts, &["ls", "/"]), (0, "[zookeeper]\n".into()), "/a should be gone");
    assert_eq!(code(&hosts, &["get", "/a"]).0, 1);
    assert_eq!(code(&hosts, &["get"]).0, 2);
    assert_eq!(code("no host", &["ls", "/"]).0, 2);
    let closed_port = format!("127.0.0.1:{}", free_ports(1));
    assert_eq!(code(&closed_port, &["ls", "/"]), (3, String::new()));

    let mut client = Client::start(&hosts);
    client.expect("get /a", &["NONODE"]);
    client.child.send("quit\n");
    assert_eq!(client.end(), 1, "quit keeps the code of the failed command");
}

/// Covers the prompt, tab completion, a watch event during input, Ctrl-C and Ctrl-D.
#[test]
fn a_terminal_gets_a_prompt() {
    let ensemble = Ensemble::start(1);
    let (hosts, state) = (ensemble.all_hosts(), TempDir::new());
    // Use script(1) to provide a terminal.
    let client = format!("{} cli --server {hosts}", zablab().display());
    let mut command = Command::new("script");
    command.args(["--quiet", "--return", "--command", &client, "/dev/null"]);
    command.env("XDG_STATE_HOME", state.path()).env("TERM", "xterm");
    let mut child = command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("script(1) is installed");
    let mut stdin = child.stdin.take().expect("stdin is piped");
    let mut stdout = child.stdout.take().expect("stdout is piped");
    let shown = Arc::new(Mutex::new(String::new()));
    let sink = Arc::clone(&shown);
    std::thread::spawn(move || {
        let mut chunk = [0; 4096];
        while let Ok(n @ 1..) = stdout.read(&mut chunk) {
            let text = String::from_utf8_lossy(&chunk[..n]).into_owned();
            sink.lock().expect("lock is not poisoned").push_str(&text);
        }
    });
    let mut seen = 0;
    let mut see = |words: &str| {
        let found = wait_for(COMMAND_TIMEOUT, || {
            let shown = shown.lock().expect("lock is not poisoned");
            shown[seen..].find(words).map(|at| seen + at + words.len())
        });
        let all = || shown.lock().expect("lock is not poisoned").clone();
        seen = found.unwrap_or_else(|| panic!("no {words:?} after offset {seen}:\n{}", all()));
    };
    let mut type_in = |keys: &str| {
        stdin.write_all(keys.as_bytes()).and_then(|()| stdin.flush()).expect("stdin is open");
    };
    let prompt = |number| format!("[zk: {hosts}(CONNECTED) {number}] ");
    see(&prompt(0));
    type_in("create /greeting hello\r");
    see("Created /greeting");
    see(&prompt(1));
    type_in("ge");
    type_in("t -w /gree\t");
    see("ting");
    type_in("\r");
    see("hello");
    see(&prompt(2));
    cli(&hosts, "set /greeting x");
    see("type:NodeDataChanged path:/greeting");
    type_in("not this");
    see("not this");
    type_in("\u{3}");
    see(&prompt(2));
    type_in("\u{1b}[A\r");
    see("get -w /greeting");
    see(&prompt(3));
    type_in("\u{4}");
    let ended = wait_for(COMMAND_TIMEOUT, || child.try_wait().expect("child process handle"));
    assert_eq!(ended.and_then(|status| status.code()), Some(0));
    let history = std::fs::read_to_string(state.path().join("zablab").join("history"));
    let expected = "create /greeting hello\nget -w /greeting\nget -w /greeting\n";
    assert_eq!(history.expect("history file exists"), expected);
}
