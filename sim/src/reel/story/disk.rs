//! Narrates server startup, recovery and halts.
//!
//! The core reports these as English log text, which this module maps to translatable message keys.
//! An unrecognized cause gets a generic key.

use zablab_core::types::{ServerId, Zxid};

use super::Telling;
use crate::names::Host;
use crate::reel::beat::Beat;
use crate::reel::scene::Scene;

/// Substrings of the core's messages, and their message keys. The first match wins.
const HALTED: [(&str, &str); 4] = [
    ("no space left", "halted.full"),
    ("does not come after", "halted.gap"),
    ("the sync failed", "halted.sync"),
    ("counter", "halted.counter"),
];
const STARTED: [(&str, &str); 4] = [
    ("damaged", "started.harmed"),
    ("was not written to its end", "started.torn"),
    ("digest", "started.digest"),
    ("the disk is empty", "started.empty"),
];

pub(super) fn started(scene: &Scene<'_>, sid: ServerId, notes: &[String]) -> Telling {
    let up = scene.servers.get(&sid).and_then(|frame| frame.up.as_ref());
    let last = up.map_or(Zxid::ZERO, |up| up.last_logged);
    let plain = if last == Zxid::ZERO { "started.empty" } else { "started" };
    let known = STARTED.iter().find(|(part, _)| notes.iter().any(|note| note.contains(part)));
    let tells = known.map_or(plain, |(_, code)| *code);
    Beat::new(tells, Host::Server(sid)).zxid("last", last).into()
}

pub(super) fn halted(sid: ServerId, why: &str) -> Telling {
    let known = HALTED.iter().find(|(part, _)| why.contains(part));
    Beat::new(known.map_or("halted", |(_, code)| *code), Host::Server(sid)).into()
}

/// Narrates a failed recovery or a rejected write.
pub(super) fn refused(host: Host, why: &str) -> Telling {
    let is_gap = why.contains("does not come after");
    Beat::new(if is_gap { "refused.gap" } else { "refused.damaged" }, host).into()
}
