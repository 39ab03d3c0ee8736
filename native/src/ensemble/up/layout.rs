//! The ports, directories and configuration files of a local ensemble.

use std::fmt::Write;
use std::fs;
use std::io;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};

use zablab_core::config::{HostPort, ServerConfig};

use super::UpArgs;
use super::setting::Setting;
use crate::common::failure::Failure;
use crate::ensemble::live::{HOST, ServerSpec};
use crate::ensemble::temporary::{PrivateDir, ReservedPorts};
use crate::server::in_use;

/// ZooKeeper's usual client port.
const DEFAULT_CLIENT_PORT: u16 = 2181;
/// The offset of a server's quorum port from its client port.
const QUORUM_PORT_OFFSET: u16 = 1000;
/// The offset of a server's election port from its client port.
const ELECTION_PORT_OFFSET: u16 = 2000;
/// The name of a server's directory, without its id.
const DIR_PREFIX: &str = "server-";
/// The `syncLimit` of ZooKeeper's sample configuration.
const SYNC_LIMIT: u32 = 5;
/// The four-letter words that list neither sessions nor paths.
const FOUR_LETTER_WORDS: &str =
    "conf,crst,dirs,envi,gtmk,hash,isro,mntr,ruok,srst,srvr,stat,stmk,wchs";

/// Where an ensemble listens and keeps its files.
#[derive(Debug)]
pub struct Layout {
    /// The servers, voters first.
    pub members: Vec<Member>,
    /// The absolute path of the directory that contains the servers' directories.
    pub data: PathBuf,
    /// The port of the web UI and the control routes.
    pub http_port: u16,
    /// The resources of a temporary ensemble, which are released when dropped.
    _temporary: Option<(PrivateDir, ReservedPorts)>,
}

impl Layout {
    /// Returns the layout that `args` describe. For `--temporary`, creates the directory and
    /// reserves the ports.
    ///
    /// # Errors
    /// Fails if the arguments are invalid, or if a temporary resource is unavailable.
    pub fn new(args: &UpArgs) -> Result<Layout, Failure> {
        let client_port = args.connect.client_port;
        let mut layout = if args.temporary {
            Layout::temporary(args.servers, args.observers, args.tick_ms(), client_port)?
        } else {
            let data = std::path::absolute(&args.data).map_err(Failure::config)?;
            let client_port = client_port.unwrap_or(DEFAULT_CLIENT_PORT);
            let members = members(args.servers, args.observers, client_port, args.tick_ms(), &data);
            let members = members.map_err(Failure::config)?;
            Layout { members, data, http_port: args.http, _temporary: None }
        };
        for member in &mut layout.members {
            member.is_recorded = !args.no_record;
            member.settings.clone_from(&args.settings);
        }

        let first = zoo_cfg(&layout.members[0], &layout.members);
        ServerConfig::parse(&first, Some("1"))
            .map_err(|error| Failure::config(format!("invalid --set: {error}")))?;
        Ok(layout)
    }

    /// Returns a layout in a new temporary directory, on reserved ports. With `client_port`, the
    /// client ports are consecutive from there instead, and may be in use.
    ///
    /// # Errors
    /// Fails if the numbers of servers are invalid, or if a temporary resource is unavailable.
    pub fn temporary(
        voters: u16,
        observers: u16,
        tick_ms: u32,
        client_port: Option<u16>,
    ) -> Result<Layout, Failure> {
        let dir = PrivateDir::create().map_err(Failure::general)?;
        let members = members(voters, observers, 1, tick_ms, dir.path());
        let mut members = members.map_err(Failure::config)?;

        let count = members.len();
        let fixed_ports: Vec<u16> = match client_port {
            Some(first) => client_ports(first, voters + observers)?.collect(),
            None => Vec::new(),
        };
        let ports = ReservedPorts::reserve(1 + 3 * count, &fixed_ports);
        let ports = ports.map_err(Failure::general)?;
        for (index, member) in members.iter_mut().enumerate() {
            [member.client_port, member.quorum_port, member.election_port] =
                [0, 1, 2].map(|kind| ports.numbers[1 + kind * count + index]);
        }
        for (member, port) in members.iter_mut().zip(fixed_ports) {
            member.client_port = port;
        }

        let data = dir.path().to_owned();
        let http_port = ports.numbers[0];
        Ok(Layout { members, data, http_port, _temporary: Some((dir, ports)) })
    }
}

