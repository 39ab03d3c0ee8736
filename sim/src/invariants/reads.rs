//! Invariants K3 and K10: reads return the values that were written, with consistent stats.
//!
//! Checked at the end of the run over all client calls. A value is identified by its znode and the
//! zxid that wrote it. A read must return the last value written up to the zxid in its reply
//! header. Values whose write is not known from a reply (after a connection loss or a multi) must
//! at least agree between reads. Absent znodes and child lists are not checked. See Hunt et al.
//! 2010, section 4.

use bytes::Bytes;
use zablab_core::client::CallId;
use zablab_core::sorted::SortedMap;
use zablab_core::types::{Path, Zxid};
use zablab_core::wire::client::{Request, Response};
use zablab_core::wire::records::Stat;

use super::{Invariant, ViolationLog};
use crate::simulation::client::Call;

/// A znode's value, and the call that wrote or first read it.
struct ObservedValue {
    data: Option<Bytes>,
    call: CallId,
}

/// The values of each znode, keyed by the zxid that wrote them.
#[derive(Default)]
struct ValueHistory {
    by_path: SortedMap<Path, SortedMap<Zxid, ObservedValue>>,
}

impl ValueHistory {
    /// Records an observed value, and checks that it matches any earlier observation.
    fn add(
        &mut self,
        path: &Path,
        zxid: Zxid,
        data: &Option<Bytes>,
        call: CallId,
        report: &mut ViolationLog,
    ) {
        let values = self.by_path.entry(path.clone()).or_default();
        let fresh = ObservedValue { data: data.clone(), call };
        let known = values.entry(zxid).or_insert(fresh);
        if known.data != *data && !is_quota_usage(path) {
            let one = known.call.0;
            let other = call.0;
            let why = format!(
                "calls {one} and {other} observed different values of {path} for zxid {zxid:?}"
            );
            report.violation(Invariant::K3, [], why);
        }
    }
}

/// Each server rewrites the data of such a znode without a transaction, so its zxid stays the same.
fn is_quota_usage(path: &str) -> bool {
    path.starts_with("/zookeeper/quota/") && path.ends_with("/zookeeper_stats")
}

/// Checks K3 and K10 at the end of the run.
pub(super) fn check_at_end<'a>(calls: impl Iterator<Item = &'a Call>, report: &mut ViolationLog) {
    let mut values = ValueHistory::default();
    // Each read as (path, call, reply zxid, stat).
    let mut reads = Vec::new();
    for call in calls {
        let Some((_, outcome)) = &call.returned else { continue };
        // A read-only server may return state that is later discarded.
        if call.read_only {
            continue;
        }
        let (Some(zxid), Ok(response)) = (outcome.zxid, &outcome.result) else { continue };
        match (&call.request, response) {
            (Request::Create(create), Response::Create { path }) => {
                values.add(path, zxid, &create.data, call.id, report);
            }
            (Request::SetData(set), Response::Stat(_)) => {
                values.add(&set.path, zxid, &set.data, call.id, report);
            }
            (Request::GetData { path, .. }, Response::Data { data, stat }) => {
                values.add(path, stat.mzxid, data, call.id, report);
                reads.push((path, call.id, zxid, *stat));
            }
            (Request::Exists { path, .. }, Response::Stat(stat))
            | (Request::GetChildren2 { path, .. }, Response::Children2 { stat, .. }) => {
                reads.push((path, call.id, zxid, *stat));
            }
            _ => {}
        }
    }

    check_stats(&reads, report);
    for (path, call, zxid, stat) in reads {
        let newest = stat.czxid.max(stat.mzxid).max(stat.pzxid);
        if newest > zxid {
            let why = format!(
                "call {} returned a stat of {path} with zxid {newest:?}, which is later than the \
                 reply's zxid {zxid:?}",
                call.0
            );
            report.violation(Invariant::K3, [], why);
        }

        let written = values.by_path.get(path).and_then(|values| values.range(..=zxid).next_back());
        if let Some((last, value)) = written.filter(|(last, _)| **last > stat.mzxid) {
            let why = format!(
                "stale read: call {} read {path} at {zxid:?} with mzxid {:?}, but call {} observed \
                 a newer value written at {last:?}",
                call.0, stat.mzxid, value.call.0
            );
            report.violation(Invariant::K3, [], why);
        }
    }
}

/// Checks K10: each stat is self-consistent, and a znode's version increases with its mzxid.
fn check_stats(reads: &[(&Path, CallId, Zxid, Stat)], report: &mut ViolationLog) {
    // The observed versions of each znode, keyed by mzxid.
    let mut versions: SortedMap<_, SortedMap<Zxid, (i32, CallId)>> = SortedMap::new();
    for (path, call, _, stat) in reads {
        let number = call.0;
        if stat.mzxid < stat.czxid || stat.pzxid < stat.czxid {
            let made = stat.czxid;
            let set = stat.mzxid;
            let child = stat.pzxid;
            let why = format!(
                "call {number} read {path} with czxid {made:?}, which is later than its mzxid \
                 {set:?} or pzxid {child:?}"
            );
            report.violation(Invariant::K10, [], why);
        }

        if stat.ephemeral_owner.0 > 0 && stat.num_children > 0 {
            let owner = stat.ephemeral_owner;
            let count = stat.num_children;
            let why = format!(
                "call {number} read ephemeral znode {path} of session {owner} with {count} children"
            );
            report.violation(Invariant::K10, [], why);
        }

        let known = versions.entry((path, stat.czxid)).or_default();
        let before = known.range(..stat.mzxid).next_back().map(|(_, (version, of))| (version, of));
        let after = known.range(stat.mzxid..).next().map(|(set, version)| (*set, *version));
        let wrong = before.filter(|(version, _)| **version >= stat.version).map(|(_, of)| *of);
        let wrong = wrong.or(after.and_then(|(set, (version, of))| {
            let fits =
                if set == stat.mzxid { version == stat.version } else { version > stat.version };
            if fits { None } else { Some(of) }
        }));
        if let Some(of) = wrong {
            let version = stat.version;
            let set = stat.mzxid;
            let of = of.0;
            let why = format!(
                "call {number} read version {version} of {path} with mzxid {set:?}, which is \
                 inconsistent with the stat that call {of} read"
            );
            report.violation(Invariant::K10, [], why);
        }

        known.insert(stat.mzxid, (stat.version, *call));
    }
}
