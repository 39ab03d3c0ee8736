//! Removes from a frame what the previous server, client, message or situation had too.

use serde::Serialize;
use zablab_core::sorted::SortedMap;
use zablab_core::trace::{Phase, Role};
use zablab_core::types::{ElectionEpoch, Epochs, MonoTime, ServerId, Zxid};
use zablab_core::view::TimerKind;
use zablab_core::wire::election::Vote;

use crate::frames::{
    CallFrame, Frame, FrameBuilder, LearnerFrame, LogEntry, MembersFrame, MessageFrame,
    QuorumProgress, ServerState, SessionFrame, SituationFrame, TallyVote, TimerFrame, WaitFrame,
};
use crate::simulation::ids::Host;

/// The start and the end of the items in a previous list that precede those of the new list.
type Repeated = (u32, u32);

/// What completes the frames of a response. Each list follows the order of the frames.
#[derive(Debug, Default, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct Deltas {
    /// For each server, the range of its previous `log` that precedes this `log`.
    logs: Vec<Repeated>,
    /// For each server, the fields in which `up` differs from its previous one. Null if the frame
    /// has the true `up`.
    #[cfg_attr(feature = "ts", ts(type = "Array<Partial<ServerState> | null>"))]
    states: Vec<Option<StateChanges>>,
    /// For each client, the range of its previous `done` that precedes this `done`.
    calls: Vec<Repeated>,
    /// For each sent message, whether it has the `fields` of the one before it, as in a broadcast.
    has_same_fields: Vec<bool>,
    /// For each frame, the waits of its situation, if nothing else in the situation has changed.
    /// The frame then has none. A number is the index of a wait in the previous situation.
    #[cfg_attr(feature = "ts", ts(type = "Array<Array<WaitFrame | number> | null>"))]
    waits: Vec<Option<Vec<Wait>>>,
}

#[derive(Debug, Serialize)]
#[serde(untagged)]
enum Wait {
    Previous(usize),
    New(WaitFrame),
}

/// Remembers what the earlier frames of a response have said.
#[derive(Default)]
pub(super) struct DeltaEncoder {
    logs: SortedMap<ServerId, Vec<LogEntry>>,
    states: SortedMap<ServerId, ServerState>,
    calls: SortedMap<Host, Vec<CallFrame>>,
    situation: Option<SituationFrame>,
    pub(super) deltas: Deltas,
}

impl DeltaEncoder {
    /// Encodes the last frame of `builder`, which supplies the logs.
    pub(super) fn encode(&mut self, frame: &mut Frame, builder: &FrameBuilder) {
        for server in &mut frame.servers {
            let known = self.logs.entry(server.sid).or_default();
            let (repeated, entries) = update_list(known, builder.log(server.sid));
            server.log = entries;
            self.deltas.logs.push(repeated);

            let changes = self.take_changes(server.sid, &mut server.up);
            self.deltas.states.push(changes);
        }

        for client in &mut frame.clients {
            let known = self.calls.entry(client.host).or_default();
            let (repeated, calls) = update_list(known, &client.done);
            client.done = calls;
            self.deltas.calls.push(repeated);
        }

        self.remove_repeated_fields(&mut frame.sent);
    }

    /// Encodes the situations of all frames, which [`DeltaEncoder::encode`] has left as they are.
    pub(super) fn encode_situations(&mut self, frames: &mut [Frame]) {
        for frame in frames {
            let waits = self.take_waits(&mut frame.situation);
            self.deltas.waits.push(waits);
        }
    }

    fn remove_repeated_fields(&mut self, messages: &mut [MessageFrame]) {
        let mut previous = None;
        for MessageFrame { fields, .. } in messages {
            let is_same = previous == Some(&*fields);
            self.deltas.has_same_fields.push(is_same);
            if is_same {
                fields.clear();
            } else {
                previous = Some(fields);
            }
        }
    }

