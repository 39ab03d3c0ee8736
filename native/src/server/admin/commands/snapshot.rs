//! The `snapshot` command, which streams a snapshot to a client that has all permissions on the
//! root znode.

use std::convert::Infallible;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use axum::body::Body;
use axum::http::StatusCode;
use axum::http::header::AUTHORIZATION;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use futures_util::stream;
use tokio::sync::mpsc;
use tracing::{info, warn};
use zablab_core::config::{AdminServer, Config, Store};
use zablab_core::request::acl::{AclChecker, authenticate, initial_identities};
use zablab_core::storage::snapshot::encode_file;
use zablab_core::tree::acl_cache::{ADMIN, CREATE, DELETE, READ, WRITE};
use zablab_core::tree::path::ROOT;
use zablab_core::tree::{DataTree, Database};
use zablab_core::txn::Id;
use zablab_core::wire::client::AuthRequest;

use super::CommandError;
use crate::server::admin::web::HttpRequest;
use crate::server::net::verify_client_chain;
use crate::server::status::{NOT_SERVING, Status};

/// The rate-limited handler for the `snapshot` command.
#[derive(Debug)]
pub struct SnapshotHandler {
    is_enabled: bool,
    x509_trust_store: Option<Store>,
    min_interval: Duration,
    last_sent: Mutex<Option<Instant>>,
}

impl SnapshotHandler {
    pub fn new(config: &AdminServer) -> SnapshotHandler {
        let min_interval = Duration::from_millis(config.snapshot_pause_ms);
        let x509_trust_store = config.https.as_ref().and_then(|it| it.x509_trust_store.clone());
        SnapshotHandler {
            is_enabled: config.gives_snapshots,
            x509_trust_store,
            min_interval,
            last_sent: Mutex::new(None),
        }
    }

    /// Authorizes the request and streams a snapshot. Errors never use HTTP status 200, so that a
    /// script cannot mistake an error response for a backup.
    pub fn send(&self, request: &HttpRequest, status: Status) -> Result<Response, CommandError> {
        if !self.is_enabled {
            return reject(StatusCode::SERVICE_UNAVAILABLE, "Requires admin.snapshot.enabled=true");
        }
        let database = match status.details.database {
            // Without a leader, the tree may contain uncommitted transactions.
            Some(database) if status.view.serving => database,
            _ => return reject(StatusCode::SERVICE_UNAVAILABLE, NOT_SERVING),
        };

        authorize(request, &status.config.core, self.x509_trust_store.as_ref(), &database.tree)?;
        if request.parameter("streaming").is_some_and(|word| !word.eq_ignore_ascii_case("true")) {
            return reject(StatusCode::NOT_IMPLEMENTED, "Only streaming=true is supported");
        }
        self.check_rate_limit()?;

        // On the leader of an epoch without transactions, this is `(epoch,0)`.
        let database = Database { last_zxid: status.view.last_processed, ..database };
        info!("sending a snapshot at zxid {} to {}", database.last_zxid, request.from);
        Ok(stream_snapshot(database))
    }

    fn check_rate_limit(&self) -> Result<(), CommandError> {
        let mut last_sent = self.last_sent.lock().unwrap_or_else(PoisonError::into_inner);
        if last_sent.is_some_and(|last_sent| last_sent.elapsed() < self.min_interval) {
            let why = "Rate limit exceeded (see admin.rateLimiterIntervalInMS)";
            return reject(StatusCode::TOO_MANY_REQUESTS, why);
        }
        *last_sent = Some(Instant::now());
        Ok(())
    }
}

fn reject<T>(code: StatusCode, why: &str) -> Result<T, CommandError> {
    Err(CommandError(code, why.into()))
}

fn authorize(
    request: &HttpRequest,
    config: &Config,
    x509_trust_store: Option<&Store>,
    tree: &DataTree,
) -> Result<(), CommandError> {
    let deny = |code, message, reason: &str| {
        warn!("snapshot request from {} failed authorization: {reason}", request.from);
        reject(code, message)
    };
    let Some(header) = request.head.headers.get(AUTHORIZATION) else {
        let message = "Auth info is missing for the command";
        return deny(StatusCode::UNAUTHORIZED, message, "no Authorization header");
    };

    let x509_super = config.auth.x509_super.as_deref();
    let mut subject = request.subject.clone();
    let mut verify_error = None;
    if subject.is_some()
        && let Err(error) = verify_client_certificate(request, x509_trust_store)
    {
        // The header may still authenticate the caller with another scheme.
        subject = None;
        verify_error = Some(error);
    }
    let peer = initial_identities(&request.from.to_string(), subject, x509_super);
    let auth = match authenticate_header(header.as_bytes(), &peer, config) {
        Ok(auth) => auth,
        Err(reason) => {
            let reason = verify_error.map_or(reason.into(), |why| format!("{reason} ({why})"));
            return deny(StatusCode::UNAUTHORIZED, "Not authenticated", &reason);
        }
    };

    let access = AclChecker { auth: &auth, features: config.features };
    let is_granted =
        |perm| tree.get(ROOT).is_some_and(|root| access.check(tree, root, perm).is_ok());
    if [READ, WRITE, CREATE, DELETE, ADMIN].into_iter().all(is_granted) {
        Ok(())
    } else {
        deny(StatusCode::FORBIDDEN, "Not authorized", "the ACL of / does not grant all permissions")
    }
}

