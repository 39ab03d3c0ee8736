//! Reads a recording as it arrives, and appends its steps to a timeline.

use std::collections::VecDeque;

use bytes::Bytes;
use zablab_core::recording::{Content, EndReason, ExitCause, Reader, Record};
use zablab_core::types::{MonoTime, WallMs};

use super::exits::{self, Prelude};
use super::follower::{Follower, Head, STEPS_MAX, Visitor};
use super::markers::Markers;
use super::rest::{Rest, RestReader};
use super::servers::{self, Announcements};
use super::stop::{Stop, StopReason};
use super::{FILE_LEN_MAX, TIME_MAX, clients, ensemble, partitions};
use crate::runs::rerun::deleted_rules::Evidence;
use crate::runs::rerun::{corrections, corrections_since_0_3};
use crate::simulation::fault::Fault;
use crate::simulation::ids::Host;
use crate::simulation::timeline::{BranchId, Timeline};
use crate::simulation::world::World;
use crate::simulation::world::recorded::Operation;

/// A replay in progress. Its steps do not depend on how the recording is split into chunks.
#[derive(Debug, Default)]
pub(crate) struct Replayer {
    reader: Reader,
    /// The number of bytes received.
    received: u64,
    /// Set once no more bytes will be read, to the reason for stopping after the last record.
    end_of_file: Option<Stop>,
    /// The records that were read but not replayed.
    queue: VecDeque<Record>,
    /// `None` before the first record, and after the replay has stopped.
    head: Option<Head>,
    announcements: Announcements,
    /// Whether the recording is from a release whose servers have been corrected since.
    is_uncorrected: bool,
    /// Whether this release has made the recording, so that no correction can excuse a difference.
    is_current_release: bool,
    /// The Unix time in µs at which the recording began.
    started_us: u64,
    /// The time of the last record that was replayed.
    now: MonoTime,
    stop: Option<Stop>,
    /// Has the entries of the records that were not replayed.
    rest: RestReader,
    /// Whether the replay has stopped at a record that it could not repeat.
    has_diverged: bool,
    /// The last saved branches in the file.
    saved: Option<Bytes>,
    pub(crate) markers: Markers,
    /// The step after which no further record is replayed.
    pub(crate) last_step: Option<u64>,
}

impl Replayer {
    /// Adds the next bytes of the file. `is_last` is true if no more will follow.
    pub(crate) fn push(&mut self, bytes: &[u8], is_last: bool) {
        if self.end_of_file.is_some() {
            return;
        }
        let room = usize::try_from(FILE_LEN_MAX - self.received).unwrap_or(usize::MAX);
        self.reader.push(&bytes[..bytes.len().min(room)]);
        self.received += bytes.len().min(room) as u64;
        if bytes.len() > room {
            self.end_of_file = Some(Stop::limit(FILE_LEN_MAX >> 20, "MiB of a recording"));
        } else if is_last {
            self.end_of_file = Some(Stop::ended(EndReason::Saved, "end of file"));
        }
    }

    /// Returns the number of bytes received.
    pub(crate) fn received(&self) -> u64 {
        self.received
    }

    /// Returns why the replay stopped, if it has.
    pub(crate) fn stop(&self) -> Option<&Stop> {
        self.stop.as_ref()
    }

    /// Returns what a complete file holds from the first record that could not be repeated.
    pub(crate) fn rest(&self) -> Option<&Rest> {
        let is_read = self.has_diverged && self.end_of_file.is_some() && self.queue.is_empty();
        Some(&self.rest.rest).filter(|rest| is_read && !rest.is_empty())
    }

    /// Returns the reason for waiting, if the replay continues only after [`Replayer::forget`].
    pub(crate) fn overflow(&self, timeline: &Timeline) -> Option<Stop> {
        let is_full = self.last_step.is_none() && self.head.as_ref()?.is_full(timeline);
        if !is_full {
            return None;
        }
        Some(Stop { at_us: self.now, ..Stop::limit(STEPS_MAX, "steps at once") })
    }

    /// Removes the first `count` steps and all simulated branches from the timeline.
    pub(crate) fn forget(&mut self, timeline: &mut Timeline, count: usize) {
        let operations = timeline.forget_recorded(count);
        if let Some(head) = &mut self.head {
            head.stored -= operations;
        }
    }

    /// Takes the saved branches of a complete file. Call it when no record is left.
    pub(crate) fn take_saved_branches(&mut self) -> Option<Bytes> {
        self.saved.take_if(|_| self.end_of_file.is_some())
    }

