//! The control routes that only `zablab up` has: faults, recordings and tests.

use std::sync::Arc;
use std::time::SystemTime;

use axum::http::Method;
use axum::response::Response;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::action::Action;
use super::api::{ApiError, ApiRequest, json_response};
use super::source::{PageApi, Source};
use super::{Live, execute, recording, status, test_scope};

/// The body of `POST /live/action`.
#[derive(Deserialize)]
struct ActionRequest {
    action: String,
}

impl Source for Live {
    const COMMAND: &'static str = "up";

    fn api(&self) -> &PageApi {
        &self.api
    }

    async fn status(&self) -> impl Serialize {
        status::current(self).await
    }

    async fn route(self: &Arc<Self>, request: &ApiRequest) -> Result<Response, ApiError> {
        route(self, request).await
    }
}

async fn route(live: &Arc<Live>, request: &ApiRequest) -> Result<Response, ApiError> {
    match (&request.method, request.route()) {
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
        _ => Err(request.unknown_route()),
    }
}
