//! Narrates a partition, its repair and the loss of a site once, although they are injected one
//! pair or one server at a time.

use zablab_core::types::ServerId;

use super::frame::Frame;
use super::narration_item::{Narration, NarrationArg, NarrationItem};
use crate::fault::Fault;
use crate::ids::Host;
use crate::script::ast::SiteName;
use crate::sim_config::SimConfig;
use crate::trace::EventKind;

/// Moves the narration, marker and action of each compound action to its last step.
pub(crate) fn merge_compound_actions(frames: &mut [Frame], config: &SimConfig) {
    let mut rest = frames;
    while let Some((last, earlier)) = rest.split_last_mut() {
        rest = earlier;
        let is_simultaneous = |frame: &&Frame| frame.at_us == last.at_us && frame.action.is_some();
        let mut candidates = rest.iter().rev().take_while(is_simultaneous);
        let count = if partition_sides(last).is_some() {
            let parts = candidates.take_while(|frame| is_same_partition(frame, last)).count();
            name_partition(last, parts > 0, config);
            parts
        } else if is_heal(last) {
            let parts: Vec<&Frame> = candidates.take_while(|frame| is_heal(frame)).collect();
            merge_heals(&parts, last)
        } else if let Some((name, servers)) = lost_site(last, config) {
            let is_lost = |sid: &ServerId| {
                candidates.next().is_some_and(|frame| {
                    powered_off(frame) == Some(*sid) && duration(frame) == duration(last)
                })
            };
            if !servers.iter().rev().skip(1).all(is_lost) {
                continue;
            }
            name_site_loss(&rest[rest.len() + 1 - servers.len()..], last, name, &servers);
            servers.len() - 1
        } else {
            continue;
        };
        for frame in rest.iter_mut().rev().take(count) {
            (frame.told, frame.mark, frame.action) = (Vec::new(), None, None);
        }
    }
}

fn injected_faults(frame: &Frame) -> impl Iterator<Item = Fault> {
    frame.told.iter().filter_map(|item| match item {
        Narration::Event(event) => match event.what {
            EventKind::FaultInjected(fault) => Some(fault),
            _ => None,
        },
        Narration::Beat(_) => None,
    })
}

/// Returns the ` for DURATION` at the end of a frame's step, or an empty string.
fn duration(frame: &Frame) -> &str {
    let step = frame.step.as_deref().unwrap_or_default();
    step.rfind(" for ").map_or("", |start| &step[start..])
}

/// Returns the two sides of the partition that a frame narrates.
fn partition_sides(frame: &Frame) -> Option<(&[Host], &[Host])> {
    let [Narration::Beat(item)] = frame.told.as_slice() else { return None };
    match item.args.as_slice() {
        [("these", NarrationArg::Hosts(these)), ("those", NarrationArg::Hosts(those)), ..] => {
            item.tells.starts_with("cut").then_some((these, those))
        }
        _ => None,
    }
}

fn is_same_partition(frame: &Frame, last: &Frame) -> bool {
    let (Some((some, others)), Some((these, those))) =
        (partition_sides(frame), partition_sides(last))
    else {
        return false;
    };
    some.iter().any(|host| these.contains(host))
        && others.iter().all(|host| those.contains(host))
        && duration(frame) == duration(last)
}

/// Rewrites the last step of a partition so that it names both sides, or the isolated site.
fn name_partition(last: &mut Frame, has_parts: bool, config: &SimConfig) {
    let Some((these, those)) = partition_sides(last) else { return };
    let is_complete = these.len() + those.len() == config.servers.len();
    let site = site_of(these, config).or(site_of(those, config)).filter(|_| is_complete);
    let action = match site {
        Some(name) => format!("isolate site {}", SiteName(name.to_owned())),
        None if has_parts => {
            format!("partition {} from {}", server_list(these), server_list(those))
        }
        None => return,
    };
    // A random fault is not an action.
    if last.action.is_some() {
        last.action = Some(action + duration(last));
    }
    if let (Some(name), [Narration::Beat(item)]) = (site, last.told.as_mut_slice()) {
        item.tells = item.tells.replacen("cut", "cut.site", 1);
        item.args.push(("site", NarrationArg::Text(name.to_owned())));
    }
}

