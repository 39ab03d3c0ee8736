//! The core thread: owns the [`Endpoint`], feeds it inputs, runs its effects.
//!
//! The thread works in short turns, which the [`scheduler`] fills. Effects are dispatched right
//! after their input, but socket writes and log writes are flushed at the end of a turn. The thread
//! never blocks on a client or a log line. It waits for the disk in an
//! [inline commit](inline_commit), from which a [`standby`] thread takes over if it stalls, and
//! when it appends to the recording of `zablab up`.
//!
//! Between turns, the same thread reads from its sockets, because waking another thread costs
//! more than processing most requests.

mod attached;
mod client_faults;
mod clock;
mod connections;
mod inline_commit;
mod output;
mod queues;
mod reporting;
mod scheduler;
mod standby;

use std::collections::{BTreeMap, VecDeque};
use std::io::{self, Write};
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use rustc_hash::FxHashMap;
use tokio::runtime::Builder;
use tokio::task::{AbortHandle, JoinSet, spawn_blocking, yield_now};
use tokio::time::{Instant, Sleep, sleep, timeout};
use tracing::{Level, warn};
use zablab_core::config::{HostPort, ServerConfig};
use zablab_core::endpoint::Endpoint;
use zablab_core::process::{Effect, Input, Output, PortKind, Process};
use zablab_core::reason::Reason;
use zablab_core::storage::{FileId, LogRequest, read_log_for_diff};
use zablab_core::types::{ConnId, Now};

use self::clock::Clock;
use self::inline_commit::InlineCommit;
use self::queues::Queue;
use self::scheduler::Scheduler;
use self::standby::Standby;
use crate::common::threads;
use crate::server::admin::Reporter;
use crate::server::admin::four_letter::{self, Dispatch};
use crate::server::attach::connection::Attachment;
use crate::server::attach::filter::Filter;
use crate::server::attach::recorder::Recorder;
use crate::server::counters::Counters;
use crate::server::event_logger::EventLogger;
use crate::server::inbox::{Event, EventReceiver, Inbox};
use crate::server::logging::{self, AuditLog};
use crate::server::net::{Connection, Network, ReadAheadTotal};
use crate::server::status::{Status, StatusQuery};
use crate::server::storage::{FilesLock, Job, LogThread};
use crate::server::systemd;

/// The capacity that the buffer of effects retains after an input with many.
const EFFECTS_CAPACITY: usize = 16 << 10;
/// A shutdown that waits this long for the disk logs a warning.
const STOP_WARNING_DELAY: Duration = Duration::from_secs(2);
/// The line that `serve --announce` prints once all ports are open.
pub const ANNOUNCEMENT: &str = "listening";

/// The state of the core thread.
pub struct Driver {
    endpoint: Endpoint,
    out: Output<Effect>,
    /// Whether the log level includes all events.
    is_debug: bool,
    event_logger: EventLogger,
    audit: Option<AuditLog>,
    recorder: Recorder,
    clock: Clock,
    now: Now,
    config: Arc<ServerConfig>,
    counters: Arc<Counters>,
    inbox: Inbox,
    events: EventReceiver,
    log: LogThread,
    /// The log jobs queued during the current turn.
    jobs: Vec<Job>,
    inline_commit: InlineCommit,
    standby: Arc<Standby>,
    /// The connection whose data the core is processing, if any.
    input_conn: Option<ConnId>,
    connections: FxHashMap<ConnId, ConnectionSlot>,
    /// The connections that have unflushed output: first those of servers, then those of clients.
    dirty: VecDeque<ConnId>,
    scheduler: Scheduler,
    /// The number of effects so far, as a measure of work.
    effect_count: usize,
    read_ahead: ReadAheadTotal,
    /// The largest size of the logged but unapplied transactions since this server began to lead.
    largest_backlog: u64,
    /// The accept tasks of each port, which are aborted when dropped.
    listeners: BTreeMap<PortKind, JoinSet<()>>,
    /// The number of requested client and election ports that are not open yet.
    pending_ports: usize,
    /// Whether all initial ports have been opened.
    is_ready: bool,
    /// Whether to print [`ANNOUNCEMENT`] once all ports are open.
    pub announces: bool,
    network: Network,
    reporter: Reporter,
    /// The connection to `zablab up`, if it manages this server.
    attachment: Option<Attachment>,
    /// Whether the server was ever attached, so that client connections may have a [`Filter`].
    has_filters: bool,
    /// The connections that the core has closed, but whose isolated session must not notice that.
    silenced: FxHashMap<ConnId, (i64, Box<Connection>)>,
    exit_reason: Option<ExitReason>,
}

