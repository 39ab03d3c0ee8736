//! Evaluates predicates against the current state of a run.
//!
//! The parser has already checked the types. The runner decides when to evaluate.

use std::cmp::Ordering;

use zablab_core::client::{SessionState, acl_text};
use zablab_core::paxos::{PaxosView, Proposal, ReadStatus};
use zablab_core::process::Process;
use zablab_core::sorted::{SortedMap, sort};
use zablab_core::trace::{Phase, Role};
use zablab_core::tree::Database;
use zablab_core::types::{Epoch, ServerId, SessionId, Zxid};
use zablab_core::view::ServerView;
use zablab_core::wire::client::Response;

use super::events::{FlatEvent, result_name};
use super::initial_state::resolve_servers;
use super::value::{Value, zxid_literal};
use crate::script::syntax::ast::{
    Call, Comparison, Pattern, Predicate, ServerArg, ServerSelector, Term,
};
use crate::script::vocabulary::{ClientFn, NodeFn, PaxosFn, ServerFn};
use crate::simulation::client::{Client, Outcome};
use crate::simulation::ids::{ClientId, Host};
use crate::simulation::world::World;

/// The state that predicates are evaluated against.
#[derive(Clone, Copy)]
pub(crate) struct EvalContext<'a> {
    /// The current world.
    pub world: &'a World,
    /// All events so far.
    pub rows: &'a [FlatEvent],
    /// The number of events that preceded each mark.
    pub marks: &'a SortedMap<String, usize>,
    /// The client ids by name.
    pub clients: &'a SortedMap<String, ClientId>,
}

impl EvalContext<'_> {
    /// Returns true if the predicate holds.
    pub(crate) fn holds(&self, predicate: &Predicate) -> bool {
        Evaluator::new(self).holds(predicate)
    }

    /// Evaluates a term.
    pub(crate) fn value(&self, term: &Term) -> Value {
        Evaluator::new(self).value(term)
    }

    /// Lists the value of each function call in a predicate, for failure messages.
    pub(crate) fn explain(&self, predicate: &Predicate) -> Vec<String> {
        let mut lines = Vec::new();
        Evaluator::new(self).explain(predicate, &mut lines);
        lines
    }

    /// Counts the events that match a pattern, starting at its `since` mark.
    pub(crate) fn count(&self, pattern: &Pattern) -> usize {
        Evaluator::new(self).count(pattern)
    }
}

/// An evaluation context plus the variables bound by `all` and `any`, innermost last.
struct Evaluator<'a> {
    context: &'a EvalContext<'a>,
    variables: Vec<(String, ServerId)>,
}

