//! Converts a run into frames for the web UI: one [`Frame`] of changes per step.
//!
//! A [`FrameBuilder`] compares the world after each step with its previous state. Frames derive
//! only from the world's state (server views, disks, in-flight bytes), so the same run and position
//! always produce the same frame. Everything that requires protocol knowledge is computed here or
//! in the core: quorum progress, message decoding, log entry states and narration.
//!
//! Rendering and the translated sentences belong to the web UI.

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
pub use words::{step_text, step_words};

/// The maximum number of log entries per server in a frame.
pub const TILES_MAX: usize = 24;
/// The maximum number of completed calls per client in a frame.
pub const DONE_MAX: usize = 8;
