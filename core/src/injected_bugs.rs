//! Known bugs, which the simulator injects to show that its invariants detect them.
//! [`crate::endpoint::Endpoint::new`] always uses the correct protocol.
//!
//! One table (`injected_bugs/table.rs`) defines each [`Bug`].
//!
//! A bug that only disables a check is a condition on its name. Any other wrong code is in a `bugs`
//! module next to the code that it affects, in a function named `inject_*`. Such a function either
//! replaces a step behind a condition on the bug's name, or is a hook that has no effect without
//! the bug. A function of the protocol leaves its main path for a bug in at most one place.

mod definition;
mod safeguard;
mod set;
mod table;

pub use definition::{Definition, Detection, Origin, Subject};
pub use safeguard::Safeguard;
pub use set::Bugs;
pub use table::Bug;
