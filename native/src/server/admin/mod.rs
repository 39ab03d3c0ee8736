//! Monitoring and administration interfaces of a running server.
//!
//! The core thread copies its state into a [`Status`](crate::server::status::Status) through the
//! [`Reporter`]. Other threads format it: [`four_letter`] for the client port, [`ports`] for HTTP,
//! and [`local`] for `zablab status`.

pub mod client;
mod commands;
mod environment;
pub(super) mod four_letter;
pub mod local;
mod metrics;
pub(super) mod ports;
mod prometheus;
mod reporter;
pub mod web;

pub(super) use reporter::Reporter;
