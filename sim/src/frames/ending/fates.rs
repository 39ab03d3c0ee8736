//! Says what became of each client whose session has met an outage or lost its connection.

use zablab_core::client::SessionState;

use super::sessions::why_lost;
use super::{State, general};
use crate::client::Client;
use crate::frames::overview::ClientFateFrame;
use crate::frames::sentence::{Decimal, Group, Possessions, Sentence, Statement};
use crate::ids::{ClientId, Host};
use crate::world::World;
use crate::world::history::sessions::{Holdings, Interruption, LostSession, Recovery};

/// With more lines than this, the clients that have fared alike share one.
const SEPARATE_LINES_MAX: usize = 5;

impl State<'_> {
    pub(in crate::frames) fn client_fates(&self) -> Vec<ClientFateFrame> {
        let interruptions = &self.scene.world.history().sessions.interruptions;
        let fates: Vec<ClientFateFrame> =
            interruptions.iter().filter_map(|(id, it)| fate_of(self, *id, it)).collect();
        if fates.len() > SEPARATE_LINES_MAX { merge_alike(fates) } else { fates }
    }
}

fn fate_of(state: &State<'_>, id: ClientId, event: &Interruption) -> Option<ClientFateFrame> {
    let world = state.scene.world;
    let host = Host::Client(id);
    let sessions = &world.history().sessions;
    let client = world.client(id)?;
    let contact = sessions.contacts.get(&id).filter(|it| it.session == event.session);
    let open_contact = if client.needs_session() { None } else { contact };

    let lost = sessions.lost.iter().rfind(|it| (it.client, it.session) == (id, event.session));
    let mut statements = match (lost, open_contact) {
        (Some(lost), _) => of_lost_session(state, lost, event.holdings),
        (None, Some(_)) => {
            let sentences = of_open_session(state, id, client, event)?;
            sentences.into_iter().map(|it| it.at(host)).collect()
        }
        // The client has closed its session or crashed since.
        (None, None) => return None,
    };

    let java_limit_ms =
        event.java_limit_ms.or_else(|| open_contact?.exceeded_java_limit_ms(world.now()));
    if let Some(ms) = java_limit_ms {
        let seconds = Decimal((ms + 50) / 100, 1);
        statements.push(Sentence::JavaWouldGiveUp { seconds }.at(host));
    }

    let is_notable = java_limit_ms.is_some()
        || event.holdings != Holdings::default()
        || matches!(event.recovery, Some(Recovery::TimeoutRestarted(_)));
    let is_notable = is_notable && lost.is_none() && client.connected_server().is_some();
    Some(ClientFateFrame { host, is_notable, statements })
}

fn of_lost_session(state: &State<'_>, lost: &LostSession, had: Holdings) -> Vec<Statement> {
    let host = Host::Client(lost.client);
    // The znodes stay until a leader has committed the expiry.
    let remain = state.scene.world.holdings(lost.client, lost.session).ephemerals;
    let ephemerals = (had.ephemerals || lost.ephemeral.is_some()) && !remain;
    let what = possessions(Holdings { ephemerals, ..had });

    let mut statements = vec![Sentence::FateLost { what }.at(host)];
    statements.append(&mut why_lost(lost));
    match state.scene.clients.get(&lost.client) {
        Some(client) if client.session.is_some_and(|it| it != lost.session) => {
            statements.push(Sentence::HasNewSession.at(host));
        }
        Some(client) if client.expired_unaware => statements.push(Sentence::IsUnaware.at(host)),
        _ => {}
    }
    statements
}

/// Returns `None` while the outcome is still open.
fn of_open_session(
    state: &State<'_>,
    id: ClientId,
    client: &Client,
    event: &Interruption,
) -> Option<Vec<Sentence>> {
    let world = state.scene.world;
    let had = event.holdings;
    let has = world.holdings(id, event.session);
    let has_watches = state.scene.clients.get(&id).is_some_and(|it| !it.watches.is_empty());
    let kept = Holdings {
        ephemerals: had.ephemerals && has.ephemerals,
        watches: had.watches && has_watches,
        locks: had.locks && has.locks,
    };
    if !is_known(world, id, event) {
        return None;
    }

    if client.state() == Some(SessionState::Connecting) {
        let outlook = if state.ensemble.available {
            Sentence::MustReconnect
        } else {
            Sentence::NoExpiryWithoutLeader
        };
        return Some(vec![Sentence::FateWaiting { what: possessions(kept) }, outlook]);
    }
    // A client can be connected to a server that is about to give up.
    let server = client.connected_server()?;
    let leader = state.scene.up(server)?.leader.unwrap_or(server);
    if !state.ensemble.available || state.ensemble.leader != Some(leader) {
        return None;
    }

    let drops_watches = client.drops_watches() && event.recovery.is_some();
    let kept = Holdings { watches: kept.watches && !drops_watches, ..kept };
    let mut sentences = vec![Sentence::FateKept { what: possessions(kept) }];
    sentences.push(match event.recovery {
        None => Sentence::StayedConnected,
        Some(Recovery::InTime) => Sentence::ReconnectedInTime,
        Some(Recovery::TimeoutRestarted(server)) => Sentence::TimeoutRestarted { server },
    });
    if had.watches && drops_watches {
        sentences.push(Sentence::WatchDropped);
    } else if kept.watches && event.recovery.is_some() {
        sentences.push(Sentence::WatchesSetAgain);
    }
    Some(sentences)
}

/// A global session is in the committed state, unless data has been lost. A local one is known to
/// be there only while its client is connected.
fn is_known(world: &World, id: ClientId, event: &Interruption) -> bool {
    world.committed().database.sessions.contains_key(&event.session)
        || event.recovery.is_some()
            && world.history().of(Host::Client(id)).inactive_us(world.now()) == 0
}

fn possessions(holdings: Holdings) -> Possessions {
    let code = match (holdings.ephemerals, holdings.watches, holdings.locks) {
        (false, false, false) => "has.session",
        (true, false, false) => "has.ephemerals",
        (false, true, false) => "has.watches",
        (false, false, true) => "has.locks",
        (true, true, false) => "has.ephemerals.watches",
        (true, false, true) => "has.ephemerals.locks",
        (false, true, true) => "has.watches.locks",
        (true, true, true) => "has.all",
    };
    Possessions { code }
}

fn merge_alike(fates: Vec<ClientFateFrame>) -> Vec<ClientFateFrame> {
    let mut groups: Vec<(ClientFateFrame, Vec<Host>)> = Vec::new();
    for fate in fates {
        let sentences = fate.statements.iter().map(|it| &it.sentence);
        let is_alike = |first: &ClientFateFrame| {
            first.statements.iter().map(|it| &it.sentence).eq(sentences.clone())
        };
        match groups.iter_mut().find(|(first, _)| is_alike(first)) {
            Some((_, others)) => others.push(fate.host),
            None => groups.push((fate, Vec::new())),
        }
    }

    let mut merged = Vec::new();
    for (mut fate, others) in groups {
        if !others.is_empty() {
            fate.statements.push(general(Sentence::SameHarm { group: Group::from_hosts(others) }));
        }
        merged.push(fate);
    }
    merged
}
