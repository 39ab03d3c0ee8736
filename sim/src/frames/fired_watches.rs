//! Lists the changes of znodes that a step has notified clients of.

use serde::Serialize;
use zablab_core::types::Zxid;
use zablab_core::wire::client::EventType;

use crate::simulation::ids::Host;
use crate::simulation::trace::{EventKind, TraceEvent};

/// A watch notification that has reached its client.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct FiredWatch {
    host: Host,
    /// The event type, such as `NodeDataChanged`.
    event: String,
    path: String,
    /// The change. Null for one that the client missed while it was disconnected.
    zxid: Option<Zxid>,
}

pub(super) fn fired_watches(events: &[TraceEvent]) -> Vec<FiredWatch> {
    use EventType::{NodeChildrenChanged, NodeCreated, NodeDataChanged, NodeDeleted};

    let fired = events.iter().filter_map(|event| match &event.what {
        EventKind::ClientNotified {
            kind: kind @ (NodeCreated | NodeDeleted | NodeDataChanged | NodeChildrenChanged),
            path,
            zxid,
        } => Some(FiredWatch {
            host: event.host?,
            event: format!("{kind:?}"),
            path: path.to_string(),
            zxid: zxid.filter(|zxid| zxid.to_wire() >= 0),
        }),
        _ => None,
    });
    fired.collect()
}
