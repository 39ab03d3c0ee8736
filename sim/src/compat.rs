//! The boundary to the released API.
//!
//! This file has the deprecated names of renamed items. `released` has the types that cannot gain a
//! variant, and the other modules convert between them and the current ones.
#![allow(clippy::needless_arbitrary_self_type, clippy::wrong_self_convention)]
#![allow(clippy::unsafe_removed_from_name)]

mod action_conversion;
pub(crate) mod bug_ids;
pub(crate) mod conversions;
mod fault_conversion;
pub(crate) mod released;
#[cfg(test)]
mod tests;

use crate::bugs::{Bug, BugSet};
use crate::client::{Call, Client};
use crate::clock::Clock;
use crate::disk::Disk;
use crate::event_queue::EventQueue;
use crate::fault::{CrashOutcome, ServerSet};
use crate::frames::{Frame, FrameBuilder};
use crate::fuzz::{Coverage, Failure, FaultSet, Kind, Schedule, UnrepresentableStep};
use crate::ids::{ClientId, HalfConnectionId, Host, Side};
use crate::invariants::{Checker, Invariant, TimeLimits, Violation};
use crate::lab::Lab;
use crate::lab::messages::{MessageError, RequestEnvelope, Response};
use crate::link::{Arrival, Link, LinkQuality, Net, SentDatagram};
use crate::node::{DiskActivity, Node};
use crate::scheduler::Manual;
use crate::script::Script;
use crate::script::ast::Term;
use crate::script::events::FlatEvent;
use crate::script::initial_state::{InitialState, InitialStateError};
use crate::script::value::Value;
use crate::sim_config::{SimConfig, Timing};
use crate::step::Step;
use crate::timeline::{BranchId, Timeline};
use crate::trace::TraceEvent;
use crate::world::World;
use bytes::Bytes;
use std::sync::Arc;
use zablab_core::injected_bugs::InjectedBugs;
use zablab_core::paxos::PaxosRules;
use zablab_core::storage::{FileId, FileOp};
use zablab_core::types::{ConnId, MonoTime, ServerId, Zxid};
use zablab_core::{aliases, methods};

aliases! {
    root for crate:
    type DiskGiven = InitialDisk;
    type Given = SimConfig;
    use GivenDiskError = InitialDiskError;
    type Keep = CrashOutcome;
    type LaneId = HalfConnectionId;
    type ServerGiven = InitialServer;
    use What = EventKind;
    mod agenda = event_queue;
    mod chooser = scheduler;
    mod given = sim_config;
    mod names = ids;
}

aliases! {
    bugs for crate::bugs:
    type NoSuchBug = UnknownBug;
}

aliases! {
    check for crate::check:
    type Search = SearchResult;
    use start = initial_world;
}

aliases! {
    client for crate::client:
    type Claim = RecipeClaim;
}

aliases! {
    event_queue for crate::event_queue:
    type Agenda = EventQueue;
    use Auto = ScheduledStep;
    type Entry = QueueEntry;
    use Rank = Priority;
}

aliases! {
    fault_aliases for crate::fault:
    type Keep = CrashOutcome;
    use Named = ServerSet;
    use Stored = CorruptionTarget;
}

aliases! {
    formats for crate::formats:
    mod json = trace_json;
}

aliases! {
    formats_trace_json for crate::trace_json:
    type BadName = ParseNameError;
    use drop_wide = nullify_unsafe_integers;
    use safe_value = js_safe_value;
}

aliases! {
    formats_zlab for crate::formats::zlab:
    use AUTO_MAX = AUTO_STEPS_MAX;
    use Exact = ExactStep;
    type NoStep = ParseStepError;
    type Place = BranchPosition;
    type Run = RecordedRun;
}

aliases! {
    fuzz for crate::fuzz:
    use Faults = FaultSet;
    type NoSuchFault = UnknownFault;
    type Plan = FuzzParams;
    type Report = FuzzReport;
    type Shrunk = ShrinkResult;
    type Unsayable = UnrepresentableStep;
}

