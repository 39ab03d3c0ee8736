//! `snapshot`: all data as a snapshot file, for whoever has every permission on the root.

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
use tracing::info;
use zablab_core::config::{AdminServer, Config};
use zablab_core::request::access::{Access, first_identities, identities};
use zablab_core::storage::snapshot::encode_file;
use zablab_core::tree::acl::{ADMIN, CREATE, DELETE, READ, WRITE};
use zablab_core::tree::path::ROOT;
use zablab_core::tree::{DataTree, Database};
use zablab_core::txn::Id;
use zablab_core::wire::client::AuthRequest;

use super::Refusal;
use crate::admin::status::{NOT_SERVING, Status};
use crate::admin::web::Call;

/// Gives out snapshots, with a pause between two.
#[derive(Debug)]
pub struct Snapshots {
    is_enabled: bool,
    pause: Duration,
    last: Mutex<Option<Instant>>,
}

impl Snapshots {
    pub fn new(config: &AdminServer) -> Snapshots {
        let pause = Duration::from_millis(config.snapshot_pause_ms);
        Snapshots { is_enabled: config.gives_snapshots, pause, last: Mutex::new(None) }
    }

    /// No refusal has status 200, so that no script keeps one as its backup.
    pub fn send(&self, call: &Call, status: Status) -> Result<Response, Refusal> {
        if !self.is_enabled {
            return refuse(StatusCode::SERVICE_UNAVAILABLE, "It needs admin.snapshot.enabled=true");
        }
        // Without a leader the tree may have transactions that were never committed.
        let Some(database) = status.details.database.filter(|_| status.view.serving) else {
            return refuse(StatusCode::SERVICE_UNAVAILABLE, NOT_SERVING);
        };
        authorize(call, &status.config.core, &database.tree)?;
        if call.parameter("streaming").is_some_and(|word| !word.eq_ignore_ascii_case("true")) {
            return refuse(StatusCode::NOT_IMPLEMENTED, "A snapshot is only sent, not stored");
        }
        self.take_turn()?;
        info!("sending a snapshot of {} to {}", database.last_zxid, call.from);
        Ok(download(database))
    }

    fn take_turn(&self) -> Result<(), Refusal> {
        let mut last = self.last.lock().unwrap_or_else(PoisonError::into_inner);
        if last.is_some_and(|last| last.elapsed() < self.pause) {
            let why = "The last one was sent less than admin.rateLimiterIntervalInMS ago";
            return refuse(StatusCode::TOO_MANY_REQUESTS, why);
        }
        *last = Some(Instant::now());
        Ok(())
    }
}

fn refuse<T>(code: StatusCode, why: &str) -> Result<T, Refusal> {
    Err(Refusal(code, why.into()))
}

fn authorize(call: &Call, config: &Config, tree: &DataTree) -> Result<(), Refusal> {
    let Some(header) = call.head.headers.get(AUTHORIZATION) else {
        return refuse(StatusCode::UNAUTHORIZED, "Auth info is missing for the command");
    };
    let Some(auth) = authenticate(header.as_bytes(), call, config) else {
        return refuse(StatusCode::UNAUTHORIZED, "Not authenticated");
    };
    let access = Access { auth: &auth, rules: config.rules };
    let may = |perm| tree.get(ROOT).is_some_and(|root| access.check(tree, root, perm).is_ok());
    if [READ, WRITE, CREATE, DELETE, ADMIN].into_iter().all(may) {
        Ok(())
    } else {
        refuse(StatusCode::FORBIDDEN, "Not authorized")
    }
}

/// Who the caller is by `digest USER:PASSWORD`, `x509` or `ip`. But for the super user, nobody is
/// let in whom the client port would turn away.
fn authenticate(header: &[u8], call: &Call, config: &Config) -> Option<Vec<Id>> {
    let header = str::from_utf8(header).ok()?;
    let (scheme, secret) = header.split_once(' ').unzip();
    let scheme = scheme.unwrap_or(header);
    let x509_super = config.proofs.x509_super.as_deref();
    let mut auth = first_identities(&call.from.to_string(), call.subject.clone(), x509_super);
    if !auth.iter().any(|id| id.scheme == scheme) {
        let secret = secret.map(|secret| Bytes::copy_from_slice(secret.as_bytes()));
        let request = AuthRequest { scheme: scheme.to_owned(), auth: secret };
        auth.extend(identities(&request, config.super_digest.as_deref(), config.rules)?);
    }
    let required = &config.proofs.required_schemes;
    let counts = |id: &Id| id.scheme == "super" || required.contains(id.scheme.as_str());
    (required.is_empty() || auth.iter().any(counts)).then_some(auth)
}

/// The file is encoded twice, first for its size, so that it is never in memory as a whole.
fn download(database: Database) -> Response {
    let size: usize = encode_file(&database).map(|piece| piece.len()).sum();
    let headers = [
        ("content-type", "application/octet-stream".to_owned()),
        ("content-length", size.to_string()),
        ("snapshot_size", size.to_string()),
        ("last_zxid", database.last_zxid.to_string()),
    ];
    let (sender, mut pieces) = mpsc::channel::<Result<Bytes, Infallible>>(1);
    tokio::task::spawn_blocking(move || {
        encode_file(&database).try_for_each(|piece| sender.blocking_send(Ok(piece)))
    });
    let body = Body::from_stream(stream::poll_fn(move |context| pieces.poll_recv(context)));
    (headers, body).into_response()
}
