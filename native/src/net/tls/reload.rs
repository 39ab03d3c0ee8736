//! Stores that change on disk. New connections get what is new; those that stand are not touched.
//!
//! The files are compared by content, which sees every way to replace them: in place, by a rename,
//! or by a link that points elsewhere, as Kubernetes does it.

use std::sync::Arc;
use std::time::Duration;
use std::{fs, iter, thread};

use tokio::sync::watch;
use tracing::{info, warn};
use zablab_core::config::TlsContext;

/// Between two looks at the files.
const PAUSE: Duration = Duration::from_secs(1);

type Load<T> = fn(&TlsContext) -> Result<T, String>;
/// The bytes of each file that can be read.
type Contents = Vec<Option<Vec<u8>>>;

/// What was made of the stores when they last made sense.
#[derive(Debug)]
pub struct Current<T>(watch::Receiver<Arc<T>>);

impl<T: Send + Sync + 'static> Current<T> {
    /// One that never changes.
    pub fn fixed(value: T) -> Current<T> {
        Current(watch::channel(Arc::new(value)).1)
    }

    /// Loads it now and, if the configuration says so, whenever a file has changed.
    pub fn load(tls: &TlsContext, load: Load<T>) -> Result<Current<T>, String> {
        if tls.reloads { Current::watch(tls, load) } else { load(tls).map(Current::fixed) }
    }

    /// Loads it now and whenever a file has changed.
    pub fn watch(tls: &TlsContext, load: Load<T>) -> Result<Current<T>, String> {
        let (mut watcher, current) = Watcher::new(tls, load)?;
        let watch = move || {
            while !watcher.latest.is_closed() {
                watcher.look();
                thread::sleep(PAUSE);
            }
        };
        let spawned = thread::Builder::new().name("stores".into()).spawn(watch);
        spawned.map(|_| current).map_err(|error| format!("cannot watch the stores: {error}"))
    }

    /// What counts now.
    pub fn get(&self) -> Arc<T> {
        Arc::clone(&self.0.borrow())
    }
}

/// Keeps a [`Current`] up to date.
pub struct Watcher<T> {
    tls: TlsContext,
    load: Load<T>,
    seen: Contents,
    latest: watch::Sender<Arc<T>>,
}

impl<T> Watcher<T> {
    /// Loads for the first time.
    pub fn new(tls: &TlsContext, load: Load<T>) -> Result<(Watcher<T>, Current<T>), String> {
        // Before they are loaded, so that no change falls between the two.
        let seen = contents(tls);
        let (latest, current) = watch::channel(Arc::new(load(tls)?));
        Ok((Watcher { tls: tls.clone(), load, seen, latest }, Current(current)))
    }

    /// Loads again if a file has changed. One that is half written will change once more.
    pub fn look(&mut self) {
        let now = contents(&self.tls);
        if now == self.seen {
            return;
        }
        self.seen = now;
        match (self.load)(&self.tls) {
            Ok(loaded) => {
                self.latest.send_replace(Arc::new(loaded));
                let effect = if self.tls.reloads {
                    " and were read again"
                } else {
                    "; without client.certReload, only removals from the trust store apply"
                };
                info!("the stores of {} have changed{effect}", self.tls.side.key("*"));
            }
            Err(error) => warn!("{error}; the certificates from before stay in use"),
        }
    }
}

fn contents(tls: &TlsContext) -> Contents {
    let stores = iter::once(&tls.key_store).chain(&tls.trust_store);
    let paths = stores.flat_map(|store| iter::once(&store.location).chain(&store.password_path));
    paths.map(|path| fs::read(path).ok()).collect()
}
