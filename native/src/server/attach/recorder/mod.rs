//! Records the inputs of one server, on its core thread.
//!
//! The format is in [`zablab_core::recording`]. Whatever goes wrong here ends the recording and
//! never affects the server.

pub mod file;
mod redaction;
mod start;

use std::mem;
use std::sync::Arc;

use bytes::Bytes;
use rustc_hash::FxHashMap;
use tracing::info;
use zablab_core::process::{Effect, Input, PortKind};
use zablab_core::recording::{Batch, Check, Content, EndReason, Record, RecordedInput};
use zablab_core::types::{ConnId, Now, ServerId, Xid};

use self::file::{Ending, RecordingFile, now_us};
use self::redaction::Redaction;
pub use self::start::PendingStart;
use crate::server::net::BindObserver;

/// About 70,000 small writes on three servers, or 36 hours with one idle client.
///
/// Runtime limit (live mode, bytes): Size of a recording. The recording ends, and the servers keep
/// running.
pub const RECORDING_BYTES_MAX: u64 = 32 << 20;
/// A server's files are stored at each start, and the lab keeps them in memory.
///
/// Runtime limit (live mode, bytes): The newest snapshot and later logs when a server starts. The
/// recording ends, and the servers keep running.
const START_DATA_BYTES_MAX: usize = 8 << 20;

/// Collects a server's inputs and appends them to the recording. The default records nothing.
#[derive(Debug, Default)]
pub struct Recorder(Option<Box<Active>>);

#[derive(Debug)]
struct Active {
    file: Arc<RecordingFile>,
    server: ServerId,
    /// The clock reading of the current batch.
    now: Now,
    /// The time of the current batch's first input.
    time_us: u64,
    inputs: Vec<RecordedInput>,
    check: Check,
    /// Finished batches that have not been appended yet.
    encoded: Vec<u8>,
    /// Whether anything is pending besides write progress that had no effects.
    is_urgent: bool,
    /// The quorum and election connections, and whether each is known to lead to a server.
    peers: FxHashMap<ConnId, bool>,
    redaction: Redaction,
}

impl Recorder {
    fn new(file: RecordingFile, server: ServerId, redaction: Redaction) -> Recorder {
        Recorder(Some(Box::new(Active {
            file: Arc::new(file),
            server,
            now: Now::default(),
            time_us: 0,
            inputs: Vec::new(),
            check: Check::default(),
            encoded: Vec::new(),
            is_urgent: false,
            peers: FxHashMap::default(),
            redaction,
        })))
    }

    /// Sets the clock reading with which the core handles the following inputs.
    pub fn set_time(&mut self, now: Now) {
        if let Some(active) = &mut self.0 {
            active.finish_batch();
            active.now = now;
        }
    }

    /// Records an input that the core is about to handle. ACL ids that a server does not use are
    /// removed from the input itself, because a follower would forward them to its leader.
    pub fn input(&mut self, input: &mut Input) {
        let Some(active) = &mut self.0 else { return };
        let recorded = match *input {
            Input::Bytes { conn, ref chunk } if active.peers.get(&conn) == Some(&true) => {
                let len = u32::try_from(chunk.len()).expect("reads are far smaller than 4 GiB");
                RecordedInput::PeerBytes { conn, len }
            }
            Input::Bytes { conn, ref mut chunk } => match active.redaction.input(conn, chunk) {
                Ok(chunk) => RecordedInput::Input(Input::Bytes { conn, chunk }),
                Err(ending) => return self.end(ending),
            },
            Input::Reloaded { ticket, .. } => RecordedInput::Reloaded { ticket },
            _ => RecordedInput::Input(input.clone()),
        };
        match *input {
            Input::ConnUp { conn, port: PortKind::Quorum | PortKind::Election, .. } => {
                active.peers.insert(conn, conn.is_outgoing());
            }
            Input::ConnUp { conn, port: PortKind::Client, .. } => {
                active.redaction.on_connected(conn)
            }
            Input::ConnDown { conn } => active.forget(conn),
            _ => {}
        }
        active.push(recorded);
    }

    /// Records a call of `Endpoint::keep_alive`.
    pub fn keep_alive(&mut self, conn: ConnId) {
        if let Some(active) = &mut self.0 {
            active.push(RecordedInput::Input(Input::Bytes { conn, chunk: Bytes::new() }));
        }
    }

    /// Adds the effects of the last input to the check value.
    pub fn effects(&mut self, effects: &[Effect]) {
        let Some(active) = &mut self.0 else { return };
        for effect in effects {
            active.is_urgent = true;
            active.check.add(active.redaction.effect(effect).as_ref().unwrap_or(effect));
            match effect {
                Effect::Known { conn } => {
                    active.peers.entry(*conn).and_modify(|is_known| *is_known = true);
                }
                Effect::Disconnect { conn } => active.forget(*conn),
                _ => {}
            }
        }
    }

    /// Records that an injected fault dropped a request, given with its length prefix.
    pub fn lost_request(&mut self, conn: ConnId, mut frame: Bytes) {
        let Some(active) = &mut self.0 else { return };
        match active.redaction.input(conn, &mut frame) {
            Ok(frame) => active.push(RecordedInput::LostRequest { conn, frame }),
            Err(ending) => self.end(ending),
        }
    }

    /// Records that an injected fault will drop the reply to a request.
    pub fn lost_reply(&mut self, conn: ConnId, xid: Xid) {
        if let Some(active) = &mut self.0 {
            active.push(RecordedInput::LostReply { conn, xid });
        }
    }

    /// Returns the callback that records the local ports of an outgoing connection.
    pub fn bind_observer(&self, conn: ConnId) -> Option<BindObserver> {
        let active = self.0.as_ref()?;
        let file = Arc::clone(&active.file);
        let server = active.server;
        Some(BindObserver(Arc::new(move |local_port, remote_port| {
            file.append_record(server, Content::Dial { conn, local_port, remote_port });
        })))
    }

    /// Appends the pending inputs. Must be called before any of their effects leaves the process.
    ///
    /// Write progress without effects waits for the next batch, which saves a system call.
    pub fn flush(&mut self) {
        let Some(active) = self.0.as_mut().filter(|active| active.is_urgent) else { return };
        active.is_urgent = false;
        active.finish_batch();
        active.file.append(&active.encoded);
        active.encoded.clear();
        if !active.file.is_on() {
            if let Some(ending) = active.file.own_ending() {
                info!("recording ended: {}", ending.detail);
            }
            self.0 = None;
        }
    }

    /// Appends the pending inputs and ends the recording, because `zablab up` has exited.
    pub fn stop(&mut self) {
        self.end(Ending::new(EndReason::Stopped, "zablab up exited"));
    }

    fn end(&mut self, ending: Ending) {
        self.flush();
        if let Some(active) = self.0.take() {
            info!("recording ended: {}", ending.detail);
            active.file.end(ending);
        }
    }
}

impl Active {
    fn forget(&mut self, conn: ConnId) {
        self.peers.remove(&conn);
        self.redaction.on_closed(conn);
    }

    fn push(&mut self, input: RecordedInput) {
        if self.inputs.is_empty() {
            self.time_us = now_us();
        }
        self.is_urgent |= !matches!(input, RecordedInput::Input(Input::Drained { .. }));
        self.inputs.push(input);
    }

    fn finish_batch(&mut self) {
        if self.inputs.is_empty() {
            return;
        }
        let inputs = mem::take(&mut self.inputs);
        let check = self.check.finish();
        let content = Content::Batch(Batch { now: self.now, inputs, check });
        Record { server: self.server, time_us: self.time_us, content }.encode(&mut self.encoded);
    }
}
