//! The deterministic simulator. It models servers, links, disks, clocks and clients in one value.
//!
//! See `sim/README.md`. The protocol logic is in the core crate, and rendering is in the web UI.
#![forbid(unsafe_code)]

pub mod agenda;
pub mod bugs;
pub mod check;
pub mod chooser;
pub mod client;
pub mod clock;
mod datagram;
pub mod disk;
pub mod fault;
pub mod fingerprint;
pub mod formats;
pub mod fuzz;
pub mod given;
pub mod invariants;
mod io;
pub mod lab;
pub mod link;
pub mod names;
pub mod node;
pub mod op;
pub mod paxos;
pub mod reel;
pub mod script;
pub mod step;
pub mod timeline;
pub mod trace;
#[cfg(feature = "ts")]
pub mod typescript;
pub mod world;

pub use fault::{Fault, Keep};
pub use given::{DiskGiven, Given, Preset, ServerGiven, Timing};
pub use io::GivenDiskError;
pub use names::{ClientId, Host, LaneId, LinkId, Side};
pub use step::Step;
pub use timeline::Timeline;
pub use trace::{TraceEvent, What};
pub use world::World;
