//! The repository's build, test and release commands.
//!
//! This crate has one small dependency, so that the first command in a fresh clone starts at once.
#![forbid(unsafe_code)]

mod apt;
mod artifacts;
mod bench;
mod binary;
mod bindgen;
mod dev;
mod files;
mod fuzz;
mod install;
mod lab;
mod licenses;
mod limits;
mod os;
mod page;
mod planted;
mod portable;
mod progress;
mod release;
mod shell;
mod soak;
mod spec;
mod stamp;
mod test;
mod tidy;
mod upgrade;
mod wasm;
mod wrapper;

use std::process::ExitCode;

const USAGE: &str = "\
usage: cargo xtask <command>

  lab        build the lab and serve it; `--http PORT` changes the port from 8080
  up [...]   the same, and also build the server and run `zablab up` with these arguments
  dev        serve the lab from its sources, and show each edit of Rust, the page or a lesson
  run NAME   build and run zablab or zablab-sim; short: `cargo zablab`, `cargo zablab-sim`
  page       build the lab for publishing: static files and zablab.html in www/dist
  size       compare the built page with its size budgets
  package    build this platform's archive, Python wheel and Debian package; `--no-page` leaves
             the page out, and `--binary FILE` packages an existing zablab and the zablab-sim
             beside it
  release    add the page's zip, install.sh and SHA256SUMS, given the release's download URL
  verify     install the archive and check it; `--debian-root DIR` does so in a minimal system,
             and `--wheel` checks the wheel instead
  limits     generate the manual's table of limits from the sources
  licenses   generate the notices of the crates that the programs and the lab contain
  bench      count the instructions of the core's hot functions; `--time` times them;
             `--recording` measures what the recording of `zablab up` adds to a write
  fuzz       fuzz one shard of seeds, given a run number and a shard number
  planted    time the fuzzer on the planted mistakes, or on the named mistakes and bugs
  soak [...] run real servers under load and faults; `--help` lists the options
  outcomes   compare real servers with ZooKeeper's stored outcomes; `--help` lists the options
  upgrade    upgrade three servers under load, and back: from the previous release, a
             given COMMIT, or `--binary FILE`
  spec [...] check runs against Apache's TLA+ specification; `--help` lists the options
  calibrate  compare simulated outages with those of real servers
  startup    time the start of temporary ensembles, and start 20 at once
  portable   the builds and tests that also run on macOS and Windows
  test [...] run the tests that need no Java, with a sample of the longest; or the named layers,
             `all`, `rest` or `--name NAME`, which `--list` describes
  rewrite    regenerate the recorded outputs and the generated files after an intended change
  tidy       check the repository rules that no linter covers";

fn main() -> ExitCode {
    if let Some(code) = wrapper::run_if_wrapper().or_else(test::run_if_rustdoc) {
        return code;
    }

    let mut arguments = std::env::args().skip(1);
    let command = arguments.next();
    let rest: Vec<String> = arguments.collect();
    let result = match (command.as_deref(), rest.is_empty()) {
        (Some("lab"), _) => lab::lab(&rest),
        (Some("up"), _) => lab::up(&rest),
        (Some(lab::draft::COMMAND), true) => lab::draft::complete(),
        (Some("dev"), _) => dev::dev(&rest),
        (Some("run"), _) => binary::run(&rest),
        (Some("bench"), _) => bench::bench(&rest),
        (Some("soak"), _) => soak::soak(&rest),
        (Some("outcomes"), _) => soak::outcomes(&rest),
        (Some("upgrade"), _) => upgrade::upgrade(&rest),
        (Some("spec"), _) => spec::spec(&rest),
        (Some("calibrate"), true) => bench::calibrate(),
        (Some("startup"), true) => bench::startup(),
        (Some("package"), _) => release::package::package(&rest),
        (Some("release"), _) => release::release(&rest),
        (Some("verify"), _) => release::verify::verify(&rest),
        (Some("fuzz"), _) => fuzz::fuzz(&rest),
        (Some("planted"), _) => planted::planted(&rest),
        (Some("portable"), true) => portable::portable(),
        (Some("page"), true) => page::page(),
        (Some("size"), true) => page::check_size(),
        (Some("limits"), true) => limits::limits(),
        (Some("licenses"), true) => licenses::licenses(),
        (Some("test"), _) => test::test(&rest),
        (Some("rewrite"), true) => test::rewrite(),
        (Some("tidy"), true) => tidy::tidy(),
        (None | Some(_), _) => Err(USAGE.to_owned()),
    };

    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}
