//! Deprecated names of renamed public items, kept so that released programs still compile.
#![allow(deprecated, clippy::needless_arbitrary_self_type, clippy::wrong_self_convention)]

pub(crate) mod bug_switches;
mod failed_listener;
mod removed;
mod stored_messages;
mod unknown_command;

use crate::client::{CallError, CallId, Chroot, Session};
use crate::config::{
    Compression, Config, ConfigError, ElectionAlg, Ensemble, HostPort, Login, Membership, Password,
    PeerRole, ServerEntry, Store, TlsContext,
};
use crate::election::auth_fast::AuthFastElection;
use crate::election::connections::ElectionConnections;
use crate::election::fast::FastElection;
use crate::election::polling::{Candidate, PollingElection};
use crate::election::udp_messenger::UdpMessenger;
use crate::election::{Election, ElectionEffect, PeerVote};
use crate::endpoint::Endpoint;
use crate::injected_bugs::InjectedBugs;
use crate::peer::Peer;
use crate::prng::Prng;
use crate::process::{Effect, Output};
use crate::quorum::Quorums;
use crate::recipes::{Action, Recipes};
use crate::request::Request;
use crate::request::acl::AclChecker;
use crate::request::clients::{ClientContext, Clients};
use crate::request::pipeline::Pipeline;
use crate::request::sasl::{Exchange, SaslError, Service, Step};
use crate::request::sessions::SessionTracker;
use crate::server::durability::Durability;
use crate::server::handover::{TouchedSessions, UnsentTouches};
use crate::server::history::History;
use crate::server::members::Members;
use crate::server::peer_configs::PeerConfigs;
use crate::server::{Context, Server};
use crate::sorted::SortedMap;
use crate::storage::files::StorageWriter;
use crate::storage::history::{HistoricalState, TxnCallback, ValidHistory};
use crate::storage::names::StorageDir;
use crate::storage::purge::SnapshotVerifier;
use crate::storage::snapshot::SnapshotError;
use crate::storage::{FileId, ReadFile, RecoverError, Recovered};
use crate::trace::RoleExitReason;
use crate::tree::acl_cache::{AclCache, AclKey};
use crate::tree::quota::QuotaViolation;
use crate::tree::watch::WatchTable;
use crate::tree::{DataTree, Database, Znode};
use crate::txn::{Acl, LogRecord};
use crate::types::{
    ConnId, ElectionEpoch, Epoch, MonoTime, Now, Path, ServerId, SessionId, WriteSeq, Xid, Zxid,
};
use crate::view::{ConnectionStats, PendingQuorum, TimerKind};
use crate::wire::client::{ErrorCode, Response, SetWatches};
use crate::wire::datagram::AuthFastMessage;
use crate::wire::election::{InitialMessage, Vote};
use crate::wire::jute::Writer;
use crate::wire::quorum::RevalidateRequest;
use crate::zab::leader::Leader;
use crate::zab::learner::Learner;
use alloc::string::String;
use alloc::vec::Vec;
use bytes::Bytes;

/// Defines the module `$name` with the old names of items of the module `$home`, which re-exports
/// it. Each line is `KIND old = new;`. Enums, tuple structs, generic types, functions and constants
/// are re-exported, and Rust does not warn about the use of a deprecated re-export.
#[doc(hidden)]
#[macro_export]
macro_rules! aliases {
    ($name:ident for $($home:ident)::+: $($kind:tt $old:ident = $new:ident;)*) => {
        #[allow(deprecated)]
        pub(crate) mod $name {
            use $($home)::+ as home;
            $($crate::aliases!($kind $name $old $new);)*
        }
    };
    (use $name:ident $old:ident $new:ident) => {
        #[deprecated = concat!("renamed to `", stringify!($new), "`")]
        #[doc(hidden)]
        pub use home::$new as $old;
    };
    (type $name:ident $old:ident $new:ident) => {
        #[deprecated = concat!("renamed to `", stringify!($new), "`")]
        #[doc(hidden)]
        pub type $old = home::$new;
    };
    (mod $name:ident $old:ident $new:ident) => {
        #[deprecated = concat!("renamed to `", stringify!($new), "`")]
        #[doc(hidden)]
        pub mod $old {
            pub use super::home::$new::*;
        }
    };
}

