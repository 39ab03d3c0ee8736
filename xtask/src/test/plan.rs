//! The test layers, their tasks, and the dependencies between the tasks.

use std::process::Command;

use super::directories::{MANUAL_TESTS, ZOOKEEPER_TESTS};
use super::part::Part;
use super::task::{Context, Task};
use super::{containers, python, readme, rust, rustdoc};
use crate::shell::{Result, cargo, root};
use crate::wasm::Profile;
use crate::{bindgen, install, page, tidy, upgrade, wasm};

/// The name and description of each layer.
pub const LAYERS: [(&str, &str); 14] = [
    ("unit", "Rust tests of the core, the server and the tools; doctests and examples"),
    ("sim", "simulator tests, scenario scripts and the fuzzer"),
    ("wasm", "the WebAssembly bindings and the page's model, in Node"),
    ("process", "real server processes"),
    ("browser", "the built page in Chromium, Firefox and WebKit"),
    ("format", "rustfmt, Oxfmt and Ruff"),
    ("lint", "Clippy, rustdoc, ESLint, TypeScript, Ruff, mypy and tidy"),
    ("release", "the wheel, and the published page, which `wasm` and `browser` then test too"),
    ("readme", "`cargo xtask up`, as the README gives it"),
    ("interop", "ZooKeeper, Curator, kazoo and the C and Rust clients"),
    ("upgrade", "a rolling upgrade from the previous release, which is built from the history"),
    ("zookeeper", "what the manual says about ZooKeeper 3.9.5"),
    ("containers", "the image and Compose files under Podman; needs root"),
    ("hosts", "`zablab watch` on three network namespaces; needs root and Java"),
];
/// How many of the first [`LAYERS`] run by default.
pub const DEFAULT_LAYERS: usize = 5;
/// The layers that are too long for CI. `all` includes them.
pub const LONG_LAYERS: [&str; 4] = ["upgrade", "zookeeper", "containers", "hosts"];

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
    // The sample of the browser tests uses only Chromium.
    setup("firefox", &[], |it| {
        if it.part == Part::Sample { Ok(()) } else { install::install_firefox() }
    }),
    setup("webkit", &[], |it| match it.part {
        Part::Sample => Ok(()),
        Part::Rest | Part::Whole => install::install_webkit(),
    }),
    setup("clients", &[], |_| install::interop_clients()),
    setup("rust-client", &[], |it| match it.part {
        Part::Sample | Part::Rest => Ok(()),
        Part::Whole => install::rust_client(),
    }),
    setup("podman", &[], |_| containers::set_up()),
    task("readme", "up", &["curl"], readme::up),
    after_up(setup("npm", &[], |_| {
        page::require_node_and_npm().and_then(|()| page::ensure_npm_packages())
    })),
    after_up(setup("module", &[], |it| wasm::build(it.module_profile()))),
    setup("bundle", &["npm", "module"], |it| match it.part {
        Part::Sample | Part::Whole => page::bundle(it.page),
        Part::Rest => page::bundle_for_tests(),
    }),
    after_up(setup("build", &[], rust::build)),
    after_up(setup("test-runner", &["module"], |_| bindgen::build_test_runner())),
    // It fills the time in which the tests of real servers wait for timers.
    Task {
        after: &["build"],
        ..sampled(task("wasm", "wasm", &["npm", "module"], |it| it.run_tests([npm("test")])))
    },
    Task {
        after: &["build"],
        ..task("wasm", "bindings", &["npm", "test-runner"], |it| {
            it.run_tests([wasm::test_command(it.module_profile())?])
        })
    },
    sampled(task("process", "process", &["build", "curl", "strace", "sandbox"], rust::process)),
    Task {
        after: &["process"],
        ..task("interop", "interop", &["build", "clients", "rust-client", "curl"], rust::interop)
    },
    after_interop(task("zookeeper", "zookeeper", &["build", "clients", "strace"], zookeeper)),
    after_interop(task("upgrade", "upgrade", &["build"], |it| {
        it.run_tests([upgrade::test_command(&[])?])
    })),
    after_interop(task(
        "containers",
        "containers",
        &["build", "bundle", "podman"],
        containers::test,
    )),
    after_interop(task(
        "hosts",
        "hosts",
        &["build", "bundle", "chromium", "clients", "sandbox"],
        hosts,
    )),
    after_interop(sampled(task(
        "browser",
        "browser",
        &["build", "bundle", "chromium", "firefox", "webkit"],
        browser,
    ))),
    after_interop(task("interop", "manual", &["build", "clients"], printed_commands)),
    after_interop(sampled(task("sim", "sim", &["build"], rust::simulator))),
    beside_interop(sampled(task("unit", "unit", &["build"], rust::unit))),
    beside_interop(task("lint", "eslint", &["npm"], |it| it.run(&mut npm("lint")))),
    beside_interop(task("lint", "types", &["npm", "module"], |it| it.run(&mut npm("check")))),
    beside_interop(task("format", "oxfmt", &["npm"], |it| it.run(&mut npm("format:check")))),
    beside_interop(task("release", "wheel", &["build", "bundle", "wheel-tools"], python::wheel)),
    after_interop(sampled(task("sim", "fuzz", &["build"], rust::fuzz))),
    task("unit", "examples", &["build"], rust::examples),
    task("release", "embedded", &["build", "bundle"], rust::embedded_page),
    task("release", "size", &["bundle"], size),
    task("format", "rustfmt", &["rust-tools"], |it| {
        it.run(cargo().args(["fmt", "--all", "--check"]))
    }),
    task("format", "ruff-format", &["ruff"], |it| ruff(it, &["format", "--check"])),
    task("lint", "ruff-check", &["ruff"], |it| ruff(it, &["check"])),
    task("lint", "python-types", &["mypy"], python::types),
    task("lint", "tidy", &[], |_| tidy::tidy()),
    beside_interop(task("lint", "rustdoc", &["build"], rustdoc::check)),
    // It holds cargo's lock, for which the tests of real servers would wait.
    Task {
        after: &["build", "process", "interop"],
        ..task("lint", "clippy", &["rust-tools"], rust::clippy)
    },
];

