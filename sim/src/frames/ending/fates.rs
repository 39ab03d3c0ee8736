//! Says what became of each client whose session has met an outage or lost its connection.

use super::{State, general};
use crate::frames::overview::ClientFateFrame;
use crate::frames::sentence::{Decimal, Group, Possessions, Sentence, Statement};
use crate::simulation::ids::Host;
use crate::simulation::world::fates::{Awareness, Fate, SessionOutcome, WatchOutcome};
use crate::simulation::world::history::sessions::{Holdings, Recovery};

/// With more lines than this, the clients that have fared alike share one.
const SEPARATE_LINES_MAX: usize = 5;

impl State<'_> {
    pub(in crate::frames) fn client_fates(&self) -> Vec<ClientFateFrame> {
        let fates: Vec<ClientFateFrame> = self.scene.world.fates().map(describe).collect();
        if fates.len() > SEPARATE_LINES_MAX { merge_alike(fates) } else { fates }
    }
}

fn describe(fate: Fate<'_>) -> ClientFateFrame {
    let host = Host::Client(fate.client);
    let mut statements = state_outcome(&fate);
    if let Some(path) = fate.lost_lock {
        statements.push(Sentence::LockIsGone { path: path.to_string() }.at(host));
    }
    if let Some(ms) = fate.java_limit_ms {
        let seconds = Decimal((ms + 50) / 100, 1);
        statements.push(Sentence::JavaWouldGiveUp { seconds }.at(host));
    }

    let is_notable = match fate.outcome {
        SessionOutcome::Lost(..) | SessionOutcome::Disconnected { .. } => false,
        SessionOutcome::Reconnected(Recovery::TimeoutRestarted(_), _) => true,
        SessionOutcome::StayedConnected | SessionOutcome::Reconnected(Recovery::InTime, _) => {
            fate.had_holdings || fate.java_limit_ms.is_some()
        }
    };
    ClientFateFrame { host, is_notable, statements }
}

fn state_outcome(fate: &Fate<'_>) -> Vec<Statement> {
    let what = possessions(fate.holdings);
    let mut sentences = Vec::new();
    match fate.outcome {
        SessionOutcome::Lost(awareness) => {
            // The list of harms says why.
            sentences.push(Sentence::FateLost { what });
            match awareness {
                Awareness::Unaware => sentences.push(Sentence::IsUnaware),
                Awareness::Aware => {}
                Awareness::HasNewSession => sentences.push(Sentence::HasNewSession),
            }
        }
        SessionOutcome::Disconnected { is_in_outage } => {
            sentences.push(Sentence::FateWaiting { what });
            if is_in_outage {
                sentences.push(Sentence::NoExpiryWithoutLeader);
            }
        }
        SessionOutcome::StayedConnected => sentences.push(Sentence::FateKept { what }),
        SessionOutcome::Reconnected(recovery, watches) => {
            sentences.push(Sentence::FateKept { what });
            if let Recovery::TimeoutRestarted(server) = recovery {
                sentences.push(Sentence::TimeoutRestarted { server });
            }
            sentences.extend(watches.map(|outcome| match outcome {
                WatchOutcome::SetAgain => Sentence::WatchesSetAgain,
                WatchOutcome::Dropped => Sentence::WatchDropped,
            }));
        }
    }
    sentences.into_iter().map(|it| it.at(Host::Client(fate.client))).collect()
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
