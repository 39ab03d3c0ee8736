//! The deterministic simulator. It models servers, links, disks, clocks and clients in one value.
//!
//! See `sim/README.md`. The protocol logic is in the core crate, and rendering is in the web UI.
#![forbid(unsafe_code)]

pub mod bugs;
pub mod check;
pub mod client;
pub mod clock;
mod compat;
mod datagram;
pub mod disk;
pub mod event_queue;
pub mod fault;
pub mod fingerprint;
pub mod formats;
pub mod fuzz;
pub mod ids;
pub mod invariants;
mod io;
pub mod lab;
pub mod link;
pub mod node;
pub mod op;
pub mod paxos;
pub mod scheduler;
pub mod script;
pub mod sim_config;
pub mod step;
pub mod timeline;
pub mod trace;
#[cfg(feature = "ts")]
pub mod typescript;
pub mod world;

pub use fault::{CrashOutcome, Fault};
pub use ids::{ClientId, HalfConnectionId, Host, LinkId, Side};
pub use io::InitialDiskError;
pub use sim_config::{InitialDisk, InitialServer, Preset, SimConfig, Timing};
pub use step::Step;
pub use timeline::Timeline;
pub use trace::{EventKind, TraceEvent};
pub use world::World;

#[doc(hidden)]
pub use crate::compat::root::*;
#[doc(hidden)]
#[allow(deprecated)]
pub use compat::reel;
