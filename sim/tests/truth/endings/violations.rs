//! The conditions of the sentences that word a violated invariant, which the checker has observed.

#[path = "findings.rs"]
mod findings;

use zablab_sim::frames::sentence::{Sentence, SentenceArg};
use zablab_sim::invariants::{Invariant, Violation};
use zablab_sim::simulation::ids::Host;
use zablab_sim::simulation::ids::Host::Server;

use crate::truth::facts::*;

pub fn holds(sentence: &Sentence, it: &Facts<'_>) -> Option<bool> {
    findings::findings_behind(sentence)?;
    let mut violations = it.after.violations().iter();
    Some(violations.any(|found| findings::states(sentence, found) && is_about(found, sentence, it)))
}

fn is_about(violation: &Violation, sentence: &Sentence, it: &Facts<'_>) -> bool {
    let names = |noun: &str, number: u64| {
        let text = violation.explanation.replace([',', ':'], " ") + " ";
        text.contains(&format!("{noun} {number} "))
    };
    if !it.names_host {
        return true;
    }
    match it.host {
        // A leader reports the protocol error of its learner.
        Server(sid) if *sentence == Sentence::DidNotJoin => violation.servers.contains(&sid),
        Server(sid) => violation.servers.first() == Some(&sid),
        Host::Client(id) => {
            names("client", u64::from(id.0)) || it.history().iter().any(|it| names("call", it.id.0))
        }
    }
}
