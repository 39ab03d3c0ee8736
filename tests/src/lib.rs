//! The support code of the tests that cross crates: a reference model, a random workload, and the
//! checkers that compare Zablab with them and with ZooKeeper.

pub mod allowed;
pub mod decoders;
pub mod linearizability;
pub mod model;
pub mod outcomes;
#[cfg(test)]
mod released;
pub mod sweep;
pub mod workload;
