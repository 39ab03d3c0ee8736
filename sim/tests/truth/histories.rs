//! The conditions of the narration's sentences about errors and reconfigs.

use zablab_core::trace::Role;
use zablab_core::txn::Txn;
use zablab_sim::frames::sentence::Sentence as S;
use zablab_sim::simulation::ids::Host::Server;

use super::facts::*;
use super::summaries::all;

pub fn holds(sentence: &S, it: &Facts<'_>) -> Option<bool> {
    let Facts { before, after, sid, .. } = *it;
    let active = || process(after, sid)?.membership().ensemble.as_ref();
    let next = || process(after, sid)?.membership().next.as_ref();
    Some(match *sentence {
        S::ProposedError { zxid, error } | S::CommittedError { zxid, error } => {
            let is_error = |txn: &Txn| *txn == Txn::Error(error.0);
            let records_it = match &record(after, sid, zxid)?.txn {
                Txn::Multi(parts) => parts.iter().any(is_error),
                txn => is_error(txn),
            };
            records_it && (matches!(sentence, S::ProposedError { .. }) || it.is_committed(zxid))
        }

        S::AddsVoters { ref group } => {
            let (old, new) = (active()?, next()?);
            all(group, |sid| new.is_voter(sid) && !old.is_voter(sid))
        }
        S::AddsObservers { ref group } => {
            let new = next()?;
            all(group, |sid| new.servers.contains_key(&sid) && !new.is_voter(sid))
        }
        S::RemovesMembers { ref group } => {
            let (old, new) = (active()?, next()?);
            all(group, |sid| old.servers.contains_key(&sid) && !new.servers.contains_key(&sid))
        }
        S::KeepsMembers => active()?.voters().eq(next()?.voters()),
        S::NewVoters { ref group } => active()?.voters().map(Server).eq(group.servers.clone()),
        S::LeaderMustHandOver => !active()?.is_voter(sid),
        S::LeadsByDesignation => {
            after.role(sid)? == Role::Leading && before.role(sid)? != Role::Looking
        }
        S::LeavesForSuccessor => before.role(sid)? == Role::Following,
        _ => return None,
    })
}
