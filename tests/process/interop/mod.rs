//! Tests against ZooKeeper and third-party clients: `zkCli.sh`, Curator, kazoo, the C client and
//! the `zookeeper-client` crate.
//!
//! `cargo xtask test interop` installs these programs and runs the tests.

mod admin_server;
mod audit;
mod cli_output;
mod clients;
mod commands;
mod crashes;
mod differential;
mod election_stall;
mod everyday;
mod examples;
mod failover;
mod membership;
mod misleading_leader;
mod mixed_ensemble;
mod netty;
mod packet_counters;
mod recipes;
mod sasl;
mod sessions;
mod tls;
mod tokio_client;
