//! The client workload of a random schedule, and the check that no acknowledged write is lost.

use std::sync::Arc;

use bytes::Bytes;
use zablab_core::client::parse_acl;
use zablab_core::prng::Prng;
use zablab_core::sorted::SortedSet;
use zablab_core::txn::{Acl, Id};
use zablab_core::types::{Path, ServerId};
use zablab_core::wire::client::{
    AuthRequest, CheckVersionRequest, CreateMode, CreateRequest, DeleteRequest, MultiOp, OpCode,
    Request, Response, SetDataRequest,
};

use super::coverage::Kind;
use super::random::one_in;
use super::{Failure, FuzzParams, targets};
use crate::script::syntax::ast::Reconfig;
use crate::simulation::client::{Call, Client};
use crate::simulation::fault::Fault;
use crate::simulation::ids::ClientId;
use crate::simulation::op::ClientOp;
use crate::simulation::step::Step;
use crate::simulation::world::World;

/// Znodes with this prefix are created once and never deleted.
const PERMANENT_PREFIX: &str = "/kept-";
/// The number of znodes that all clients modify.
const SHARED_ZNODES: u64 = 3;

/// A znode that only authenticated clients may use. Its ACL shows lost credentials to K12.
const PRIVATE_PATH: &str = "/private";
/// A request of an authenticated client is for [`PRIVATE_PATH`] with probability 1/N.
const PRIVATE_ONE_IN: u64 = 5;

/// If reconfiguration is enabled, a request is a reconfig with probability 1/N.
const RECONFIG_ONE_IN: u64 = 12;

/// During a burst, a step is a request with probability 1/N.
const BURST_ONE_IN: u64 = 3;
/// The number of unanswered requests at which a client pauses its burst.
const BURST_PENDING_MAX: usize = 24;

/// Generates a client's next request from its earlier calls and a number that is unique in the run.
pub(crate) type RequestSource = fn(&mut Prng, &[Call], u64) -> Request;

/// The client workload of one run.
#[derive(Clone, Debug)]
pub(super) struct Workload {
    clients: u32,
    servers: Vec<ServerId>,
    /// A step is a client operation with probability 1/N.
    operation_one_in: u64,
    /// An operation connects, disconnects or closes the session with probability 1/N.
    session_one_in: u64,
    /// The session timeout that the clients request.
    pub(super) timeout_ticks: u32,
    /// Whether clients may exit without closing their sessions.
    may_kill_clients: bool,
    /// The clients that know only one server in each session.
    single_server_clients: SortedSet<ClientId>,
    /// The clients that authenticate in each session, and use [`PRIVATE_PATH`].
    authenticating_clients: SortedSet<ClientId>,
    next_name: u64,
    /// Replaces the usual requests, except for reconfigurations and the final writes.
    requests: Option<RequestSource>,
}

impl Workload {
    pub(super) fn generate(prng: &mut Prng, plan: &FuzzParams) -> Workload {
        Workload {
            clients: 1 + prng.below(4) as u32,
            servers: (1..=i64::from(plan.servers)).map(ServerId).collect(),
            may_kill_clients: plan.faults.contains(Kind::CrashClient),
            operation_one_in: [4, 10, 30, 100][prng.below(4) as usize],
            session_one_in: [10, 40, 200][prng.below(3) as usize],
            timeout_ticks: 2 + prng.below(6) as u32,
            single_server_clients: SortedSet::new(),
            authenticating_clients: SortedSet::new(),
            next_name: 0,
            requests: None,
        }
    }

    /// Directs all clients to a standalone server, whose id is 0.
    pub(super) fn use_standalone_server(&mut self) {
        self.servers = vec![ServerId(0)];
    }

    pub(super) fn replace_requests(&mut self, requests: RequestSource) {
        self.requests = Some(requests);
    }

    /// Iterates over the clients that run during the fault phase.
    pub(super) fn regular_clients(&self) -> impl Iterator<Item = ClientId> + use<> {
        (1..=self.clients).map(ClientId)
    }

