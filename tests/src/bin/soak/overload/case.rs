//! The combinations of bursts, scarce resources, ensemble sizes and timeouts.

use std::fmt;

use super::burst::Burst;

/// The names and settings of ZooKeeper's sample configuration, and of the container image.
const TIMEOUTS: [(&str, &str); 2] = [
    ("default", "tickTime=2000\ninitLimit=10\nsyncLimit=5\n"),
    ("container", "tickTime=2000\ninitLimit=5\nsyncLimit=2\n"),
];

/// The resource that is scarce during a burst.
#[derive(Clone, Copy, Debug)]
pub enum Shortage {
    /// Every server has a slow disk.
    SlowDisks,
    /// Only the leader has a slow disk, so the followers commit without it.
    SlowLeaderDisk,
    /// Every server has a fraction of a core.
    CpuLimit,
}

/// One combination.
#[derive(Clone, Copy, Debug)]
pub struct Case {
    pub burst: Burst,
    pub shortage: Shortage,
    pub servers: u16,
    timeouts: (&'static str, &'static str),
}

impl Case {
    /// Returns the cases whose names contain any of `parts`, or all if there are no parts.
    pub fn select(parts: &[String]) -> Result<Vec<Case>, String> {
        let mut cases = Case::all();
        let matches = |case: &Case, part: &String| case.to_string().contains(part);
        if let Some(part) = parts.iter().find(|part| !cases.iter().any(|it| matches(it, part))) {
            return Err(format!("no case matches '{part}': names look like {}", cases[0]));
        }
        cases.retain(|case| parts.is_empty() || parts.iter().any(|part| matches(case, part)));
        Ok(cases)
    }

    /// Returns the lines of each `zoo.cfg`.
    pub fn settings(self) -> String {
        format!("{}maxClientCnxns=0\nmaxSessionTimeout=600000\n", self.timeouts.1)
    }

    fn all() -> Vec<Case> {
        let mut cases = Vec::new();
        for timeouts in TIMEOUTS {
            for servers in [3, 5] {
                for burst in Burst::ALL {
                    let shortages =
                        [Shortage::SlowDisks, Shortage::SlowLeaderDisk, Shortage::CpuLimit];
                    cases.extend(shortages.map(|it| Case {
                        burst,
                        shortage: it,
                        servers,
                        timeouts,
                    }));
                }
            }
        }
        cases
    }
}

impl fmt::Display for Case {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let shortage = match self.shortage {
            Shortage::SlowDisks => "slow-disks",
            Shortage::SlowLeaderDisk => "slow-leader-disk",
            Shortage::CpuLimit => "cpu-limit",
        };
        write!(out, "{}/{shortage}/{}/{}", self.burst.name(), self.servers, self.timeouts.0)
    }
}
