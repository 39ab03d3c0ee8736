//! The table of the kinds of findings: their names, severities, parts in an incident and lessons.
//!
//! The cases of a kind have their own sentences, and may override its severity and part.

use serde::Serialize;

/// How much attention a finding needs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Severity {
    /// Something failed.
    Problem,
    /// The protocol did its work, or the effect of a line is unknown.
    Event,
    /// A routine step, a side effect, or a line that only looks alarming.
    Detail,
}

/// The part that a problem can play in an incident. An earlier one makes a better cause.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Part {
    /// A guarantee of ZooKeeper does not hold.
    Violation,
    /// A configuration, a file or the machine is wrong.
    Fault,
    /// A server or its disk was slow.
    Delay,
    /// A process or thread ended. The line does not say why.
    Exit,
    /// A leader failed, or could not be joined.
    Leadership,
    /// Votes did not arrive. This prolongs an election, but starts none.
    Connection,
    /// A leader and one of its learners timed out or were disconnected.
    Link,
    /// A server had no leader or no quorum.
    Symptom,
    /// A server refused a client or a request.
    Request,
    /// A client's log reports trouble.
    Client,
    /// Something failed that a server does not need in order to serve.
    Auxiliary,
}

#[derive(Clone, Copy)]
struct Definition {
    topic: Topic,
    kind: Kind,
    name: &'static str,
    severity: Severity,
    part: Part,
    lesson: &'static str,
}

impl Kind {
    pub(crate) fn name(self) -> &'static str {
        KINDS[self as usize].name
    }
}

impl Topic {
    pub(crate) fn named(name: &str) -> Option<Topic> {
        TOPICS.iter().find(|it| it.name == name).map(|it| it.topic)
    }

    /// Returns `KIND` or `KIND.CASE`.
    pub(crate) fn name(self) -> &'static str {
        TOPICS[self as usize].name
    }

    pub(crate) fn kind(self) -> Kind {
        TOPICS[self as usize].kind
    }

    pub(crate) fn severity(self) -> Severity {
        TOPICS[self as usize].severity
    }

    pub(crate) fn part(self) -> Part {
        TOPICS[self as usize].part
    }

    pub(crate) fn lesson(self) -> &'static str {
        TOPICS[self as usize].lesson
    }
}

macro_rules! kinds {
    ($(
        $kind:ident $name:literal ($severity:ident, $part:ident) lesson $lesson:literal {
            $($case:ident $case_name:literal $(($case_severity:ident, $case_part:ident))?,)*
        }
    )*) => {
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        pub(crate) enum Kind {
            $($kind,)*
        }

        /// A kind, or one of its cases.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        pub(crate) enum Topic {
            $($kind, $($case,)*)*
        }

        static KINDS: &[Definition] = &[$(Definition {
            topic: Topic::$kind,
            kind: Kind::$kind,
            name: $name,
            severity: Severity::$severity,
            part: Part::$part,
            lesson: $lesson,
        },)*];

        static TOPICS: &[Definition] = &[$(
            KINDS[Kind::$kind as usize],
            $(Definition {
                topic: Topic::$case,
                name: concat!($name, ".", $case_name),
                $(severity: Severity::$case_severity, part: Part::$case_part,)?
                ..KINDS[Kind::$kind as usize]
            },)*
        )*];
    };
}

