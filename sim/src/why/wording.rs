//! Describes the actions and settings of a run. The wording is the message `why.KEY` in
//! `messages/`.

use serde::Serialize;
use zablab_core::sorted::SortedMap;
use zablab_core::types::ServerId;
use zablab_core::wire::client::OpCode;

use crate::bugs::BugSet;
use crate::ids::{ClientId, Host, PeerPort};
use crate::lab::frames::sentence::{Args, SentenceArg};
use crate::op::ClientOp;
use crate::script::Action;
use crate::script::ast::{Direction, Given, HostName, MessageKind};
use crate::script::parse_server_name;
use crate::script::syntax::args::Duration;
use crate::simulation::fault::{CorruptionTarget, Fault};
use crate::simulation::step::Step;
use crate::world::World;

/// The kind of an action or setting.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Class {
    Setting,
    Bug,
    Fault,
    /// A step that was taken before the scheduler would have picked it.
    Pick,
    /// A request, a start or a repair. It can be needed for a harm, but is not to blame for it.
    Ordinary,
    /// The share of one server in a fault such as `crash 2,3`.
    Part,
}

/// A message with its arguments.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Phrase {
    /// The message key, without the prefix `why.`.
    #[cfg_attr(feature = "ts", ts(type = "string"))]
    pub key: &'static str,
    /// The arguments by placeholder name.
    #[cfg_attr(feature = "ts", ts(type = "{ [name: string]: SentenceArg }"))]
    pub args: Args,
}

impl Phrase {
    pub(super) fn new(key: &'static str) -> Phrase {
        Phrase { key, args: Args(Vec::new()) }
    }

    pub(super) fn with(mut self, name: &'static str, arg: SentenceArg) -> Phrase {
        self.args.0.push((name, arg));
        self
    }

    /// Adds `hosts`, and their `count` for the plural form.
    pub(super) fn about(self, hosts: Vec<Host>) -> Phrase {
        let count = SentenceArg::Number(hosts.len() as u32);
        self.with("hosts", SentenceArg::Hosts(hosts)).with("count", count)
    }

    pub(super) fn count(self, count: usize) -> Phrase {
        self.with("count", SentenceArg::Number(count as u32))
    }

    pub(super) fn value(self, value: &dyn ToString) -> Phrase {
        self.with("value", SentenceArg::Text(value.to_string()))
    }

    fn between(self, from: Host, to: Host) -> Phrase {
        self.about(vec![from]).with("others", SentenceArg::Hosts(vec![to]))
    }

    fn hosts(&self, name: &str) -> &[Host] {
        match self.args.0.iter().find(|(own, _)| *own == name) {
            Some((_, SentenceArg::Hosts(hosts))) => hosts,
            _ => &[],
        }
    }

    /// Returns the hosts that the phrase is about.
    pub(super) fn subjects(&self) -> &[Host] {
        self.hosts("hosts")
    }

    /// Returns a phrase that also says that the servers were stopped for this, if there is one.
    pub(super) fn after_stop(&self) -> Option<Phrase> {
        let key = match self.key {
            "wipe" => "wipe.stopped",
            "restore" => "restore.stopped",
            _ => return None,
        };
        Some(Phrase { key, args: self.args.clone() })
    }

    /// Returns true if this drops a message of the kind that `hold` holds back, on the same link.
    pub(super) fn drops_held(&self, hold: &Phrase) -> bool {
        match (hold.key, self.key) {
            ("hold", "drop") => self.args == hold.args,
            ("hold" | "hold.any", "drop" | "drop.any") => {
                self.subjects() == hold.subjects() && self.hosts("others") == hold.hosts("others")
            }
            _ => false,
        }
    }

    pub(super) fn is_about_link(&self) -> bool {
        !self.hosts("others").is_empty()
    }

