//! The part of K8 that concerns container and TTL znodes: none is deleted while it is in use.
//!
//! Each deletion is compared with the earlier transactions in its leader's log.

use zablab_core::sorted::SortedMap;
use zablab_core::storage::Write;
use zablab_core::txn::{CreateKind, Txn, TxnHeader};
use zablab_core::types::{Path, ServerId, WallMs, Zxid};
use zablab_core::wire::txn;

use super::shadow::ShadowState;
use super::{Invariant, ViolationLog};

/// Follows the container and TTL znodes through the logs of all leaders.
#[derive(Clone, Debug, Default)]
pub(super) struct ReapingChecker {
    /// The uses of each path that has been such a znode, in the order of their proposals.
    uses: SortedMap<Path, Vec<(Zxid, Use)>>,
}

#[derive(Clone, Copy, Debug)]
enum Use {
    Created(CreateKind, WallMs),
    Changed(WallMs),
    GotChild,
}

impl ReapingChecker {
    /// Examines a write that a server is about to issue.
    pub(super) fn before_write(
        &mut self,
        shadow_state: &ShadowState,
        server: ServerId,
        write: &Write,
        report: &mut ViolationLog,
    ) {
        let Write::Append { record, .. } = write else { return };
        if !shadow_state.server(server).decides_commits() {
            return;
        }
        let Ok(record) = txn::decode(record.clone()) else { return };

        if let Txn::Delete { path, container: true } = &record.txn
            && let Some(why) = self.find_use(shadow_state, server, path, record.header.time)
        {
            let zxid = record.zxid();
            let why = format!("server {server} deleted {path} as expired in {zxid:?}, but {why}");
            report.violation_at(Invariant::K8, &[server], zxid, why);
        }
        self.record(&record.header, &record.txn);
    }

    fn record(&mut self, header: &TxnHeader, txn: &Txn) {
        match txn {
            Txn::Create(create) => {
                if let CreateKind::Container | CreateKind::Ttl(_) = create.kind {
                    self.uses.entry(create.path.clone()).or_default();
                }
                self.add(&create.path, header.zxid, Use::Created(create.kind, header.time));
                if let Some((parent, _)) = create.path.rsplit_once('/') {
                    self.add(parent, header.zxid, Use::GotChild);
                }
            }
            Txn::SetData { path, .. } => self.add(path, header.zxid, Use::Changed(header.time)),
            Txn::Multi(parts) => parts.iter().for_each(|part| self.record(header, part)),
            _ => {}
        }
    }

    fn add(&mut self, path: &str, zxid: Zxid, what: Use) {
        if let Some(uses) = self.uses.get_mut(path) {
            uses.push((zxid, what));
        }
    }

    /// Returns why the znode at `path` must not be deleted at `now`, after the leader's whole log.
    fn find_use(
        &self,
        shadow_state: &ShadowState,
        leader: ServerId,
        path: &str,
        now: WallMs,
    ) -> Option<String> {
        let log = shadow_state.server(leader).state_after_issued_writes().history;
        let is_logged = |zxid| shadow_state.histories.prefix_through(log, zxid).is_some();

        let mut changed_at = None;
        let mut has_had_child = false;
        for (_, what) in self.uses.get(path)?.iter().rev().filter(|(zxid, _)| is_logged(*zxid)) {
            match *what {
                Use::GotChild => has_had_child = true,
                Use::Changed(time) => _ = changed_at.get_or_insert(time),
                Use::Created(CreateKind::Container, _) if !has_had_child => {
                    return Some("the container has never had a child".to_owned());
                }
                Use::Created(CreateKind::Ttl(ttl_ms), time) => {
                    let age_ms = now.0 - changed_at.unwrap_or(time).0;
                    if age_ms > ttl_ms {
                        return None;
                    }
                    return Some(format!("only {age_ms} ms of its TTL of {ttl_ms} ms have passed"));
                }
                Use::Created(..) => return None,
            }
        }
        None
    }
}
