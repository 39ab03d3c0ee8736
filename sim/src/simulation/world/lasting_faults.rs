//! The faults that stay in effect until their repair, and need no other state.
//!
//! [`Fault::lasts_until`] says which faults these are. The code that such a fault affects asks
//! [`LastingFaults::contains`]. Durations, healing, warnings and frames need only this list.

use std::mem::discriminant;

use zablab_core::types::MonoTime;

use super::World;
use crate::simulation::fault::Fault;

/// The lasting faults that are in effect, oldest first.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct LastingFaults(Vec<LastingFault>);

/// A fault that is in effect.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct LastingFault {
    pub(crate) fault: Fault,
    pub(crate) repair: Fault,
    /// The time of the repair, if the fault has a duration.
    pub(crate) end: Option<MonoTime>,
}

impl LastingFaults {
    pub(crate) fn iter(&self) -> impl Iterator<Item = &LastingFault> {
        self.0.iter()
    }

    pub(crate) fn contains(&self, fault: Fault) -> bool {
        self.0.iter().any(|lasting| lasting.fault == fault)
    }

    /// Returns true if `repair` would end one of the faults.
    pub(crate) fn needs(&self, repair: Fault) -> bool {
        self.0.iter().any(|lasting| lasting.repair == repair)
    }

    /// Returns the repairs that end the faults which [`Fault::HealAll`] leaves in effect.
    pub(crate) fn own_repairs(&self) -> Vec<Fault> {
        self.0.iter().filter_map(|lasting| lasting.fault.own_repair()).collect()
    }

    pub(super) fn next_end(&self) -> Option<MonoTime> {
        self.0.iter().filter_map(|lasting| lasting.end).min()
    }

    pub(super) fn repair_due_at(&self, time: MonoTime) -> Option<Fault> {
        self.0.iter().find(|lasting| lasting.end == Some(time)).map(|lasting| lasting.repair)
    }

    /// Adds a fault. It replaces one of its kind on the same hosts, and ends with the later of the
    /// two. Returns false if the same fault was already in effect.
    fn insert(&mut self, mut new: LastingFault) -> bool {
        let is_replaced = |old: &&mut LastingFault| {
            discriminant(&old.fault) == discriminant(&new.fault)
                && old.fault.hosts() == new.fault.hosts()
                && old.repair == new.repair
        };
        let Some(old) = self.0.iter_mut().find(is_replaced) else {
            self.0.push(new);
            return true;
        };

        new.end = old.end.zip(new.end).map(|(one, other)| one.max(other));
        std::mem::replace(old, new).fault != new.fault
    }

    /// Removes and returns the faults that `repair` ends.
    fn remove(&mut self, repair: Fault) -> Vec<LastingFault> {
        self.0.extract_if(.., |lasting| lasting.repair == repair).collect()
    }
}

impl World {
    pub(crate) fn lasting_faults(&self) -> &LastingFaults {
        &self.lasting_faults
    }

    /// Records the beginning of a lasting fault, or the end of those that `fault` repairs.
    pub(super) fn track_lasting_faults(&mut self, fault: Fault, end: Option<MonoTime>) {
        let earlier_end = self.lasting_faults.next_end();

        let mut repaired = self.lasting_faults.remove(fault);
        // The order of the hosts decides the order of their events.
        repaired.sort_unstable_by_key(|lasting| lasting.fault.hosts());
        for (host, _) in repaired.iter().filter_map(|lasting| lasting.fault.hosts()) {
            // The host continues what the fault has stalled.
            self.mark_dirty(host);
        }

        if let Some(repair) = fault.lasts_until() {
            let end = fault.own_repair().and(end);
            if self.lasting_faults.insert(LastingFault { fault, repair, end })
                && let Some((host, _)) = fault.hosts()
            {
                self.mark_changed(host);
            }
        }

        if self.lasting_faults.next_end() != earlier_end {
            self.queue_next_fault();
        }
    }
}

#[cfg(test)]
mod tests {
    use zablab_core::types::ServerId;

    use super::*;

    fn full_disk(sid: i64, left: u32, end: Option<u64>) -> LastingFault {
        let server = ServerId(sid);
        let repair = Fault::FreeDisk { server };
        LastingFault { fault: Fault::FillDisk { server, left }, repair, end: end.map(MonoTime) }
    }

    #[test]
    fn a_repeated_fault_ends_with_the_later_one_or_never() {
        let mut faults = LastingFaults::default();
        assert!(faults.insert(full_disk(1, 0, Some(9))));
        assert!(!faults.insert(full_disk(1, 0, Some(5))));
        assert_eq!(faults.next_end(), Some(MonoTime(9)));

        faults.insert(full_disk(1, 0, None));
        faults.insert(full_disk(1, 0, Some(5)));
        assert_eq!(faults.next_end(), None);
    }

    #[test]
    fn a_fault_replaces_and_a_repair_ends_only_those_on_the_same_host() {
        let old = full_disk(1, 0, None);
        let new = full_disk(1, 7, None);
        let other = full_disk(2, 0, Some(3));
        let mut faults = LastingFaults::default();
        for fault in [old, other, new] {
            assert!(faults.insert(fault));
        }
        assert!(!faults.contains(old.fault) && faults.contains(new.fault));

        faults.remove(new.repair);
        assert!(!faults.needs(new.repair));
        assert_eq!(faults.repair_due_at(MonoTime(3)), Some(other.repair));
    }
}