/// Returns the site that consists of exactly these hosts.
fn site_of<'a>(hosts: &[Host], config: &'a SimConfig) -> Option<&'a str> {
    let is_match =
        |name: &&String| config.servers_in(name).map(Host::Server).eq(hosts.iter().copied());
    config.sites.names().iter().find(is_match).map(String::as_str)
}

fn is_heal(frame: &Frame) -> bool {
    let heals = injected_faults(frame).filter(|fault| matches!(fault, Fault::Heal { .. })).count();
    heals > 0 && heals == frame.told.len()
}

/// Replaces the narration of several healed links with one item, if they join two groups
/// completely. Returns the number of earlier steps that the item covers.
fn merge_heals(earlier: &[&Frame], last: &mut Frame) -> usize {
    let (mut these, mut those, mut links) = (Vec::new(), Vec::new(), Vec::new());
    let earlier = if last.action.is_some() { earlier } else { &[] };
    let frames = earlier.iter().rev().copied().chain([&*last]);
    for fault in frames.flat_map(injected_faults) {
        let Fault::Heal { a, b } = fault else { continue };
        these.push(a);
        those.push(b);
        if !links.contains(&(a, b)) {
            links.push((a, b));
        }
    }
    for side in [&mut these, &mut those] {
        side.sort_unstable();
        side.dedup();
    }
    if links.len() < 2 || links.len() != these.len() * those.len() {
        return 0;
    }
    if last.action.is_some() {
        last.action = Some(format!("heal {} from {}", server_list(&these), server_list(&those)));
    }
    let item = NarrationItem::new("healed", these[0]).with("these", NarrationArg::Hosts(these));
    last.told = vec![Narration::Beat(item.with("those", NarrationArg::Hosts(those)))];
    earlier.len()
}

fn powered_off(frame: &Frame) -> Option<ServerId> {
    injected_faults(frame).find_map(|fault| match fault {
        Fault::PowerOff { server, .. } => Some(server),
        _ => None,
    })
}

/// Returns the name and servers of a site, if the frame powers off the last of them.
fn lost_site<'a>(frame: &Frame, config: &'a SimConfig) -> Option<(&'a str, Vec<ServerId>)> {
    let sid = powered_off(frame)?;
    let name = config.servers.get(&sid)?.site.as_deref()?;
    let servers: Vec<ServerId> = config.servers_in(name).collect();
    (servers.last() == Some(&sid)).then_some((name, servers))
}

/// Rewrites the last step of a site's power failure. Lost disk writes are still narrated.
fn name_site_loss(earlier: &[Frame], last: &mut Frame, name: &str, servers: &[ServerId]) {
    let loses_writes = |item: &&Narration| match item {
        Narration::Event(event) => matches!(event.what, EventKind::Crashed { lost: 1.., .. }),
        Narration::Beat(_) => false,
    };
    let items = earlier.iter().chain([&*last]).flat_map(|frame| &frame.told);
    let mut narration: Vec<Narration> = items.filter(loses_writes).cloned().collect();
    let hosts: Vec<Host> = servers.iter().copied().map(Host::Server).collect();
    let item = NarrationItem::new("site.lost", hosts[0]).text("site", name.to_owned());
    narration.push(Narration::Beat(item.with("servers", NarrationArg::Hosts(hosts))));
    last.told = narration;
    last.action = Some(format!("power-off site {}{}", SiteName(name.to_owned()), duration(last)));
}

fn server_list(hosts: &[Host]) -> String {
    let ids = hosts.iter().filter_map(|host| match host {
        Host::Server(sid) => Some(sid.to_string()),
        Host::Client(_) => None,
    });
    ids.collect::<Vec<_>>().join(",")
}
