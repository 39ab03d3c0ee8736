//! A client for the control routes of `zablab up`.

use std::fs;
use std::io::{self, Write};
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Value, json};

use crate::commands::{capture, zablab};
use crate::wait::{STARTUP_TIMEOUT, wait_for};

/// A client for the control routes of one ensemble.
pub struct Control {
    data: PathBuf,
    /// The `host:port` of the routes.
    pub host: String,
    /// The token that the routes require.
    pub token: String,
}

impl Control {
    /// Reads `control.json` in the directory `data`.
    pub fn open(data: &Path) -> Control {
        let text = fs::read_to_string(data.join("control.json")).expect("control.json exists");
        let file: Value = serde_json::from_str(&text).expect("valid JSON");
        let field = |name| file[name].as_str().expect("a string field");
        let host = field("control").trim_start_matches("http://").trim_end_matches('/').into();
        Control { data: data.into(), host, token: field("token").into() }
    }

    /// Returns the header lines of a valid request.
    pub fn headers(&self) -> String {
        format!("Host: {}\r\nAuthorization: Bearer {}\r\n", self.host, self.token)
    }

    /// Sends a request such as `GET /live/status`. HTTP/1.0 keeps a streamed response unchunked.
    pub fn send(&self, request: &str, headers: &str, body: &str) -> TcpStream {
        let mut stream = TcpStream::connect(&self.host).expect("connect failed");
        stream.set_read_timeout(Some(STARTUP_TIMEOUT)).expect("a valid timeout");
        let length = body.len();
        let text = format!("{request} HTTP/1.0\r\n{headers}Content-Length: {length}\r\n\r\n{body}");
        stream.write_all(text.as_bytes()).expect("write failed");
        stream
    }

    /// Returns the status code, the head and the body of the response to a request.
    pub fn exchange(&self, request: &str, headers: &str, body: &str) -> (u16, String, String) {
        let response = io::read_to_string(self.send(request, headers, body)).expect("a response");
        let (head, body) = response.split_once("\r\n\r\n").expect("a complete head");
        let code = head.split(' ').nth(1).and_then(|code| code.parse().ok());
        (code.expect("a status line"), head.into(), body.into())
    }

    /// Returns the status code and the JSON body of the response to an authenticated request.
    pub fn request(&self, request: &str, body: &str) -> (u16, Value) {
        let (code, _, body) = self.exchange(request, &self.headers(), body);
        (code, serde_json::from_str(&body).expect("a JSON body"))
    }

    /// Returns the status document.
    pub fn status(&self) -> Value {
        let (code, status) = self.request("GET /live/status", "");
        assert_eq!(code, 200, "{status}");
        status
    }

    /// Returns the status of one server.
    pub fn server(&self, id: u16) -> Value {
        self.status()["servers"][usize::from(id) - 1].take()
    }

    /// Waits until the status of server `id` has `expected` at the JSON pointer, and returns it.
    pub fn wait_for_server(&self, id: u16, pointer: &str, expected: impl Into<Value>) -> Value {
        let expected = expected.into();
        let matches = |server: &Value| server.pointer(pointer) == Some(&expected);
        wait_for(STARTUP_TIMEOUT, || Some(self.server(id)).filter(matches))
            .unwrap_or_else(|| panic!("{pointer} is not {expected}: {}", self.server(id)))
    }

    /// Returns the leader's id.
    pub fn leader(&self) -> u16 {
        self.status()["leader"].as_u64().expect("a leader") as u16
    }

    /// Returns the pid of a server that is not down.
    pub fn pid(&self, id: u16) -> u32 {
        self.server(id)["pid"].as_u64().expect("a pid") as u32
    }

    /// Performs an action that must succeed, and returns it with server ids in place of names.
    pub fn perform(&self, action: &str) -> String {
        let body = json!({ "action": action }).to_string();
        let (code, outcome) = self.request("POST /live/action", &body);
        assert_eq!(code, 200, "{action}: {outcome}");
        outcome["action"].as_str().expect("an action").into()
    }

    /// Restarts all servers, and the recording.
    #[track_caller]
    pub fn restart(&self) {
        let (code, response) = self.request("POST /live/restart", "");
        assert_eq!(code, 200, "{response}");
    }

    /// Asserts that `zablab fault` exits with `code` and prints `text`.
    #[track_caller]
    pub fn expect_fault(&self, arguments: &str, code: i32, text: &str) {
        let mut command = Command::new(zablab());
        command.arg("fault").arg("--data").arg(&self.data).args(arguments.split(' '));
        capture(&mut command).expect(code, text);
    }
}
