//! The settings that the servers logged.

use std::collections::{BTreeMap, BTreeSet};

use crate::event::{Event, Fact, Setting, Sid};
use crate::finding::{Arg, Message};
use crate::terms::History;

const NAMES: [(Setting, &str); 3] = [
    (Setting::TickTime, "tickTime"),
    (Setting::InitLimit, "initLimit"),
    (Setting::SyncLimit, "syncLimit"),
];

pub(crate) struct Settings<'a> {
    /// The lines that state or reset a setting, by setting, log and position.
    lines: BTreeMap<(Setting, u32, u32), &'a Event>,
    logs: BTreeMap<Sid, u32>,
}

impl<'a> Settings<'a> {
    pub(crate) fn new(history: &'a History) -> Settings<'a> {
        let mut lines = BTreeMap::new();
        let mut logs = BTreeMap::new();
        for event in &history.events {
            match event.fact {
                Fact::Setting(setting, _) => {
                    lines.insert((setting, event.log, event.position), event);
                    logs.extend(event.server.map(|id| (id, event.log)));
                }
                Fact::Started => {
                    lines.extend(NAMES.map(|it| ((it.0, event.log, event.position), event)))
                }
                _ => {}
            }
        }
        Settings { lines, logs }
    }

    /// Returns the value that the process of a line had logged, with the line that states it.
    pub(crate) fn at(&self, setting: Setting, event: &Event) -> Option<(u32, &'a Event)> {
        self.in_log(setting, event.log, event.position)
    }

    pub(crate) fn of_server(
        &self,
        setting: Setting,
        server: Sid,
        position: u32,
    ) -> Option<(u32, &'a Event)> {
        self.in_log(setting, *self.logs.get(&server)?, position)
    }

    fn in_log(&self, setting: Setting, log: u32, position: u32) -> Option<(u32, &'a Event)> {
        let (_, line) =
            self.lines.range((setting, log, 0)..=(setting, log, position)).next_back()?;
        match line.fact {
            Fact::Setting(_, value) => Some((value, line)),
            _ => None,
        }
    }

    /// Returns `initLimit` or `syncLimit` in milliseconds.
    pub(crate) fn limit_ms(&self, limit: Setting, event: &Event) -> Option<i64> {
        let (tick_ms, _) = self.at(Setting::TickTime, event)?;
        let (ticks, _) = self.at(limit, event)?;
        Some(i64::from(tick_ms).saturating_mul(ticks.into()))
    }

    /// Returns a sentence for each setting in which the servers differed.
    pub(crate) fn differences(&self, position: u32) -> Vec<Message> {
        let mut messages = Vec::new();
        for (setting, name) in NAMES {
            let value_of = |id: &Sid| Some((*id, self.of_server(setting, *id, position)?.0));
            let values: Vec<(Sid, u32)> = self.logs.keys().filter_map(value_of).collect();
            let distinct: BTreeSet<u32> = values.iter().map(|it| it.1).collect();
            if distinct.len() > 1 {
                let list = values.iter().map(|(id, value)| format!("{value} (S{id})")).collect();
                let args = [("setting", Arg::text(name)), ("values", Arg::List(list))];
                messages.push(Message::new("advice.setting", args));
            }
        }
        messages
    }
}
