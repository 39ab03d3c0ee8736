//! Finds the line that shows that the trouble of a finding has ended.

use std::collections::BTreeMap;

use crate::event::{Fact, Sid, SyncPlan};
use crate::finding::Finding;
use crate::kinds::{Kind, Part, Severity};
use crate::order::Order;
use crate::terms::History;

/// The positions of the lines that show that each server is there.
#[derive(Default)]
struct Signs {
    /// By the log that shows it. A server may be reachable from one side only.
    heard: BTreeMap<(u32, Sid), Vec<u32>>,
    serving: BTreeMap<Option<Sid>, Vec<u32>>,
    started: BTreeMap<Option<Sid>, Vec<u32>>,
}

pub(super) fn mark(history: &History, order: &Order, findings: &mut [Finding]) {
    let event = |position: u32| &history.events[order.events[position as usize] as usize];
    // A process logs several lines that mean a start.
    let is_restart = |position: u32| {
        let index = order.events[position as usize] as usize;
        history.term_of(index).events.start == index
    };

    let mut signs = Signs::default();
    for position in 0..order.events.len() as u32 {
        let event = event(position);
        let positions = match event.fact {
            Fact::Notification(it) => signs.heard.entry((event.log, it.from)).or_default(),
            Fact::SyncPlan(SyncPlan { learner, .. })
            | Fact::SyncSent { learner: Some(learner), .. } => {
                signs.heard.entry((event.log, learner)).or_default()
            }
            Fact::Serving | Fact::Established { .. } | Fact::SyncReceived(_) => {
                signs.serving.entry(event.server).or_default()
            }
            Fact::Started if is_restart(position) => signs.started.entry(event.server).or_default(),
            _ => continue,
        };
        positions.push(position);
    }

    for finding in findings.iter_mut().filter(|it| it.severity == Severity::Problem) {
        let last = event(finding.extent.1);
        let after = |positions: Option<&Vec<u32>>| {
            let positions = positions?;
            positions.get(positions.partition_point(|it| *it <= last.position)).copied()
        };

        let served = after(signs.serving.get(&finding.server));
        finding.healed_at = match (finding.id.kind(), finding.part()) {
            // Only a restart gives a server another list.
            (Kind::MemberLists | Kind::Standalone, _) => {
                let restarts =
                    [finding.server, last.server].map(|id| after(signs.started.get(&id)));
                restarts.into_iter().flatten().min()
            }
            (Kind::UnreadableData | Kind::DataReset | Kind::EmptyVoter, _) => served,
            (_, Part::Connection | Part::Link) if finding.server.is_some() => {
                let heard = finding.server.and_then(|id| after(signs.heard.get(&(last.log, id))));
                heard.into_iter().chain(served).min()
            }
            _ => None,
        };
        finding.is_healed = finding.healed_at.is_some();
    }
}