    /// Reports that the saved branches are unusable, unless the replay itself has failed.
    pub(crate) fn reject_saved_branches(&mut self, why: &str) {
        self.replace_ordinary_end(Stop::damaged(why));
    }

    /// Reports that the saved branches depended on behavior that has changed.
    pub(crate) fn report_rerun_branches(&mut self) {
        let message = "the simulated branches met behavior that has changed since, and were rerun";
        self.replace_ordinary_end(Stop::new(StopReason::Rerun, message));
    }

    fn replace_ordinary_end(&mut self, new: Stop) {
        if let Some(stop) = &mut self.stop
            && matches!(stop.reason, StopReason::End | StopReason::Full)
        {
            *stop = Stop { at_us: stop.at_us, ..new };
        }
    }

    /// Returns the initial world, once its record is complete. Must not be called after that.
    pub(crate) fn open(&mut self) -> Option<World> {
        if self.stop.is_some() {
            return None;
        }

        let opened = match self.read() {
            Ok(Some(Record {
                time_us,
                content: Content::Ensemble { revision, release, configs },
                ..
            })) if time_us <= TIME_MAX => {
                self.started_us = time_us;
                self.is_current_release = release == env!("CARGO_PKG_VERSION");
                self.is_uncorrected = corrections::is_uncorrected(&release)
                    || corrections_since_0_3::is_uncorrected(&release);
                ensemble::initial_world(&configs, revision, WallMs((time_us / 1000) as i64))
            }
            Ok(Some(_)) => Err(Stop::damaged("the first record is invalid")),
            Ok(None) => return None,
            Err(stop) => Err(stop),
        };

        match opened {
            Ok(world) => {
                self.head = Some(Head::new(world.clone()));
                Some(world)
            }
            Err(stop) => {
                self.stop = Some(stop);
                None
            }
        }
    }

    /// Replays the next record. Returns the number of operations that this took, or `None` if no
    /// record is available or the timeline is full.
    ///
    /// If the replay diverges, the record's steps are removed from the timeline. The caller must
    /// then discard what `visit` has seen of them.
    pub(crate) fn advance(&mut self, timeline: &mut Timeline, visit: Visitor<'_>) -> Option<u64> {
        if self.overflow(timeline).is_some() {
            return None;
        }
        let Some(mut head) = self.head.take() else {
            self.read_rest();
            return None;
        };

        let len = timeline.len(BranchId::ROOT);
        let operations = head.operations;
        let server = zablab_core::recording::ENSEMBLE;
        let steps = head.world.steps();

        let mut markers = std::mem::take(&mut self.markers);
        let result = match self.last_step {
            Some(last) if steps >= last || head.is_full(timeline) => {
                Err(Stop::limit(len as u64, "steps at once"))
            }
            _ => {
                let head = &mut head;
                let markers = &mut markers;
                self.replay_next(&mut Follower { head, timeline, visit, markers, server })
            }
        };
        self.markers = markers;

        match result {
            Ok(has_advanced) => {
                let work = head.operations - operations;
                self.head = Some(head);
                if has_advanced { Some(work) } else { None }
            }
            Err(stop) => {
                timeline.discard_recorded(len);
                self.markers.truncate(steps);

                // The events do not show every case in which an earlier release throttled clients.
                let has_changed = self.announcements.has_deleted_rule
                    || head.corrections.has_found()
                    || head.corrections_since_0_3.has_found()
                    || head.corrected_since_0_5 > Evidence::None
                    || self.is_uncorrected;
                self.has_diverged = stop.reason == StopReason::Diverged;
                let stop = match stop.reason {
                    StopReason::Diverged if has_changed && !self.is_current_release => {
                        Stop { server: stop.server, ..Stop::outdated() }
                    }
                    _ => stop,
                };
                self.stop = Some(Stop { at_us: self.now, ..stop });
                self.read_rest();
                Some(0)
            }
        }
    }

    /// Returns the next record of the file, or the reason to stop if there will be none.
    fn read(&mut self) -> Result<Option<Record>, Stop> {
        match (self.reader.next_record()?, &self.end_of_file) {
            (None, Some(stop)) => {
                if self.received < FILE_LEN_MAX {
                    self.reader.finish()?;
                }
                Err(stop.clone())
            }
            (record, _) => Ok(record),
        }
    }

