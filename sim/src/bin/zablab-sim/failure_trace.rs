//! Prints a failing schedule as script actions and steps.

use std::collections::BTreeMap;

use zablab_sim::frames::{FrameBuilder, MessageFrame, step_text};
use zablab_sim::script::actions::ClientNames;
use zablab_sim::simulation::link::Segment;
use zablab_sim::{Step, World};

/// Replays `steps` on `world` and prints the last `count` of them, numbered from the start.
pub(crate) fn print_steps(world: World, steps: &[Step], clients: &ClientNames, count: usize) {
    let lines = describe_steps(world, steps, clients);
    for (index, line) in lines.iter().enumerate().skip(lines.len().saturating_sub(count)) {
        print_line!("{:>6} {line}", index + 1);
    }
}

/// Returns one line per step, with a comment that names the messages delivered or dropped.
fn describe_steps(mut world: World, steps: &[Step], clients: &ClientNames) -> Vec<String> {
    world.drain_events();
    let mut frame_builder = FrameBuilder::new(&world, 0, clients);
    let mut in_flight = BTreeMap::new();

    let describe = |step| {
        let segment = describe_segment(&world, step);
        let events = world.execute(step);
        let frame = frame_builder.frame_of_step(&world, step, &events);

        in_flight.extend(frame.sent.iter().map(|sent| (sent.id.clone(), describe_message(sent))));
        let ended: Vec<_> =
            frame.ended.iter().filter_map(|end| in_flight.remove(&end.id)).collect();

        let text = step_text(step, clients);
        match if ended.is_empty() { segment } else { Some(ended.join(", ")) } {
            Some(comment) => format!("{text:<16}  # {comment}"),
            None => text,
        }
    };
    steps.iter().map(describe).collect()
}

/// Describes the transport-level segment that `step` is about to deliver, if any.
fn describe_segment(world: &World, step: &Step) -> Option<String> {
    let Step::Deliver { lane, seq } = step else { return None };
    let link = world.net().link(lane.link)?;
    let kind = match link.in_flight(lane.to).find(|item| item.seq == *seq)?.cargo {
        Segment::Knock => "SYN",
        Segment::Welcome => "SYN-ACK",
        Segment::Closed => "connection closed",
        Segment::Message(_) => "message",
    };
    Some(format!("{kind} {}->{}", link.end(lane.to.other()).host, link.end(lane.to).host))
}

fn describe_message(message: &MessageFrame) -> String {
    let MessageFrame { kind, zxid, from, to, .. } = message;
    match zxid {
        Some(zxid) => format!("{kind} ({},{}) {from}->{to}", zxid.epoch(), zxid.counter()),
        None => format!("{kind} {from}->{to}"),
    }
}

#[cfg(test)]
mod tests {
    use zablab_sim::check::{self, Bounds};
    use zablab_sim::formats::zlab::ExactStep;
    use zablab_sim::script::parse_action;

    use super::*;

    #[test]
    fn counterexample_lines_are_valid_actions_or_steps() {
        let bugs = "M32".parse().expect("a known bug");
        let bounds = Bounds { bugs, ..Bounds::default() };
        let (_, steps) = check::search(&bounds, |_| {}).failure.expect("the bug is found");
        let lines = describe_steps(check::initial_world(&bounds), &steps, &ClientNames::new());
        assert_eq!(lines[0], "start 1");
        assert!(lines.iter().any(|line| line.contains("# NEWLEADER (1,0) s")), "{lines:#?}");
        for line in &lines {
            let text = line.split('#').next().unwrap_or_default().trim_end();
            assert!(
                parse_action(text).is_ok() || ExactStep::try_from(text.to_owned()).is_ok(),
                "{line}"
            );
        }
    }
}