impl<'a> Evaluator<'a> {
    fn new(context: &'a EvalContext<'a>) -> Evaluator<'a> {
        Evaluator { context, variables: Vec::new() }
    }

    fn holds(&mut self, predicate: &Predicate) -> bool {
        match predicate {
            Predicate::Or(parts) => parts.iter().any(|part| self.holds(part)),
            Predicate::And(parts) => parts.iter().all(|part| self.holds(part)),
            Predicate::Not(inner) => !self.holds(inner),
            Predicate::Each { all, variable, set, body } => {
                let servers = resolve_server_set(self.context.world, set);
                let mut each = |sid| {
                    self.variables.push((variable.clone(), sid));
                    let holds = self.holds(body);
                    self.variables.pop();
                    holds
                };
                if *all {
                    servers.into_iter().all(&mut each)
                } else {
                    servers.into_iter().any(&mut each)
                }
            }
            Predicate::Truth(call) => self.call(call) == Value::Bool(true),
            Predicate::Compare(left, comparison, right) => self.compare(left, *comparison, right),
        }
    }

    fn compare(&self, left: &Term, comparison: Comparison, right: &Term) -> bool {
        match comparison {
            Comparison::Equal => self.equal(left, right),
            Comparison::NotEqual => !self.equal(left, right),
            Comparison::Less => self.order(left, right).is_some_and(Ordering::is_lt),
            Comparison::LessEqual => self.order(left, right).is_some_and(Ordering::is_le),
            Comparison::Greater => self.order(left, right).is_some_and(Ordering::is_gt),
            Comparison::GreaterEqual => self.order(left, right).is_some_and(Ordering::is_ge),
        }
    }

    fn equal(&self, left: &Term, right: &Term) -> bool {
        if is_literal(left) {
            self.value(right).matches_literal(left)
        } else if is_literal(right) {
            self.value(left).matches_literal(right)
        } else {
            self.value(left) == self.value(right)
        }
    }

    /// Orders two integers or two zxids. Any other pair, such as one with `none`, has no order.
    fn order(&self, left: &Term, right: &Term) -> Option<Ordering> {
        match (self.value(left), self.value(right)) {
            (Value::Int(left), Value::Int(right)) => Some(left.cmp(&right)),
            (Value::Zxid(left), Value::Zxid(right)) => Some(left.cmp(&right)),
            _ => None,
        }
    }

    fn value(&self, term: &Term) -> Value {
        match term {
            Term::None => Value::None,
            Term::Int(n) => Value::Int(*n),
            Term::Str(text) => Value::Str(text.clone()),
            Term::Word(word) => Value::Word(word.clone()),
            Term::Pair(..) => zxid_literal(term).map_or(Value::None, Value::Zxid),
            Term::Vote(leader, epoch, counter) => {
                Value::Vote { leader: *leader, zxid: Zxid::new(Epoch(*epoch), *counter) }
            }
            // Proposal literals are compared by `Value::matches_literal` and cannot be evaluated.
            Term::Proposal(..) => Value::None,
            Term::Variable(name) => {
                self.variable(name).map_or(Value::None, |sid| Value::Int(i128::from(sid.0)))
            }
            Term::Call(call) => self.call(call),
        }
    }

    fn variable(&self, name: &str) -> Option<ServerId> {
        let bound = self.variables.iter().rev().find(|(variable, _)| variable == name);
        bound.map(|(_, sid)| *sid)
    }

    fn call(&self, call: &Call) -> Value {
        match call {
            Call::Server(function, server) => self.eval_server_fn(*function, self.server(server)),
            Call::Node(function, server, path) => {
                self.eval_znode_fn(*function, self.server(server), path)
            }
            Call::Client(function, client) => self.eval_client_fn(*function, client),
            Call::TreesEqual(servers) => Value::Bool(self.trees_equal(servers)),
            Call::Blocked(from, to) => {
                let [from, to] = [from, to].map(|server| Host::Server(self.server(server)));
                Value::Bool(self.context.world.net().is_link_blocked(from, to))
            }
            Call::Count(pattern) => Value::Int(self.count(pattern) as i128),
            Call::Time => Value::Int(i128::from(self.context.world.now().as_ms())),
            Call::Paxos(function, process) => {
                let view = self.context.world.paxos(self.server(process));
                view.map_or(Value::None, |view| eval_paxos_fn(*function, view))
            }
            Call::Chosen => paxos_value(self.context.world.checker().chosen()),
            Call::Broken(id) => {
                let mut violations = self.context.world.violations().iter();
                Value::Bool(violations.any(|violation| violation.invariant.id() == id))
            }
            Call::Steps => Value::Int(i128::from(self.context.world.steps())),
        }
    }

    fn server(&self, server: &ServerArg) -> ServerId {
        match server {
            ServerArg::Sid(sid) => *sid,
            // The parser rejects unbound variables.
            ServerArg::Variable(name) => self.variable(name).unwrap_or_default(),
        }
    }

    fn eval_server_fn(&self, function: ServerFn, sid: ServerId) -> Value {
        if function == ServerFn::Config {
            let process = self.context.world.node(sid).and_then(|node| node.process());
            let ensemble = process.and_then(|process| process.membership().ensemble.as_ref());
            return ensemble.map_or(Value::None, |ensemble| Value::Zxid(Zxid(ensemble.version)));
        }

        match (function, self.context.world.view(sid)) {
            (_, Some(view)) => eval_view_fn(function, &view),
            (ServerFn::Up | ServerFn::Leads | ServerFn::Serving | ServerFn::ReadOnly, None) => {
                Value::Bool(false)
            }
            (ServerFn::Role, None) => Value::Word("DOWN".to_owned()),
            (_, None) => Value::None,
        }
    }

    fn database(&self, sid: ServerId) -> Option<&Database> {
        Some(self.context.world.node(sid)?.process()?.database())
    }

    fn eval_znode_fn(&self, function: NodeFn, sid: ServerId, path: &str) -> Value {
        let node = self.database(sid).and_then(|database| database.tree.get(path));
        let Some(node) = node else {
            return if function == NodeFn::Exists { Value::Bool(false) } else { Value::None };
        };

        match function {
            NodeFn::Exists => Value::Bool(true),
            NodeFn::Data => node.data.as_deref().map_or(Value::None, text_of),
            NodeFn::Version => Value::Int(i128::from(node.version)),
            NodeFn::Children => Value::Int(i128::from(node.children)),
            NodeFn::Czxid => Value::Zxid(node.czxid),
            NodeFn::Mzxid => Value::Zxid(node.mzxid),
            NodeFn::Pzxid => Value::Zxid(node.pzxid),
            NodeFn::Ctime => Value::Int(i128::from(node.ctime.0)),
            NodeFn::Mtime => Value::Int(i128::from(node.mtime.0)),
            NodeFn::Cversion => Value::Int(i128::from(node.stat().cversion)),
            NodeFn::Aversion => Value::Int(i128::from(node.aversion)),
            NodeFn::EphemeralOwner => {
                Value::Int(i128::from(node.stat().ephemeral_owner.0.cast_unsigned()))
            }
            NodeFn::DataLength => Value::Int(i128::from(node.stat().data_length)),
        }
    }

    fn eval_client_fn(&self, function: ClientFn, name: &str) -> Value {
        let client = self.context.clients.get(name).and_then(|id| self.context.world.client(*id));
        let Some(client) = client else {
            return match function {
                ClientFn::State => Value::Word("DISCONNECTED".to_owned()),
                ClientFn::Pending | ClientFn::Oks => Value::Int(0),
                ClientFn::Result
                | ClientFn::Value
                | ClientFn::ResultZxid
                | ClientFn::Created
                | ClientFn::Names
                | ClientFn::Output
                | ClientFn::Timeout => Value::None,
            };
        };

        eval_known_client_fn(function, client)
    }

    fn trees_equal(&self, servers: &[ServerArg]) -> bool {
        let mut states = servers.iter().map(|server| self.database(self.server(server)));
        let Some(Some(first)) = states.next() else { return false };
        states.all(|state| {
            state.is_some_and(|s| s.tree == first.tree && s.sessions == first.sessions)
        })
    }

    fn count(&self, pattern: &Pattern) -> usize {
        let since = pattern.since.as_ref().and_then(|mark| self.context.marks.get(mark));
        let rows = self.context.rows.get(since.copied().unwrap_or(0)..).unwrap_or(&[]);

        let bound = |term: &Term| match term {
            Term::Variable(_) => Some(self.value(term)),
            _ => None,
        };
        rows.iter().filter(|row| row.matches(pattern, &bound)).count()
    }

    fn explain(&mut self, predicate: &Predicate, lines: &mut Vec<String>) {
        match predicate {
            Predicate::Or(parts) | Predicate::And(parts) => {
                for part in parts.iter() {
                    self.explain(part, lines);
                }
            }
            Predicate::Not(inner) => self.explain(inner, lines),
            Predicate::Each { variable, set, body, .. } => {
                for sid in resolve_server_set(self.context.world, set) {
                    lines.push(format!("{variable} = {sid}:"));
                    self.variables.push((variable.clone(), sid));
                    self.explain(body, lines);
                    self.variables.pop();
                }
            }
            Predicate::Truth(call) => lines.push(format!("{call} is {}", self.call(call))),
            Predicate::Compare(left, _, right) => {
                for term in [left, right] {
                    if let Term::Call(call) = term {
                        lines.push(format!("{call} is {}", self.call(call)));
                    }
                }
            }
        }
    }
}

