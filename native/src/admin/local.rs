//! How `zablab status` asks the process that has a data directory.
//!
//! The files need not say where that process serves: a reconfiguration may have removed its line,
//! or they were edited since its start. And its only port may demand a certificate. So it tells its
//! own user and root on a socket in Linux's abstract namespace, which leaves no file behind.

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

use super::ask::{ANSWER_FOR, reachable};
use super::status::{Question, Status};
use crate::inbox::Inbox;

/// Pause after a failed accept.
const PAUSE: Duration = Duration::from_millis(100);

/// Tells whoever may ask, until the process ends.
pub async fn serve(data_dir: PathBuf, inbox: Inbox) {
    let listener = match socket_name(&data_dir).and_then(UnixListener::bind) {
        Ok(listener) => listener,
        Err(error) => return info!("`zablab status` has to ask the client port: {error}"),
    };
    loop {
        let Ok((mut stream, _)) = listener.accept().await else {
            sleep(PAUSE).await;
            continue;
        };
        if stream.peer_cred().is_ok_and(|peer| [0, geteuid().as_raw()].contains(&peer.uid()))
            && let Ok(status) = inbox.ask(Question::State).await
        {
            // Who asked may have gone.
            let _ = stream.write_all(report(&status).as_bytes()).await;
        }
    }
}

/// What process `pid` says of itself: the [`port_line`], and its mode if it serves clients.
pub async fn ask(data_dir: &Path, pid: u32) -> Option<String> {
    let mut stream = UnixStream::connect(socket_name(data_dir).ok()?).await.ok()?;
    // Anybody can take a name in that namespace.
    stream.peer_cred().ok()?.pid().filter(|peer| peer.cast_unsigned() == pid)?;
    let mut report = String::new();
    let length = timeout(ANSWER_FOR, stream.read_to_string(&mut report)).await.ok()?.ok()?;
    (length > 0).then_some(report)
}

/// Where clients are served, in the words of `zkServer.sh status`.
pub fn port_line(config: &ServerConfig, client_addr: &HostPort) -> String {
    let HostPort { host, port } = reachable(client_addr);
    let is_secure = is_tls_only(config);
    format!("Client port found: {port}. Client address: {host}. Client SSL: {is_secure}.")
}

/// Whether no client port takes plain text.
pub fn is_tls_only(config: &ServerConfig) -> bool {
    config.tls.as_ref().is_some_and(|tls| tls.plain == PlainPort::None)
}

fn report(status: &Status) -> String {
    let port = port_line(&status.config, &status.membership.client_addr);
    if status.listens && status.serves() {
        format!("{port}\nMode: {}", status.mode())
    } else {
        port
    }
}

fn socket_name(data_dir: &Path) -> io::Result<String> {
    let folder = data_dir.metadata()?;
    Ok(format!("\0zablab/{}/{}", folder.dev(), folder.ino()))
}
