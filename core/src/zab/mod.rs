//! The Zab protocol: discovery, synchronization and broadcast, for the leader and its learners.
//!
//! Each role has one type per phase. `Leader::dispatch` and `Learner::dispatch` define how each
//! phase handles each packet. Source: Junqueira, Reed and Serafini, "Zab: High-performance
//! broadcast for primary-backup systems" (2011).

pub mod leader;
pub mod learner;
mod packet;
