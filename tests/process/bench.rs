//! Tests of `zablab bench` against real servers: operation counts, error detection and cleanup. No
//! test depends on timing.

use std::process::{Child, Command, Stdio};

use serde_json::{Value, json};
use zablab_harness::{Ensemble, STARTUP_TIMEOUT, cli, free_ports, signal, wait_until, zablab};

fn start(hosts: &str, words: &str, more: &[&str]) -> Child {
    let mut bench = Command::new(zablab());
    bench.args(["bench", "--json", "--connections", "3", "--server", hosts]);
    bench.args(words.split(' ')).args(more).stdout(Stdio::piped()).stderr(Stdio::piped());
    bench.spawn().expect("the binary starts")
}

/// Waits for the benchmark, asserts its exit code, and returns its JSON report or else its standard
/// error.
fn wait_for_report(bench: Child, code: i32) -> Value {
    let output = bench.wait_with_output().expect("child process handle");
    assert_eq!(output.status.code(), Some(code), "{output:?}");
    let said = String::from_utf8_lossy(&output.stderr);
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| said.into())
}

#[test]
fn every_workload_reports_counts_and_cleans_up() {
    let ensemble = Ensemble::start(3);
    let hosts = ensemble.all_hosts();
    let leader = ensemble.pid(ensemble.leader()).to_string();
    for (words, ops) in [
        ("get --warmup 0 --duration 0.1 --znodes 5 --size 200000", None),
        ("create --warmup 0.05 --duration 0.05 --threads 2", None),
        ("mixed --warmup 0.05 --duration 0.1 --znodes 5 --rate 1000", Some(100)),
        ("set --warmup 0 --duration 0.0001 --znodes 5 --rate 1000000 --depth 2", Some(100)),
        ("tree --znodes 100 --children 3 --size 0", Some(100)),
        ("sessions --count 10", Some(10)),
        ("sessions --count 10 --hold", Some(10)),
        ("fanout --rounds 4", Some(12)),
    ] {
        let report = wait_for_report(start(&hosts, words, &["--pids", &leader]), 0);
        if let Some(ops) = ops {
            assert_eq!(report["ops"], ops, "{report}");
            assert!(report["server_rss_mib"].as_f64() > Some(1.0), "{report}");
            assert!(report["latency_ms"]["p99.9"].as_f64() > Some(0.0), "{report}");
        }
    }
    // Three writers reach znode 4 only after an acknowledgement in the old epoch.
    cli(&hosts, "create /f");
    let look = format!("{:?} cli --server {hosts} stat /f/zablab-bench-0000000000/4", zablab());
    let kill = format!("until {look}; do sleep 0.05; done; kill -9 {leader}");
    let words = "failover --before 0 --duration 0.1 --command";
    let report = wait_for_report(start(&format!("{hosts}/f"), words, &[&kill]), 0);
    assert_eq!([&report["lost_writes"], &report["verified_servers"]], [0, 2], "{report}");
    assert!(report["new_epochs"].as_u64() > Some(0) && report["outage_ms"].is_f64(), "{report}");
    cli(&hosts, "delete /f");
    assert_eq!(cli(&hosts, "ls /"), "[zookeeper]");
}

#[test]
fn detects_lost_write_and_removes_only_own_znodes() {
    let ensemble = Ensemble::start(1);
    let hosts = ensemble.all_hosts();
    cli(&hosts, "create /app");
    let app = format!("{hosts}/app");

    let lose = format!("{:?} cli --server {app} delete /zablab-bench-0000000000/1", zablab());
    let lose = format!("until {lose}; do sleep 0.05; done");
    let report =
        wait_for_report(start(&app, "failover --before 0 --duration 0.05 --command", &[&lose]), 1);
    assert_eq!(report["lost_writes"], 1);
    assert_eq!(report["errors"], json!({"GetData failed: NoNode": 1}));

    let report = wait_for_report(start(&app, "tree --znodes 3 --flat --keep", &[]), 0);
    let kept = report["kept"].as_str().expect("report has a kept path");
    assert_eq!(cli(&hosts, &format!("ls {kept}")), "[0, 1, 2]");

    let count = || cli(&hosts, "getAllChildrenNumber /app").parse::<u32>().expect("a number");
    let bench = start(&app, "create --warmup 0 --duration 100 --rate 1000", &[]);
    assert!(wait_until(STARTUP_TIMEOUT, || count() > 10), "znodes should be created");
    signal("INT", bench.id());
    assert_eq!(wait_for_report(bench, 130)["interrupted"], true);

    let closed_port = format!("127.0.0.1:{}", free_ports(1));
    for (hosts, words, code, said) in [
        (&app, "set --size 2000000", 1, hosts.as_str()),
        (&app, "failover --size 2000000", 1, hosts.as_str()),
        (&app, "sessions --count 70 --hold", 1, "maxClientCnxns"),
        (&app, "failover --before 0 --command false", 1, "--command failed"),
        (&format!("{app}/none"), "get", 1, "in /app/none: Create failed: NoNode"),
        (&app, "get --duration nan", 2, "expected a duration"),
        (&app, "get --pids 0", 2, "no running process 0"),
        (&closed_port, "get", 3, "refused"),
    ] {
        let output = wait_for_report(start(hosts, words, &[]), code).to_string();
        assert!(output.contains(said), "{words}: {output}");
    }
    assert_eq!(count(), 4);
}
