//! Estimates how long the planned runs of a search take.

use std::time::Duration;

use super::run::Run;
use super::scenario::Scenario;
use crate::ensemble::live::client_faults::rule::Fault;

/// The time that a delay, a reconnection or an election usually adds to a run.
const FAULT_TIME: Duration = Duration::from_secs(1);
/// The session timeouts that an expiry or an outage takes, with the recovery from it.
const SESSION_TIMEOUTS: u32 = 2;

/// The costs of a run, and the resources of a search.
pub struct Estimate {
    /// The time until the first session opens, in which a run mostly computes.
    pub start_up: Duration,
    /// The time of a run without faults, including the start of its ensemble.
    pub run: Duration,
    pub session_timeout: Duration,
    pub jobs: usize,
    pub cores: usize,
}

impl Estimate {
    /// Returns the start-up time and the whole time of the quickest run.
    pub fn measure(runs: &[Run]) -> (Duration, Duration) {
        let start_up = runs.iter().filter_map(|run| Some(run.log.entries.first()?.0)).min();
        let whole = runs.iter().map(|run| run.duration_with_start).min();
        (start_up.unwrap_or_default(), whole.unwrap_or_default())
    }

    /// Returns the time for one run of each scenario, which the jobs or the cores limit.
    pub fn duration<'a>(&self, scenarios: impl Iterator<Item = &'a Scenario>) -> Duration {
        let mut waiting = Duration::ZERO;
        let mut computing = Duration::ZERO;
        for scenario in scenarios {
            let is_slow = scenario.has(|it| matches!(it, Fault::Isolate(_) | Fault::Outage));
            let fault = if is_slow { SESSION_TIMEOUTS * self.session_timeout } else { FAULT_TIME };
            waiting += self.run + fault;
            computing += self.start_up;
        }
        (waiting / self.jobs as u32).max(computing / self.cores as u32)
    }
}

/// Rounds a duration up, as in "20 s" or "3 min".
pub fn describe(duration: Duration) -> String {
    match duration.as_secs() + 1 {
        seconds @ ..=90 => format!("{} s", seconds.next_multiple_of(5)),
        seconds => format!("{} min", seconds.div_ceil(60)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn jobs_or_cores_limit_a_search() {
        let seconds = Duration::from_secs;
        let scenarios = vec![Scenario::default(); 60];
        for (jobs, expected) in [(1, "5 min"), (6, "45 s"), (24, "35 s")] {
            let estimate = Estimate {
                start_up: seconds(1),
                run: seconds(3),
                session_timeout: seconds(2),
                jobs,
                cores: 2,
            };
            assert_eq!(describe(estimate.duration(scenarios.iter())), expected);
        }
    }
}
