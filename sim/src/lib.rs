//! A deterministic simulator for ZooKeeper ensembles.
//!
//! A [`World`] holds servers, links, disks, clocks and clients in one value. The servers are those
//! of [`zablab_core`], and use the real wire and file formats. The same [`SimConfig`] and the same
//! steps produce the same world on every platform.
//!
//! # Stepping a world
//!
//! A [scheduler](simulation::scheduler) picks the next [`Step`] from the world's event queue, and
//! [`World::execute`] runs it and checks the [`invariants`]. A [`Fault`] is also a step.
//!
//! ```
//! use std::sync::Arc;
//! use zablab_core::injected_bugs::Bugs;
//! use zablab_core::trace::Role;
//! use zablab_core::types::ServerId;
//! use zablab_sim::simulation::scheduler::Fifo;
//! use zablab_sim::{SimConfig, World};
//!
//! let servers = 3;
//! let seed = 1;
//! let mut world = World::new(Arc::new(SimConfig::with_voters(servers, seed)), Bugs::NONE)?;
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
//! use zablab_sim::{runs, script};
//!
//! let scenario = script::parse(
//!     "zablab script 2\n\
//!      given servers 3\n\
//!      given jitter 5ms\n\
//!      start 1,2\n\
//!      run for 1s\n",
//! )?;
//! let hash = |seed| runs::trace_hash(&scenario, seed);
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
//! | Step a world, inject faults, rewind and branch | [`simulation`], [`invariants`] |
//! | Play a script, or save and open a run | [`script`], [`runs`], [`formats`] |
//! | Replay a recording of real servers | [`recorded`] |
//! | Search for violations | [`fuzz`] (random schedules), [`check`] (all schedules within bounds) |
//! | Explain a run | [`frames`], [`why`] |
#![forbid(unsafe_code)]
#![warn(unreachable_pub)]

pub mod check;
pub mod formats;
pub mod frames;
pub mod fuzz;
pub mod invariants;
pub mod lab;
pub mod legacy;
pub mod recorded;
pub mod runs;
pub mod script;
pub mod simulation;
pub mod trace_json;
#[cfg(feature = "ts")]
pub mod typescript;
pub mod why;

pub use simulation::fault::{CrashOutcome, Fault};
pub use simulation::ids::{ClientId, HalfConnectionId, Host, LinkId, Side};
pub use simulation::sim_config::{InitialServer, SimConfig, Timing};
pub use simulation::step::Step;
pub use simulation::timeline::Timeline;
pub use simulation::trace::{EventKind, TraceEvent};
pub use simulation::world::World;