/// Verifies the client certificate against `ssl.trustStore`. The TLS handshake used
/// `ssl.quorum.trustStore`, which is not trusted for client identities.
fn verify_client_certificate(
    request: &HttpRequest,
    trust_store: Option<&Store>,
) -> Result<(), String> {
    let store = trust_store.ok_or("x509 requires a supported ssl.trustStore configuration")?;
    verify_client_chain(&request.chain, store)
        .map_err(|error| format!("ssl.trustStore.location={}: {error}", store.location))
}

/// Returns the identities for an `Authorization` header of `digest USER:PASSWORD`, `x509` or `ip`.
/// `peer` holds the connection's identities; as in ZooKeeper, only those of the scheme in the
/// header are used.
///
/// The schemes required on the client port are also required here, except for the super user.
fn authenticate_header(
    header: &[u8],
    peer: &[Id],
    config: &Config,
) -> Result<Vec<Id>, &'static str> {
    let header = str::from_utf8(header).map_err(|_| "the header is not UTF-8")?;
    let (scheme, secret) = header.split_once(' ').unzip();
    if secret.is_some_and(|secret| secret.contains(' ')) {
        return Err("expected a scheme and at most one credential in the header");
    }

    let (address, certificate) = peer.iter().cloned().partition(|id| id.scheme == "ip");
    let auth: Vec<Id> = match scheme.unwrap_or(header) {
        "ip" => address,
        "x509" if config.features.names_x509 => certificate,
        scheme => {
            let secret = secret.map(|secret| Bytes::copy_from_slice(secret.as_bytes()));
            let credentials = AuthRequest { scheme: scheme.to_owned(), auth: secret };
            authenticate(&credentials, config.super_digest.as_deref(), config.features)
                .unwrap_or_default()
        }
    };
    if auth.is_empty() {
        return Err("unknown scheme or missing credentials");
    }

    let required = &config.auth.required_schemes;
    let is_super = auth.iter().any(|id| id.scheme == "super");
    let is_required = |id: &Id| required.contains(id.scheme.as_str());
    if required.is_empty() || is_super || auth.iter().chain(peer).any(is_required) {
        Ok(auth)
    } else {
        Err("another authentication scheme is required")
    }
}

/// Builds a response that streams the snapshot. The snapshot is encoded twice, first to compute its
/// size, so that it is never held in memory in full.
fn stream_snapshot(database: Database) -> Response {
    let size: usize = encode_file(&database).map(|chunk| chunk.len()).sum();
    let headers = [
        ("content-type", "application/octet-stream".to_owned()),
        ("content-length", size.to_string()),
        ("snapshot_size", size.to_string()),
        ("last_zxid", database.last_zxid.to_string()),
    ];

    let (sender, mut pieces) = mpsc::channel::<Result<Bytes, Infallible>>(1);
    tokio::task::spawn_blocking(move || {
        encode_file(&database).try_for_each(|chunk| sender.blocking_send(Ok(chunk)))
    });
    let body = Body::from_stream(stream::poll_fn(move |context| pieces.poll_recv(context)));
    (headers, body).into_response()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn authenticates_only_with_header_scheme() {
        let peer = initial_identities("10.0.0.1", Some("CN=boss".into()), Some("CN=boss"));
        let schemes = |header: &str, names_x509| {
            let mut config = Config::default();
            config.features.names_x509 = names_x509;
            let auth = authenticate_header(header.as_bytes(), &peer, &config).ok()?;
            Some(auth.iter().map(|id| id.scheme.as_str()).collect::<Vec<_>>().join(" "))
        };
        assert_eq!(schemes("digest a:b", true).as_deref(), Some("digest"));
        assert_eq!(schemes("ip", true).as_deref(), Some("ip"));
        assert_eq!(schemes("x509", true).as_deref(), Some("super x509"));
        assert_eq!(schemes("x509", false), None);
        for header in ["super", "digest", "digest a:b c", "ip a b", "world anyone", ""] {
            assert_eq!(schemes(header, true), None, "{header}");
        }
    }
}
