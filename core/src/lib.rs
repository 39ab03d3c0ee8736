//! A ZooKeeper server without IO.
//!
//! The same core runs with real sockets and disks (`native`), in the deterministic simulator
//! (`sim`), and in the browser (`wasm`). See `docs/develop/architecture.md`.
#![cfg_attr(not(any(test, feature = "ts")), no_std)]
#![forbid(unsafe_code)]

extern crate alloc;

pub mod client;
mod committed_log;
mod compat;
pub mod config;
mod conn_map;
pub mod election;
pub mod endpoint;
#[cfg(feature = "serde")]
pub mod json;
pub mod limits;
pub mod paxos;
pub mod peer;
pub mod policy;
pub mod prng;
pub mod process;
pub mod quorum;
pub mod quorum_auth;
pub mod recipes;
pub mod request;
pub mod server;
pub mod sorted;
pub mod standalone;
pub mod storage;
mod streams;
pub mod trace;
pub mod tree;
pub mod txn;
pub mod types;
pub mod view;
pub mod wire;
pub mod zab;

/// Compiles the example in the README.
#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;
