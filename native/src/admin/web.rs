//! A port that speaks HTTP, with TLS or without, within limits that keep it from harming the
//! server.

use std::collections::VecDeque;
use std::io;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::http::request::Parts;
use axum::http::{Method, Request, StatusCode};
use axum::response::{IntoResponse, Response};
use bytes::BytesMut;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::TokioIo;
use rustls::pki_types::CertificateDer;
use tokio::io::{AsyncReadExt, AsyncWriteExt, DuplexStream};
use tokio::net::TcpStream;
use tokio::sync::Semaphore;
use tokio::task::{JoinHandle, spawn_blocking};
use tokio::time::{sleep, timeout};
use tracing::{debug, warn};

use crate::descriptors;
use crate::net::{BoundPort, Door, Stream};

/// Each takes a thread, and some of the core thread's time.
///
/// Operators see (monitoring): Answers that one of these ports makes at a time. Other requests
/// wait.
const ANSWERS_MAX: usize = 2;
/// The size of each buffer of a connection.
///
/// Operators see (monitoring, bytes): The head of an HTTP request. It is answered with 431.
const BUFFER: usize = 64 * 1024;
/// Pause after a failed accept: the usual cause, no free descriptor, does not go away at once.
const ACCEPT_PAUSE: Duration = Duration::from_millis(100);
/// How long a request that was answered unread may go on arriving. Closing at once would reset the
/// connection, and the caller might lose the answer.
const LINGER_FOR: Duration = Duration::from_secs(1);

/// What a port serves.
pub trait Site: Send + Sync {
    /// Answers, on a thread that may wait.
    fn answer(&self, call: &Call) -> Response;

    /// How many requests are answered at a time.
    fn concurrency(&self) -> usize {
        ANSWERS_MAX
    }
}

/// A request, and who makes it.
#[derive(Debug)]
pub struct Call {
    /// Method, address and headers.
    pub head: Parts,
    /// Where it comes from.
    pub from: IpAddr,
    /// Whom the caller's certificate names, if it has shown one.
    pub subject: Option<String>,
    /// That certificate, followed by its intermediates.
    pub chain: Vec<CertificateDer<'static>>,
}

impl Call {
    /// A parameter of the query. All are numbers or plain words, so nothing is unescaped.
    pub fn parameter(&self, name: &str) -> Option<&str> {
        let mut pairs = self.head.uri.query()?.split('&');
        pairs.find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
    }
}

/// A site behind a door.
pub struct WebServer {
    site: Box<dyn Site>,
    door: Door,
    idle: Duration,
    turns: Arc<Semaphore>,
}

impl WebServer {
    /// One that closes a connection on which nothing could be sent for `idle`.
    pub fn new(site: Box<dyn Site>, door: Door, idle: Duration) -> Arc<WebServer> {
        let turns = Arc::new(Semaphore::new(site.concurrency()));
        Arc::new(WebServer { site, door, idle, turns })
    }

    /// Accepts until the process ends.
    pub async fn serve(self: Arc<Self>, mut listener: BoundPort) {
        let connections_max = descriptors::http_connections();
        let mut open: VecDeque<JoinHandle<()>> = VecDeque::new();
        loop {
            let (socket, remote) = match listener.accept().await {
                Ok(accepted) => accepted,
                Err(error) => {
                    warn!("cannot accept a connection for HTTP: {error}");
                    sleep(ACCEPT_PAUSE).await;
                    continue;
                }
            };
            open.retain(|task| !task.is_finished());
            if open.len() == connections_max
                && let Some(oldest) = open.pop_front()
            {
                oldest.abort();
                // Only then is its descriptor free.
                let _ = oldest.await;
            }
            let talk = Arc::clone(&self).talk(socket, remote.ip().to_canonical());
            open.push_back(tokio::spawn(async move {
                match talk.await {
                    Err(error) if error.kind() == io::ErrorKind::PermissionDenied => {
                        warn!("HTTPS connection from {remote} is refused: {error}");
                    }
                    Err(error) => debug!("HTTP with {remote} ended: {error}"),
                    Ok(()) => {}
                }
            }));
        }
    }

    async fn talk(self: Arc<Self>, socket: TcpStream, from: IpAddr) -> io::Result<()> {
        socket.set_nodelay(true)?;
        let stream = timeout(self.idle, self.door.let_in(socket, from)).await??;
        let service = service_fn(|request: Request<Incoming>| {
            let (subject, chain) = (stream.subject().map(String::from), stream.chain());
            Arc::clone(&self).answer(Call { head: request.into_parts().0, from, subject, chain })
        });
        let (ours, hypers) = tokio::io::duplex(BUFFER);
        let mut builder = http1::Builder::new();
        builder.max_buf_size(BUFFER).half_close(true);
        let connection = builder.serve_connection(TokioIo::new(hypers), service);
        // What hyper says of a bad request is still to be sent when it has failed.
        let http = async { Ok(connection.await) };
        let (spoken, ()) = tokio::try_join!(http, relay(&stream, ours, self.idle))?;
        spoken.map_err(io::Error::other)
    }

    async fn answer(self: Arc<Self>, call: Call) -> io::Result<Response> {
        if ![Method::GET, Method::HEAD, Method::POST].contains(&call.head.method) {
            return Ok(StatusCode::METHOD_NOT_ALLOWED.into_response());
        }
        let turn = Arc::clone(&self.turns).acquire_owned().await.map_err(io::Error::other)?;
        let answer = spawn_blocking(move || {
            let _turn = turn;
            self.site.answer(&call)
        });
        Ok(answer.await?)
    }
}

/// Carries bytes both ways until the pipe ends. Only answers count as signs of life, so a request
/// that trickles in keeps no connection open.
async fn relay(stream: &Stream, pipe: DuplexStream, idle: Duration) -> io::Result<()> {
    let (mut answers, mut requests) = tokio::io::split(pipe);
    let inward = async {
        let mut buffer = BytesMut::with_capacity(BUFFER);
        while matches!(stream.read(&mut buffer).await, Ok(1..))
            && requests.write_all(&buffer).await.is_ok()
        {
            buffer.clear();
        }
        requests.shutdown().await?;
        std::future::pending().await
    };
    let outward = async {
        loop {
            let mut buffer = BytesMut::with_capacity(BUFFER);
            if timeout(idle, answers.read_buf(&mut buffer)).await?? == 0 {
                return timeout(idle, stream.finish()).await?;
            }
            timeout(idle, stream.write_all(buffer.freeze())).await??;
        }
    };
    tokio::select! {
        failed = inward => failed,
        ended = outward => ended,
    }?;
    timeout(LINGER_FOR, stream.throw_away()).await?
}
