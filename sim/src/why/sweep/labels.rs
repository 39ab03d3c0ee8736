//! Names the step before each moment of a window in a few words.

use zablab_core::trace::{Event, Phase, Role};

use super::outcome::{operation_of, phrase_about};
use super::result::SweepPoint;
use super::window::Window;
use crate::ids::Host;
use crate::lab::frames::sentence::SentenceArg;
use crate::lab::frames::{
    EnsembleFrame, EnsemblePhase, Frame, FrameBuilder, MessageFrame, error_name,
};
use crate::script::ActionTarget;
use crate::script::syntax::actions::ClientNames;
use crate::simulation::step::Step;
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::why::plan::{Candidate, Plan};
use crate::why::wording::Phrase;
use crate::world::World;

/// Replays a window with frames, and describes each of its places.
pub(super) fn points_of(plan: &Plan, window: &Window) -> Vec<SweepPoint> {
    let mut rerun = window.start.clone();
    let mut world = rerun.simulation.world().clone();
    let mut builder = FrameBuilder::new(&world, 0, &ClientNames::new()).abridged();
    let Frame { mut ensemble, sent: mut messages, .. } = builder.frame_of_state(&world, &[]);

    let mut points = Vec::new();
    for place in &window.places {
        rerun.taken = Some(Vec::new());
        place.seek(plan, &mut rerun);

        let mut point = SweepPoint::new(rerun.simulation.world().now().0);
        point.label =
            place.action.map(|it| of_action(&plan.candidates[it], rerun.simulation.world()));
        point.is_major = point.label.is_some();
        for taken in rerun.taken.iter().flatten() {
            let events = world.execute(&taken.step);
            let mut frame = builder.frame_of_step(&world, &taken.step, &events);
            if point.label.is_none() {
                let major = events.iter().find_map(of_decision).or_else(|| of_sending(&frame));
                point.is_major = major.is_some();
                point.label =
                    major.or_else(|| of_minor_step(&taken.step, &events, &frame, &messages));
            }
            messages.append(&mut frame.sent);
            ensemble = frame.ensemble.or(ensemble);
        }

        if let Some(ensemble) = &ensemble {
            point.phase = phase_of(&world, ensemble);
            point.epoch = ensemble.epoch;
        }
        points.push(point);
    }
    points
}

fn of_action(action: &Candidate, world: &World) -> Phrase {
    if let Some(Step::Act { client, .. }) = action.steps.first()
        && let Some(call) = world.client(*client).and_then(|it| it.pending_calls().last())
        && call.called == world.now()
    {
        let phrase = phrase_about("moment.requests", Host::Client(*client));
        return phrase.with("op", operation_of(&call.request));
    }
    action.phrase.clone()
}

fn of_decision(event: &TraceEvent) -> Option<Phrase> {
    let host = event.host?;
    let key = match &event.what {
        EventKind::ClientReturned { outcome, .. } => {
            return Some(phrase_about("outcome.result", host).value(&error_name(outcome.code())));
        }
        EventKind::ClientConnected { .. } => "moment.connected",
        EventKind::Core(Event::RoleChanged { role: Role::Leading, .. }) => "moment.leads",
        EventKind::Core(Event::RoleChanged { role: Role::Following, .. }) => "moment.follows",
        EventKind::Core(Event::RoleLeft { .. }) => "moment.looking",
        EventKind::Core(Event::SessionExpired { .. }) => "moment.expires",
        _ => return None,
    };
    Some(phrase_about(key, host))
}

fn of_sending(frame: &Frame) -> Option<Phrase> {
    let message = frame.sent.iter().find(|message| !message.quiet)?;
    Some(match message.to {
        Host::Client(_) if message.reply => phrase_about("moment.replies", message.from)
            .with("others", SentenceArg::Hosts(vec![message.to])),
        _ => phrase_about("moment.sends", message.from).value(&message.kind),
    })
}

fn of_minor_step(
    step: &Step,
    events: &[TraceEvent],
    frame: &Frame,
    messages: &[MessageFrame],
) -> Option<Phrase> {
    if matches!(step, Step::Deliver { .. })
        && let Some(ended) = frame.ended.first()
        && let Some(message) = messages.iter().find(|message| message.id == ended.id)
    {
        return Some(phrase_about("moment.receives", message.to).value(&message.kind));
    }
    if let Some(message) = frame.sent.first() {
        return Some(phrase_about("moment.sends", message.from).value(&message.kind));
    }

    for event in events {
        let key = match event.what {
            EventKind::DiskSynced { .. } => "moment.fsync",
            EventKind::ConnectionOpened { .. } => "moment.opened",
            EventKind::ConnectionClosed { .. } => "moment.closed",
            _ => continue,
        };
        return Some(phrase_about(key, event.host?));
    }
    match *step {
        Step::Tick { host } => Some(phrase_about("moment.timer", host)),
        Step::CompleteIo { server } | Step::CompleteSnapshot { server } => {
            Some(phrase_about("moment.disk", Host::Server(server)))
        }
        Step::Planned => Some(Phrase::new("moment.planned")),
        Step::Wait { .. } => Some(Phrase::new("moment.wait")),
        Step::Deliver { .. } => Some(Phrase::new("moment.packet")),
        _ => None,
    }
}

fn phase_of(world: &World, ensemble: &EnsembleFrame) -> Option<&'static str> {
    match ensemble.phase {
        EnsemblePhase::Election => Some("election"),
        EnsemblePhase::Sync if world.view(ensemble.leader?)?.phase == Phase::Discovery => {
            Some("discovery")
        }
        EnsemblePhase::Sync => Some("synchronization"),
        EnsemblePhase::Broadcast => Some("broadcast"),
        _ => None,
    }
}