/// One server of the ensemble.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Member {
    /// The server id, starting at 1.
    pub id: u16,
    /// Whether the server is an observer.
    pub observer: bool,
    /// The port for client connections.
    pub client_port: u16,
    /// The port that learners connect to while this server is the leader.
    pub quorum_port: u16,
    /// The port for leader election.
    pub election_port: u16,
    /// The directory that holds `zoo.cfg`, `data` and `server.log`.
    pub dir: PathBuf,
    /// The server's `tickTime`.
    pub tick_ms: u32,
    /// Whether the server is recorded.
    pub is_recorded: bool,
    /// The server's `syncLimit`, which is half of its `initLimit`.
    pub sync_limit: u32,
    /// The server's `znode.container.checkIntervalMs`, unless it is the default.
    pub container_check_ms: Option<u64>,
    /// The user's lines for `zoo.cfg`, which take precedence.
    pub settings: Vec<Setting>,
}

impl Member {
    /// Returns what the supervisor needs to know about the server.
    pub fn spec(&self) -> ServerSpec {
        ServerSpec {
            id: self.id,
            observer: self.observer,
            client: HostPort { host: HOST.into(), port: self.client_port },
            config: self.config_path(),
            data_dir: self.data_dir(),
            log: self.log_path(),
        }
    }

    /// Returns the path of the server's `zoo.cfg`.
    pub fn config_path(&self) -> PathBuf {
        self.dir.join("zoo.cfg")
    }

    /// Returns the directory for snapshots, transaction logs and `myid`.
    pub fn data_dir(&self) -> PathBuf {
        self.dir.join("data")
    }

    /// Returns the path of the server's log file.
    pub fn log_path(&self) -> PathBuf {
        self.dir.join("server.log")
    }

    /// Returns the server's ports, each with its name.
    pub fn ports(&self) -> [(u16, &'static str); 3] {
        [
            (self.client_port, "client"),
            (self.quorum_port, "quorum"),
            (self.election_port, "election"),
        ]
    }
}

/// Returns the fixed client ports of a temporary ensemble with `count` servers.
///
/// # Errors
/// Fails if a port would exceed 65535.
pub fn client_ports(first: u16, count: u16) -> Result<RangeInclusive<u16>, Failure> {
    match first.checked_add(count - 1) {
        Some(last) => Ok(first..=last),
        None => Err(Failure::config(port_too_high(first))),
    }
}

fn port_too_high(client_port: u16) -> String {
    format!("client port {client_port} is too high: a port would exceed 65535")
}

/// Returns the servers, voters first, with their directories in `data`.
///
/// # Errors
/// Fails if a port would exceed 65535, or if there are observers but fewer than two voters.
fn members(
    voters: u16,
    observers: u16,
    first_port: u16,
    tick_ms: u32,
    data: &Path,
) -> Result<Vec<Member>, String> {
    let count = voters + observers;
    if observers > 0 && voters < 2 {
        return Err("observers require at least two voting servers".into());
    }
    let highest = u32::from(first_port) + u32::from(ELECTION_PORT_OFFSET) + u32::from(count);
    if highest > u32::from(u16::MAX) + 1 {
        return Err(port_too_high(first_port));
    }

    let member = |id: u16| {
        let client_port = first_port + id - 1;
        Member {
            id,
            observer: id > voters,
            client_port,
            quorum_port: client_port + QUORUM_PORT_OFFSET,
            election_port: client_port + ELECTION_PORT_OFFSET,
            dir: data.join(format!("{DIR_PREFIX}{id}")),
            tick_ms,
            is_recorded: true,
            sync_limit: SYNC_LIMIT,
            container_check_ms: None,
            settings: Vec::new(),
        }
    };
    Ok((1..=count).map(member).collect())
}

/// Returns the id of the server whose directory has this name.
pub fn server_id(dir_name: &str) -> Option<u16> {
    dir_name.strip_prefix(DIR_PREFIX)?.parse().ok()
}

/// Writes every server's `zoo.cfg` and `myid`, and keeps existing data.
///
/// # Errors
/// Fails if another process is using a data directory or a file cannot be written.
pub fn write(members: &[Member]) -> Result<(), String> {
    let dirs: Vec<PathBuf> = members.iter().map(Member::data_dir).collect();
    let dirs: Vec<&Path> = dirs.iter().map(PathBuf::as_path).collect();
    in_use::require_unused(&dirs).map_err(|failure| failure.message)?;
    for member in members {
        let data_dir = member.data_dir();
        let made = fs::create_dir_all(&data_dir);
        made.map_err(|error| path_error(&data_dir, &error))?;
        for (path, text) in [
            (member.config_path(), zoo_cfg(member, members)),
            (data_dir.join("myid"), format!("{}\n", member.id)),
        ] {
            fs::write(&path, text).map_err(|error| path_error(&path, &error))?;
        }
    }
    Ok(())
}

fn path_error(path: &Path, error: &io::Error) -> String {
    format!("{}: {error}", path.display())
}

fn zoo_cfg(member: &Member, members: &[Member]) -> String {
    let own = own_lines(member, members);
    let kept = own.lines().filter(|line| !member.settings.iter().any(|it| it.replaces(line)));
    let lines = kept.map(str::to_owned).chain(member.settings.iter().map(Setting::to_string));
    lines.map(|line| line + "\n").collect()
}

fn own_lines(member: &Member, members: &[Member]) -> String {
    // Backslashes must be escaped in a properties file.
    let data_dir = member.data_dir().display().to_string().replace('\\', "\\\\");
    let Member { client_port, tick_ms, sync_limit, .. } = member;
    let init_limit = 2 * sync_limit;
    let mut text = format!(
        "# Written by `zablab up`; overwritten on every start.\n\
         tickTime={tick_ms}\n\
         initLimit={init_limit}\n\
         syncLimit={sync_limit}\n\
         dataDir={data_dir}\n\
         clientPort={client_port}\n\
         clientPortAddress={HOST}\n\
         4lw.commands.whitelist={FOUR_LETTER_WORDS}\n\
         admin.enableServer=false\n"
    );
    if member.is_recorded {
        // Each start is recorded with the newest snapshot and all later logs.
        text += "snapshot.proportional=true\n";
    }
    if let Some(interval) = member.container_check_ms {
        writeln!(text, "znode.container.checkIntervalMs={interval}")
            .expect("writing to a String cannot fail");
    }

    // A single server runs standalone, so it gets no `server.N` lines.
    if members.len() == 1 {
        return text;
    }
    for Member { id, quorum_port, election_port, observer, .. } in members {
        let role = if *observer { "observer" } else { "participant" };
        writeln!(text, "server.{id}={HOST}:{quorum_port}:{election_port}:{role}")
            .expect("writing to a String cannot fail");
    }
    text
}

#[cfg(test)]
pub(super) mod tests {
    use zablab_core::config::{PeerRole, ServerConfig};
    use zablab_core::types::ServerId;

