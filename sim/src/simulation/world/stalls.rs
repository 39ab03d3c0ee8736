//! The stall of a leader's request pipeline. `zablab_core` holds the requests back.

use zablab_core::endpoint::Endpoint;
use zablab_core::process::Input;
use zablab_core::types::ServerId;

use super::World;
use crate::simulation::fault::Fault;
use crate::simulation::node::Node;

impl World {
    /// Returns true if a server leads, but its request pipeline is stalled.
    pub(crate) fn is_stuck(&self, sid: ServerId) -> bool {
        self.node(sid).and_then(Node::process).is_some_and(Endpoint::are_requests_stalled)
    }

    pub(super) fn set_requests_stalled(&mut self, sid: ServerId, is_stalled: bool) {
        let running = self.nodes.get_mut(&sid).and_then(|node| node.running.server_mut());
        match running {
            Some(running) if is_stalled => running.process.stall_requests(),
            Some(running) => running.process.resume_requests(),
            None => {}
        }
        if self.is_stuck(sid) {
            self.checker.on_pipeline_stalled(sid);
        }
    }

    /// Lets a leader process the requests that have waited for the end of a stall.
    pub(super) fn process_stalled_requests(&mut self, sid: ServerId) {
        self.handle_server_input(sid, Input::Tick);
    }

    /// Forgets a stall that has ended with the server's leadership.
    pub(super) fn forget_ended_stall(&mut self, server: ServerId) {
        if self.lasting_faults.contains(Fault::StallRequests { server }) && !self.is_stuck(server) {
            self.track_lasting_faults(Fault::ResumeRequests { server }, None);
        }
    }
}
