//! What the routes of `zablab watch` let a page do.

use std::fs;
use std::process::{Command, Stdio};

use serde_json::{Value, json};
use zablab_harness::{
    ChildProcess, Control, STARTUP_TIMEOUT, Standalone, TempDir, cli, four_letter, loopback,
    wait_for,
};

use super::{command, log_in, server_with_user};

/// A running `zablab watch`, and the session of one page.
struct Watch {
    control: Control,
    page: Value,
    _process: ChildProcess,
    _folder: TempDir,
}

impl Watch {
    fn start(watch: &mut Command) -> Watch {
        let folder = TempDir::new();
        watch.args(["--http=0", "--page"]).arg(folder.path()).stdout(Stdio::piped());
        let mut process = ChildProcess::start(watch);
        let line = process.lines().iter().find(|line| line.starts_with("live "));
        let line = line.expect("an address");

        let (url, token) = line["live ".len()..].split_once("#/live/").expect("a token");
        let file = json!({ "control": url, "token": token }).to_string();
        fs::write(folder.path().join("control.json"), file).expect("the directory is writable");
        let control = Control::open(folder.path());
        let page = control.request("POST /live/session/open", "{}").1["page"].take();
        Watch { control, page, _process: process, _folder: folder }
    }

    fn post(&self, operation: &str, mut body: Value) -> Value {
        body["page"] = self.page.clone();
        let request = format!("POST /live/session/{operation}");
        let (code, reply) = self.control.request(&request, &body.to_string());
        assert_eq!(code, 200, "{operation}: {reply}");
        reply
    }

    fn poll_until(&self, condition: impl Fn(&Value) -> bool) -> Value {
        let poll = || Some(self.post("poll", json!({}))).filter(&condition);
        wait_for(STARTUP_TIMEOUT, poll).expect("the condition holds")
    }
}

#[test]
fn without_the_flag_no_route_and_no_command_writes() {
    let server = Standalone::started("");
    let hosts = loopback(server.port).to_string();
    server.cli("create /a x\ncreate /a/b y\n");
    let tree = || server.cli("ls -R /\nget -s /a\ngetAcl /a\n");
    let before = tree();
    let watch = Watch::start(&mut command(&["watch", &hosts]));

    let acl = "world:anyone:r";
    for (operation, body) in [
        ("create", json!({ "path": "/new", "data": "", "mode": "EPHEMERAL", "acl": acl })),
        ("set", json!({ "path": "/a", "data": "", "version": -1 })),
        ("delete", json!({ "path": "/a/b", "version": -1 })),
        ("delete", json!({ "path": "/a", "version": -1, "descendants": 1 })),
    ] {
        assert_eq!(watch.post(operation, body)["error"]["name"], "NOTREADONLY", "{operation}");
    }

    let writes = [
        "create /new",
        "create -c /new",
        "create -t 1000 /new",
        "set /a z",
        "setAcl /a world:anyone:r",
        "setquota -n 1 /a",
        "delete /a/b",
        "deleteall /a",
    ];
    watch.post("enter", json!({ "lines": writes }));
    watch.post("enter", json!({ "lines": ["get /a/b"] }));
    let is_done = |it: &Value| it["console"]["queued"] == 0 && it["console"]["busy"] == false;
    let reply = watch.poll_until(is_done);
    let entries = reply["console"]["entries"].as_array().expect("a list");
    let refused = entries.iter().filter(|entry| entry["hint"] == "writesRefused");
    assert_eq!(refused.count(), writes.len(), "{reply}");
    assert_eq!(entries.last().expect("output")["text"], "y");
    assert_eq!(tree(), before);

    for route in ["POST /live/action", "POST /live/restart", "GET /live/recording"] {
        assert_eq!(watch.control.request(route, r#"{"action":"kill 1"}"#).0, 404, "{route}");
    }
    let without_token = format!("Host: {}\r\n", watch.control.host);
    assert_eq!(watch.control.exchange("GET /live/status", &without_token, "").0, 403);
    assert_eq!(watch.control.exchange("GET /servers", &without_token, "").0, 404);
}

#[test]
fn a_delete_removes_no_more_than_it_was_told() {
    let server = Standalone::started("");
    let hosts = loopback(server.port).to_string();
    server.cli("create /a\ncreate /a/b\ncreate /a/b/late\n");
    let watch = Watch::start(&mut command(&["watch", "--allow-writes", &hosts]));
    let delete =
        |count| watch.post("delete", json!({ "path": "/a", "version": -1, "descendants": count }));

    assert_eq!(delete(1)["error"]["name"], "NOTEMPTY");
    assert_eq!(cli(&hosts, "getAllChildrenNumber /a"), "2");
    assert_eq!(delete(2), json!({ "result": {} }));
    assert_eq!(cli(&hosts, "ls /"), "[zookeeper]");
}

#[test]
fn under_a_chroot_only_the_shown_znodes_stay_watched() {
    let server = Standalone::started("4lw.commands.whitelist=wchp\n");
    server.cli("create /app\ncreate /app/a\ncreate /app/b\n");
    let watch = Watch::start(&mut command(&["watch", &format!("{}/app", loopback(server.port))]));
    watch.poll_until(|reply| reply["state"] == "SyncConnected");

    for path in ["/a", "/b"] {
        let reads = json!([{ "kind": "data", "path": path }]);
        watch.post("read", json!({ "reads": reads, "watch": reads }));
    }
    let watches = four_letter(server.port, "wchp").expect("an answer");
    assert!(watches.contains("/app/b") && !watches.contains("/app/a"), "{watches}");

    server.cli("set /app/b x\n");
    watch.poll_until(|reply| reply["changed"]["data"] == json!(["/b"]));
}

#[test]
fn a_login_that_fails_after_the_start_ends_the_session_with_its_cause() {
    let folder = TempDir::new();
    let server = server_with_user(&folder);
    let mut watch = command(&["watch", &loopback(server.port).to_string()]);
    let watch = Watch::start(log_in(&mut watch, &folder, "wrong"));
    assert_eq!(watch.control.server(1)["state"], "refused");

    server.expect("start", 0);
    let reply = watch.poll_until(|reply| reply["state"] == "AuthFailed");
    assert!(reply["loginError"].as_str().is_some_and(|it| it.contains("password")), "{reply}");
    watch.control.wait_for_server(1, "/state", "standalone");
    assert_eq!(watch.post("poll", json!({}))["state"], "AuthFailed");
}
