//! Confirms on ZooKeeper what the tests of the packet counters expect.

use zablab_harness::Ensemble;

use super::commands::zookeeper;
use crate::monitoring::packets::{SETTINGS, check_election, check_sessions, check_words};

#[test]
fn zookeeper_counts_the_same_words_and_frames() {
    let server = start_zookeeper(1);
    check_words(&server);
    check_sessions(&server);
}

#[test]
fn zookeeper_restarts_its_packet_counters_after_an_election() {
    check_election(&mut start_zookeeper(3));
}

fn start_zookeeper(size: u16) -> Ensemble {
    let mut ensemble = Ensemble::stopped(size, SETTINGS);
    for id in ensemble.ids() {
        ensemble.set_program(id, zookeeper());
    }
    ensemble.start_all();
    ensemble
}
