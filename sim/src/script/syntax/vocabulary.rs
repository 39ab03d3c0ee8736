//! The functions and protocol constants that predicates can use, with their types.
//!
//! The `predicate` module evaluates the functions, and `events` lists the event names.

/// The type of a term.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ValueType {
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

impl ValueType {
    /// Describes the type for use in error messages.
    pub(crate) fn describe(self) -> String {
        match self {
            ValueType::Bool => "a bool".into(),
            ValueType::Int => "a number".into(),
            ValueType::Str => "a string".into(),
            ValueType::Zxid => "a zxid such as (1,4)".into(),
            ValueType::Vote => "a vote such as (3,(1,9)) or (3,9)".into(),
            ValueType::Word(words) => format!("one of {}", words.join(" ")),
            ValueType::Ballot => "a ballot such as 2 or (2,P1)".into(),
            ValueType::Proposal => "a proposal such as (2,\"x\")".into(),
        }
    }
}

/// The values of `role`.
pub const ROLES: &[&str] =
    &["DOWN", "SETTLING", "LOOKING", "FOLLOWING", "LEADING", "OBSERVING", "STANDALONE", "HALTED"];
/// The values of `phase`.
pub(crate) const PHASES: &[&str] = &["ELECTION", "DISCOVERY", "SYNCHRONIZATION", "BROADCAST"];
/// The values of `state`.
pub(crate) const CLIENT_STATES: &[&str] =
    &["DISCONNECTED", "CONNECTED", "CONNECTED_READ_ONLY", "EXPIRED", "CLOSED", "AUTHFAILED"];
/// The values of `result`: ZooKeeper's error codes by name.
pub(crate) const RESULTS: &[&str] = &[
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
pub(crate) const PACKETS: &[&str] = &[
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
pub(crate) const ELECTION_DATAGRAMS: &[&str] = &["POLL", "VOTE", "CREQUEST", "CHALLENGE"];

/// The Paxos message types.
pub(crate) const PAXOS_MESSAGES: &[&str] =
    &["PREPARE", "PROMISE", "ACCEPT", "ACCEPTED", "NACK", "READ", "STATE"];
/// The values of `stage`.
pub const STAGES: &[&str] =
    &["IDLE", "PREPARING", "READY", "ACCEPTING", "REFUSED", "WAITING", "DONE"];
/// The values of `reading`.
pub(crate) const READINGS: &[&str] = &["IDLE", "ASKING", "FOUND", "FAILED"];

/// Compares two words, ignoring case, `_` and `-`.
pub(crate) fn eq_ignoring_separators(left: &str, right: &str) -> bool {
    normalized_chars(left).eq(normalized_chars(right))
}

fn normalized_chars(word: &str) -> impl Iterator<Item = char> + '_ {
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
            /// The names of all functions in scripts.
            pub const NAMES: &[&str] = &[$($name),*];

            /// Looks up a function by its name in scripts.
            pub(crate) fn named(name: &str) -> Option<$enum> {
                match crate::legacy::keywords::current_keyword(name) {
                    $($name => Some($enum::$variant),)*
                    _ => None,
                }
            }

            /// Returns the function's name in scripts.
            pub(crate) fn name(self) -> &'static str {
                match self { $($enum::$variant => $name,)* }
            }

            /// Returns the function's result type.
            pub(crate) fn kind(self) -> ValueType {
                match self { $($enum::$variant => $kind,)* }
            }
        }
    };
}

