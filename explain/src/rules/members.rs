//! Checks that the servers agree on the members of the ensemble.

use crate::elections::known_voters;
use crate::event::{Fact, Sid};
use crate::finding::Findings;
use crate::read::MIXED_LOG;
use crate::terms::History;

pub(super) fn check(history: &History, findings: &mut Findings) {
    former_members(history, findings);

    // The lists differ for a moment in every reconfiguration.
    let is_reconfigured = history.events.iter().any(|event| {
        event.fact.is_notice("reconfig.applied") || event.fact.is_notice("reconfig.election")
    });
    if is_reconfigured {
        return;
    }

    let voters = known_voters(history);
    for event in &history.events {
        let Fact::Notice(notice, [peer, ..]) = event.fact else { continue };
        if notice.topic == "reconfig.outsider" {
            findings.add("member-lists.vote", Some(peer as Sid), event);
        } else if notice.topic == "ensemble-size.small" && voters.len() >= 3 {
            findings.add("member-lists.short", event.server, event);
        }
    }
}

/// Finds the members that restart as standalone servers, which accept writes on their own.
fn former_members(history: &History, findings: &mut Findings) {
    for pair in history.terms.windows(2) {
        let [before, term] = pair else { continue };
        if before.log != term.log || term.log == MIXED_LOG || !before.served {
            continue;
        }
        if let Some(event) = history.find(term, |fact| fact.is_notice("standalone")) {
            let finding = findings.add("standalone.member", term.server, event);
            finding.cite([&history.events[before.events.start]]);
        }
    }
}