    /// Makes a client reconnect to the same server for as long as its session lasts.
    pub(super) fn limit_to_one_server(&mut self, client: ClientId) {
        self.single_server_clients.insert(client);
    }

    /// Makes a client authenticate in each session.
    pub(super) fn use_credentials(&mut self, client: ClientId) {
        self.authenticating_clients.insert(client);
    }

    /// Returns the client names: the regular clients, followed by one client per server for the
    /// final writes after healing.
    pub(super) fn names(&self) -> Vec<String> {
        let count = self.clients + self.servers.len() as u32;
        (1..=count).map(|number| format!("c{number}")).collect()
    }

    /// Returns the clients that perform the final writes, each with its server.
    fn final_writers(&self, world: &World) -> impl Iterator<Item = (ClientId, ServerId)> {
        let is_there = |sid: ServerId| targets::members(world).any(|(member, _)| member == sid);
        let all = (self.clients + 1..).map(ClientId).zip(self.servers.iter().copied());
        all.filter(move |(_, sid)| is_there(*sid))
    }

    /// Returns the steps that connect every regular client.
    pub(super) fn connect_all(&self, prng: &mut Prng, world: &World) -> Vec<Step> {
        self.regular_clients().map(|client| self.connect(prng, world, client)).collect()
    }

    /// Randomly returns the next client operation, or `None` if this step has none.
    pub(super) fn next_operation(&mut self, prng: &mut Prng, world: &World) -> Option<Step> {
        if !one_in(prng, self.operation_one_in) {
            return None;
        }

        let client = ClientId(1 + prng.below(u64::from(self.clients)) as u32);
        let needs_session = world.client(client).is_none_or(|client| client.needs_session());
        if needs_session {
            return Some(self.connect(prng, world, client));
        }

        if !one_in(prng, self.session_one_in) {
            return Some(self.next_request(prng, world, client));
        }
        match prng.below(4) {
            0 if self.may_kill_clients => Some(Step::from(Fault::CrashClient { client })),
            1 => Some(disconnect(client)),
            2 => Some(Step::Act { client, op: Arc::new(ClientOp::Close) }),
            _ => Some(self.connect(prng, world, client)),
        }
    }

    /// Returns a random request of this client.
    pub(super) fn next_request(
        &mut self,
        prng: &mut Prng,
        world: &World,
        client: ClientId,
    ) -> Step {
        Step::Act { client, op: Arc::new(ClientOp::Request(self.request(prng, world, client))) }
    }

    /// Randomly returns a write, at a rate that fills batches of several sectors.
    pub(super) fn next_write(&mut self, prng: &mut Prng, world: &World) -> Option<Step> {
        self.next_in_burst(prng, world, |load, _| load.create_permanent_znode())
    }

    /// Returns this client's write to the root, unless the requests are replaced.
    pub(super) fn next_root_write(&self, client: ClientId) -> Option<Step> {
        if self.requests.is_some() {
            return None;
        }
        let request = Request::SetData(SetDataRequest { path: path("/"), data: None, version: -1 });
        Some(Step::Act { client, op: Arc::new(ClientOp::Request(request)) })
    }

    /// Randomly returns a read, at the same rate.
    pub(super) fn next_read(&mut self, prng: &mut Prng, world: &World) -> Option<Step> {
        self.next_in_burst(prng, world, |_, _| Request::Exists { path: path("/"), watch: false })
    }

    /// Randomly returns a write of the first client or a sync of another, at the same rate.
    pub(super) fn next_write_or_sync(&mut self, prng: &mut Prng, world: &World) -> Option<Step> {
        self.next_in_burst(prng, world, |load, client| match client {
            ClientId(1) => load.create_permanent_znode(),
            _ => Request::Sync { path: path("/") },
        })
    }

    fn next_in_burst(
        &mut self,
        prng: &mut Prng,
        world: &World,
        request: fn(&mut Workload, ClientId) -> Request,
    ) -> Option<Step> {
        if !one_in(prng, BURST_ONE_IN) {
            return None;
        }

        let client = ClientId(1 + prng.below(u64::from(self.clients)) as u32);
        if world.client(client).is_none_or(|client| client.needs_session() || client.away) {
            return Some(self.connect(prng, world, client));
        }
        if world.client(client).is_some_and(|client| client.pending() >= BURST_PENDING_MAX) {
            return None;
        }

        if self.requests.is_some() {
            return Some(self.next_request(prng, world, client));
        }
        Some(Step::Act { client, op: Arc::new(ClientOp::Request(request(self, client))) })
    }

