//! Reloads key stores and trust stores when they change on disk. Only new connections are affected.
//!
//! Files are compared by content, which detects in-place writes, renames and symlink swaps such as
//! those made by Kubernetes.

use std::sync::Arc;
use std::time::Duration;
use std::{fs, iter, thread};

use tokio::sync::watch;
use tracing::{info, warn};
use zablab_core::config::TlsContext;

/// The interval at which the files are checked for changes.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

type Load<T> = fn(&TlsContext) -> Result<T, String>;
/// The contents of each file, or `None` if it is unreadable.
type Contents = Vec<Option<Vec<u8>>>;

/// The value most recently loaded from valid stores.
#[derive(Debug)]
pub struct Reloadable<T>(watch::Receiver<Arc<T>>);

impl<T: Send + Sync + 'static> Reloadable<T> {
    /// Creates a value that is never reloaded.
    pub fn fixed(value: T) -> Reloadable<T> {
        Reloadable(watch::channel(Arc::new(value)).1)
    }

    /// Loads the value and, if reloading is enabled, reloads it whenever a file changes.
    pub fn load(tls: &TlsContext, load: Load<T>) -> Result<Reloadable<T>, String> {
        if tls.reloads { Reloadable::watch(tls, load) } else { load(tls).map(Reloadable::fixed) }
    }

    /// Loads the value and reloads it whenever a file changes.
    pub fn watch(tls: &TlsContext, load: Load<T>) -> Result<Reloadable<T>, String> {
        let (mut watcher, current) = Watcher::new(tls, load)?;
        let watch = move || {
            while !watcher.latest.is_closed() {
                watcher.poll();
                thread::sleep(POLL_INTERVAL);
            }
        };
        let spawned = thread::Builder::new().name("stores".into()).spawn(watch);
        spawned
            .map(|_| current)
            .map_err(|error| format!("cannot watch the TLS stores for changes: {error}"))
    }

    /// Returns the current value.
    pub fn get(&self) -> Arc<T> {
        Arc::clone(&self.0.borrow())
    }
}

/// Keeps a [`Reloadable`] up to date.
pub struct Watcher<T> {
    tls: TlsContext,
    load: Load<T>,
    seen: Contents,
    latest: watch::Sender<Arc<T>>,
}

impl<T> Watcher<T> {
    /// Performs the initial load.
    pub fn new(tls: &TlsContext, load: Load<T>) -> Result<(Watcher<T>, Reloadable<T>), String> {
        // Read the contents before loading, so that a change in between is not missed.
        let seen = read_store_files(tls);
        let (latest, current) = watch::channel(Arc::new(load(tls)?));
        Ok((Watcher { tls: tls.clone(), load, seen, latest }, Reloadable(current)))
    }

    /// Reloads the value if a file has changed. A partially written file is retried when it changes
    /// again.
    pub fn poll(&mut self) {
        let now = read_store_files(&self.tls);
        if now == self.seen {
            return;
        }
        self.seen = now;
        match (self.load)(&self.tls) {
            Ok(loaded) => {
                self.latest.send_replace(Arc::new(loaded));
                let effect = if self.tls.reloads {
                    " and were reloaded"
                } else {
                    "; without client.certReload, only removals from the trust store apply"
                };
                info!(
                    "the TLS stores configured by {} have changed{effect}",
                    self.tls.side.key("*")
                );
            }
            Err(error) => warn!("{error}; keeping the previous certificates"),
        }
    }
}

fn read_store_files(tls: &TlsContext) -> Contents {
    let stores = iter::once(&tls.key_store).chain(&tls.trust_store);
    let paths = stores.flat_map(|store| iter::once(&store.location).chain(&store.password_path));
    paths.map(|path| fs::read(path).ok()).collect()
}
