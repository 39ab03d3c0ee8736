//! The commands that `zablab up` sends to an attached server.

use tracing::warn;
use zablab_core::tree::Owner;
use zablab_core::types::{ConnId, SessionId};

use super::Driver;
use crate::server::attach::connection::Attachment;
use crate::server::attach::filter::Policy;
use crate::server::attach::protocol::{Command, Notice, Reply, Request};
use crate::server::attach::report::{ITEMS_MAX, Report};
use crate::server::net::Gate;

impl Driver {
    /// Sets the connection to `zablab up`, if there is one.
    #[must_use]
    pub fn with_attachment(self, attachment: Option<Attachment>) -> Driver {
        Driver { has_filters: attachment.is_some(), attachment, ..self }
    }

    /// Executes an encoded [`Request`] and replies to it.
    pub(super) fn handle_command(&mut self, line: &str) {
        let Request { id, command } = match serde_json::from_str(line) {
            Ok(request) => request,
            Err(error) => return warn!("invalid command from zablab up: {error}"),
        };

        let reply = self.execute_command(command);
        self.notify(Notice::Reply { id, reply });
    }

    fn execute_command(&mut self, command: Command) -> Reply {
        match command {
            Command::Report => {
                return Reply::Report(Box::new(Report::new(&self.endpoint, self.is_ready)));
            }
            Command::ListEphemerals => {
                let znodes = self.endpoint.database().tree.ephemerals().take(ITEMS_MAX);
                let znodes = znodes.map(|(owner, path)| (owner.0, path.to_string()));
                return Reply::Ephemerals(znodes.collect());
            }
            Command::ListContainers => return Reply::Containers(self.list_containers()),
            Command::FindSession(selector) => {
                let server = self.attachment.as_ref().map_or(0, |attachment| attachment.server);
                return Reply::Session(selector.look_up(server, &self.endpoint));
            }
            Command::Block(blocked) => {
                if let Some(attachment) = &self.attachment {
                    attachment.set_blocked(blocked);
                }
            }
            Command::SetPolicy(policy) => self.set_policy(policy),
            Command::KeepAlive { conn } => {
                self.with_filter(ConnId(conn), |filter, _| filter.keep_alive());
            }
            Command::Close { conn } => self.close_client(ConnId(conn)),
            Command::Decide { conn, loss } => {
                self.with_filter(ConnId(conn), |filter, policy| filter.decide(loss, policy));
            }
            Command::DelayOutput { conn, start } => {
                if let Some((filter, _)) = self.filter(ConnId(conn)) {
                    filter.delay_output(start);
                }
            }
            Command::ReleaseOutput { conn } => self.release_output(ConnId(conn)),
            Command::Disconnect { session } => self.disconnect_session(SessionId(session)),
        }
        Reply::Done
    }

    fn list_containers(&self) -> Vec<(String, bool)> {
        let mut containers = Vec::new();
        for (path, znode) in self.endpoint.database().tree.reapable_after("").take(ITEMS_MAX) {
            if znode.owner() == Owner::Container {
                let stat = znode.stat();
                containers.push((path.to_string(), stat.num_children == 0 && stat.cversion > 0));
            }
        }
        containers
    }

    /// Ends all faults and the recording, because `zablab up` has exited.
    pub(super) fn detach(&mut self) {
        self.attachment = None;
        self.recorder.stop();
        self.set_policy(Policy::default());
        // Release the connections that wait for a decision.
        for conn in self.connections.keys().copied().collect::<Vec<ConnId>>() {
            self.release_output(conn);
            self.with_filter(conn, |filter, policy| filter.decide(None, policy));
        }
    }

    /// Returns the gate for an outgoing connection to `port`, if the server is attached.
    pub(super) fn gate(&self, port: u16) -> Option<Gate> {
        self.attachment.as_ref()?.gate(port, self.endpoint.membership())
    }
}
