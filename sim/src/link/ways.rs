//! How good the way from one host to another is: how long it takes, and how much it loses.

use zablab_core::types::Mono;

use super::Net;
use crate::names::{Host, LaneId};

/// After how long TCP sends again what was lost, in µs, and twice as long each further time: the
/// least that Linux waits (`TCP_RTO_MIN`).
const RETRANSMIT_US: u64 = 200_000;

/// What a way does to each message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct Quality {
    /// How long it takes.
    pub delay_us: u64,
    /// The most that chance adds to that.
    pub jitter_us: u64,
    /// How many of a hundred packets are lost.
    pub loss_percent: u32,
}

impl Net {
    /// Of all ways that no fault has changed.
    pub fn usual_quality(&self) -> Quality {
        self.usual
    }

    /// The ways that a fault has changed: from whom, to whom, and to what.
    pub fn changed_ways(&self) -> impl Iterator<Item = (Host, Host, Quality)> {
        self.ways.iter().map(|((from, to), quality)| (*from, *to, *quality))
    }

    pub(super) fn quality_mut(&mut self, from: Host, to: Host) -> &mut Quality {
        self.ways.entry((from, to)).or_insert(self.usual)
    }

    fn quality(&self, lane: LaneId) -> Quality {
        let Some(link) = self.links.get(&lane.link) else { return self.usual };
        let way = (link.end(lane.to.other()).host, link.end(lane.to).host);
        self.ways.get(&way).copied().unwrap_or(self.usual)
    }

    /// How long the next packet on a lane takes, in µs.
    pub(super) fn draw_delay(&mut self, lane: LaneId) -> u64 {
        let quality = self.quality(lane);
        quality.delay_us + self.draw(quality.jitter_us)
    }

    /// Whether the next packet on a lane is lost.
    pub(super) fn draw_loss(&mut self, lane: LaneId) -> bool {
        let percent = u64::from(self.quality(lane).loss_percent);
        percent > 0 && self.prng.below(100) < percent
    }

    /// How long a connection needs until one of its attempts is not lost, in µs. It is never
    /// longer than a sender waits: a way that lets nothing through is a cut.
    pub(super) fn draw_retransmissions(&mut self, lane: LaneId) -> u64 {
        let mut waited = 0;
        while waited < self.give_up_us && self.draw_loss(lane) {
            waited = 2 * waited + RETRANSMIT_US;
        }
        waited.min(self.give_up_us)
    }

    /// A message is due at another time. On a connection it takes along what it would overtake,
    /// and holds up what would overtake it.
    pub(super) fn retime(&mut self, lane: LaneId, seq: u64, due: Mono) {
        let Some(link) = self.links.get_mut(&lane.link) else { return };
        let in_order = !link.datagrams;
        let target = link.lane_mut(lane.to);
        if !target.items.iter().any(|item| item.seq == seq) {
            return;
        }
        for item in &mut target.items {
            let is_in_the_way = if item.seq < seq { item.due > due } else { item.due < due };
            if item.seq == seq || (in_order && is_in_the_way) {
                item.due = due;
            }
            target.last_due = item.due;
        }
        match in_order {
            true => self.touched.push(lane),
            false => self.touch_datagram(lane, seq),
        }
    }
}
