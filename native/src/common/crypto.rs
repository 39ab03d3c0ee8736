//! The cryptography behind TLS and random nonces.

use rustls::crypto::{CryptoProvider, ring};

/// Returns the algorithms of *ring*.
#[expect(deprecated, reason = "it lacks post-quantum algorithms, as ZooKeeper does on Java 17")]
pub fn provider() -> CryptoProvider {
    ring::default_provider()
}