    /// Adds the hosts of a phrase that says the same of them. Returns false if it says more.
    pub(super) fn merge(&mut self, other: &Phrase) -> bool {
        let is_text = |arg: &&(_, SentenceArg)| matches!(arg.1, SentenceArg::Text(_));
        let has_same_values =
            self.args.0.iter().filter(is_text).eq(other.args.0.iter().filter(is_text));
        if self.key != other.key || !has_same_values {
            return false;
        }
        // Two links are one action only if they have the same end on one side.
        let shares = |name| other.hosts(name).iter().all(|host| self.hosts(name).contains(host));
        let crosses =
            |own, theirs| other.hosts(theirs).iter().any(|it| self.hosts(own).contains(it));
        let is_link = self.is_about_link();
        if is_link && (crosses("hosts", "others") || crosses("others", "hosts")) {
            return false;
        }
        if is_link && !shares("hosts") && !shares("others") {
            return false;
        }

        let mut count = 0;
        for (name, arg) in &mut self.args.0 {
            match arg {
                SentenceArg::Hosts(hosts) => {
                    hosts.extend_from_slice(other.hosts(name));
                    zablab_core::sorted::sort(hosts);
                    hosts.dedup();
                    count = hosts.len() as u32;
                }
                SentenceArg::Number(number) => *number = count,
                _ => {}
            }
        }
        true
    }
}

/// Returns `None` for a line that defines which hosts exist, or how the run is simulated.
pub(super) fn of_setting(setting: &Given) -> Option<(Class, Phrase)> {
    let phrase = match setting {
        Given::Servers(_)
        | Given::Standalone
        | Given::Paxos(..)
        | Given::Joining(_)
        | Given::Site(..)
        | Given::Clients(_)
        | Given::Established(_)
        | Given::Revision(_)
        | Given::Seed(_)
        | Given::Chooser(_)
        | Given::Exercise(_) => return None,
        Given::Bug(name) => {
            return Some((Class::Bug, Phrase::new("bug").value(&canonical_name(name))));
        }
        Given::Group(..) => Phrase::new("groups"),
        Given::Tick(us) => Phrase::new("tick").value(&Duration(*us)),
        Given::InitLimit(ticks) => Phrase::new("initLimit").value(ticks),
        Given::SyncLimit(ticks) => Phrase::new("syncLimit").value(ticks),
        Given::Delay(us) => Phrase::new("networkDelay").value(&Duration(*us)),
        Given::AcceptedEpoch(..)
        | Given::CurrentEpoch(..)
        | Given::Log { .. }
        | Given::Snapshot(..)
        | Given::Promised(..)
        | Given::Accepted(..) => Phrase::new("disk").value(setting),
        _ => Phrase::new("setting").value(setting),
    };
    Some((Class::Setting, phrase))
}

/// A script may write a bug's id in any case.
fn canonical_name(bug: &str) -> &str {
    BugSet::ALL.names().find(|name| name.eq_ignore_ascii_case(bug)).unwrap_or(bug)
}

pub(super) fn of_many_picks() -> Phrase {
    Phrase::new("picks")
}

/// Describes a step that resets a connection. `world` must still have that connection.
pub(super) fn of_reset(step: &Step, world: &World) -> Option<(Class, Phrase)> {
    let Fault::Reset { link } = step.injected()? else { return None };
    let link = world.net().link(link)?;
    // Two servers have connections in both directions, whose phrases must be equal to be merged.
    let (one, other) = match (link.opener.host, link.acceptor.host) {
        (client @ Host::Client(_), server) => (client, server),
        (one, other) => (one.min(other), one.max(other)),
    };
    Some((Class::Fault, Phrase::new("resetOne").between(one, other)))
}

