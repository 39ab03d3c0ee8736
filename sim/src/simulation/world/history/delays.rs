//! Remembers each client's slowest request, among those that no outage or lost connection explains.

use zablab_core::sorted::SortedMap;
use zablab_core::types::MonoTime;
use zablab_core::wire::client::Request;

use super::offline::OfflinePeriods;
use super::service::Service;
use crate::simulation::client::Call;
use crate::simulation::ids::ClientId;

/// A request that is answered sooner has met only an ordinary failover, or a distant server.
const DELAY_MIN_US: u64 = 3_000_000;

#[derive(Clone, Debug)]
pub(crate) struct Delay {
    pub(crate) request: Request,
    pub(crate) called: MonoTime,
    pub(crate) answered: MonoTime,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Delays {
    pub(crate) longest: SortedMap<ClientId, Delay>,
}

impl Delay {
    pub(crate) fn duration_us(&self) -> u64 {
        self.answered.0 - self.called.0
    }
}

impl Delays {
    /// Called when a server's reply to `call` arrives.
    pub(crate) fn on_answered(
        &mut self,
        client: ClientId,
        call: &Call,
        service: &Service,
        offline: &OfflinePeriods,
        now: MonoTime,
    ) {
        let waited_us = now.0.saturating_sub(call.called.0);
        let longest_us = self.longest.get(&client).map_or(0, Delay::duration_us);
        if waited_us < DELAY_MIN_US.max(longest_us) {
            return;
        }

        let outage_us = service.outage_us_since(call.called, now);
        let mut periods = offline.past.iter();
        let was_offline = periods.any(|it| it.client == client && it.until >= call.called);
        if waited_us >= outage_us + DELAY_MIN_US && !was_offline {
            let delay = Delay { request: call.request.clone(), called: call.called, answered: now };
            self.longest.insert(client, delay);
        }
    }
}