/// The reason the core thread exited.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ExitReason {
    /// A shutdown was requested.
    Stopped,
    /// A fatal error occurred.
    Failed(String),
    /// The server must not run on its data until the operator has chosen a history.
    Diverged(String),
}

/// An entry in the driver's connection table. Inputs from connections that are no longer in the
/// table are not delivered to the core.
enum ConnectionSlot {
    Opening(AbortHandle),
    Open {
        connection: Box<Connection>,
        dirty: bool,
        reported: u64,
        /// The number of chunks received, counted only during the handshake.
        chunks: u8,
        is_secure: bool,
        /// Whether the connect response has been sent, which the metrics leave out.
        is_greeted: bool,
        /// Whether the client's last input caused much work.
        is_busy: bool,
        /// The queue in which the connection's inputs wait, if any do.
        queue: Queue,
        filter: Option<Box<Filter>>,
    },
}

impl Driver {
    /// Creates a driver. No IO happens until [`Driver::run`] is called.
    pub fn new(
        endpoint: Endpoint,
        config: Arc<ServerConfig>,
        network: Network,
        counters: Arc<Counters>,
        queue: (Inbox, EventReceiver),
        log: LogThread,
    ) -> Driver {
        let (inbox, events) = queue;
        let mut clock = Clock::start(Duration::from_millis(config.core.tick_time_ms.into()));
        Driver {
            endpoint,
            out: Output::new(false),
            is_debug: tracing::enabled!(Level::DEBUG),
            event_logger: EventLogger::new(Arc::clone(&config)),
            audit: None,
            recorder: Recorder::default(),
            now: clock.begin_turn(),
            clock,
            network,
            reporter: Reporter::new(Arc::clone(&config), Arc::clone(&counters)),
            config,
            counters,
            inbox,
            events,
            log,
            jobs: Vec::new(),
            inline_commit: InlineCommit::default(),
            standby: Arc::default(),
            input_conn: None,
            connections: FxHashMap::default(),
            dirty: VecDeque::new(),
            scheduler: Scheduler::new(),
            effect_count: 0,
            read_ahead: ReadAheadTotal::default(),
            largest_backlog: 0,
            listeners: BTreeMap::new(),
            pending_ports: 0,
            is_ready: false,
            announces: false,
            attachment: None,
            has_filters: false,
            silenced: FxHashMap::default(),
            exit_reason: None,
        }
    }

    /// Sets the audit log, or disables auditing if `audit` is `None`.
    #[must_use]
    pub fn with_audit_log(mut self, audit: Option<AuditLog>) -> Driver {
        self.endpoint.audit().is_on = audit.is_some();
        Driver { audit, ..self }
    }

    /// Sets the recorder of the server's inputs.
    #[must_use]
    pub fn with_recorder(self, mut recorder: Recorder) -> Driver {
        recorder.set_time(self.now);
        Driver { recorder, ..self }
    }

    /// Runs the server until it is stopped or hits a fatal error. All queued log writes are durable
    /// when this returns.
    pub fn run(self) -> ExitReason {
        let runtime = match threads::build_runtime(&mut Builder::new_current_thread()) {
            Ok(runtime) => runtime,
            Err(failure) => return ExitReason::Failed(failure.message),
        };

        let standby = Arc::clone(&self.standby);
        let committer = self.log.inline_committer();
        // Run as a spawned task, so that other tasks can wake it without a system call.
        let task = runtime.spawn(self.serve());
        if let Err(error) = standby.run(&runtime, || committer.commit()) {
            return ExitReason::Failed(format!("cannot start the standby thread: {error}"));
        }

        let exit_reason = runtime.block_on(task);
        runtime.shutdown_background();
        exit_reason.expect("panics abort the process")
    }

