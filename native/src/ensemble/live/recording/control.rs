//! Connects the recording to the control plane: the records of `up`, and `GET /live/recording`.

use std::convert::Infallible;
use std::os::unix::process::ExitStatusExt;
use std::sync::{Arc, PoisonError};
use std::time::Duration;

use axum::response::{IntoResponse, Response};
use tokio::time::sleep;
use zablab_core::config::ServerConfig;
use zablab_core::recording::recorded_zoo_cfg;
use zablab_core::recording::{Content, ExitCause};
use zablab_core::types::ServerId;

use super::{Recording, RecordingStatus};
use crate::common::text;
use crate::ensemble::live::Live;
use crate::ensemble::live::ServerSpec;
use crate::ensemble::live::api::{ApiError, ApiRequest, stream_response};
use crate::ensemble::live::partition::{BlockedLinks, Link};
use crate::ensemble::live::supervisor::Exit;

/// How often `up` checks whether a server has ended the recording.
const STATUS_INTERVAL: Duration = Duration::from_millis(500);

impl Live {
    /// Returns the current recording.
    pub fn recording(&self) -> Arc<Recording> {
        Arc::clone(&self.recording.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Replaces the recording with a new one, unless recording is disabled. No server may run.
    pub(in crate::ensemble::live) fn start_recording(&self) {
        if self.options.records {
            // A server whose `zoo.cfg` is unreadable or invalid fails to start, and reports why.
            let configs = self.servers().iter().map(|it| recorded_config(it).unwrap_or_default());
            let recording = Arc::new(Recording::create(&self.options.data, configs.collect()));
            *self.recording.lock().unwrap_or_else(PoisonError::into_inner) = recording;
        }
    }

    /// Passes a notice to `print` for each recording that ends while its servers still run.
    pub async fn report_recording_ends(&self, print: impl Fn(&str)) -> Infallible {
        let mut reported = None;
        loop {
            let status = self.recording().status();
            if let Some(notice) = end_notice(&status)
                && reported.replace(status.id.clone()) != Some(status.id)
            {
                print(&notice);
            }
            sleep(STATUS_INTERVAL).await;
        }
    }

    /// Records an action, or an annotation for the replay.
    pub(in crate::ensemble::live) fn record_line(&self, line: String) {
        self.recording().append(0, Content::Action { line });
    }

    pub(in crate::ensemble::live) fn record_exit(&self, exit: &Exit) {
        let signal = exit.status.and_then(|status| status.signal()).map(ExitCause::Signal);
        let code = exit.status.and_then(|status| status.code()).map(ExitCause::Code);
        let cause = signal.or(code).unwrap_or(ExitCause::Unknown);
        self.recording().append(exit.id, Content::Exit { pid: exit.pid, cause });
    }

    pub(in crate::ensemble::live) fn record_links(&self, blocked: &BlockedLinks) {
        let ids = |link: &Link| (ServerId(link.from.into()), ServerId(link.to.into()));
        self.recording().append(0, Content::Links { blocked: blocked.0.iter().map(ids).collect() });
    }
}

/// Says why a recording ended early and what to do, unless the user ended it.
fn end_notice(status: &RecordingStatus) -> Option<String> {
    let advice = match status.reason? {
        "stopped" | "saved" | "disabled" => return None,
        "data-too-large" => "; to record, use --temporary or another --data",
        "full" | "password" => "; to record again, choose \"New recording\" in the lab",
        _ => "",
    };
    Some(format!("not recording: {}{advice}", status.message.as_ref()?))
}

/// Handles `GET /live/recording`.
///
/// # Errors
/// Fails if there is no file, `id` names another recording, or `from` is not an offset in the file.
pub fn stream(live: &Live, request: &ApiRequest) -> Result<Response, ApiError> {
    let recording = live.recording();
    let status = recording.status();
    if request.parameter("id").is_some_and(|id| id != status.id) {
        return Err(ApiError::not_possible("a new recording has replaced the requested one"));
    }
    if recording.path().is_none() {
        let reason = status.message.unwrap_or_default();
        return Err(ApiError::not_possible(format!("there is no recording: {reason}")));
    }

    let from = request.parameter("from").unwrap_or("0").parse::<u64>();
    let from = from.ok().filter(|from| *from <= status.bytes).ok_or_else(|| {
        ApiError::invalid(format!("invalid offset: expected 0 to {} in 'from'", status.bytes))
    })?;
    Ok(stream_response("application/octet-stream", recording.follow(from)))
}

/// Handles `GET /live/test/recording`.
///
/// # Errors
/// Fails if nothing was recorded, or if the file cannot be read.
pub fn snapshot(live: &Live) -> Result<Response, ApiError> {
    let bytes = live.recording().snapshot();
    Ok(bytes.map_err(|error| ApiError::not_possible(error.to_string()))?.into_response())
}

/// Returns a server's `zoo.cfg` as a recording has it.
fn recorded_config(server: &ServerSpec) -> Option<String> {
    let zoo_cfg = text::read(&server.config).ok()?;
    let config = ServerConfig::parse(&zoo_cfg, Some(&server.id.to_string())).ok()?;
    Some(recorded_zoo_cfg(&zoo_cfg, &config.core))
}
