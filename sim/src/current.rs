//! The types that can express every fault, command and event of this version, and the functions on
//! them. They are non-exhaustive, so they grow with the simulator.
//!
//! The items of the same names elsewhere in this crate stay as they were in version 0.3.0. A
//! function there returns an error that names its counterpart here, if its input needs something
//! newer. Each module below also has the other items of the module that it stands for, so a program
//! can switch by changing its imports.

pub use crate::simulation::data_size::SnapshotWork;
pub use crate::simulation::fault::Fault;
pub use crate::simulation::step::Step;
pub use crate::simulation::timeline::{Branch, Timeline};
pub use crate::simulation::trace::{EventKind, TraceEvent};

/// Parses, prints and runs scripts.
pub mod script {
    pub use crate::runs::runner::{
        CompletedRun, RunError, play, play_with_fingerprints, play_with_warnings, rewrite,
        trace_hash,
    };
    pub use crate::runs::saved_run::{Replay, open, record};
    pub use crate::script::parsing::parse::{parse, parse_action};
    pub use crate::script::syntax::actions::Action;
    pub use crate::script::syntax::ast::{self, Command, Line, Script};
    #[doc(no_inline)]
    pub use crate::script::*;
}

/// Reads and writes `.zlab` files and share links.
pub mod zlab {
    pub use crate::formats::zlab::file::{decode, encode};
    pub use crate::formats::zlab::moves::Move;
    pub use crate::formats::zlab::run::{Branch, RecordedRun};
    pub use crate::formats::zlab::share_link::{from_link, from_text, to_link};
    #[doc(no_inline)]
    pub use crate::formats::zlab::*;
}

/// Reads and writes trace events as JSON lines.
pub mod trace_json {
    #[doc(no_inline)]
    pub use crate::formats::trace_json::*;
    pub use crate::trace_json::lines::{decode, encode, js_safe_value, value};
}

/// Runs and shrinks random schedules.
pub mod fuzz {
    pub use crate::fuzz::fault_phase::{FuzzReport, run, run_with_requests};
    pub use crate::fuzz::schedule::Schedule;
    pub use crate::fuzz::shrink::{ShrinkResult, shrink};
    #[doc(no_inline)]
    pub use crate::fuzz::*;
}

/// Replays a recording of real servers.
pub mod recorded {
    pub use crate::recorded::whole_file::{Replay, replay};
    #[doc(no_inline)]
    pub use crate::recorded::*;
}

/// Reruns stored runs that depend on behavior that has changed.
pub mod rerun {
    pub use crate::runs::rerun::{ConvertedScript, NOTICE, convert_run, convert_script};
}

#[doc(hidden)]
pub use crate::frames::step_syntax::step_text;