    /// Returns the next steps of the idle final-write clients. Each client writes through its own
    /// server and retries until one write succeeds.
    pub(super) fn final_writes(&mut self, world: &World) -> Vec<Step> {
        let mut steps = Vec::new();
        let clients: Vec<(ClientId, ServerId)> = self.final_writers(world).collect();
        for (id, sid) in clients {
            let client = world.client(id);
            if client.is_none_or(Client::needs_session) {
                let timeout_ms = self.timeout_ms(world);
                let op = ClientOp::Connect { servers: vec![sid], timeout_ms, read_only: false };
                steps.push(Step::Act { client: id, op: Arc::new(op) });
            }
            if client.is_none_or(|client| client.pending() == 0 && !has_written(client)) {
                let op = ClientOp::Request(self.create_permanent_znode());
                steps.push(Step::Act { client: id, op: Arc::new(op) });
            }
        }
        steps
    }

    /// Returns true if a final write has succeeded through every server.
    pub(super) fn final_writes_done(&self, world: &World) -> bool {
        self.final_writers(world).all(|(id, _)| world.client(id).is_some_and(has_written))
    }

    fn timeout_ms(&self, world: &World) -> u32 {
        world.config().timing.tick_time_ms * self.timeout_ticks
    }

    fn connect(&self, prng: &mut Prng, world: &World, client: ClientId) -> Step {
        let mut servers = self.servers.clone();
        let turn = prng.below(servers.len() as u64) as usize;
        servers.rotate_left(turn);
        if self.single_server_clients.contains(&client) {
            servers.truncate(1);
        }
        let timeout_ms = self.timeout_ms(world);
        let read_only = world.config().timing.sessions.read_only_mode && one_in(prng, 2);
        let op = ClientOp::Connect { servers, timeout_ms, read_only };
        Step::Act { client, op: Arc::new(op) }
    }

    fn request(&mut self, prng: &mut Prng, world: &World, client: ClientId) -> Request {
        if world.config().timing.reconfig && one_in(prng, RECONFIG_ONE_IN) {
            return self.reconfig(prng);
        }
        if let Some(next) = self.requests {
            return next(prng, world.client(client).map_or(&[], Client::history), self.name());
        }
        if self.authenticating_clients.contains(&client)
            && !world.config().timing.skip_acl
            && one_in(prng, PRIVATE_ONE_IN)
            && let Some(client) = world.client(client)
        {
            return private_request(prng, client);
        }

        let shared = path(&format!("/shared-{}", prng.below(SHARED_ZNODES)));
        let watch = one_in(prng, 2);
        let version = if one_in(prng, 3) { prng.below(5) as i32 } else { -1 };
        let value = Bytes::from(prng.below(1000).to_string());
        match prng.below(13) {
            0..=2 => self.create_permanent_znode(),
            3 => create(shared, value, CreateMode::Persistent),
            4 => {
                let name = self.name();
                create(path(&format!("/e-{name}")), value, CreateMode::Ephemeral)
            }
            5 => {
                let name = ["/seq-", "/lock-"][prng.below(2) as usize];
                create(path(name), value, CreateMode::PersistentSequential)
            }
            6 => Request::SetData(SetDataRequest { path: shared, data: Some(value), version }),
            7 => Request::Delete(DeleteRequest { path: shared, version }),
            8 => Request::Multi(vec![
                MultiOp::Check(CheckVersionRequest { path: shared.clone(), version }),
                MultiOp::SetData(SetDataRequest { path: shared, data: Some(value), version: -1 }),
            ]),
            9 => Request::GetData { path: shared, watch },
            10 => Request::Exists { path: shared, watch },
            11 => Request::GetChildren2 { path: path("/"), watch },
            _ => Request::Sync { path: shared },
        }
    }