    /// Replaces `situation` with its waits, if the previous situation differs only in those.
    fn take_waits(&mut self, situation: &mut Option<SituationFrame>) -> Option<Vec<Wait>> {
        let now = situation.as_ref()?;
        // The page shares the situations without waits, because they recur.
        let Some(known) = self
            .situation
            .as_mut()
            .filter(|known| !now.waits.is_empty() && differs_only_in_waits(known, now))
        else {
            self.situation = Some(now.clone());
            return None;
        };

        let previous = std::mem::replace(&mut known.waits, situation.take()?.waits);
        let encode = |wait: &WaitFrame| match previous.iter().position(|it| it == wait) {
            Some(index) => Wait::Previous(index),
            None => Wait::New(wait.clone()),
        };
        Some(known.waits.iter().map(encode).collect())
    }

    /// Replaces `up` with its changes, if the server's previous frame had a state too.
    fn take_changes(
        &mut self,
        sid: ServerId,
        up: &mut Option<ServerState>,
    ) -> Option<StateChanges> {
        let Some(now) = up else {
            self.states.remove(&sid);
            return None;
        };
        let Some(known) = self.states.get_mut(&sid) else {
            self.states.insert(sid, now.clone());
            return None;
        };
        Some(StateChanges::update(known, up.take()?))
    }
}

fn differs_only_in_waits(one: &SituationFrame, other: &SituationFrame) -> bool {
    // Without `..`, a field that is missing here does not compile.
    let SituationFrame {
        service,
        outcome,
        at_rest,
        open_writes: _,
        waits: _,
        ending,
        other_harms,
        client_fates,
        has_weights,
        outage,
    } = one;
    (service, outcome, ending, has_weights)
        == (&other.service, &other.outcome, &other.ending, &other.has_weights)
        && (at_rest, other_harms, client_fates, outage)
            == (&other.at_rest, &other.other_harms, &other.client_fates, &other.outage)
}

/// Makes `known` equal to `now`. Returns the range that it kept, and the items that it gained.
fn update_list<T: PartialEq + Clone>(known: &mut Vec<T>, now: &[T]) -> (Repeated, Vec<T>) {
    // A frame has only the newest items, so its list may begin within the previous one.
    let start = known.iter().position(|item| Some(item) == now.first()).unwrap_or(0);
    known.drain(..start);

    let count = known.iter().zip(now).take_while(|(old, new)| old == new).count();
    known.truncate(count);
    known.extend_from_slice(&now[count..]);
    ((start as u32, (start + count) as u32), now[count..].to_vec())
}

macro_rules! state_changes {
    ($($field:ident: $type:ty,)*) => {
        /// The fields of a [`ServerState`] that have changed.
        #[derive(Debug, Default, Serialize)]
        struct StateChanges {
            $(#[serde(skip_serializing_if = "Option::is_none")] $field: Option<$type>,)*
        }

        impl StateChanges {
            /// Makes `known` equal to `now`, and returns the fields that differed.
            fn update(known: &mut ServerState, now: ServerState) -> StateChanges {
                // Without `..`, a field that is missing from the list does not compile.
                let ServerState { $($field),* } = now;
                let mut changes = StateChanges::default();
                $(if known.$field != $field {
                    known.$field.clone_from(&$field);
                    changes.$field = Some($field);
                })*
                changes
            }
        }
    };
}

state_changes! {
    role: Role,
    phase: Phase,
    leader: Option<ServerId>,
    serving: bool,
    read_only: bool,
    members: Option<MembersFrame>,
    epochs: Epochs,
    round: ElectionEpoch,
    vote: Option<Vote>,
    last_logged: Zxid,
    last_durable: Zxid,
    last_applied: Zxid,
    last_processed: Zxid,
    min_committed_log: Zxid,
    max_committed_log: Zxid,
    tally: Vec<TallyVote>,
    tray: Option<QuorumProgress>,
    learners: Vec<LearnerFrame>,
    sessions: Vec<SessionFrame>,
    nodes: u64,
    watches: u64,
    timers: Vec<(TimerKind, MonoTime)>,
    timer: Option<TimerFrame>,
}
