//! The columns of the table of known bugs.

use super::safeguard::Safeguard;

/// A bug's row in the table.
#[derive(Clone, Copy, Debug)]
pub struct Definition {
    /// The wrong behavior in English, as the lab and `zablab-sim` describe it.
    pub en: &'static str,
    /// The same description in Simplified Chinese.
    pub zh: &'static str,
    /// The heading under which the lab lists the bug.
    pub subject: Subject,
    /// Where the bug comes from.
    pub origin: Origin,
    /// The safeguards that would hide the bug.
    pub disables: &'static [Safeguard],
    /// Whether the bug changes how votes are compared, so that captions must not state that rule.
    pub reorders_votes: bool,
    /// Part of the `Debug` form of the first trace event that the bug adds, omits or changes in
    /// its scripts. A test checks it, so that a bug changes only the rule that it describes.
    pub first_effect: Option<&'static str>,

    /// The default of `--servers` for `zablab-sim fuzz --bug`.
    pub search_servers: u32,
    /// The default of `--faults` for `zablab-sim fuzz --bug`.
    pub search_faults: &'static str,
    /// A seed that the test of this search tries first, which only saves time.
    pub likely_seed: Option<u64>,
    /// The reason why this bug alone cannot make a schedule of the fuzzer fail.
    pub undetectable: Option<&'static str>,

    /// The mark at which the bug's scenario opens. By default, it opens after its start-up.
    pub scenario_mark: Option<&'static str>,
    /// When the invariants detect the bug in its scenario.
    pub scenario_detection: Detection,

    /// The size of the ensemble that "Try it" opens in the lab, if the default is too small.
    pub lab_servers: Option<u32>,
    /// Whether that ensemble has an observer.
    pub lab_observer: bool,
    /// Whether that ensemble allows reconfiguration.
    pub lab_reconfig: bool,
    /// A further `given` line of that ensemble, without the keyword.
    pub lab_given: Option<&'static str>,

    /// The lines of the lab's pseudo-code that the bug replaces.
    pub wrong_lines: &'static [WrongLine],
    /// If the bug reorders `wrong_lines`: the id of the line that runs in the place of each.
    pub line_order: &'static [&'static str],
    /// The ids of the lines that the lab must not show as having run, because the bug changes them.
    pub untraced_lines: &'static [&'static str],
}

impl Definition {
    /// The number of servers with which the fuzzer finds most bugs.
    pub const DEFAULT_SEARCH_SERVERS: u32 = 3;
    /// The faults with which the fuzzer finds most bugs.
    pub const DEFAULT_SEARCH_FAULTS: &'static str = "all";

    /// Returns a row in which the optional fields have their defaults.
    pub(super) const fn new(
        en: &'static str,
        zh: &'static str,
        subject: Subject,
        origin: Origin,
    ) -> Definition {
        Definition {
            en,
            zh,
            subject,
            origin,
            disables: &[],
            reorders_votes: false,
            first_effect: None,
            search_servers: Definition::DEFAULT_SEARCH_SERVERS,
            search_faults: Definition::DEFAULT_SEARCH_FAULTS,
            likely_seed: None,
            undetectable: None,
            scenario_mark: None,
            scenario_detection: Detection::Immediately,
            lab_servers: None,
            lab_observer: false,
            lab_reconfig: false,
            lab_given: None,
            wrong_lines: &[],
            line_order: &[],
            untraced_lines: &[],
        }
    }
}

/// The part of the system that a bug affects. The lab lists the subjects in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Subject {
    /// Synchronization with a leader.
    Sync,
    /// Elections and epochs.
    Election,
    /// Writes and quorums.
    Broadcast,
    /// Disks and recovery.
    Disk,
    /// Clients, sessions and watches.
    Client,
    /// Paxos, instead of Zab.
    Paxos,
}

/// Where a bug comes from.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Origin {
    /// These issues in Apache ZooKeeper's tracker. The lab links to the first.
    Reported(&'static [u32]),
    /// A rule that was changed on purpose, to show why it is needed.
    Changed,
    /// Behavior of Apache ZooKeeper 3.9 that Zablab improves on.
    Apache,
}

/// When the invariants detect a bug in a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Detection {
    /// At a step of the run, where the lab stops playback.
    Immediately,
    /// In the checks that `zablab-sim` makes after the run has ended.
    Afterwards,
    /// The run violates no invariant.
    Never,
}

/// A line of the lab's pseudo-code, as a server with the bug executes it.
#[derive(Clone, Copy, Debug)]
pub struct WrongLine {
    /// The id of the correct line, whose text is `rule.ID` in the lab's `rules.json`.
    pub id: &'static str,
    /// The wrong line in English.
    pub en: &'static str,
    /// The wrong line in Simplified Chinese.
    pub zh: &'static str,
}
