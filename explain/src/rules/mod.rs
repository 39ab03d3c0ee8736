//! Derives the findings.
//!
//! A false finding is worse than a missing one. A rule names a cause only if lines show it, never
//! because a line is absent: an excerpt may omit anything.

pub(crate) mod advice;
pub(crate) mod clients;
mod clocks;
mod connections;
mod expiries;
mod failures;
mod guarantees;
mod leadership;
mod members;
pub(crate) mod notices;
mod pauses;
mod ports;
mod reconfig;
mod replaced;
mod resets;
mod sync;
mod timeouts;
mod voting;
mod witnesses;

use self::witnesses::Witnesses;
use crate::finding::Findings;
use crate::order::Order;
use crate::settings::Settings;
use crate::terms::History;

pub(crate) fn apply(
    history: &History,
    order: &Order,
    settings: &Settings,
    findings: &mut Findings,
) {
    findings.side_effects = reconfig::side_effects(history);
    findings.side_effects.extend(pauses::side_effects(history));
    let undone = expiries::undone(history, order);
    notices::explain(history, &undone, findings);
    let slow_syncs = sync::explain(history, findings);
    let witnesses = Witnesses::new(history, order);
    let mut explained = failures::explain(history, &witnesses, settings, &slow_syncs, findings);
    explained.extend(ports::explain(history, findings));
    voting::explain(history, findings);
    connections::explain(history, &witnesses, &explained, findings);
    clients::explain(history, &undone, findings);
    guarantees::check(history, order, findings);
    resets::check_standalone(history, findings);
    timeouts::check(history, settings, findings);
    members::check(history, findings);
    clocks::check(history, order, findings);
}
