//! Finds out a server's id and its member list, which `srvr` does not report.
//!
//! `conf` has both, but is not in the default whitelist. Without it, a short session does: the first
//! byte of its id is the server's id, and `/zookeeper/config` has the members. Opening and closing
//! that session are two transactions, which change no znode.

use std::sync::{Arc, OnceLock};

use tokio::time::timeout;
use zablab_core::client::{Chroot, ConnectString, SessionState};
use zablab_core::config::{Ensemble, HostPort};
use zablab_core::types::{ServerId, SessionId};
use zablab_core::zkcli::{CliSession, Root};

use super::field;
use super::target::{Target, Timeouts, read_settings};
use crate::server::admin::client;
use crate::tools::shell::connection::{Connection, Notification, SessionOptions};

const CONFIG_PATH: &str = "/zookeeper/config";
/// Longer than any wait for an answer, so that the session never reports a lost connection itself.
const SESSION_TIMEOUT_MS: u32 = 120_000;

/// What a server has said about itself. Each part is absent if it has not.
#[derive(Default)]
pub struct Identity {
    pub id: Option<ServerId>,
    pub members: Option<Ensemble>,
    pub timeouts: Option<Timeouts>,
    /// Why the server has refused the credentials.
    pub login_error: Option<String>,
}

/// Asks a server that serves.
pub async fn identify(target: &Target, address: &HostPort) -> Identity {
    let Some(configured) = from_conf(target, address).await else {
        return from_session(target, address).await;
    };
    if target.security.login.is_none() {
        return configured;
    }
    Identity { login_error: from_session(target, address).await.login_error, ..configured }
}

async fn from_conf(target: &Target, address: &HostPort) -> Option<Identity> {
    let tls = target.security.tls.as_deref();
    let text = client::send_command_with(address, "conf", tls, target.timeout).await.ok()?;
    let id = field(&text, "serverId")?.parse().ok().map(ServerId)?;
    let (members, timeouts) = read_settings(&text).ok()?;
    Some(Identity { id: Some(id), members, timeouts: Some(timeouts), login_error: None })
}

async fn from_session(target: &Target, address: &HostPort) -> Identity {
    let options = SessionOptions {
        hosts: ConnectString { servers: vec![address.clone()], chroot: Chroot::default() },
        timeout_ms: SESSION_TIMEOUT_MS,
        read_only: false,
        refuses_writes: true,
        wait_for_connection: true,
        security: target.security.clone(),
    };
    let outcome = Arc::new(OnceLock::new());
    let first_outcome = Arc::clone(&outcome);
    let connection = Connection::open(options, move |notification| match notification {
        Notification::State(SessionState::Connected { session, .. }) => {
            first_outcome.get_or_init(|| Ok(session));
        }
        Notification::LoginFailed(error) => {
            first_outcome.get_or_init(|| Err(error));
        }
        Notification::State(_) | Notification::Watch { .. } => {}
    });

    let members = timeout(target.timeout, read_members(&connection)).await.ok().flatten();
    connection.close().await;
    match outcome.get() {
        Some(Ok(session)) => {
            let id = creator_of(*session, members.as_ref());
            Identity { id, members, ..Identity::default() }
        }
        Some(Err(error)) => Identity { login_error: Some(error.clone()), ..Identity::default() },
        None => Identity::default(),
    }
}

/// Returns `None` if the session may not read the list, or the server is standalone.
async fn read_members(connection: &Connection) -> Option<Ensemble> {
    let (data, _) = connection.data(Root::Server, CONFIG_PATH, false).await.ok()?;
    let members = Ensemble::parse_received(str::from_utf8(&data?).ok()?).ok()?;
    Some(members).filter(|members| !members.servers.is_empty())
}

/// A session id has only the lowest byte of its server's id, so larger ids can be ambiguous.
pub(super) fn creator_of(session: SessionId, members: Option<&Ensemble>) -> Option<ServerId> {
    let byte = i64::from(session.0.to_be_bytes()[0]);
    let Some(members) = members else { return Some(ServerId(byte)) };
    let candidates: Vec<_> = members.servers.keys().filter(|id| id.0 & 0xff == byte).collect();
    match candidates[..] {
        [only] => Some(*only),
        _ => None,
    }
}
