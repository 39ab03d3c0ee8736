//! The end in `zablab up` of the connection to an attached server.

use std::collections::BTreeMap;
use std::io;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::tcp::OwnedReadHalf;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{Semaphore, mpsc, oneshot};
use tokio::time::{sleep, sleep_until, timeout};
use tracing::{debug, warn};

use super::Live;
use super::auth::Token;
use crate::server::attach::protocol::{Command, Hello, Notice, Reply, Request, encode};

/// The time and size limits of the first message, which is read before authentication.
const HELLO_TIMEOUT: Duration = Duration::from_secs(10);
const HELLO_BYTES_MAX: u64 = 1024;
/// The delay after a failed `accept`.
const ACCEPT_RETRY_DELAY: Duration = Duration::from_millis(100);

/// The connection to one server process.
#[derive(Debug)]
pub struct ServerConnection {
    /// The process id that the server reported.
    pub pid: u32,
    /// Allows one report request at a time, so that none pile up for a server that hangs.
    pub report_permit: Arc<Semaphore>,
    lines: mpsc::UnboundedSender<String>,
    pending: Mutex<PendingRequests>,
}

#[derive(Debug, Default)]
struct PendingRequests {
    next_id: u64,
    replies: BTreeMap<u64, oneshot::Sender<Reply>>,
    has_replied: bool,
    is_closed: bool,
}

impl ServerConnection {
    /// Queues a command. The receiver fails if the connection closes before the reply.
    pub fn send(&self, command: Command) -> oneshot::Receiver<Reply> {
        let (sender, receiver) = oneshot::channel();
        let mut pending = self.pending();
        pending.next_id += 1;
        let id = pending.next_id;
        if !pending.is_closed && self.lines.send(encode(&Request { id, command })).is_ok() {
            pending.replies.insert(id, sender);
        }
        receiver
    }

    /// Returns whether the server has finished its recovery, and executes commands.
    pub fn is_ready(&self) -> bool {
        self.pending().has_replied
    }

    fn pending(&self) -> MutexGuard<'_, PendingRequests> {
        self.pending.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Accepts servers that present `token`, until the process exits.
pub async fn accept(listener: TcpListener, token: Token, live: Arc<Live>) {
    loop {
        let Ok((socket, remote)) = listener.accept().await else {
            sleep(ACCEPT_RETRY_DELAY).await;
            continue;
        };
        let token = token.clone();
        let live = Arc::clone(&live);
        tokio::spawn(async move {
            if let Err(error) = serve(socket, &token, &live).await {
                debug!("the attach connection from {remote} failed: {error}");
            }
        });
    }
}

async fn serve(socket: TcpStream, token: &Token, live: &Arc<Live>) -> io::Result<()> {
    socket.set_nodelay(true)?;
    let (reader, mut writer) = socket.into_split();
    let mut reader = BufReader::new(reader);
    let mut line = String::new();
    timeout(HELLO_TIMEOUT, (&mut reader).take(HELLO_BYTES_MAX).read_line(&mut line)).await??;
    let Hello { token: sent, server, pid } = serde_json::from_str(&line)?;
    if !token.matches(&sent) || !live.servers().iter().any(|known| known.id == server) {
        return Err(io::ErrorKind::PermissionDenied.into());
    }

    let restart = live.faults().outages.restart;
    if let Some(restart) = restart {
        sleep_until(restart).await;
    }

    let (lines, mut queued) = mpsc::unbounded_channel();
    let report_permit = Arc::new(Semaphore::new(1));
    let pending = Mutex::default();
    let connection = Arc::new(ServerConnection { pid, report_permit, lines, pending });
    let welcome = live.supervisor.attach(server, &connection, |blocked| live.welcome(blocked));
    live.on_start(server, pid);
    // The first reply shows that the server is ready.
    drop(connection.send(Command::Report));

    let write = async {
        let mut line = encode(&welcome);
        while writer.write_all(line.as_bytes()).await.is_ok() {
            line = queued.recv().await.unwrap_or_default();
        }
    };
    tokio::select! {
        () = write => {}
        () = read_notices(reader, server, &connection, live) => {}
    }

    live.supervisor.detach(server, &connection);
    *connection.pending() = PendingRequests { is_closed: true, ..PendingRequests::default() };
    Ok(())
}

async fn read_notices(
    reader: BufReader<OwnedReadHalf>,
    server: u16,
    connection: &ServerConnection,
    live: &Arc<Live>,
) {
    let mut lines = reader.lines();
    while let Ok(Some(line)) = lines.next_line().await {
        match serde_json::from_str(&line) {
            Ok(Notice::Reply { id, reply }) => {
                let mut pending = connection.pending();
                pending.has_replied = true;
                let sender = pending.replies.remove(&id);
                // The requester may have timed out.
                drop(sender.map(|sender| sender.send(reply)));
            }
            Ok(notice) => live.on_notice(server, notice),
            // A server that is killed can leave an incomplete line.
            Err(error) if error.is_eof() => {}
            Err(error) => warn!("invalid message from server {server}: {error}"),
        }
    }
}
