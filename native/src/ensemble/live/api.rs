//! The requests, responses and errors of the control routes.

use std::convert::Infallible;
use std::fmt;
use std::path::{Path, PathBuf};

use axum::body::Body;
use axum::http::header::CONTENT_TYPE;
use axum::http::{Method, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use futures_util::{Stream, StreamExt};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::json;

use crate::server::attach::protocol::encode;

/// The path prefix of all control routes.
pub const PREFIX: &str = "/live/";

/// An authenticated request.
#[derive(Debug)]
pub struct ApiRequest {
    /// The HTTP method.
    pub method: Method,
    /// The path and query.
    pub uri: Uri,
    /// The complete body.
    pub body: Bytes,
}

impl ApiRequest {
    /// Returns the path after [`PREFIX`].
    pub fn route(&self) -> &str {
        self.uri.path().strip_prefix(PREFIX).unwrap_or_default()
    }

    /// Returns the error for a route that does not exist.
    pub fn unknown_route(&self) -> ApiError {
        let message = format!("unknown route: {} {}", self.method, self.uri.path());
        ApiError::new(StatusCode::NOT_FOUND, "not-found", message)
    }

    /// Returns a query parameter without percent-decoding it. A bare name has an empty value.
    pub fn parameter(&self, name: &str) -> Option<&str> {
        let pairs = self.uri.query()?.split('&');
        let mut pairs = pairs.map(|pair| pair.split_once('=').unwrap_or((pair, "")));
        pairs.find(|(key, _)| *key == name).map(|(_, value)| value)
    }

    /// Parses the body as JSON.
    ///
    /// # Errors
    /// Fails if the body does not have the expected shape.
    pub fn json<T: DeserializeOwned>(&self) -> Result<T, ApiError> {
        serde_json::from_slice(&self.body)
            .map_err(|error| ApiError::invalid(format!("invalid request body: {error}")))
    }
}

/// A failed request, sent as `{"error": code, "message": text}`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ApiError {
    /// The HTTP status.
    pub status: StatusCode,
    /// The kind of error, for programs.
    pub code: &'static str,
    /// The cause, in English.
    pub message: String,
    /// The server log that has the details.
    log: Option<PathBuf>,
}

impl ApiError {
    /// Creates an error.
    pub fn new(status: StatusCode, code: &'static str, message: impl Into<String>) -> ApiError {
        ApiError { status, code, message: message.into(), log: None }
    }

    /// Refers to a server's log after the message.
    pub fn with_log(self, log: &Path) -> ApiError {
        ApiError { log: Some(log.to_owned()), ..self }
    }

    /// Creates the error for a malformed request.
    pub fn invalid(message: impl Into<String>) -> ApiError {
        ApiError::new(StatusCode::BAD_REQUEST, "invalid-request", message)
    }

    /// Creates the error for an action that can never succeed on this ensemble.
    pub fn invalid_action(message: impl Into<String>) -> ApiError {
        ApiError::new(StatusCode::BAD_REQUEST, "invalid-action", message)
    }

    /// Creates the error for a request that the ensemble's current state does not allow.
    pub fn not_possible(message: impl Into<String>) -> ApiError {
        ApiError::new(StatusCode::CONFLICT, "not-possible", message)
    }

    /// Creates the error for a request that did not complete in time.
    pub fn timeout(message: impl Into<String>) -> ApiError {
        ApiError::new(StatusCode::GATEWAY_TIMEOUT, "timeout", message)
    }
}

impl fmt::Display for ApiError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.log {
            Some(log) => write!(f, "{} (see {})", self.message, log.display()),
            None => f.write_str(&self.message),
        }
    }
}

impl IntoResponse for ApiError {
    fn into_response(self) -> Response {
        let body = json_response(&json!({ "error": self.code, "message": self.to_string() }));
        (self.status, body).into_response()
    }
}

/// Responds with one line of JSON.
pub fn json_response(value: &impl Serialize) -> Response {
    ([(CONTENT_TYPE, "application/json")], encode(value)).into_response()
}

/// Responds with a streamed body. The web server closes a connection after 30 seconds without
/// output, and notices a closed connection only when it writes.
pub fn stream_response(
    content_type: &'static str,
    chunks: impl Stream<Item = Bytes> + Send + 'static,
) -> Response {
    let body = Body::from_stream(chunks.map(Ok::<_, Infallible>));
    ([(CONTENT_TYPE, content_type)], body).into_response()
}
