//! Lets a higher layer return references to what it has derived from a world.

use std::any::Any;
use std::panic::RefUnwindSafe;
use std::sync::{Arc, OnceLock};

/// One value that is derived from a world's state, and dropped at its next step.
#[derive(Clone, Debug, Default)]
pub(crate) struct StepCache(OnceLock<Arc<dyn Any + Send + Sync>>);

// A value is never left half made, and `get_or_init` accepts only types that are unwind safe.
impl std::panic::UnwindSafe for StepCache {}
impl RefUnwindSafe for StepCache {}

impl StepCache {
    /// Returns the value, and calls `derive` if there is none yet.
    ///
    /// # Panics
    /// If an earlier call has stored a value of another type.
    pub(crate) fn get_or_init<T>(&self, derive: impl FnOnce() -> T) -> &T
    where
        T: Any + Send + Sync + RefUnwindSafe,
    {
        let value = self.0.get_or_init(|| Arc::new(derive()));
        value.downcast_ref().expect("the cache has one user")
    }
}