    async fn serve(mut self) -> ExitReason {
        let mut batch = Vec::new();
        let mut timer = pin!(sleep(Duration::ZERO));

        // The first call makes the core collect refusals.
        self.endpoint.take_refusals();
        self.network.look_up_members(self.endpoint.membership());
        self.handle(Input::Start);

        loop {
            self.flush_output();
            self.end_turn();
            if let Some(exit_reason) = self.exit_reason.take() {
                return self.shut_down(exit_reason).await;
            }

            self.wait(timer.as_mut(), &mut batch).await;
            self.now = self.clock.begin_turn();
            self.event_logger.delays.check(self.now.mono);
            self.recorder.set_time(self.now);

            for event in batch.drain(..) {
                self.schedule(event);
            }
            self.serve_queues();
            if self.endpoint.deadline().is_some_and(|deadline| deadline <= self.now.mono) {
                self.handle(Input::Tick);
            }
        }
    }

    /// Waits for events, for the core's next deadline or for the next check for delays.
    async fn wait(&mut self, mut timer: Pin<&mut Sleep>, batch: &mut Vec<Event>) {
        let check = self.event_logger.delays.next_check();
        let deadline =
            self.clock.instant(self.endpoint.deadline().map_or(check, |it| it.min(check)));
        let has_work = self.scheduler.has_work() || !self.dirty.is_empty() || !self.jobs.is_empty();
        if has_work || deadline <= Instant::now() {
            // Poll the sockets first, so that no connection is starved or times out with data
            // pending.
            yield_now().await;
            if self.events.is_empty() {
                return;
            }
        }
        if deadline != timer.deadline() {
            timer.as_mut().reset(deadline);
        }
        tokio::select! {
            biased;
            () = self.events.wait(batch) => {}
            () = timer => {}
        }
    }

    fn handle_event(&mut self, event: Event) {
        match event {
            Event::Input(input) => self.deliver(input),
            Event::StillSending(conn) => self.keep_alive(conn),
            Event::Connected { conn, port, stream, remote } => {
                self.open_connection(conn, port, stream, remote)
            }
            Event::Listening(PortKind::Client | PortKind::Election) => self.port_opened(),
            Event::Listening(PortKind::Quorum) => {}
            Event::QuorumPortFailed => {
                self.handle(Input::ListenFailed);
            }
            // The requester may have dropped the receiver.
            Event::Query(query, reply) => drop(reply.send(self.status(query))),
            Event::Command(line) => self.handle_command(&line),
            Event::Detached => self.detach(),
            Event::Fatal(why) => self.request_exit(ExitReason::Failed(why)),
            Event::Stop => self.request_exit(ExitReason::Stopped),
        }
    }

    /// Passes an input to the core, unless it is outdated or a client fault consumes it.
    fn deliver(&mut self, input: Input) {
        let is_intercepted = self.has_filters && self.intercept(&input);
        if !is_intercepted && self.should_deliver(&input) {
            self.handle(input);
        }
    }

    /// Keeps a connection from timing out although the core has not seen its latest input.
    fn keep_alive(&mut self, conn: ConnId) {
        if self.connection_mut(conn).is_none() {
            return;
        }
        self.recorder.keep_alive(conn);
        self.input_conn = None;
        self.out.traced = self.is_debug;
        self.endpoint.keep_alive(self.now, conn, &mut self.out);
        self.run_effects();
    }

    /// Records that a port is open, and signals readiness once all initial ports are open.
    fn port_opened(&mut self) {
        self.pending_ports = self.pending_ports.saturating_sub(1);
        if self.pending_ports > 0 || self.is_ready {
            return;
        }

        self.is_ready = true;
        let announces = self.announces;
        // Each of these steps can block.
        spawn_blocking(move || {
            logging::flush();
            systemd::notify_ready();
            if announces {
                // The parent process may have closed the pipe.
                let _ = writeln!(io::stdout(), "{ANNOUNCEMENT}");
            }
        });
    }

