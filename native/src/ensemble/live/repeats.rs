//! Refuses the second copy of a request.
//!
//! A browser sends a request again if its connection ends before the response, although the first
//! copy may have taken effect. So the page gives each request a key of its own.

use std::collections::VecDeque;
use std::sync::{Mutex, PoisonError};

use axum::http::{HeaderMap, HeaderValue, StatusCode};

use super::api::ApiError;

const KEY_HEADER: &str = "idempotency-key";
/// Runtime limit (live mode): Recent `Idempotency-Key` values that `zablab up` remembers. An older
/// one is accepted again.
const KEYS_MAX: usize = 16_384;

/// The keys of the recent requests, oldest first.
#[derive(Debug, Default)]
pub(super) struct RecentKeys(Mutex<VecDeque<HeaderValue>>);

impl RecentKeys {
    /// Fails if an earlier request has had the same key.
    pub(super) fn admit(&self, headers: &HeaderMap) -> Result<(), ApiError> {
        let Some(key) = headers.get(KEY_HEADER) else { return Ok(()) };
        let mut keys = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if keys.contains(key) {
            let message = "this request has been received before, and may have taken effect";
            return Err(ApiError::new(StatusCode::CONFLICT, "repeated", message));
        }

        if keys.len() == KEYS_MAX {
            keys.pop_front();
        }
        // A clone would keep the connection's whole buffer alive.
        keys.extend(HeaderValue::from_bytes(key.as_bytes()));
        Ok(())
    }
}