kinds! {
    Auth "auth" (Problem, Request) lesson "stat-and-acl" {
        AuthClient "client",
        AuthFips "fips",
        AuthIdentity "identity",
        AuthKerberos "kerberos",
        AuthKeytab "keytab",
        AuthLogin "login" (Problem, Fault),
        AuthNoPassword "noPassword",
        AuthPassword "password",
        AuthQuorum "quorum" (Problem, Fault),
        AuthQuoted "quoted",
        AuthRejected "rejected",
        AuthRequired "required",
        AuthScheme "scheme",
        AuthUnconfigured "unconfigured",
        AuthUser "user",
    }
    BadConfig "bad-config" (Problem, Fault) lesson "running" {
        BadConfigClient "client",
        BadConfigDirectories "directories",
        BadConfigDynamic "dynamic",
        BadConfigEmpty "empty",
        BadConfigFile "file",
        BadConfigLogging "logging" (Problem, Auxiliary),
        BadConfigMetrics "metrics",
        BadConfigNetty "netty",
        BadConfigNumber "number",
        BadConfigPort "port",
        BadConfigServer "server",
        BadConfigTimeout "timeout",
        BadConfigUnset "unset",
    }
    CannotBind "cannot-bind" (Problem, Fault) lesson "running" {
        CannotBindAddress "address",
        CannotBindAdmin "admin",
        CannotBindAdminPort "adminPort",
        CannotBindJmx "jmx",
        CannotBindLeader "leader",
        CannotBindQuoted "quoted",
        CannotBindUnresolved "unresolved" (Problem, Connection),
        CannotBindUsed "used",
    }
    ChannelClosed "channel-closed" (Detail, Fault) lesson "reading-logs" {
        ChannelClosedAck "ack",
        ChannelClosedAttempts "attempts",
        ChannelClosedFollower "follower",
        ChannelClosedGoodbye "goodbye",
        ChannelClosedHandshake "handshake",
        ChannelClosedInterrupted "interrupted",
        ChannelClosedLearner "learner",
        ChannelClosedListener "listener",
        ChannelClosedLocal "local",
        ChannelClosedRole "role",
        ChannelClosedSend "send",
        ChannelClosedSubmit "submit",
        ChannelClosedVote "vote",
    }
    ClientActivity "client-activity" (Detail, Client) lesson "sessions" {
        ClientActivityClosed "closed",
        ClientActivityProbe "probe",
        ClientActivityRequest "request",
        ClientActivityResult "result",
        ClientActivityResumed "resumed",
        ClientActivitySession "session",
    }
    ClientAhead "client-ahead" (Problem, Request) lesson "stale-reads" {
        ClientAheadEmpty "empty",
        ClientAheadEpoch "epoch",
    }
    ClientAuth "client-auth" (Problem, Client) lesson "stat-and-acl" {
        ClientAuthAcl "acl",
        ClientAuthRejected "rejected",
        ClientAuthSasl "sasl",
        ClientAuthSkipped "skipped" (Event, Client),
    }
    ClientClosed "client-closed" (Detail, Client) lesson "sessions" {
        ClientClosedEof "eof",
        ClientClosedKey "key",
        ClientClosedReset "reset",
        ClientClosedRuntime "runtime" (Problem, Request),
        ClientClosedSession "session",
        ClientClosedSessionless "sessionless",
        ClientClosedShed "shed" (Event, Request),
    }
    ClientConnect "client-connect" (Problem, Client) lesson "sessions" {
        ClientConnectClosed "closed",
        ClientConnectGaveUp "gaveUp",
        ClientConnectNumeric "numeric",
        ClientConnectProtocol "protocol",
        ClientConnectRefused "refused",
        ClientConnectRoute "route",
        ClientConnectSecure "secure",
        ClientConnectTimeout "timeout",
        ClientConnectTls "tls",
        ClientConnectUnresolved "unresolved",
    }
    ClientDisconnected "client-disconnected" (Problem, Client) lesson "lost-answer" {
        ClientDisconnectedClosed "closed",
        ClientDisconnectedExpired "expired",
        ClientDisconnectedNoticed "noticed",
        ClientDisconnectedSilent "silent",
    }
    ClientExpired "client-expired" (Problem, Client) lesson "sessions" {
        ClientExpiredAssumed "assumed",
        ClientExpiredConfirmed "confirmed",
        ClientExpiredRefused "refused",
    }
    ClientLog "client-log" (Event, Request) lesson "sessions" {
        ClientLogConnected "connected",
        ClientLogError "error",
        ClientLogLate "late" (Detail, Request),
        ClientLogResult "result",
        ClientLogSasl "sasl" (Detail, Request),
    }
    ClientPaused "client-paused" (Problem, Client) lesson "fencing" {
        ClientPausedMeasured "measured",
    }
    ClientTooLarge "client-too-large" (Problem, Client) lesson "znodes" {
        ClientTooLargeRequest "request",
    }
    ClockSkew "clock-skew" (Detail, Fault) lesson "reading-logs" {}
    ConnectionLimit "connection-limit" (Problem, Request) lesson "sessions" {
        ConnectionLimitQuoted "quoted",
        ConnectionLimitTotal "total",
    }
    DataLost "data-lost" (Problem, Violation) lesson "disks" {
        DataLostCommit "commit",
        DataLostEmpty "empty",
        DataLostForeign "foreign",
        DataLostMajority "majority",
        DataLostOlder "older",
        DataLostVoter "voter",
    }
    DataReset "data-reset" (Problem, Fault) lesson "disks" {
        DataResetEmpty "empty",
        DataResetOlder "older",
        DataResetStandalone "standalone",
    }
    Disconnected "disconnected" (Problem, Link) lesson "partial-partitions" {
        DisconnectedSilent "silent",
    }
    DiskFull "disk-full" (Problem, Fault) lesson "disks" {}
    Election "election" (Event, Fault) lesson "newest-wins" {
        ElectionEpoch "epoch",
        ElectionId "id",
        ElectionUnknown "unknown",
        ElectionUnopposed "unopposed",
        ElectionZxid "zxid",
    }
    EmptyVoter "empty-voter" (Problem, Fault) lesson "disks" {
        EmptyVoterSkipped "skipped" (Event, Fault),
    }
    EnsembleSize "ensemble-size" (Event, Fault) lesson "majority" {
        EnsembleSizeEven "even",
        EnsembleSizeSmall "small",
    }
    EpochConflict "epoch-conflict" (Problem, Fault) lesson "epochs" {
        EpochConflictAccepted "accepted",
        EpochConflictAhead "ahead",
        EpochConflictFiles "files",
        EpochConflictLogged "logged",
        EpochConflictOlder "older",
    }
    Exit "exit" (Event, Fault) lesson "reading-logs" {
        ExitClean "clean",
        ExitPeer "peer",
    }
    FatalError "fatal-error" (Problem, Exit) lesson "reading-logs" {
        FatalErrorQuoted "quoted",
        FatalErrorThread "thread",
    }
    ForeignProtocol "foreign-protocol" (Problem, Request) lesson "reading-logs" {
        ForeignProtocolAddress "address",
        ForeignProtocolClient "client",
        ForeignProtocolClientQuorum "clientQuorum",
        ForeignProtocolElection "election",
        ForeignProtocolHttp "http",
        ForeignProtocolPeerText "peerText",
        ForeignProtocolPeerTls "peerTls",
        ForeignProtocolQuorum "quorum",
        ForeignProtocolQuoted "quoted",
        ForeignProtocolSwapped "swapped" (Problem, Fault),
        ForeignProtocolText "text",
        ForeignProtocolTls "tls",
    }
    Harmless "harmless" (Detail, Fault) lesson "reading-logs" {
        HarmlessAcceptor "acceptor",
        HarmlessCommand "command",
        HarmlessExit "exit",
        HarmlessHandler "handler",
        HarmlessJetty "jetty",
        HarmlessMaxCnxns "maxCnxns",
        HarmlessOldClient "oldClient",
        HarmlessProposal "proposal",
        HarmlessRestored "restored",
        HarmlessRetry "retry",
        HarmlessSmallerId "smallerId",
        HarmlessSnapshot "snapshot",
        HarmlessStartup "startup",
        HarmlessTxnlog "txnlog",
        HarmlessWorker "worker",
    }
    Inconsistent "inconsistent" (Problem, Fault) lesson "reading-logs" {
        InconsistentAcl "acl",
        InconsistentCommit "commit",
        InconsistentDigest "digest",
        InconsistentDiverged "diverged",
        InconsistentTruncate "truncate",
    }
    Java "java" (Problem, Fault) lesson "running" {
        JavaCgroup "cgroup",
        JavaClass "class",
        JavaCrash "crash",
        JavaJetty "jetty" (Problem, Auxiliary),
        JavaMain "main",
        JavaMethod "method",
        JavaMissing "missing",
        JavaNative "native",
        JavaOption "option",
        JavaStart "start",
        JavaVersion "version",
    }
    Joined "joined" (Detail, Fault) lesson "leader-election" {}
    LeaderLost "leader-lost" (Problem, Symptom) lesson "reading-logs" {
        LeaderLostClosed "closed",
        LeaderLostDiscovery "discovery",
        LeaderLostSilent "silent",
        LeaderLostSync "sync",
    }
    LeaderStopped "leader-stopped" (Problem, Leadership) lesson "leader-election" {
        LeaderStoppedClean "clean",
        LeaderStoppedRestarted "restarted",
    }
    LeaderTimedOut "leader-timed-out" (Problem, Leadership) lesson "two-leaders" {}
    LearnerLost "learner-lost" (Problem, Link) lesson "reading-logs" {
        LearnerLostClosed "closed",
        LearnerLostQuoted "quoted",
        LearnerLostUnknown "unknown",
    }
    LearnerTimedOut "learner-timed-out" (Problem, Link) lesson "partial-partitions" {}
    ListenerStopped "listener-stopped" (Problem, Symptom) lesson "reading-logs" {}
    Loopback "loopback" (Problem, Fault) lesson "running" {}
    MemberLists "member-lists" (Problem, Fault) lesson "reconfig" {
        MemberListsDiffer "differ",
        MemberListsObserver "observer",
        MemberListsOutsider "outsider",
        MemberListsShort "short",
        MemberListsVote "vote",
    }
    NoCallback "no-callback" (Problem, Connection) lesson "partial-partitions" {
        NoCallbackClosed "closed",
    }
    NoQuorum "no-quorum" (Problem, Symptom) lesson "majority" {
        NoQuorumAlone "alone",
        NoQuorumFew "few",
        NoQuorumOutside "outside",
    }
    NotEstablished "not-established" (Problem, Symptom) lesson "epochs" {
        NotEstablishedEpoch "epoch",
        NotEstablishedSync "sync",
    }
    NotServing "not-serving" (Detail, Fault) lesson "majority" {
        NotServingNetty "netty",
        NotServingQuoted "quoted",
        NotServingReadOnly "readOnly",
    }
    OutOfMemory "out-of-memory" (Problem, Fault) lesson "reading-logs" {
        OutOfMemoryNative "native",
        OutOfMemoryThreads "threads",
    }
    Pause "pause" (Problem, Delay) lesson "two-leaders" {}
    PortRefused "port-refused" (Problem, Connection) lesson "reading-logs" {
        PortRefusedDown "down",
        PortRefusedLoopback "loopback",
        PortRefusedStopped "stopped",
    }
    PortUnreachable "port-unreachable" (Problem, Connection) lesson "partial-partitions" {
        PortUnreachableName "name",
        PortUnreachableRoute "route",
        PortUnreachableTimeout "timeout",
        PortUnreachableTls "tls",
    }
    QuorumLost "quorum-lost" (Problem, Symptom) lesson "two-leaders" {
        QuorumLostStalled "stalled",
    }
    QuorumPort "quorum-port" (Problem, Leadership) lesson "partial-partitions" {
        QuorumPortRefused "refused",
        QuorumPortSilent "silent",
        QuorumPortTls "tls",
    }
    Reconfig "reconfig" (Event, Fault) lesson "reconfig" {
        ReconfigActive "active" (Detail, Fault),
        ReconfigApplied "applied",
        ReconfigDeparture "departure",
        ReconfigDisabled "disabled" (Problem, Request),
        ReconfigEffect "effect" (Detail, Fault),
        ReconfigElection "election",
        ReconfigHandover "handover",
        ReconfigJoiner "joiner",
        ReconfigOutsider "outsider",
        ReconfigQuorum "quorum" (Problem, Request),
        ReconfigQuoted "quoted",
        ReconfigRequested "requested",
        ReconfigStale "stale",
        ReconfigStep "step" (Detail, Fault),
    }
    RequestFailed "request-failed" (Problem, Request) lesson "reading-logs" {
        RequestFailedCommand "command",
        RequestFailedConnect "connect",
        RequestFailedException "exception",
        RequestFailedInternal "internal",
        RequestFailedQuota "quota",
        RequestFailedQuotaNode "quotaNode",
        RequestFailedType "type",
        RequestFailedUnimplemented "unimplemented",
    }
    RequestTooLarge "request-too-large" (Problem, Request) lesson "znodes" {
        RequestTooLargeLength "length",
    }
    Role "role" (Event, Fault) lesson "leader-election" {
        RoleAsking "asking",
        RoleChosen "chosen",
        RoleLooking "looking",
        RoleOldVote "oldVote",
        RoleReported "reported",
        RoleVoting "voting",
    }
    ServerMessage "server-message" (Problem, Fault) lesson "running" {
        ServerMessageClient "client" (Problem, Request),
        ServerMessageConnection "connection" (Problem, Connection),
        ServerMessageError "error",
        ServerMessageWarning "warning" (Event, Fault),
    }
    SessionExpired "session-expired" (Problem, Request) lesson "sessions" {
        SessionExpiredInvalid "invalid",
        SessionExpiredUndone "undone" (Event, Request),
    }
    Setup "setup" (Detail, Fault) lesson "running" {
        SetupClientPort "clientPort",
        SetupCommands "commands",
        SetupEpoch "epoch",
        SetupJmx "jmx",
        SetupLock "lock" (Event, Fault),
        SetupLogger "logger",
        SetupPurge "purge",
        SetupSkipAcl "skipAcl",
    }
    SlowAck "slow-ack" (Problem, Link) lesson "disks" {}
    SlowFsync "slow-fsync" (Problem, Delay) lesson "disks" {
        SlowFsyncPaused "paused" (Event, Delay),
        SlowFsyncStalled "stalled",
    }
    SlowSnapshot "slow-snapshot" (Problem, Delay) lesson "disks" {}
    Standalone "standalone" (Event, Fault) lesson "running" {
        StandaloneMember "member" (Problem, Fault),
        StandaloneSingle "single",
    }
    StartupFailed "startup-failed" (Problem, Exit) lesson "running" {
        StartupFailedAdmin "admin",
        StartupFailedArguments "arguments",
        StartupFailedConfig "config",
        StartupFailedDatabase "database",
        StartupFailedDirectory "directory",
        StartupFailedException "exception",
        StartupFailedPid "pid",
        StartupFailedQuoted "quoted",
        StartupFailedRunning "running",
        StartupFailedScript "script",
        StartupFailedSnapshot "snapshot",
    }
    Status "status" (Event, Request) lesson "running" {
        StatusError "error" (Problem, Request),
        StatusFollowers "followers",
        StatusIdle "idle" (Problem, Request),
        StatusMode "mode",
        StatusZxid "zxid",
    }
    Sync "sync" (Event, Fault) lesson "catching-up" {
        SyncCompared "compared",
        SyncDiff "diff",
        SyncDiffDisk "diffDisk",
        SyncDiffMemory "diffMemory",
        SyncSame "same" (Detail, Fault),
        SyncSnap "snap",
        SyncSnapBehind "snapBehind",
        SyncSnapDiverged "snapDiverged",
        SyncSnapEmpty "snapEmpty",
        SyncTrunc "trunc",
        SyncTruncAhead "truncAhead",
        SyncTruncFailed "truncFailed" (Problem, Leadership),
    }
    SyncTimedOut "sync-timed-out" (Problem, Leadership) lesson "catching-up" {
        SyncTimedOutLeader "leader",
        SyncTimedOutSilent "silent",
        SyncTimedOutSlow "slow",
    }
    SystemError "system-error" (Problem, Fault) lesson "running" {
        SystemErrorConfig "config",
        SystemErrorEpoch "epoch",
        SystemErrorFiles "files",
        SystemErrorIo "io",
        SystemErrorMissing "missing",
        SystemErrorOpen "open",
        SystemErrorPermission "permission",
        SystemErrorPurge "purge" (Problem, Auxiliary),
        SystemErrorQuoted "quoted",
        SystemErrorReadOnly "readOnly",
        SystemErrorRename "rename",
        SystemErrorTable "table",
        SystemErrorThread "thread",
    }
    ThreadDied "thread-died" (Problem, Exit) lesson "reading-logs" {}
    Tls "tls" (Problem, Connection) lesson "reading-logs" {
        TlsAddress "address",
        TlsAnonymous "anonymous",
        TlsCipher "cipher",
        TlsExpired "expired",
        TlsHandshake "handshake",
        TlsName "name",
        TlsNames "names",
        TlsPlain "plain",
        TlsQuoted "quoted",
        TlsRejected "rejected",
        TlsStore "store" (Problem, Fault),
        TlsTrust "trust",
    }
    Trace "trace" (Event, Fault) lesson "reading-logs" {
        TraceChannel "channel",
        TraceClient "client",
        TraceConnect "connect",
        TraceElection "election",
        TraceLeader "leader",
        TraceLearner "learner",
        TraceLoad "load",
        TraceSession "session",
        TraceWrite "write",
    }
    TwoLeaders "two-leaders" (Problem, Violation) lesson "reconfig" {
        TwoLeadersEpoch "epoch",
        TwoLeadersQuorums "quorums",
    }
    UnreadableData "unreadable-data" (Problem, Fault) lesson "disks" {
        UnreadableDataChecksum "checksum",
        UnreadableDataEpoch "epoch",
        UnreadableDataHeader "header",
        UnreadableDataLength "length",
        UnreadableDataMagic "magic",
        UnreadableDataOrder "order",
        UnreadableDataPartial "partial",
        UnreadableDataReplay "replay",
        UnreadableDataSnapshot "snapshot",
        UnreadableDataSnapshots "snapshots",
        UnreadableDataType "type",
    }
    Unrecognized "unrecognized" (Event, Fault) lesson "reading-logs" {
        UnrecognizedWarning "warning" (Detail, Fault),
    }
    UnresolvedName "unresolved-name" (Problem, Connection) lesson "running" {
        UnresolvedNameHost "host",
        UnresolvedNameLeader "leader",
        UnresolvedNameQuoted "quoted",
    }
    WrongMyid "wrong-myid" (Problem, Fault) lesson "running" {
        WrongMyidAddress "address",
        WrongMyidInvalid "invalid",
        WrongMyidMissing "missing",
        WrongMyidRepeated "repeated",
        WrongMyidUnknown "unknown",
        WrongMyidUnlisted "unlisted",
        WrongMyidWildcard "wildcard",
    }
    ZxidRollover "zxid-rollover" (Problem, Fault) lesson "epochs" {}
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    fn read(path: &str) -> String {
        std::fs::read_to_string(format!("{}/../{path}", env!("CARGO_MANIFEST_DIR"))).expect(path)
    }

    #[test]
    fn the_catalog_has_the_topics_of_the_table_and_no_others() {
        let text = read("messages/en/findings.json");
        let catalog: BTreeMap<String, String> = serde_json::from_str(&text).expect("JSON");

        for part in [".title", ".text"] {
            let has = |name: &str| catalog.contains_key(&format!("finding.{name}{part}"));
            for it in TOPICS {
                let is_heading =
                    TOPICS.iter().any(|case| case.kind == it.kind && case.topic > it.topic)
                        && it.name == it.kind.name();
                assert!(is_heading || has(it.name) || has(it.kind.name()), "{}{part}", it.name);
            }
            for name in catalog.keys().filter_map(|key| key["finding.".len()..].strip_suffix(part))
            {
                assert!(Topic::named(name).is_some(), "{name}");
            }
        }
    }

    #[test]
    fn the_manual_lists_every_kind() {
        let manual = read("docs/reference/log-reader.md");
        for kind in KINDS {
            assert!(manual.contains(&format!("`{}`", kind.name)), "{}", kind.name);
        }
    }
}
