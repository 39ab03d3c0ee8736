//! Sends the same reconfig requests, one at a time, to a Zablab ensemble and a ZooKeeper ensemble.
//!
//! Three servers run in each ensemble, and further members exist only in the configuration. The
//! clients use a server that always votes. A second server switches between voter, observer and
//! removed, and the leader is removed once. The test compares error codes, config data with ports
//! masked, stats except for `mtime`, zxid counters, and watch events on the config znode.
//! `ZABLAB_RECONFIGS` sets the number of changes and `ZABLAB_SEED` sets the seed.

use std::collections::BTreeMap;

use zablab_core::prng::Prng;
use zablab_core::tree::path::CONFIG;
use zablab_core::types::{Path, WallMs, Zxid};
use zablab_core::wire::client::{AuthRequest, ErrorCode, ReconfigRequest, Request, Response};
use zablab_tests::allowed::ALLOWED;
use zablab_tests::workload::ClientMessage;
use zablab_tests::workload::driver::ServerMessage;
use zablab_tests::workload::runner::Expected;

use super::cluster::{
    CLIENT_SERVER, Cluster, EpochNormalizer, FIRST_LEADER, IDS_END, RUNNING, ReplyWithEvents,
    member,
};
use super::pair::Pair;
use super::sockets::Implementation;
use super::{OURS, THEIRS, given};

/// The default number of random reconfigurations.
const RECONFIGS: u64 = 60;
/// The client that is allowed to reconfigure.
const SUPER: usize = 0;
/// The client that watches the config znode.
const WATCHER: usize = 1;
const CLIENTS: usize = 2;

/// Servers that never run. Adding all of them leaves no quorum, so an otherwise valid request fails
/// with `NewConfigNoQuorum` and changes nothing.
const OFFLINE_IDS: [u16; 4] = [5, 6, 7, 8];

/// Invalid or unusual values for `joining`.
const JOINING: [&str; 51] = [
    "server.4",
    "server.4=",
    "=",
    "server.4=a=b",
    "server.x=127.0.0.1:1:2;3",
    "server.=127.0.0.1:1:2;3",
    "server.99999999999999999999=127.0.0.1:1:2;3",
    "server.4==127.0.0.1:1:2;3",
    "4=127.0.0.1:1:2;3",
    "x.y.4=127.0.0.1:1:2;3",
    "server.4 = 127.0.0.1:1:2;3",
    "server.4=h",
    "server.4=127.0.0.1:1",
    "server.4=127.0.0.1:1:2",
    "server.4=127.0.0.1:1:2;",
    "server.4=127.0.0.1:1:2;;",
    "server.4=;",
    "server.4=;3",
    "server.4=127.0.0.1:1:2;3;4",
    "server.4=127.0.0.1:1:2;x",
    "server.4=127.0.0.1:1:2;127.0.0.1:x",
    "server.4=127.0.0.1:1:2;127.0.0.1:3:4",
    "server.4=127.0.0.1:1:2; 3",
    "server.4=127.0.0.1:1:2;70000",
    "server.4=127.0.0.1:1:2;-1",
    "server.4=127.0.0.1:1:2;+3",
    "server.4=127.0.0.1:70000:2;3",
    "server.4=127.0.0.1:1:-2;3",
    "server.4=127.0.0.1:x:2;3",
    "server.4=127.0.0.1: 1:2;3",
    "server.4=127.0.0.1:1:1;3",
    "server.4=[::1]:1:2;3",
    "server.4=[::1:1:2;3",
    "server.4=[::1];3",
    "server.4=[::1]:;3",
    "server.4=::1:1:2;3",
    "server.4=127.0.0.1:1:2:leader;3",
    "server.4=127.0.0.1:1:2:observer:5;3",
    "server.4=127.0.0.1:1:2:;3",
    "server.4=127.0.0.1:1:2: OBSERVER ;3",
    "server.4=127.0.0.1:1:2|127.0.0.2:1:2;3",
    "server.4=10.9.9.9:1:2;3,server.3=10.9.9.9:4:1;3",
    "server.4=10.9.9.9:1:2;3,server.4=10.9.9.9:1:2;3",
    "server.4=0.0.0.0:1:2;3,server.3=0.0.0.0:1:2;3",
    "server.4=127.0.0.1:1:2;3,server.3=127.0.0.1:1:2;3",
    "server.4=localhost:1:2;3,server.3=LOCALHOST:2:1;3",
    "server.4=127.0.0.1:0:2;3",
    "server.4=:1:2;3",
    "server.4=a b:1:2;3",
    "server.4=[::1]x1:2;3",
    "server.-4=127.0.0.1:1:2;3",
];
/// Invalid or unusual values for `leaving`.
const LEAVING: [&str; 8] = ["x", "1 2", "-5", "+2", ",", " ", "2,2", "99999999999999999999"];
/// Invalid or unusual lines to append to a valid `new_members` list.
const MEMBERS: [&str; 19] = [
    "clientPort=3",
    "nonsense",
    "server.x=127.0.0.1:1:2;3",
    "server.4=127.0.0.1:1:2",
    "server.4=127.0.0.1:1:2;",
    "server.4=127.0.0.1:1:2;x",
    "server.4=127.0.0.1:70000:2;3",
    "server.4=127.0.0.1:1:1;3",
    "version=5",
    "version=nonsense",
    "group.1=1:2:3:5:6:7:8",
    "group.1=1:2",
    "group.1=1:2:3:5:6:7:8\ngroup.2=1",
    "group.1=1:2:3:5:6:7:8:9",
    "server.4=127.0.0.1:1:2;3 ",
    "group.x=1",
    "group.1=x",
    "weight.1=x",
    "# a remark",
];

