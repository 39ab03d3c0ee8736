//! The `given` settings that can be varied. A new one needs a [`VariableName`], a row here, and the
//! messages `why.value.*` and `story.sweep.*`.

use super::original_run::OriginalRun;
use super::question::Question;
use super::scale::{Scale, Unit};
use super::variable_name::VariableName;
use crate::frames::{EndingFrame, HarmKind};
use crate::script::syntax::ast::Given;
use crate::simulation::data_size::DataSize;
use crate::simulation::sim_config::Timing;

const MS: u64 = 1000;
const SECOND: u64 = 1000 * MS;
const KILO: u64 = 1000;
const GIGA: u64 = 1_000_000_000;

pub(super) const DELAYS: Scale = Scale::new(Unit::Microseconds, MS, 60 * SECOND);
pub(super) const DURATIONS: Scale = Scale::new(Unit::Microseconds, MS, 300 * SECOND);
const TIMEOUTS: Scale = Scale::new(Unit::Microseconds, 100 * MS, 300 * SECOND);
const TICKS: Scale = Scale::new(Unit::Ticks, 1, 200);

#[derive(Debug)]
pub(super) struct Setting {
    pub(super) name: VariableName,
    pub(super) key: &'static str,
    pub(super) scale: Scale,
    /// Returns the value of a run, or `None` if the run does not use the setting.
    pub(super) own: fn(&OriginalRun<'_>) -> Option<u64>,
    /// Returns the value without a `given` line, if there is one.
    pub(super) default: fn(&OriginalRun<'_>) -> Option<u64>,
    pub(super) given: fn(u64) -> Given,
}

pub(super) const SETTINGS: &[Setting] = &[
    Setting {
        name: VariableName::SyncLimit,
        key: "value.syncLimit",
        scale: TICKS,
        own: |run| run.is_ensemble().then_some(run.timing().sync_limit.into()),
        default: |_| Some(Timing::default().sync_limit.into()),
        given: |ticks| Given::SyncLimit(ticks as u32),
    },
    Setting {
        name: VariableName::InitLimit,
        key: "value.initLimit",
        scale: TICKS,
        own: |run| run.is_ensemble().then_some(run.timing().init_limit.into()),
        default: |_| Some(Timing::default().init_limit.into()),
        given: |ticks| Given::InitLimit(ticks as u32),
    },
    Setting {
        name: VariableName::TickTime,
        key: "value.tickTime",
        scale: Scale::new(Unit::Microseconds, 100 * MS, 30 * SECOND),
        own: |run| run.is_zookeeper().then_some(run.tick_us()),
        default: |_| Some(u64::from(Timing::default().tick_time_ms) * MS),
        given: Given::Tick,
    },
    Setting {
        name: VariableName::MinSessionTimeout,
        key: "value.minSessionTimeout",
        scale: TIMEOUTS,
        own: |run| {
            let (min_us, _) = run.session_limits_us();
            run.requested_timeouts_us().iter().any(|us| *us < min_us).then_some(min_us)
        },
        default: |run| Some(run.default_session_limits_us().0),
        given: Given::MinSessionTimeout,
    },
    Setting {
        name: VariableName::MaxSessionTimeout,
        key: "value.maxSessionTimeout",
        scale: TIMEOUTS,
        own: |run| {
            let (_, max_us) = run.session_limits_us();
            run.requested_timeouts_us().iter().any(|us| *us > max_us).then_some(max_us)
        },
        default: |run| Some(run.default_session_limits_us().1),
        given: Given::MaxSessionTimeout,
    },
    Setting {
        name: VariableName::TcpTimeout,
        key: "value.tcpTimeout",
        scale: TIMEOUTS,
        own: |run| run.loses_packets().then_some(run.timing().give_up_ms * MS),
        default: |_| Some(Timing::default().give_up_ms * MS),
        given: Given::TcpTimeout,
    },
    Setting {
        name: VariableName::Delay,
        key: "value.delay",
        scale: DELAYS,
        own: |run| Some(run.timing().delay_us),
        default: |_| Some(Timing::default().delay_us),
        given: Given::Delay,
    },
    Setting {
        name: VariableName::DiskLatency,
        key: "value.disks",
        scale: DELAYS,
        own: |run| Some(run.timing().sync_us),
        default: |_| Some(Timing::default().sync_us),
        given: Given::FsyncTime,
    },
    Setting {
        name: VariableName::DataSize,
        key: "value.dataSize",
        scale: Scale::new(Unit::Bytes, KILO, 100 * GIGA),
        own: |run| Some(run.data_size()?.bytes),
        default: |_| None,
        given: Given::DataSize,
    },
    Setting {
        name: VariableName::LinkSpeed,
        key: "value.linkSpeed",
        scale: Scale::new(Unit::BitsPerSecond, 100 * KILO, 100 * GIGA),
        own: |run| if run.is_ensemble() { Some(run.data_size()?.link_speed * 8) } else { None },
        default: |_| Some(DataSize::default().link_speed * 8),
        given: |bits| Given::LinkSpeed(bits / 8),
    },
    Setting {
        name: VariableName::DiskSpeed,
        key: "value.diskSpeed",
        scale: Scale::new(Unit::BytesPerSecond, 100 * KILO, 10 * GIGA),
        own: |run| Some(run.data_size()?.disk_speed),
        default: |_| Some(DataSize::default().disk_speed),
        given: Given::DiskSpeed,
    },
];

/// Returns the number that is most likely to change the worst of a run's harms.
pub(super) fn deciding_number(harms: &[EndingFrame]) -> VariableName {
    let Some(worst) = harms.first() else { return VariableName::SyncLimit };
    match Question::of_harm(worst) {
        _ if worst.harm_kind == HarmKind::RetryLoop => VariableName::InitLimit,
        Question::Session | Question::Holders => VariableName::SessionTimeout,
        _ => VariableName::SyncLimit,
    }
}
