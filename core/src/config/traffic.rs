//! Configuration of the maximum request size and the timeout for connections without a session.

use alloc::format;

use super::ConfigError;
use super::keys::ConfigReader;
use crate::limits::{JUTE_MAX_BUFFER, JUTE_MAX_BUFFER_MAX, SESSIONLESS_TIMEOUT_MS};

/// The maximum `nio.sessionlessCnxnTimeout`: one day, in milliseconds.
const SESSIONLESS_TIMEOUT_MS_MAX: i64 = 24 * 3_600_000;

impl ConfigReader {
    /// Reads `jute.maxbuffer`, capping it at the supported maximum.
    pub(super) fn jute_max_buffer(&mut self) -> Result<usize, ConfigError> {
        let given = self.read_integer("jute.maxbuffer", 1..=i64::from(i32::MAX))?;
        let bytes = given.map_or(JUTE_MAX_BUFFER, |bytes| bytes.unsigned_abs() as usize);
        if bytes > JUTE_MAX_BUFFER_MAX {
            self.warn(format!("jute.maxbuffer was capped at {JUTE_MAX_BUFFER_MAX}"));
        }
        Ok(bytes.min(JUTE_MAX_BUFFER_MAX))
    }

    pub(super) fn sessionless_timeout_ms(&mut self) -> Result<u64, ConfigError> {
        let given =
            self.read_integer("nio.sessionlessCnxnTimeout", 1..=SESSIONLESS_TIMEOUT_MS_MAX)?;
        Ok(given.map_or(SESSIONLESS_TIMEOUT_MS, i64::unsigned_abs))
    }
}

#[cfg(test)]
mod tests {
    use crate::config::zoo_cfg::tests::parse_standalone as parse;

    #[test]
    fn reads_frame_size_and_sessionless_timeout() {
        let usual = parse("");
        assert_eq!((usual.core.jute_max_buffer, usual.silence_max_ms), (1_048_575, 10_000));
        let own = parse("jute.maxbuffer=4096\nzookeeper.nio.sessionlessCnxnTimeout=500\n");
        assert_eq!((own.core.jute_max_buffer, own.silence_max_ms), (4096, 500));
        let large = parse("jute.maxbuffer=104857600\n");
        assert_eq!(large.core.jute_max_buffer, 48 << 20);
        assert_eq!(large.warnings[1..], ["jute.maxbuffer was capped at 50331648"]);
    }

    #[test]
    fn supports_multiple_sasl_super_users() {
        let config = parse("superUser=a\nsuperUser.1=b\nsuperUser.x=c\n");
        let supers: Vec<&String> = config.core.auth.sasl_supers.iter().collect();
        assert_eq!(supers, ["a", "b", "c"]);
        assert!(parse("DigestAuthenticationProvider.enabled=false\n").core.features.without_digest);
    }
}
