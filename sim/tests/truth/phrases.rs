//! The conditions of the phrases in which "Why?" names an action or a setting.

use zablab_core::storage::StorageDir;
use zablab_core::types::ServerId;
use zablab_sim::frames::sentence::SentenceArg;
use zablab_sim::simulation::ids::Host::Server;
use zablab_sim::simulation::ids::{Host, PeerPort};
use zablab_sim::simulation::node::Node;
use zablab_sim::why::Phrase;
use zablab_sim::{Fault, Step, script};

use super::facts::{World, client_of, contents, is_port_blocked, process};

/// A step of a run that is not the scheduler's choice.
pub struct Change {
    /// The number of steps up to and including this one.
    pub position: u64,
    pub step: Step,
    pub before: World,
    pub after: World,
}

/// The place in a run that a phrase is about.
pub struct Place<'a> {
    pub line: &'a str,
    /// The changes that the line has made, and those directly before it.
    pub changes: &'a [Change],
    /// The changes after it, among which are those of a rule that holds or drops messages.
    pub later: &'a [Change],
    pub end: &'a World,
}

pub fn hosts_of<'a>(phrase: &'a Phrase, name: &str) -> &'a [Host] {
    match phrase.args.0.iter().find(|(own, _)| *own == name) {
        Some((_, SentenceArg::Hosts(hosts))) => hosts,
        _ => &[],
    }
}

pub fn text_of<'a>(phrase: &'a Phrase, name: &str) -> Option<&'a str> {
    match phrase.args.0.iter().find(|(own, _)| *own == name) {
        Some((_, SentenceArg::Text(text))) => Some(text),
        _ => None,
    }
}

/// Returns whether a phrase is true. `None` counts as false, and so does a phrase without an arm.
pub fn holds(phrase: &Phrase, place: &Place<'_>) -> Option<bool> {
    let value = text_of(phrase, "value");
    let timing = &place.end.config().timing;
    let has_duration = text_of(phrase, "duration").is_none_or(|text| {
        let mut steps = place.changes.iter().map(|it| &it.step);
        steps.any(|it| matches!(it, Step::TemporaryFault { us, .. } if Some(*us) == micros(text)))
    });
    let is_true = match phrase.key {
        "bug" => place.end.bugs().names().any(|it| Some(it) == value),
        "groups" => place.line.starts_with("given group"),
        "tick" => micros(value?)? == u64::from(timing.tick_time_ms) * 1000,
        "initLimit" => value? == timing.init_limit.to_string(),
        "syncLimit" => value? == timing.sync_limit.to_string(),
        "networkDelay" => micros(value?)? == timing.delay_us,
        "disk" | "setting" | "action" => canonical(place.line).contains(value?),
        "call" => {
            let caller = *hosts_of(phrase, "hosts").first()?;
            let is_call = |change: &Change| match change.step {
                Step::Act { client, .. } => caller == Host::Client(client),
                Step::Ask { server, .. } => caller == Server(server),
                _ => false,
            };
            let unquoted = |text: &str| text.replace('"', "");
            place.changes.iter().any(is_call)
                && unquoted(&canonical(place.line)).contains(&unquoted(value?))
        }

        "heal" => place.line.starts_with("heal") || place.line.starts_with("unblock-port"),
        "release" => place.has(|fault| matches!(fault, Fault::Release { .. })),
        "chaos" => place.changes.last()?.after.has_pending_chaos(),
        "stopChaos" => place.becomes(|world| !world.has_pending_chaos()),
        "duplicate" => place.has(|fault| matches!(fault, Fault::Duplicate { .. })),
        "forceElection" => place.has(|fault| matches!(fault, Fault::Reset { .. })),
        _ if hosts_of(phrase, "hosts").is_empty() => false,
        _ => hosts_of(phrase, "hosts").iter().all(|host| match hosts_of(phrase, "others") {
            [] => holds_of_host(phrase, *host, place) == Some(true),
            others => {
                others.iter().all(|to| holds_of_link(phrase, *host, *to, place) == Some(true))
            }
        }),
    };
    Some(is_true && has_duration)
}

