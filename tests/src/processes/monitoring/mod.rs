//! What monitoring asks of a server: four-letter words, the AdminServer and the metrics.

mod agents;
mod guards;
pub mod http;