    use super::*;
    use crate::common::testing::TempDir;

    pub fn members(
        servers: u16,
        observers: u16,
        client_port: u16,
        data: &Path,
    ) -> Result<Vec<Member>, String> {
        super::members(servers, observers, client_port, 2000, data)
    }

    #[test]
    fn generated_config_is_valid() {
        let dir = TempDir::new();
        let data = dir.path().join("an ensemble");
        let members = members(3, 1, 2181, &data).expect("valid arguments");
        write(&members).expect("failed to write the files");
        for member in &members {
            let zoo_cfg = fs::read_to_string(member.config_path()).expect("read failed");
            let myid = fs::read_to_string(member.data_dir().join("myid")).expect("read failed");
            let config = ServerConfig::parse(&zoo_cfg, Some(&myid)).expect("invalid config");
            assert_eq!(config.warnings, [""; 0]);
            assert_eq!(config.membership.me, ServerId(i64::from(member.id)));
            assert_eq!(config.membership.client_addr.port, 2180 + member.id);
            assert_eq!(Path::new(&config.data_dir), member.data_dir());
            assert!(config.four_letter_whitelist.allows("mntr"));
            let ensemble = config.membership.ensemble.expect("four servers");
            assert_eq!(ensemble.servers.len(), 4);
            assert_eq!(ensemble.servers[&ServerId(4)].role, PeerRole::Observer);
            assert_eq!(ensemble.servers[&ServerId(3)].quorum.port, 3183);
            assert_eq!(ensemble.servers[&ServerId(1)].election.port, 4181);
        }
    }

    #[test]
    fn one_server_is_standalone() {
        let members = members(1, 0, 2181, Path::new("x")).expect("one server");
        let config = ServerConfig::parse(&zoo_cfg(&members[0], &members), Some("1\n"));
        assert_eq!(config.expect("invalid config").membership.ensemble, None);
    }

    #[test]
    fn temporary_ensemble_keeps_fixed_client_ports() {
        let layout = Layout::temporary(2, 1, 2000, Some(65_533)).expect("enough free ports");
        let ports: Vec<u16> = layout.members.iter().map(|member| member.client_port).collect();
        assert_eq!(ports, [65_533, 65_534, 65_535]);
        assert!(Layout::temporary(2, 1, 2000, Some(65_534)).is_err());
    }

    #[test]
    fn rejects_invalid_ensembles() {
        assert!(members(1, 1, 2181, Path::new("x")).is_err());
        assert!(members(3, 0, 63_533, Path::new("x")).is_ok());
        assert!(members(3, 0, 63_534, Path::new("x")).is_err());
    }
}
