//! The functions and protocol constants that predicates can use, with their types.
//!
//! The `predicate` module evaluates the functions, and `events` lists the event names.

/// The type of a term.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// A Boolean.
    Bool,
    /// An integer.
    Int,
    /// A string.
    Str,
    /// A zxid.
    Zxid,
    /// A vote.
    Vote,
    /// One of the listed protocol constants.
    Word(&'static [&'static str]),
    /// A Paxos ballot.
    Ballot,
    /// A Paxos proposal.
    Proposal,
}

impl Kind {
    /// Describes the type for use in error messages.
    pub fn describe(self) -> String {
        match self {
            Kind::Bool => "a bool".into(),
            Kind::Int => "a number".into(),
            Kind::Str => "a string".into(),
            Kind::Zxid => "a zxid such as (1,4)".into(),
            Kind::Vote => "a vote such as (3,(1,9)) or (3,9)".into(),
            Kind::Word(words) => format!("one of {}", words.join(" ")),
            Kind::Ballot => "a ballot such as 2 or (2,P1)".into(),
            Kind::Proposal => "a proposal such as (2,\"x\")".into(),
        }
    }
}

/// The values of `role`.
pub const ROLES: &[&str] =
    &["DOWN", "SETTLING", "LOOKING", "FOLLOWING", "LEADING", "OBSERVING", "STANDALONE", "HALTED"];
/// The values of `phase`.
pub const PHASES: &[&str] = &["ELECTION", "DISCOVERY", "SYNCHRONIZATION", "BROADCAST"];
/// The values of `state`.
pub const CLIENT_STATES: &[&str] =
    &["DISCONNECTED", "CONNECTED", "CONNECTED_READ_ONLY", "EXPIRED", "CLOSED", "AUTHFAILED"];
/// The values of `result`: ZooKeeper's error codes by name.
pub const RESULTS: &[&str] = &[
    "OK",
    "SYSTEMERROR",
    "RUNTIMEINCONSISTENCY",
    "DATAINCONSISTENCY",
    "CONNECTIONLOSS",
    "MARSHALLINGERROR",
    "UNIMPLEMENTED",
    "OPERATIONTIMEOUT",
    "BADARGUMENTS",
    "APIERROR",
    "NONODE",
    "NOAUTH",
    "BADVERSION",
    "NOCHILDRENFOREPHEMERALS",
    "NODEEXISTS",
    "NOTEMPTY",
    "SESSIONEXPIRED",
    "INVALIDCALLBACK",
    "INVALIDACL",
    "AUTHFAILED",
    "SESSIONMOVED",
    "NOTREADONLY",
    "UNKNOWNSESSION",
    "EPHEMERALONLOCALSESSION",
    "NOWATCHER",
    "REQUESTTIMEOUT",
    "THROTTLEDOP",
    "QUOTAEXCEEDED",
    "NEWCONFIGNOQUORUM",
    "RECONFIGINPROGRESS",
    "RECONFIGDISABLED",
    "SESSIONCLOSEDREQUIRESASLAUTH",
];

/// The quorum packet types, as named in ZooKeeper.
pub const PACKETS: &[&str] = &[
    "REQUEST",
    "PROPOSAL",
    "ACK",
    "COMMIT",
    "PING",
    "REVALIDATE",
    "SYNC",
    "INFORM",
    "COMMITANDACTIVATE",
    "NEWLEADER",
    "FOLLOWERINFO",
    "UPTODATE",
    "DIFF",
    "TRUNC",
    "SNAP",
    "OBSERVERINFO",
    "LEADERINFO",
    "ACKEPOCH",
    "INFORMANDACTIVATE",
];

/// The election datagram types other than NOTIFICATION and ACK.
pub const ELECTION_DATAGRAMS: &[&str] = &["POLL", "VOTE", "CREQUEST", "CHALLENGE"];

/// The Paxos message types.
pub const PAXOS_MESSAGES: &[&str] =
    &["PREPARE", "PROMISE", "ACCEPT", "ACCEPTED", "NACK", "READ", "STATE"];
/// The values of `stage`.
pub const STAGES: &[&str] =
    &["IDLE", "PREPARING", "READY", "ACCEPTING", "REFUSED", "WAITING", "DONE"];
/// The values of `reading`.
pub const READINGS: &[&str] = &["IDLE", "ASKING", "FOUND", "FAILED"];

/// Compares two words, ignoring case, `_` and `-`.
pub fn same_word(left: &str, right: &str) -> bool {
    letters(left).eq(letters(right))
}

fn letters(word: &str) -> impl Iterator<Item = char> + '_ {
    word.chars().filter(|c| *c != '_' && *c != '-').map(|c| c.to_ascii_lowercase())
}

