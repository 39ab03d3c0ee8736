//! `zablab fault`: sends one action to a running `zablab up`.

use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use std::{env, fs};

use clap::Args;
use serde_json::{Value, json};
use zablab_cli::{DurationParser, Unit};

use crate::common::failure::Failure;
use crate::common::secret_files::CONTROL_FILE;
use crate::ensemble::live::HOST;
use crate::ensemble::live::action::Action;
use crate::ensemble::live::files::{CONTROL_VERSION, ControlInfo};

/// The environment variable that names a `control.json`.
pub const CONTROL_VARIABLE: &str = "ZABLAB_CONTROL";
/// The default of `--data`, for `up` and `fault`.
pub const DEFAULT_DATA: &str = "zablab-data";
const OTHER_DIRECTORY_ADVICE: &str = "; if `up` uses another directory, as with --temporary, pass it \
                                      with --data or set ZABLAB_CONTROL as `up` has printed";

pub const HELP: &str = "\
Actions:
  crash SERVERS                   Kill with SIGKILL (also: kill)
  start SERVERS                   Start again on the same data
  pause SERVERS                   Stop the process with SIGSTOP; its connections stay open
  resume SERVERS                  Continue a paused process
  partition SERVERS from SERVERS  Block the links between two groups; clients are not affected
  partition 'A->B'                Block one direction
  isolate SERVERS                 Partition from all other servers
  heal                            End partitions and isolations (or: heal SERVERS from SERVERS,
                                  heal 'A->B')
  wait                            Wait until a leader serves, and all running servers that can
                                  reach it have caught up
  disconnect SESSION              Close the session's connection; the session stays alive
  expire SESSION                  End the session, which deletes its ephemeral znodes
  isolate SESSION                 Drop all its traffic without closing a connection, until heal
  sessions                        List the sessions
  mark TEXT                       Add a mark to the recording

Rules, each of which fires once at a later request:
  lose-request REQUEST            Drop the request and its connection
  lose-reply REQUEST              Execute the request, but drop its reply and its connection
  disconnect SESSION at REQUEST   Disconnect the session before the request is executed
  expire SESSION at REQUEST       Expire the session before the request is executed
  isolate SESSION at REQUEST      Isolate the session, and hold the request until it has expired
  crash leader at REQUEST         Execute the request, and kill the leader before the reply
  outage at REQUEST               Kill all servers, and start them after 4/3 session timeouts
  delay-request REQUEST           Hold the request until the other sessions are idle
  delay-reply REQUEST             Execute the request, and hold its reply likewise
  delay-event SESSION at REQUEST  Hold the session's next watch notification likewise
  delay-... until REQUEST         End the delay as soon as this request has been executed
  lag SESSION at REQUEST          Keep this and later writes from the session's follower
  clear                           Remove the rules that have not fired

SERVERS is an id, a list such as 1,3 or 1..3, or one of: leader, follower (the one with the lowest
id), followers, voters, observers, all.

SESSION is a session id, a name (A, B, C, ... in the order of first requests), or `owner PATH` for
the owner of an ephemeral znode.

REQUEST is `[ID_OR_NAME] [NTH] OPERATION PATH`, such as `create /lock` or `B 2nd getData /config`.
OPERATION is create, delete, setData, getData, exists, getChildren, getACL, setACL, sync, addWatch
or multi. PATH includes the client's chroot and matches its subtree; `*` matches any one name.
The operations closeSession, reconnect, auth and setWatches take no PATH.

The command returns when the action has taken effect, so a script needs no sleep:
  zablab fault crash leader && zablab fault wait && zablab fault start all

Exit codes: 0 done, 1 not possible now or timed out, 2 invalid action, 3 no ensemble.";

/// Arguments of `fault`.
#[derive(Debug, Args)]
pub struct FaultArgs {
    /// The --data directory of `zablab up`. Default: the ensemble that $ZABLAB_CONTROL names, or
    /// zablab-data.
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// How long to wait for the action. A bare number means seconds.
    #[arg(long, value_name = "DURATION", allow_hyphen_values = true)]
    #[arg(default_value = "60s", value_parser = DurationParser::new(Unit::Seconds))]
    timeout: Duration,
    /// The action and its arguments.
    #[arg(required = true)]
    action: Vec<String>,
}