/// Defines methods that forward to their new names. Each line is `new = fn old(..) -> ..;`, with
/// generic parameters in square brackets.
#[doc(hidden)]
#[macro_export]
macro_rules! methods {
    ($(
        $new:ident = $([$qualifier:tt])? fn $old:ident $([$($generics:tt)*])?
        ($($arg:ident: $ty:ty),*) $(-> $result:ty)?;
    )*) => {$(
        #[deprecated = concat!("renamed to `", stringify!($new), "`")]
        #[doc(hidden)]
        pub $($qualifier)? fn $old $(<$($generics)*>)? ($($arg: $ty),*) $(-> $result)? {
            Self::$new($($arg),*)
        }
    )*};
}

/// Applies `aliases!` to each module in a table.
macro_rules! renamed_items {
    ($($name:ident for $($home:ident)::+ { $($rows:tt)* })*) => {
        $(aliases! { $name for $($home)::+: $($rows)* })*
    };
}

/// Applies `methods!` to each type in a table.
macro_rules! renamed_methods {
    ($($type:ty { $($rows:tt)* })*) => { $(impl $type { methods! { $($rows)* } })* };
}

renamed_items! {
    config for crate::config {
        use BadEntry = EntryError;
        use CrossEpoch = CrossEpochSync;
        type Dynamic = DynamicConfig;
        use Packing = Compression;
        type Proofs = AuthConfig;
        type Purging = PurgeConfig;
        type Reaping = ReaperConfig;
        type Refusal = ConfigLoadError;
        type Rules = FeatureFlags;
        type SessionRules = SessionConfig;
        use Side = TlsSide;
        type Sockets = SocketConfig;
    }
    config_dynamic for crate::config::dynamic {
        use path_in = dynamic_file_path;
        use point_to = rewrite_static_config;
    }
    election for crate::election {
        type Ballot = PeerVote;
        mod courier = udp_messenger;
        mod mesh = connections;
        mod pushing = auth_fast;
    }
    election_auth_fast for crate::election::auth_fast { type PushingElection = AuthFastElection; }
    election_connections for crate::election::connections { type Mesh = ElectionConnections; }
    election_udp_messenger for crate::election::udp_messenger { type Courier = UdpMessenger; }
    limits for crate::limits {
        use ANSWER_BYTES_MAX = REPLY_BYTES_MAX;
        use AUTH_LISTS_BYTES_MAX = AUTH_ACL_BYTES_MAX;
        use CLIENT_SILENCE_MAX_MS = SESSIONLESS_TIMEOUT_MS;
        use CLIENT_TURN_MAX = CLIENT_WORK_BUDGET;
        use CLOSING_LIST_MAX = CLOSE_SESSION_PATHS_BYTES_MAX;
        use HISTORY_PART = HISTORY_CHUNK_BYTES;
        use HISTORY_PARTS_MAX = HISTORY_CHUNKS_MAX;
        use INTRODUCTION_MAX = HANDSHAKE_MESSAGE_MAX;
        use REAP_LOOKS = REAP_BATCH_SIZE;
        use SHARED_MIN = ZERO_COPY_BYTES_MIN;
    }
    paxos for crate::paxos {
        use Ask = PaxosCommand;
        type Durable = DurableState;
        use Reading = ReadStatus;
    }
    injected_bugs for crate::injected_bugs { type Policy = InjectedBugs; }
    process for crate::process { use Out = Output; }
    quorum for crate::quorum { type Seat = VoterWeight; }
    quorum_auth for crate::quorum_auth { use BEGINS_WITHIN_MS = AUTH_START_TIMEOUT_MS; }
    recipes for crate::recipes {
        type Key = RecipeKey;
        use Patience = WaitPolicy;
        type Wish = RecipeCommand;
    }
    request for crate::request {
        mod access = acl;
        mod distinguished = distinguished_name;
    }
    request_acl for crate::request::acl {
        use Access = AclChecker;
        use first_identities = initial_identities;
        use identities = authenticate;
    }
    request_clients for crate::request::clients {
        use Scene = ClientContext;
        use Upstream = UpstreamAction;
    }
    request_read for crate::request::read {
        type Read = ReadOutcome;
        use expected_len = estimate_reply_size;
        use work_of = read_cost;
    }
    request_reconfig for crate::request::reconfig {
        use EnsembleNow = EnsembleState;
        use data_of = config_znode_data;
    }
    request_sasl for crate::request::sasl { use nonce_of = derive_nonce; }
    request_syncs for crate::request::syncs { type WaitingSyncs = PendingSyncs; }
    server for crate::server {
        use Turn = Context;
        mod strangers = peer_configs;
    }
    server_handover for crate::server::handover {
        use Signs = TouchedSessions;
        type Untold = UnsentTouches;
    }
    server_members for crate::server::members { use brought_by = reconfig_of; }
    server_peer_configs for crate::server::peer_configs { type Strangers = PeerConfigs; }
    server_store for crate::server::store { type Done = AppliedTxn; }
    storage for crate::storage {
        type ConfigInForce = ActiveConfig;
        type Files = StorageWriter;
        use Folder = StorageDir;
        type LogPart = LogChunk;
        type LogPlace = LogPosition;
        type LogWanted = LogRequest;
        type Purge = PurgePlan;
        use log_after = read_log_chunk;
        use part_of = slice_at;
        mod past = history;
    }
    storage_epoch for crate::storage::epoch {
        use encode_led = encode_with_configs;
        use led_by = decode_leader_configs;
    }
    storage_files for crate::storage::files { type Files = StorageWriter; }
    storage_history for crate::storage::history {
        use Counts = ValidHistory;
        use Each = TxnCallback;
        type Past = HistoricalState;
    }
    storage_names for crate::storage::names { use Folder = StorageDir; }
    storage_purge for crate::storage::purge {
        type Purge = PurgePlan;
        type SealCheck = SnapshotVerifier;
    }
    storage_snapshot for crate::storage::snapshot { type BodyDecoder = SnapStreamDecoder; }
    storage_txnlog for crate::storage::txnlog {
        type Corrupt = LogCorruption;
        use Next = ScanResult;
        use Scan = LogScanner;
    }
    trace for crate::trace {
        use Leave = RoleExitReason;
        use Reason = VoteReason;
        use Refusal = LearnerRejection;
        use Verdict = VoteOutcome;
    }
    tree for crate::tree {
        use Counted = QuotaResource;
        type Figures = QuotaStats;
        type Fired = TriggeredWatch;
        type OverQuota = QuotaViolation;
        mod acl = acl_cache;
    }
    tree_path for crate::tree::path { use shown = to_external; }
    tree_quota for crate::tree::quota {
        use Counted = QuotaResource;
        type Figures = QuotaStats;
        type OverQuota = QuotaViolation;
    }
    tree_watch for crate::tree::watch { type Fired = TriggeredWatch; }
    types for crate::types {
        use Mono = MonoTime;
        use Ticket = WriteSeq;
    }
    view for crate::view {
        use Alarm = TimerKind;
        use Awaited = PendingQuorum;
        type AwaitedView = PendingQuorumView;
        type ClientTimes = ConnectionStats;
    }
    wire for crate::wire { use four_letter_word = is_four_letter_word; }
    wire_datagram for crate::wire::datagram {
        use Poll = PollMessage;
        use Push = AuthFastMessage;
    }
}