    /// Generates a reconfig that adds a voter or observer, removes a server, or replaces the
    /// membership with all servers but one.
    fn reconfig(&self, prng: &mut Prng) -> Request {
        let one = self.servers[prng.below(self.servers.len() as u64) as usize];
        let others = || self.servers.iter().copied().filter(|sid| *sid != one).collect();
        let mut reconfig = Reconfig::default();
        match prng.below(6) {
            0 | 1 => reconfig.joining = vec![one],
            2 => reconfig.observing = vec![one],
            3 | 4 => reconfig.leaving = vec![one],
            _ => reconfig = Reconfig { anew: true, joining: others(), ..reconfig },
        }
        reconfig.request()
    }

    pub(super) fn create_permanent_znode(&mut self) -> Request {
        let name = self.name();
        create(
            path(&format!("{PERMANENT_PREFIX}{name}")),
            Bytes::from_static(b"kept"),
            CreateMode::Persistent,
        )
    }

    fn name(&mut self) -> u64 {
        self.next_name += 1;
        self.next_name
    }
}

pub(super) fn disconnect(client: ClientId) -> Step {
    Step::Act { client, op: Arc::new(ClientOp::Disconnect) }
}

/// Returns a request for [`PRIVATE_PATH`], or the credentials if the session has not sent them.
fn private_request(prng: &mut Prng, client: &Client) -> Request {
    if !client.calls_of_session().any(|call| matches!(call.request, Request::Auth(_))) {
        let auth = Some(Bytes::from_static(b"user:secret"));
        return Request::Auth(AuthRequest { scheme: "digest".into(), auth });
    }

    let path = path(PRIVATE_PATH);
    let data = Some(Bytes::from(prng.below(1000).to_string()));
    let is_creation = |call: &Call| call.request.op() == OpCode::Create;
    if !client.history().iter().any(|call| is_creation(call) && call.request.path() == Some(&path))
    {
        let acl = parse_acl("auth::cdrwa").expect("the ACL is valid");
        let flags = CreateMode::Persistent.to_wire();
        Request::Create(CreateRequest { path, data, acl, flags })
    } else if one_in(prng, 2) {
        Request::SetData(SetDataRequest { path, data, version: -1 })
    } else {
        Request::GetData { path, watch: false }
    }
}

fn has_written(client: &Client) -> bool {
    client.history().iter().any(|call| created_path(call).is_some())
}

/// Checks that every acknowledged create of a never-deleted znode is visible on every server.
/// Creates that a server outside the ensemble acknowledged are exempt, and so are those that K7
/// exempts.
///
/// # Errors
/// Returns the first missing znode.
pub(super) fn check_no_lost_writes(world: &World) -> Result<(), Failure> {
    let calls = world.clients().flat_map(|(_, client)| client.history());
    let calls = calls.filter(|call| !world.checker().is_foreign_call(call.id));
    let calls = calls.filter(|call| !world.checker().is_misanswered(call.id));
    let made: SortedSet<&Path> = calls.filter_map(created_path).collect();
    for path in made.into_iter().filter(|path| path.starts_with(PERMANENT_PREFIX)) {
        for (server, node) in targets::members(world) {
            let tree = node.process().map(|process| &process.database().tree);
            if tree.and_then(|tree| tree.get(path)).is_none() {
                return Err(Failure::Lost { server, path: path.to_string() });
            }
        }
    }
    Ok(())
}

/// Returns the path that a successful create call created.
fn created_path(call: &Call) -> Option<&Path> {
    match &call.returned.as_ref()?.1.result {
        Ok(Response::Create { path } | Response::Create2 { path, .. }) => Some(path),
        _ => None,
    }
}

pub(super) fn create(path: Path, data: Bytes, mode: CreateMode) -> Request {
    let anyone = Id { scheme: "world".into(), id: "anyone".into() };
    let acl = vec![Acl { perms: 31, id: anyone }];
    Request::Create(CreateRequest { path, data: Some(data), acl, flags: mode.to_wire() })
}

fn path(text: &str) -> Path {
    Path::from(text)
}
