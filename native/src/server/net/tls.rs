//! Builds rustls configurations from the TLS settings that the core parses from `zoo.cfg`.
//!
//! A connection is passed to the core only after its handshake, together with the subject of its
//! certificate. Based on ZooKeeper's `X509Util`, `NettyServerCnxnFactory` and
//! `UnifiedServerSocket`.

mod certificate;
mod checks;
mod client;
mod context;
mod host;
mod monitor;
mod names;
mod path;
mod peer_stores;
mod peer_suites;
mod reload;
mod server;
mod store;
mod trust;

pub use checks::require_valid_dates;
pub use client::{ClientFiles, Connector};
pub(crate) use monitor::Monitor;
pub(crate) use peer_stores::PeerStores;
pub use server::{AcceptMode, Acceptor, verify_client_chain};

#[cfg(test)]
mod tests;
#[cfg(test)]
mod validation_tests;
