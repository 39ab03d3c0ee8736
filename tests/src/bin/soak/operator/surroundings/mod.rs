//! The `surroundings` plan: compares Zablab with ZooKeeper while name servers, networks, ports,
//! disks and clocks fail around them.
//!
//! Each run of a sequence is a child process in namespaces of its own, the *sandbox*. The child
//! routes between the servers' hosts, and is their name server and their client.

mod clocks;
mod commands;
mod disks;
mod ensemble;
mod generator;
mod hosts;
mod name_server;
mod occupant;
mod sandbox;
mod steps;

use std::io;

use zablab_harness::ZooKeeper;

use super::verdict::Outcome;
use crate::options::Options;
use crate::report::Report;
use steps::Sequence;

/// Runs the configured number of sequences, whose seeds are consecutive.
///
/// # Errors
/// Fails if this machine cannot create a sandbox.
pub fn run(options: &Options, report: &Report) -> io::Result<()> {
    sandbox::check_requirements()?;
    super::run_sequences(options, report, generator::generate);
    Ok(())
}

/// Runs the child process that `arguments` select, or returns `None` if they select none.
pub fn run_child(arguments: &[String]) -> Option<io::Result<()>> {
    match arguments {
        [flag, product, rest @ ..] if flag == sandbox::FLAG => Some(sandbox::enter(product, rest)),
        [flag, port] if flag == occupant::FLAG => Some(occupant::listen(port)),
        _ => None,
    }
}

impl super::Scenario for Sequence {
    fn name(&self) -> String {
        format!("surroundings-{}", self.seed)
    }

    fn stored_text(&self) -> String {
        Sequence::stored_text(self)
    }

    fn episodes(&self) -> usize {
        self.faults.len()
    }

    fn run(&self, options: &Options, zookeeper: Option<&ZooKeeper>) -> io::Result<Outcome> {
        sandbox::run(self.seed, &options.folder, zookeeper.is_some())
    }

    fn counters(&self, episodes: usize) -> Vec<&'static str> {
        self.faults.iter().take(episodes).copied().collect()
    }
}
