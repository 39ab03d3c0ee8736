//! The endings in which a client has long been without a connection, not only in an outage.

use zablab_core::types::MonoTime;

use super::repetitions::separate_repetitions;
use super::{HarmKind, Query, State, seconds};
use crate::frames::overview::EndingFrame;
use crate::frames::sentence::Sentence;
use crate::simulation::ids::Host;
use crate::simulation::world::history::OfflinePeriod;

/// Finds the periods that are over. A lost session is the worse harm of the same period.
pub(super) fn past(state: &State<'_>) -> Vec<EndingFrame> {
    let history = state.scene.world.history();
    let has_lost_session = |period: &OfflinePeriod| {
        let mut lost = history.sessions.lost.iter();
        lost.any(|it| it.client == period.client && (period.began..=period.until).contains(&it.at))
    };
    let periods = history.offline.past.iter().filter(|it| !has_lost_session(it));
    let mut endings: Vec<EndingFrame> = periods.map(|it| describe(state, it)).collect();
    separate_repetitions(&mut endings);
    endings
}

/// Returns since when a client has been trying to connect, if it is.
pub(super) fn since(state: &State<'_>, host: Host) -> Option<MonoTime> {
    let Host::Client(id) = host else { return None };
    Some(state.scene.world.history().offline.current.get(&id)?.began)
}

/// Measures a harm by the time that its client has been trying to connect.
pub(super) fn with_query(state: &State<'_>, ending: EndingFrame) -> EndingFrame {
    let Some(host @ Host::Client(id)) = ending.harm.host else { return ending };
    let Some(began) = since(state, host) else { return ending };
    EndingFrame { query: Query::of_connection(state.scene.world, id, began), ..ending }
}

fn describe(state: &State<'_>, period: &OfflinePeriod) -> EndingFrame {
    let host = Host::Client(period.client);
    let harm = Sentence::WasOffline { seconds: seconds(period.until.0 - period.began.0) }.at(host);
    let subject = format!("{host} earlier");
    EndingFrame {
        has_passed: true,
        query: Query::of_connection(state.scene.world, period.client, period.began),
        ..EndingFrame::new(HarmKind::CannotConnect, &subject, harm, period.began)
            .until(period.until)
    }
}
