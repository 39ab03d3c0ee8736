//! Starts, stops, pauses and partitions servers. Each operation returns once it has taken effect.

use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use rustix::process::Signal;
use tokio::time::{Instant, sleep, timeout, timeout_at};

use super::{Exit, Observation, ProcessState, State, Supervisor, child};
use crate::common::process::Process;
use crate::ensemble::live::ServerSpec;
use crate::ensemble::live::api::ApiError;
use crate::ensemble::live::connection::ServerConnection;
use crate::ensemble::live::partition::BlockedLinks;
use crate::server::attach::protocol::Command;
use crate::server::net::BlockedPeers;
use crate::server::storage;

/// How long a server may take to react to a signal or a command, or to exit before it is killed.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(8);
/// How long `pause` waits for a server to block its links before it stops the server anyway.
const HOLD_TIMEOUT: Duration = Duration::from_secs(1);
/// How long SIGSTOP is given to take effect on systems without `/proc`.
const STOP_DELAY: Duration = Duration::from_millis(50);
const POLL_INTERVAL: Duration = Duration::from_millis(10);

impl Supervisor {
    /// Starts a server that is down, and returns its pid without waiting for the server.
    ///
    /// # Errors
    /// Fails if the server is not down or its process cannot be created.
    pub fn spawn(&self, id: u16) -> Result<u32, ApiError> {
        let failed = |reason| ApiError::not_possible(format!("cannot start server {id}: {reason}"));
        let mut state = self.state();
        if state.is_shutting_down {
            return Err(failed("zablab up is exiting".into()));
        }
        let slot = state.slot(id);
        if let Some(pid) = slot.pid() {
            return Err(failed(format!("it is already running (pid {pid})")));
        }

        let live = self.live.clone();
        let on_exit = move |exit: Exit| {
            if let Some(live) = live.upgrade() {
                live.supervisor.on_child_exit(exit);
            }
        };
        let child = child::spawn(self.spec(id), self.log, on_exit);
        let child = child.map_err(|error| failed(error.to_string()))?;
        slot.last_report = None;
        Ok(slot.child.insert(child).pid)
    }

    /// Waits until server `id` serves clients.
    ///
    /// # Errors
    /// Fails if any server is down, or at the deadline.
    pub async fn wait_until_serving(
        &self,
        id: u16,
        deadline: Instant,
    ) -> Result<Observation, ApiError> {
        let all: Vec<u16> = self.servers.iter().map(|server| server.id).collect();
        self.poll(id, &all, deadline, "serving", |server| server.mode().is_some()).await
    }

    /// Waits until server `id` has opened its ports.
    ///
    /// # Errors
    /// Fails if the server exits, or at the deadline.
    pub async fn wait_until_listening(&self, id: u16, deadline: Instant) -> Result<(), ApiError> {
        self.poll(id, &[id], deadline, "listening", Observation::is_listening).await.map(drop)
    }

