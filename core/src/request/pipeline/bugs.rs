//! Injected bugs in the write pipeline.
//!
//! This code is wrong on purpose and has no effect in a real server, see [`crate::injected_bugs`].

use alloc::format;

use super::Pipeline;
use crate::wire::client::{self, CreateMode};

impl Pipeline {
    /// M40: numbers a sequential znode with a counter in the leader's memory, which starts at zero
    /// under each leader, instead of the parent's cversion.
    pub(super) fn inject_local_sequence_counter(&mut self, request: &mut client::Request) {
        let (client::Request::Create(create) | client::Request::Create2(create)) = request else {
            return;
        };
        let plain = match CreateMode::from_wire(create.flags) {
            Some(CreateMode::PersistentSequential) => CreateMode::Persistent,
            Some(CreateMode::EphemeralSequential) => CreateMode::Ephemeral,
            _ => return,
        };
        if let Some(sequence) = &mut self.next_sequence {
            create.path = format!("{}{sequence:010}", create.path).into();
            create.flags = plain.to_wire();
            *sequence += 1;
        }
    }
}
