//! `GET /live/status?follow`: a line for each change of the status.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::{Stream, stream};
use tokio::sync::Mutex;
use tokio::time::{Instant, sleep_until};

use super::source::Source;
use crate::server::attach::protocol::encode;

/// The shortest time between two documents of a stream.
const FOLLOW_INTERVAL: Duration = Duration::from_millis(200);
/// A stream sends an empty line after this time without a change.
const HEARTBEAT_INTERVAL: Duration = Duration::from_secs(5);

/// The latest document with the time when it expires. All streams share it, so that more pages do
/// not mean more work for the servers.
#[derive(Default)]
pub struct StatusCache(Mutex<Option<(Instant, Bytes)>>);

/// Yields a document whenever the status changes, and an empty line while it does not.
pub fn follow<S: Source>(source: Arc<S>) -> impl Stream<Item = Bytes> + Send {
    stream::unfold(
        (source, Bytes::new(), Instant::now()),
        |(source, previous, mut due)| async move {
            let heartbeat = Instant::now() + HEARTBEAT_INTERVAL;
            loop {
                sleep_until(due).await;
                let (expires, line) = cached(&*source).await;
                due = expires;
                if line != previous {
                    return Some((line.clone(), (source, line, due)));
                }
                if Instant::now() >= heartbeat {
                    return Some((Bytes::from_static(b"\n"), (source, line, due)));
                }
            }
        },
    )
}

async fn cached(source: &impl Source) -> (Instant, Bytes) {
    let mut cache = source.api().status_cache.0.lock().await;
    if let Some(valid) = cache.as_ref().filter(|(expires, _)| *expires > Instant::now()) {
        return valid.clone();
    }
    let line = Bytes::from(encode(&source.status().await));
    cache.insert((Instant::now() + FOLLOW_INTERVAL, line)).clone()
}
