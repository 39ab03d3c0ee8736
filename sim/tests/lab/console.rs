//! Tests of the zkCli console through the lab API.

use zablab_sim::lab::Lab;
use zablab_sim::lab::messages::{ExportFormat, Payload, Request, Source};
use zablab_sim::simulation::console::{ConsoleEntry, ConsoleEntryKind, ConsoleHint};

use super::{SCRIPT, open_lab, run_for};
use crate::support::{act, ask, export, frames, open, predicate_holds, seek};

fn type_line(lab: &mut Lab, client: &str, line: &str) {
    act(lab, &format!("{client}: cli \"{}\"", line.replace('\\', "\\\\").replace('"', "\\\"")));
}

/// Runs a command until the prompt returns, and returns the text that its console printed.
fn run(lab: &mut Lab, client: &str, line: &str) -> String {
    let from = position(lab);
    type_line(lab, client, line);
    for _ in 0..400 {
        if predicate_holds(lab, &format!("pending({client}) == 0")) {
            return printed_since(lab, client, from);
        }
        act(lab, "wait 1s");
        run_for(lab, 100);
    }
    panic!("{line}: the prompt did not return");
}

fn position(lab: &mut Lab) -> u64 {
    ask(lab, Request::View { server: None }).view.position
}

fn entries_since(lab: &mut Lab, client: &str, from: u64) -> Vec<ConsoleEntry> {
    let view = ask(lab, Request::View { server: None }).view;
    let frames = frames(lab, view.branch, from, view.position);
    assert!(frames.iter().all(|frame| frame.broken.is_empty()), "an invariant was violated");
    let consoles = frames.into_iter().flat_map(|frame| frame.consoles.unwrap_or_default());
    consoles.filter(|console| console.host.to_string() == client).flat_map(|c| c.printed).collect()
}

fn printed_since(lab: &mut Lab, client: &str, from: u64) -> String {
    let entries = entries_since(lab, client, from).into_iter();
    let printed = entries.filter(|entry| entry.kind != ConsoleEntryKind::Command);
    printed.map(|entry| entry.text + "\n").collect()
}

/// Types each command into a new ensemble, and checks that its output contains the given text.
fn follow(tutorial: &[(&str, &str)]) {
    let mut lab = open_lab(SCRIPT);
    act(&mut lab, "start all");
    for (line, expected) in tutorial {
        let output = run(&mut lab, "c1", line);
        assert!(output.contains(expected), "{line}: expected {expected:?} in {output:?}");
    }
    let entries = entries_since(&mut lab, "c1", 0);
    let errors: Vec<_> = entries.iter().filter(|e| e.kind == ConsoleEntryKind::Error).collect();
    let is_expected = |error: &ConsoleEntry| tutorial.iter().any(|(_, text)| error.text == *text);
    assert!(errors.iter().all(|error| is_expected(error)), "{errors:?}");
}

/// "Connecting to ZooKeeper" in `zookeeperStarted.md` of Apache ZooKeeper 3.9.5.
#[test]
fn follows_the_getting_started_guide() {
    follow(&[
        ("bin/zkCli.sh -server 127.0.0.1:2181", "state:SyncConnected type:None"),
        ("help", "\tcreate [-s] [-e] [-c] [-t ttl] path [data] [acl]\n"),
        ("ls /", "[zookeeper]\n"),
        ("create /zk_test my_data", "Created /zk_test\n"),
        ("ls /", "[zk_test, zookeeper]\n"),
        ("get /zk_test", "my_data\n"),
        ("set /zk_test junk", ""),
        ("get /zk_test", "junk\n"),
        ("delete /zk_test", ""),
        ("ls /", "[zookeeper]\n"),
    ]);
}

/// "ZooKeeper 实战" in JavaGuide: `zookeeper-in-action.md` in
/// <https://github.com/Snailclimb/JavaGuide>, commit 0159cf18.
#[test]
fn follows_the_javaguide_tutorial() {
    follow(&[
        ("./zkCli.sh -server 127.0.0.1:2181", "SyncConnected"),
        ("help", "\tstat [-w] path\n"),
        ("create /node1 “node1”", "Created /node1\n"),
        ("create /node1/node1.1 123", "Created /node1/node1.1\n"),
        ("set /node1 \"set node1\"", ""),
        ("get -s /node1", "set node1\ncZxid = 0x100000002\nctime = Thu Jan 01 00:00:0"),
        ("ls /", "[node1, zookeeper]\n"),
        ("ls /node1", "[node1.1]\n"),
        ("stat /node1", "dataVersion = 1\naclVersion = 0\nephemeralOwner = 0x0\ndataLength = 9\n"),
        ("ls2 /node1", "[node1.1]\ncZxid = "),
        ("delete /node1/node1.1", ""),
    ]);
}

/// "Zookeeper - CLI", a tutorial for ZooKeeper 3.4, as reproduced at
/// <https://donotsad.com/uncategorized/zookeeper-cli> and in many public repositories.
#[test]
fn follows_the_first_znode_tutorial() {
    follow(&[
        ("create /FirstZnode “Myfirstzookeeper-app”", "Created /FirstZnode\n"),
        ("create -s /FirstZnode second-data", "Created /FirstZnode0000000001\n"),
        ("create -e /SecondZnode “Ephemeral-data”", "Created /SecondZnode\n"),
        ("get /FirstZnode", "“Myfirstzookeeper-app”\n"),
        ("get /FirstZnode 1", "has been deprecated"),
        ("set /SecondZnode Data-updated", ""),
        ("create /FirstZnode/Child1 firstchildren", "Created /FirstZnode/Child1\n"),
        ("ls /MyFirstZnode", "Node does not exist: /MyFirstZnode"),
        ("stat /FirstZnode", "numChildren = 1\n"),
        ("rmr /FirstZnode", "type:NodeDeleted path:/FirstZnode"),
        ("quit", "state:Closed"),
        ("ls /", "[FirstZnode0000000001, zookeeper]\n"),
    ]);
}

