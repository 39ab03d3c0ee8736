//! The integration tests, in one binary so that generic code is compiled only once.

mod ensemble;
mod fast_election;
mod requests;
mod server;
mod storage;
mod storage_damage;
mod storage_edges;
#[path = "../../tests/src/sweep.rs"]
mod sweep;
mod tree_recorded;
mod tree_replay;
mod wire_codecs;
mod zookeeper_3_10;
