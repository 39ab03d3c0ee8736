//! The facts about an ensemble that `zablab status --json` prints and the page shows.

use serde::Serialize;
use zablab_core::config::{Ensemble, HostPort, PeerRole, ServerEntry};
use zablab_core::types::ServerId;

use super::probe::State;
use super::quorum::{self, Observed, Quorum};
use super::target::{Timeouts, client_host};
use super::{Findings, ServerFindings};

const VERSION: u32 = 1;

/// An ensemble at one time.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Overview {
    v: u32,
    /// The address of the leader of the highest epoch.
    pub leader: Option<String>,
    /// The epoch of that leader.
    pub epoch: Option<u32>,
    pub quorum: Quorum,
    /// In the order of the given addresses.
    pub servers: Vec<Server>,
    /// Absent if no server has reported them, and there is no `zoo.cfg`.
    pub members: Option<Vec<Member>>,
    /// Absent without a `zoo.cfg`, unless `conf` is in the whitelist.
    pub timeouts: Option<Timeouts>,
    /// Why a server has refused the credentials.
    pub login_error: Option<String>,
}

/// The server at one of the given addresses.
#[derive(Debug, Serialize)]
pub struct Server {
    pub address: String,
    pub id: Option<i64>,
    pub observer: bool,
    pub state: State,
    /// Why the server has no mode, in English.
    pub problem: Option<String>,
    pub zxid: Option<String>,
    /// The epoch that the server is known to be in: its own if it leads, and else the leader's if
    /// its zxid has that epoch.
    pub epoch: Option<u32>,
    /// The number of transactions by which the server was behind the leader, at least.
    pub lag: Option<u32>,
    pub znodes: Option<u64>,
    pub connections: Option<u64>,
    pub outstanding: Option<u64>,
    pub version: Option<String>,
}

/// An entry of the member list.
#[derive(Debug, Serialize)]
pub struct Member {
    pub id: i64,
    pub host: String,
    pub observer: bool,
    /// Present in a hierarchical quorum, like `weight`.
    pub group: Option<i64>,
    pub weight: Option<u32>,
    /// Whether one of the given addresses is known to be this member's.
    pub listed: bool,
}

impl Overview {
    pub(super) fn new(addresses: &[HostPort], findings: &Findings) -> Overview {
        let members = findings.members.as_ref();
        let epoch = findings.leader_zxid().map(|zxid| zxid.epoch().0);

        let mut servers = Vec::new();
        for (address, found) in addresses.iter().zip(&findings.servers) {
            let id = id_of(address, found, addresses, findings);
            let entry = id.and_then(|id| members?.servers.get(&id));
            servers.push(Server::new(address, found, id, entry, epoch));
        }

        let observed: Vec<_> = servers.iter().map(Server::observed).collect();
        Overview {
            v: VERSION,
            leader: findings.leader().map(|leader| addresses[leader].to_string()),
            epoch,
            quorum: quorum::judge(&observed, members),
            members: members.map(|members| list_members(members, &servers)),
            servers,
            timeouts: findings.timeouts,
            login_error: findings.servers.iter().find_map(|server| server.login_error.clone()),
        }
    }
}

impl Server {
    fn new(
        address: &HostPort,
        found: &ServerFindings,
        id: Option<ServerId>,
        entry: Option<&ServerEntry>,
        leader_epoch: Option<u32>,
    ) -> Server {
        let state = found.answer.state;
        let statistics = found.answer.statistics.as_ref();
        let observer = if state.serves() {
            state == State::Observer
        } else {
            entry.is_some_and(|entry| entry.role == PeerRole::Observer)
        };

        let zxid_epoch = found.answer.zxid().map(|zxid| zxid.epoch().0);
        let follows_leader = state.is_learner() && zxid_epoch == leader_epoch;
        Server {
            address: address.to_string(),
            id: id.map(|id| id.0),
            observer,
            state,
            problem: found.answer.problem.clone(),
            zxid: found.answer.zxid().map(|zxid| zxid.to_string()),
            epoch: if state == State::Leader || follows_leader { zxid_epoch } else { None },
            lag: if follows_leader { found.lag } else { None },
            znodes: statistics.and_then(|it| it.znodes),
            connections: statistics.and_then(|it| it.connections),
            outstanding: statistics.and_then(|it| it.outstanding),
            version: statistics.and_then(|it| it.version.clone()),
        }
    }

    fn observed(&self) -> Observed {
        Observed { id: self.id, observer: self.observer, state: self.state }
    }
}

/// A server that has not reported its id has that of the only member with its address.
fn id_of(
    address: &HostPort,
    found: &ServerFindings,
    addresses: &[HostPort],
    findings: &Findings,
) -> Option<ServerId> {
    // A standalone server reports an id that is not configured.
    if found.answer.state == State::Standalone {
        return None;
    }
    if found.id.is_some() {
        return found.id;
    }

    let is_alone_on_host = addresses.iter().filter(|it| it.host == address.host).count() == 1;
    let has_address = |entry: &ServerEntry| {
        let has_port = entry.client.as_ref().map(|client| client.port == address.port);
        client_host(entry) == address.host && has_port.unwrap_or(is_alone_on_host)
    };
    let members = findings.members.as_ref()?.servers.iter();
    let candidates: Vec<_> = members.filter(|(_, entry)| has_address(entry)).collect();
    let [(id, _)] = candidates[..] else { return None };
    let is_taken = findings.servers.iter().any(|other| other.id == Some(*id));
    if is_taken { None } else { Some(*id) }
}

fn list_members(members: &Ensemble, servers: &[Server]) -> Vec<Member> {
    let quorums = members.quorums();
    let member = |(id, entry): (&ServerId, &ServerEntry)| {
        let mut seats = quorums.voter_weights().filter(|_| members.hierarchy.is_some());
        let seat = seats.find(|(voter, _)| voter == id).map(|(_, seat)| seat);
        Member {
            id: id.0,
            host: client_host(entry).into(),
            observer: entry.role == PeerRole::Observer,
            group: seat.map(|seat| seat.group.0),
            weight: seat.map(|seat| seat.weight),
            listed: servers.iter().any(|server| server.id == Some(id.0)),
        }
    };
    members.servers.iter().map(member).collect()
}
