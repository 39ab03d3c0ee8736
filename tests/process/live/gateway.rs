//! The page's client session: the routes under `/live/session/`.

use std::time::Instant;

use serde_json::{Value, json};
use zablab_harness::{Control, Ensemble, STARTUP_TIMEOUT, cli};

/// Admits only the user `bob`, whose password is `secret`.
const BOB_ACL: &str = "digest:bob:fyVmFCwVbTJYrznoSu1koqYEYF0=:cdrwa";
const OPEN_ACL: &str = "world:anyone:cdrwa";

/// A client of the routes, as a page is.
struct Page<'a> {
    control: &'a Control,
    id: Value,
    last_poll: Value,
    entries: Vec<Value>,
}

impl Page<'_> {
    fn open(control: &Control) -> Page<'_> {
        let id = control.request("POST /live/session/open", "{}").1["page"].take();
        let mut page = Page { control, id, last_poll: Value::Null, entries: Vec::new() };
        page.poll_until(|reply| reply["state"] == "SyncConnected");
        page
    }

    fn request(&self, operation: &str, mut body: Value) -> (u16, Value) {
        body["page"] = self.id.clone();
        self.control.request(&format!("POST /live/session/{operation}"), &body.to_string())
    }

    fn post(&self, operation: &str, body: Value) -> Value {
        let (code, reply) = self.request(operation, body);
        assert_eq!(code, 200, "{operation}: {reply}");
        reply
    }

    fn poll_until(&mut self, condition: impl Fn(&Value) -> bool) -> Value {
        let deadline = Instant::now() + STARTUP_TIMEOUT;
        while Instant::now() < deadline {
            let body =
                json!({ "revision": self.last_poll["revision"], "from": self.entries.len() });
            self.last_poll = self.post("poll", body);
            let entries = self.last_poll["console"]["entries"].as_array().expect("a list");
            self.entries.extend_from_slice(entries);
            if condition(&self.last_poll) {
                return self.last_poll.clone();
            }
        }
        panic!("the condition never held: {}", self.last_poll);
    }

    /// Runs console commands, and returns all new text except the commands.
    fn enter(&mut self, lines: &[&str]) -> String {
        let start = self.entries.len();
        self.post("enter", json!({ "lines": lines }));
        self.poll_until(|reply| {
            reply["console"]["queued"] == 0 && reply["console"]["busy"] == false
        });
        let printed = self.entries[start..].iter().filter(|entry| entry["kind"] != "command");
        printed.filter_map(|entry| entry["text"].as_str()).collect::<Vec<_>>().join("\n")
    }

    /// Performs one read, and keeps only its watch.
    fn read(&self, kind: &str, path: &str) -> Value {
        let reads = json!([{ "kind": kind, "path": path }]);
        self.post("read", json!({ "reads": reads, "watch": reads }))["results"][0].take()
    }

    fn create(&self, path: &str, mode: &str, acl: &str) -> Value {
        self.post("create", json!({ "path": path, "data": "AP8=", "mode": mode, "acl": acl }))
    }
}

