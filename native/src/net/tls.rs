//! TLS: what the keys of `zoo.cfg` mean is the core's; here they become configurations of rustls.
//!
//! A connection goes to the core only after its handshake, with the subject of its certificate.
//! Source: Java's `X509Util`, `NettyServerCnxnFactory`, `UnifiedServerSocket`.

mod certificate;
mod checks;
mod client;
mod context;
mod host;
mod names;
mod path;
mod reload;
mod server;
mod store;
mod trust;

pub use checks::require_valid_dates;
pub use client::{ClientFiles, Connector};
pub use server::{Acceptor, Door, verify_client_chain};

#[cfg(test)]
mod tests;
#[cfg(test)]
mod validation_tests;
