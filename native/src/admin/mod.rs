//! What operators ask of a running server.
//!
//! The core thread copies its state out ([`Reporter`], [`Status`]); other threads put it into
//! words: [`four_letter`] on the client port, [`ports`] over HTTP, [`local`] for `zablab status`.
//! [`http`] and [`page`] are what `zablab up` shows in a browser.

pub mod ask;
mod commands;
mod counters;
mod environment;
pub mod four_letter;
pub mod http;
pub mod local;
mod metrics;
pub mod page;
pub mod ports;
mod prometheus;
mod reporter;
mod status;
pub mod version;
mod web;

pub use counters::Counters;
pub use reporter::{Reporter, Sockets};
pub use status::{Question, Status};
