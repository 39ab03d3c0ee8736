//! Remembers when a client tried in vain to connect, unless an outage explains all of that time.

use zablab_core::sorted::SortedMap;
use zablab_core::types::MonoTime;

use super::push_recent;
use crate::simulation::ids::ClientId;

/// A client that is back sooner has only changed its server.
const OFFLINE_MIN_US: u64 = 3_000_000;

#[derive(Clone, Debug)]
pub(crate) struct OfflinePeriod {
    pub(crate) client: ClientId,
    pub(crate) began: MonoTime,
    /// The time up to which the period is known to have lasted.
    pub(crate) until: MonoTime,
    /// False during an outage.
    is_serving: bool,
    /// For how long the ensemble has served, up to `until`.
    served_us: u64,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct OfflinePeriods {
    pub(crate) current: SortedMap<ClientId, OfflinePeriod>,
    /// The recent long periods that have ended, oldest first.
    pub(crate) past: Vec<OfflinePeriod>,
    /// The start and the end of every period that has ended.
    ended: Vec<(ClientId, MonoTime, MonoTime)>,
}

impl OfflinePeriods {
    /// Returns the start and the end of each time that a client has tried to connect.
    pub(crate) fn periods(
        &self,
        client: ClientId,
    ) -> impl Iterator<Item = (MonoTime, Option<MonoTime>)> {
        let past = self.ended.iter().filter(move |it| it.0 == client);
        let current = self.current.get(&client).map(|it| (it.began, None));
        past.map(|(_, from, to)| (*from, Some(*to))).chain(current)
    }

    /// `is_serving` is false during an outage.
    pub(crate) fn on_offline(&mut self, client: ClientId, is_serving: bool, now: MonoTime) {
        let period = self.current.entry(client).or_insert_with(|| OfflinePeriod {
            client,
            began: now,
            until: now,
            is_serving,
            served_us: 0,
        });
        period.extend_to(now);
        period.is_serving = is_serving;
    }

    /// Called when a client is connected or has stopped trying.
    pub(crate) fn end(&mut self, client: ClientId, now: MonoTime) {
        let Some(mut period) = self.current.remove(&client) else { return };
        period.extend_to(now);
        self.ended.push((client, period.began, now));
        if period.served_us >= OFFLINE_MIN_US {
            push_recent(&mut self.past, period);
        }
    }
}

impl OfflinePeriod {
    fn extend_to(&mut self, now: MonoTime) {
        if self.is_serving {
            self.served_us += now.0 - self.until.0;
        }
        self.until = now;
    }
}
