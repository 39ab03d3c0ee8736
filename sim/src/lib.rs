//! A deterministic simulator for ZooKeeper ensembles.
//!
//! A [`World`] holds servers, links, disks, clocks and clients in one value. The servers are those
//! of [`zablab_core`], and use the real wire and file formats. The same [`SimConfig`] and the same
//! steps produce the same world on every platform.
//!
//! # Stepping a world
//!
//! A [`scheduler`] picks the next [`Step`](current::Step) from the world's event queue, and
//! [`World::execute`] runs it and checks the [`invariants`]. A [`Fault`](current::Fault) is also a
//! step.
//!
//! ```
//! use std::sync::Arc;
//! use zablab_core::trace::Role;
//! use zablab_core::types::ServerId;
//! use zablab_sim::bugs::BugSet;
//! use zablab_sim::scheduler::Fifo;
//! use zablab_sim::{SimConfig, World};
//!
//! let servers = 3;
//! let seed = 1;
//! let mut world = World::new(Arc::new(SimConfig::with_voters(servers, seed)), BugSet::default())?;
//! while world.now().as_ms() < 5_000 {
//!     let Some(step) = Fifo.next_step(world.event_queue()) else { break };
//!     world.execute(&step);
//! }
//!
//! // All histories are empty, so the highest server id wins the election.
//! assert_eq!(world.role(ServerId(3)), Some(Role::Leading));
//! assert!(world.finish().is_empty(), "no invariant is violated");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! `examples/leader_crash.rs` also crashes and restarts the leader.
//!
//! # Running a script
//!
//! A scenario [`script`] describes a run as text. The language is defined in
//! `docs/reference/scripts.md`.
//!
//! ```
//! use zablab_sim::current::script;
//!
//! let scenario = script::parse(
//!     "zablab script 2\n\
//!      given servers 3\n\
//!      given jitter 5ms\n\
//!      start 1,2\n\
//!      run for 1s\n",
//! )?;
//! let hash = |seed| script::trace_hash(&scenario, seed);
//!
//! // The seed determines the schedule, and therefore the trace.
//! assert_eq!(hash(1)?, hash(1)?);
//! assert_ne!(hash(1)?, hash(2)?);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Modules
//!
//! The source's directories are layers, from the simulated world in `simulation/` up to the lab's
//! back end in `lab/`. `docs/develop/architecture.md` lists them.
//!
//! | Task | Modules |
//! | --- | --- |
//! | Inject faults and known bugs | [`fault`], [`bugs`] |
//! | Inspect a run | [`trace`], [`node`], [`client`], [`invariants`] |
//! | Rewind, branch and save a run | [`timeline`], [`formats`], [`rerun`] |
//! | Replay a recording of real servers | [`recorded`] |
//! | Search for violations | [`fuzz`] (random schedules), [`check`] (all schedules within bounds) |
//!
//! Take steps, faults, events, scripts and stored runs from [`current`]. The types of the same
//! names in the other modules are exhaustive, so they stay as they were in version 0.3.0.
//!
//! Modules that this documentation omits are implementation details.
#![forbid(unsafe_code)]

pub mod check;
mod compat;
pub mod current;
pub mod formats;
mod frames;
pub mod fuzz;
pub mod invariants;
#[doc(hidden)]
pub mod lab;
mod legacy;
pub mod recorded;
mod runs;
pub mod script;
mod simulation;
mod trace_json;
#[cfg(feature = "ts")]
#[doc(hidden)]
pub mod typescript;
#[doc(hidden)]
pub mod why;

pub use compat::released::{fault, rerun, scheduler, step, timeline, trace};
pub use simulation::{
    bugs, client, clock, console, disk, event_queue, ids, link, node, op, sim_config, sites, world,
};
pub(crate) use simulation::{datagram, io, old_revisions};
#[doc(hidden)]
pub use simulation::{fingerprint, paxos};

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
