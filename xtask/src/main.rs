//! The commands of this repository: `cargo xtask up`, `page`, `package`, `limits`, `test`, `soak`,
//! `bench`, `size` and `tidy`.
//!
//! No dependencies, so that the first command of a fresh clone compiles only what it runs.
#![forbid(unsafe_code)]

mod apt;
mod bench;
mod binary;
mod install;
mod lab;
mod limits;
mod os;
mod package;
mod page;
mod progress;
mod shell;
mod soak;
mod test;
mod tidy;
mod wasm;

use std::process::ExitCode;

const USAGE: &str = "\
usage: cargo xtask <command>

  lab        build the lab and serve it; `--http PORT` changes the port from 8080
  up [...]   the same, then build the server and run `zablab up` with these arguments
  run NAME   build and run zablab or zablab-sim; short: `cargo zablab`, `cargo zablab-sim`
  page       build the page: a static folder that any web server can host
  package    build a tarball and a Debian package; `--no-page` leaves the page out, and
             `--binary FILE` packs a program that is built already
  limits     write docs/run/limits.md, the limits that the sources mark for operators
  bench      count the instructions of the core's hot functions; `--time` times them
  size       compare the page that was built with its budgets
  soak [...] run real servers under load and faults; `--help` lists the options
  test [...] run the test layers that need no Java, or the named ones; `--list` names them
  tidy       check the repository rules that no linter covers";

fn main() -> ExitCode {
    if let Some(code) = test::run_if_wrapper() {
        return code;
    }
    let mut arguments = std::env::args().skip(1);
    let command = arguments.next();
    let rest: Vec<String> = arguments.collect();
    let result = match (command.as_deref(), rest.is_empty()) {
        (Some("lab"), _) => lab::lab(&rest),
        (Some("up"), _) => lab::up(&rest),
        (Some("run"), _) => binary::run(&rest),
        (Some("bench"), _) => bench::bench(&rest),
        (Some("soak"), _) => soak::soak(&rest),
        (Some("package"), _) => package::package(&rest),
        (Some("page"), true) => page::page(),
        (Some("size"), true) => page::size(),
        (Some("limits"), true) => limits::limits(),
        (Some("test"), _) => test::test(&rest),
        (Some("tidy"), true) => tidy::tidy(),
        (None | Some(_), _) => Err(USAGE.to_owned()),
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("{why}");
            ExitCode::FAILURE
        }
    }
}
