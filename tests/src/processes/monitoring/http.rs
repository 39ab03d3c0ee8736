//! Asking over HTTP, with `curl` as operators do.

use std::process::Command;

use serde_json::Value;

/// The line that opens the port of the metrics.
pub const PROMETHEUS: &str =
    "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider\n";

/// Status and body; status 0 if there was no answer.
pub fn curl(url: &str, options: &[&str]) -> (u16, String) {
    let mut curl = Command::new("curl");
    curl.args(["-s", "--noproxy", "*", "--max-time", "60", "-w", "\n%{http_code}"]);
    let output = curl.args(options).arg(url).output().expect("curl is installed");
    let printed = String::from_utf8_lossy(&output.stdout);
    let (body, status) = printed.rsplit_once('\n').expect("the status has a line");
    (status.parse().expect("it is a number"), body.to_owned())
}

/// Where a command of the AdminServer is.
pub fn url(port: u16, name: &str) -> String {
    format!("http://127.0.0.1:{port}/commands/{name}")
}

/// The answer to a command.
pub fn command(port: u16, name: &str) -> Value {
    let (status, body) = curl(&url(port, name), &[]);
    assert_eq!(status, 200, "{name}: {body}");
    serde_json::from_str(&body).expect("it is JSON")
}
