//! The log reader understands the line of every reason that the core can give.
//!
//! `explain/tests/explain/own_messages.rs` finds the call sites. It cannot see the words that these
//! sites take from their arguments.

use zablab_core::request::clients::{Refusal, RefusalCause};
use zablab_core::storage::Recovered;
use zablab_core::trace::{LearnerRejection, Phase, SyncMode};
use zablab_core::tree::Database;
use zablab_core::types::{ConnId, Epoch, SessionId, Zxid};
use zablab_explain::{Arg, Report};

use super::read_back::{explain, topics};
use super::*;

const ZOO_CFG: &str = "dataDir=/d\nclientPort=1\ninitLimit=10\nsyncLimit=5\n\
    server.1=a:2:3\nserver.2=b:2:3\nserver.3=c:2:3\n";
const PEER: ServerId = ServerId(2);

/// Returns an array of the rows, and fails to compile unless each variant of the enum has one.
macro_rules! every_variant {
    ($enum:ident: $($variant:ident $(($value:expr))? $({ $($fields:tt)* })? => $row:expr,)*) => {{
        let _is_exhaustive = |it: $enum| match it {
            $($enum::$variant { .. } => {})*
        };
        [$(($enum::$variant $(($value))? $({ $($fields)* })?, $row),)*]
    }};
}

fn config() -> ServerConfig {
    ServerConfig::parse(ZOO_CFG, Some("1")).expect("a valid configuration")
}

/// Explains the log of a server that serves in `role`, and then has these events.
fn read(role: Role, events: &[Event]) -> Report {
    let config = config();
    let recovered = Recovered::from_snapshot(Database::default());
    let endpoint = Endpoint::new(config.membership.clone(), config.core.clone(), recovered, 0);
    let leader = if role == Role::Leading { ServerId(1) } else { PEER };
    let start = [
        Event::RoleChanged { role, leader: Some(leader) },
        Event::PhaseEntered { phase: Phase::Broadcast },
    ];

    explain(|| {
        let mut logger = EventLogger::new(Arc::new(config));
        for event in start.iter().chain(events) {
            logger.record(MonoTime(0), event, &endpoint, None);
        }
    })
}

/// Returns a description of the mismatch, unless the event adds exactly the `expected` topics.
fn misread(role: Role, event: &Event, expected: &str) -> Option<String> {
    let usual = topics(&read(role, &[]));
    let mut found = topics(&read(role, std::slice::from_ref(event)));
    found.retain(|topic| !usual.contains(topic));
    let found = found.join(" ");
    if found == expected { None } else { Some(format!("{event:?}: {found}, not {expected}")) }
}

#[test]
fn the_reader_knows_why_a_server_leaves_its_role() {
    const LEADER: &[Role] = &[Role::Leading];
    const LEARNERS: &[Role] = &[Role::Following, Role::Observing];
    const ALL: &[Role] = &[Role::Leading, Role::Following, Role::Observing];
    let rows = every_variant! { RoleExitReason:
        LeaderUnreachable => (LEARNERS, "quorum-port"),
        LeaderLost => (LEARNERS, "leader-lost.closed"),
        LeaderSilent => (LEARNERS, "leader-lost.silent"),
        OldEpoch => (LEARNERS, "epoch-conflict.older"),
        ProtocolError => (LEARNERS, "leader-lost"),
        NoQuorumInTime => (LEADER, "not-established.sync"),
        QuorumLost => (LEADER, "quorum-lost"),
        CounterUsedUp => (LEADER, "zxid-rollover"),
        CannotCut => (LEARNERS, "sync.truncFailed"),
        Synced => (LEARNERS, "harmless.restored"),
        Reconfigured => (ALL, "reconfig.election"),
        TreeInDoubt => (LEARNERS, "sync.compared"),
        Diverged => (LEARNERS, "inconsistent.diverged"),
    };

    let mut wrong = Vec::new();
    for (why, (roles, expected)) in rows {
        for &role in roles {
            wrong.extend(misread(role, &Event::RoleLeft { role, why }, expected));
        }
    }
    assert_eq!(wrong, [""; 0]);
}

