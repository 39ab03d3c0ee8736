//! The local socket through which `zablab status` queries the process that owns a data directory.
//!
//! The configuration files may not contain the server's client address, because a reconfiguration
//! removed its entry or the files were edited after startup. Its only client port may also require
//! a certificate. The server therefore reports its status, to its own user and to root, on a socket
//! in Linux's abstract namespace, which leaves no file behind.

use std::io;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use rustix::process::geteuid;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{UnixListener, UnixStream};
use tokio::time::{sleep, timeout};
use tracing::info;
use zablab_core::config::{HostPort, PlainPort, ServerConfig};

use super::client::{RESPONSE_TIMEOUT, connect_address};
use crate::server::event_logger::describe_awaited_voters;
use crate::server::inbox::Inbox;
use crate::server::status::{Status, StatusQuery};

/// The delay after a failed `accept`.
const ACCEPT_RETRY_DELAY: Duration = Duration::from_millis(100);

/// Serves status reports to authorized users until the process exits.
pub async fn serve(data_dir: PathBuf, inbox: Inbox) {
    let listener = match socket_name(&data_dir).and_then(UnixListener::bind) {
        Ok(listener) => listener,
        Err(error) => return info!("cannot bind the local status socket: {error}"),
    };
    loop {
        let Ok((mut stream, _)) = listener.accept().await else {
            sleep(ACCEPT_RETRY_DELAY).await;
            continue;
        };
        if stream.peer_cred().is_ok_and(|peer| [0, geteuid().as_raw()].contains(&peer.uid()))
            && let Ok(status) = inbox.query_status(StatusQuery::State).await
        {
            // The client may have disconnected.
            let _ = stream.write_all(report(&status).as_bytes()).await;
        }
    }
}

/// Returns the status report of process `pid`: the [`format_client_port`], followed by its mode if
/// it is serving clients.
pub async fn query_status(data_dir: &Path, pid: u32) -> Option<String> {
    let mut stream = UnixStream::connect(socket_name(data_dir).ok()?).await.ok()?;
    // Any process can bind an abstract socket name, so verify the peer's pid.
    if stream.peer_cred().ok()?.pid()?.cast_unsigned() != pid {
        return None;
    }
    let mut report = String::new();
    let length = timeout(RESPONSE_TIMEOUT, stream.read_to_string(&mut report)).await.ok()?.ok()?;
    if length > 0 { Some(report) } else { None }
}

/// Formats the client address as `zkServer.sh status` prints it.
pub fn format_client_port(config: &ServerConfig, client_addr: &HostPort) -> String {
    let HostPort { host, port } = connect_address(client_addr);
    let is_secure = is_tls_only(config);
    format!("Client port found: {port}. Client address: {host}. Client SSL: {is_secure}.")
}

/// Returns whether all client ports require TLS.
pub fn is_tls_only(config: &ServerConfig) -> bool {
    config.tls.as_ref().is_some_and(|tls| tls.plain == PlainPort::None)
}

fn report(status: &Status) -> String {
    let port = format_client_port(&status.config, &status.membership.client_addr);
    if status.is_listening && status.is_serving() {
        format!("{port}\nMode: {}", status.mode())
    } else if status.view.awaited_voters.is_empty() {
        port
    } else {
        format!("{port}\nNote: {}", describe_awaited_voters(&status.view.awaited_voters))
    }
}

fn socket_name(data_dir: &Path) -> io::Result<String> {
    let folder = data_dir.metadata()?;
    Ok(format!("\0zablab/{}/{}", folder.dev(), folder.ino()))
}