/// The config version that a reconfig request is conditional on.
#[derive(Clone, Copy, Debug)]
enum BaseVersion {
    Any,
    Current,
    Before,
    Other(i64),
}

struct Ensembles {
    clusters: [Cluster; 2],
    epochs: [EpochNormalizer; 2],
    /// The active and the previous config version of each ensemble.
    versions: [[i64; 2]; 2],
    /// The current members, mapped to whether they vote.
    members: BTreeMap<u16, bool>,
    asked: u64,
    succeeded: u64,
}

#[test]
fn reconfig_matches_zookeeper() {
    let (seed, reconfigs) = (given("ZABLAB_SEED", 1), given("ZABLAB_RECONFIGS", RECONFIGS));
    let mut rng = Prng::new(seed);
    let mut both = Ensembles::start();

    // Only the super user may reconfigure.
    let who = both.reconfigure_as(WATCHER, &joining(&member(4, "")), BaseVersion::Any);
    assert_eq!(who, Err(ErrorCode::NoAuth.to_wire()));
    let auth = Some("super:admin".into());
    both.request_both(SUPER, &Request::Auth(AuthRequest { scheme: "digest".into(), auth }));
    both.watch();

    both.compare_unusual_requests();
    (both.asked, both.succeeded) = (0, 0);
    for _ in 0..reconfigs / 2 {
        both.apply_random_change(&mut rng, 2, FIRST_LEADER);
    }
    both.change_to_groups();
    let leader = both.remove_the_leader(rng.below(2) == 0);
    for _ in 0..reconfigs / 2 {
        both.apply_random_change(&mut rng, FIRST_LEADER, leader);
    }
    println!("{} of {} succeeded", both.succeeded, both.asked);
    assert!(2 * both.succeeded >= both.asked, "{} of {} succeeded", both.succeeded, both.asked);
}

