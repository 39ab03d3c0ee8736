//! The conditions of the endings in which Paxos chooses no value, or two.

use zablab_core::paxos::{ReadStatus, Stage};
use zablab_sim::frames::sentence::{Quorum, Sentence as S};

use crate::truth::facts::*;

pub fn holds(sentence: &S, it: &Facts<'_>) -> Option<bool> {
    let Facts { after, host, sid, past, .. } = *it;
    let acceptors = after.config().acceptors().count();
    let chosen = || {
        let proposals = past.chronicle.acceptances.iter();
        proposals.filter(|(_, by)| 2 * by.len() > acceptors).map(|((_, value), _)| value)
    };
    // An acceptance counts only once it is durable, which the checker knows.
    let is_chosen = after.checker().chosen().is_some();
    let rejections = || past.order.iter().filter(|it| it.kind == "NACK");
    Some(match *sentence {
        S::NothingChosen => !is_chosen,
        S::SomethingChosen => is_chosen && chosen().next().is_some(),
        S::ValuesChosen { ref first, ref second } => {
            let is_among_chosen = |text| chosen().any(|it| shows(text, Some(it.as_bytes())));
            first != second
                && shows(first, Some(after.checker().chosen()?.as_bytes()))
                && is_among_chosen(first)
                && is_among_chosen(second)
        }
        S::TwoValues => chosen().any(|value| Some(value) != chosen().next()),
        S::ChosenButUnread => is_chosen && after.paxos(sid)?.reading == ReadStatus::Failed,

        S::Duel { ref group } => {
            let is_rejected = |proposer| rejections().any(|it| it.to == proposer);
            !is_chosen && group.count > 1 && group.servers.iter().all(|it| is_rejected(*it))
        }
        S::BallotsPreempted { count } => count > 1 && rejections().count() >= count as usize,
        S::NeedsAcceptors { phase, quorum: Quorum { have, need, all } } => {
            let has_promises = matches!(after.paxos(sid)?.stage, Stage::Ready | Stage::Accepting);
            let counted = after.paxos(sid)?.counted.len() as u32;
            (phase == 2) == has_promises
                && acceptors == all as usize
                && need == all / 2 + 1
                && have < need
                && have <= counted
        }
        S::LastMessagesLost { ref group } => group.servers.iter().all(|acceptor| {
            let last = past.order.iter().rfind(|it| (it.from, it.to) == (host, *acceptor));
            last.is_some_and(|last| past.deliveries_to(*acceptor).all(|(_, it)| it.id != last.id))
        }),
        S::WasPreempted => {
            after.paxos(sid)?.stage == Stage::Refused && rejections().any(|it| it.to == host)
        }
        S::ForgotAttempt => after.paxos(sid)?.stage == Stage::Idle && past.has_restarted(sid),
        _ => return None,
    })
}
