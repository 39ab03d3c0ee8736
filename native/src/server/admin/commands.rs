//! The AdminServer's command table and dispatch.
//!
//! As in ZooKeeper, most errors are returned with HTTP status 200 in the `error` field. Based on
//! ZooKeeper's `Commands` and `JettyAdminServer`, and on responses recorded from 3.8.0.

mod clients;
mod ensemble;
mod json_format;
mod server;
mod snapshot;

use axum::http::StatusCode;
use axum::http::header::CONTENT_TYPE;
use axum::response::{Html, IntoResponse, Response};
use serde_json::{Value, json};
use zablab_core::config::AdminServer;

use self::Action::{Always, Listing, Serving, Unsupported};
use self::snapshot::SnapshotHandler;
use super::web::{Handler, HttpRequest};
use crate::server::inbox::Inbox;
use crate::server::status::StatusQuery::{self, State};
use crate::server::status::{NOT_SERVING, Status};

/// How a command is handled.
#[derive(Clone, Copy)]
enum Action {
    /// Available in every server state.
    Always(fn(&Status) -> Value),
    /// Available only while the server is serving clients.
    Serving(StatusQuery, fn(&Status) -> Value),
    /// Lists sessions or paths regardless of ACLs, so the whitelist must allow its four-letter
    /// word.
    Listing(&'static str, StatusQuery, fn(&Status) -> Value),
    SetTraceMask,
    Snapshot,
    /// Not supported, for the given reason.
    Unsupported(&'static str),
}

/// The AdminServer commands of ZooKeeper 3.9, with their aliases.
const COMMANDS: [(&[&str], Action); 28] = [
    (&["configuration", "conf", "config"], Serving(State, server::configuration)),
    (&["connection_stat_reset", "crst"], Serving(StatusQuery::ResetClients, empty_response)),
    (&["connections", "cons"], Listing("cons", StatusQuery::Clients, clients::connections)),
    (&["dirs"], Serving(State, server::directories)),
    (&["dump"], Listing("dump", StatusQuery::Database, clients::sessions)),
    (&["environment", "env", "envi"], Always(server::environment)),
    (&["get_trace_mask", "gtmk"], Always(server::trace_mask)),
    (&["hash"], Serving(StatusQuery::Digests, server::digests)),
    (
        &["initial_configuration", "icfg"],
        Unsupported("Not supported: zoo.cfg may contain passwords"),
    ),
    (&["is_read_only", "isro"], Serving(State, server::read_only)),
    (&["last_snapshot", "lsnp"], Serving(State, server::last_snapshot)),
    (&["leader", "lead"], Serving(State, ensemble::leader)),
    (&["monitor", "mntr"], Always(server::monitor)),
    (
        &["observer_connection_stat_reset", "orst"],
        Unsupported("Not supported: no per-observer stats"),
    ),
    (&["observers", "obsr"], Serving(State, ensemble::observers)),
    (
        &["restore", "rest"],
        Unsupported("Stop the servers and restore their data directories instead"),
    ),
    (&["ruok"], Serving(State, empty_response)),
    (&["server_stats", "srvr"], Serving(State, server::stats)),
    (&["set_trace_mask", "stmk"], Action::SetTraceMask),
    (&["snapshot", "snap"], Action::Snapshot),
    (&["stat_reset", "srst"], Serving(StatusQuery::ResetStats, empty_response)),
    (&["stats", "stat"], Serving(State, clients::stats)),
    (&["system_properties", "sysp"], Unsupported("Not supported without a JVM; use environment")),
    (&["voting_view"], Serving(State, ensemble::voting_view)),
    (&["watch_summary", "wchs"], Serving(StatusQuery::Watches, clients::watch_summary)),
    (&["watches", "wchc"], Listing("wchc", StatusQuery::Watches, clients::watches)),
    (&["watches_by_path", "wchp"], Listing("wchp", StatusQuery::Watches, clients::watches_by_path)),
    (&["zabstate"], Always(ensemble::zab_state)),
];

/// The HTTP status and error message of a failed command.
#[derive(Debug)]
struct CommandError(StatusCode, String);

/// The HTTP handler for a server's AdminServer commands.
#[derive(Debug)]
pub struct Commands {
    url: String,
    snapshots: SnapshotHandler,
    inbox: Inbox,
}

impl Handler for Commands {
    fn handle(&self, call: &HttpRequest) -> Response {
        let name = match call.head.uri.path().strip_prefix(&self.url) {
            Some("" | "/") => return Html(self.index_page()).into_response(),
            rest => rest.and_then(|rest| rest.strip_prefix('/')),
        };
        let Some(name) = name else { return StatusCode::NOT_FOUND.into_response() };
        let done = match COMMANDS.iter().find(|(names, _)| names.contains(&name)) {
            Some((names, action)) => self.run(names[0], *action, call),
            None => Err(CommandError(StatusCode::OK, format!("Unknown command: {name}"))),
        };
        done.unwrap_or_else(|CommandError(code, why)| respond(code, name, json!({ "error": why })))
    }
}

impl Commands {
    /// Creates a handler that queries the server through `inbox`.
    pub fn new(config: &AdminServer, inbox: Inbox) -> Commands {
        Commands { url: config.command_url.clone(), snapshots: SnapshotHandler::new(config), inbox }
    }

    fn index_page(&self) -> String {
        let served = COMMANDS.iter().filter(|(_, action)| !matches!(action, Unsupported(_)));
        let link = |name| format!("<a href=\"{}/{name}\">{name}</a>\n<br/>\n", self.url);
        served.map(|(names, _)| link(names[0])).collect()
    }

    fn run(
        &self,
        name: &str,
        action: Action,
        call: &HttpRequest,
    ) -> Result<Response, CommandError> {
        let fields = match action {
            Always(report) => report(&self.query_status(State)?),
            Listing(word, ..)
                if !self.query_status(State)?.config.four_letter_whitelist.allows(word) =>
            {
                let why = format!("Not enabled: add {word} to 4lw.commands.whitelist");
                return Err(CommandError(StatusCode::FORBIDDEN, why));
            }
            Serving(question, report) | Listing(_, question, report) => {
                match self.query_status(question)? {
                    status if status.is_serving() => report(&status),
                    _ => return Err(CommandError(StatusCode::OK, NOT_SERVING.into())),
                }
            }
            Action::SetTraceMask => match parse_trace_mask(call) {
                Ok(mask) => {
                    server::trace_mask(&self.query_status(StatusQuery::SetTraceMask(mask))?)
                }
                Err(why) => json!({ "error": why }),
            },
            Action::Snapshot => {
                return self.snapshots.send(call, self.query_status(StatusQuery::Database)?);
            }
            Unsupported(why) => return Err(CommandError(StatusCode::NOT_IMPLEMENTED, why.into())),
        };
        Ok(respond(StatusCode::OK, name, fields))
    }

    fn query_status(&self, question: StatusQuery) -> Result<Status, CommandError> {
        let stopped = |_| CommandError(StatusCode::SERVICE_UNAVAILABLE, NOT_SERVING.into());
        self.inbox.query_status(question).blocking_recv().map_err(stopped)
    }
}

fn empty_response(_: &Status) -> Value {
    json!({})
}

fn parse_trace_mask(call: &HttpRequest) -> Result<i64, String> {
    let wanted = "setTraceMask requires long traceMask argument";
    let given = call.parameter("traceMask").ok_or(wanted)?;
    given.parse().map_err(|_| format!("{wanted}, got {given}"))
}

fn respond(code: StatusCode, command: &str, mut fields: Value) -> Response {
    fields["command"] = command.into();
    if fields.get("error").is_none() {
        fields["error"] = Value::Null;
    }
    (code, [(CONTENT_TYPE, "application/json")], json_format::to_pretty_string(&fields))
        .into_response()
}
