//! What chance decides about an act that the fuzzer draws.

use zablab_core::prng::Prng;
use zablab_core::types::ServerId;

use super::args::{ClientName, Duration, HostName, Jump, Percent, Ppm, Way, Within};
use crate::clock::PPM_MAX;
use crate::names::{ClientId, Host};

/// The longest jump of a wall clock, in ms: one hour.
const JUMP_MAX_MS: u64 = 3_600_000;

/// Whom an act hits, and chance for all else.
pub(crate) struct Lot<'a> {
    pub(crate) server: ServerId,
    /// Perhaps the same.
    pub(crate) other: ServerId,
    /// A client that has a session, if there is one.
    pub(crate) client: Option<ClientId>,
    pub(crate) prng: &'a mut Prng,
}

impl Lot<'_> {
    /// From one server to the other, if there are two.
    pub(super) fn way(&self) -> Option<Way> {
        let (from, to) = (HostName::Server(self.server), HostName::Server(self.other));
        (from != to).then_some(Way { from, to })
    }

    pub(super) fn delay(&mut self) -> Duration {
        Duration([100, 50_000, 500_000][self.prng.below(3) as usize])
    }

    pub(super) fn loss(&mut self) -> Percent {
        Within([2, 20, 60][self.prng.below(3) as usize])
    }

    pub(super) fn drift(&mut self) -> Ppm {
        Within(self.prng.below(2 * PPM_MAX as u64 + 1) as i32 - PPM_MAX)
    }

    pub(super) fn client(&self) -> Option<ClientName> {
        self.client.map(|id| ClientName(HostName::Client(Host::Client(id).to_string())))
    }

    pub(super) fn jump(&mut self) -> Jump {
        Jump::of_ms(self.prng.below(2 * JUMP_MAX_MS + 1) as i64 - JUMP_MAX_MS as i64)
    }
}
