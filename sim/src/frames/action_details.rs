//! Describes an action or a step as data, so that the page never takes a script line apart.

use serde::Serialize;
use zablab_core::paxos::PaxosCommand;
use zablab_core::types::ServerId;
use zablab_core::zkcli;

use super::message_id::MessageId;
use crate::script::syntax::actions::traits::{ActionCategory, ActionTraits};
use crate::script::syntax::actions::{Action, ActionEffect, ClientNames, client_name};
use crate::script::syntax::ast::{ClientAction, Direction, HostName, ServerSelector};
use crate::simulation::fault::Fault;
use crate::simulation::ids::{HalfConnectionId, Host};
use crate::simulation::step::Step;

/// An action or a step as data.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ActionDetails {
    /// The first word, or the operation of a client or a Paxos process. Empty for a step that
    /// scripts cannot express.
    #[cfg_attr(feature = "ts", ts(type = "string"))]
    pub(crate) keyword: &'static str,
    pub(crate) category: ActionCategory,
    /// Whether a sweep can try it at other moments.
    pub(crate) is_movable: bool,
    pub(crate) target: Target,
    /// The arguments of a fault that follow its target, in script syntax.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[cfg_attr(feature = "ts", ts(as = "Option<String>", optional))]
    pub(crate) values: String,
    /// The time after which a fault ends by itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub(crate) duration_us: Option<u64>,
}

/// What an action applies to.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "ActionTarget"))]
#[serde(tag = "is", rename_all = "lowercase")]
pub(crate) enum Target {
    /// The whole run.
    Run,
    Hosts {
        hosts: Vec<NamedHosts>,
    },
    /// One port of some servers.
    Port {
        hosts: Vec<NamedHosts>,
        #[cfg_attr(feature = "ts", ts(type = "\"quorum\" | \"election\""))]
        port: &'static str,
    },
    /// The traffic from `hosts` to `others`.
    Direction {
        hosts: Vec<NamedHosts>,
        others: Vec<NamedHosts>,
    },
    /// The traffic between two groups, in both directions.
    Sides {
        hosts: Vec<NamedHosts>,
        others: Vec<NamedHosts>,
    },
    /// The client or Paxos process that performs an operation.
    Caller {
        host: NamedHosts,
        /// The name of the zkCli command, if the operation is `cli`.
        command: Option<String>,
        /// The znode's path, or the proposed value.
        operand: Option<String>,
    },
    Message {
        id: MessageId,
    },
    /// One direction of a connection.
    Lane {
        #[cfg_attr(feature = "ts", ts(type = "string"))]
        id: HalfConnectionId,
    },
    Connection {
        id: String,
    },
}

/// One or more hosts, as an action names them.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(tag = "is", rename_all = "lowercase")]
pub(crate) enum NamedHosts {
    Server {
        sid: ServerId,
    },
    Range {
        first: ServerId,
        last: ServerId,
    },
    /// The steps of a recording name a client by its host id, such as `c2`.
    Client {
        name: String,
    },
    Site {
        name: String,
    },
    /// `all`, `voters` or `observers`.
    Group {
        name: String,
    },
}

impl ActionDetails {
    pub(crate) fn of_action(action: &Action) -> ActionDetails {
        if let Action::For(action, duration) = action {
            let duration_us = Some(duration.0);
            return ActionDetails { duration_us, ..ActionDetails::of_action(action) };
        }
        let details = ActionDetails::new(action.keyword(), action.traits(), target_of(action));
        ActionDetails { values: action.values(), ..details }
    }

    pub(crate) fn of_step(step: &Step, names: &ClientNames) -> ActionDetails {
        if let Some(action) = Action::from_step(step, names) {
            return ActionDetails::of_action(&action);
        }

        let on_host = |host| {
            let host = match host {
                Host::Server(sid) => NamedHosts::Server { sid },
                Host::Client(id) => NamedHosts::Client { name: client_name(id, names) },
            };
            Target::Hosts { hosts: vec![host] }
        };
        let (keyword, target) = match *step {
            Step::Deliver { lane, seq } => ("deliver", message(lane, seq)),
            Step::GiveUp { lane } => ("tcp-timeout", Target::Lane { id: lane }),
            Step::Tick { host } => ("tick", on_host(host)),
            Step::CompleteIo { server } => ("complete-io", on_host(Host::Server(server))),
            Step::CompleteSnapshot { server } => {
                ("complete-snapshot", on_host(Host::Server(server)))
            }
            Step::Planned => ("planned", Target::Run),
            _ => step.fault().and_then(on_connection).unwrap_or(("", Target::Run)),
        };

        let mut details = ActionDetails::new(keyword, ActionTraits::of_step(step), target);
        if let Some(Fault::Retime { in_us, .. }) = step.fault() {
            details.values = in_us.to_string();
        }
        details
    }

    fn new(keyword: &'static str, traits: ActionTraits, target: Target) -> ActionDetails {
        let ActionTraits { category, is_movable, .. } = traits;
        let values = String::new();
        ActionDetails { keyword, category, is_movable, target, values, duration_us: None }
    }
}

