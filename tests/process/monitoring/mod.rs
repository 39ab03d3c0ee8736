//! Tests of the monitoring interfaces: four-letter words, the AdminServer and metrics.

mod agents;
mod guards;
pub mod http;
pub mod packets;
