//! Tests of TLS connections and their configuration, by topic.

mod fixtures;
mod host_names;
mod monitor;
mod peer_suites;
mod reload;
mod stores;
mod transfer;
mod trust;
