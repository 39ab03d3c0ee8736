//! The local ensemble: real server processes on the loopback interface, with fault injection.
//!
//! [`live`] supervises the servers and injects the faults, through the interface in
//! [`crate::server::attach`], and [`web`] serves its routes and the lab. Three commands use them:
//! [`up`] runs an ensemble, [`fault`] sends it an action, and [`explore`] runs a client's test once
//! for each fault. [`watch`] shows any other ensemble through the same routes.

mod connect;
pub mod explore;
pub mod fault;
mod interrupt;
mod live;
mod ports;
mod temporary;
pub mod up;
pub mod watch;
mod web;
