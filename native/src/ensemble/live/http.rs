//! The control routes under `/live/`. Every request is authenticated before its body is read.

use std::sync::Arc;
use std::time::SystemTime;

use axum::body::{Body, to_bytes};
use axum::http::header::CACHE_CONTROL;
use axum::http::{HeaderValue, Method, Request, StatusCode};
use axum::response::{IntoResponse, Response};
use serde::Deserialize;
use serde_json::json;

use super::action::Action;
use super::api::{ApiError, ApiRequest, json_response, stream_response};
use super::{Live, auth, execute, gateway, recording, status, test_scope};

/// The path prefix of all control routes.
pub const PREFIX: &str = "/live/";
/// Enough for a znode value of the default maximum size in base64.
///
/// Runtime limit (live mode, bytes): Size of a request body on the control routes of `zablab up`.
/// The response is 413.
const BODY_BYTES_MAX: usize = 4 * 1024 * 1024;

/// The body of `POST /live/action`.
#[derive(Deserialize)]
struct ActionRequest {
    action: String,
}

/// Handles a request whose path starts with [`PREFIX`].
pub async fn handle(live: Arc<Live>, request: Request<Body>) -> Response {
    let mut response = authenticate_and_route(live, request).await.into_response();
    response.headers_mut().insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}

async fn authenticate_and_route(
    live: Arc<Live>,
    request: Request<Body>,
) -> Result<Response, ApiError> {
    let (head, body) = request.into_parts();
    auth::check(&head, live.options.http_port, &live.token)
        .map_err(|reason| ApiError::new(StatusCode::FORBIDDEN, "forbidden", reason))?;

    let body = to_bytes(body, BODY_BYTES_MAX).await.map_err(|_| {
        let message = format!("the request body is incomplete or exceeds {BODY_BYTES_MAX} bytes");
        ApiError::new(StatusCode::PAYLOAD_TOO_LARGE, "too-large", message)
    })?;
    live.recent_keys.admit(&head.headers)?;
    let request = ApiRequest { method: head.method, uri: head.uri, body };

    // A separate task, so that a closed connection cannot leave an action half done.
    let routed = tokio::spawn(async move { route(&live, &request).await }).await;
    routed.unwrap_or_else(|error| {
        Err(ApiError::new(StatusCode::INTERNAL_SERVER_ERROR, "internal", error.to_string()))
    })
}

async fn route(live: &Arc<Live>, request: &ApiRequest) -> Result<Response, ApiError> {
    let path = request.uri.path();
    match (&request.method, path.strip_prefix(PREFIX).unwrap_or_default()) {
        (&Method::GET, "status") if request.parameter("follow").is_some() => {
            Ok(stream_response("application/x-ndjson", status::follow(Arc::clone(live))))
        }
        (&Method::GET, "status") => Ok(json_response(&status::current(live).await)),
        (&Method::GET, "recording") => recording::stream(live, request),
        (&Method::POST, "action") => {
            let text = request.json::<ActionRequest>()?.action;
            let action = Action::parse(&text).map_err(ApiError::invalid_action)?;
            let started = SystemTime::now();
            let (action, message) = execute::execute(live, action).await?;
            test_scope::on_action(live, &action, started).await;
            Ok(json_response(&json!({ "action": action.to_string(), "message": message })))
        }
        (&Method::POST, "test/begin") => test_scope::begin(live).await,
        (&Method::POST, "test/report") => test_scope::report(live, request).await,
        (&Method::POST, "test/restore") => test_scope::restore(live, request).await,
        (&Method::GET, "test/recording") => recording::snapshot(live),
        (&Method::POST, "restart") => {
            execute::restart(live).await?;
            Ok(json_response(&json!({ "message": "restarted all servers" })))
        }
        (&Method::POST, route) if route.starts_with(gateway::PREFIX) => {
            let operation = &route[gateway::PREFIX.len()..];
            Ok(json_response(&live.gateway.handle(operation, request).await?))
        }
        (method, _) => {
            let message = format!("unknown route: {method} {path}");
            Err(ApiError::new(StatusCode::NOT_FOUND, "not-found", message))
        }
    }
}
