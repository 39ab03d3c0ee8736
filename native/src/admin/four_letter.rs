//! The four-letter word commands. A client sends one on the client port, and the server replies
//! with text and closes the connection.
//!
//! Based on `org.apache.zookeeper.server.command` and on responses recorded from 3.8.0. The
//! commands that list connections, sessions and watches are in [`lists`].

mod lists;

use std::fmt::{self, Write};

use serde_json::Value;
use zablab_core::config::{PeerRole, Whitelist};

use super::status::{NOT_SERVING, Question, Status};
use super::version::full_version;
use super::{environment, metrics};

/// As in ZooKeeper, the connection that sent the command counts as a client connection.
const ASKERS: usize = 1;

/// The four-letter commands that need the server's state.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Word {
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

impl Word {
    /// Returns the status query for this command. `argument` is the value that followed it.
    pub fn question(self, argument: i64) -> Question {
        match self {
            Word::Cons => Question::Clients,
            Word::Dump => Question::Database,
            Word::Wchs | Word::Wchc | Word::Wchp => Question::Watches,
            Word::Hash => Question::Digests,
            Word::Crst => Question::ResetClients,
            Word::Srst => Question::ResetStats,
            Word::Stmk => Question::SetTraceMask(argument),
            _ => Question::State,
        }
    }
}

/// How the server responds to a four-letter command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Answer {
    /// Respond with fixed text.
    Text(String),
    /// Query the server's status and pass it to [`render`].
    Ask(Word),
    /// Send no response because the command is unknown.
    Nothing,
}

/// Resolves a four-letter command and checks it against the whitelist.
pub fn answer(word: [u8; 4], whitelist: &Whitelist) -> Answer {
    let name = String::from_utf8_lossy(&word);
    if !whitelist.allows(&name) {
        let text = format!("{name} is not executed because it is not in the whitelist.\n");
        return Answer::Text(text);
    }
    match &word {
        b"ruok" => Answer::Text("imok".into()),
        b"srvr" => Answer::Ask(Word::Srvr),
        b"stat" => Answer::Ask(Word::Stat),
        b"mntr" => Answer::Ask(Word::Mntr),
        b"conf" => Answer::Ask(Word::Conf),
        b"isro" => Answer::Ask(Word::Isro),
        b"cons" => Answer::Ask(Word::Cons),
        b"dump" => Answer::Ask(Word::Dump),
        b"envi" => Answer::Ask(Word::Envi),
        b"wchs" => Answer::Ask(Word::Wchs),
        b"wchc" => Answer::Ask(Word::Wchc),
        b"wchp" => Answer::Ask(Word::Wchp),
        b"dirs" => Answer::Ask(Word::Dirs),
        b"crst" => Answer::Ask(Word::Crst),
        b"srst" => Answer::Ask(Word::Srst),
        b"gtmk" => Answer::Ask(Word::Gtmk),
        b"stmk" => Answer::Ask(Word::Stmk),
        b"hash" => Answer::Ask(Word::Hash),
        _ => Answer::Nothing,
    }
}

/// Renders the output of a command. `requester` is the address of the connection that sent it,
/// which is listed as a client.
pub fn render(word: Word, status: &Status, asker: &str) -> String {
    match word {
        Word::Isro => status.view.isro().into(),
        Word::Envi => written(surroundings),
        Word::Gtmk | Word::Stmk => status.trace_mask.to_string(),
        _ if !status.serves() => format!("{NOT_SERVING}\n"),
        Word::Srvr => written(|text| server(text, status, None)),
        Word::Stat => written(|text| server(text, status, Some(asker))),
        Word::Mntr => written(|text| monitor(text, status)),
        Word::Conf => written(|text| configuration(text, status)),
        Word::Cons => written(|text| lists::connections(text, status, asker)),
        Word::Dump => written(|text| lists::dump(text, status)),
        Word::Wchs => written(|text| lists::watches_summed_up(text, status)),
        Word::Wchc => written(|text| lists::watches_by_session(text, status)),
        Word::Wchp => written(|text| lists::watches_by_path(text, status)),
        Word::Dirs => written(|text| directories(text, status)),
        Word::Hash => written(|text| digests(text, status)),
        Word::Crst => "Connection stats reset.\n".into(),
        Word::Srst => "Server stats reset.\n".into(),
    }
}

fn written(write: impl FnOnce(&mut String) -> fmt::Result) -> String {
    let mut text = String::new();
    write(&mut text).expect("writing to a String cannot fail");
    text
}

fn server(text: &mut String, status: &Status, stat_for: Option<&str>) -> fmt::Result {
    let view = &status.view;
    let stats = &view.stats;
    writeln!(text, "Zookeeper version: {}", full_version())?;
    if view.read_only {
        writeln!(text, "READ-ONLY mode; serving only read-only clients")?;
    }
    if let Some(asker) = stat_for {
        writeln!(text, "Clients:")?;
        for client in &view.clients {
            let (queued, received, sent) = (client.outstanding, client.received, client.sent);
            let remote = &client.remote;
            writeln!(text, " /{remote}[1](queued={queued},recved={received},sent={sent})")?;
        }
        writeln!(text, " /{asker}[0](queued=0,recved=1,sent=0)")?;
        writeln!(text)?;
    }
    let (min, avg, max) = status.latency();
    writeln!(text, "Latency min/avg/max: {min}/{avg}/{max}")?;
    writeln!(text, "Received: {}", stats.packets_received)?;
    writeln!(text, "Sent: {}", stats.packets_sent)?;
    writeln!(text, "Connections: {}", view.clients.len() + ASKERS)?;
    writeln!(text, "Outstanding: {}", status.outstanding())?;
    writeln!(text, "Zxid: {}", view.last_processed)?;
    writeln!(text, "Mode: {}", status.mode())?;
    writeln!(text, "Node count: {}", status.node_count())?;
    if status.leads() {
        let (last, min) = (stats.proposal_size_last, stats.proposal_size_min);
        let max = stats.proposal_size_max;
        writeln!(text, "Proposal sizes last/min/max: {last}/{min}/{max}")?;
    }
    Ok(())
}

fn monitor(text: &mut String, status: &Status) -> fmt::Result {
    metrics::flat(status, ASKERS).iter().try_for_each(|(key, value)| match value {
        Value::String(words) => writeln!(text, "zk_{key}\t{words}"),
        number => writeln!(text, "zk_{key}\t{number}"),
    })
}

fn configuration(text: &mut String, status: &Status) -> fmt::Result {
    let config = &status.config;
    let (core, membership) = (&config.core, &status.membership);
    let [data_dir, data_log_dir] = status.folders();
    let [data_size, log_size] = status.folder_sizes();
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

fn directories(text: &mut String, status: &Status) -> fmt::Result {
    let [data_size, log_size] = status.folder_sizes();
    writeln!(text, "datadir_size: {data_size}\nlogdir_size: {log_size}")
}

fn surroundings(text: &mut String) -> fmt::Result {
    writeln!(text, "Environment:")?;
    environment::list().iter().try_for_each(|(key, value)| writeln!(text, "{key}={value}"))
}

fn digests(text: &mut String, status: &Status) -> fmt::Result {
    let mut digests = status.details.digests.iter();
    digests.try_for_each(|(zxid, digest)| writeln!(text, "{:x}: {digest}", zxid.0))
}

#[cfg(test)]
mod tests;
