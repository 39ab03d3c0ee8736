//! Tests of the control plane of `zablab up`.

mod client_faults;
mod gateway;
mod log_reader;
mod partitions;
mod recording;
mod replay;
mod security;
mod status;
mod supervisor;