#[test]
fn standalone_reconfig_errors_match_zookeeper() {
    let expected = [
        ("reconfigEnabled=false", ErrorCode::ReconfigDisabled),
        ("reconfigEnabled=true", ErrorCode::Unimplemented),
    ];
    for (line, code) in expected {
        let mut pair = Pair::start(&[line], 1);
        for request in [joining("server.4=127.0.0.1:1:2;3"), ReconfigRequest::default()] {
            let reply = pair.ask(0, Request::Reconfig(request));
            assert_eq!(reply, Err(code.to_wire()), "{line}");
        }
        let read = Request::GetData { path: CONFIG.into(), watch: true };
        let _ = pair.ask(0, read).expect("config is readable");
    }
}

fn joining(servers: &str) -> ReconfigRequest {
    let joining = Some(servers.to_owned());
    ReconfigRequest { joining, from_config: -1, ..ReconfigRequest::default() }
}

/// Returns the member lines of the servers that never run.
fn offline_members(separator: &str) -> String {
    let lines = OFFLINE_IDS.map(|id| format!("server.{}", member(id, "")));
    lines.join(separator)
}

impl Ensembles {
    fn start() -> Ensembles {
        let clusters = [Implementation::Zablab, Implementation::ZooKeeper]
            .map(|it| Cluster::start(it, "reconfigEnabled=true", CLIENTS));
        let members = RUNNING.map(|id| (id, true)).into();
        let epochs = [EpochNormalizer::default(), EpochNormalizer::default()];
        let versions = [[0; 2]; 2];
        Ensembles { clusters, epochs, versions, members, asked: 0, succeeded: 0 }
    }

    /// Sends `request` to both ensembles. Returns `None` if both close the connection.
    fn request_both(&mut self, client: usize, request: &Request) -> Option<ReplyWithEvents> {
        let response = [OURS, THEIRS].map(|at| {
            let response =
                self.clusters[at].send_request(client, &self.expand_ports(at, request))?;
            Some(self.normalize_reply(at, response))
        });
        let [ours, mut theirs] = response;
        if let Some(theirs) = &mut theirs {
            let is_again = |event: &ServerMessage| {
                let expected = Expected { item: event.clone(), withheld: false, ask: None };
                ALLOWED.iter().any(|row| (row.covers)(&expected, None, Some(event)))
            };
            theirs.before.dedup_by(|again, event| again == event && is_again(event));
        }
        assert_eq!(ours, theirs, "Zablab (left) and ZooKeeper differ after {request:?}");
        ours
    }

    fn expand_ports(&self, at: usize, request: &Request) -> Request {
        let Request::Reconfig(reconfig) = request else { return request.clone() };
        let fill =
            |text: &Option<String>| text.as_ref().map(|it| self.clusters[at].expand_ports(it));
        Request::Reconfig(ReconfigRequest {
            joining: fill(&reconfig.joining),
            leaving: fill(&reconfig.leaving),
            new_members: fill(&reconfig.new_members),
            from_config: reconfig.from_config,
        })
    }

    /// Normalizes ports and epochs and clears `mtime`, which ZooKeeper takes from the local clock
    /// until the transaction is applied.
    fn normalize_reply(&mut self, at: usize, mut response: ReplyWithEvents) -> ReplyWithEvents {
        let Ensembles { clusters, epochs, versions, .. } = self;
        let mut name = |zxid: Zxid| {
            let (epoch, counter) = epochs[at].name(zxid.to_wire());
            Zxid::from_wire((epoch as i64) << 32 | counter)
        };
        response.reply.0 = name(response.reply.0);
        if let Ok(Response::Data { data: Some(data), stat }) = &mut response.reply.1 {
            let text = String::from_utf8(data.to_vec()).expect("valid UTF-8");
            let (members, version) = text.rsplit_once("version=").expect("config has a version");
            let version = i64::from_str_radix(version, 16).expect("valid number");
            assert_eq!(version, stat.mzxid.to_wire(), "version should equal mzxid");
            if version != versions[at][0] {
                versions[at] = [version, versions[at][0]];
            }
            let version = name(Zxid::from_wire(version));
            // ZooKeeper returns the lines in hash order.
            let members = clusters[at].mask_ports(members);
            let mut lines: Vec<&str> = members.lines().collect();
            lines.sort_unstable();
            *data = format!("{}\nversion={version}", lines.join("\n")).into();
            (stat.mzxid, stat.mtime) = (version, WallMs(0));
        }
        response
    }

