//! The id and the description of each invariant.

use std::fmt;

macro_rules! invariants {
    ($($name:ident $text:literal),* $(,)?) => {
        /// An invariant's id. The letter in an invariant's id denotes its family: Z broadcast
        /// safety, L local ordering, E election, K sessions and clients, Q quorum, W watches, X
        /// single-decree Paxos.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
        pub enum Invariant {
            $(#[doc = $text] $name,)*
        }

        impl Invariant {
            /// All invariants that are checked.
            pub const ALL: &'static [Invariant] = &[$(Invariant::$name),*];

            /// Returns the invariant's id, such as `Z1`.
            pub fn id(self) -> &'static str {
                match self {
                    $(Invariant::$name => stringify!($name),)*
                }
            }

            /// Returns true for liveness invariants, which require progress within a time limit.
            pub fn is_liveness(self) -> bool {
                matches!(self, Invariant::E5 | Invariant::E6)
            }

            /// Returns true if the invariant is checked only at the end of a run, from the client
            /// histories.
            pub(crate) fn is_checked_at_end(self) -> bool {
                matches!(self, Invariant::K3 | Invariant::K10 | Invariant::K12 | Invariant::W4)
            }

            /// Returns false for the invariants that a recording of real servers cannot decide,
            /// because they assume punctual timers or a client that behaves like the simulated one.
            pub(crate) fn is_checked_in_recordings(self) -> bool {
                use Invariant::*;
                !matches!(
                    self,
                    E5 | E6 | Q1 | K2 | K3 | K4 | K7 | K9 | K10 | K11 | K12 | W1 | W2 | W3 | W4
                )
            }

        }
    };
}

invariants! {
    Z1 "An epoch has at most one established leader.",
    Z2 "Each epoch is new to a quorum, and at most one leader collects its promises.",
    Z3 "Of any two servers' delivered histories, one is a prefix of the other.",
    Z4 "A server delivers only proposed and committed transactions, each at most once.",
    Z8 "A leader assigns only zxids of its own epoch.",
    Z10 "A committed transaction remains durable on a quorum.",
    Z11 "An established leader's history starts with all commits of earlier epochs.",
    Z13 "Logs that share a transaction are identical up to that transaction.",
    Z14 "Transactions with the same zxid have the same content.",
    Z15 "Logs, and the proposals that a leader sends to a learner, have no gaps.",
    Z16 "A serving tree contains the adopted history, and equal histories produce equal trees.",
    Z17 "Recovery restores exactly what was written durably, and discarded records are copied.",
    L1 "A server's acceptedEpoch is durable before it sends LEADERINFO or ACKEPOCH.",
    L2 "The epoch and its history are durable before NEWLEADER is acknowledged.",
    L3 "An epoch's history is durable before currentEpoch is set to that epoch.",
    L4 "A transaction is durable before its ACK is sent or counted.",
    L5 "A leader commits only transactions that a quorum has acknowledged, in order.",
    L6 "Epochs never decrease, and currentEpoch never exceeds acceptedEpoch.",
    L7 "A server never sends an ACK to a leader whose epoch is below its acceptedEpoch.",
    L8 "The last zxid and epoch that a server reports match its log and epoch files.",
    L9 "No log write of the previous role is pending when the next role begins.",
    E2 "Within a round, a server changes its vote only to a better one.",
    E3 "An election ends only with a quorum of equal votes, or a quorum that the leader confirms.",
    E5 "A connected quorum establishes a leader within a time limit.",
    E6 "A server joins an established leader within a time limit, without protocol errors.",
    K1 "A write that starts after another has succeeded is ordered after it.",
    K2 "A session's requests are executed and answered in FIFO order, and none is skipped.",
    K3 "A read returns the latest value as of the zxid in its reply.",
    K4 "The zxids in a session's replies never decrease.",
    K5 "A sync reflects every write acknowledged before it, unless its leader was deposed.",
    K6 "An acknowledged write is committed and is in the history of every later leader.",
    K7 "No request is executed twice, and every reply is the result of its own request.",
    K8 "Every ephemeral znode belongs to a live session, and no TTL or container znode expires early.",
    K9 "Only the leader, or a local session's server, expires a session, and never early.",
    K10 "The fields of a znode's stat are consistent.",
    K11 "Sequence numbers increase under each parent until the counter overflows.",
    K12 "Every server enforces the current ACLs at all times.",
    Q1 "A server stops serving if it leads without a quorum or cannot apply commits in time.",
    W1 "A client receives a watch notification before it can see the change.",
    W2 "Watch notifications arrive in order, except for changes missed while disconnected.",
    W3 "A standard watch fires once, for a change made after the watch was set.",
    W4 "If a client sees a change covered by its standard watch, it is also notified.",
    X1 "An acceptor's promised number never decreases, and its replies report only durable state.",
    X2 "Once a value is chosen, every proposal with a higher number has that value.",
    X3 "At most one value is chosen, and it was proposed.",
    X4 "No two proposals share a number, even after a proposer restarts.",
    X5 "A read returns only a chosen value.",
}

impl fmt::Display for Invariant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.id())
    }
}
