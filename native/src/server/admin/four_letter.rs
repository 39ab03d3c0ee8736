//! The four-letter word commands. A client sends one on the client port, and the server replies
//! with text and closes the connection.
//!
//! Based on `org.apache.zookeeper.server.command` and on responses recorded from 3.8.0. The
//! commands that list connections, sessions and watches are in [`lists`].

mod lists;

use std::fmt::{self, Write};

use serde_json::Value;
use zablab_core::config::{PeerRole, Whitelist};

use super::client::NOT_WHITELISTED;
use super::{environment, metrics};
use crate::common::version::full_version;
use crate::server::status::{NOT_SERVING, Status, StatusQuery};

/// As in ZooKeeper, the connection that sent the command counts as a client connection.
const COMMAND_CONNECTIONS: usize = 1;

/// The four-letter commands that need the server's state.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FourLetterCommand {
    /// Prints a summary of the server.
    Srvr,
    /// Prints the `srvr` summary and the client connections.
    Stat,
    /// Prints all metrics.
    Mntr,
    /// Prints the configuration.
    Conf,
    /// Prints whether the server is in read-only mode.
    Isro,
    /// Lists the client connections with their statistics.
    Cons,
    /// Lists sessions, ephemeral znodes and connections.
    Dump,
    /// Prints the server's environment.
    Envi,
    /// Prints a summary of the data watches.
    Wchs,
    /// Lists the data watches by session.
    Wchc,
    /// Lists the data watches by path.
    Wchp,
    /// Prints the size of the snapshot and log directories.
    Dirs,
    /// Resets the connection statistics.
    Crst,
    /// Resets the server statistics.
    Srst,
    /// Prints the trace mask, which has no effect in this server.
    Gtmk,
    /// Sets the trace mask.
    Stmk,
    /// Lists recent digests of the data tree.
    Hash,
}

impl FourLetterCommand {
    /// Returns the status query for this command. `argument` is the value that followed it.
    pub fn query(self, argument: i64) -> StatusQuery {
        match self {
            FourLetterCommand::Cons => StatusQuery::Clients,
            FourLetterCommand::Dump => StatusQuery::Database,
            FourLetterCommand::Wchs | FourLetterCommand::Wchc | FourLetterCommand::Wchp => {
                StatusQuery::Watches
            }
            FourLetterCommand::Hash => StatusQuery::Digests,
            FourLetterCommand::Crst => StatusQuery::ResetClients,
            FourLetterCommand::Srst => StatusQuery::ResetStats,
            FourLetterCommand::Stmk => StatusQuery::SetTraceMask(argument),
            _ => StatusQuery::State,
        }
    }
}

/// How the server responds to a four-letter command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Dispatch {
    /// Respond with fixed text.
    Text(String),
    /// Query the server's status and pass it to [`render`].
    Query(FourLetterCommand),
    /// Send no response because the command is unknown.
    Unknown,
}

/// Resolves a four-letter command and checks it against the whitelist.
pub fn resolve_command(word: [u8; 4], whitelist: &Whitelist) -> Dispatch {
    let name = String::from_utf8_lossy(&word);
    if !whitelist.allows(&name) {
        let text = format!("{name} {NOT_WHITELISTED}\n");
        return Dispatch::Text(text);
    }
    match &word {
        b"ruok" => Dispatch::Text("imok".into()),
        b"srvr" => Dispatch::Query(FourLetterCommand::Srvr),
        b"stat" => Dispatch::Query(FourLetterCommand::Stat),
        b"mntr" => Dispatch::Query(FourLetterCommand::Mntr),
        b"conf" => Dispatch::Query(FourLetterCommand::Conf),
        b"isro" => Dispatch::Query(FourLetterCommand::Isro),
        b"cons" => Dispatch::Query(FourLetterCommand::Cons),
        b"dump" => Dispatch::Query(FourLetterCommand::Dump),
        b"envi" => Dispatch::Query(FourLetterCommand::Envi),
        b"wchs" => Dispatch::Query(FourLetterCommand::Wchs),
        b"wchc" => Dispatch::Query(FourLetterCommand::Wchc),
        b"wchp" => Dispatch::Query(FourLetterCommand::Wchp),
        b"dirs" => Dispatch::Query(FourLetterCommand::Dirs),
        b"crst" => Dispatch::Query(FourLetterCommand::Crst),
        b"srst" => Dispatch::Query(FourLetterCommand::Srst),
        b"gtmk" => Dispatch::Query(FourLetterCommand::Gtmk),
        b"stmk" => Dispatch::Query(FourLetterCommand::Stmk),
        b"hash" => Dispatch::Query(FourLetterCommand::Hash),
        _ => Dispatch::Unknown,
    }
}

