//! `GET /live/status?follow`: a line for each change of the status.

use std::time::Duration;

use bytes::Bytes;
use futures_util::{Stream, stream};
use serde::Serialize;
use tokio::sync::Mutex;
use tokio::time::{Instant, sleep_until};

use crate::server::attach::protocol::encode;

/// The shortest time between two documents of a stream.
const FOLLOW_INTERVAL: Duration = Duration::from_millis(200);
/// A stream sends an empty line after this time without a change.
const HEARTBEAT_INTERVAL: Duration = Duration::from_secs(5);

/// The latest document with the time when it expires. All streams share it, so that more pages do
/// not mean more work for the servers.
#[derive(Default)]
pub struct StatusCache(Mutex<Option<(Instant, Bytes)>>);

impl StatusCache {
    /// Returns the latest document and its expiry. `current` is awaited only if it has expired.
    pub async fn get(&self, current: impl Future<Output = impl Serialize>) -> (Instant, Bytes) {
        let mut cache = self.0.lock().await;
        if let Some(valid) = cache.as_ref().filter(|(expires, _)| *expires > Instant::now()) {
            return valid.clone();
        }
        let line = Bytes::from(encode(&current.await));
        cache.insert((Instant::now() + FOLLOW_INTERVAL, line)).clone()
    }
}

/// Yields a document whenever the result of `cached` changes, and an empty line while it does not.
pub fn follow<F>(cached: impl Fn() -> F + Send) -> impl Stream<Item = Bytes> + Send
where
    F: Future<Output = (Instant, Bytes)> + Send,
{
    let start = (cached, Bytes::new(), Instant::now());
    stream::unfold(start, |(cached, previous, mut due)| async move {
        let heartbeat = Instant::now() + HEARTBEAT_INTERVAL;
        loop {
            sleep_until(due).await;
            let (expires, line) = cached().await;
            due = expires;
            if line != previous {
                return Some((line.clone(), (cached, line, due)));
            }
            if Instant::now() >= heartbeat {
                return Some((Bytes::from_static(b"\n"), (cached, line, due)));
            }
        }
    })
}
