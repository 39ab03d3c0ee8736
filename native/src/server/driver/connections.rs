//! Opens and closes the connections in the driver's table.

use std::net::SocketAddr;
use std::time::Duration;

use zablab_core::config::HostPort;
use zablab_core::process::{Input, PortKind};
use zablab_core::storage::snapshot::encode_snap_stream;
use zablab_core::tree::Database;
use zablab_core::types::ConnId;

use super::queues::Queue;
use super::{ConnectionSlot, Driver};
use crate::server::inbox::Event;
use crate::server::net::{Connection, ConnectionContext, Stream};

impl Driver {
    /// Starts connecting to another server. The outcome arrives as an event.
    pub(super) fn connect(&mut self, conn: ConnId, port: PortKind, addr: HostPort) {
        let gate = self.gate(addr.port);
        let advertised = self.endpoint.advertised_with(&addr);
        let mut dialer = self.network.dialer(port, addr, advertised, self.endpoint.membership());
        dialer.observer = self.recorder.bind_observer(conn);
        let dial = dialer.run(conn, self.inbox.clone());

        let inbox = self.inbox.clone();
        let task = tokio::spawn(async move {
            match gate {
                Some(gate) if !gate.connectable().await => {
                    inbox.send(Event::Input(Input::ConnDown { conn }));
                }
                Some(_) | None => dial.await,
            }
        });
        self.connections.insert(conn, ConnectionSlot::Opening(task.abort_handle()));
    }

    /// Adds an accepted or dialed connection to the table, and passes it to the core.
    pub(super) fn open_connection(
        &mut self,
        conn: ConnId,
        port: PortKind,
        stream: Stream,
        remote: SocketAddr,
    ) {
        let is_dialed = matches!(self.connections.get(&conn), Some(ConnectionSlot::Opening(_)));
        if conn.is_outgoing() && !is_dialed {
            // The core has cancelled this connection in the meantime.
            return;
        }

        // Only the dialing end knows the other server from its port, so it enforces partitions.
        let gate = if is_dialed { self.gate(remote.port()) } else { None };
        let stream = stream.with_gate(gate);
        let subject = stream.subject().map(String::from);
        let is_secure = stream.is_secure();

        let context = ConnectionContext {
            inbox: &self.inbox,
            counters: &self.counters,
            idle_timeout: Duration::from_millis(self.config.silence_max_ms),
            read_ahead: &self.read_ahead,
        };
        let slot = ConnectionSlot::Open {
            is_greeted: false,
            connection: Box::new(Connection::start(context, conn, port, stream, remote)),
            dirty: false,
            reported: 0,
            chunks: 0,
            is_secure,
            is_busy: false,
            queue: Queue::Replication,
            filter: self.new_filter(port),
        };
        self.connections.insert(conn, slot);

        self.handle(Input::ConnUp { conn, port, remote: remote.to_string(), subject });
    }

    /// Returns a connection if it is open.
    pub(super) fn connection_mut(&mut self, conn: ConnId) -> Option<&mut Connection> {
        match self.connections.get_mut(&conn)? {
            ConnectionSlot::Open { connection, .. } => Some(connection),
            ConnectionSlot::Opening(_) => None,
        }
    }

    /// Records that a connection has completed its handshake.
    pub(super) fn mark_identified(&mut self, conn: ConnId) {
        let Some(ConnectionSlot::Open { connection, .. }) = self.connections.get(&conn) else {
            return;
        };
        connection.mark_identified();
        if connection.port() == PortKind::Election {
            // The peer may have just started, and under a new address.
            self.network.look_up_members(self.endpoint.membership());
        }
    }

    /// Streams a copy of the state to a learner. It is encoded on another thread.
    pub(super) fn send_snapshot(&mut self, conn: ConnId, state: Box<Database>) {
        let Some(ConnectionSlot::Open { connection, .. }) = self.connections.get_mut(&conn) else {
            return;
        };
        connection.send_snapshot(move |pieces| {
            for chunk in encode_snap_stream(&state) {
                // A failed send means that the connection has been closed.
                if pieces.blocking_send(chunk).is_err() {
                    return;
                }
            }
        });
    }

    /// Closes a connection after its queued output, or cancels the attempt to open it.
    pub(super) fn disconnect(&mut self, conn: ConnId) {
        let (mut connection, filter) = match self.connections.remove(&conn) {
            Some(ConnectionSlot::Open { connection, filter, .. }) => (connection, filter),
            Some(ConnectionSlot::Opening(task)) => return task.abort(),
            None => return,
        };

        if let Some(mut filter) = filter {
            for message in filter.release_output() {
                connection.send(message);
            }
            // The client of an isolated session must not notice that its connection has ended.
            if let Some(session) = filter.silenced_session() {
                self.silenced.insert(conn, (session, connection));
                return;
            }
        }
        connection.close();
    }
}