type Names = &'static [&'static str];
type Run = fn(&mut Context) -> Result;

const fn setup(name: &'static str, needs: Names, run: Run) -> Task {
    Task { name, layer: None, needs, after: &[], has_sample: false, run }
}

const fn task(layer: &'static str, name: &'static str, needs: Names, run: Run) -> Task {
    Task { layer: Some(layer), ..setup(name, needs, run) }
}

/// For a task that writes the same files as `cargo xtask up`, which must work without them.
const fn after_up(task: Task) -> Task {
    Task { after: &["up"], ..task }
}

/// For a task that can use the CPU while `interop` waits for timers, and must not delay its setup.
const fn beside_interop(task: Task) -> Task {
    Task { after: &["clients"], ..task }
}

/// For a task that uses every core. Java servers time out if they are starved.
const fn after_interop(task: Task) -> Task {
    Task { after: &["interop"], ..task }
}

const fn sampled(task: Task) -> Task {
    Task { has_sample: true, ..task }
}

/// Returns the command that runs a script of `www/package.json`.
pub fn npm(script: &str) -> Command {
    let mut npm = page::npm();
    npm.args(["run", "--silent", script]);
    npm
}

fn size(context: &mut Context) -> Result {
    let mut size = npm("size");
    if context.module_profile() != Profile::Published {
        size.args(["--", "--unoptimized"]);
    }
    context.run(&mut size)
}

fn browser(context: &mut Context) -> Result {
    let mut tests = npm("test:browser");
    tests.env("ZABLAB", rust::server_binary()?).env("ZABLAB_PAGE", page::output_dir(context.page));
    context.run_tests([tests])
}

/// Runs the browser tests that create a network namespace for each server, within one of their own.
fn hosts(context: &mut Context) -> Result {
    let mut tests = Command::new("unshare");
    tests.args(["--net", "npm", "run", "--silent", "test:hosts"]).current_dir(root().join("www"));
    tests.env("ZABLAB", rust::server_binary()?).env("ZABLAB_PAGE", page::output_dir(context.page));
    tests.env("ZK_JARS", install::zookeeper_class_path()?).env("NO_COLOR", "1");
    context.run_tests([tests])
}

/// Runs the commands that the README and the manual print.
fn printed_commands(context: &mut Context) -> Result {
    context.run(pytest(MANUAL_TESTS).env("ZABLAB", rust::server_binary()?))
}

fn zookeeper(context: &mut Context) -> Result {
    let mut tests = pytest(ZOOKEEPER_TESTS);
    tests.env("ZK_JARS", install::zookeeper_class_path()?).env("LOG4J_LEVEL", "INFO");
    context.run(tests.env("ZABLAB_BIN", rust::server_binary()?))
}

fn pytest(directory: &str) -> Command {
    let mut pytest = install::python_command();
    pytest.args(["-m", "pytest", "-q", "--tb=short", directory]).current_dir(root());
    pytest
}

fn ruff(context: &mut Context, arguments: &[&str]) -> Result {
    context.run(install::python_command().args(["-m", "ruff"]).args(arguments).current_dir(root()))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// This also rules out dependency cycles.
    #[test]
    fn prerequisites_are_listed_before_their_dependents() {
        for (index, task) in TASKS.iter().enumerate() {
            for name in task.needs.iter().chain(task.after) {
                assert!(TASKS[..index].iter().any(|earlier| earlier.name == *name), "{name}");
            }
        }
    }
}
