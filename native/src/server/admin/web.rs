//! An HTTP and HTTPS server with resource limits that protect the main server.

use std::collections::VecDeque;
use std::io;
use std::net::IpAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use axum::body::Body;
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

use crate::common::descriptors;
use crate::server::net::{AcceptMode, BoundPort, Stream};

/// Each request occupies a thread and takes time on the core thread.
///
/// Runtime limit (monitoring): Concurrent requests on the port of the AdminServer, and on that of
/// the metrics. Further requests wait.
const MAX_CONCURRENT_REQUESTS: usize = 2;
/// The size of each per-connection buffer.
///
/// Runtime limit (monitoring, bytes): Size of the request line and headers of an HTTP request. The
/// response is 431.
const BUFFER_SIZE: usize = 64 * 1024;
/// The delay after a failed `accept`. The usual cause, file descriptor exhaustion, is slow to
/// clear.
const ACCEPT_RETRY_DELAY: Duration = Duration::from_millis(100);
/// How long to drain unread request data after responding. Closing immediately would reset the
/// connection, and the client could lose the response.
const LINGER_TIMEOUT: Duration = Duration::from_secs(1);

/// A handler for the HTTP requests on one port.
pub trait Handler: Send + Sync {
    /// Handles a request. Runs on a thread that is allowed to block.
    fn handle(&self, call: &HttpRequest) -> Response;

    /// Takes over a request that has a body or a streamed response, or returns it for
    /// [`Handler::handle`].
    fn intercept(&self, request: Request<Body>) -> Interception {
        Interception::Declined(Box::new(request))
    }

    /// Returns the maximum number of concurrent requests.
    fn concurrency(&self) -> usize {
        MAX_CONCURRENT_REQUESTS
    }
}

/// The result of [`Handler::intercept`].
pub enum Interception {
    /// The future produces the response, without a thread, a concurrency limit or a timeout.
    Accepted(Pin<Box<dyn Future<Output = Response> + Send>>),
    /// The request is an ordinary one.
    Declined(Box<Request<Body>>),
}

/// An HTTP request and information about its client.
#[derive(Debug)]
pub struct HttpRequest {
    /// The method, URI and headers.
    pub head: Parts,
    /// The client's IP address.
    pub from: IpAddr,
    /// The subject of the client certificate, if one was presented.
    pub subject: Option<String>,
    /// The client certificate, followed by its intermediates.
    pub chain: Vec<CertificateDer<'static>>,
}

impl HttpRequest {
    /// Returns a query parameter. Values are not percent-decoded because all supported values are
    /// numbers or plain words.
    pub fn parameter(&self, name: &str) -> Option<&str> {
        let mut pairs = self.head.uri.query()?.split('&');
        pairs.find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
    }
}

/// An HTTP server that passes requests to a [`Handler`].
pub struct WebServer {
    handler: Box<dyn Handler>,
    accept_mode: AcceptMode,
    idle: Duration,
    permits: Arc<Semaphore>,
}

impl WebServer {
    /// Creates a server that closes a connection after `idle` without sending any data.
    pub fn new(
        handler: Box<dyn Handler>,
        accept_mode: AcceptMode,
        idle: Duration,
    ) -> Arc<WebServer> {
        let permits = Arc::new(Semaphore::new(handler.concurrency()));
        Arc::new(WebServer { handler, accept_mode, idle, permits })
    }

    /// Accepts connections until the process exits.
    pub async fn serve(self: Arc<Self>, mut listener: BoundPort) {
        let connections_max = descriptors::http_connections();
        let mut open: VecDeque<JoinHandle<()>> = VecDeque::new();
        loop {
            let (socket, remote) = match listener.accept().await {
                Ok(accepted) => accepted,
                Err(error) => {
                    warn!("cannot accept an HTTP connection: {error}");
                    sleep(ACCEPT_RETRY_DELAY).await;
                    continue;
                }
            };
            open.retain(|task| !task.is_finished());
            if open.len() == connections_max
                && let Some(oldest) = open.pop_front()
            {
                oldest.abort();
                // Wait for the task to finish so that its file descriptor is released.
                let _ = oldest.await;
            }
            let connection =
                Arc::clone(&self).handle_connection(socket, remote.ip().to_canonical());
            open.push_back(tokio::spawn(async move {
                match connection.await {
                    Err(error) if error.kind() == io::ErrorKind::PermissionDenied => {
                        warn!("rejected HTTPS connection from {remote}: {error}");
                    }
                    Err(error) => debug!("HTTP connection from {remote} failed: {error}"),
                    Ok(()) => {}
                }
            }));
        }
    }

