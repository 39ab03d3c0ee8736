//! Runs the README's first command, `cargo xtask up`, and uses the lab and servers that it starts.
//!
//! It runs before the other builds, so that it cannot depend on their files or on the page's
//! development packages.

use std::io::{BufRead, BufReader};
use std::net::{Ipv4Addr, TcpListener};
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use super::task::Context;
use crate::files::{empty_dir, read};
use crate::page::{Edition, SINGLE_FILE, output_dir};
use crate::shell::{Result, cargo, output, root, succeeds};

/// The HTTP port, and the client, quorum and election ports of three servers.
const DEFAULT_PORTS: [u16; 10] = [8080, 2181, 2182, 2183, 3181, 3182, 3183, 4181, 4182, 4183];

/// The tag of `www/tools/draft.ts`.
const DRAFT_TAG: &str = "<meta name=\"draft\"";
const COMPLETION_LIMIT: Duration = Duration::from_mins(15);

/// A running `cargo xtask up`, which stops with its servers on drop.
struct Up(Child);

impl Drop for Up {
    fn drop(&mut self) {
        succeeds(Command::new("kill").arg(self.0.id().to_string()));
        let _ = self.0.wait();
    }
}

pub fn up(context: &mut Context) -> Result {
    let mut up = start(context)?;
    let stdout = BufReader::new(up.0.stdout.take().expect("stdout is piped"));
    let mut servers = Vec::new();
    for line in stdout.lines().map_while(std::result::Result::ok) {
        context.print(&line);
        match line.split_whitespace().collect::<Vec<_>>()[..] {
            ["server", _, _, "pid", _, address, ..] => servers.push(address.to_owned()),
            ["ready", url] => return check_servers(&servers).and_then(|()| check_lab(url)),
            _ => {}
        }
    }
    Err("`cargo xtask up` exited before it printed `ready`".into())
}

fn start(context: &Context) -> Result<Up> {
    // The servers' data goes into the working directory, and the developer's must stay untouched.
    let directory = root().join("target/readme");
    empty_dir(&directory)?;

    let mut up = cargo();
    up.args(["xtask", "up"]).current_dir(directory).stdin(Stdio::null()).stdout(Stdio::piped());
    if DEFAULT_PORTS.iter().any(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, *port)).is_err()) {
        context.print("a default port is in use; adding --temporary");
        up.arg("--temporary");
    }
    up.spawn().map(Up).map_err(|error| format!("cannot run `cargo xtask up`: {error}"))
}

/// If the lab fails to build, `up` still starts, and serves an error page in its place.
fn check_lab(url: &str) -> Result {
    let (address, _) = url.rsplit_once('/').ok_or(format!("{url} is not an address"))?;
    let get = |name: &str| {
        let mut curl = Command::new("curl");
        output(curl.args(["-fsS", "--noproxy", "*", "-m", "60", &format!("{address}/{name}")]))
    };

    let start = Instant::now();
    while get("")?.contains(DRAFT_TAG) && start.elapsed() < COMPLETION_LIMIT {
        thread::sleep(Duration::from_millis(500));
    }

    for name in ["index.html", SINGLE_FILE] {
        let built = output_dir(Edition::Local).join(name);
        if get(name)? != read(&built)? {
            return Err(format!("{address} does not serve {}", built.display()));
        }
    }
    Ok(())
}

fn check_servers(servers: &[String]) -> Result {
    let [first, _, last] = servers else {
        return Err(format!("expected three servers, found {servers:?}"));
    };
    let cli = |server: &str, command: &[&str]| {
        output(cargo().args(["zablab", "cli", "--server", server]).args(command))
    };
    cli(first, &["create", "/greeting", "hello"])?;
    match cli(last, &["get", "/greeting"])?.trim() {
        "hello" => Ok(()),
        other => Err(format!("wrote 'hello' at {first}, but read '{other}' at {last}")),
    }
}
