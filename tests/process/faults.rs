//! Tests of the faults that `zablab_harness` injects.

use zablab_harness::requests::{create, get_data};
use zablab_harness::{Direction, Ensemble, Fault, Servers, TempDir, zablab};

#[test]
fn a_follower_misses_a_write_until_its_links_are_healed() {
    let mut ensemble = Ensemble::with_proxies(3, "syncLimit=100\n");
    let follower = ensemble.follower();
    let mut writer = ensemble.connect(ensemble.leader());
    let mut reader = ensemble.connect(follower);

    for (fault, path) in [
        (Fault::Isolate, "/a"),
        (Fault::Partition, "/b"),
        (Fault::PartitionOneWay(Direction::Incoming), "/c"),
    ] {
        ensemble.inject(fault, &[follower]);
        writer.expect_success(&create(path));
        assert_eq!(reader.succeeds(&get_data(path)), Some(false), "{fault}");

        ensemble.inject(Fault::Heal, &[follower]);
        assert!(reader.exists(path, false), "{fault}");
    }
}

#[test]
fn a_restored_server_has_only_the_writes_of_its_backup() {
    let mut ensemble = Ensemble::configured(1, "preAllocSize=64\n");
    for (path, fault) in [("/saved", Fault::BackupDisk), ("/later", Fault::RestoreDisk)] {
        ensemble.connect(1).expect_success(&create(path));
        ensemble.inject(Fault::Stop, &[1]);
        ensemble.inject(fault, &[1]);
        ensemble.serve(1);
    }
    assert!(ensemble.cli(1, "ls /\n").contains("[saved, zookeeper]"));
}

#[test]
fn faults_have_the_keywords_of_scripts() {
    for (fault, arguments) in [
        (Fault::Start, "1"),
        (Fault::Crash, "1"),
        (Fault::PowerOff { seed: 0 }, "1"),
        (Fault::Pause, "1"),
        (Fault::Resume, "1"),
        (Fault::Isolate, "1"),
        (Fault::Partition, "1 from 2"),
        (Fault::Heal, "1 from 2"),
        (Fault::Wipe, "1"),
        (Fault::FillDisk { free_len: 0 }, "1"),
        (Fault::FreeDisk, "1"),
        (Fault::BackupDisk, "1"),
        (Fault::RestoreDisk, "1"),
    ] {
        let action = format!("{fault} {arguments}");
        assert!(zablab_sim::script::parse_action(&action).is_ok(), "{action}");
    }
}

#[test]
fn a_fault_of_the_network_needs_proxies() {
    let folder = TempDir::new();
    let mut servers = Servers::new(zablab(), folder.path(), 3, "").expect("ports are free");
    let error = servers.inject(Fault::Isolate, &[1]).expect_err("no link can be blocked");
    assert_eq!(error.to_string(), "cannot inject isolate on [1]: the servers have no proxies");
}
