//! Applies client faults to the connections of an attached server.

use std::time::SystemTime;

use zablab_core::process::{Input, PortKind, Process};
use zablab_core::types::{ConnId, SessionId};
use zablab_core::wire::message::Message;

use super::{ConnectionSlot, Driver};
use crate::server::attach::filter::{Filter, FilterStep, Policy, SendVerdict};
use crate::server::attach::protocol::Notice;
use crate::server::attach::report::ITEMS_MAX;
use crate::server::attach::request::Operation;
use crate::server::attach::traffic::Traffic;
use crate::server::inbox::Event;

/// The policy after `up` has exited.
static NO_FAULTS: Policy =
    Policy { patterns: Vec::new(), isolated: Vec::new(), logs_traffic: false, holds_all: false };

impl Driver {
    /// Returns the filter for a new connection. Only the clients of an attached server have one.
    pub(super) fn new_filter(&self, port: PortKind) -> Option<Box<Filter>> {
        if self.attachment.is_none() || port != PortKind::Client {
            return None;
        }
        Some(Box::new(Filter::new(self.config.core.jute_max_buffer)))
    }

    /// Passes an input to its connection's filter. Returns true if the filter has consumed it.
    pub(super) fn intercept(&mut self, input: &Input) -> bool {
        match input {
            Input::Bytes { conn, chunk } => {
                self.with_filter(*conn, |filter, policy| filter.receive(chunk.clone(), policy))
            }
            Input::ConnDown { conn } => {
                self.silenced.remove(conn);
                self.filter(*conn).is_some_and(|(filter, _)| filter.defers_close())
            }
            _ => false,
        }
    }

    /// Passes an outgoing message to its connection's filter. Returns true if it must not be sent.
    pub(super) fn intercept_output(&mut self, conn: ConnId, message: &Message) -> bool {
        let Some((filter, policy)) = self.filter(conn) else { return false };
        let (verdict, traffic) = filter.send(message, policy);
        let session = filter.session();

        if verdict == (SendVerdict::Delay { is_first: true }) {
            self.notify(Notice::Stalled { conn: conn.0 });
        }
        if let Some((session, traffic)) = session.zip(traffic) {
            self.notify(Notice::Traffic { conn: conn.0, session, traffic, at: SystemTime::now() });
        }
        match verdict {
            SendVerdict::Send | SendVerdict::Drop | SendVerdict::Delay { .. } => {}
            SendVerdict::Withhold => self.notify(Notice::Withheld { conn: conn.0 }),
            SendVerdict::DropAndClose => self.inbox.send(Event::Input(Input::ConnDown { conn })),
        }
        verdict != SendVerdict::Send
    }

    /// Sends the messages that a connection's filter has delayed.
    pub(super) fn release_output(&mut self, conn: ConnId) {
        let Some((filter, _)) = self.filter(conn) else { return };
        for message in filter.release_output() {
            self.send_unfiltered(conn, message);
        }
    }

    /// Replaces the policy, which starts or ends the isolation of sessions.
    pub(super) fn set_policy(&mut self, policy: Policy) {
        self.silenced.retain(|_, (session, _)| policy.isolated.contains(session));
        if let Some(attachment) = &mut self.attachment {
            attachment.policy = policy;
        }
        for conn in self.connections.keys().copied().collect::<Vec<ConnId>>() {
            self.with_filter(conn, Filter::apply);
        }
    }

    /// Calls a connection's filter and takes its steps. Returns whether there is a filter.
    pub(super) fn with_filter(
        &mut self,
        conn: ConnId,
        call: impl FnOnce(&mut Filter, &Policy) -> Vec<FilterStep>,
    ) -> bool {
        let Some((filter, policy)) = self.filter(conn) else { return false };
        let steps = call(filter, policy);
        self.run_filter_steps(conn, steps);
        true
    }

    /// Closes the connection of a session, if this server has it.
    pub(super) fn disconnect_session(&mut self, session: SessionId) {
        let clients = self.endpoint.view().clients;
        if let Some(client) = clients.iter().find(|client| client.session == Some(session)) {
            self.close_client(client.conn);
        }
    }

    pub(super) fn filter(&mut self, conn: ConnId) -> Option<(&mut Filter, &Policy)> {
        let ConnectionSlot::Open { filter: Some(filter), .. } = self.connections.get_mut(&conn)?
        else {
            return None;
        };
        Some((filter, self.attachment.as_ref().map_or(&NO_FAULTS, |attachment| &attachment.policy)))
    }

    pub(super) fn notify(&self, notice: Notice) {
        if let Some(attachment) = &self.attachment {
            attachment.send(notice);
        }
    }

    /// Returns the first ephemeral znodes of a session.
    fn ephemerals_of(&self, session: i64) -> Vec<String> {
        let paths = self.endpoint.database().tree.ephemerals_of(SessionId(session));
        paths.take(ITEMS_MAX).map(ToString::to_string).collect()
    }

    fn run_filter_steps(&mut self, conn: ConnId, steps: Vec<FilterStep>) {
        for step in steps {
            // The core may close the connection at any step.
            if !self.connections.contains_key(&conn) {
                return;
            }
            match step {
                FilterStep::Deliver(chunk) => self.handle(Input::Bytes { conn, chunk }),
                FilterStep::Announce(mut arrival) => {
                    if arrival.request.operation == Operation::CloseSession
                        && let Some(session) = arrival.session
                    {
                        for path in self.ephemerals_of(session) {
                            arrival.request.add_deletion(path);
                        }
                    }
                    self.notify(Notice::Request { conn: conn.0, arrival, at: SystemTime::now() });
                }
                FilterStep::AnnounceClose(session) => {
                    let traffic = Traffic::Closing(self.ephemerals_of(session));
                    self.notify(Notice::Traffic {
                        conn: conn.0,
                        session,
                        traffic,
                        at: SystemTime::now(),
                    });
                }
                FilterStep::LoseRequest(frame) => self.recorder.lost_request(conn, frame),
                FilterStep::LoseReply(xid) => self.recorder.lost_reply(conn, xid),
                FilterStep::Close => self.close_client(conn),
            }
        }
    }

    /// Closes a connection as a network failure would, after the replies that are already queued.
    pub(super) fn close_client(&mut self, conn: ConnId) {
        self.flush_output();
        // The time slice may have ended before this connection.
        self.flush(conn);
        if self.connections.remove(&conn).is_some() {
            self.handle(Input::ConnDown { conn });
        }
    }
}
