//! Shares the core thread among the [queues](super::queues), so that overload only slows it down.
//!
//! Each turn serves every queue for one time slice. An input cannot be interrupted, so those that
//! could commit many transactions are handled in pieces. Connections whose input has to wait are
//! kept alive meanwhile.

use std::time::Duration;

use rustc_hash::FxHashSet;
use tokio::time::Instant;
use zablab_core::process::{Input, PortKind};
use zablab_core::types::{ConnId, MonoTime, WriteSeq};

use super::queues::{Queue, Queues, Waiting};
use super::{ConnectionSlot, Driver};
use crate::server::inbox::Event;

/// The time slice for busy clients, and that for expensive requests.
const SLICE: Duration = Duration::from_millis(1);
/// The range of the time slice for other work; see [`Scheduler::urgent_slice`].
const URGENT_SLICE_MIN: Duration = Duration::from_millis(2);
const URGENT_SLICE_MAX: Duration = Duration::from_millis(50);
/// The number of packets or completed writes in one piece. Each commits about one transaction.
const PIECE_LEN: usize = 16;
/// The output is flushed early at this many log jobs, so that disk IO overlaps with processing.
const JOBS_MAX: usize = 128;
/// A client is busy if its last input had more effects than this. A write has one for the log and
/// one for each follower.
const QUIET_EFFECTS_MAX: usize = 32;

/// The work that waits for the core thread.
pub(super) struct Scheduler {
    queues: Queues,
    /// The time slice for replication, for quiet clients and for flushing. It is as long as the
    /// longest event of the last turn, so that a series of long events cannot starve them.
    pub(super) urgent_slice: Duration,
    /// The connections for which an input has been queued in this turn.
    arrivals: Vec<ConnId>,
    /// The last write that the core knows to be durable.
    persisted: WriteSeq,
    next_keep_alive: Instant,
    /// Whether the clock has been held back since connections were last kept alive.
    is_behind: bool,
}

impl Scheduler {
    pub(super) fn new() -> Scheduler {
        Scheduler {
            queues: Queues::default(),
            urgent_slice: URGENT_SLICE_MIN,
            arrivals: Vec::new(),
            persisted: WriteSeq(0),
            next_keep_alive: Instant::now(),
            is_behind: false,
        }
    }

    /// Returns whether the next turn must follow at once.
    pub(super) fn has_work(&self) -> bool {
        !self.queues.is_empty() || self.urgent_slice > URGENT_SLICE_MIN
    }

    /// Returns the time until which all input from servers and the disk has been handled.
    fn handled_until(&self, turn_began: MonoTime) -> MonoTime {
        self.queues.oldest(Queue::Replication).unwrap_or(turn_began)
    }
}

/// Queuing.
impl Driver {
    /// Queues an event, or handles it at once if it only reports write progress.
    pub(super) fn schedule(&mut self, event: Event) {
        let queue = match &event {
            Event::Input(Input::Drained { conn, .. }) if !self.resumes_work(*conn) => {
                return self.handle_event(event);
            }
            Event::Input(input) => self.assign_queue(input),
            Event::Connected { port: PortKind::Quorum | PortKind::Election, .. }
            | Event::QuorumPortFailed => Queue::Replication,
            _ => Queue::Quiet,
        };
        self.scheduler.queues.get_mut(queue).push_back(Waiting { event, since: self.now.mono });
    }

    /// Returns whether the core continues with a client's requests once its output has drained.
    fn resumes_work(&mut self, conn: ConnId) -> bool {
        self.connection_mut(conn).is_some_and(|it| it.is_paused())
            || self.endpoint.has_deferred_output(conn)
    }

    /// Chooses the queue for an input, and counts the input as waiting on its connection.
    fn assign_queue(&mut self, input: &Input) -> Queue {
        let Some((conn, len)) = source_of(input) else { return Queue::Replication };
        let Some(ConnectionSlot::Open { connection, is_busy, queue, .. }) =
            self.connections.get_mut(&conn)
        else {
            return Queue::Replication;
        };

        // A connection keeps its queue while any of its inputs wait there.
        if connection.port() == PortKind::Client && !connection.has_waiting_input() {
            *queue = match input {
                Input::Bytes { .. } | Input::Drained { .. } if *is_busy => Queue::Busy,
                Input::Bytes { chunk, .. } => Queue::for_requests(chunk),
                Input::Drained { .. } => Queue::Expensive,
                _ => Queue::Quiet,
            };
        }
        connection.add_waiting_input(len);
        self.scheduler.arrivals.push(conn);
        *queue
    }
}

