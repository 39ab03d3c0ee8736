//! Remembers the periods in which the ensemble did not serve, or was split.

use zablab_core::trace::Event;
use zablab_core::types::{MonoTime, ServerId};
use zablab_core::wire::client::Request;

use crate::ids::ClientId;
use crate::simulation::trace::EventKind;

/// A shorter outage is a failover or a restart.
const OUTAGE_MIN_US: u64 = 3_000_000;
/// A shorter overlap of two leaders can be a handover.
const SPLIT_MIN_US: u64 = 1_000_000;

#[derive(Clone, Debug)]
pub(crate) struct Outage {
    began: MonoTime,
    ended: Option<MonoTime>,
    /// The voters that were unavailable while there was no quorum.
    pub(crate) missing: Vec<ServerId>,
    /// The first request that failed during the outage, or was still waiting at its end.
    pub(crate) unserved: Option<(ClientId, Request)>,
}

impl Outage {
    pub(crate) fn duration_us(&self, now: MonoTime) -> u64 {
        self.ended.unwrap_or(now).0 - self.began.0
    }

    pub(crate) fn is_long(&self, now: MonoTime) -> bool {
        self.duration_us(now) >= OUTAGE_MIN_US
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Service {
    /// True if the current step may have begun or ended an outage or a split.
    pub(crate) may_have_changed: bool,
    has_served: bool,
    pub(crate) outage: Option<Outage>,
    /// The last long outage that kept a request from being served.
    pub(crate) past_outage: Option<Outage>,
    split: Option<(MonoTime, Vec<ServerId>)>,
    /// The servers that could commit independently, in a split that is over.
    pub(crate) past_split: Vec<ServerId>,
}

impl Service {
    pub(super) fn on_event(&mut self, event: &EventKind) {
        self.may_have_changed |= match event {
            EventKind::Core(event) => matches!(
                event,
                Event::RoleChanged { .. } | Event::PhaseEntered { .. } | Event::Established { .. }
            ),
            EventKind::FaultInjected(_)
            | EventKind::Started { .. }
            | EventKind::Crashed { .. }
            | EventKind::Stopped { .. } => true,
            _ => false,
        };
    }

    pub(crate) fn on_unavailable(&mut self, missing: &[ServerId], now: MonoTime) {
        if !self.has_served {
            return;
        }
        let first = Outage { began: now, ended: None, missing: Vec::new(), unserved: None };
        let outage = self.outage.get_or_insert(first);
        outage.missing.retain(|sid| !missing.contains(sid));
        outage.missing.extend_from_slice(missing);
    }

    pub(crate) fn on_unserved(&mut self, client: ClientId, request: &Request) {
        if let Some(outage) = &mut self.outage {
            outage.unserved.get_or_insert_with(|| (client, request.clone()));
        }
    }

    pub(crate) fn on_available(&mut self, now: MonoTime) {
        self.has_served = true;
        if let Some(outage) = self.outage.take()
            && outage.is_long(now)
            && outage.unserved.is_some()
        {
            self.past_outage = Some(Outage { ended: Some(now), ..outage });
        }
    }

    /// Takes the servers that can commit now.
    pub(crate) fn on_leaders(&mut self, leaders: Vec<ServerId>, now: MonoTime) {
        if leaders.len() > 1 {
            self.split.get_or_insert((now, leaders));
        } else if let Some((began, leaders)) = self.split.take()
            && now.0 - began.0 >= SPLIT_MIN_US
        {
            self.past_split = leaders;
        }
    }
}