aliases! {
    ids for crate::ids:
    type LaneId = HalfConnectionId;
}

aliases! {
    invariants for crate::invariants:
    type Limits = TimeLimits;
}

aliases! {
    lab_frames for crate::frames:
    use Arg = NarrationArg;
    type Beat = NarrationItem;
    type Camera = FrameBuilder;
    use DONE_MAX = COMPLETED_CALLS_MAX;
    use Family = MessageCategory;
    type Field = PacketField;
    type Filled = QuorumReached;
    type Flight = MessageFrame;
    type FlightEnd = MessageEnd;
    use FlightId = MessageId;
    use How = MessageOutcome;
    use Mark = TimelineMark;
    type Slot = QuorumSlot;
    use SlotState = QuorumSlotState;
    use TILES_MAX = LOG_ENTRIES_MAX;
    type Tile = LogEntry;
    use TileState = LogEntryState;
    use Told = Narration;
    type Tray = QuorumProgress;
    use TrayOf = QuorumKind;
    use WatchOf = WatchType;
    type Way = LinkDirection;
    type Witness = ViolationMessage;
    use step_words = format_step;
}

/// Formats a step with the legacy spelling of its keyword.
#[deprecated = "use `step_text`, which writes the current keywords"]
#[doc(hidden)]
pub fn format_step(step: &Step, names: &crate::script::actions::ClientNames) -> String {
    crate::legacy::keywords::to_legacy(&crate::frames::step_text(step, names))
}

aliases! {
    lab_messages for crate::lab::messages:
    type Answer = Response;
    type Envelope = RequestEnvelope;
    use ExportForm = ExportFormat;
    use More = Payload;
    use Steps = StepSelection;
}

aliases! {
    link for crate::link:
    use Cargo = Segment;
    type End = LinkEnd;
    type Item = InFlightSegment;
    type Lane = HalfConnection;
    use Parts = MessageChunks;
    type Posted = SentDatagram;
    type Quality = LinkQuality;
}

aliases! {
    node for crate::node:
    use DiskWork = DiskActivity;
}

aliases! {
    paxos for crate::paxos:
    use OF_A_LETTER_MAX = PROCESSES_PER_ROLE_MAX;
    type PaxosGiven = InitialPaxosProcess;
    use called = process_name;
    use name_of = proposer_or_learner_name;
    use number_of = parse_process_name;
}

aliases! {
    scheduler for crate::scheduler:
    use Chooser = Scheduler;
}

aliases! {
    script for crate::script:
    type Opened = Replay;
    type Played = CompletedRun;
    type Start = InitialState;
    use StartError = InitialStateError;
    mod acts = actions;
    mod given = initial_state;
    use parse_act = parse_action;
    mod run = runner;
}

aliases! {
    script_actions for crate::script::actions:
    use Act = Action;
    type Form = ActionSyntax;
    use Names = ClientNames;
}

aliases! {
    script_ast for crate::script::ast:
    use Act = Action;
    type Block = OutputBlock;
    use ChooserKind = SchedulerKind;
    use ClientAct = ClientAction;
    use Part = MultiPart;
    type Predict = Prediction;
    use Sids = ServerSelector;
    type Way = Direction;
}

aliases! {
    script_events for crate::script::events:
    type Row = FlatEvent;
}

aliases! {
    script_initial_state for crate::script::initial_state:
    type Start = InitialState;
    use StartError = InitialStateError;
}

aliases! {
    script_parse for crate::script::parse:
    use parse_act = parse_action;
}

aliases! {
    script_predicate for crate::script::predicate:
    use Scene = EvalContext;
}

aliases! {
    script_runner for crate::script::runner:
    type Played = CompletedRun;
}

aliases! {
    script_vocabulary for crate::script::vocabulary:
    use Kind = ValueType;
    use same_word = eq_ignoring_separators;
}

aliases! {
    sim_config for crate::sim_config:
    type ClientGiven = InitialClient;
    type DiskGiven = InitialDisk;
    type Given = SimConfig;
    type ServerGiven = InitialServer;
    use entry_of = server_entry;
}