#[test]
fn queued_commands_survive_rewinding_links_and_scripts() {
    let mut lab = open_lab(SCRIPT);
    act(&mut lab, "start all");
    for line in ["create /a 'one \"two\" # 3'", "create /a/b", "get -w /a", "ls -R /a"] {
        type_line(&mut lab, "c1", line);
    }
    run_for(&mut lab, 3000);
    let middle = position(&mut lab);
    run(&mut lab, "c2", "deleteall /a");
    run_for(&mut lab, 100);
    let whole = printed_since(&mut lab, "c1", 0);
    assert!(whole.contains("Created /a/b\none \"two\" # 3\n/a\n/a/b\n\nWATCHER::"), "{whole}");
    for format in [ExportFormat::Zlab, ExportFormat::Script] {
        let text = export(&mut lab, format);
        let is_link = format == ExportFormat::Zlab;
        let source = if is_link { Source::Zlab(text) } else { Source::Played(text) };
        let (mut copy, opened) = open(source);
        seek(&mut copy, 0, opened.view.length);
        assert_eq!(printed_since(&mut copy, "c1", 0), whole);
    }
    seek(&mut lab, 0, middle);
    assert_eq!(run(&mut lab, "c1", "ls /a"), "[b]\n");
}

#[test]
fn a_command_without_a_quorum_fails_and_is_not_executed_later() {
    let mut lab = open_lab(SCRIPT);
    assert_eq!(run(&mut lab, "c1", "create /a"), "KeeperErrorCode = ConnectionLoss for /a\n");
    act(&mut lab, "start all");
    assert!(run(&mut lab, "c1", "ls /").ends_with("[zookeeper]\n"));
    type_line(&mut lab, "c1", "create /lost");
    act(&mut lab, "c1: crash");
    let last = entries_since(&mut lab, "c1", 0).pop().expect("the console has entries");
    assert_eq!(last.hint, Some(ConsoleHint::Crashed));
    assert_eq!(run(&mut lab, "c1", "history"), "0 - history\n");
}

#[test]
fn completes_commands_options_and_paths() {
    let mut lab = open_lab(SCRIPT);
    act(&mut lab, "start all");
    for line in ["create /app", "create '/app/a b'", "create /app/ac", "connect S2/app"] {
        run(&mut lab, "c1", line);
    }
    for (client, line, expected) in [
        ("c1", "getA", "\ngetAcl \ngetAllChildrenNumber "),
        ("c1", "ls -", "ls \n-s \n-w \n-R "),
        ("c1", "get /a", "get \n\"/a b\"\n/ac"),
        ("new", "get /a", "get \n/app"),
        ("c1", "get /missing/", "get "),
    ] {
        let done = ask(&mut lab, Request::Complete { client: client.into(), line: line.into() });
        assert_eq!(done.more, Payload::Data(expected.into()), "{line}");
    }
}

#[test]
fn paxos_runs_have_no_console() {
    let mut lab = open_lab("zablab script 2\ngiven paxos peers 3\n");
    let request = Request::Act { line: "c1: cli \"ls /\"".into(), at_us: None };
    let problem = lab.handle(request).expect_err("there is no ZooKeeper server");
    assert!(problem.message.contains("ZooKeeper server"), "{}", problem.message);
}

#[test]
fn a_typed_password_works_but_is_in_no_export() {
    let mut lab = open_lab(SCRIPT);
    act(&mut lab, "start all");
    let create = "create /a mine digest:bob:fyVmFCwVbTJYrznoSu1koqYEYF0=:cdrwa";
    run(&mut lab, "c1", create);
    assert!(!run(&mut lab, "c1", "get /a").contains("mine"));
    run(&mut lab, "c1", "addauth digest bob:secret");
    assert!(run(&mut lab, "c1", "get /a").contains("mine"));
    assert!(run(&mut lab, "c1", "create /b x auth:bob:secret:cdrwa").contains("Created /b"));
    for line in [
        "c1: auth digest \"eve:secret\"",
        "c1: create /c \"x\" acl \"digest:eve:secret:r\"",
        "c1: set-acl /b \"auth:eve:secret:cdrwa\"",
        "c1: multi { create /d \"x\" acl \"auth:eve:secret:r\" }",
    ] {
        let Payload::Data(redacted) = ask(&mut lab, Request::Redact { line: line.into() }).more
        else {
            panic!("expected a line")
        };
        act(&mut lab, line);
        assert!(export(&mut lab, ExportFormat::Script).contains(&redacted), "{redacted}");
    }
    assert!(run(&mut lab, "c1", "ls /").contains("c, d"));

    let script = export(&mut lab, ExportFormat::Script);
    let trace = export(&mut lab, ExportFormat::Jsonl);
    assert!(!script.contains("secret") && !trace.contains("secret"), "{script}");
    let link = export(&mut lab, ExportFormat::Zlab);
    let mut reopened = Lab::new();
    ask(&mut reopened, Request::Open(Source::Zlab(link)));
    assert_eq!(export(&mut reopened, ExportFormat::Script), script);
    assert_eq!(export(&mut reopened, ExportFormat::Jsonl), trace);
}

#[test]
fn a_script_keeps_its_own_password() {
    let mut lab = Lab::new();
    let script = "zablab script 2\nstart all\nc1: cli \"addauth digest bob:secret\"\n";
    let view = ask(&mut lab, Request::Open(Source::Played(script.into()))).view;
    seek(&mut lab, view.branch, view.length);
    assert!(export(&mut lab, ExportFormat::Script).contains("bob:secret"));
}
