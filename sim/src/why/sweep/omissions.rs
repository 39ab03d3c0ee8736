//! Decides which runs a plot of values may leave out: only those whose times it already shows.

use super::result::SweepPoint;

/// Two times are alike if they differ by less than one part in this many of the longer one.
const ALIKE_PARTS: u64 = 10;

/// Reads one of the times that are plotted, which is `None` unless it is over.
type Time = fn(&SweepPoint) -> Option<u64>;

const TIMES: [Time; 2] = [|point| point.measure.value(), |point| point.wait.value()];

/// Adds values to `shown` until the plot implies the times of all other `points`, which ascend.
pub(super) fn show_differing_times(points: &[&SweepPoint], shown: &mut Vec<u64>) {
    // The ends come first, because the line to an end can account for the runs before it.
    let ends = points.first().into_iter().chain(points.last());
    let candidates: Vec<&SweepPoint> = ends.chain(points).copied().collect();

    while let Some(missing) = candidates.iter().find(|it| !is_implied(it, points, shown)) {
        shown.push(missing.value);
    }
}

/// Returns true if the points do not all have about the same times.
pub(super) fn have_different_times(points: &[&SweepPoint]) -> bool {
    let differ = |one: &SweepPoint, other: &SweepPoint| {
        TIMES.iter().any(|time| !are_alike(time(one), time(other)))
    };
    points.iter().any(|one| points.iter().any(|other| differ(one, other)))
}

fn is_implied(point: &SweepPoint, points: &[&SweepPoint], shown: &[u64]) -> bool {
    if shown.contains(&point.value) {
        return true;
    }
    let plotted = || points.iter().filter(|it| shown.contains(&it.value));
    let lower = plotted().rfind(|it| it.value < point.value);
    let higher = plotted().find(|it| it.value > point.value);

    TIMES.iter().all(|time| match (lower, higher) {
        // A time can jump at an edge, so the runs before one need not lie on a line.
        (Some(lower), Some(higher)) if higher.is_edge => is_between(*time, lower, point, higher),
        (Some(lower), Some(higher)) => is_on_line(*time, lower, point, higher),
        (Some(nearest), None) | (None, Some(nearest)) => are_alike(time(nearest), time(point)),
        (None, None) => false,
    })
}

fn is_between(time: Time, lower: &SweepPoint, point: &SweepPoint, higher: &SweepPoint) -> bool {
    let length = |point| time(point).unwrap_or(u64::MAX);
    let shortest = length(lower).min(length(higher));
    let longest = length(lower).max(length(higher));
    are_alike(Some(length(point)), Some(length(point).clamp(shortest, longest)))
}

fn is_on_line(time: Time, lower: &SweepPoint, point: &SweepPoint, higher: &SweepPoint) -> bool {
    let (Some(lower_us), Some(higher_us)) = (time(lower), time(higher)) else {
        return are_alike(time(lower), time(point)) || are_alike(time(higher), time(point));
    };
    let share = (point.value - lower.value) as f64 / (higher.value - lower.value) as f64;
    let expected_us = lower_us as f64 * (1.0 - share) + higher_us as f64 * share;
    are_alike(Some(expected_us as u64), time(point))
}

fn are_alike(one: Option<u64>, other: Option<u64>) -> bool {
    match (one, other) {
        (Some(one), Some(other)) => one.abs_diff(other) <= one.max(other) / ALIKE_PARTS,
        _ => one == other,
    }
}