/// Runs the action and prints what happened.
///
/// # Errors
/// Fails with one of the exit codes in [`HELP`].
pub fn fault(args: &FaultArgs) -> Result<(), Failure> {
    let text = args.action.join(" ");
    let action = Action::parse(&text).map_err(|error| {
        // The shell has taken the rest of `1->2` as a redirection.
        if text.ends_with('-') {
            return Failure::config(format!("{error} (put 'A->B' in quotes)"));
        }
        Failure::config(error)
    })?;

    let variable = env::var_os(CONTROL_VARIABLE).filter(|it| !it.is_empty());
    let (path, advice) = match (&args.data, variable) {
        (Some(data), _) => (data.join(CONTROL_FILE), ""),
        (None, Some(path)) => (path.into(), ""),
        (None, None) => (Path::new(DEFAULT_DATA).join(CONTROL_FILE), OTHER_DIRECTORY_ADVICE),
    };
    let no_ensemble = |reason: String| {
        let path = path.display();
        let message = format!("no running `zablab up` found through {path}: {reason}{advice}");
        Failure { code: 3, message }
    };
    let (port, token) = read_control_file(&path).map_err(no_ensemble)?;

    let deadline = Instant::now() + args.timeout;
    let mut last_timeout = None;
    loop {
        let reply = match post(port, &token, &text, deadline) {
            Ok(reply) => reply,
            Err(_) if Instant::now() >= deadline => {
                let plain = format!("timed out after {} s", args.timeout.as_secs_f64());
                return Err(Failure::general(last_timeout.unwrap_or(plain)));
            }
            Err(error) => return Err(no_ensemble(format!("{HOST}:{port}: {error}"))),
        };

        let message = reply["message"].as_str().unwrap_or_default();
        return match reply["error"].as_str() {
            None if reply["action"].is_string() => {
                print_line!("{message}");
                Ok(())
            }
            // `up` limits the duration of one request.
            Some("timeout") if action == Action::Wait => {
                last_timeout = Some(message.to_owned());
                continue;
            }
            Some("invalid-action") => Err(Failure::config(message)),
            None | Some("forbidden") => Err(no_ensemble("the file is out of date".into())),
            Some(_) => Err(Failure::general(message)),
        };
    }
}

/// Returns the port and the token. The token is never sent to another machine.
fn read_control_file(path: &Path) -> Result<(u16, String), String> {
    let text = fs::read_to_string(path).map_err(|error| error.to_string())?;
    let info: ControlInfo =
        serde_json::from_str(&text).map_err(|error| format!("invalid JSON: {error}"))?;
    if info.v != CONTROL_VERSION {
        return Err(format!("expected version {CONTROL_VERSION}, found {}", info.v));
    }
    if !info.token.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        return Err("invalid token".into());
    }

    let port = info.control.strip_prefix(&format!("http://{HOST}:"));
    let port = port.and_then(|rest| rest.trim_end_matches('/').parse().ok());
    Ok((port.ok_or_else(|| format!("the control address is not on {HOST}"))?, info.token))
}

/// Posts the action and returns the JSON body of the response.
fn post(port: u16, token: &str, action: &str, deadline: Instant) -> Result<Value, ureq::Error> {
    // Rounded up, so that a timeout implies that the deadline has passed.
    let left = deadline.saturating_duration_since(Instant::now()) + Duration::from_millis(20);
    // The token must reach neither a proxy nor the target of a redirection.
    let config = ureq::Agent::config_builder().proxy(None).max_redirects(0);
    let agent = config.http_status_as_error(false).timeout_global(Some(left)).build().new_agent();

    let request = agent.post(format!("http://{HOST}:{port}/live/action"));
    let request = request.header("Authorization", format!("Bearer {token}"));
    let mut response = request.send_json(json!({ "action": action }))?;
    response.body_mut().read_json()
}