#[test]
fn the_reader_knows_why_a_leader_disconnects_a_learner() {
    let rows = every_variant! { LearnerRejection:
        MoreRecent => "epoch-conflict.ahead",
        Unknown => "wrong-myid.unknown",
        NewerConfig => "learner-lost.quoted",
        ProtocolError => "learner-lost.quoted",
        Silent => "learner-timed-out",
        Unacknowledged => "learner-timed-out",
        Unsynchronized => "sync-timed-out.leader",
        BehindLog => "learner-lost.quoted",
    };
    let wrong = rows.into_iter().filter_map(|(why, expected)| {
        misread(Role::Leading, &Event::LearnerRefused { learner: PEER, why }, expected)
    });
    assert_eq!(Vec::from_iter(wrong), [""; 0]);
}

#[test]
fn the_reader_knows_why_a_client_is_refused() {
    let rows = every_variant! { RefusalCause:
        TooManyConnections => "connection-limit.quoted",
        LaterZxid { client: Zxid(9), server: Zxid(7) } => "client-ahead",
        FrameLength { length: 2_000_000, max: 9 } => "request-too-large.length",
        Malformed => "server-message.client",
        UnknownOperation(99) => "request-failed.type",
        SessionExpired => "session-expired.invalid",
        // A client that reconnects causes this.
        SessionMoved => "",
        UnreadEvents => "server-message.client",
        Unavailable("not serving".into()) => "not-serving",
    };
    for (cause, expected) in rows {
        let refusal = Refusal { conn: ConnId(1), session: Some(SessionId(5)), cause };
        let remote = SocketAddr::from(([192, 0, 2, 1], 40_000));
        let report = explain(|| log_refusal(&refusal, Some(remote), &config().core));
        assert_eq!(topics(&report).join(" "), expected, "{refusal:?}");
    }
}

#[test]
fn the_reader_knows_the_other_warnings_about_a_role() {
    let role = Role::Following;
    let ids = |count| (1..=count).map(ServerId).collect();
    let rows = [
        (
            Event::DiskTimedOut { role, phase: Phase::Broadcast, waited_ms: 9000, limit_ms: 1 },
            "leader-lost slow-fsync.stalled",
        ),
        (
            Event::DiskFellBehind { role, waited_ms: 9000, is_overfull: false },
            "leader-lost slow-fsync.stalled",
        ),
        (Event::PauseDetected { role, paused_ms: 9000, limit_ms: 1 }, "leader-lost pause"),
        (
            Event::MemberListDiffers { peer: PEER, peer_voters: ids(4), own_voters: ids(3) },
            "member-lists.differ",
        ),
        (Event::ConfigActivated { version: Zxid(7) }, "reconfig.active"),
        (Event::SnapshotInstalled { zxid: Zxid(7) }, "sync.snap"),
    ];
    let wrong = rows.iter().filter_map(|(event, expected)| misread(role, event, expected));
    assert_eq!(Vec::from_iter(wrong), [""; 0]);
}

#[test]
fn the_reader_names_the_voters_for_which_an_empty_server_waits() {
    let voters = vec![ServerId(4), ServerId(15)];
    let looking = Event::RoleChanged { role: Role::Looking, leader: None };
    let report = read(Role::Following, &[looking, Event::VotersAwaited { voters }]);
    let finding = report.summary.findings.iter().find(|it| it.kind == "empty-voter");
    let names = Arg::List(vec!["S4".into(), "S15".into()]);
    assert_eq!(finding.map(|it| &it.args["servers"]), Some(&names));
}

#[test]
fn the_reader_knows_the_epoch_of_a_leader_and_how_it_synchronizes() {
    let rows = every_variant! { SyncMode:
        Diff => "sync.diff",
        Trunc => "sync.trunc",
        Snap => "sync.snap",
    };
    for (mode, expected) in rows {
        let sync =
            Event::SyncChosen { learner: PEER, peer_last: Zxid(3), mode, to: Zxid(7), entries: 4 };
        let report = read(Role::Leading, &[sync, Event::Established { epoch: Epoch(6) }]);
        assert!(topics(&report).contains(&expected), "{:?}", topics(&report));
        let epochs = report.summary.epochs.iter().map(|it| (it.epoch, it.leader));
        assert_eq!(Vec::from_iter(epochs), [(6, 1)]);
    }
}
