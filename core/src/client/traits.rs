//! The ways in which client libraries differ across a reconnect.
//!
//! A session has none of these traits by default. The simulator gives them to its clients, so that
//! servers are tested against each library's behavior. `docs/reference/client-tests.md` lists the
//! libraries and their sources.

/// One deviation from the default behavior of a [`Session`](super::Session). Traits are
/// independent, and can be combined.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub enum ReconnectTrait {
    /// The xids of each connection start at 1, as in kazoo.
    RestartXids,
    /// Unsent requests fail whenever a connection attempt fails, as in the Java and C clients.
    FailUnsent,
    /// Unsent requests fail once an attempt has failed on every server, as in the Go client.
    FailUnsentAfterRound,
    /// Watches end with their connection, and their owners get no event. No library does that.
    DropWatches,
    /// Watches are restored after the unsent requests, and with an ordinary xid, as in the Go
    /// client. Those requests can show a change before its notification arrives.
    LateWatches,
    /// Requests wait until the server has accepted the credentials again, as in kazoo and the Go
    /// client.
    AwaitAuth,
    /// Watches end with their connection, as in kazoo, which then calls each with an event of type
    /// `NONE`. The driver must make that call on [`SessionState::Connecting`](super::SessionState).
    WakeWatches,
}

impl ReconnectTrait {
    /// All traits.
    pub const ALL: &'static [ReconnectTrait] = &[
        ReconnectTrait::RestartXids,
        ReconnectTrait::FailUnsent,
        ReconnectTrait::FailUnsentAfterRound,
        ReconnectTrait::DropWatches,
        ReconnectTrait::LateWatches,
        ReconnectTrait::AwaitAuth,
        ReconnectTrait::WakeWatches,
    ];

    /// Returns the trait's name in scripts.
    pub fn name(self) -> &'static str {
        match self {
            ReconnectTrait::RestartXids => "restart-xids",
            ReconnectTrait::FailUnsent => "fail-unsent",
            ReconnectTrait::FailUnsentAfterRound => "fail-unsent-after-round",
            ReconnectTrait::DropWatches => "drop-watches",
            ReconnectTrait::LateWatches => "late-watches",
            ReconnectTrait::AwaitAuth => "await-auth",
            ReconnectTrait::WakeWatches => "wake-watches",
        }
    }

    /// Returns the trait with this name.
    pub fn from_name(name: &str) -> Option<ReconnectTrait> {
        ReconnectTrait::ALL.iter().copied().find(|it| it.name() == name)
    }
}

/// A set of traits.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub(super) struct TraitSet(u8);

impl TraitSet {
    pub(super) fn insert(&mut self, added: ReconnectTrait) {
        self.0 |= 1 << added as u8;
    }

    pub(super) fn contains(self, wanted: ReconnectTrait) -> bool {
        self.0 & 1 << wanted as u8 != 0
    }
}
