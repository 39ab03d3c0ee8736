//! Reads the recorded runs as an operator gets them: cut during the trouble, or beginning late.
//!
//! `LOG_CUTS` sets the number of variants of each run.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use serde_json::Value;
use zablab_explain::{Arg, Args, Impact, Reader, Report};

use crate::runs::{Truth, all_runs, logs, states, truth};
use crate::timeline::Timeline;

const CUTS: usize = 24;

struct Variant<'a> {
    truth: &'a Truth,
    timelines: &'a [Timeline<'a>],
    periods: Vec<RangeInclusive<f64>>,
    report: Report,
}

#[test]
fn no_statement_about_a_cut_run_contradicts_the_truth() {
    let cuts = std::env::var("LOG_CUTS").map_or(CUTS, |it| it.parse().expect("a number"));
    let mut errors = BTreeSet::new();
    let mut count = 0;
    for run in all_runs() {
        let truth = truth(&run);
        // A stepped clock does not say when a line was written.
        if !truth.clock_steps.is_empty() {
            continue;
        }
        let logs = logs(&run);
        let skew = |index| truth.skews.get(index).copied().unwrap_or(0.0);
        let timelines = Vec::from_iter(
            logs.iter().enumerate().map(|(index, log)| Timeline::new(log, skew(index))),
        );

        for seed in 0..cuts {
            let Some(variant) = Variant::new(&truth, &timelines, seed) else { continue };
            count += 1;
            let found = [variant.false_leaders(), variant.false_roles(), variant.false_incidents()];
            let name = run.file_name().unwrap_or_default().display();
            errors.extend(found.concat().iter().map(|it| format!("{name}: {it}, cut {seed}\n")));
        }
    }
    println!("{count} variants");
    assert!(errors.is_empty(), "{}", String::from_iter(errors));
    assert!(count >= 1000 || std::env::var_os("LOG_RUNS").is_some());
}

/// The logs end early, begin late, do both, or each begin at a time of their own.
fn periods(timelines: &[Timeline], seed: usize) -> Vec<RangeInclusive<f64>> {
    // Most lines after the start are written during a trouble.
    let lines = || timelines.iter().flat_map(|it| &it.0);
    let has_roles = lines().any(|it| it.role.is_some());
    let times =
        Vec::from_iter(lines().filter(|it| it.role.is_some() == has_roles).map(|it| it.time));
    let mut state = seed as u64 + 1;
    let mut moment = || {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        times[(state >> 33) as usize % times.len()]
    };

    let a = moment();
    let b = moment();
    let period = |_| match seed % 4 {
        0 => 0.0..=a,
        1 => a..=f64::MAX,
        2 => a.min(b)..=a.max(b),
        _ => moment()..=f64::MAX,
    };
    timelines.iter().map(period).collect()
}

fn server(args: &Args, name: &str) -> Option<u32> {
    let Arg::Text(text) = args.get(name)? else { return None };
    text.strip_prefix('S')?.parse().ok()
}