fn holds_of_host(phrase: &Phrase, host: Host, place: &Place<'_>) -> Option<bool> {
    let value = text_of(phrase, "value");
    let sid = if let Server(sid) = host { sid } else { ServerId::NONE };
    let after = &place.changes.last()?.after;
    let is_up = |world: &World| {
        world.node(sid).is_some_and(Node::is_up)
            || client_of(world, host).is_some_and(|it| it.session().is_some())
    };
    let is_stalled =
        |world: &World| process(world, sid).is_some_and(|it| it.are_requests_stalled());
    let files = |world: &World| world.node(sid).map(|node| contents(node.disk()));
    let changes_disk = || place.changes.iter().any(|it| files(&it.before) != files(&it.after));
    let was_stopped = || !phrase.key.ends_with(".stopped") || !is_up(after);
    Some(match phrase.key {
        // A fault with a duration also makes an earlier one last longer.
        "crash" => !is_up(after),
        "powerOff" => after.net().is_powered_off(host),
        "start" => place
            .changes
            .iter()
            .any(|it| it.step.fault() == Some(Fault::Start { server: sid }) && !is_up(&it.before)),
        "pause" => after.net().is_paused(host),
        "resume" => place.becomes(|world| !world.net().is_paused(host)),
        "stallRequests" => is_stalled(after),
        "resumeRequests" => place.becomes(|world| !is_stalled(world)),

        "wipe" | "wipe.stopped" => {
            after.node(sid)?.disk().files().all(|it| it.folder == StorageDir::Config)
                && was_stopped()
        }
        "backup" => after.node(sid)?.backup().is_some(),
        "restore" | "restore.stopped" => {
            Some(contents(after.node(sid)?.backup()?)) == files(after) && was_stopped()
        }
        "fillDisk" => after.node(sid)?.disk().is_limited(),
        "freeDisk" => !after.node(sid)?.disk().is_limited(),
        "corruptLog" => changes_disk() && place.line.contains("record"),
        "corruptSnapshot" => changes_disk() && place.line.contains("snapshot"),
        "corruptEpoch" => changes_disk() && place.line.contains("epoch"),
        "loseSectors" => {
            place.has(|it| matches!(it, Fault::LoseSectors { server, .. } if server == sid))
        }
        "slowDisk" => {
            let sync_us = micros(value?)?;
            place.has(|it| it == Fault::SlowDisk { server: sid, sync_us })
        }
        "failDisk" => place.has(|it| it == Fault::FailDisk { server: sid }),
        "holdReads" => place.has(|it| it == Fault::HoldReads { server: sid }),

        "myid" => after.node(sid)?.membership().me.to_string() == value?,
        "zooCfg" => place.has(|fault| {
            let Fault::ZooCfg { server, names } = fault else { return false };
            let names: Vec<String> = names.iter().map(|it| it.to_string()).collect();
            server == sid && Some(&*names.join(", ")) == value
        }),
        "jumpClock" => place.changes.iter().any(|change| {
            let wall = change.after.config().timing.wall;
            let ahead = |world: &World| world.node(sid).map(|it| it.clock().ahead_ms(wall));
            ahead(&change.before) != ahead(&change.after)
        }),
        "driftClock" => after.node(sid)?.clock().ppm() != 0,
        "blockQuorumPort" => is_port_blocked(after, PeerPort::Quorum, host),
        "blockElectionPort" => is_port_blocked(after, PeerPort::Election, host),
        _ => false,
    })
}

fn holds_of_link(phrase: &Phrase, from: Host, to: Host, place: &Place<'_>) -> Option<bool> {
    let value = text_of(phrase, "value");
    let net = place.changes.last().map_or(place.end, |it| &it.after).net();
    let quality = || {
        let changed = net.quality_overrides().find(|it| (it.0, it.1) == (from, to));
        changed.map_or(net.configured_quality(from, to), |it| it.2)
    };
    // Returns true if a fault from the line on has hit a message in this direction.
    let hits_message = |is_drop: bool| {
        place.changes.iter().chain(place.later).any(|change| {
            let lane = match change.step.fault() {
                Some(Fault::Drop { lane, .. }) if is_drop => lane,
                Some(Fault::Hold { lane, .. }) if !is_drop => lane,
                _ => return false,
            };
            let link = change.before.net().link(lane.link);
            link.is_some_and(|it| {
                (it.end(lane.to.other()).host, it.end(lane.to).host) == (from, to)
            })
        })
    };
    Some(match phrase.key {
        "partition" => net.is_link_blocked(from, to) && net.is_link_blocked(to, from),
        "block" => net.is_link_blocked(from, to),
        "blockClient" => net.is_link_blocked(from, to) && net.is_link_blocked(to, from),
        "firewall" => {
            net.is_link_blocked(from, to) && place.has(|it| it == Fault::Firewall { from, to })
        }
        "delay" => quality().delay_us == micros(value?)?,
        "jitter" => quality().jitter_us == micros(value?)?,
        "loss" => quality().loss_percent.to_string() == value?.trim_end_matches('%'),
        "duplicateAll" => net.duplicating_links().any(|it| it == (from, to)),
        "forge" => place.has(|fault| {
            let Fault::Forge { from: a, to: b, .. } = fault else { return false };
            (Server(a), Server(b)) == (from, to)
        }),
        "hold" | "drop" => hits_message(phrase.key == "drop") && place.line.contains(value?),
        "hold.any" | "drop.any" => hits_message(phrase.key == "drop.any"),
        "deliver" => place.line.starts_with("deliver"),
        "resetBetween" => place.changes.iter().any(|change| {
            let Some(Fault::Reset { link }) = change.step.fault() else { return false };
            let ends = change.before.net().link(link).map(|it| [it.opener.host, it.acceptor.host]);
            ends.is_some_and(|ends| ends.contains(&from) && ends.contains(&to))
        }),
        _ => false,
    })
}

impl Place<'_> {
    fn has(&self, is_fault: impl Fn(Fault) -> bool) -> bool {
        self.changes.iter().filter_map(|it| it.step.fault()).any(is_fault)
    }

    fn becomes(&self, is_true: impl Fn(&World) -> bool) -> bool {
        self.changes.iter().any(|it| !is_true(&it.before) && is_true(&it.after))
    }
}

/// Returns a line as the simulator prints it.
fn canonical(line: &str) -> String {
    let parsed = script::parse(&format!("zablab script 2\n{line}\n"));
    let last = parsed.ok().and_then(|mut it| it.lines.pop());
    last.map_or(line.to_owned(), |it| it.command.to_string())
}

fn micros(duration: &str) -> Option<u64> {
    let (number, unit) = duration.split_at(duration.find(char::is_alphabetic)?);
    let units = [("us", 1.0), ("ms", 1e3), ("s", 1e6), ("m", 6e7), ("h", 3.6e9)];
    let (_, factor) = units.into_iter().find(|(name, _)| *name == unit)?;
    Some((number.trim().parse::<f64>().ok()? * factor).round() as u64)
}