    /// Sets a persistent watch on the config znode and reads the current config.
    fn watch(&mut self) {
        let config = || Path::from(CONFIG);
        self.request_both(WATCHER, &Request::AddWatch { path: config(), mode: 0 })
            .expect("a reply");
        self.compare_configs();
    }

    /// Compares both configs and any pending watch events, and updates `members`.
    fn compare_configs(&mut self) {
        self.request_both(WATCHER, &Request::Ping).expect("a reply");
        let read = Request::GetData { path: CONFIG.into(), watch: true };
        let response = self.request_both(SUPER, &read).expect("a reply");
        let Ok(Response::Data { data: Some(data), .. }) = &response.reply.1 else {
            panic!("{response:?}")
        };
        let text = String::from_utf8(data.to_vec()).expect("valid UTF-8");
        let servers = text.lines().filter_map(|line| line.strip_prefix("server.")?.split_once('='));
        let parsed = servers
            .map(|(id, rest)| (id.parse().expect("valid number"), rest.contains(":participant")));
        self.members = parsed.collect();
    }

    fn reconfigure_as(
        &mut self,
        client: usize,
        request: &ReconfigRequest,
        from: BaseVersion,
    ) -> Result<(), i32> {
        let [ours, theirs] = self.send_reconfig(client, request, from);
        assert_eq!(
            ours, theirs,
            "Zablab (left) and ZooKeeper differ after {request:?} from {from:?}"
        );
        ours.reply.1.map(|_| ())
    }

    fn send_reconfig(
        &mut self,
        client: usize,
        request: &ReconfigRequest,
        from: BaseVersion,
    ) -> [ReplyWithEvents; 2] {
        [OURS, THEIRS].map(|at| {
            let from_config = match from {
                BaseVersion::Any => -1,
                BaseVersion::Current => self.versions[at][0],
                BaseVersion::Before => self.versions[at][1],
                BaseVersion::Other(version) => version,
            };
            let request = Request::Reconfig(ReconfigRequest { from_config, ..request.clone() });
            let request = self.expand_ports(at, &request);
            let response = self.clusters[at].send_request(client, &request).expect("a reply");
            self.normalize_reply(at, response)
        })
    }

    /// Reconfigures both ensembles as the super user, then compares their configs.
    fn change(&mut self, request: &ReconfigRequest, from: BaseVersion) -> Result<(), i32> {
        let reply = self.reconfigure_as(SUPER, request, from);
        self.asked += 1;
        self.succeeded += u64::from(reply.is_ok());
        self.compare_configs();
        reply
    }

    fn compare_unusual_requests(&mut self) {
        let no_quorum = ErrorCode::NewConfigNoQuorum.to_wire();
        let mut differences = Vec::new();
        let servers: String = RUNNING.map(|id| format!("server.{}\n", member(id, ""))).concat()
            + &offline_members("\n");
        assert_eq!(self.change(&joining(&offline_members(",")), BaseVersion::Any), Err(no_quorum));
        let joined = JOINING.map(|odd| (odd, joining(&format!("{odd},{}", offline_members(",")))));
        let left = LEAVING.map(|odd| {
            (
                odd,
                ReconfigRequest { leaving: Some(odd.to_owned()), ..joining(&offline_members(",")) },
            )
        });
        let all = MEMBERS.map(|odd| {
            let new_members = Some(format!("{servers}\n{odd}"));
            (odd, ReconfigRequest { new_members, from_config: -1, ..ReconfigRequest::default() })
        });
        for (odd, request) in joined.into_iter().chain(left).chain(all) {
            let [ours, theirs] = self.send_reconfig(SUPER, &request, BaseVersion::Any);
            assert!(ours.before.is_empty() && theirs.before.is_empty(), "unexpected events");
            if ours != theirs && !is_allowed(request, &ours, &theirs) {
                differences.push(format!("{odd}: ours {ours:?}, theirs {theirs:?}"));
            }
        }
        assert!(differences.is_empty(), "{}", differences.join("\n"));
    }