    /// Reads on after the replay has stopped. Saved branches remain usable as far as it got.
    fn read_rest(&mut self) {
        loop {
            let record = match self.queue.pop_front().map_or_else(|| self.read(), |it| Ok(Some(it)))
            {
                Ok(Some(record)) => record,
                Ok(None) => return,
                Err(end) => return self.report_damaged_rest(end),
            };
            self.list(&record);
            if let Content::Branches(saved) = record.content {
                self.saved = Some(saved);
            }
        }
    }

    fn report_damaged_rest(&mut self, end: Stop) {
        if let Some(stop) = &mut self.stop
            && (stop.reason, end.reason) == (StopReason::Outdated, StopReason::Damaged)
        {
            *stop = Stop { at_us: self.now, ..end };
        }
    }

    fn list(&mut self, record: &Record) {
        let time_us = record.time_us.min(TIME_MAX).saturating_sub(self.started_us);
        self.rest.add(record, self.now.max(MonoTime(time_us)));
    }

    /// Returns false if more bytes are needed.
    fn replay_next(&mut self, follower: &mut Follower<'_>) -> Result<bool, Stop> {
        let mut is_complete = false;
        loop {
            let prelude = exits::prelude(follower.world(), &self.queue, is_complete);
            match (self.queue.front().map(|first| first.time_us), prelude) {
                (Some(time_us), Prelude::Exit(server, cause)) => {
                    follower.run(Operation::SetTime(self.advance_time(time_us)?))?;
                    return servers::replay_exit(follower, server, cause).map(|()| true);
                }
                (Some(_), Prelude::Nothing) => break,
                (None, _) | (_, Prelude::Unknown) => match self.read() {
                    Ok(Some(record)) => self.queue.push_back(record),
                    Ok(None) => return Ok(false),
                    Err(stop) if self.queue.is_empty() => return Err(stop),
                    Err(_) => is_complete = true,
                },
            }
        }

        let Some(record) = self.queue.pop_front() else { return Ok(false) };
        self.list(&record);
        self.replay_record(follower, record)?;
        self.rest.rest = Rest::default();
        Ok(true)
    }

    fn advance_time(&mut self, time_us: u64) -> Result<MonoTime, Stop> {
        if time_us > TIME_MAX {
            return Err(Stop::damaged("a time is out of range"));
        }
        self.now = self.now.max(MonoTime(time_us.saturating_sub(self.started_us)));
        Ok(self.now)
    }

    fn replay_record(&mut self, follower: &mut Follower<'_>, record: Record) -> Result<(), Stop> {
        let before = self.now;
        let at = self.advance_time(record.time_us)?;
        let server = ensemble::server_id(follower.world(), record.server);
        follower.server = server;
        if !matches!(record.content, Content::Batch(_) | Content::End { .. }) {
            follower.run(Operation::SetTime(at))?;
        }

        let world = follower.world();
        let host = Host::Server(server);
        match record.content {
            Content::Batch(batch) => {
                // A `SIGCONT` from another process is recorded late, or not at all. An older batch
                // was still being written when the pause was recorded.
                if at > before && world.net().is_paused(host) {
                    follower.run(Operation::SetTime(at))?;
                    follower.run(Operation::Fault(Fault::Resume { host }))?;
                }
                servers::replay_batch(follower, &mut self.announcements, at, batch)?;
            }
            Content::Start(start) => {
                servers::replay_exit(follower, server, ExitCause::Unknown)?;
                self.announcements.on_start(server, start);
            }
            Content::Dial { conn, local_port, .. } => {
                self.announcements.on_dial(world, server, conn, local_port);
            }
            Content::Exit { pid, cause } if world.pid(server) == Some(pid) => {
                servers::replay_exit(follower, server, cause)?;
            }
            Content::Paused if world.pid(server).is_some() && !world.net().is_paused(host) => {
                follower.run(Operation::Fault(Fault::Pause { host }))?;
            }
            Content::Resumed if world.net().is_paused(host) => {
                follower.run(Operation::Fault(Fault::Resume { host }))?;
            }
            Content::Links { blocked } => {
                for fault in partitions::faults_for(world.net(), &blocked) {
                    follower.run(Operation::Fault(fault))?;
                }
            }
            Content::Action { line } => clients::replay_action(follower, &line)?,
            Content::End { reason, detail } => return Err(Stop::ended(reason, &detail)),
            Content::Branches(saved) => self.saved = Some(saved),
            Content::Ensemble { .. }
            | Content::Exit { .. }
            | Content::Paused
            | Content::Resumed => {}
        }
        Ok(())
    }
}
