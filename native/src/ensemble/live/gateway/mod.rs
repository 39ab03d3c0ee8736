//! The routes under `/live/session/`, which give each page an ordinary ZooKeeper client session.
//!
//! A page polls for changes instead of holding a stream, because browsers share six connections
//! per host among all tabs. ZooKeeper results and errors have the JSON of `zablab cli --json`.

mod console;
mod edit;
mod page;
mod search;
mod transcript;
mod tree;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};

use axum::http::StatusCode;
use serde::Deserialize;
use serde_json::{Value, json};
use zablab_core::client::ConnectString;
use zablab_core::types::SessionId;
use zablab_core::zkcli::CliError;
use zablab_core::zkcli::output::CommandOutput;

use self::page::Page;
use super::api::{ApiError, ApiRequest};
use crate::tools::shell::connection::SessionOptions;
use crate::tools::shell::json::{error_json, output_json};
use crate::tools::shell::security::Security;

/// The prefix of the routes, relative to `/live/`.
pub const PREFIX: &str = "session/";
/// Runtime limit (live mode): Pages with a client session. Further pages show an error.
const PAGES_MAX: usize = 16;
/// Short enough to leave a paused server within 10 s, and long enough to keep pings rare.
const SESSION_TIMEOUT_MS: u32 = 15_000;

/// The client sessions of all open pages.
pub struct Gateway {
    options: SessionOptions,
    pages: Mutex<Pages>,
}

#[derive(Default)]
struct Pages {
    last_id: u64,
    /// Each page is owned by its task, which ends when the page goes away.
    by_id: BTreeMap<u64, Weak<Page>>,
}

impl Pages {
    fn open(&self) -> impl Iterator<Item = Arc<Page>> {
        self.by_id.values().filter_map(Weak::upgrade).filter(|page| page.is_open())
    }
}

#[derive(Deserialize)]
struct PageRequest {
    page: u64,
}

impl Gateway {
    /// Creates a gateway to these servers. Without `allows_writes`, its sessions send only reads,
    /// whichever operation or console command asks.
    pub fn new(hosts: ConnectString, security: Security, allows_writes: bool) -> Gateway {
        let options = SessionOptions {
            hosts,
            timeout_ms: SESSION_TIMEOUT_MS,
            read_only: false,
            refuses_writes: !allows_writes,
            wait_for_connection: true,
            security,
        };
        Gateway { options, pages: Mutex::default() }
    }

    /// Handles `POST /live/session/OPERATION`.
    ///
    /// # Errors
    /// Fails if the request is invalid or its page is unknown. A ZooKeeper error is not a failure.
    pub async fn handle(&self, operation: &str, request: &ApiRequest) -> Result<Value, ApiError> {
        let page = || self.page(request.json::<PageRequest>()?.page);
        match operation {
            "open" => self.open(),
            "poll" => Ok(page()?.poll(&request.json()?).await),
            "reconnect" => {
                page()?.reconnect().await;
                Ok(json!({}))
            }
            "close" => {
                page()?.close().await;
                Ok(json!({}))
            }
            "read" => tree::read(&*page()?, request.json()?).await,
            "search" => Ok(search::search(&page()?.connection(), &request.json()?).await),
            "count" => Ok(edit::count(&page()?.connection(), request.json()?).await),
            "create" => edit::create(&page()?.connection(), request.json()?).await,
            "set" => edit::set(&page()?.connection(), request.json()?).await,
            "delete" => Ok(edit::delete(&page()?.connection(), request.json()?).await),
            "enter" => console::enter(&*page()?, request.json()?),
            "discard" => {
                page()?.update(|state| state.queue.clear());
                Ok(json!({}))
            }
            "complete" => Ok(console::complete(&page()?.connection(), &request.json()?).await),
            _ => {
                let message = format!("unknown session operation '{operation}'");
                Err(ApiError::new(StatusCode::NOT_FOUND, "not-found", message))
            }
        }
    }

    /// Returns whether a session belongs to a page.
    pub fn owns_session(&self, id: SessionId) -> bool {
        self.pages().open().any(|page| page.session() == Some(id))
    }

    /// Closes all sessions, so that they do not outlive `up` in the servers' data.
    pub async fn close(&self) {
        let pages: Vec<_> = self.pages().open().collect();
        let closing: Vec<_> =
            pages.into_iter().map(|page| tokio::spawn(async move { page.close().await })).collect();
        for task in closing {
            let _ = task.await;
        }
    }

    fn open(&self) -> Result<Value, ApiError> {
        let mut pages = self.pages();
        pages.by_id.retain(|_, page| page.upgrade().is_some_and(|page| page.is_open()));
        if pages.by_id.len() >= PAGES_MAX {
            let message = format!("{PAGES_MAX} pages already have a session; close one of them");
            return Err(ApiError::new(StatusCode::CONFLICT, "too-many-pages", message));
        }

        let page = Arc::new(Page::new(self.options.clone()));
        pages.last_id += 1;
        let id = pages.last_id;
        pages.by_id.insert(id, Arc::downgrade(&page));

        tokio::spawn(async move {
            tokio::select! {
                () = page.maintain_session() => {}
                () = console::run(&page) => {}
            }
            page.close().await;
        });
        Ok(json!({ "page": id }))
    }

    fn page(&self, id: u64) -> Result<Arc<Page>, ApiError> {
        let page = self.pages().by_id.get(&id).and_then(Weak::upgrade);
        page.filter(|page| page.is_open()).ok_or_else(|| {
            let message = format!("page {id} has no session; open a new one");
            ApiError::new(StatusCode::NOT_FOUND, "unknown-page", message)
        })
    }

    fn pages(&self) -> MutexGuard<'_, Pages> {
        self.pages.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn outcome_json(outcome: Result<CommandOutput, CliError>) -> Value {
    outcome.map_or_else(|error| error_json(&error), |output| output_json(&output))
}

fn unexpected_response() -> CliError {
    CliError::Failed("the server's response has an unexpected type".into())
}
