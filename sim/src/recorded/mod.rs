//! Replays a recording of real servers, a `.zrec` file of `zablab up`.
//!
//! The recording holds each server's inputs. The replay passes them to simulated servers, which
//! send the same messages and write the same files, and checks the invariants. After each batch of
//! inputs it compares the effects with a recorded check value, and stops at the first difference.
//! From there on, it only lists what the file holds.

mod clients;
mod ensemble;
mod exits;
mod follower;
mod marker_phrase;
mod markers;
mod partitions;
mod replayer;
mod rest;
mod servers;
mod stop;
mod text;
pub(crate) mod whole_file;

pub use follower::STEPS_MAX;
#[cfg(feature = "ts")]
pub(crate) use marker_phrase::MarkerPhrase;
pub use markers::{Marker, MarkerKind};
pub(crate) use replayer::Replayer;
pub use rest::{Entry, Happening, Rest};
pub use stop::{Stop, StopReason};
pub use whole_file::{Replay, replay};

/// The maximum number of bytes that are read of a recording.
pub const FILE_LEN_MAX: u64 = 64 << 20;
/// The largest time or clock reading in a recording. JavaScript represents it exactly.
const TIME_MAX: u64 = 1 << 52;
