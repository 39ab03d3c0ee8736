//! Link quality: the delay, jitter and packet loss from one host to another.

use std::sync::Arc;

use zablab_core::sorted::SortedMap;
use zablab_core::types::MonoTime;

use super::Net;
use crate::simulation::ids::{HalfConnectionId, Host};

/// The initial TCP retransmission timeout in µs, which doubles with each retry. This is Linux's
/// minimum (`TCP_RTO_MIN`).
pub(super) const RETRANSMIT_US: u64 = 200_000;

/// The delay, jitter and packet loss of one direction of a link.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub struct LinkQuality {
    /// The base delay in µs.
    pub delay_us: u64,
    /// The maximum random extra delay in µs.
    pub jitter_us: u64,
    /// The packet loss rate in percent.
    pub loss_percent: u32,
}

impl Net {
    /// Returns this network with the given delays in µs, by sender and receiver.
    pub(crate) fn with_site_latencies(self, latencies: SortedMap<(Host, Host), u64>) -> Net {
        Net { site_latencies: Arc::new(latencies), ..self }
    }

    /// Returns the quality of one direction of a link without faults.
    pub fn configured_quality(&self, from: Host, to: Host) -> LinkQuality {
        match self.site_latencies.get(&(from, to)) {
            Some(&delay_us) => LinkQuality { delay_us, ..self.default_quality },
            None => self.default_quality,
        }
    }

    /// Iterates over the directions that a fault has changed, as (sender, receiver, quality).
    pub fn quality_overrides(&self) -> impl Iterator<Item = (Host, Host, LinkQuality)> {
        self.quality_overrides.iter().map(|((from, to), quality)| (*from, *to, *quality))
    }

    pub(super) fn quality_mut(&mut self, from: Host, to: Host) -> &mut LinkQuality {
        let configured = self.configured_quality(from, to);
        self.quality_overrides.entry((from, to)).or_insert(configured)
    }

    /// Returns the current quality of a half-connection.
    pub(super) fn quality(&self, lane: HalfConnectionId) -> LinkQuality {
        let Some(link) = self.links.get(&lane.link) else { return self.default_quality };
        self.current_quality(link.end(lane.to.other()).host, link.end(lane.to).host)
    }

    /// Returns the current quality of one direction of a link.
    pub(crate) fn current_quality(&self, from: Host, to: Host) -> LinkQuality {
        let changed = self.quality_overrides.get(&(from, to)).copied();
        changed.unwrap_or_else(|| self.configured_quality(from, to))
    }

    /// Samples the delay of a packet, in µs.
    pub(super) fn sample_delay(&mut self, quality: LinkQuality) -> u64 {
        quality.delay_us + self.random_up_to(quality.jitter_us)
    }

    /// Samples whether a packet is lost.
    pub(super) fn sample_loss(&mut self, quality: LinkQuality) -> bool {
        let percent = u64::from(quality.loss_percent);
        percent > 0 && self.prng.below(100) < percent
    }

    /// Samples the delay that retransmissions add, in µs. It is capped at the sender's timeout,
    /// because total loss is modeled as a partition.
    pub(super) fn sample_retransmission_delay(&mut self, quality: LinkQuality) -> u64 {
        let mut waited = 0;
        while waited < self.send_timeout_us && self.sample_loss(quality) {
            waited = 2 * waited + RETRANSMIT_US;
        }
        waited.min(self.send_timeout_us)
    }

    /// Changes a message's arrival time. On a connection, other messages are moved as needed to
    /// preserve the order.
    pub(super) fn retime(&mut self, lane: HalfConnectionId, seq: u64, due: MonoTime) {
        let Some(link) = self.links.get_mut(&lane.link) else { return };
        let in_order = !link.datagrams;
        let target = link.half_connection_mut(lane.to);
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
        if in_order { self.dirty.push(lane) } else { self.mark_datagram_dirty(lane, seq) }
    }
}
