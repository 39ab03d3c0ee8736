//! Reads and awaits the state of an ensemble's servers.

use super::Ensemble;
use crate::four_letter_words::{field, four_letter, mode};
use crate::wait::{STARTUP_TIMEOUT, wait_for, wait_until};

impl Ensemble {
    /// Returns the mode of server `id`, such as `follower`, or `None` if it is not serving.
    pub fn mode(&self, id: u16) -> Option<String> {
        if self.servers.is_paused(id) {
            return None;
        }
        mode(self.port(id))
    }

    /// Waits for a leader and returns its id.
    #[track_caller]
    pub fn leader(&self) -> u16 {
        self.leader_among(&Vec::from_iter(self.ids()))
    }

    /// Waits until one of the servers `ids` leads, and returns its id.
    #[track_caller]
    pub fn leader_among(&self, ids: &[u16]) -> u16 {
        let leads = |id: &&u16| self.mode(**id).as_deref() == Some("leader");
        let leader = wait_for(STARTUP_TIMEOUT, || ids.iter().find(leads));
        *leader.expect("a leader should be elected")
    }

    /// Returns the id of a member other than the leader.
    pub fn follower(&self) -> u16 {
        let leader = self.leader();
        self.ids().find(|id| *id != leader).expect("ensemble has a follower")
    }

    /// Waits until all servers that the test runs accept writes, and returns the leader's id.
    #[track_caller]
    pub fn wait_until_all_serve(&self) -> u16 {
        let Some(leader) = wait_for(STARTUP_TIMEOUT, || self.leader_if_all_serve()) else {
            let modes = self.servers.healthy().into_iter().map(|id| (id, self.mode(id)));
            panic!("not all servers serve: {:?}", Vec::from_iter(modes));
        };
        leader
    }

    fn leader_if_all_serve(&self) -> Option<u16> {
        let mut leader = None;
        for id in self.servers.healthy() {
            match self.mode(id)?.as_str() {
                "leader" | "standalone" => leader = Some(id),
                "read-only" => return None,
                _ => {}
            }
        }
        leader
    }

    /// Waits until server `id` reports the mode `wanted`.
    #[track_caller]
    pub fn wait_for_mode(&self, id: u16, wanted: &str) {
        let has_mode = wait_until(STARTUP_TIMEOUT, || self.mode(id).as_deref() == Some(wanted));
        assert!(has_mode, "server {id} should be {wanted}, is {:?}", self.mode(id));
    }

    /// Returns the value of `key` in the server's `mntr` output.
    pub fn metric(&self, id: u16, key: &str) -> u64 {
        let text = four_letter(self.port(id), "mntr").expect("server responds");
        let value = field(&text, &format!("{key}\t"));
        let value = value.unwrap_or_else(|| panic!("{key} not found in\n{text}"));
        value.parse().unwrap_or_else(|_| panic!("{key} is {value}"))
    }

    /// Returns what server `id` has logged since the test last started it.
    pub fn log(&self, id: u16) -> String {
        self.servers.log(id)
    }

    /// Waits until [`Ensemble::log`] contains `part`.
    #[track_caller]
    pub fn wait_for_line(&self, id: u16, part: &str) {
        let is_found = wait_until(STARTUP_TIMEOUT, || self.log(id).contains(part));
        assert!(is_found, "{part} not found in\n{}", self.log(id));
    }
}
