//! The endings in which a client has long been without a connection, not only in an outage.

use zablab_core::types::MonoTime;

use super::repetitions::separate_repetitions;
use super::{HarmKind, State, general, seconds};
use crate::frames::occurrence::{Occurrence, Period};
use crate::frames::overview::EndingFrame;
use crate::frames::sentence::Sentence;
use crate::simulation::ids::Host;
use crate::simulation::world::history::{OfflinePeriod, ServerProblem};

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

/// Returns true if this run has such a period of another run, even if it has not ended here, or has
/// cost the session.
pub(super) fn has_period(state: &State<'_>, wanted: &Occurrence) -> bool {
    let world = state.scene.world;
    let offline = &world.history().offline;
    let lasting = offline.current.values().map(|it| (it, world.now()));
    offline.past.iter().map(|it| (it, it.until)).chain(lasting).any(|(period, end)| {
        let time = Period::new(period.began, end);
        period.is_long(end)
            && time.overlaps(wanted.period)
            && !time.is_much_shorter_than(wanted.period)
            && wanted.key == describe(state, period).id
    })
}

/// Returns since when a client has been trying to connect, if it is.
pub(super) fn since(state: &State<'_>, host: Host) -> Option<MonoTime> {
    let Host::Client(id) = host else { return None };
    Some(state.scene.world.history().offline.current.get(&id)?.began)
}

fn describe(state: &State<'_>, period: &OfflinePeriod) -> EndingFrame {
    let host = Host::Client(period.client);
    let mut mechanism = Vec::new();
    for problem in [
        ServerProblem::Down,
        ServerProblem::Paused,
        ServerProblem::Unreachable,
        ServerProblem::NotServing,
    ] {
        let group = state.scene.group(&|sid| period.problems.contains(&(sid, problem)));
        if group.count > 0 {
            mechanism.push(match problem {
                ServerProblem::Down => general(Sentence::ServersWereDown { group }),
                ServerProblem::Paused => general(Sentence::ServersWerePaused { group }),
                ServerProblem::Unreachable => Sentence::ServersWereUnreachable { group }.at(host),
                ServerProblem::NotServing => general(Sentence::ServersWereNotServing { group }),
            });
        }
    }

    let harm = Sentence::WasOffline { seconds: seconds(period.until.0 - period.began.0) }.at(host);
    let subject = format!("{host} earlier");
    let ending = EndingFrame::new(HarmKind::CannotConnect, &subject, harm, period.began);
    let ending = ending.until(period.until).during(Period::new(period.began, period.until));
    EndingFrame { has_passed: true, ..ending.explained_by(mechanism) }
}
