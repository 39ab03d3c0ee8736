//! Records the servers of `zablab up` in one file, from which the lab replays them.
//!
//! `up` creates the file ([`Recording`]), and each attached server appends its inputs
//! ([`Recorder`]). The format is in [`zablab_core::recording`]. Whatever goes wrong here ends the
//! recording and never affects a server.

mod control;
mod ensemble;
mod file;
mod server;
mod start;

pub use control::stream;
pub use ensemble::{Recording, RecordingStatus};
pub use server::Recorder;
pub use start::PendingStart;

/// About 70,000 small writes on three servers, or 36 hours with one idle client.
///
/// Runtime limit (live mode, bytes): Size of a recording. The recording ends, and the servers keep
/// running.
const RECORDING_BYTES_MAX: u64 = 32 << 20;
/// A server's files are stored at each start, and the lab keeps them in memory.
///
/// Runtime limit (live mode, bytes): The newest snapshot and later logs when a server starts. The
/// recording ends, and the servers keep running.
const START_DATA_BYTES_MAX: usize = 8 << 20;
/// The `snapSizeLimitInKb` of recorded servers. It keeps the logs that a start needs well below
/// [`START_DATA_BYTES_MAX`].
pub const SNAP_SIZE_LIMIT_KIB: u32 = 2048;