/// Serving.
impl Driver {
    /// Serves each queue for one time slice.
    pub(super) fn serve_queues(&mut self) {
        let mut now = Instant::now();
        let mut longest = URGENT_SLICE_MIN;
        for queue in Queue::ALL {
            let slice_ends = match queue {
                Queue::Replication | Queue::Quiet => now + self.scheduler.urgent_slice,
                Queue::Expensive | Queue::Busy => now + SLICE,
            };
            while now < slice_ends
                && let Some(event) = self.next_piece(queue)
            {
                self.serve_event(event);
                let took = now.elapsed();
                longest = longest.max(took);
                now += took;
            }
        }
        self.scheduler.urgent_slice = longest.min(URGENT_SLICE_MAX);

        let is_overloaded = self.scheduler.is_behind || !self.scheduler.queues.is_empty();
        if is_overloaded && now >= self.scheduler.next_keep_alive {
            self.scheduler.next_keep_alive = now + self.clock.lead_max() / 2;
            self.keep_waiting_connections_alive();
        }
    }

    /// Stops reading from the connections whose input still waits, and holds the clock back if this
    /// server has fallen behind.
    pub(super) fn end_turn(&mut self) {
        while let Some(conn) = self.scheduler.arrivals.pop() {
            if let Some(connection) = self.connection_mut(conn) {
                connection.update_reader();
            }
        }

        let held_back = self.clock.end_turn(self.scheduler.handled_until(self.now.mono));
        if !held_back.is_zero() {
            self.scheduler.is_behind = true;
            self.event_logger.delays.on_overload(self.now.mono, held_back);
        }
    }

    /// Takes the first event of a queue, or its first piece.
    fn next_piece(&mut self, queue: Queue) -> Option<Event> {
        let Scheduler { queues, persisted, .. } = &mut self.scheduler;
        let events = queues.get_mut(queue);
        match &mut events.front_mut()?.event {
            Event::Input(Input::Persisted { through }) => {
                *persisted = WriteSeq(through.0.min(persisted.0 + PIECE_LEN as u64));
                if persisted < through {
                    return Some(Event::Input(Input::Persisted { through: *persisted }));
                }
            }
            Event::Input(Input::Reloaded { ticket, .. }) => *persisted = *ticket,
            &mut Event::Input(Input::Bytes { conn, ref mut chunk }) => {
                let len = self.endpoint.packets_len(conn, chunk, PIECE_LEN);
                if len < chunk.len() {
                    let piece = Input::Bytes { conn, chunk: chunk.split_to(len) };
                    if let Some(connection) = self.connection_mut(conn) {
                        // The piece is one more input, whose bytes have been counted.
                        connection.add_waiting_input(0);
                    }
                    return Some(Event::Input(piece));
                }
            }
            _ => {}
        }
        events.pop_front().map(|waiting| waiting.event)
    }

    /// Handles an event from a queue, and notes whether its client is busy.
    fn serve_event(&mut self, event: Event) {
        let source = if let Event::Input(input) = &event { source_of(input) } else { None };
        let effects_before = self.effect_count;
        self.handle_event(event);

        if let Some((conn, len)) = source
            && let Some(ConnectionSlot::Open { connection, is_busy, .. }) =
                self.connections.get_mut(&conn)
        {
            connection.remove_waiting_input(len);
            let effects = self.effect_count.wrapping_sub(effects_before);
            *is_busy = connection.is_paused() || effects > QUIET_EFFECTS_MAX;
        }
        if self.jobs.len() >= JOBS_MAX {
            self.flush_output();
        }
    }

    /// Keeps the clients alive that wait for this server. While its clock is held back, its timers
    /// send no pings, so the other servers are kept alive too.
    fn keep_waiting_connections_alive(&mut self) {
        for conn in self.scheduler.queues.waiting_clients().collect::<FxHashSet<_>>() {
            let is_isolated = self.filter(conn).is_some_and(|it| it.0.silenced_session().is_some());
            if !is_isolated {
                self.keep_alive(conn);
            }
        }

        if std::mem::take(&mut self.scheduler.is_behind) {
            for conn in self.connections.keys().copied().collect::<Vec<_>>() {
                if self.connection_mut(conn).is_some_and(|it| it.port() == PortKind::Quorum) {
                    self.keep_alive(conn);
                }
            }
        }
    }
}

/// Returns the connection whose inputs must stay in order with `input`, and the size of its data.
fn source_of(input: &Input) -> Option<(ConnId, usize)> {
    match input {
        Input::Bytes { conn, chunk } => Some((*conn, chunk.len())),
        Input::Drained { conn, .. } | Input::ConnDown { conn } => Some((*conn, 0)),
        _ => None,
    }
}
