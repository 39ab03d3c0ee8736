//! Remembers when each server was outside the ensemble, which is until its broadcast phase begins.

use zablab_core::types::{MonoTime, ServerId};

#[derive(Clone, Debug, Default)]
pub(crate) struct Absences {
    /// The times at which a server has joined and left, in turn.
    changes: Vec<(ServerId, MonoTime)>,
}

impl Absences {
    pub(super) fn on_change(&mut self, sid: ServerId, now: MonoTime) {
        self.changes.push((sid, now));
    }

    /// Returns the start and the end of each absence of a server.
    pub(crate) fn periods(
        &self,
        sid: ServerId,
    ) -> impl Iterator<Item = (MonoTime, Option<MonoTime>)> {
        let own = self.changes.iter().filter(move |it| it.0 == sid).map(|it| it.1);
        let mut times = std::iter::once(MonoTime(0)).chain(own);
        std::iter::from_fn(move || Some((times.next()?, times.next())))
    }
}