aliases! {
    trace for crate::trace:
    use What = EventKind;
}

impl BugSet {
    methods! {
        contains = fn has(self: Self, bug: Bug) -> bool;
        paxos_rules = fn paxos(self: Self) -> PaxosRules;
        to_injected_bugs = fn policy(self: Self) -> InjectedBugs;
    }
}

impl Checker {
    methods! {
        committed_count = fn committed(self: &Self) -> usize;
        count_before = fn before(self: &Self, server: ServerId, zxid: Zxid) -> usize;
        first_durable_from = fn durable_from(
            self: &Self, server: ServerId, zxid: Zxid) -> Option<Zxid>;
        is_disk_trusted = fn vouches_for(self: &Self, server: ServerId) -> bool;
        on_disruption = fn on_obstructed(self: &mut Self);
        on_stable = fn on_calm(self: &mut Self, since: MonoTime);
        on_client_reset = fn on_client_begun(self: &mut Self, client: ClientId);
        check_reads = fn on_calls['a](self: &mut Self, calls: impl Iterator<Item = &'a Call>);
        check_acls = fn on_access['a](
            self: &mut Self, clients: impl Iterator<Item = (ClientId, &'a [Call])>);
    }
}

impl Client {
    methods! {
        pending_calls = fn open_calls(self: &Self) -> impl Iterator<Item = &Call>;
    }
}

impl Clock {
    methods! {
        to_global_time = fn due(self: &Self, local: MonoTime) -> MonoTime;
        set_drift = fn drift(self: &mut Self, now: MonoTime, ppm: i32);
    }
}

impl Coverage {
    methods! {
        hits = fn of(self: &Self, kind: Kind) -> u64;
        merge = fn add(self: &mut Self, other: &Coverage);
    }
}

impl Disk {
    methods! {
        durable_copy = fn copy(self: &Self) -> Disk;
        pending_ops = fn under_way(self: &Self) -> usize;
        submit = fn begin(self: &mut Self, ops: impl IntoIterator<Item = FileOp>);
        submit_background = fn begin_background(
            self: &mut Self, ops: impl IntoIterator<Item = FileOp>);
        set_free_space = fn limit(self: &mut Self, free_space: Option<u64>);
        flip_byte = fn flip(self: &mut Self, file: &FileId, at: u64) -> bool;
        fail_sync = fn fail(self: &mut Self);
        torn_write_outcome = fn tearing(self: &Self) -> Option<CrashOutcome>;
    }
}

impl FaultSet {
    methods! {
        contains = fn has(self: Self, fault: Kind) -> bool;
    }
}

impl FlatEvent {
    methods! {
        from_event = fn of(event: &TraceEvent) -> FlatEvent;
        output_line = fn shown(self: &Self, name_of: &dyn Fn(Host) -> String) -> Option<String>;
    }
}

impl FrameBuilder {
    methods! {
        full_frame = fn whole(self: &Self, world: &World, events: &[TraceEvent]) -> Frame;
        next_frame = fn look(
            self: &mut Self, world: &World, step: &Step, events: &[TraceEvent]) -> Frame;
    }
}

impl InitialState {
    methods! {
        from_script = fn of(script: &Script) -> Result<InitialState, (u32, InitialStateError)>;
    }
}

impl Lab {
    methods! {
        respond = fn answer(self: &mut Self, request: RequestEnvelope) -> Response;
    }
}

impl Link {
    methods! {
        has_held_messages = fn holds_anything(self: &Self, to: Side) -> bool;
    }
}

impl Manual {
    methods! {
        set_next = fn point_at(self: &mut Self, step: Step);
    }
}

impl Invariant {
    methods! {
        description = fn sentence(self: Self) -> &'static str;
        is_liveness = fn is_about_time(self: Self) -> bool;
    }
}

impl Net {
    methods! {
        blocked_links = fn cuts(self: &Self) -> impl Iterator<Item = (Host, Host)>;
        incoming_half = fn lane_of(
            self: &Self, host: Host, conn: ConnId) -> Option<HalfConnectionId>;
        is_disrupted = fn is_obstructed(self: &Self) -> bool;
        is_blocked = fn is_cut(self: &Self, from: Host, to: Host) -> bool;
        abort_on_timeout = fn give_up(
            self: &mut Self, now: MonoTime, lane: HalfConnectionId) -> Option<Arrival>;
        set_reads_paused = fn pause(self: &mut Self, host: Host, conn: ConnId, paused: bool);
        set_paused = fn sleep(self: &mut Self, host: Host, paused_hosts: bool);
        is_paused = fn is_asleep(self: &Self, host: Host) -> bool;
        has_paused_hosts = fn has_sleepers(self: &Self) -> bool;
        send_datagram = fn post(self: &mut Self, now: MonoTime, from: Host, to: Host, bytes: Bytes);
        take_sent_datagrams = fn take_posted(self: &mut Self) -> Vec<SentDatagram>;
        duplicating_links = fn doubled(self: &Self) -> impl Iterator<Item = (Host, Host)>;
        carries_datagrams = fn is_for_datagrams(self: &Self, lane: HalfConnectionId) -> bool;
        default_quality = fn usual_quality(self: &Self) -> LinkQuality;
        quality_overrides = fn changed_ways(
            self: &Self) -> impl Iterator<Item = (Host, Host, LinkQuality)>;
    }
}

impl Node {
    methods! {
        backup = fn copy(self: &Self) -> Option<&Disk>;
        disk_activity = fn disk_work(self: &Self) -> DiskActivity;
        is_removed = fn is_left_out(self: &Self) -> bool;
        to_global_time = fn in_world(self: &Self, local: MonoTime) -> MonoTime;
    }
}

impl RequestEnvelope {
    methods! {
        from_value = fn of_value(
            value: &serde_json::Value) -> Result<RequestEnvelope, MessageError>;
    }
}

impl Response {
    methods! {
        from_decode_error = fn unread(error: &MessageError) -> Response;
    }
}

impl Schedule {
    methods! {
        replay = fn play(self: &Self) -> Option<(Failure, usize)>;
        to_zlab = fn file(self: &Self)
            -> Result<crate::formats::zlab::RecordedRun, UnrepresentableStep>;
    }
}

impl ServerSet {
    methods! {
        contains = fn has(self: Self, sid: ServerId) -> bool;
    }
}

impl SimConfig {
    methods! {
        with_voters = fn of_voters(servers: u32, seed: u64) -> SimConfig;
    }
}

impl TimeLimits {
    methods! {
        from_timing = fn of(timing: &Timing) -> TimeLimits;
        recovery_limit_ms = fn calm_ms(self: &Self) -> u64;
    }
}

impl Timeline {
    methods! {
        from_world = fn at(world: World) -> Timeline;
        truncate = fn forget(self: &mut Self, branch: BranchId, position: usize) -> bool;
    }
}

impl Value {
    methods! {
        matches_literal = fn is(self: &Self, literal: &Term) -> bool;
    }
}

impl World {
    methods! {
        config = fn given(self: &Self) -> &Arc<SimConfig>;
        event_queue = fn agenda(self: &Self) -> &EventQueue;
        changed_hosts = fn changed(self: &Self) -> &[Host];
        finish = fn end(self: &mut Self) -> &[Violation];
        scheduled_steps = fn enabled(self: &Self) -> Vec<(MonoTime, Step)>;
        can_apply = fn can(self: &Self, step: &Step) -> bool;
        dropped_datagram = fn lost_at_once(
            self: &Self, lane: HalfConnectionId, seq: u64) -> Option<&Bytes>;
        has_pending_chaos = fn awaits_trouble(self: &Self) -> bool;
    }
}

#[deprecated = "moved to `lab::frames`"]
#[doc(hidden)]
pub mod reel {
    pub use crate::frames::*;
}

#[deprecated = "moved to `lab::messages`"]
#[doc(hidden)]
pub mod messages {
    pub use crate::lab::messages::*;
}