functions! {
    /// Functions of a server's state.
    ServerFn:
    /// Whether the server is running.
    Up "up" ValueType::Bool;
    /// Whether the server is an established leader.
    Leads "leads" ValueType::Bool;
    /// Whether the server is serving clients.
    Serving "serving" ValueType::Bool;
    /// The server's role.
    Role "role" ValueType::Word(ROLES);
    /// The server's Zab phase.
    Phase "phase" ValueType::Word(PHASES);
    /// The id of the server's leader.
    Leader "leader" ValueType::Int;
    /// The server's epoch, if it is in the broadcast phase.
    Epoch "epoch" ValueType::Int;
    /// The server's `acceptedEpoch`.
    AcceptedEpoch "accepted_epoch" ValueType::Int;
    /// The server's `currentEpoch`.
    CurrentEpoch "current_epoch" ValueType::Int;
    /// The server's election round.
    Round "round" ValueType::Int;
    /// The server's current vote.
    Vote "vote" ValueType::Vote;
    /// The zxid of the last logged transaction.
    LastLogged "last_logged" ValueType::Zxid;
    /// The zxid of the last durable transaction.
    LastDurable "last_durable" ValueType::Zxid;
    /// The zxid of the last transaction applied to the tree.
    Applied "applied" ValueType::Zxid;
    /// The last processed zxid, as reported to clients.
    LastProcessed "last_processed" ValueType::Zxid;
    /// The first zxid in the `committedLog`.
    MinCommitted "min_committed" ValueType::Zxid;
    /// The last zxid in the `committedLog`.
    MaxCommitted "max_committed" ValueType::Zxid;
    /// The number of outstanding proposals.
    Outstanding "outstanding" ValueType::Int;
    /// Whether the server is in read-only mode.
    ReadOnly "read_only" ValueType::Bool;
    /// The number of znodes.
    Nodes "nodes" ValueType::Int;
    /// The number of sessions.
    Sessions "sessions" ValueType::Int;
    /// The number of watches.
    Watches "watches" ValueType::Int;
    /// The number of ephemeral znodes.
    Ephemerals "ephemerals" ValueType::Int;
    /// The version of the active configuration.
    Config "config" ValueType::Zxid;
}

functions! {
    /// Functions of a znode in a server's tree.
    NodeFn:
    /// Whether the znode exists.
    Exists "exists" ValueType::Bool;
    /// The znode's data.
    Data "data" ValueType::Str;
    /// The znode's data version.
    Version "version" ValueType::Int;
    /// The number of children.
    Children "children" ValueType::Int;
    /// The zxid that created the znode.
    Czxid "czxid" ValueType::Zxid;
    /// The zxid that last modified the znode's data.
    Mzxid "mzxid" ValueType::Zxid;
    /// The zxid that last modified the znode's children.
    Pzxid "pzxid" ValueType::Zxid;
    /// The znode's creation time.
    Ctime "ctime" ValueType::Int;
    /// The time at which the znode's data was last modified.
    Mtime "mtime" ValueType::Int;
    /// The child version, as reported to clients.
    Cversion "cversion" ValueType::Int;
    /// The ACL version.
    Aversion "aversion" ValueType::Int;
    /// The id of the session that owns an ephemeral znode.
    EphemeralOwner "ephemeral_owner" ValueType::Int;
    /// The length of the znode's data in bytes.
    DataLength "data_length" ValueType::Int;
}

functions! {
    /// Functions of a client's state.
    ClientFn:
    /// The client's session state.
    State "state" ValueType::Word(CLIENT_STATES);
    /// The result code of the last completed operation.
    Result "result" ValueType::Word(RESULTS);
    /// The data returned by the last `get`.
    Value "value" ValueType::Str;
    /// The number of pending operations.
    Pending "pending" ValueType::Int;
    /// The number of successful operations.
    Oks "successes" ValueType::Int;
    /// The zxid in the last reply.
    ResultZxid "result_zxid" ValueType::Zxid;
    /// The path returned by the last `create`.
    Created "created" ValueType::Str;
    /// The names returned by the last `children`.
    Names "child_names" ValueType::Str;
    /// The negotiated session timeout.
    Timeout "timeout" ValueType::Int;
    /// The output of the last console command.
    Output "output" ValueType::Str;
}

functions! {
    /// Functions of a Paxos process's state.
    PaxosFn:
    /// The ballot that the acceptor has promised.
    Promised "promised" ValueType::Ballot;
    /// The proposal that the acceptor has accepted.
    Accepted "accepted" ValueType::Proposal;
    /// The proposer's current or planned proposal.
    Proposal "proposal" ValueType::Proposal;
    /// The proposer's stage in the current ballot.
    Stage "stage" ValueType::Word(STAGES);
    /// The value that the process has learned.
    Learned "learned" ValueType::Str;
    /// The value returned by the process's read.
    Read "read" ValueType::Str;
    /// The status of the process's read.
    Reading "reading" ValueType::Word(READINGS);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comparison_ignores_case_and_separators() {
        assert!(eq_ignoring_separators("NEWLEADER", "NewLeader"));
        assert!(eq_ignoring_separators("up_to_date", "UpToDate"));
        assert!(!eq_ignoring_separators("DIFF", "TRUNCDIFF"));
    }

    #[test]
    fn looks_up_functions_by_name() {
        assert_eq!(ServerFn::named("epoch"), Some(ServerFn::Epoch));
        assert_eq!(ServerFn::Epoch.name(), "epoch");
        assert_eq!(NodeFn::named("epoch"), None);
    }
}
