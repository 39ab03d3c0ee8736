//! All metrics under their ZooKeeper names, shared by `mntr`, the AdminServer's `monitor` command
//! and the Prometheus exporter.
//!
//! ZooKeeper metrics that have no equivalent in this server are omitted. Based on `ServerMetrics`
//! and on `registerMetrics` in `ZooKeeperServer` and `LeaderZooKeeperServer`.

use std::collections::BTreeMap;
use std::fs;
use std::sync::atomic::Ordering::Relaxed;

use rustix::process::{Resource, getrlimit};
use serde_json::Value;
use zablab_core::config::PeerRole;
use zablab_core::trace::Role;

use crate::common::version::full_version;
use crate::server::counters::{Mean, SummaryValues};
use crate::server::status::Status;

/// A metric value, tagged with its Prometheus type.
#[derive(Clone, PartialEq, Debug)]
pub enum Metric {
    /// A non-numeric value.
    Text(String),
    /// A value that can increase or decrease.
    Gauge(Value),
    /// A monotonically increasing value.
    Counter(u64),
    /// One counter per key. The keys are untrusted client input.
    CounterSet(BTreeMap<String, u64>),
    /// A summary of durations.
    Summary(SummaryValues),
}

type MetricList = Vec<(&'static str, Metric)>;

/// Collects the metrics for the server's current role, starting with the version.
/// `extra_connections` is the number of client port connections that the core does not count.
pub fn collect(status: &Status, extra_connections: usize) -> MetricList {
    let mut all = server_metrics(status);
    all.extend(client_metrics(status, extra_connections));
    all.extend(tree_metrics(status));
    all.extend(process_metrics(status));
    if status.is_leader() {
        all.extend(leader_metrics(status));
    }
    all.extend(activity_metrics(status));
    all
}

/// Collects the metrics as key-value pairs, expanding each summary into five pairs.
pub fn collect_flat(status: &Status, extra_connections: usize) -> Vec<(String, Value)> {
    let mut pairs = Vec::new();
    for (name, metric) in collect(status, extra_connections) {
        match metric {
            Metric::Text(text) => pairs.push((name.to_owned(), text.into())),
            Metric::Gauge(number) => pairs.push((name.to_owned(), number)),
            Metric::Counter(count) => pairs.push((name.to_owned(), count.into())),
            Metric::CounterSet(counts) => {
                let pair = |(key, count): (String, u64)| (format!("{key}_{name}"), count.into());
                pairs.extend(counts.into_iter().map(pair));
            }
            Metric::Summary(SummaryValues { count, sum_ms, min_ms, max_ms }) => {
                pairs.push((format!("avg_{name}"), Mean::from_sum_and_count(sum_ms, count).into()));
                let parts = [("min", min_ms), ("max", max_ms), ("cnt", count), ("sum", sum_ms)];
                pairs.extend(parts.map(|(part, number)| (format!("{part}_{name}"), number.into())));
            }
        }
    }
    pairs
}

fn gauge(name: &'static str, number: impl Into<Value>) -> (&'static str, Metric) {
    (name, Metric::Gauge(number.into()))
}

fn server_metrics(status: &Status) -> MetricList {
    let mut named = vec![
        ("version", Metric::Text(full_version())),
        ("server_state", Metric::Text(status.mode().into())),
    ];
    if let Some(ensemble) = &status.membership.ensemble {
        let state = match status.view.role {
            Role::Leading => "leading",
            Role::Following => "following",
            Role::Observing => "observing",
            Role::Settling | Role::Looking | Role::Standalone | Role::Halted => "looking",
        };
        named.push(("peer_state", Metric::Text(format!("{state} - {}", status.phase()))));
        named.push(gauge("quorum_size", ensemble.voters().count()));
    }
    named
}

fn client_metrics(status: &Status, extra_connections: usize) -> MetricList {
    let view = &status.view;
    let counters = &status.counters;
    let (min_latency, avg_latency, max_latency) = status.latency();
    let [last_size, min_size, max_size] = counters.response_sizes();
    vec![
        gauge("avg_latency", avg_latency),
        gauge("min_latency", min_latency),
        gauge("max_latency", max_latency),
        gauge("packets_received", view.stats.packets_received),
        gauge("packets_sent", view.stats.packets_sent),
        gauge("num_alive_connections", view.clients.len() + extra_connections),
        gauge("outstanding_requests", status.outstanding()),
        gauge("last_client_response_size", last_size),
        gauge("min_client_response_size", min_size),
        gauge("max_client_response_size", max_size),
        ("bytes_received_count", Metric::Counter(counters.bytes_received.load(Relaxed))),
        ("response_bytes", Metric::Counter(counters.response_bytes.load(Relaxed))),
    ]
}

fn tree_metrics(status: &Status) -> MetricList {
    let view = &status.view;
    vec![
        gauge("znode_count", status.node_count()),
        gauge("watch_count", view.watch_count),
        gauge("ephemerals_count", view.ephemeral_count),
        gauge("approximate_data_size", view.data_size),
        gauge("global_sessions", view.sessions.len()),
        gauge("local_sessions", view.local_sessions),
    ]
}

fn process_metrics(status: &Status) -> MetricList {
    let mut named = vec![gauge("uptime", status.uptime_ms)];
    let _inspection = crate::common::descriptors::lock_monitoring_fd();
    let open = fs::read_dir("/proc/self/fd").ok().map(Iterator::count);
    named.extend(open.map(|open| gauge("open_file_descriptor_count", open)));
    let max = getrlimit(Resource::Nofile).current;
    named.extend(max.map(|max| gauge("max_file_descriptor_count", max)));
    named
}

fn leader_metrics(status: &Status) -> MetricList {
    let view = &status.view;
    let stats = &status.view.stats;
    let followers = || status.synced_learners(PeerRole::Participant);
    let non_voting = followers().filter(|follower| !status.is_voter(follower.sid));
    let mut named = vec![
        gauge("learners", view.learners.len()),
        // The old name of `learners`, which Telegraf's documentation still uses.
        gauge("followers", view.learners.len()),
        gauge("synced_followers", followers().count()),
        gauge("synced_non_voting_followers", non_voting.count()),
        gauge("synced_observers", status.synced_learners(PeerRole::Observer).count()),
        gauge("pending_syncs", status.pending_syncs),
        gauge("last_proposal_size", stats.proposal_size_last),
        gauge("min_proposal_size", stats.proposal_size_min),
        gauge("max_proposal_size", stats.proposal_size_max),
    ];
    named.extend(status.leader_uptime_ms.map(|ms| gauge("leader_uptime", ms)));
    named
}

fn activity_metrics(status: &Status) -> MetricList {
    let stats = &status.view.stats;
    let counters = &status.counters;
    vec![
        ("looking_count", Metric::Counter(stats.elections)),
        ("diff_count", Metric::Counter(stats.syncs_diff)),
        ("snap_count", Metric::Counter(stats.syncs_snap)),
        ("digest_mismatches_count", Metric::Counter(stats.digest_mismatches)),
        ("quota_exceeded_error_per_namespace", Metric::CounterSet(counters.quota_errors())),
        ("election_time", Metric::Summary(counters.election.read())),
        ("fsynctime", Metric::Summary(counters.fsync.read())),
        ("snapshottime", Metric::Summary(counters.snapshot.read())),
        ("dbinittime", Metric::Summary(counters.db_init.read())),
    ]
}
