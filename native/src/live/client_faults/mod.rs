//! Faults that affect clients: lost requests and replies, and disconnected, isolated and expired
//! sessions.
//!
//! `up` keeps the pending rules and sends their patterns to each server. A server [`filter`]s its
//! client connections, and holds a matching request until `up` has decided whether a rule fires.

pub(super) mod execute;
mod expire;
pub mod filter;
pub(super) mod firing;
pub mod log;
pub mod request;
pub mod rule;
pub mod session;
pub mod state;
mod syntax;
pub mod traffic;

pub use syntax::ClientFault;
