//! The log lines about connections that the server closes.

use std::net::SocketAddr;

use tracing::{info, warn};
use zablab_core::config::Config;
use zablab_core::limits::{CLIENT_QUEUE_BYTES_MAX, HANDSHAKE_MESSAGE_MAX};
use zablab_core::request::clients::{Refusal, RefusalCause};
use zablab_core::types::{ConnId, SessionId};

/// Logs a failed login. Other refusals cannot use up the rate limit of this call site.
pub fn log_failed_login(conn: ConnId, why: &str) {
    warn!("refused client connection {conn}: {why}");
}

/// Logs the refusal of the client at `remote`.
pub fn log_refusal(refusal: &Refusal, remote: Option<SocketAddr>, config: &Config) {
    let client = match remote {
        Some(remote) => describe_client(remote, refusal.session),
        None => refusal.conn.to_string(),
    };
    let line = format!("refused client connection {client}: {}", explain(refusal, config));
    // Each call site has its own rate limit, so a flood of one kind does not hide the others.
    match refusal.cause {
        RefusalCause::TooManyConnections => warn!("{line}"),
        RefusalCause::LaterZxid { .. } => warn!("{line}"),
        RefusalCause::FrameLength { .. } => warn!("{line}"),
        RefusalCause::Malformed | RefusalCause::UnknownOperation(_) => warn!("{line}"),
        RefusalCause::UnreadEvents => warn!("{line}"),
        RefusalCause::Unavailable(_) => warn!("{line}"),
        _ => info!("{line}"),
    }
}

/// Logs that a connection is closed because `queued` bytes of output exceed `limit`.
pub fn log_slow_reader(remote: SocketAddr, session: Option<SessionId>, queued: u64, limit: u64) {
    warn!(
        "closing the connection {}: it reads too slowly; {queued} bytes are waiting, and the limit \
         is {limit}",
        describe_client(remote, session)
    );
}

fn describe_client(remote: SocketAddr, session: Option<SessionId>) -> String {
    match session {
        Some(session) => format!("from {remote} (session {session})"),
        None => format!("from {remote}"),
    }
}

fn explain(refusal: &Refusal, config: &Config) -> String {
    match &refusal.cause {
        RefusalCause::TooManyConnections => format!(
            "too many connections from this address (maxClientCnxns={})",
            config.max_client_cnxns
        ),
        RefusalCause::LaterZxid { client, server } => format!(
            "the client has seen zxid {client}, but this server's last zxid is {server}; the \
             client must try another server, or be restarted if the data was replaced"
        ),
        RefusalCause::FrameLength { length: length @ ..0, .. } => {
            format!("invalid frame length {length}")
        }
        RefusalCause::FrameLength { length, max: HANDSHAKE_MESSAGE_MAX }
            if refusal.session.is_none() =>
        {
            format!(
                "invalid frame length {length}: the maximum is {HANDSHAKE_MESSAGE_MAX} until a \
                 session is established; the client may use TLS or another protocol"
            )
        }
        RefusalCause::FrameLength { length, max } => {
            format!("a request of {length} bytes exceeds jute.maxbuffer={max}")
        }
        RefusalCause::Malformed => "malformed request".into(),
        RefusalCause::UnknownOperation(op) => format!("a request has the unknown type {op}"),
        RefusalCause::SessionExpired => "the session has expired or was closed".into(),
        RefusalCause::SessionMoved => "the session has moved to another server".into(),
        RefusalCause::UnreadEvents => format!(
            "it reads too slowly; more than {CLIENT_QUEUE_BYTES_MAX} bytes of watch events are waiting"
        ),
        RefusalCause::Unavailable(why) => why.clone(),
    }
}
