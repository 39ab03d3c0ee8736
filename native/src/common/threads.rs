//! Starts threads. The operating system may refuse one, which must not be a panic.

use std::thread::{Builder, JoinHandle, Scope, ScopedJoinHandle};
use std::time::Duration;
use std::{io, process};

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
        eprint_line!("zablab: {}", refusal(name, &error));
        process::exit(1)
    })
}

/// Starts a thread that may borrow from its caller.
///
/// # Errors
/// Fails with a message if the operating system refuses the thread.
pub fn start_scoped<'scope, T: Send + 'scope>(
    scope: &'scope Scope<'scope, '_>,
    name: &str,
    work: impl FnOnce() -> T + Send + 'scope,
) -> Result<ScopedJoinHandle<'scope, T>, String> {
    let started = Builder::new().name(name.to_owned()).spawn_scoped(scope, work);
    started.map_err(|error| refusal(name, &error))
}

/// Builds a runtime whose blocking work waits if no further thread can be started.
///
/// Tokio panics in that case, unless its pool already has a thread. So one is started here, and
/// none ever ends.
///
/// # Errors
/// Fails if no thread can be started, or if the runtime cannot be initialized.
#[expect(clippy::disallowed_methods, reason = "this is the replacement")]
pub fn build_runtime(builder: &mut runtime::Builder) -> Result<Runtime, Failure> {
    // This reports a limit that has been reached already.
    let probe = Builder::new().spawn(|| ());
    let _ = probe.map_err(|error| Failure::general(refusal("runtime", &error)))?.join();

    builder.max_blocking_threads(BLOCKING_THREADS_MAX).thread_keep_alive(Duration::MAX);
    let runtime = builder.enable_all().build().map_err(Failure::general)?;
    runtime.spawn_blocking(|| ());
    Ok(runtime)
}

fn refusal(name: &str, error: &io::Error) -> String {
    format!("cannot start the {name} thread: {error}")
}
