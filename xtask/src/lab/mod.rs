//! `cargo xtask lab` and `cargo xtask up`.
//!
//! Both commands open the HTTP port first and serve a progress page until the lab is built.
//! `up` also builds the server, and then hands the port over to `zablab up`.

pub mod draft;
mod server;
mod status;

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Arc, mpsc};

use crate::page::Edition;
use crate::progress::Progress;
use crate::shell::{Priority, Result, background_cargo, root};
use crate::{binary, os, page};
use server::Server;

const USAGE: &str = "usage: cargo xtask lab [--http PORT]";
/// The default of `zablab up --http`.
const DEFAULT_PORT: u16 = 8080;

/// Builds the lab and serves it until the process is interrupted.
pub fn lab(arguments: &[String]) -> Result {
    match arguments {
        [] => {}
        [flag] if flag.starts_with("--http=") => {}
        [flag, _] if flag == "--http" => {}
        _ => return Err(USAGE.into()),
    }
    let (server, progress) = start(arguments, false)?;
    let page = build(&server, &progress, &format!("ready {}", server.url()));
    if page.is_some_and(|page| draft::is_draft(&page)) {
        draft::complete_in_background()?;
    }
    server.run_forever()
}

/// Builds and serves the lab, builds the server, and runs `zablab up` with `arguments`.
pub fn up(arguments: &[String]) -> Result {
    if let Err(unsupported) = os::require_server_support() {
        eprintln!("{unsupported}\nserving only the lab, which has its own simulated servers");
        let port = http_port(arguments)?;
        return lab(&[format!("--http={port}")]);
    }

    let skips_lab = |word: &String| word.starts_with("--page") || word == "--help" || word == "-h";
    if options(arguments).any(skips_lab) {
        return exec_up(&binary::build("zablab")?, arguments, None);
    }
    if options(arguments).any(|word| word == "--temporary") {
        // The port is not known yet, so there is no progress page.
        let page = page::build_edition(&Progress::new(), Edition::Local)?;
        return exec_up(&binary::build("zablab")?, arguments, Some(&page));
    }

    let (server, progress) = start(arguments, true)?;
    // Parts of the lab's build use only one core. The server's messages wait until the lab is done.
    let (sender, messages) = mpsc::channel();
    let building = std::thread::spawn(move || {
        let print = |line: &str| _ = sender.send(line.to_owned());
        binary::build_with(background_cargo(Priority::Lowest), "zablab", print)
    });

    let ready = format!("the lab is ready at {}; building the server", server.url());
    let page = match build(&server, &progress, &ready) {
        Some(page) => page,
        // Start the servers even if the lab failed to build. `zablab up` then serves the error
        // page.
        None => status::write(&progress, &root().join("target/lab/failed"))?,
    };

    messages.iter().for_each(|line| eprintln!("{line}"));
    let executable = building.join().expect("the thread does not panic").map_err(|error| {
        format!("cannot build the server: {error}\n`cargo xtask lab` runs the lab without it")
    })?;
    // Not sooner, so that it does not delay the servers.
    if draft::is_draft(&page) {
        draft::complete_in_background()?;
    }
    // The listener is closed on exec, which frees the port.
    exec_up(&executable, arguments, Some(&page))
}

fn start(arguments: &[String], offers_live: bool) -> Result<(Server, Arc<Progress>)> {
    let progress = Arc::new(Progress::new());
    let server = Server::start(http_port(arguments)?, Arc::clone(&progress), offers_live)?;
    println!("building the lab; open {} to follow the build (Ctrl-C stops)", server.url());
    Ok((server, progress))
}

/// Builds the lab, serves it, prints `ready`, and returns its directory. After a failure, the
/// status page stays in place.
fn build(server: &Server, progress: &Progress, ready: &str) -> Option<PathBuf> {
    match draft::build_soonest(progress) {
        Ok(page) => {
            server.publish(&page);
            println!("{ready}");
            Some(page)
        }
        Err(error) => {
            eprintln!("cannot build the lab: {error}\nfix the error and run this command again");
            None
        }
    }
}

fn exec_up(executable: &str, arguments: &[String], page: Option<&Path>) -> Result {
    let mut up = Command::new(executable);
    up.arg("up");
    if let Some(page) = page {
        up.arg("--page").arg(page);
    }
    up.args(arguments);
    Err(format!("cannot run {executable}: {}", os::exec(&mut up)))
}

/// The arguments before `--`, which introduces a command for `zablab up` to run.
fn options(arguments: &[String]) -> impl Iterator<Item = &String> {
    arguments.iter().take_while(|word| *word != "--")
}

/// The value of `--http`. Other arguments are left to `zablab up`.
fn http_port(arguments: &[String]) -> Result<u16> {
    let mut words = options(arguments).flat_map(|argument| argument.splitn(2, '='));
    if !words.any(|word| word == "--http") {
        return Ok(DEFAULT_PORT);
    }
    let value = words.next().unwrap_or_default();
    let port = value.parse().ok().filter(|port| *port != 0);
    port.ok_or_else(|| format!("invalid port '{value}' for --http: expected 1 to 65535"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn port(line: &str) -> Result<u16> {
        http_port(&line.split_whitespace().map(String::from).collect::<Vec<_>>())
    }

    #[test]
    fn the_port_is_found_among_the_arguments_of_up() {
        assert_eq!(port("--servers 5"), Ok(8080));
        assert_eq!(port("--servers 5 --http 9090 --data x"), Ok(9090));
        assert_eq!(port("--http=9091"), Ok(9091));
        assert_eq!(port("-- pytest --http 1"), Ok(8080));
        for invalid in ["--http", "--http 0", "--http 65536", "--http=x"] {
            assert!(port(invalid).is_err(), "{invalid}");
        }
    }
}
