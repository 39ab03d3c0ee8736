//! The ensemble that a command observes: a list of addresses, or the servers of a `zoo.cfg`.

use std::path::Path;
use std::time::Duration;

use clap::Args;
use serde::Serialize;
use zablab_cli::{DurationParser, Unit};
use zablab_core::client::{Chroot, ConnectString};
use zablab_core::config::{ConfigError, Ensemble, HostPort, ProtocolConfig, ServerEntry};

use super::field;
use crate::common::failure::Failure;
use crate::common::file_system::is_known_to_exist;
use crate::common::text;
use crate::server::admin::client::connect_address;
use crate::server::config_file::{self, config_error};
use crate::tools::shell::security::{Security, SecurityArgs};

const TIMEOUT: DurationParser = DurationParser::new(Unit::Milliseconds)
    .at_least(Duration::from_millis(1))
    .at_most(Duration::from_secs(60));
const TIMEOUT_KEYS: [&str; 5] =
    ["tickTime", "initLimit", "syncLimit", "minSessionTimeout", "maxSessionTimeout"];

/// The options for asking servers.
#[derive(Debug, Args)]
pub struct SurveyArgs {
    /// How long to wait for each answer of a server. A bare number means milliseconds.
    #[arg(long, value_name = "DURATION", allow_hyphen_values = true)]
    #[arg(default_value = "2s", value_parser = TIMEOUT)]
    timeout: Duration,
    #[command(flatten)]
    pub(super) security: SecurityArgs,
}

/// The servers to ask, and what is known about them in advance.
#[derive(Debug)]
pub struct Target {
    /// The client addresses, without duplicates.
    pub hosts: ConnectString,
    /// The TLS settings and the credentials.
    pub security: Security,
    /// How long to wait for each answer.
    pub timeout: Duration,
    pub(super) members: Option<Ensemble>,
    pub(super) timeouts: Option<Timeouts>,
}

/// The timeouts of an ensemble. A standalone server has no limits in ticks.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Timeouts {
    tick_ms: u32,
    init_limit: Option<u32>,
    sync_limit: Option<u32>,
    min_session_timeout_ms: i32,
    max_session_timeout_ms: i32,
}

/// Returns the argument if it is a list of servers, as opposed to the name of a file.
pub fn as_server_list(argument: &Path) -> Option<&str> {
    let text = argument.to_str()?;
    let hosts = text.split('/').next().unwrap_or_default();
    if hosts.contains([':', ',']) && !is_known_to_exist(argument) { Some(text) } else { None }
}

impl Target {
    /// Parses a connect string.
    ///
    /// # Errors
    /// Fails if it is invalid, or the TLS or SASL settings are.
    pub fn from_server_list(list: &str, args: SurveyArgs) -> Result<Target, Failure> {
        let hosts = ConnectString::parse(list).map_err(Failure::config)?;
        let security = args.security.load().map_err(Failure::config)?;
        let hosts = ConnectString { servers: without_duplicates(hosts.servers), ..hosts };
        Ok(Target { hosts, security, timeout: args.timeout, members: None, timeouts: None })
    }

    /// Reads the servers of a `zoo.cfg`, which may belong to another host.
    ///
    /// # Errors
    /// Fails if a file is unreadable or invalid, or does not say where a server serves clients.
    pub fn from_config(path: &Path, args: SurveyArgs) -> Result<Target, Failure> {
        let zoo_cfg = text::read(path).map_err(|error| config_error(path, error))?;
        let (members, timeouts) =
            read_settings(&zoo_cfg).map_err(|error| config_error(path, error))?;
        let members = config_file::load_dynamic_members(path, &zoo_cfg)?.or(members);

        let security = args.security.load().map_err(Failure::config)?;
        let servers = client_addresses(&zoo_cfg, members.as_ref(), security.tls.is_some())
            .map_err(|error| config_error(path, error))?;
        let hosts = ConnectString { servers, chroot: Chroot::default() };
        Ok(Target { hosts, security, timeout: args.timeout, members, timeouts: Some(timeouts) })
    }
}

/// Reads the members and the timeouts from a `zoo.cfg`, or from the output of `conf`.
pub(super) fn read_settings(text: &str) -> Result<(Option<Ensemble>, Timeouts), ConfigError> {
    let ProtocolConfig { core, ensemble, .. } = ProtocolConfig::parse(text, &TIMEOUT_KEYS)?;
    let timeouts = Timeouts {
        tick_ms: core.tick_time_ms,
        init_limit: Some(core.init_limit).filter(|limit| *limit > 0),
        sync_limit: Some(core.sync_limit).filter(|limit| *limit > 0),
        min_session_timeout_ms: core.min_session_timeout_ms,
        max_session_timeout_ms: core.max_session_timeout_ms,
    };
    Ok((Some(ensemble).filter(|ensemble| !ensemble.servers.is_empty()), timeouts))
}

/// Returns the host at which clients reach a member.
pub(super) fn client_host(entry: &ServerEntry) -> &str {
    let client = entry.client.as_ref().filter(|client| !client.is_wildcard());
    &client.unwrap_or(&entry.quorum).host
}

/// A member without a client port in its line is taken to have the port of this file.
pub(super) fn client_addresses(
    zoo_cfg: &str,
    members: Option<&Ensemble>,
    is_secure: bool,
) -> Result<Vec<HostPort>, String> {
    const ADVICE: &str = "pass the servers as HOST:PORT,HOST:PORT instead";
    let port_of = |key| field(zoo_cfg, key).and_then(|port| port.parse::<u16>().ok());
    let secure_port = if is_secure { port_of("secureClientPort") } else { None };
    let address = |host: &str, own_port: Option<u16>| {
        let port = secure_port.or(own_port).or(port_of("clientPort"));
        let port = port.ok_or_else(|| format!("no client port for {host}; {ADVICE}"))?;
        Ok::<_, String>(connect_address(&HostPort { host: host.into(), port }))
    };

    let Some(members) = members else {
        let host = field(zoo_cfg, "clientPortAddress").unwrap_or("localhost");
        return Ok(vec![address(host, None)?]);
    };
    let mut addresses = Vec::new();
    for entry in members.servers.values() {
        let next = address(client_host(entry), entry.client.as_ref().map(|client| client.port))?;
        if addresses.contains(&next) {
            return Err(format!("several servers have the client address {next}; {ADVICE}"));
        }
        addresses.push(next);
    }
    Ok(addresses)
}

fn without_duplicates(addresses: Vec<HostPort>) -> Vec<HostPort> {
    let mut distinct = Vec::new();
    for address in addresses {
        if !distinct.contains(&address) {
            distinct.push(address);
        }
    }
    distinct
}
