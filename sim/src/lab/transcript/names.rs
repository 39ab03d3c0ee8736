//! Resolves the clients, sessions and messages that sentences refer to by id.

use std::collections::BTreeMap;

use zablab_core::types::SessionId;

use crate::frames::sentence::SentenceArg;
use crate::frames::{Frame, MessageFrame, MessageId};
use crate::script::syntax::actions::ClientNames;
use crate::simulation::ids::Host;
use crate::simulation::paxos::process_name;

/// What the ids in a run's sentences stand for.
#[derive(Debug, Default)]
pub struct Names {
    clients: ClientNames,
    /// True if the servers are Paxos processes, which have other names.
    is_paxos: bool,
    /// The owner is `None` if several clients have had the session's id.
    owners: BTreeMap<SessionId, Option<Host>>,
    in_flight: BTreeMap<MessageId, MessageFrame>,
    narrated: BTreeMap<MessageId, MessageFrame>,
}

impl Names {
    /// Creates the names of the hosts alone.
    pub fn new(clients: ClientNames, is_paxos: bool) -> Names {
        Names { clients, is_paxos, ..Names::default() }
    }

    /// Returns a host's name, as the lab shows it.
    pub fn host(&self, host: Host) -> String {
        match host {
            Host::Server(sid) if self.is_paxos => process_name(sid),
            Host::Client(id) if let Some(name) = self.clients.get(&id) => name.to_uppercase(),
            _ => host.to_string().to_uppercase(),
        }
    }

    /// Returns the client of a session, if it is known.
    pub fn owner(&self, session: SessionId) -> Option<Host> {
        *self.owners.get(&session)?
    }

    /// Returns a message that a sentence names.
    pub fn message(&self, id: &MessageId) -> Option<&MessageFrame> {
        self.narrated.get(id)
    }

    pub(super) fn observe(&mut self, frame: &Frame) {
        for client in &frame.clients {
            let Some(session) = client.session else { continue };
            let owner = self.owners.entry(session).or_insert(Some(client.host));
            if *owner != Some(client.host) {
                *owner = None;
            }
        }

        self.in_flight.extend(frame.sent.iter().map(|it| (it.id.clone(), it.clone())));
        for (_, arg) in frame.narration.iter().flat_map(|it| it.sentence.args().0) {
            if let SentenceArg::Message(id) = arg
                && let Some(message) = self.in_flight.get(&id)
            {
                self.narrated.insert(id, message.clone());
            }
        }
        for ended in &frame.ended {
            self.in_flight.remove(&ended.id);
        }
    }
}
