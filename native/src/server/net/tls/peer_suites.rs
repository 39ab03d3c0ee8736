//! The cipher suites of connections between servers, none of which limits a connection's lifetime.
//!
//! TLS 1.2 cannot renew its keys, so rustls closes an AES-GCM connection after 2^24 records. A
//! leader's links carry the same traffic, so they would close together and end its role. Java has
//! no such limit, and ZooKeeper offers no ChaCha20 suite for TLS 1.2 by default.
//!
//! The limit keeps the chance of distinguishing the ciphertext from random data below 2^-60, even
//! if all records have the maximum size. Without it, that chance is about 2^-57 after a terabyte
//! and 2^-37 after a petabyte. Nonces do not repeat, and authentication does not depend on it.

use std::sync::LazyLock;

use rustls::crypto::ring;
use rustls::{CipherSuiteCommon, SupportedCipherSuite, Tls12CipherSuite};

static TLS12_SUITES: LazyLock<Vec<Tls12CipherSuite>> = LazyLock::new(|| {
    let mut suites = Vec::new();
    for suite in ring::DEFAULT_CIPHER_SUITES {
        if let SupportedCipherSuite::Tls12(suite) = suite {
            suites.push(*suite);
        }
    }

    // ChaCha20 comes first, because it needs no limit.
    suites.sort_by_key(|suite| suite.common.confidentiality_limit != u64::MAX);
    suites.into_iter().map(without_record_limit).collect()
});

/// Returns the suites in order of preference.
pub(super) fn peer_suites() -> Vec<SupportedCipherSuite> {
    let tls13 = ring::DEFAULT_CIPHER_SUITES.iter().copied().filter(|it| it.tls13().is_some());
    tls13.chain(TLS12_SUITES.iter().map(SupportedCipherSuite::Tls12)).collect()
}

fn without_record_limit(suite: &Tls12CipherSuite) -> Tls12CipherSuite {
    let common = CipherSuiteCommon { confidentiality_limit: u64::MAX, ..suite.common };
    Tls12CipherSuite { common, ..*suite }
}
