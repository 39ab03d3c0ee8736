//! Checks the output against what monitoring agents expect, based on Telegraf's
//! `plugins/inputs/zookeeper` and its README, Datadog's `zk/datadog_checks/zk/zk.py`, and the
//! Prometheus alerts in ZooKeeper's monitoring guide.

use std::collections::BTreeMap;

use zablab_harness::{Ensemble, Standalone, four_letter, free_ports};

use super::http::{PROMETHEUS, curl};

/// The integer metrics that both agents collect from every server.
const COMMON_METRICS: &str = "approximate_data_size ephemerals_count max_file_descriptor_count \
    max_latency \
    min_latency num_alive_connections open_file_descriptor_count outstanding_requests \
    packets_received packets_sent watch_count znode_count";
const LEADER_METRICS: [&str; 3] = ["followers", "synced_followers", "pending_syncs"];
const ALERT_METRICS: &str = "znode_count num_alive_connections approximate_data_size watch_count \
    election_time_count open_file_descriptor_count fsynctime_sum snapshottime_sum avg_latency";

/// Telegraf discards the whole response if any line has an unexpected format.
fn telegraf(port: u16, mode: &str) {
    let answer = four_letter(port, "mntr\n").expect("server responds");
    let in_word = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    let mut fields = BTreeMap::new();
    for line in answer.lines() {
        let (key, rest) = line.strip_prefix("zk_").and_then(|it| it.split_once('\t')).expect(line);
        let value = rest.split(|it| !in_word(it) && it != '.' && it != '-').next().expect(line);
        assert!(key.chars().all(in_word) && !value.is_empty(), "{line}");
        fields.insert(key, value);
    }
    assert_eq!(fields["server_state"], mode);
    assert!(fields["version"].starts_with("3.9.") && fields["avg_latency"].parse::<f64>().is_ok());
    for key in
        COMMON_METRICS.split(' ').chain(LEADER_METRICS.into_iter().filter(|_| mode == "leader"))
    {
        assert!(fields.get(key).is_some_and(|it| it.parse::<i64>().is_ok()), "{key}: {answer}");
    }
}

/// Datadog identifies the lines of `stat` by position.
fn datadog_stat(port: u16, mode: &str) {
    let answer = four_letter(port, "stat").expect("server responds");
    let (head, rest) = answer.split_once("\n\n").expect("an empty line ends the clients");
    assert!(head.starts_with("Zookeeper version: 3.9.0-"), "{head}");
    assert_eq!(head.lines().nth(1), Some("Clients:"));
    let mut lines = rest.lines();
    let mut next = |name: &str| {
        lines.next().and_then(|line| line.strip_prefix(name)?.strip_prefix(": ")).expect(name)
    };
    assert_eq!(next("Latency min/avg/max").split('/').flat_map(str::parse::<f64>).count(), 3);
    for name in ["Received", "Sent", "Connections", "Outstanding"] {
        next(name).parse::<u64>().expect(name);
    }
    i64::from_str_radix(next("Zxid").trim_start_matches("0x"), 16).expect("a zxid");
    assert_eq!(next("Mode"), mode);
    assert_eq!(next("Node count"), "5");
}

/// Datadog skips the first line of `mntr` and warns about any single-word value that is not a
/// number.
fn datadog_mntr(port: u16, mode: &str) {
    let answer = four_letter(port, "mntr").expect("server responds");
    assert!(answer.starts_with("zk_version\t"), "{answer}");
    for line in answer.lines().skip(1) {
        match line.split_whitespace().collect::<Vec<_>>()[..] {
            ["zk_server_state", state] => assert_eq!(state, mode),
            [_, value] => assert!(value.parse::<f64>().is_ok(), "{line}"),
            _ => assert!(line.starts_with("zk_peer_state"), "{line}"),
        }
    }
}

#[test]
fn output_is_compatible_with_telegraf_and_datadog() {
    let (ensemble, alone) = (Ensemble::start(3), Ensemble::start(1));
    let [leader, follower] = [ensemble.leader(), ensemble.follower()].map(|id| ensemble.port(id));
    for (port, mode) in [(leader, "leader"), (follower, "follower"), (alone.port(1), "standalone")]
    {
        telegraf(port, mode);
        assert_eq!(four_letter(port, "ruok").as_deref(), Some("imok"));
        datadog_stat(port, mode);
        datadog_mntr(port, mode);
    }
    assert!(ensemble.ids().all(|id| ensemble.metric(id, "zk_cnt_election_time") > 0));
}

#[test]
fn prometheus_exports_metrics_for_standard_alerts() {
    let port = free_ports(1);
    let server = Standalone::started(&format!("{PROMETHEUS}metricsProvider.httpPort={port}\n"));
    server.cli("create /a\n");
    let (status, text) = curl(&format!("http://127.0.0.1:{port}/metrics"), &[]);
    assert_eq!(status, 200);
    let samples: BTreeMap<&str, f64> = text
        .lines()
        .filter(|line| !line.starts_with('#'))
        .map(|line| line.split_once(' ').expect(line))
        .map(|(name, value)| (name, value.parse().expect(name)))
        .collect();
    for name in ALERT_METRICS.split(' ') {
        assert!(samples.contains_key(name), "{name}: {text}");
    }
    assert!(text.contains("# TYPE znode_count gauge\nznode_count 6\n"), "{text}");
    assert!(samples["fsynctime_count"] > 0.0, "{text}");
}