/// Describes an action by its `steps`. An action on messages can have none.
pub(super) fn of_action(
    action: Option<&Action>,
    steps: &[Step],
    clients: &SortedMap<String, ClientId>,
) -> (Class, Phrase) {
    let on_link = |key, direction: &Direction| {
        let host = |name: &HostName| match name {
            HostName::Server(sid) => Host::Server(*sid),
            HostName::Client(name) => match clients.get(name) {
                Some(id) => Host::Client(*id),
                None => Host::Server(parse_server_name(name).unwrap_or(ServerId::NONE)),
            },
        };
        Phrase::new(key).between(host(&direction.from), host(&direction.to))
    };
    match action {
        Some(Action::Hold(link, MessageKind::Any)) => {
            return (Class::Fault, on_link("hold.any", link));
        }
        Some(Action::Lose(link, MessageKind::Any)) => {
            return (Class::Fault, on_link("drop.any", link));
        }
        Some(Action::Hold(link, kind)) => return (Class::Fault, on_link("hold", link).value(kind)),
        Some(Action::Lose(link, kind)) => return (Class::Fault, on_link("drop", link).value(kind)),
        Some(Action::Deliver(link, _)) => return (Class::Pick, on_link("deliver", link)),
        Some(Action::Release(_) | Action::ReleaseAll()) => {
            return (Class::Ordinary, Phrase::new("release"));
        }
        Some(Action::Elect()) => return (Class::Fault, Phrase::new("forceElection")),
        Some(Action::Reset(from, to)) => {
            let link = Direction { from: from.clone(), to: to.clone() };
            return (Class::Fault, on_link("resetBetween", &link));
        }
        _ => {}
    }

    let text = action.map(Action::to_string).unwrap_or_default();
    let mut described = steps.iter().map(|step| of_step(step, &text));
    let Some((class, mut phrase)) = described.next() else {
        return (Class::Ordinary, Phrase::new("action").value(&text));
    };
    for (_, other) in described {
        phrase.merge(&other);
    }
    (class, phrase)
}

/// Returns a client's command as a user would type it: without quotes around a plain path, and
/// without empty data.
fn without_quotes(command: &str) -> String {
    let mut words: Vec<&str> = command.split(' ').collect();
    if let Some(path) = words.get_mut(1)
        && path.starts_with("\"/")
        && path.ends_with('"')
    {
        *path = path.trim_matches('"');
    }
    words.join(" ").trim_end_matches(" \"\"").to_owned()
}

/// `text` is the action in script syntax.
fn of_step(step: &Step, text: &str) -> (Class, Phrase) {
    let command = text.split_once(": ").map_or(text, |(_, command)| command);
    let call = |host| Phrase::new("call").about(vec![host]).value(&without_quotes(command));
    match step {
        Step::Fault(fault) => of_fault(Fault::from(*fault)),
        Step::TemporaryFault { fault, us } => {
            let (class, phrase) = of_fault(Fault::from(*fault));
            (class, phrase.with("duration", SentenceArg::Text(Duration(*us).to_string())))
        }
        Step::Act { client, op } => {
            let class = if is_disruptive(op) { Class::Fault } else { Class::Ordinary };
            (class, call(Host::Client(*client)))
        }
        Step::Ask { server, .. } => (Class::Ordinary, call(Host::Server(*server))),
        _ => (Class::Pick, Phrase::new("pick")),
    }
}

fn is_disruptive(op: &ClientOp) -> bool {
    match op {
        ClientOp::Disconnect => true,
        ClientOp::Request(request) => request.op() == OpCode::Reconfig,
        ClientOp::Cli(line) => {
            line.trim_start().starts_with("reconfig") || op.added_trait().is_some()
        }
        ClientOp::Connect { .. } | ClientOp::Close | ClientOp::Recipe(_) => false,
    }
}

