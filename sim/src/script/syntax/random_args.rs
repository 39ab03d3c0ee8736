//! Random arguments for the actions that the fuzzer generates.

use zablab_core::prng::Prng;
use zablab_core::types::ServerId;

use super::args::{Bounded, ClientName, ClockJump, Direction, Duration, HostName, Percent, Ppm};
use crate::simulation::clock::PPM_MAX;
use crate::simulation::ids::{ClientId, Host};

/// The largest wall clock jump in milliseconds (one hour).
const JUMP_MAX_MS: u64 = 3_600_000;

/// The randomly chosen targets of an action, and a generator for its other arguments.
pub(crate) struct RandomArgs<'a> {
    pub(crate) server: ServerId,
    /// A second server, which may equal `server`.
    pub(crate) other: ServerId,
    /// A client that has a session, if there is one.
    pub(crate) client: Option<ClientId>,
    pub(crate) prng: &'a mut Prng,
}

impl RandomArgs<'_> {
    /// Returns the direction from `server` to `other`, or `None` if they are the same.
    pub(crate) fn direction(&self) -> Option<Direction> {
        if self.server == self.other {
            return None;
        }
        Some(Direction { from: HostName::Server(self.server), to: HostName::Server(self.other) })
    }

    pub(crate) fn delay(&mut self) -> Duration {
        Duration([100, 50_000, 500_000][self.prng.below(3) as usize])
    }

    pub(crate) fn loss(&mut self) -> Percent {
        Bounded([2, 20, 60][self.prng.below(3) as usize])
    }

    pub(crate) fn drift(&mut self) -> Ppm {
        Bounded(self.prng.below(2 * PPM_MAX as u64 + 1) as i32 - PPM_MAX)
    }

    pub(crate) fn client(&self) -> Option<ClientName> {
        self.client.map(|id| ClientName(HostName::Client(Host::Client(id).to_string())))
    }

    pub(crate) fn jump(&mut self) -> ClockJump {
        ClockJump::from_ms(self.prng.below(2 * JUMP_MAX_MS + 1) as i64 - JUMP_MAX_MS as i64)
    }
}
