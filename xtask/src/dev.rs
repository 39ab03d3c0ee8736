//! `cargo xtask dev`: serves the lab from its sources, and shows each edit.
//!
//! Vite's development server watches the page, the lessons and the WebAssembly modules. This
//! command rebuilds those modules when a Rust file changes.

use std::path::PathBuf;
use std::thread;
use std::time::{Duration, SystemTime};

use crate::progress::Progress;
use crate::shell::{Result, root, run};
use crate::wasm::{self, Module, Profile};
use crate::{page, stamp};

/// The directories whose files are compiled into the modules.
const SOURCE_DIRS: [&str; 4] = ["core/src", "sim/src", "explain/src", "wasm"];
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Runs until Vite exits. `arguments` are Vite's, such as `--port 5174`.
pub fn dev(arguments: &[String]) -> Result {
    let built = source_times();
    let progress = Progress::new();
    progress.with_heartbeat(|| page::prepare(&progress, Profile::Incremental, &Module::ALL))?;

    thread::spawn(move || rebuild_on_change(built));
    run(page::npm().args(["run", "--silent", "dev", "--", "--clearScreen=false"]).args(arguments))
}

fn rebuild_on_change(mut built: Vec<(PathBuf, SystemTime)>) -> ! {
    loop {
        thread::sleep(POLL_INTERVAL);
        let current = source_times();
        if current == built {
            continue;
        }

        built = current;
        eprintln!("rebuilding the simulator");
        let progress = Progress::new();
        match wasm::build_with(&progress, Profile::Incremental, &Module::ALL) {
            Ok(()) => eprintln!("rebuilt the simulator in {} s", progress.elapsed().as_secs()),
            Err(_) => eprintln!("the page keeps the previous simulator until the error is fixed"),
        }
    }
}

/// Returns each source file of the modules, with the time of its last change.
fn source_times() -> Vec<(PathBuf, SystemTime)> {
    let dirs = SOURCE_DIRS.map(|dir| root().join(dir));
    let files = stamp::repository_files().unwrap_or_default().into_iter();
    let sources = files.filter(|file| dirs.iter().any(|dir| file.starts_with(dir)));
    let with_time = |file: PathBuf| {
        let modified = file.metadata().ok()?.modified().ok()?;
        Some((file, modified))
    };
    sources.filter_map(with_time).collect()
}
