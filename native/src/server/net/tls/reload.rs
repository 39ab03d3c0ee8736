//! Reloads a key store or a trust store when it changes on disk. Only new connections are affected.
//!
//! Each store is watched on its own, so that an invalid one cannot hold back the other. Files are
//! compared by content, which detects in-place writes, renames and symlink swaps such as those made
//! by Kubernetes.

use std::sync::Arc;
use std::time::Duration;
use std::{fs, iter, thread};

use rustls::sign::CertifiedKey;
use tokio::sync::watch;
use tracing::{error, info, warn};
use zablab_core::config::{Store, TlsContext, TlsSide};

use super::checks;
use super::trust::TrustVerifier;

/// The interval at which the files are checked for changes.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

type Load<T> = fn(&TlsContext) -> Result<T, String>;
/// The contents of each file, or `None` if it is unreadable.
type Contents = Vec<Option<Vec<u8>>>;

/// A value that is loaded from one store.
pub trait FromStore: Sized + Send + Sync + 'static {
    /// The store's name in configuration keys.
    const NAME: &str;
    /// What the value consists of, for the log.
    const CONTENTS: &str;

    /// Returns the store that the value is loaded from.
    fn store(tls: &TlsContext) -> Option<&Store>;

    /// Returns the value to use while the store is invalid, or `None` to keep the previous one.
    fn fallback(tls: &TlsContext) -> Option<Self>;
}

impl FromStore for CertifiedKey {
    const NAME: &str = "keyStore";
    const CONTENTS: &str = "key and certificate";

    fn store(tls: &TlsContext) -> Option<&Store> {
        Some(&tls.key_store)
    }

    fn fallback(_: &TlsContext) -> Option<CertifiedKey> {
        None
    }
}

impl FromStore for TrustVerifier {
    const NAME: &str = "trustStore";
    const CONTENTS: &str = "trusted certificates";

    fn store(tls: &TlsContext) -> Option<&Store> {
        tls.trust_store.as_ref()
    }

    fn fallback(tls: &TlsContext) -> Option<TrustVerifier> {
        match tls.side {
            // The change may have been meant to remove a certificate.
            TlsSide::Client => Some(TrustVerifier::empty().with_client_auth(tls.client_auth)),
            // An election needs new connections, so an empty store would prevent a failover.
            TlsSide::Quorum => None,
        }
    }
}

/// The current value of a store.
#[derive(Debug)]
pub struct Reloadable<T>(watch::Receiver<Arc<T>>);

impl<T: FromStore> Reloadable<T> {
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
        spawned.map_err(|error| format!("cannot watch the TLS stores for changes: {error}"))?;
        Ok(current)
    }

    /// Returns the current value.
    pub fn get(&self) -> Arc<T> {
        Arc::clone(&self.0.borrow())
    }
}

impl<T> Clone for Reloadable<T> {
    fn clone(&self) -> Reloadable<T> {
        Reloadable(self.0.clone())
    }
}

/// Keeps a [`Reloadable`] up to date.
pub struct Watcher<T> {
    tls: TlsContext,
    load: Load<T>,
    seen: Contents,
    /// The number of consecutive polls that failed to load the store.
    failures: u32,
    latest: watch::Sender<Arc<T>>,
}

impl<T: FromStore> Watcher<T> {
    /// Performs the initial load.
    pub fn new(tls: &TlsContext, load: Load<T>) -> Result<(Watcher<T>, Reloadable<T>), String> {
        // Read the contents before loading, so that a change in between is not missed.
        let seen = read_files(T::store(tls));
        let (latest, current) = watch::channel(Arc::new(load(tls)?));
        Ok((Watcher { tls: tls.clone(), load, seen, failures: 0, latest }, Reloadable(current)))
    }

    /// Reloads the value if a file has changed or the last attempt failed.
    pub fn poll(&mut self) {
        let now = read_files(T::store(&self.tls));
        let has_changed = now != self.seen;
        if !has_changed && self.failures == 0 {
            return;
        }
        self.seen = now;
        match (self.load)(&self.tls) {
            Ok(loaded) => self.accept(loaded),
            Err(error) => self.reject(&error, has_changed),
        }
    }

    fn accept(&mut self, loaded: T) {
        let was_reported = std::mem::take(&mut self.failures) > 1;
        self.latest.send_replace(Arc::new(loaded));

        let key = self.tls.side.key(T::NAME);
        let change = if was_reported { "is valid again" } else { "has changed" };
        if !self.tls.reloads {
            return info!("{key} {change}; without client.certReload, only removals apply");
        }
        info!("{key} {change} and was reloaded");

        // Between servers, the monitor checks the new value.
        if self.tls.side == TlsSide::Client {
            checks::log_warnings(&self.tls);
        }
    }

    /// Handles an invalid store. The first failure is tolerated, because the file may be only
    /// partially written.
    fn reject(&mut self, error: &str, has_changed: bool) {
        self.failures = self.failures.saturating_add(1);
        if self.failures == 1 || (self.failures > 2 && !has_changed) {
            return;
        }
        match T::fallback(&self.tls) {
            Some(fallback) => {
                self.latest.send_replace(Arc::new(fallback));
                error!("{error}; rejecting all certificates until the store is valid");
            }
            None => warn!("{error}; keeping the previous {}", T::CONTENTS),
        }
    }
}

fn read_files(store: Option<&Store>) -> Contents {
    let paths = store.into_iter().flat_map(|it| iter::once(&it.location).chain(&it.password_path));
    paths.map(|path| fs::read(path).ok()).collect()
}
