//! What a frame notes about its step, so that the beats can be found from the frames alone.

use zablab_core::paxos::Ballot;
use zablab_core::types::{ServerId, Zxid};
use zablab_core::wire::quorum::PacketKind;

use super::BeatKind;
use crate::frames::message_id::MessageId;
use crate::simulation::ids::Host;

/// What a step decides. Its caption is the frame's `summary`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::frames) struct Decision {
    pub(super) kind: BeatKind,
    pub(super) about: About,
    pub(super) host: Option<Host>,
    pub(super) is_by_timer: bool,
}

/// What distinguishes the decisions of one kind.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum About {
    Anything,
    Candidate(ServerId),
    Zxid(Zxid),
    Ballot(Ballot),
    /// The key of its sentence.
    Sentence(&'static str),
}

impl Decision {
    /// Returns true if a candidate itself decides, which says more than its voters do.
    pub(super) fn is_by_candidate(&self) -> bool {
        matches!(self.about, About::Candidate(sid) if self.host == Some(Host::Server(sid)))
    }

    /// Returns the server whose count explains the decision.
    pub(super) fn counter(&self) -> Option<ServerId> {
        use BeatKind as K;
        match (self.kind, self.about, self.host?) {
            (K::Vote, About::Candidate(candidate), _) => Some(candidate),
            (
                K::VoteQuorum | K::NewEpoch | K::EpochQuorum | K::Established | K::Commit,
                _,
                Host::Server(sid),
            ) => Some(sid),
            _ => None,
        }
    }
}

/// A delivered message on which a later step of its receiver can depend. It is never a heartbeat,
/// because those have no frames in a long run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(in crate::frames) struct Arrival {
    pub(super) id: MessageId,
    pub(super) to: Host,
    pub(super) content: Content,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Content {
    Vote(ServerId),
    /// The leader of a server that is no longer LOOKING.
    Report(ServerId),
    Packet(PacketKind, Zxid),
    Paxos,
}