/// Renders the output of a command. `requester` is the address of the connection that sent it,
/// which is listed as a client.
pub fn render(word: FourLetterCommand, status: &Status, requester: &str) -> String {
    let mut output = String::new();
    let text = &mut output;
    let written = match word {
        FourLetterCommand::Isro => text.write_str(status.view.isro()),
        FourLetterCommand::Envi => write_environment(text),
        FourLetterCommand::Gtmk | FourLetterCommand::Stmk => write!(text, "{}", status.trace_mask),
        _ if !status.is_serving() => writeln!(text, "{NOT_SERVING}"),
        FourLetterCommand::Srvr => write_server_stats(text, status, None),
        FourLetterCommand::Stat => write_server_stats(text, status, Some(requester)),
        FourLetterCommand::Mntr => write_metrics(text, status),
        FourLetterCommand::Conf => write_configuration(text, status),
        FourLetterCommand::Cons => lists::connections(text, status, requester),
        FourLetterCommand::Dump => lists::dump(text, status),
        FourLetterCommand::Wchs => lists::watch_summary(text, status),
        FourLetterCommand::Wchc => lists::watches_by_session(text, status),
        FourLetterCommand::Wchp => lists::watches_by_path(text, status),
        FourLetterCommand::Dirs => write_directory_sizes(text, status),
        FourLetterCommand::Hash => digests(text, status),
        FourLetterCommand::Crst => writeln!(text, "Connection stats reset."),
        FourLetterCommand::Srst => writeln!(text, "Server stats reset."),
    };
    written.expect("writing to a String cannot fail");
    output
}

fn write_server_stats(text: &mut String, status: &Status, stat_for: Option<&str>) -> fmt::Result {
    let view = &status.view;
    let stats = &view.stats;
    writeln!(text, "Zookeeper version: {}", full_version())?;
    if view.read_only {
        writeln!(text, "READ-ONLY mode; serving only read-only clients")?;
    }

    if let Some(requester) = stat_for {
        writeln!(text, "Clients:")?;
        for client in &view.clients {
            let queued = client.outstanding;
            let received = client.received;
            let sent = client.sent;
            let remote = &client.remote;
            writeln!(text, " /{remote}[1](queued={queued},recved={received},sent={sent})")?;
        }
        writeln!(text, " /{requester}[0](queued=0,recved=1,sent=0)")?;
        writeln!(text)?;
    }

    let (min, avg, max) = status.latency();
    writeln!(text, "Latency min/avg/max: {min}/{avg}/{max}")?;
    writeln!(text, "Received: {}", stats.packets_received)?;
    writeln!(text, "Sent: {}", stats.packets_sent)?;
    writeln!(text, "Connections: {}", view.clients.len() + COMMAND_CONNECTIONS)?;
    writeln!(text, "Outstanding: {}", status.outstanding())?;
    writeln!(text, "Zxid: {}", view.last_processed)?;
    writeln!(text, "Mode: {}", status.mode())?;
    writeln!(text, "Node count: {}", status.node_count())?;
    if status.is_leader() {
        let last = stats.proposal_size_last;
        let min = stats.proposal_size_min;
        let max = stats.proposal_size_max;
        writeln!(text, "Proposal sizes last/min/max: {last}/{min}/{max}")?;
    }
    Ok(())
}

fn write_metrics(text: &mut String, status: &Status) -> fmt::Result {
    metrics::collect_flat(status, COMMAND_CONNECTIONS).iter().try_for_each(|(key, value)| {
        match value {
            Value::String(words) => writeln!(text, "zk_{key}\t{words}"),
            number => writeln!(text, "zk_{key}\t{number}"),
        }
    })
}

fn write_configuration(text: &mut String, status: &Status) -> fmt::Result {
    let config = &status.config;
    let core = &config.core;
    let membership = &status.membership;
    let [data_dir, data_log_dir] = status.data_dirs();
    let [data_size, log_size] = status.data_dir_sizes();
    let (plain, secure) = status.client_ports();

    writeln!(text, "clientPort={plain}")?;
    writeln!(text, "secureClientPort={secure}")?;
    writeln!(text, "dataDir={}", data_dir.display())?;
    writeln!(text, "dataDirSize={data_size}")?;
    writeln!(text, "dataLogDir={}", data_log_dir.display())?;
    writeln!(text, "dataLogSize={log_size}")?;
    writeln!(text, "tickTime={}", core.tick_time_ms)?;
    writeln!(text, "maxClientCnxns={}", core.max_client_cnxns)?;
    writeln!(text, "minSessionTimeout={}", core.min_session_timeout_ms)?;
    writeln!(text, "maxSessionTimeout={}", core.max_session_timeout_ms)?;
    writeln!(text, "clientPortListenBacklog={}", config.sockets.client_backlog)?;
    writeln!(text, "serverId={}", membership.me)?;

    let Some(ensemble) = &membership.ensemble else { return Ok(()) };
    writeln!(text, "initLimit={}", core.init_limit)?;
    writeln!(text, "syncLimit={}", core.sync_limit)?;
    writeln!(text, "electionAlg=3")?;
    if let Some(entry) = &membership.own {
        writeln!(text, "electionPort={}", entry.election.port)?;
        writeln!(text, "quorumPort={}", entry.quorum.port)?;
        writeln!(text, "peerType={}", u8::from(entry.role == PeerRole::Observer))?;
    }
    write!(text, "membership: \n{}", ensemble.to_text())
}

fn write_directory_sizes(text: &mut String, status: &Status) -> fmt::Result {
    let [data_size, log_size] = status.data_dir_sizes();
    writeln!(text, "datadir_size: {data_size}\nlogdir_size: {log_size}")
}

fn write_environment(text: &mut String) -> fmt::Result {
    writeln!(text, "Environment:")?;
    environment::list().iter().try_for_each(|(key, value)| writeln!(text, "{key}={value}"))
}

fn digests(text: &mut String, status: &Status) -> fmt::Result {
    let mut digests = status.details.digests.iter();
    digests.try_for_each(|(zxid, digest)| writeln!(text, "{:x}: {digest}", zxid.0))
}

#[cfg(test)]
mod tests;