    /// Returns whether `input` should be delivered to the core. Drops inputs from connections that
    /// the core has already closed, and outdated write progress reports.
    fn should_deliver(&mut self, input: &Input) -> bool {
        match input {
            Input::Bytes { conn, .. } | Input::SnapshotSent { conn, .. } => {
                self.connections.contains_key(conn)
            }
            Input::ConnDown { conn } => self.connections.remove(conn).is_some(),
            Input::Drained { conn, through } => match self.connections.get_mut(conn) {
                Some(ConnectionSlot::Open { reported, .. }) if through > reported => {
                    *reported = *through;
                    true
                }
                Some(ConnectionSlot::Open { .. } | ConnectionSlot::Opening(_)) | None => false,
            },
            Input::Start
            | Input::ListenFailed
            | Input::ConnUp { .. }
            | Input::Datagram { .. }
            | Input::Tick
            | Input::Persisted { .. }
            | Input::PersistFailed { .. }
            | Input::Reloaded { .. }
            | Input::LogRead { .. }
            | Input::SnapshotDone { .. }
            | Input::SnapshotFailed { .. } => true,
        }
    }

    fn handle(&mut self, mut input: Input) {
        self.recorder.input(&mut input);
        self.input_conn = if let Input::Bytes { conn, .. } = &input { Some(*conn) } else { None };
        self.out.traced = self.should_trace();
        self.event_logger.before_input(self.now.mono, &input, &self.endpoint);

        let had_tree = !self.endpoint.is_tree_released();
        let was_serving = self.endpoint.is_serving();
        self.endpoint.handle(self.now, input, &mut self.out);
        self.reset_stats_if_service_began(was_serving);
        if had_tree && self.endpoint.is_tree_released() {
            self.jobs.push(Job::CancelSnapshot);
        }
        self.run_effects();
    }

    /// Records, reports and runs the output of the last call of the core.
    fn run_effects(&mut self) {
        self.recorder.effects(&self.out.effects);
        self.report_events();
        self.effect_count = self.effect_count.wrapping_add(self.out.effects.len());
        self.track_backlog();

        let mut effects = std::mem::take(&mut self.out.effects);
        for effect in effects.drain(..) {
            self.run_effect(effect);
        }
        effects.shrink_to(EFFECTS_CAPACITY);
        self.out.effects = effects;
    }

    fn run_effect(&mut self, effect: Effect) {
        match effect {
            Effect::Send { conn, message } => self.send(conn, message),
            Effect::Persist { ticket, write } => {
                self.event_logger.delays.write_submitted(ticket, self.now.mono);
                self.jobs.push(Job::Write { ticket, write });
            }
            Effect::Reload { ticket } => {
                self.event_logger.delays.write_submitted(ticket, self.now.mono);
                self.jobs.push(Job::Reload { ticket });
            }
            Effect::Snapshot { state } => self.jobs.push(Job::Snapshot { state }),
            Effect::SendSnapshot { conn, state } => self.send_snapshot(conn, state),
            Effect::ReadLog { conn, wanted } => self.read_log(conn, wanted),
            // Only election algorithms that `zoo.cfg` cannot select send datagrams.
            Effect::Datagram { .. } => {}
            Effect::Known { conn } => self.mark_identified(conn),
            Effect::PauseReads { conn } => self.set_reading(conn, false),
            Effect::ResumeReads { conn } => self.set_reading(conn, true),
            Effect::Connect { conn, port, addr } => self.connect(conn, port, addr),
            Effect::Disconnect { conn } => self.disconnect(conn),
            Effect::Listen { port, addr } => self.listen(port, addr),
            // Dropping the `JoinSet` aborts the accept tasks.
            Effect::Unlisten { port } => drop(self.listeners.remove(&port)),
            Effect::Command { conn, word, argument } => {
                self.handle_four_letter_command(conn, word, argument)
            }
            Effect::Halt { why } if why.reason == Some(Reason::Diverged) => {
                self.request_exit(ExitReason::Diverged(why.text))
            }
            Effect::Halt { why } => self.request_exit(ExitReason::Failed(why.text)),
        }
    }