/// Resolves a server set to ids, evaluating `up` in the current state.
pub(super) fn resolve_server_set(world: &World, set: &ServerSelector) -> Vec<ServerId> {
    let mut servers = resolve_servers(set, &world.config().servers);
    if *set == ServerSelector::Up {
        servers.retain(|sid| world.node(*sid).is_some_and(|node| node.is_up()));
    }
    servers
}

fn eval_view_fn(function: ServerFn, view: &ServerView) -> Value {
    let count = |n: u64| Value::Int(i128::from(n));
    match function {
        ServerFn::Up => Value::Bool(true),
        // The configuration is not part of the view, so the caller evaluates it.
        ServerFn::Config => Value::None,
        ServerFn::Leads => {
            Value::Bool(view.role == Role::Leading && view.phase == Phase::Broadcast)
        }
        ServerFn::Serving => Value::Bool(view.serving),
        ServerFn::ReadOnly => Value::Bool(view.read_only),
        ServerFn::Role => Value::Word(format!("{:?}", view.role).to_ascii_uppercase()),
        ServerFn::Phase => Value::Word(format!("{:?}", view.phase).to_ascii_uppercase()),
        ServerFn::Leader => view.leader.map_or(Value::None, |sid| Value::Int(i128::from(sid.0))),
        ServerFn::Epoch if view.phase != Phase::Broadcast => Value::None,
        ServerFn::Epoch | ServerFn::CurrentEpoch => Value::Int(i128::from(view.epochs.current.0)),
        ServerFn::AcceptedEpoch => Value::Int(i128::from(view.epochs.accepted.0)),
        ServerFn::Round => count(view.round.0),
        ServerFn::Vote => view.vote.map_or(Value::None, |vote| Value::Vote {
            leader: i128::from(vote.leader.0),
            zxid: vote.zxid,
        }),
        ServerFn::LastLogged => Value::Zxid(view.last_logged),
        ServerFn::LastDurable => Value::Zxid(view.last_durable),
        ServerFn::Applied => Value::Zxid(view.last_applied),
        ServerFn::LastProcessed => Value::Zxid(view.last_processed),
        ServerFn::MinCommitted => Value::Zxid(view.min_committed_log),
        ServerFn::MaxCommitted => Value::Zxid(view.max_committed_log),
        ServerFn::Outstanding => count(view.outstanding.len() as u64),
        ServerFn::Nodes => count(view.node_count),
        ServerFn::Sessions => count(view.sessions.len() as u64),
        ServerFn::Watches => count(view.watch_count),
        ServerFn::Ephemerals => count(view.ephemeral_count),
    }
}

