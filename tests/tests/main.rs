//! The integration tests, in one binary so that generic code is compiled only once.

mod client_recorded;
mod decoders;
mod linearizability;
mod model;
mod outcomes;
mod storage_vectors;
mod wire_vectors;

/// The tests spend a fifth of their time in the system's allocator.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
