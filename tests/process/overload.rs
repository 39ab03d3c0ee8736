//! Servers with scarce resources: a sample of the soak test's `overload` plan, and their memory.
#![cfg(target_os = "linux")]

use std::process::Command;

use zablab_core::wire::client::{CreateMode, Request};
use zablab_harness::requests::{new_znode, set_data};
use zablab_harness::{Ensemble, Finished, TempDir, build, capture, memory_kib, zablab};

/// Runs cases in which ZooKeeper keeps its leader and its connections, on Zablab alone.
fn assert_survives(cases: &[&str]) {
    let folder = TempDir::new();
    let mut soak = Command::new(build(&["--workspace", "--bin", "soak"]).join("soak"));
    soak.args(["--plan", "overload", "--reference", "none", "--binary"]).arg(zablab());
    soak.args(cases.iter().flat_map(|case| ["--case", case]));
    soak.arg("--folder").arg(folder.path().join("runs"));
    let Finished { code, stdout: printed, .. } = capture(&mut soak);
    if let Some(line) = printed.lines().find(|line| line.contains("cannot inject")) {
        eprintln!("skipped: {line}");
        return;
    }
    assert_eq!(code, Some(0), "{printed}");
    assert!(printed.contains(&format!("cases {}", cases.len())), "{printed}");
}

#[test]
fn bursts_on_slow_disks_only_take_longer() {
    assert_survives(&["writes/slow-disks/3/default", "writes/slow-leader-disk/3/default"]);
}

#[test]
fn bursts_under_a_cpu_limit_only_take_longer() {
    assert_survives(&["reads/cpu-limit/3/default", "closes/cpu-limit/3/default"]);
}

/// Each value that stays arrives beside a much larger one that is overwritten.
#[test]
fn memory_follows_the_data() {
    let ensemble = Ensemble::configured(3, "commitLogCount=20\nsyncLimit=30\n");
    let mut client = ensemble.connect(ensemble.follower());
    let before = ensemble.ids().map(|id| memory_kib(ensemble.pid(id), "RssAnon"));
    let before: Vec<u64> = before.map(|kib| kib.expect("the server runs")).collect();

    let mut requests = Vec::new();
    for len in [100, 5000, 5000, 40_000] {
        let znode = new_znode("/n", Some(vec![7; len].into()), CreateMode::PersistentSequential);
        requests.extend([Request::Create(znode), set_data("/", 100_000)]);
    }
    for _ in 0..300 {
        client.pipeline(&requests).expect("the server answers");
    }

    let data_kib = ensemble.metric(ensemble.leader(), "zk_approximate_data_size") >> 10;
    assert!(data_kib > 14_000, "{data_kib} KiB");
    for (id, before) in ensemble.ids().zip(before) {
        let after = memory_kib(ensemble.pid(id), "RssAnon").expect("the server runs");
        assert!(after < before + 2 * data_kib + (32 << 10), "server {id}: {before} to {after} KiB");
    }
}
