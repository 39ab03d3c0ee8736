//! The binary as its users have it: real processes, real sockets and disks, unmodified clients.
//!
//! What only these tests can show: that ZooKeeper's own clients are content, and that nothing
//! acknowledged is lost when processes are killed. Protocol episodes are scripts of the simulator.
//! Run by `cargo xtask test`, one at a time; Java, Python and kazoo must be there.

mod bench;
mod certificates;
mod client_security;
mod clients;
mod configuration;
mod container;
mod control;
mod crashes;
mod crowds;
mod differential;
mod ensemble;
mod everyday;
mod failover;
mod membership;
mod monitoring;
mod netty;
mod operator;
mod peers;
mod preflight;
mod proofs;
mod readme;
mod recipes;
mod released;
mod sessions;
mod shell;
mod tls;
mod tokio_client;
mod tools;
