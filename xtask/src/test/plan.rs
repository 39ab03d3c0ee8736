//! The test layers, their tasks, and the dependencies between the tasks.

use std::process::Command;

use super::task::{Context, Task};
use super::{python, readme, rust};
use crate::shell::{Result, cargo, root};
use crate::{install, page, tidy, wasm};

/// The name and description of each layer.
pub const LAYERS: [(&str, &str); 10] = [
    ("unit", "Rust tests of the core, the server and the tools; doctests and examples"),
    ("sim", "simulator tests, scenario scripts and the fuzzer"),
    ("wasm", "the WebAssembly module and the page's model, in Node"),
    ("process", "real server processes"),
    ("browser", "the built page in Chromium and Firefox"),
    ("format", "rustfmt, Prettier and Ruff"),
    ("lint", "Clippy, rustdoc, ESLint, TypeScript, Ruff, mypy and `cargo xtask tidy`"),
    ("release", "the wheel, and the published page, which `wasm` and `browser` then test too"),
    ("readme", "`cargo xtask up`, as the README gives it"),
    ("interop", "ZooKeeper, Curator, kazoo and the C and Rust clients"),
];
/// How many of the first [`LAYERS`] run by default.
pub const DEFAULT_LAYERS: usize = 5;

/// Every task, after its prerequisites. Earlier tasks start first, so the longest ones lead.
pub const TASKS: &[Task] = &[
    setup("rust-tools", &[], |_| install::rust_components()),
    setup("ruff", &[], |_| install::install_ruff()),
    setup("mypy", &[], |_| install::install_mypy()),
    setup("wheel-tools", &[], |_| {
        install::install_wheel_tools().and_then(|()| install::install_kazoo())
    }),
    setup("curl", &[], |_| install::install_curl()),
    setup("strace", &[], |_| {
        install::install_strace();
        Ok(())
    }),
    setup("sandbox", &[], |_| {
        install::install_sandbox_tools();
        Ok(())
    }),
    setup("chromium", &[], |_| install::install_chromium()),
    setup("firefox", &[], |_| install::install_firefox()),
    setup("clients", &[], |_| install::interop_clients()),
    task("readme", "up", &["rust-tools", "curl"], readme::up),
    after_up(setup("npm", &[], |_| {
        page::require_node_and_npm().and_then(|()| page::ensure_npm_packages())
    })),
    after_up(setup("module", &[], |it| wasm::build(it.page))),
    setup("bundle", &["npm", "module"], |it| page::bundle(it.page)),
    after_up(setup("build", &["rust-tools"], rust::build)),
    task("browser", "browser", &["build", "bundle", "chromium", "firefox"], |it| {
        let mut tests = npm("test:browser");
        tests.env("ZABLAB", rust::server_binary()?).env("ZABLAB_PAGE", page::output_dir(it.page));
        it.run_tests([tests])
    }),
    task("process", "process", &["build", "curl", "strace", "sandbox"], rust::process),
    task("wasm", "wasm", &["npm", "module"], |it| it.run_tests([npm("test")])),
    task("sim", "sim", &["build"], rust::simulator),
    task("unit", "unit", &["build"], rust::unit),
    task("sim", "fuzz", &["build"], rust::fuzz),
    // Java servers time out if they are starved.
    Task {
        after: &["browser", "process", "fuzz"],
        ..task("interop", "interop", &["build", "clients", "curl"], rust::interop)
    },
    Task {
        after: &["interop"],
        ..task("interop", "manual", &["build", "clients"], printed_commands)
    },
    task("unit", "examples", &["build"], rust::examples),
    task("release", "embedded", &["build", "bundle"], rust::embedded_page),
    beside_interop(task("release", "wheel", &["build", "bundle", "wheel-tools"], python::wheel)),
    task("release", "size", &["bundle"], |it| it.run(&mut npm("size"))),
    task("format", "rustfmt", &["rust-tools"], |it| {
        it.run(cargo().args(["fmt", "--all", "--check"]))
    }),
    beside_interop(task("format", "prettier", &["npm"], |it| it.run(&mut npm("format:check")))),
    task("format", "ruff-format", &["ruff"], |it| ruff(it, &["format", "--check"])),
    task("lint", "ruff-check", &["ruff"], |it| ruff(it, &["check"])),
    task("lint", "python-types", &["mypy"], python::types),
    task("lint", "tidy", &[], |_| tidy::tidy()),
    beside_interop(task("lint", "eslint", &["npm"], |it| it.run(&mut npm("lint")))),
    beside_interop(task("lint", "types", &["npm", "module"], |it| it.run(&mut npm("check")))),
    task("lint", "rustdoc", &["build"], rust::rustdoc),
];

type Names = &'static [&'static str];
type Run = fn(&mut Context) -> Result;

const fn setup(name: &'static str, needs: Names, run: Run) -> Task {
    Task { name, layer: None, needs, after: &[], run }
}

const fn task(layer: &'static str, name: &'static str, needs: Names, run: Run) -> Task {
    Task { layer: Some(layer), ..setup(name, needs, run) }
}

/// For a task that writes the same files as `cargo xtask up`, which must work without them.
const fn after_up(task: Task) -> Task {
    Task { after: &["up"], ..task }
}

/// For a task that nothing waits for. `interop` runs last, and leaves the CPU mostly idle.
const fn beside_interop(task: Task) -> Task {
    Task { after: &["browser"], ..task }
}

/// Returns the command that runs a script of `www/package.json`.
fn npm(script: &str) -> Command {
    let mut npm = page::npm();
    npm.args(["run", "--silent", script]);
    npm
}

/// Runs the commands that the README and the manual print.
fn printed_commands(context: &mut Context) -> Result {
    let mut pytest = install::python_command();
    pytest.args(["-m", "pytest", "-q", "--tb=short", "tests/manual"]).current_dir(root());
    context.run(pytest.env("ZABLAB", rust::server_binary()?))
}

fn ruff(context: &mut Context, arguments: &[&str]) -> Result {
    context.run(install::python_command().args(["-m", "ruff"]).args(arguments).current_dir(root()))
}