    async fn poll(
        &self,
        id: u16,
        required: &[u16],
        deadline: Instant,
        goal: &str,
        is_reached: fn(&Observation) -> bool,
    ) -> Result<Observation, ApiError> {
        loop {
            if let Some(server) = self.observe(&[id]).await.pop().filter(is_reached) {
                return Ok(server);
            }
            if let Some(exit) = required.iter().find_map(|id| self.exit_while_down(*id)) {
                let server = self.spec(exit.id);
                let reason = child::describe_failure(server, &exit);
                return Err(ApiError::not_possible(reason).with_log(&server.log));
            }
            if Instant::now() > deadline {
                let reason = format!("timed out: server {id} is not {goal}");
                return Err(ApiError::timeout(reason).with_log(&self.spec(id).log));
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    /// Kills a server with SIGKILL, and returns its pid.
    ///
    /// # Errors
    /// Fails if the server is down or does not exit.
    pub async fn kill(&self, id: u16) -> Result<u32, ApiError> {
        let pid = self.signal(id, Signal::KILL)?;
        self.wait_for(id, "exit", |state| state.slot(id).pid() != Some(pid)).await?;
        Ok(pid)
    }

    /// Pauses a server with SIGSTOP, and returns its pid.
    ///
    /// A stopped server cannot learn of a partition, and would use the link for a moment when it
    /// resumes. Its links are therefore blocked first, and restored once it responds again.
    ///
    /// # Errors
    /// Fails if the server is down or does not stop.
    pub async fn pause(&self, id: u16) -> Result<u32, ApiError> {
        let all = || self.servers.iter().map(|server| server.id).collect();
        let hold = Command::Block(BlockedPeers { inbound: all(), outbound: all() });
        let Some(connection) = self.connection(id) else { return self.stop_process(id).await };

        self.state().slot(id).is_held = true;
        let _ = timeout(HOLD_TIMEOUT, connection.send(hold.clone())).await;
        let stopped = self.stop_process(id).await;

        let resumed = connection.send(hold);
        let live = self.live.clone();
        tokio::spawn(async move {
            let _ = resumed.await;
            if let Some(live) = live.upgrade() {
                live.supervisor.release(id, &connection);
            }
        });
        stopped
    }

    async fn stop_process(&self, id: u16) -> Result<u32, ApiError> {
        let pid = self.signal(id, Signal::STOP)?;
        let deadline = Instant::now() + RESPONSE_TIMEOUT;
        while Process(pid).is_stopped() == Some(false) {
            if Instant::now() > deadline {
                return Err(ApiError::timeout(format!("timed out: server {id} did not pause")));
            }
            sleep(Duration::from_millis(1)).await;
        }
        if Process(pid).is_stopped().is_none() {
            sleep(STOP_DELAY).await;
        }
        Ok(pid)
    }

    /// Restores the links of a server that runs again after [`Supervisor::pause`].
    fn release(&self, id: u16, connection: &Arc<ServerConnection>) {
        let mut state = self.state();
        if state.slot(id).is_attached_by(connection) {
            state.slot(id).is_held = false;
            drop(connection.send(Command::Block(state.blocked.peers_of(id))));
        }
        self.changed.notify_waiters();
    }

    /// Resumes a server with SIGCONT, and returns its pid.
    ///
    /// # Errors
    /// Fails if the server is down or does not respond.
    pub async fn resume(&self, id: u16) -> Result<u32, ApiError> {
        let pid = self.signal(id, Signal::CONT)?;
        self.wait_for(id, "resume", |state| !state.slot(id).is_held).await?;
        Ok(pid)
    }

    /// Replaces the partitions. A server that is paused or down learns of them when it runs again.
    ///
    /// # Errors
    /// Fails if a running server does not confirm the change.
    pub(in crate::ensemble::live) async fn set_blocked(
        &self,
        blocked: BlockedLinks,
    ) -> Result<(), ApiError> {
        let mut replies = Vec::new();
        {
            let mut state = self.state();
            for (id, slot) in (1..).zip(&state.slots).filter(|(_, slot)| !slot.is_held) {
                let Some(connection) = &slot.connection else { continue };
                let reply = connection.send(Command::Block(blocked.peers_of(id)));
                if slot.process_state() == ProcessState::Running {
                    replies.push((id, reply));
                }
            }
            state.blocked = blocked;
        }

        let deadline = Instant::now() + RESPONSE_TIMEOUT;
        for (id, reply) in replies {
            // A server that exits meanwhile has no links.
            if timeout_at(deadline, reply).await.is_err() {
                let reason = format!("timed out: server {id} did not confirm the change");
                return Err(ApiError::timeout(reason));
            }
        }
        Ok(())
    }

    /// Stops all servers, including those that were started by hand.
    pub async fn stop_all(&self) {
        for server in &self.servers {
            // The server may be down already.
            let _ = self.signal(server.id, Signal::TERM);
        }
        self.wait_or_kill(|state, id| state.slot(id).pid()).await;
    }

    /// Stops the children of `up` for good. A server that was started by hand keeps running.
    pub(in crate::ensemble::live) async fn shut_down(&self) {
        {
            let mut state = self.state();
            state.is_shutting_down = true;
            for child in state.slots.iter_mut().filter_map(|slot| slot.child.as_mut()) {
                child.stdin = None;
            }
        }
        self.wait_or_kill(|state, id| state.slot(id).child.as_ref().map(|child| child.pid)).await;
    }

    /// Resumes all servers and waits until no `remaining` process is left. Kills those that take
    /// too long.
    async fn wait_or_kill(&self, remaining: fn(&mut State, u16) -> Option<u32>) {
        let ids = || self.servers.iter().map(|server| server.id);
        for id in ids() {
            let _ = self.signal(id, Signal::CONT);
        }
        let have_exited = |state: &mut State| ids().all(|id| remaining(state, id).is_none());
        if !self.wait_until(have_exited).await {
            for id in ids() {
                if remaining(&mut self.state(), id).is_some() {
                    let _ = self.signal(id, Signal::KILL);
                }
            }
            self.wait_until(have_exited).await;
        }
    }

    /// Sends a signal to a server's process, and returns its pid.
    fn signal(&self, id: u16, signal: Signal) -> Result<u32, ApiError> {
        let mut state = self.state();
        let slot = state.slot(id);
        let pid =
            slot.pid().ok_or_else(|| ApiError::not_possible(format!("server {id} is down")))?;
        if !slot.is_child(pid) && !holds_lock(pid, self.spec(id)) {
            let reason = format!("cannot signal server {id}: process {pid} is not that server");
            return Err(ApiError::not_possible(reason));
        }

        Process(pid).signal(signal).map_err(ApiError::not_possible)?;
        if signal == Signal::KILL {
            slot.killed_pid = Some(pid);
        }
        Ok(pid)
    }

    async fn wait_for(
        &self,
        id: u16,
        goal: &str,
        is_reached: impl FnMut(&mut State) -> bool,
    ) -> Result<(), ApiError> {
        if !self.wait_until(is_reached).await {
            return Err(ApiError::timeout(format!("timed out: server {id} did not {goal}")));
        }
        Ok(())
    }

    /// Returns false if the condition does not hold within [`RESPONSE_TIMEOUT`].
    async fn wait_until(&self, mut is_reached: impl FnMut(&mut State) -> bool) -> bool {
        let deadline = Instant::now() + RESPONSE_TIMEOUT;
        loop {
            let changed = pin!(self.changed.notified());
            if is_reached(&mut self.state()) {
                return true;
            }
            if timeout_at(deadline, changed).await.is_err() {
                return false;
            }
        }
    }

    fn exit_while_down(&self, id: u16) -> Option<Exit> {
        let mut state = self.state();
        let slot = state.slot(id);
        if slot.pid().is_none() { slot.last_exit } else { None }
    }

    fn spec(&self, id: u16) -> &ServerSpec {
        &self.servers[usize::from(id) - 1]
    }
}

/// Returns whether `pid` has the server's lock file open. A server in a container reports a pid
/// that belongs to another process here. Without `/proc`, the pid in the lock file decides.
fn holds_lock(pid: u32, server: &ServerSpec) -> bool {
    if Process(std::process::id()).is_stopped().is_none() {
        return storage::holder_pid(&server.data_dir) == Some(pid);
    }
    Process(pid).writes_to(&storage::lock_path(&server.data_dir))
}
