//! Narrates server startup, recovery and halts.
//!
//! The core reports these as English log text, which this module maps to translatable message keys.
//! An unrecognized cause gets a generic key.

use zablab_core::types::{ServerId, Zxid};

use super::EventNarration;
use crate::disk::DiskFull;
use crate::ids::Host;
use crate::lab::frames::narration_item::NarrationItem;
use crate::lab::frames::step_context::StepContext;

/// Substrings of the core's messages, and their message keys. The first match wins.
const HALT_KEYS: [(&str, &str); 4] = [
    ("no space left", "halted.full"),
    ("does not come after", "halted.gap"),
    ("the sync failed", "halted.sync"),
    ("counter", "halted.counter"),
];
const START_KEYS: [(&str, &str); 4] = [
    ("damaged", "started.harmed"),
    ("ends with an incomplete record", "started.torn"),
    ("digest", "started.digest"),
    ("starting with an empty database", "started.empty"),
];

pub(super) fn narrate_start(
    scene: &StepContext<'_>,
    sid: ServerId,
    notes: &[String],
) -> EventNarration {
    let up = scene.servers.get(&sid).and_then(|frame| frame.up.as_ref());
    let last = up.map_or(Zxid::ZERO, |up| up.last_logged);
    let plain = if last == Zxid::ZERO { "started.empty" } else { "started" };
    let known = START_KEYS.iter().find(|(part, _)| notes.iter().any(|note| note.contains(part)));
    let key = known.map_or(plain, |(_, code)| *code);
    NarrationItem::new(key, Host::Server(sid)).zxid("last", last).into()
}

pub(super) fn narrate_halt(sid: ServerId, why: &str) -> EventNarration {
    let known = HALT_KEYS.iter().find(|(part, _)| why.contains(part));
    NarrationItem::new(known.map_or("halted", |(_, code)| *code), Host::Server(sid)).into()
}

/// Narrates a failed recovery or a rejected write.
pub(super) fn narrate_rejection(host: Host, why: &str) -> EventNarration {
    if why == DiskFull.to_string() {
        return NarrationItem::new("refused.full", host).into();
    }
    let is_gap = why.contains("does not come after");
    NarrationItem::new(if is_gap { "refused.gap" } else { "refused.damaged" }, host).into()
}