#[test]
fn a_request_that_is_sent_twice_takes_effect_once() {
    let ensemble = Ensemble::supervised(1, &[]);
    let control = ensemble.control();
    let send = |key: &str, action: &str| {
        let headers = format!("{}Idempotency-Key: {key}\r\n", control.headers());
        control.exchange("POST /live/action", &headers, &json!({ "action": action }).to_string())
    };
    assert_eq!(send("first", "kill 1").0, 200);
    assert_eq!(send("second", "start 1").0, 200);

    let pid = control.pid(1);
    let (code, _, body) = send("first", "kill 1");
    assert!(code == 409 && body.contains(r#""error":"repeated""#), "{body}");
    assert_eq!(control.pid(1), pid);
}

#[test]
fn browser_and_console_share_one_session() {
    let ensemble = Ensemble::supervised(1, &[]);
    let (control, hosts) = (ensemble.control(), ensemble.all_hosts());
    let mut page = Page::open(&control);

    assert_eq!(page.create("/a", "CONTAINER", OPEN_ACL)["result"]["path"], "/a");
    let created = page.create("/a/n-", "PERSISTENT_SEQUENTIAL", OPEN_ACL);
    assert_eq!(created["result"]["path"], "/a/n-0000000000");
    assert_eq!(page.create("/b", "PERSISTENT", "invalid")["error"]["name"], "INVALIDACL");
    let value = page.read("data", "/a")["result"].take();
    assert_eq!((&value["data"], &value["encoding"]), (&json!("AP8="), &json!("base64")));

    // The browser's watch is reported to the browser only, and the stale version is refused.
    cli(&hosts, "set /a other");
    page.poll_until(|reply| reply["changed"]["data"] == json!(["/a"]));
    assert!(page.entries.iter().all(|entry| !entry.to_string().contains("NodeDataChanged")));
    let set = |data: &str, version| {
        page.post("set", json!({ "path": "/a", "data": data, "version": version }))
    };
    assert_eq!(set("bmV3", 0)["error"]["name"], "BADVERSION");
    assert_eq!(set("bmV3", 1)["result"]["stat"]["version"], 2);
    let too_large = set(&"AAAA".repeat(350_000), 2);
    assert!(too_large["error"]["message"].to_string().contains("jute.maxbuffer"), "{too_large}");
    assert_eq!(page.enter(&["get -s /a"]), cli(&hosts, "get -s /a"));

    // The console neither sees the browser's watches, nor loses its own to the browser.
    page.read("data", "/a");
    assert!(page.enter(&["removewatches /a"]).contains("No such watcher"));
    page.read("data", "/a");
    page.enter(&["get -w /a"]);
    page.read("children", "/");
    page.read("acl", "/");
    control.wait_for_server(1, "/state/watches", 1);
    assert!(page.enter(&["set /a again"]).contains("type:NodeDataChanged path:/a"));

    page.create("/a/key", "EPHEMERAL", BOB_ACL);
    let search = |query| page.post("search", json!({ "query": query }))["result"].take();
    assert_eq!(search("KEY"), json!({ "paths": ["/a/key"], "complete": true, "unreadable": 1 }));
    assert_eq!(search("/a/n")["paths"], json!(["/a/n-0000000000"]));
    assert_eq!(page.read("data", "/a/key")["error"]["name"], "NOAUTH");
    page.enter(&["addauth digest bob:secret"]);
    assert_eq!(page.read("acl", "/a/key")["result"]["acl"][0]["scheme"], "digest");
    assert_eq!(Page::open(&control).read("data", "/a/key")["error"]["name"], "NOAUTH");
    let completion = page.post("complete", json!({ "line": "ls /a/k" }));
    assert_eq!(completion, json!({ "head": "ls ", "candidates": ["/a/key"] }));

    for line in [&format!("connect {hosts}"), "reconfig -file members.txt", "reconfig -remove 1"] {
        assert!(page.enter(&[line]).contains("is not available in this console"), "{line}");
    }
    assert_eq!(page.post("count", json!({ "path": "/a" }))["result"]["number"], 2);
    let delete =
        |count| page.post("delete", json!({ "path": "/a", "version": -1, "descendants": count }));
    assert_eq!(delete(0)["error"]["name"], "NOTEMPTY");
    assert_eq!(delete(2), json!({ "result": {} }));
    assert_eq!(page.request("set", json!({ "path": "/a" })).0, 400);

    page.create("/mine", "EPHEMERAL", OPEN_ACL);
    page.post("close", json!({}));
    assert_eq!(cli(&hosts, "ls /"), "[zookeeper]");
    assert_eq!(page.request("poll", json!({})).1["error"], "unknown-page");
    let mut replies = (0..20).map(|_| control.request("POST /live/session/open", "{}").1);
    assert!(replies.any(|reply| reply["error"] == "too-many-pages"));
}

#[test]
fn session_fails_over_and_is_replaced_after_expiry() {
    let ensemble = Ensemble::supervised(3, &[]);
    let control = ensemble.control();
    let mut page = Page::open(&control);
    let first = page.last_poll.clone();
    page.enter(&["addauth digest bob:secret"]);
    page.create("/mine", "EPHEMERAL", BOB_ACL);
    page.read("children", "/");

    let server = (1..=3).find(|&id| control.server(id)["address"] == first["server"]);
    control.perform(&format!("kill {}", server.expect("the page's server")));
    let moved = page.poll_until(|reply| reply["server"] != first["server"]);
    assert_eq!(moved["session"], first["session"]);
    assert_eq!(page.read("data", "/mine")["result"]["data"], "AP8=");
    page.read("children", "/");
    cli(moved["server"].as_str().expect("an address"), "create /other");
    page.poll_until(|reply| reply["changed"]["children"] == json!(["/"]));

    control.perform(&format!("expire {}", first["session"].as_str().expect("a session id")));
    page.poll_until(|reply| reply["session"].is_string() && reply["session"] != first["session"]);
    assert!(page.entries.iter().any(|entry| entry["hint"] == "sessionReplaced"));
    assert_eq!(page.enter(&["ls /"]), "[other, zookeeper]");
    assert!(page.enter(&["close", "ls /"]).ends_with("Not connected"));
    assert!(page.enter(&["connect", "ls /"]).ends_with("[other, zookeeper]"));
}