fn eval_known_client_fn(function: ClientFn, client: &Client) -> Value {
    // The outcomes of the calls that have returned, latest first.
    let returned = client.history().iter().rev().filter_map(|call| call.returned.as_ref());
    let mut outcomes = returned.map(|(_, outcome)| outcome);

    match function {
        ClientFn::State => Value::Word(state_name(client.state()).to_owned()),
        ClientFn::Result => outcomes.next().map_or(Value::None, |last| result_name(last.code())),
        ClientFn::Value => outcomes.find_map(data_of).unwrap_or(Value::None),
        ClientFn::Pending => {
            // A command that awaits a reply counts once.
            let commands = client.console().unfinished();
            let awaited = usize::from(client.console().awaited_call().is_some());
            Value::Int((client.pending() + commands - awaited) as i128)
        }
        ClientFn::Output => client.console().last_output().map_or(Value::None, Value::Str),
        ClientFn::Oks => Value::Int(outcomes.filter(|outcome| outcome.code() == 0).count() as i128),
        ClientFn::ResultZxid => {
            outcomes.find_map(|outcome| outcome.zxid).map_or(Value::None, Value::Zxid)
        }
        ClientFn::Created => outcomes.find_map(created_path).unwrap_or(Value::None),
        ClientFn::Names => outcomes.find_map(child_names).unwrap_or(Value::None),
        ClientFn::Timeout => match client.session().map(Process::view) {
            Some(view) if view.session != SessionId(0) => Value::Int(i128::from(view.timeout_ms)),
            Some(_) | None => Value::None,
        },
    }
}