    async fn handle_connection(self: Arc<Self>, socket: TcpStream, from: IpAddr) -> io::Result<()> {
        socket.set_nodelay(true)?;
        let stream = timeout(self.idle, self.accept_mode.accept(socket, from)).await??;

        let is_intercepted = &AtomicBool::new(false);
        let service = service_fn(|request: Request<Incoming>| {
            let subject = stream.subject().map(String::from);
            let chain = stream.chain();
            let server = Arc::clone(&self);
            async move {
                let head = match server.handler.intercept(request.map(Body::new)) {
                    Interception::Accepted(response) => {
                        is_intercepted.store(true, Ordering::Relaxed);
                        let response = response.await;
                        is_intercepted.store(false, Ordering::Relaxed);
                        return Ok(response);
                    }
                    Interception::Declined(request) => request.into_parts().0,
                };
                server.handle(HttpRequest { head, from, subject, chain }).await
            }
        });

        let (ours, hypers) = tokio::io::duplex(BUFFER_SIZE);
        let mut builder = http1::Builder::new();
        builder.max_buf_size(BUFFER_SIZE).half_close(true);
        let connection = builder.serve_connection(TokioIo::new(hypers), service);

        // Hyper's response to a bad request must still be relayed after the connection future
        // fails.
        let http = async { Ok(connection.await) };
        let relay = relay_with_idle_timeout(&stream, ours, self.idle, is_intercepted);
        let (result, ()) = tokio::try_join!(http, relay)?;
        result.map_err(io::Error::other)
    }

    async fn handle(self: Arc<Self>, call: HttpRequest) -> io::Result<Response> {
        if ![Method::GET, Method::HEAD, Method::POST].contains(&call.head.method) {
            return Ok(StatusCode::METHOD_NOT_ALLOWED.into_response());
        }
        let permit = Arc::clone(&self.permits).acquire_owned().await.map_err(io::Error::other)?;
        let answer = spawn_blocking(move || {
            let _permit = permit;
            self.handler.handle(&call)
        });
        Ok(answer.await?)
    }
}

/// Copies data in both directions until the pipe closes. Only responses reset the idle timeout, so
/// a slowly sent request cannot keep the connection open. It is suspended while a handler works on
/// a request that it has intercepted.
async fn relay_with_idle_timeout(
    stream: &Stream,
    pipe: DuplexStream,
    idle: Duration,
    is_intercepted: &AtomicBool,
) -> io::Result<()> {
    let (mut answers, mut requests) = tokio::io::split(pipe);
    let inbound = async {
        let mut buffer = BytesMut::with_capacity(BUFFER_SIZE);
        while matches!(stream.read(&mut buffer).await, Ok(1..))
            && requests.write_all(&buffer).await.is_ok()
        {
            buffer.clear();
        }
        requests.shutdown().await?;
        std::future::pending().await
    };

    let outbound = async {
        loop {
            let mut buffer = BytesMut::with_capacity(BUFFER_SIZE);
            let read = timeout(idle, answers.read_buf(&mut buffer)).await;
            if read.is_err() && is_intercepted.load(Ordering::Relaxed) {
                continue;
            }
            if read?? == 0 {
                return timeout(idle, stream.shutdown()).await?;
            }
            timeout(idle, stream.write_all(buffer.freeze())).await??;
        }
    };

    tokio::select! {
        failed = inbound => failed,
        ended = outbound => ended,
    }?;
    timeout(LINGER_TIMEOUT, stream.drain()).await?
}

#[cfg(test)]
mod tests {
    use tokio::net::TcpListener;

    use super::*;

    const IDLE: Duration = Duration::from_millis(500);

    struct SlowHandler;

    impl Handler for SlowHandler {
        fn handle(&self, _: &HttpRequest) -> Response {
            StatusCode::NOT_FOUND.into_response()
        }

        fn intercept(&self, _: Request<Body>) -> Interception {
            Interception::Accepted(Box::pin(async {
                sleep(3 * IDLE).await;
                "done".into_response()
            }))
        }
    }

    #[tokio::test]
    async fn a_connection_is_idle_only_once_its_request_is_answered() {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let address = listener.local_addr().expect("a local address");
        let mut client = TcpStream::connect(address).await.expect("connected");
        client.write_all(b"POST / HTTP/1.1\r\nHost: localhost\r\n\r\n").await.expect("sent");
        let (socket, from) = listener.accept().await.expect("accepted");

        let server = WebServer::new(Box::new(SlowHandler), AcceptMode::Plain, IDLE);
        tokio::spawn(server.handle_connection(socket, from.ip()));
        let mut response = String::new();
        client.read_to_string(&mut response).await.expect("closed");
        assert!(response.ends_with("done"), "{response}");
    }
}