macro_rules! functions {
    (
        $(#[$doc:meta])*
        $enum:ident: $($(#[$what:meta])* $variant:ident $name:literal $kind:expr;)*
    ) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum $enum { $($(#[$what])* $variant,)* }

        impl $enum {
            /// Looks up a function by its name in scripts.
            pub fn named(name: &str) -> Option<$enum> {
                match super::spelling::current_keyword(name) {
                    $($name => Some($enum::$variant),)*
                    _ => None,
                }
            }

            /// Returns the function's name in scripts.
            pub fn name(self) -> &'static str {
                match self { $($enum::$variant => $name,)* }
            }

            /// Returns the function's result type.
            pub fn kind(self) -> Kind {
                match self { $($enum::$variant => $kind,)* }
            }
        }
    };
}

functions! {
    /// Functions of a server's state.
    ServerFn:
    /// Whether the server is running.
    Up "up" Kind::Bool;
    /// Whether the server is an established leader.
    Leads "leads" Kind::Bool;
    /// Whether the server is serving clients.
    Serving "serving" Kind::Bool;
    /// The server's role.
    Role "role" Kind::Word(ROLES);
    /// The server's Zab phase.
    Phase "phase" Kind::Word(PHASES);
    /// The id of the server's leader.
    Leader "leader" Kind::Int;
    /// The server's epoch, if it is in the broadcast phase.
    Epoch "epoch" Kind::Int;
    /// The server's `acceptedEpoch`.
    AcceptedEpoch "accepted_epoch" Kind::Int;
    /// The server's `currentEpoch`.
    CurrentEpoch "current_epoch" Kind::Int;
    /// The server's election round.
    Round "round" Kind::Int;
    /// The server's current vote.
    Vote "vote" Kind::Vote;
    /// The zxid of the last logged transaction.
    LastLogged "last_logged" Kind::Zxid;
    /// The zxid of the last durable transaction.
    LastDurable "last_durable" Kind::Zxid;
    /// The zxid of the last transaction applied to the tree.
    Applied "applied" Kind::Zxid;
    /// The last processed zxid, as reported to clients.
    LastProcessed "last_processed" Kind::Zxid;
    /// The first zxid in the `committedLog`.
    MinCommitted "min_committed" Kind::Zxid;
    /// The last zxid in the `committedLog`.
    MaxCommitted "max_committed" Kind::Zxid;
    /// The number of outstanding proposals.
    Outstanding "outstanding" Kind::Int;
    /// Whether the server is in read-only mode.
    ReadOnly "read_only" Kind::Bool;
    /// The number of znodes.
    Nodes "nodes" Kind::Int;
    /// The number of sessions.
    Sessions "sessions" Kind::Int;
    /// The number of watches.
    Watches "watches" Kind::Int;
    /// The number of ephemeral znodes.
    Ephemerals "ephemerals" Kind::Int;
    /// The version of the active configuration.
    Config "config" Kind::Zxid;
}

functions! {
    /// Functions of a znode in a server's tree.
    NodeFn:
    /// Whether the znode exists.
    Exists "exists" Kind::Bool;
    /// The znode's data.
    Data "data" Kind::Str;
    /// The znode's data version.
    Version "version" Kind::Int;
    /// The number of children.
    Children "children" Kind::Int;
    /// The zxid that created the znode.
    Czxid "czxid" Kind::Zxid;
    /// The zxid that last modified the znode's data.
    Mzxid "mzxid" Kind::Zxid;
    /// The zxid that last modified the znode's children.
    Pzxid "pzxid" Kind::Zxid;
    /// The znode's creation time.
    Ctime "ctime" Kind::Int;
    /// The time at which the znode's data was last modified.
    Mtime "mtime" Kind::Int;
    /// The child version, as reported to clients.
    Cversion "cversion" Kind::Int;
    /// The ACL version.
    Aversion "aversion" Kind::Int;
    /// The id of the session that owns an ephemeral znode.
    EphemeralOwner "ephemeral_owner" Kind::Int;
    /// The length of the znode's data in bytes.
    DataLength "data_length" Kind::Int;
}

functions! {
    /// Functions of a client's state.
    ClientFn:
    /// The client's session state.
    State "state" Kind::Word(CLIENT_STATES);
    /// The result code of the last completed operation.
    Result "result" Kind::Word(RESULTS);
    /// The data returned by the last `get`.
    Value "value" Kind::Str;
    /// The number of pending operations.
    Pending "pending" Kind::Int;
    /// The number of successful operations.
    Oks "successes" Kind::Int;
    /// The zxid in the last reply.
    ResultZxid "result_zxid" Kind::Zxid;
    /// The path returned by the last `create`.
    Created "created" Kind::Str;
    /// The names returned by the last `children`.
    Names "child_names" Kind::Str;
    /// The negotiated session timeout.
    Timeout "timeout" Kind::Int;
}

functions! {
    /// Functions of a Paxos process's state.
    PaxosFn:
    /// The ballot that the acceptor has promised.
    Promised "promised" Kind::Ballot;
    /// The proposal that the acceptor has accepted.
    Accepted "accepted" Kind::Proposal;
    /// The proposer's current or planned proposal.
    Proposal "proposal" Kind::Proposal;
    /// The proposer's stage in the current ballot.
    Stage "stage" Kind::Word(STAGES);
    /// The value that the process has learned.
    Learned "learned" Kind::Str;
    /// The value returned by the process's read.
    Read "read" Kind::Str;
    /// The status of the process's read.
    Reading "reading" Kind::Word(READINGS);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comparison_ignores_case_and_separators() {
        assert!(same_word("NEWLEADER", "NewLeader"));
        assert!(same_word("up_to_date", "UpToDate"));
        assert!(!same_word("DIFF", "TRUNCDIFF"));
    }

    #[test]
    fn looks_up_functions_by_name() {
        assert_eq!(ServerFn::named("epoch"), Some(ServerFn::Epoch));
        assert_eq!(ServerFn::Epoch.name(), "epoch");
        assert_eq!(NodeFn::named("epoch"), None);
    }
}