fn eval_paxos_fn(function: PaxosFn, view: PaxosView) -> Value {
    let proposal = |proposal: Option<Proposal>| proposal.map_or(Value::None, Value::Proposal);
    match function {
        PaxosFn::Promised => view.promised.map_or(Value::None, Value::Ballot),
        PaxosFn::Accepted => proposal(view.accepted),
        PaxosFn::Proposal => proposal(view.proposal),
        PaxosFn::Stage => Value::Word(format!("{:?}", view.stage).to_ascii_uppercase()),
        PaxosFn::Learned => paxos_value(view.learned.as_ref()),
        PaxosFn::Read => match view.reading {
            ReadStatus::Found(found) => paxos_value(Some(&found.value)),
            ReadStatus::Idle | ReadStatus::Asking | ReadStatus::Failed => Value::None,
        },
        PaxosFn::Reading => {
            let word = match view.reading {
                ReadStatus::Idle => "IDLE",
                ReadStatus::Asking => "ASKING",
                ReadStatus::Found(_) => "FOUND",
                ReadStatus::Failed => "FAILED",
            };
            Value::Word(word.to_owned())
        }
    }
}

fn paxos_value(value: Option<&zablab_core::paxos::Value>) -> Value {
    value.map_or(Value::None, |value| Value::Str(value.to_string()))
}

fn is_literal(term: &Term) -> bool {
    !matches!(term, Term::Call(_) | Term::Variable(_))
}

fn text_of(data: &[u8]) -> Value {
    Value::Str(String::from_utf8_lossy(data).into_owned())
}

fn data_of(outcome: &Outcome) -> Option<Value> {
    match &outcome.result {
        Ok(Response::Data { data, .. }) => Some(data.as_deref().map_or(Value::None, text_of)),
        Ok(Response::Acl { acl, .. }) => Some(Value::Str(acl_text(acl))),
        _ => None,
    }
}

fn created_path(outcome: &Outcome) -> Option<Value> {
    match &outcome.result {
        Ok(Response::Create { path } | Response::Create2 { path, .. }) => {
            Some(Value::Str(path.to_string()))
        }
        _ => None,
    }
}

fn child_names(outcome: &Outcome) -> Option<Value> {
    match &outcome.result {
        Ok(Response::Children(names) | Response::Children2 { children: names, .. }) => {
            let mut names = names.clone();
            sort(&mut names);
            Some(Value::Str(names.join(" ")))
        }
        _ => None,
    }
}

pub(crate) fn state_name(state: Option<SessionState>) -> &'static str {
    match state {
        None | Some(SessionState::Connecting) => "DISCONNECTED",
        Some(SessionState::Connected { .. }) => "CONNECTED",
        Some(SessionState::ConnectedReadOnly { .. }) => "CONNECTED_READ_ONLY",
        Some(SessionState::Expired) => "EXPIRED",
        Some(SessionState::Closed) => "CLOSED",
        Some(SessionState::AuthFailed) => "AUTHFAILED",
    }
}
