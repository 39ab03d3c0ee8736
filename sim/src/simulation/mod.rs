//! The simulated world: servers, clients, links, disks and clocks, and the steps that change them.
//!
//! Start at [`world`].

pub mod client;
pub mod clock;
pub mod console;
pub mod data_size;
pub(crate) mod datagram;
pub mod disk;
pub mod event_queue;
pub mod fault;
pub mod fingerprint;
pub(crate) mod heartbeats;
pub mod ids;
pub(crate) mod io;
pub mod link;
pub mod node;
pub(crate) mod old_revisions;
pub mod op;
pub mod paxos;
pub mod scheduler;
pub(crate) mod server_limits;
pub mod sim_config;
pub mod sites;
pub mod step;
pub mod timeline;
pub mod trace;
pub mod world;
