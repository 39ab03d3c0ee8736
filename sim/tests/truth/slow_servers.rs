//! The facts about large snapshots, firewall rules and stuck leaders.

use zablab_core::types::ServerId;
use zablab_sim::frames::sentence::SnapshotTime;
use zablab_sim::script::Command;
use zablab_sim::script::ast::Given;
use zablab_sim::{Fault, Host, script};

use super::facts::{Facts, micros, process};

/// The data's size in bytes and the speeds in bytes per second, as a script states them.
#[derive(Clone, Copy, Default)]
pub struct Sizes {
    bytes: u64,
    pub link: u64,
    pub disk: u64,
}

impl Sizes {
    pub fn of(text: &str) -> Sizes {
        let mut sizes = Sizes { bytes: 0, link: 125_000_000, disk: 200_000_000 };
        for line in script::parse(text).expect("the script has run").lines {
            match line.command {
                Command::Given(Given::DataSize(bytes)) => sizes.bytes = bytes,
                Command::Given(Given::LinkSpeed(speed)) => sizes.link = speed,
                Command::Given(Given::DiskSpeed(speed)) => sizes.disk = speed,
                _ => {}
            }
        }
        sizes
    }

    /// Returns the longest time that writing or sending a snapshot takes.
    pub fn slowest_us(self) -> u64 {
        self.bytes * 1_000_000 / self.link.min(self.disk)
    }
}

impl Facts<'_> {
    /// Returns true if `time` has the data's size, and its duration at `speed` to 10 ms.
    pub fn takes(&self, time: &SnapshotTime, speed: u64) -> bool {
        let bytes = self.past.sizes.bytes;
        let stated = time.size.split_once(' ').and_then(|(number, unit)| {
            let power = ["B", "kB", "MB", "GB", "TB"].iter().position(|it| *it == unit)?;
            Some(number.parse::<f64>().ok()? * 1000_f64.powi(power as i32))
        });
        stated.is_some_and(|it| (it / bytes as f64 - 1.0).abs() < 0.01)
            && micros(time.seconds).abs_diff(bytes * 1_000_000 / speed) <= 5000
    }

    pub fn has_firewall(&self, from: Host, to: Host) -> bool {
        self.after.net().is_link_blocked(from, to)
            && self.past.faults.contains(&Fault::Firewall { from, to })
    }

    pub fn is_stuck(&self, server: ServerId) -> bool {
        self.past.faults.contains(&Fault::StallRequests { server })
            && process(self.after, server).is_some_and(|it| it.are_requests_stalled())
    }
}
