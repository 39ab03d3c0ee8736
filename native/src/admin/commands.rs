//! The AdminServer's command table and dispatch.
//!
//! As in ZooKeeper, most errors are returned with HTTP status 200 in the `error` field. Based on
//! ZooKeeper's `Commands` and `JettyAdminServer`, and on responses recorded from 3.8.0.

mod clients;
mod ensemble;
mod layout;
mod server;
mod snapshot;

use axum::http::StatusCode;
use axum::http::header::CONTENT_TYPE;
use axum::response::{Html, IntoResponse, Response};
use serde_json::{Value, json};
use zablab_core::config::AdminServer;

use self::Action::{Always, Refused, Serving};
use self::snapshot::Snapshots;
use super::status::Question::{self, State};
use super::status::{NOT_SERVING, Status};
use super::web::{Call, Site};
use crate::inbox::Inbox;

/// How a command is handled.
#[derive(Clone, Copy)]
enum Action {
    /// Available in every server state.
    Always(fn(&Status) -> Value),
    /// Available only while the server is serving clients.
    Serving(Question, fn(&Status) -> Value),
    SetTraceMask,
    Snapshot,
    /// Not supported, for the given reason.
    Refused(&'static str),
}

/// The AdminServer commands of ZooKeeper 3.9, with their aliases.
const COMMANDS: [(&[&str], Action); 28] = [
    (&["configuration", "conf", "config"], Serving(State, server::configuration)),
    (&["connection_stat_reset", "crst"], Serving(Question::ResetClients, nothing)),
    (&["connections", "cons"], Serving(Question::Clients, clients::connections)),
    (&["dirs"], Serving(State, server::directories)),
    (&["dump"], Serving(Question::Database, clients::sessions)),
    (&["environment", "env", "envi"], Always(server::environment)),
    (&["get_trace_mask", "gtmk"], Always(server::trace_mask)),
    (&["hash"], Serving(Question::Digests, server::digests)),
    (&["initial_configuration", "icfg"], Refused("Not supported: zoo.cfg may contain passwords")),
    (&["is_read_only", "isro"], Serving(State, server::read_only)),
    (&["last_snapshot", "lsnp"], Serving(State, server::last_snapshot)),
    (&["leader", "lead"], Serving(State, ensemble::leader)),
    (&["monitor", "mntr"], Always(server::monitor)),
    (&["observer_connection_stat_reset", "orst"], Refused("Not supported: no per-observer stats")),
    (&["observers", "obsr"], Serving(State, ensemble::observers)),
    (&["restore", "rest"], Refused("Stop the servers and restore their data directories instead")),
    (&["ruok"], Serving(State, nothing)),
    (&["server_stats", "srvr"], Serving(State, server::stats)),
    (&["set_trace_mask", "stmk"], Action::SetTraceMask),
    (&["snapshot", "snap"], Action::Snapshot),
    (&["stat_reset", "srst"], Serving(Question::ResetStats, nothing)),
    (&["stats", "stat"], Serving(State, clients::stats)),
    (&["system_properties", "sysp"], Refused("Not supported without a JVM; use environment")),
    (&["voting_view"], Serving(State, ensemble::voting_view)),
    (&["watch_summary", "wchs"], Serving(Question::Watches, clients::watch_summary)),
    (&["watches", "wchc"], Serving(Question::Watches, clients::watches)),
    (&["watches_by_path", "wchp"], Serving(Question::Watches, clients::watches_by_path)),
    (&["zabstate"], Always(ensemble::zab_state)),
];

/// The HTTP status and error message of a failed command.
#[derive(Debug)]
struct Refusal(StatusCode, String);

/// The HTTP handler for a server's AdminServer commands.
#[derive(Debug)]
pub struct Commands {
    url: String,
    snapshots: Snapshots,
    inbox: Inbox,
}

impl Site for Commands {
    fn answer(&self, call: &Call) -> Response {
        let name = match call.head.uri.path().strip_prefix(&self.url) {
            Some("" | "/") => return Html(self.links()).into_response(),
            rest => rest.and_then(|rest| rest.strip_prefix('/')),
        };
        let Some(name) = name else { return StatusCode::NOT_FOUND.into_response() };
        let done = match COMMANDS.iter().find(|(names, _)| names.contains(&name)) {
            Some((names, action)) => self.run(names[0], *action, call),
            None => Err(Refusal(StatusCode::OK, format!("Unknown command: {name}"))),
        };
        done.unwrap_or_else(|Refusal(code, why)| respond(code, name, json!({ "error": why })))
    }
}

impl Commands {
    /// Creates a handler that queries the server through `inbox`.
    pub fn new(config: &AdminServer, inbox: Inbox) -> Commands {
        Commands { url: config.command_url.clone(), snapshots: Snapshots::new(config), inbox }
    }

    fn links(&self) -> String {
        let served = COMMANDS.iter().filter(|(_, action)| !matches!(action, Refused(_)));
        let link = |name| format!("<a href=\"{}/{name}\">{name}</a>\n<br/>\n", self.url);
        served.map(|(names, _)| link(names[0])).collect()
    }

    fn run(&self, name: &str, action: Action, call: &Call) -> Result<Response, Refusal> {
        let fields = match action {
            Always(report) => report(&self.ask(State)?),
            Serving(question, report) => match self.ask(question)? {
                status if status.serves() => report(&status),
                _ => return Err(Refusal(StatusCode::OK, NOT_SERVING.into())),
            },
            Action::SetTraceMask => match trace_mask(call) {
                Ok(mask) => server::trace_mask(&self.ask(Question::SetTraceMask(mask))?),
                Err(why) => json!({ "error": why }),
            },
            Action::Snapshot => return self.snapshots.send(call, self.ask(Question::Database)?),
            Refused(why) => return Err(Refusal(StatusCode::NOT_IMPLEMENTED, why.into())),
        };
        Ok(respond(StatusCode::OK, name, fields))
    }

    fn ask(&self, question: Question) -> Result<Status, Refusal> {
        let stopped = |_| Refusal(StatusCode::SERVICE_UNAVAILABLE, NOT_SERVING.into());
        self.inbox.ask(question).blocking_recv().map_err(stopped)
    }
}

fn nothing(_: &Status) -> Value {
    json!({})
}

fn trace_mask(call: &Call) -> Result<i64, String> {
    let wanted = "setTraceMask requires long traceMask argument";
    let given = call.parameter("traceMask").ok_or(wanted)?;
    given.parse().map_err(|_| format!("{wanted}, got {given}"))
}

fn respond(code: StatusCode, command: &str, mut fields: Value) -> Response {
    fields["command"] = command.into();
    if fields.get("error").is_none() {
        fields["error"] = Value::Null;
    }
    (code, [(CONTENT_TYPE, "application/json")], layout::text(&fields)).into_response()
}