renamed_methods! {
    AclCache {
        client_acl = fn shown(self: &Self, key: AclKey) -> Option<Vec<Acl>>;
    }
    AclChecker<'_> {
        visible_acl = fn shown(
            self: &Self, tree: &DataTree, znode: &Znode) -> Result<Vec<Acl>, ErrorCode>;
        check_acl = fn check_list(self: &Self, list: &[Acl], perms: i32) -> Result<(), ErrorCode>;
    }
    AuthFastElection {
        agreeing_voters = fn agreeing(self: &Self) -> Vec<ServerId>;
    }
    Clients {
        on_connected = fn on_up(
            self: &mut Self, conn: ConnId, remote: String, subject: Option<String>, out: &mut
            Output<Effect>);
        on_disconnected = fn on_down(self: &mut Self, conn: ConnId, out: &mut Output<Effect>);
        connection_stats = fn times(self: &Self) -> Vec<(ConnId, ConnectionStats)>;
        reset_connection_stats = fn reset_times(self: &mut Self);
        is_throttled = fn is_held_up(self: &Self, conn: ConnId) -> bool;
        has_global_session = fn needs_a_leader(self: &Self, conn: ConnId) -> bool;
    }
    Compression {
        from_file_name = fn of(name: &str) -> Option<Compression>;
    }
    Config {
        touch_delay_ms = fn sign_lag_ms(self: &Self) -> u64;
    }
    ConnectionStats {
        record_reply = fn count(self: &mut Self, xid: Xid, op: i32, now: MonoTime, took_us: u64);
    }
    Context<'_> {
        may_have_lost_data = fn is_amnesiac(self: &Self) -> bool;
        effective_role = fn acts_as(self: &Self) -> PeerRole;
        on_epoch_established = fn succeed(self: &mut Self, epoch: Epoch, by: Option<Ensemble>);
        set_last_seen_config = fn see_config(self: &mut Self, seen: Ensemble);
        record_proposed_config = fn see_config_of(self: &mut Self, record: &LogRecord);
        update_config_znode = fn show_config(self: &mut Self);
        next_conn_id = fn take_conn(self: &mut Self) -> ConnId;
        check_invariant = fn must(self: &mut Self, holds: bool, describe: impl FnOnce() -> String);
        install_snapshot = fn install(self: &mut Self, state: Database);
        client_context = fn scene(self: &mut Self) -> (&mut Clients, ClientContext<'_>);
    }
    DataTree {
        check_quota = fn over_quota(
            self: &Self, path: &str, count: i64, bytes: i64) -> Vec<QuotaViolation>;
    }
    Database {
        initial = fn genesis() -> Database;
    }
    Durability {
        set_last_logged = fn claim(self: &mut Self, zxid: Zxid);
        reset_log_end = fn find(self: &mut Self, zxid: Zxid);
        last_issued = fn issued(self: &Self) -> WriteSeq;
    }
    Election {
        agreeing_voters = fn agreeing(self: &Self) -> Vec<ServerId>;
    }
    ElectionAlg {
        from_number = fn of_number(number: u32) -> Option<ElectionAlg>;
    }
    ElectionConnections {
        config_versions = fn knows(self: &Self) -> (u64, Option<u64>);
        on_initial_message = fn on_greeting(
            self: &mut Self, conn: ConnId, initial_message: &InitialMessage, allow_unknown: bool,
            next_conn: &mut u64, out: &mut Output<Effect>) -> Option<ServerId>;
        add_unknown_peer = fn know(self: &mut Self, sid: ServerId, address: &HostPort);
        on_disconnected = fn on_down(self: &mut Self, conn: ConnId) -> Option<ServerId>;
        on_connected = fn on_dialed(self: &mut Self, conn: ConnId, out: &mut Output<Effect>);
    }
    Endpoint {
        with_injected_bugs = fn with_policy(membership: Membership, config: Config, recovered:
            Recovered, seed: u64, bugs: InjectedBugs) -> Endpoint;
        injected_bugs = fn policy(self: &Self) -> &InjectedBugs;
        advances_on_timer = fn goes_on_by_timer(self: &Self) -> bool;
        connection_stats = fn client_times(self: &Self) -> Vec<(ConnId, ConnectionStats)>;
        reset_connection_stats = fn reset_client_times(self: &mut Self);
    }
    Ensemble {
        server_entry = fn line_of['a](
            self: &'a Self, next: Option<&'a Ensemble>, sid: ServerId) -> Option<&'a ServerEntry>;
        first_multi_address_server = fn with_several_addresses(self: &Self) -> Option<ServerId>;
    }
    Exchange {
        evaluate = fn take(
            self: &mut Self, users: &SortedMap<String, Password>, token: &[u8], nonce: impl FnOnce()
            -> String) -> Result<Step, SaslError>;
        evaluate_for = fn take_for(
            self: &mut Self, service: &Service, users: &SortedMap<String, Password>, token: &[u8],
            nonce: impl FnOnce() -> String) -> Result<Step, SaslError>;
    }
    FastElection {
        set_peer_quorums = fn hear_of(self: &mut Self, peer_quorums: SortedMap<ServerId, Quorums>);
        set_previous_quorums = fn come_from(self: &mut Self, previous_quorums: Vec<Quorums>);
        is_candidate_known = fn knows_its_candidate(self: &Self) -> bool;
        agreeing_voters = fn agreeing(self: &Self) -> Vec<ServerId>;
    }
    HistoricalState {
        from_snapshot = fn of_snapshot(
            zxid: Zxid, file: &FileId, read: &mut ReadFile<'_>) -> Result<HistoricalState,
            SnapshotError>;
        replay_through = fn go_on(
            self: &mut Self, files: &[FileId], through: Zxid, read: &mut ReadFile<'_>, on_txn: &mut
            TxnCallback<'_>) -> Result<(), RecoverError>;
    }
    History {
        set_catch_up_capacity = fn set_wide(self: &mut Self, enabled: bool);
        pop_pending = fn take_through(
            self: &mut Self, limit: Zxid, contiguous: bool) -> Option<&LogRecord>;
        clear_pending = fn forget_pending(self: &mut Self);
        truncate_after = fn forget_after(self: &mut Self, zxid: Zxid);
    }
    Leader {
        pending_quorum = fn awaited(
            self: &Self, me: ServerId, store: &crate::server::store::Store) ->
            Option<(PendingQuorum, Vec<ServerId>)>;
        max_packet_len = fn packet_max(self: &Self, conn: ConnId) -> usize;
        on_connected = fn on_up(self: &mut Self, ctx: &Context, conn: ConnId);
        on_disconnected = fn on_lost(self: &mut Self, ctx: &mut Context, conn: ConnId);
    }
    Learner {
        is_leader_connection = fn is_on(self: &Self, conn: ConnId) -> bool;
        on_connected = fn on_up(self: &mut Self, ctx: &mut Context);
        on_disconnected = fn on_down(self: &mut Self, ctx: &Context) -> Result<(), RoleExitReason>;
        on_leader_activity = fn on_heard(self: &mut Self, now: MonoTime);
        is_leader_silent = fn is_out_of_touch(self: &Self, ctx: &Context) -> bool;
        timer_kind = fn alarm(self: &Self, config: &Config) -> TimerKind;
        on_touch = fn on_sign(
            self: &mut Self, ctx: &mut Context, session: SessionId, timeout_ms: i32);
        is_reconnecting = fn is_redialing(self: &Self) -> bool;
    }
    Members {
        peer_configs = fn strangers(self: &Self) -> &PeerConfigs;
        epoch_configs = fn led_by(self: &Self) -> &[Ensemble];
        accepts_unknown_peers = fn hears_strangers(self: &Self) -> bool;
        record_peer_config = fn hear_config(
            self: &mut Self, from: ServerId, reported: Option<Ensemble>) -> bool;
        forget_peer_config = fn forget_stranger(self: &mut Self, sid: ServerId);
    }
    Peer {
        on_election_connected = fn on_election_dialed(
            self: &mut Self, ctx: &mut Context, conn: ConnId);
        on_initial_message = fn on_greeting(
            self: &mut Self, ctx: &mut Context, conn: ConnId, greeting: &InitialMessage);
        on_election_disconnected = fn on_election_down(
            self: &mut Self, ctx: &mut Context, conn: ConnId);
        detect_pause = fn wake(self: &mut Self, ctx: &mut Context);
        is_throttled = fn is_held_up(self: &Self, ctx: &Context, conn: ConnId) -> bool;
        on_quorum_connected = fn on_quorum_up(self: &mut Self, ctx: &mut Context, conn: ConnId);
        on_quorum_disconnected = fn on_quorum_down(
            self: &mut Self, ctx: &mut Context, conn: ConnId);
        on_quorum_activity = fn on_quorum_heard(self: &mut Self, ctx: &mut Context, conn: ConnId);
        max_packet_len = fn packet_max(self: &Self, conn: ConnId) -> usize;
        advances_on_timer = fn goes_on_by_timer(self: &Self) -> bool;
    }
    PeerConfigs {
        record = fn hear(
            self: &mut Self, policy: &InjectedBugs, from: ServerId, own: &Ensemble, heard:
            Option<Ensemble>) -> bool;
        contains = fn knows(self: &Self, sid: ServerId) -> bool;
        advertised_entry = fn own_word_of(self: &Self, sid: ServerId) -> Option<&ServerEntry>;
        entry_of = fn line_of(self: &Self, sid: ServerId) -> Option<&ServerEntry>;
        server_ids = fn named(self: &Self) -> impl Iterator<Item = ServerId> + '_;
    }
    Pipeline {
        with_injected_bugs = fn with_policy(self: Self, bugs: &InjectedBugs) -> Pipeline;
        is_zxid_exhausted = fn is_used_up(self: &Self) -> bool;
        next_reap_request = fn take_reaped(
            self: &mut Self, now: Now, applied: &Database) -> Option<Request>;
        prepare_noop = fn nothing(self: &mut Self, now: Now) -> LogRecord;
    }
    PollingElection {
        responses = fn heard(self: &Self) -> impl Iterator<Item = (ServerId, Vote)>;
        on_response = fn on_answer(
            self: &mut Self, now: MonoTime, from: ServerId, xid: i32, candidate: Candidate, out:
            &mut Output<Effect>) -> Vec<ElectionEffect>;
    }
    Quorums {
        with_next = fn and(self: Self, next: Quorums) -> Quorums;
        with_former = fn beside(self: Self, former: Quorums) -> Quorums;
        is_current_or_next_voter = fn is_voter_from_now_on(self: &Self, sid: ServerId) -> bool;
        is_active_quorum = fn is_quorum_in_force(
            self: &Self, policy: &InjectedBugs, servers: impl Iterator<Item = ServerId> + Clone) ->
            bool;
        quorum_size = fn need(self: &Self, policy: &InjectedBugs, counted: &[ServerId]) -> usize;
    }
    Recipes {
        on_reply = fn replied(
            self: &mut Self, now: MonoTime, call: CallId, result: &Result<Response, CallError>) ->
            Vec<Action>;
        execute = fn ask(
            self: &mut Self, now: MonoTime, command: &crate::recipes::RecipeCommand) -> Vec<Action>;
        on_watches_fired = fn fired(self: &mut Self, calls: &[CallId]) -> Vec<Action>;
        on_session_ended = fn over(self: &mut Self) -> Vec<Action>;
    }
    Recovered {
        from_snapshot = fn of_snapshot(database: Database) -> Recovered;
    }
    Request {
        expire_session = fn expiry(session: SessionId) -> Request;
        delete_container = fn reaping(path: Path) -> Request;
    }
    Server {
        context = fn turn['a](
            self: &'a mut Self, now: Now, out: &'a mut Output<Effect>) -> Context<'a>;
    }
    Session {
        with_chroot = fn below(self: Self, chroot: Chroot) -> Session;
    }
    SessionId {
        is_created_by = fn is_made_by(self: Self, server: ServerId) -> bool;
    }
    SessionTracker {
        revalidate = fn take_up(
            self: &mut Self, request: &RevalidateRequest, owner: ServerId, now: MonoTime) -> bool;
    }
    SnapshotVerifier {
        is_valid = fn is_sealed(self: &Self) -> bool;
    }
    StorageDir {
        for_file_name = fn of(name: &str) -> StorageDir;
    }
    StorageWriter {
        retain_files = fn keep_those_of(self: &mut Self, files: &[FileId]);
        can_truncate_to = fn reaches_back_to(self: &Self, after: Zxid) -> bool;
    }
    Store {
        new = fn at(location: String) -> Store;
    }
    TlsContext {
        require_trust_store = fn trusted(self: &Self) -> Result<&Store, ConfigError>;
    }
    UdpMessenger {
        on_datagram = fn on_push(
            self: &mut Self, now: MonoTime, from: ServerId, push: AuthFastMessage, mine: PeerVote,
            prng: &mut Prng, out: &mut Output<Effect>) -> Option<PeerVote>;
    }
    UnsentTouches {
        into_unexpired = fn still_at(
            self: Self, now: MonoTime, tick_time_ms: u32) -> TouchedSessions;
    }
    ValidHistory {
        from_files = fn of(files: &[FileId]) -> ValidHistory;
    }
    WatchTable {
        data_watchers = fn on_data(self: &Self) -> impl Iterator<Item = (&Path, Vec<ConnId>)>;
        set_watches_unchecked = fn set_all(self: &mut Self, request: &SetWatches, conn: ConnId);
    }
    Writer {
        capacity_for = fn room_for(value: Option<&Bytes>) -> usize;
    }
    crate::request::sasl::Response {
        from_challenge = fn to(
            challenge: &[u8], service: &Service, login: &Login, cnonce: &str) ->
            Result<crate::request::sasl::Response, SaslError>;
    }
    crate::server::store::Store {
        oldest_snapshot = fn oldest(self: &Self) -> Zxid;
        last_issued = fn issued(self: &Self) -> WriteSeq;
        set_catch_up_capacity = fn keep_more(self: &mut Self, enabled: bool);
        replace_without_persisting = fn take_over(self: &mut Self, state: Database);
        set_last_logged = fn claim(self: &mut Self, zxid: Zxid);
        apply_durable = fn take_in_durable(self: &mut Self);
        truncate_committed_log = fn leave_out_of_window(self: &mut Self, zxid: Zxid);
        check_invariant = fn must(self: &mut Self, holds: bool, describe: impl FnOnce() -> String);
        check_durable = fn must_be_durable(self: &mut Self, zxid: Zxid);
        take_violation = fn take_broken(self: &mut Self) -> Option<String>;
    }
    crate::tree::data_tree::DataTree {
        descendant_count = fn descendants(self: &Self, path: &str) -> u64;
        corrupt_acl_ref_counts = fn miscount_lists(self: &mut Self);
        update_config_znode = fn show_config(self: &mut Self, data: Bytes, version: Zxid);
        initial = fn fresh() -> crate::tree::data_tree::DataTree;
    }
}

#[cfg(feature = "audit")]
impl crate::request::audit::Record {
    methods! {
        for_server = fn of_server(
            operation: &'static str, outcome: crate::request::audit::Outcome) -> Self;
    }
}

impl ServerId {
    #[deprecated = "renamed to `NONE`"]
    #[doc(hidden)]
    pub const NOBODY: ServerId = Self::NONE;

    methods! {
        is_valid = fn is_named(self: Self) -> bool;
    }
}

impl Vote {
    #[deprecated(note = "renamed to `NO_CANDIDATE`")]
    #[doc(hidden)]
    pub const NOBODY: ServerId = Self::NO_CANDIDATE;
    methods! {
        without_candidate = [const] fn for_nobody(round: ElectionEpoch) -> Vote;
    }
}

#[deprecated = "renamed to `injected_bugs`"]
#[doc(hidden)]
pub mod policy {
    pub use crate::injected_bugs::*;
}
