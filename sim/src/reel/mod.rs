//! A run as what one sees: for every step a [`Frame`] that says what changed.
//!
//! A [`Camera`] looks at the world after each step and compares with what it saw before. Whatever
//! it shows is a fact of the world (views, disks, bytes under way), so a frame is a function of
//! the run and the position: going there again gives an equal one. All that needs the protocol is
//! decided here or in the core: who is counted for a quorum, what a message is, how far a log
//! entry has come, what is told.
//!
//! Not here: how anything is drawn, and any sentence.

mod beat;
mod camera;
mod client;
mod faults;
mod frame;
mod log;
mod marks;
mod message;
mod scene;
mod server;
mod stored;
mod story;
mod sync;
mod tray;
mod witness;
pub(crate) mod words;

pub use beat::{Arg, Beat, Told};
pub use camera::Camera;
pub use faults::FaultsFrame;
pub use frame::{
    CallFrame, ClaimFrame, ClientFrame, ClientState, DiskFrame, Family, Field, Filled, Flight,
    FlightEnd, FlightId, Frame, How, LearnerFrame, Mark, MembersFrame, PaxosFrame, PaxosState,
    ServerFrame, ServerState, SessionFrame, Slot, SlotState, SyncFrame, TallyVote, Tile, TileState,
    TimerFrame, Tray, TrayOf, ViolationFrame, WatchFrame, WatchOf, Way, Witness,
};
pub use stored::{DATA_MAX, TreeFrame, ZNODES_MAX, ZnodeFrame, ZnodeKind};
pub use words::step_words;

/// Log entries of a server that a frame shows.
pub const TILES_MAX: usize = 24;
/// Finished calls of a client that a frame shows.
pub const DONE_MAX: usize = 8;