fn of_fault(fault: Fault) -> (Class, Phrase) {
    let on = |key, sid| Phrase::new(key).about(vec![Host::Server(sid)]);
    let on_link = |key, from, to| Phrase::new(key).between(from, to);
    let ordinary = |phrase| (Class::Ordinary, phrase);
    let phrase = match fault {
        Fault::Start { server } => return ordinary(on("start", server)),
        Fault::CopyDisk { server } => return ordinary(on("backup", server)),
        Fault::FreeDisk { server } => return ordinary(on("freeDisk", server)),
        Fault::Resume { host } => return ordinary(Phrase::new("resume").about(vec![host])),
        Fault::Release { .. } => return ordinary(Phrase::new("release")),
        Fault::Trouble { times: 0, .. } => return ordinary(Phrase::new("stopChaos")),
        Fault::Heal { .. }
        | Fault::HealOneWay { .. }
        | Fault::UnblockPort { .. }
        | Fault::HealAll => {
            return ordinary(Phrase::new("heal"));
        }

        Fault::Crash { server, .. } => on("crash", server),
        Fault::PowerOff { server, .. } => on("powerOff", server),
        Fault::LoseSectors { server, .. } => on("loseSectors", server),
        Fault::WipeDisk { server } => on("wipe", server),
        Fault::RestoreDisk { server } => on("restore", server),
        Fault::SlowDisk { server, sync_us } => on("slowDisk", server).value(&Duration(sync_us)),
        Fault::FailDisk { server } => on("failDisk", server),
        Fault::FillDisk { server, .. } => on("fillDisk", server),
        Fault::HoldReads { server } => on("holdReads", server),
        Fault::FlipByte { server, of, .. } => on(corruption(of), server),
        Fault::Myid { server, says } => on("myid", server).value(&says),
        Fault::ZooCfg { server, names } => {
            let ids: Vec<String> = names.iter().map(|sid| sid.to_string()).collect();
            on("zooCfg", server).value(&ids.join(", "))
        }
        Fault::JumpWallClock { server, .. } => on("jumpClock", server),
        Fault::DriftClock { server, .. } => on("driftClock", server),

        Fault::Pause { host } => Phrase::new("pause").about(vec![host]),
        Fault::Oversleep { client } => Phrase::new("pause").about(vec![Host::Client(client)]),
        Fault::DropClient { client } => Phrase::new("crash").about(vec![Host::Client(client)]),

        Fault::Cut { a, b } => on_link("partition", a, b),
        Fault::CutOneWay { from, to } => of_blocked_direction(from, to),
        Fault::BlockPort { server, port: PeerPort::Quorum } => on("blockQuorumPort", server),
        Fault::BlockPort { server, port: PeerPort::Election } => on("blockElectionPort", server),
        Fault::Delay { from, to, delay_us } => {
            on_link("delay", from, to).value(&Duration(delay_us))
        }
        Fault::Jitter { from, to, jitter_us } => {
            on_link("jitter", from, to).value(&Duration(jitter_us))
        }
        Fault::Lossy { from, to, percent } => on_link("loss", from, to).value(&percent),
        Fault::Double { from, to } => on_link("duplicateAll", from, to),
        Fault::Forge { from, to, .. } => on_link("forge", Host::Server(from), Host::Server(to)),

        Fault::Reset { .. } => Phrase::new("reset"),
        Fault::Duplicate { .. } => Phrase::new("duplicate"),
        Fault::Trouble { .. } => Phrase::new("chaos"),
        // A hold or a drop gets here only if its message was not in flight.
        Fault::Retime { .. } | Fault::Hold { .. } | Fault::Lose { .. } => {
            return (Class::Pick, Phrase::new("pick"));
        }
    };
    (Class::Fault, phrase)
}

/// A client is cut off one direction at a time.
fn of_blocked_direction(from: Host, to: Host) -> Phrase {
    match (from, to) {
        (Host::Client(_), _) => Phrase::new("blockClient").between(from, to),
        (_, Host::Client(_)) => Phrase::new("blockClient").between(to, from),
        _ => Phrase::new("block").between(from, to),
    }
}

fn corruption(target: CorruptionTarget) -> &'static str {
    match target {
        CorruptionTarget::Record(_) => "corruptLog",
        CorruptionTarget::Snapshot(_) => "corruptSnapshot",
        CorruptionTarget::AcceptedEpoch | CorruptionTarget::CurrentEpoch => "corruptEpoch",
    }
}
