//! Starts threads. The operating system may refuse one, which must not be a panic.

use std::process;
use std::thread::{Builder, JoinHandle};
use std::time::Duration;

use tokio::runtime::{self, Runtime};

use crate::common::failure::Failure;

/// The most threads for blocking work, such as reading files. Further work waits for one of them.
const BLOCKING_THREADS_MAX: usize = 128;

/// Starts a thread that the program cannot begin its work without, or else exits with the cause.
pub fn start_or_exit<T: Send + 'static>(
    name: &str,
    work: impl FnOnce() -> T + Send + 'static,
) -> JoinHandle<T> {
    Builder::new().name(name.to_owned()).spawn(work).unwrap_or_else(|error| {
        eprint_line!("zablab: cannot start the {name} thread: {error}");
        process::exit(1)
    })
}

/// Builds a runtime whose blocking work waits if no further thread can be started.
///
/// Tokio panics in that case, unless its pool already has a thread. So one is started here, and
/// none ever ends.
///
/// # Errors
/// Fails if the runtime cannot be initialized.
pub fn build_runtime(builder: &mut runtime::Builder) -> Result<Runtime, Failure> {
    // This reports a limit that has been reached already.
    let _ = start_or_exit("runtime", || ()).join();

    builder.max_blocking_threads(BLOCKING_THREADS_MAX).thread_keep_alive(Duration::MAX);
    let runtime = builder.enable_all().build().map_err(Failure::general)?;
    runtime.spawn_blocking(|| ());
    Ok(runtime)
}
