//! What `zablab up` and `zablab watch` both offer the page under `/live/`: the status, and a client
//! session. Every request is authenticated before its body is read.

use std::sync::Arc;

use axum::body::{Body, to_bytes};
use axum::http::header::CACHE_CONTROL;
use axum::http::{HeaderValue, Method, Request, StatusCode};
use axum::response::{IntoResponse, Response};
use serde::Serialize;

use super::HOST;
use super::api::{ApiError, ApiRequest, json_response, stream_response};
use super::auth::{self, Token};
use super::gateway::{self, Gateway};
use super::repeats::RecentKeys;
use super::status_stream::{self, StatusCache};
use crate::common::failure::Failure;

/// Enough for a znode value of the default maximum size in base64.
///
/// Runtime limit (live mode, bytes): Size of a request body on the control routes of `zablab up`.
/// The response is 413.
const BODY_BYTES_MAX: usize = 4 * 1024 * 1024;

/// A command that shows real servers in the lab.
pub trait Source: Send + Sync + 'static {
    /// The word after `zablab`.
    const COMMAND: &'static str;

    /// Returns the state of the shared routes.
    fn api(&self) -> &PageApi;

    /// Returns the status document.
    fn status(&self) -> impl Future<Output = impl Serialize> + Send;

    /// Handles an authenticated request for a route that only this source may have.
    fn route(
        self: &Arc<Self>,
        request: &ApiRequest,
    ) -> impl Future<Output = Result<Response, ApiError>> + Send;
}

/// The state of the routes that all sources have.
pub struct PageApi {
    /// The client sessions of the open pages.
    pub gateway: Gateway,
    /// The secret that the routes require.
    pub(super) token: Token,
    pub(super) status_cache: StatusCache,
    port: u16,
    recent_keys: RecentKeys,
}

impl PageApi {
    /// Generates the token for the routes on `port`.
    ///
    /// # Errors
    /// Fails if there are no random bytes.
    pub fn new(port: u16, gateway: Gateway) -> Result<PageApi, Failure> {
        Ok(PageApi {
            gateway,
            token: Token::generate()?,
            status_cache: StatusCache::default(),
            port,
            recent_keys: RecentKeys::default(),
        })
    }

    /// Returns the address of the lab.
    pub fn url(&self) -> String {
        format!("http://{HOST}:{}/", self.port)
    }

    /// Returns the address of the live view, which contains the token.
    pub fn live_url(&self) -> String {
        format!("{}#/live/{}", self.url(), self.token)
    }
}

/// Handles a request whose path starts with [`PREFIX`].
pub async fn handle<S: Source>(source: Arc<S>, request: Request<Body>) -> Response {
    let mut response = authenticate_and_route(source, request).await.into_response();
    response.headers_mut().insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}

async fn authenticate_and_route<S: Source>(
    source: Arc<S>,
    request: Request<Body>,
) -> Result<Response, ApiError> {
    let (head, body) = request.into_parts();
    let api = source.api();
    auth::check(&head, api.port, &api.token, S::COMMAND)
        .map_err(|reason| ApiError::new(StatusCode::FORBIDDEN, "forbidden", reason))?;

    let body = to_bytes(body, BODY_BYTES_MAX).await.map_err(|_| {
        let message = format!("the request body is incomplete or exceeds {BODY_BYTES_MAX} bytes");
        ApiError::new(StatusCode::PAYLOAD_TOO_LARGE, "too-large", message)
    })?;
    api.recent_keys.admit(&head.headers)?;
    let request = ApiRequest { method: head.method, uri: head.uri, body };

    // A separate task, so that a closed connection cannot leave an action half done.
    let routed = tokio::spawn(async move { route(&source, &request).await }).await;
    routed.unwrap_or_else(|error| {
        Err(ApiError::new(StatusCode::INTERNAL_SERVER_ERROR, "internal", error.to_string()))
    })
}

async fn route<S: Source>(source: &Arc<S>, request: &ApiRequest) -> Result<Response, ApiError> {
    match (&request.method, request.route()) {
        (&Method::GET, "status") if request.parameter("follow").is_some() => {
            Ok(stream_response("application/x-ndjson", status_stream::follow(Arc::clone(source))))
        }
        (&Method::GET, "status") => Ok(json_response(&source.status().await)),
        (&Method::POST, route) if route.starts_with(gateway::PREFIX) => {
            let operation = &route[gateway::PREFIX.len()..];
            Ok(json_response(&source.api().gateway.handle(operation, request).await?))
        }
        _ => source.route(request).await,
    }
}