impl<'a> Variant<'a> {
    /// Returns `None` if no ZooKeeper line is left.
    fn new(truth: &'a Truth, timelines: &'a [Timeline], seed: usize) -> Option<Variant<'a>> {
        let periods = periods(timelines, seed);
        let mut reader = Reader::default();
        for (timeline, period) in timelines.iter().zip(&periods) {
            reader.add(&mut timeline.excerpt(period).as_bytes()).expect("readable");
        }
        Some(Variant { truth, timelines, periods, report: Report::new(reader).ok()? })
    }

    /// Returns the log and the true time of an explained line.
    fn locate(&self, position: u32) -> (&Timeline<'a>, f64) {
        let row = self.report.explained_row(position).expect("a line");
        let timeline = &self.timelines[row.file];
        (timeline, timeline.during(&self.periods[row.file])[row.number as usize - 1].time)
    }

    fn epochs_of(&self, leader: Option<u32>) -> impl Iterator<Item = u32> {
        self.truth.epochs.iter().filter(move |it| Some(it.1) == leader).map(|it| it.0)
    }

    fn false_leaders(&self) -> Vec<String> {
        let summary = &self.report.summary;
        let epochs =
            summary.epochs.iter().filter(|it| !self.truth.epochs.contains(&(it.epoch, it.leader)));
        let mut errors = Vec::from_iter(epochs.map(|it| format!("{it:?}")));

        for finding in &summary.findings {
            let names_fate = matches!(
                finding.kind,
                "leader-stopped" | "leader-timed-out" | "disconnected" | "data-reset"
            );
            if names_fate && !self.truth.facts.iter().any(|it| states(it, finding)) {
                errors.push(format!("{} {:?}", finding.topic, finding.server));
            }
        }

        let titles =
            summary.incidents.iter().map(|it| &it.title).filter(|it| it.key.contains(".incident."));
        for message in titles.chain(&summary.headline) {
            let leader = server(&message.args, "leader");
            let previous = match message.key.rsplit('.').next() {
                Some("takeover") => server(&message.args, "other"),
                Some("reelected") => leader,
                _ => None,
            };
            let follows = |epoch| {
                previous.is_none()
                    || self.epochs_of(previous).any(|it| it < epoch || self.truth.broken.is_some())
            };
            if leader.is_some() && !self.epochs_of(leader).any(follows) {
                errors.push(format!("{message:?}"));
            }
        }
        errors
    }

    /// Checks the beginning, the middle and the end of each bar in the chart.
    fn false_roles(&self) -> Vec<String> {
        let moment = serde_json::to_value(self.report.moment(0, None)).expect("JSON");
        let number = |value: &Value| value.as_u64().map(|it| it as u32);
        let mut errors = Vec::new();
        for span in moment["spans"].as_array().into_iter().flatten() {
            let role = span["role"].as_str().expect("a role");
            let [from, to] =
                ["from", "to"].map(|it| number(&span[it]["position"]).expect("a position"));
            // A long chart is cut off at a line of any log.
            if Some(to) == number(&moment["later"]) {
                continue;
            }

            let (timeline, begin) = self.locate(from);
            let (_, end) = self.locate(to);
            let is_true = if role == "Followed" {
                // Only the beginning of this bar is from the server's own log.
                timeline.has_role("Leading", begin)
            } else {
                [begin, begin.midpoint(end), end].iter().all(|it| timeline.has_role(role, *it))
            };
            if !is_true {
                errors.push(format!("S{} {role} from {begin:.1} to {end:.1}", span["server"]));
            }
            let leadership = number(&span["epoch"]).zip(number(&span["leader"]));
            if leadership.is_some_and(|it| !self.truth.epochs.contains(&it)) {
                errors.push(format!("S{} is in {leadership:?}", span["server"]));
            }
        }
        errors
    }

    fn false_incidents(&self) -> Vec<String> {
        let mut errors = Vec::new();
        for incident in &self.report.summary.incidents {
            let broken = self.truth.broken.as_deref();
            // After a loss of data, a second server can lead the same epoch.
            let is_reused = incident.title.key.contains("two-leaders.epoch") && broken.is_some();
            if incident.severity == Impact::Violation && broken != Some(incident.kind) && !is_reused
            {
                errors.push(incident.title.key.clone());
            }

            let middle = self.locate(incident.from).1.midpoint(self.locate(incident.to).1);
            let claims_outage = incident.effect.iter().any(|it| it.key == "finding.effect.outage");
            if claims_outage && self.has_quorum(middle) && self.has_quorum(middle + 0.3) {
                errors.push(format!("an outage at {middle:.1}"));
            }
        }
        errors
    }

    fn has_quorum(&self, time: f64) -> bool {
        let serving =
            || self.timelines.iter().filter_map(|it| it.at(time)).filter(|it| it.is_serving);
        serving().any(|it| it.role == Some("Leading"))
            && 2 * serving().count() > self.timelines.len()
    }
}