/// Returns the keyword and the target of a fault that names a connection or one of its messages.
fn on_connection(fault: Fault) -> Option<(&'static str, Target)> {
    Some(match fault {
        Fault::Hold { lane, seq } => ("hold", message(lane, seq)),
        Fault::Drop { lane, seq } => ("drop", message(lane, seq)),
        Fault::Duplicate { lane, seq } => ("duplicate", message(lane, seq)),
        Fault::Retime { lane, seq, .. } => ("retime", message(lane, seq)),
        Fault::Release { lane } => ("release", Target::Lane { id: lane }),
        Fault::Reset { link } => ("reset", Target::Connection { id: link.0.to_string() }),
        _ => return None,
    })
}

fn message(lane: HalfConnectionId, seq: u64) -> Target {
    Target::Message { id: MessageId::new(lane, seq) }
}

fn target_of(action: &Action) -> Target {
    let client = |name: &str| NamedHosts::Client { name: name.to_owned() };
    match action {
        Action::Client { client: name, op } => client_call(client(name), op),
        Action::Paxos { at, ask } | Action::PaxosPhase { at, ask, .. } => paxos_call(*at, ask),
        Action::PartitionClient { client: name, servers: ServerSelector::All } => {
            Target::Hosts { hosts: vec![client(name)] }
        }
        Action::BlockPort(at, port) | Action::UnblockPort(at, port) => {
            Target::Port { hosts: servers(at), port: port.keyword() }
        }
        _ => action.effect().map_or(Target::Run, target_of_effect),
    }
}

fn target_of_effect(effect: ActionEffect<'_>) -> Target {
    match effect {
        ActionEffect::Each(at, _)
        | ActionEffect::EachNaming(at, ..)
        | ActionEffect::Isolate(at)
        | ActionEffect::TornWrite(at) => Target::Hosts { hosts: servers(at) },
        ActionEffect::Client(who, _) => Target::Hosts { hosts: host(&who.0) },

        ActionEffect::Pairs(these, those, _) => {
            Target::Sides { hosts: servers(these), others: servers(those) }
        }
        ActionEffect::ClientLinks(name, at, _) => {
            let hosts = vec![NamedHosts::Client { name: name.to_owned() }];
            Target::Sides { hosts, others: servers(at) }
        }
        ActionEffect::Reset(one, other) => Target::Sides { hosts: host(one), others: host(other) },

        ActionEffect::Way(Direction { from, to }, _)
        | ActionEffect::Messages(_, Direction { from, to }, _)
        | ActionEffect::Release(Some(Direction { from, to })) => {
            Target::Direction { hosts: host(from), others: host(to) }
        }
        ActionEffect::One(_, servers) => {
            let server = |sid| vec![NamedHosts::Server { sid }];
            match servers[..] {
                [sid] => Target::Hosts { hosts: server(sid) },
                [from, to] => Target::Direction { hosts: server(from), others: server(to) },
                _ => Target::Run,
            }
        }

        ActionEffect::Wait(_)
        | ActionEffect::HealAll
        | ActionEffect::Release(None)
        | ActionEffect::ResetQuorum => Target::Run,
    }
}

fn client_call(host: NamedHosts, op: &ClientAction) -> Target {
    match op {
        ClientAction::Cli(line) => {
            let mut words = zkcli::split(line).unwrap_or_default().into_iter();
            let command = Some(words.next().unwrap_or_default());
            Target::Caller { host, command, operand: words.find(|word| word.starts_with('/')) }
        }
        _ => Target::Caller { host, command: None, operand: op.path().map(str::to_owned) },
    }
}

fn paxos_call(sid: ServerId, command: &PaxosCommand) -> Target {
    let operand = match command {
        PaxosCommand::Propose { value } | PaxosCommand::Prepare { round: None, value } => {
            Some(value.to_string())
        }
        PaxosCommand::Prepare { .. } | PaxosCommand::Accept | PaxosCommand::Read => None,
    };
    Target::Caller { host: NamedHosts::Server { sid }, command: None, operand }
}

fn host(name: &HostName) -> Vec<NamedHosts> {
    vec![match name {
        HostName::Server(sid) => NamedHosts::Server { sid: *sid },
        HostName::Client(name) => NamedHosts::Client { name: name.clone() },
    }]
}

fn servers(selector: &ServerSelector) -> Vec<NamedHosts> {
    let range = |&(first, last): &(ServerId, ServerId)| {
        if first == last {
            NamedHosts::Server { sid: first }
        } else {
            NamedHosts::Range { first, last }
        }
    };
    match selector {
        ServerSelector::List(ranges) => ranges.iter().map(range).collect(),
        ServerSelector::Site(site) => vec![NamedHosts::Site { name: site.0.clone() }],
        ServerSelector::All
        | ServerSelector::Voters
        | ServerSelector::Observers
        | ServerSelector::Up => vec![NamedHosts::Group { name: selector.to_string() }],
    }
}
