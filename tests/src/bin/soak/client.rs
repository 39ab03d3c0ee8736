//! A blocking client that drives the core's [`Session`] with a socket and a clock.

use std::io::{Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::{Duration, Instant};

use bytes::Bytes;
use zablab_core::client::{
    CallError, CallId, ClientSessionView, Effect, Input, Session, SessionState, Settings,
};
use zablab_core::process::{Output, Process};
use zablab_core::types::{ConnId, MonoTime, Now, WallMs, Zxid};
use zablab_core::wire::client::{Request, Response};
use zablab_harness::{is_timeout, open_socket};

/// The timeout for connecting to a local server.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(1);
/// The timeout for a reply, long enough to cover elections.
const REPLY_TIMEOUT: Duration = Duration::from_secs(60);
/// The maximum time that one poll blocks.
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// A blocking client that opens a new session whenever its session expires.
pub struct Client {
    servers: Vec<SocketAddr>,
    settings: Settings,
    seed: u64,
    session: Session,
    sessions: u64,
    began: Instant,
    link: Option<(ConnId, TcpStream)>,
    last_call: u64,
    answer: Option<(CallId, Answer)>,
    buffer: Vec<u8>,
}

/// The result of a request.
#[derive(Debug)]
pub struct Answer {
    /// The zxid in the reply's header.
    pub zxid: Zxid,
    /// The response, or the error that ended the request.
    pub result: Result<Response, CallError>,
}

impl Client {
    /// Creates a client for `servers`. The seed selects the first server to try.
    pub fn new(servers: &[SocketAddr], timeout: Duration, seed: u64) -> Client {
        let timeout_ms = u32::try_from(timeout.as_millis()).unwrap_or(u32::MAX);
        let settings = Settings { server_count: servers.len(), timeout_ms, read_only: false };
        let mut client = Client {
            servers: servers.to_vec(),
            settings,
            seed,
            session: Session::new(settings, seed),
            sessions: 1,
            began: Instant::now(),
            link: None,
            last_call: 0,
            answer: None,
            buffer: vec![0; 64 * 1024],
        };
        client.input(Input::Start);
        client
    }

    /// Sends `request` and waits for the reply. After a connection loss, the outcome is unknown.
    pub fn send_request(&mut self, request: Request) -> Answer {
        if self.is_session_closed() {
            self.open_new_session();
        }

        let call = self.submit(request);
        let give_up = Instant::now() + REPLY_TIMEOUT;
        while Instant::now() < give_up {
            if let Some((answered, answer)) = self.answer.take()
                && answered == call
            {
                return answer;
            }
            self.poll(Instant::now() + POLL_INTERVAL);
        }

        self.open_new_session();
        Answer { zxid: Zxid::ZERO, result: Err(CallError::ConnectionLoss) }
    }

    /// Sends `request` in the current session, without waiting for the reply.
    pub fn submit(&mut self, request: Request) -> CallId {
        self.last_call += 1;
        let call = CallId(self.last_call);
        self.input(Input::Submit { call, request });
        call
    }

    /// Returns the state of the current session.
    pub fn view(&self) -> ClientSessionView {
        self.session.view()
    }

    /// Drops the connection, if there is one, so that the session moves to the next server.
    pub fn drop_connection(&mut self) {
        if let Some((conn, _)) = self.link {
            self.on_connection_lost(conn);
        }
    }

    /// Returns the number of sessions opened so far. Ordering guarantees do not carry over to a new
    /// session.
    pub fn sessions(&self) -> u64 {
        self.sessions
    }

    /// Waits for `pause` while keeping the session alive.
    pub fn idle(&mut self, pause: Duration) {
        let end = Instant::now() + pause;
        while Instant::now() < end {
            self.poll(end);
        }
    }

    /// Closes the session, without waiting for the server to confirm.
    pub fn begin_close(&mut self) {
        self.input(Input::Close);
    }

    /// Closes the session and, if connected, waits for the server to confirm.
    pub fn close(mut self) {
        self.begin_close();
        let give_up = Instant::now() + CONNECT_TIMEOUT;
        while !self.is_session_closed() && self.link.is_some() && Instant::now() < give_up {
            self.poll(give_up);
        }
    }

    fn is_session_closed(&self) -> bool {
        match self.session.state() {
            SessionState::Connecting
            | SessionState::Connected { .. }
            | SessionState::ConnectedReadOnly { .. } => false,
            SessionState::Expired | SessionState::Closed | SessionState::AuthFailed => true,
        }
    }

    fn open_new_session(&mut self) {
        self.session = Session::new(self.settings, self.seed.wrapping_add(self.sessions));
        self.sessions += 1;
        self.link = None;
        self.answer = None;
        self.input(Input::Start);
    }

    fn now(&self) -> Now {
        let micros = u64::try_from(self.began.elapsed().as_micros()).unwrap_or(u64::MAX);
        Now { mono: MonoTime(micros), wall: WallMs(0) }
    }

    /// Reads at most one chunk, blocking until `until` or the session's next deadline.
    fn poll(&mut self, until: Instant) {
        let deadline = self.session.deadline();
        let due = deadline.map(|due| self.began + Duration::from_micros(due.0));
        let wake = due.map_or(until, |due| due.min(until));
        // A socket cannot have a zero read timeout.
        let wait = wake.saturating_duration_since(Instant::now()).max(Duration::from_millis(1));

        match &mut self.link {
            None => std::thread::sleep(wait),
            Some((conn, stream)) => {
                let conn = *conn;
                let read = stream.set_read_timeout(Some(wait));
                match read.and_then(|()| stream.read(&mut self.buffer)) {
                    Ok(0) => self.on_connection_lost(conn),
                    Ok(len) => {
                        let chunk = Bytes::copy_from_slice(&self.buffer[..len]);
                        self.input(Input::Bytes { conn, chunk });
                    }
                    Err(error) if is_timeout(error.kind()) => {}
                    Err(_) => self.on_connection_lost(conn),
                }
            }
        }

        if self.session.deadline().is_some_and(|due| due <= self.now().mono) {
            self.input(Input::Tick);
        }
    }

    fn on_connection_lost(&mut self, conn: ConnId) {
        self.link = None;
        self.input(Input::ConnDown { conn });
    }

    fn input(&mut self, input: Input) {
        let mut next = Some(input);
        while let Some(input) = next.take() {
            let mut out = Output::new(false);
            self.session.handle(self.now(), input, &mut out);
            for effect in out.effects {
                // Each input opens or closes at most one connection.
                next = self.effect(effect).or(next);
            }
        }
    }

    /// Executes `effect` and returns the resulting input for the session, if any.
    fn effect(&mut self, effect: Effect) -> Option<Input> {
        match effect {
            Effect::Connect { conn, server } => {
                // A paused server does not read, so writes need the timeout too.
                let ready = open_socket(self.servers[server], CONNECT_TIMEOUT);
                let Ok(stream) = ready else { return Some(Input::ConnDown { conn }) };
                self.link = Some((conn, stream));
                Some(Input::ConnUp { conn })
            }
            Effect::Disconnect { conn } => {
                self.link.take_if(|(current, _)| *current == conn);
                None
            }
            Effect::Send { conn, frame } => {
                let (_, stream) = self.link.as_mut().filter(|(current, _)| *current == conn)?;
                if stream.write_all(&frame).is_ok() {
                    return None;
                }
                self.link = None;
                Some(Input::ConnDown { conn })
            }
            Effect::Returned { call, zxid, result } => {
                let zxid = zxid.unwrap_or(Zxid::ZERO);
                self.answer = Some((call, Answer { zxid, result }));
                None
            }
            Effect::WatchEvent { .. } | Effect::StateChanged { .. } => None,
        }
    }
}
