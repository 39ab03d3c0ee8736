//! Narrates a partition once, although it is injected one pair of servers at a time.

use super::frame::Frame;
use super::narration_item::{Narration, NarrationArg};
use crate::ids::Host;

/// Removes the narration, marker and action from all but the last step of each partition.
pub(crate) fn merge_partitions(frames: &mut [Frame]) {
    let mut rest = frames;
    while let Some((last, earlier)) = rest.split_last_mut() {
        rest = earlier;
        let Some((these, those)) = partition_sides(last) else { continue };
        let is_part = |frame: &Frame| {
            let is_within = |(some, others): (&[Host], &[Host])| {
                some.iter().any(|host| these.contains(host))
                    && others.iter().all(|host| those.contains(host))
            };
            frame.at_us == last.at_us && partition_sides(frame).is_some_and(is_within)
        };
        let parts = rest.iter().rev().take_while(|frame| is_part(frame)).count();
        if parts > 0 {
            last.action = Some(format!("cut {} from {}", server_list(these), server_list(those)));
        }
        for frame in rest.iter_mut().rev().take(parts) {
            (frame.told, frame.mark, frame.action) = (Vec::new(), None, None);
        }
    }
}

/// Returns the two sides of the partition that a frame narrates.
fn partition_sides(frame: &Frame) -> Option<(&[Host], &[Host])> {
    let [Narration::Beat(item)] = frame.told.as_slice() else { return None };
    match item.args.as_slice() {
        [("these", NarrationArg::Hosts(these)), ("those", NarrationArg::Hosts(those))] => {
            Some((these, those))
        }
        _ => None,
    }
}

fn server_list(hosts: &[Host]) -> String {
    let ids = hosts.iter().filter_map(|host| match host {
        Host::Server(sid) => Some(sid.to_string()),
        Host::Client(_) => None,
    });
    ids.collect::<Vec<_>>().join(",")
}
