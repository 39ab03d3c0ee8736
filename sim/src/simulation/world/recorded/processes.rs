//! The start, clocks and end of a real process.

use zablab_core::process::Input;
use zablab_core::sorted::SortedMap;
use zablab_core::types::{Now, ServerId};

use super::{Mismatch, ProcessStart, RealProcess};
use crate::simulation::fault::{CrashOutcome, Fault};
use crate::simulation::ids::Host;
use crate::simulation::io;
use crate::simulation::step::Step;
use crate::simulation::trace::EventKind;
use crate::simulation::world::World;

/// The largest difference in µs between a server's simulated clock and its recorded readings. The
/// simulated clock only places the timers in global time, and each correction moves them.
const CLOCK_ERROR_MAX_US: u64 = 50_000;

impl World {
    pub(super) fn start_real_process(
        &mut self,
        server: ServerId,
        start: &ProcessStart,
    ) -> Result<Step, Mismatch> {
        let node = self.nodes.get_mut(&server).ok_or("is not in the ensemble")?;
        node.membership = start.settings.membership.clone();
        node.config = start.settings.config.clone();
        node.disk = super::io_queue::disk_with_files(&start.files);
        if node.config.features.reconfig {
            io::write_initial_config(&mut node.disk).map_err(|_| "has an unusable disk")?;
        }

        let process = RealProcess {
            pid: start.pid,
            clocks: start.clocks,
            connections: SortedMap::new(),
            last_accepted: 0,
            log_reads: Vec::new(),
        };
        self.recording_mut().processes.insert(server, process);

        let fault = Fault::Start { server };
        self.record(None, EventKind::FaultInjected(fault));
        self.start_server(server, Some(start.seed));
        match self.role(server) {
            Some(_) => Ok(Step::from(fault)),
            None => Err("started from files that the replay cannot recover"),
        }
    }

    pub(super) fn set_clocks(&mut self, sid: ServerId, clocks: Now) -> Result<(), Mismatch> {
        let process = self.recording_mut().processes.get_mut(&sid);
        let process = process.ok_or("received inputs while it was not running")?;
        if clocks.mono < std::mem::replace(&mut process.clocks, clocks).mono {
            return Err("has a monotonic clock that runs backwards");
        }
        if let Some(node) = self.nodes.get_mut(&sid)
            && node.clock.read(self.now).mono.0.abs_diff(clocks.mono.0) > CLOCK_ERROR_MAX_US
        {
            node.clock.set_monotonic(self.now, clocks.mono);
        }
        Ok(())
    }

    /// Ends a process. The fate of its pending writes is unknown until its next start, so the disk
    /// keeps what is known to be durable, and no write is reported as lost.
    pub(super) fn end_real_process(&mut self, server: ServerId, code: Option<i32>) -> Step {
        let host = Host::Server(server);
        let keep = CrashOutcome::NOTHING;
        self.recording_mut().processes.remove(&server);
        self.snapshots_sent.retain(|(sid, _)| *sid != server);

        let running = self.nodes.get_mut(&server).and_then(|node| node.running.server_mut());
        let halted = running.and_then(|running| running.halted.take());
        let step = match (halted, code) {
            (Some(why), _) => {
                self.terminate(server, keep);
                self.record(Some(host), EventKind::Stopped { why, exit_code: None });
                Step::Tick { host }
            }
            (None, Some(code)) => {
                self.terminate(server, keep);
                let why = format!("exit code {code}").into();
                self.record(Some(host), EventKind::Stopped { why, exit_code: Some(code) });
                Step::Tick { host }
            }
            (None, None) => {
                let fault = Fault::Crash { server, keep };
                self.record(None, EventKind::FaultInjected(fault));
                self.terminate(server, keep);
                self.record(Some(host), EventKind::Crashed { keep, lost: 0 });
                Step::from(fault)
            }
        };

        self.drop_abandoned_links();
        step
    }

    /// Turns a real process into a simulated one, which takes over the unfinished work of its
    /// driver.
    pub(super) fn simulate_process(&mut self, sid: ServerId, process: &RealProcess) {
        let Some(node) = self.nodes.get_mut(&sid) else { return };
        let mono = node.clock.read(self.now).mono.max(process.clocks.mono);
        node.clock.set_monotonic(self.now, mono);
        if let Some(running) = node.running.server_mut() {
            for read in &process.log_reads {
                running.io.read_log(*read);
            }
            running.accepted = process.last_accepted;
        }

        let host = Host::Server(sid);
        for (conn, connection) in &process.connections {
            match self.net.incoming_half(host, *conn) {
                Some(lane) => self.net.report_drained(lane, connection.drained),
                None => self.handle_server_input(sid, Input::ConnDown { conn: *conn }),
            }
        }
        self.mark_dirty(host);
    }
}