    /// Applies a random reconfiguration. `free` is a running server whose role may change.
    fn apply_random_change(&mut self, rng: &mut Prng, free: u16, leader: u16) {
        let absent = |rng: &mut Prng| 4 + rng.below(u64::from(IDS_END - 4)) as u16;
        let request = match rng.below(20) {
            0..6 => {
                let id = absent(rng);
                joining(&line(rng, id))
            }
            6..8 => {
                let role = rng.pick(&[":observer", ":participant"]);
                joining(&format!("server.{}", member(free, role)))
            }
            8..11 => {
                let leaving = match rng.below(4) {
                    0 => free,
                    _ => absent(rng),
                };
                ReconfigRequest { leaving: Some(leaving.to_string()), ..joining("") }
            }
            11..13 => {
                let (one, other) = (absent(rng), absent(rng));
                let leaving = Some(format!("{one}, {other}"));
                let joiner = absent(rng);
                ReconfigRequest { leaving, ..joining(&line(rng, joiner)) }
            }
            13..17 => replace_members(rng, [CLIENT_SERVER, leader], free),
            17 => rng.pick(&[
                ReconfigRequest::default(),
                joining(""),
                ReconfigRequest { leaving: Some(String::new()), ..joining("") },
                ReconfigRequest { new_members: Some(String::new()), ..joining("") },
                ReconfigRequest { new_members: Some(String::new()), ..joining(&member(4, "")) },
            ]),
            18 => joining(&offline_members(",")),
            _ => joining(rng.pick(&JOINING[..7])),
        };
        let from = match rng.below(12) {
            0 => BaseVersion::Before,
            1 => BaseVersion::Other(rng.pick(&[0, -2, 1, i64::MIN, i64::MAX])),
            2..5 => BaseVersion::Current,
            _ => BaseVersion::Any,
        };
        let _ = self.change(&request, from);
        let mode = if self.members.get(&free) == Some(&false) { "observer" } else { "follower" };
        for cluster in &self.clusters {
            cluster.ensemble.wait_for_mode(free, mode);
        }
    }

    /// Switches to hierarchical quorums, which reject incremental changes, and back again.
    fn change_to_groups(&mut self) {
        let servers = RUNNING.map(|id| format!("server.{}", member(id, ""))).join("\n");
        let replace_members = |more: &str| ReconfigRequest {
            new_members: Some(format!("{servers}\n{more}")),
            ..joining("")
        };
        let groups = "group.1=1:2\ngroup.2=3\nweight.1=2";
        self.change(&replace_members(groups), BaseVersion::Any).expect("reconfig succeeds");
        let one = self.change(&joining(&format!("server.{}", member(4, ""))), BaseVersion::Any);
        assert_eq!(one, Err(ErrorCode::BadArguments.to_wire()));
        self.change(&replace_members(""), BaseVersion::Any).expect("reconfig succeeds");
        // A former observer does not count toward a quorum until it is a follower.
        for cluster in &self.clusters {
            for follower in RUNNING.into_iter().filter(|id| *id != FIRST_LEADER) {
                cluster.ensemble.wait_for_mode(follower, "follower");
            }
        }
    }

