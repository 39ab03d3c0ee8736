//! The conditions of the sentences in endings and in the fates of clients.
//!
//! A sentence that no module here knows is false, and `catalog` requires each one to occur. So a
//! new sentence fails a test until it has both a condition and a run.

mod clients;
mod data;
mod fates;
mod offline;
mod outages;
mod paxos;
mod requests;
mod servers;
mod sessions;
mod violations;

use zablab_core::types::ServerId;
use zablab_sim::frames::sentence::{Operation, Sentence as S, SentenceArg};
use zablab_sim::simulation::client::Call;
use zablab_sim::simulation::ids::Host;

use super::facts::{Facts, client_of};

/// "Stuck", "keeps" and "cannot" are about a state that has lasted this long.
const LASTING_US: u64 = 3_000_000;

/// Returns `None` if the sentence is about another subject, or something that it names is missing.
type Conditions = fn(&S, &Facts<'_>) -> Option<bool>;

const SUBJECTS: [Conditions; 10] = [
    servers::holds,
    outages::holds,
    offline::holds,
    data::holds,
    violations::holds,
    clients::holds,
    requests::holds,
    sessions::holds,
    fates::holds,
    paxos::holds,
];

pub fn holds(sentence: &S, it: &Facts<'_>) -> Option<bool> {
    match sentence {
        S::SameHarm { group } => Some(group.servers.iter().all(|host| fares_alike(*host, it))),
        S::AlsoAffected { group } => Some(group.servers.iter().all(|host| is_affected(*host, it))),
        _ => SUBJECTS.iter().find_map(|conditions| conditions(sentence, it)),
    }
}

pub fn has_lost_role(sid: ServerId, it: &Facts<'_>) -> bool {
    servers::attempts_of(sid, it).iter().any(|attempt| attempt.has_served)
}

/// Returns true if everything that precedes "The same is true of" is true of a host.
fn fares_alike(host: Host, it: &Facts<'_>) -> bool {
    let before = it.passage.iter().take_while(|it| !matches!(it.sentence, S::SameHarm { .. }));
    let mut repeated: Vec<_> = before.cloned().collect();
    for statement in &mut repeated {
        statement.host = Some(host);
    }
    let facts = Facts { passage: &repeated, ..it.about(host) };
    repeated.iter().all(|it| super::conditions::holds(&it.sentence, &facts) == Some(true))
}

/// "This also affects" stands for further sentences of the kind before it. A host is affected if
/// such a sentence is true of it, or if a fault or the harm itself concerns it.
fn is_affected(host: Host, it: &Facts<'_>) -> bool {
    let state = it.past.chronicle.now();
    let is_stopped =
        matches!(host, Host::Server(sid) if !state.is_running(sid) || !state.serves(sid));
    let has_slow_link =
        it.after.net().quality_overrides().any(|(from, to, _)| from == host || to == host);
    let is_in_harm = it.passage.iter().take(2).any(|statement| {
        let args = statement.sentence.args().0;
        args.iter().any(|(_, arg)| matches!(arg, SentenceArg::Hosts(all) if all.contains(&host)))
    });
    is_stopped
        || has_slow_link
        || is_in_harm
        || state.blocked.iter().any(|(from, to)| *from == host || *to == host)
        || it.passage.iter().skip(1).any(|statement| {
            !matches!(statement.sentence, S::SameHarm { .. } | S::AlsoAffected { .. })
                && super::conditions::holds(&statement.sentence, &it.about(host)) == Some(true)
        })
}

impl Facts<'_> {
    /// Returns the first sentence of the ending or fate, to which the others refer.
    fn harm(&self) -> Option<&S> {
        Some(&self.passage.first()?.sentence)
    }

    /// Returns the host's calls, oldest first.
    fn history(&self) -> &[Call] {
        client_of(self.after, self.host).map_or(&[], |client| client.history())
    }

    /// Returns true if servers are a quorum of the committed configuration.
    fn is_quorum(&self, servers: &[ServerId]) -> bool {
        self.past.chronicle.now().is_quorum(servers)
    }

    /// Returns true if the present state has had a property for [`LASTING_US`].
    fn has_long_been(&self, is_true: impl Fn(&super::chronicle::State) -> bool) -> bool {
        let since = self.past.chronicle.while_true(is_true).first().map(|it| it.at);
        since.is_some_and(|at| self.after.now().0 - at.0 >= LASTING_US)
    }
}

fn is_call(call: &Call, op: &Operation) -> bool {
    call.request.op().to_wire() == op.0 && call.request.path().map(|it| &**it) == op.1.as_deref()
}

fn code_of(call: &Call) -> Option<i32> {
    Some(call.returned.as_ref()?.1.code())
}