    /// Reads the transactions for a learner's DIFF on another thread.
    fn read_log(&self, conn: ConnId, wanted: LogRequest) {
        let disk = self.log.reader();
        let inbox = self.inbox.clone();
        let preallocate = self.config.files.preallocate;
        spawn_blocking(move || {
            let files = disk.list().unwrap_or_default();
            let mut reader = disk.reader();
            let mut read = |file: &FileId, at, len| reader.read(file, at, len);
            let part = read_log_for_diff(&files, &wanted, preallocate, &mut read);
            inbox.send(Event::Input(Input::LogRead { conn, part }));
        });
    }

    fn listen(&mut self, port: PortKind, addr: HostPort) {
        let mut tasks = JoinSet::new();
        for mut listener in self.network.listeners(port, addr, self.endpoint.membership()) {
            // A reconfig may name a port that is in use. The quorum may still need this server,
            // also for the reconfig that corrects the mistake.
            if self.is_ready && port == PortKind::Client {
                listener.retry_s = None;
            }
            if port != PortKind::Quorum {
                self.pending_ports += 1;
            }
            tasks.spawn(listener.run(self.inbox.clone()));
        }
        self.listeners.insert(port, tasks);
    }

    fn set_reading(&mut self, conn: ConnId, reading: bool) {
        if let Some(connection) = self.connection_mut(conn) {
            connection.set_reading(reading);
        }
    }

    /// Responds to a four-letter command and closes the connection. The response is rendered on
    /// another thread because it may read files.
    fn handle_four_letter_command(&mut self, conn: ConnId, word: [u8; 4], argument: i64) {
        let Some(ConnectionSlot::Open { connection, .. }) = self.connections.remove(&conn) else {
            return;
        };
        self.counters.record_word();

        let word = match four_letter::resolve_command(word, &self.config.four_letter_whitelist) {
            Dispatch::Query(word) => word,
            Dispatch::Text(text) => return answer_word(*connection, text, &self.counters),
            Dispatch::Unknown => return connection.close(),
        };
        let status = self.status(word.query(argument));
        spawn_blocking(move || {
            let text = four_letter::render(word, &status, &connection.remote().to_string());
            answer_word(*connection, text, &status.counters);
        });
    }

    fn status(&mut self, query: StatusQuery) -> Status {
        let is_secure =
            |slot: &ConnectionSlot| matches!(slot, ConnectionSlot::Open { is_secure: true, .. });
        let secure = self.connections.iter().filter(|(_, slot)| is_secure(slot));
        let secure = secure.map(|(conn, _)| *conn).collect();
        self.reporter.handle_query(query, &mut self.endpoint, self.now, self.is_ready, secure)
    }

    fn request_exit(&mut self, exit_reason: ExitReason) {
        self.exit_reason.get_or_insert(exit_reason);
    }

    /// Closes all sockets, and then waits for the queued writes.
    async fn shut_down(mut self, exit_reason: ExitReason) -> ExitReason {
        self.listeners.clear();
        for slot in std::mem::take(&mut self.connections).into_values() {
            if let ConnectionSlot::Opening(task) = slot {
                task.abort();
            }
        }

        // Queued events may own new connections.
        drop(self.events);
        drop(self.scheduler);
        if let Some(audit) = self.audit {
            audit.finish(self.endpoint.audit());
        }

        FilesLock::cancel_waits();
        // The sockets close when their aborted tasks run, so this thread must not block.
        let mut finished = spawn_blocking(move || self.log.finish());
        let mut interval = STOP_WARNING_DELAY;
        while timeout(interval, &mut finished).await.is_err() {
            let pending =
                self.event_logger.delays.describe_overdue_write(self.clock.begin_turn().mono);
            let pending = pending.unwrap_or_else(|| "the log thread is busy".into());
            warn!("closed all connections, but cannot stop yet: {pending}");
            interval *= 2;
        }

        self.standby.stop();
        exit_reason
    }
}

/// Sends the response to a four-letter word, and closes the connection.
fn answer_word(mut connection: Connection, text: String, counters: &Counters) {
    // The client's next word must find this response counted.
    counters.record_word_response(&text);
    connection.send(Bytes::from(text));
    connection.close();
}