    /// Removes the first leader or makes it an observer. Returns a server that must remain a voter.
    fn remove_the_leader(&mut self, observes: bool) -> u16 {
        let request = match observes {
            true => joining(&format!("server.{}", member(FIRST_LEADER, ":observer"))),
            false => ReconfigRequest { leaving: Some(FIRST_LEADER.to_string()), ..joining("") },
        };
        let request = Request::Reconfig(request);
        for at in [OURS, THEIRS] {
            // The connection may be closed before the reply arrives.
            let request = self.expand_ports(at, &request);
            let response = self.clusters[at].send_request(SUPER, &request);
            if let Some(response) = response {
                let reply = self.normalize_reply(at, response).reply;
                assert!(reply.1.is_ok(), "{reply:?}");
            }
        }
        let others = RUNNING.map(|id| id).into_iter().filter(|id| *id != FIRST_LEADER);
        let others: Vec<u16> = others.collect();
        let leaders =
            self.clusters.each_ref().map(|cluster| cluster.ensemble.leader_among(&others));
        let mode = if observes { "observer" } else { "follower" };
        for (cluster, leader) in self.clusters.iter_mut().zip(leaders) {
            for other in others.iter().filter(|id| **id != leader) {
                cluster.ensemble.wait_for_mode(*other, "follower");
            }
            cluster.ensemble.wait_for_mode(FIRST_LEADER, mode);
            cluster.reconnect();
        }
        let auth = Some("super:admin".into());
        self.request_both(SUPER, &Request::Auth(AuthRequest { scheme: "digest".into(), auth }));
        self.watch();
        // The test continues in the same way whichever server leads.
        2
    }
}

/// Returns true if the two replies differ in an intentional way.
fn is_allowed(request: ReconfigRequest, ours: &ReplyWithEvents, theirs: &ReplyWithEvents) -> bool {
    let item = |ReplyWithEvents { reply: (zxid, result), .. }: &ReplyWithEvents| {
        ServerMessage::Reply { xid: 0, zxid: zxid.to_wire(), result: result.clone(), length: 0 }
    };
    let (ours, theirs) = (item(ours), item(theirs));
    let ask = Some(ClientMessage::Request(Request::Reconfig(request)));
    let expected = Expected { item: ours.clone(), withheld: false, ask };
    ALLOWED.iter().any(|row| (row.covers)(&expected, Some(&ours), Some(&theirs)))
}

/// Returns a member line for a server that never runs, in a random valid syntax.
fn line(rng: &mut Prng, id: u16) -> String {
    let key = rng.pick(&["server.", "server.", " server.", ""]);
    let role = rng.pick(&["", ":participant", ":observer", ":observer", ":Observer", ":observer"]);
    let client = rng.pick(&[";127.0.0.1:client", ";127.0.0.1:client", ";0.0.0.0:client"]);
    format!("{key}{id}=127.0.0.1:quorum{id}:election{id}{role}{client}{id}")
}

/// Returns a random non-incremental reconfig in which `voters` remain voters.
fn replace_members(rng: &mut Prng, voters: [u16; 2], free: u16) -> ReconfigRequest {
    let mut lines: Vec<String> =
        voters.iter().map(|id| format!("server.{}", member(*id, ""))).collect();
    if rng.below(4) > 0 {
        let role = rng.pick(&["", "", "", ":observer"]);
        lines.push(format!("server.{}", member(free, role)));
    }
    for id in 4..IDS_END {
        if rng.below(4) == 0 {
            let role = rng.pick(&[":observer", ":observer", ":participant"]);
            let client = rng.pick(&["", ";127.0.0.1:client0", ";0.0.0.0:client0"]);
            let client = client.replace("client0", &format!("client{id}"));
            lines.push(format!("server.{id} = 127.0.0.1:quorum{id}:election{id}{role}{client}"));
        }
    }
    if rng.below(4) == 0 {
        lines.push("version=77".into());
    }
    let new_members = Some(lines.join(rng.pick(&[",", "\n", ",\n"])));
    ReconfigRequest { new_members, from_config: -1, ..ReconfigRequest::default() }
}
