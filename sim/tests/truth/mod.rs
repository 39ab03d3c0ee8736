//! Checks the narration against the frame state: roles, leaders, epochs, log positions, and how
//! many servers have persisted a record.

use std::collections::BTreeMap;

use zablab_core::trace::{Phase, Role};
use zablab_core::types::{Epoch, ServerId, Zxid};
use zablab_sim::names::Host;
use zablab_sim::reel::{Arg, Beat, ClientFrame, ClientState, Frame, ServerFrame, TileState, Told};

/// Tracks server and client state across frames to verify the narration.
#[derive(Default)]
pub struct Beside {
    servers: BTreeMap<ServerId, ServerFrame>,
    clients: Vec<ClientFrame>,
    /// The number of sentences checked against the state.
    pub compared: usize,
}

impl Beside {
    /// Applies a frame and checks its narration. Returns an error for the first false sentence.
    pub fn step(&mut self, frame: &Frame) -> Result<(), String> {
        self.servers.extend(frame.servers.iter().map(|server| (server.sid, server.clone())));
        for client in &frame.clients {
            self.clients.retain(|known| known.host != client.host);
            self.clients.push(client.clone());
        }
        for told in &frame.told {
            let Told::Beat(beat) = told else { continue };
            let Some(is_true) = self.is_true(beat) else { continue };
            self.compared += 1;
            if !is_true {
                return Err(format!("{beat:?} after step {}", frame.position));
            }
        }
        Ok(())
    }

    /// Returns whether `beat` matches the state, or `None` if it cannot be checked or its server is
    /// down.
    fn is_true(&self, beat: &Beat) -> Option<bool> {
        let tells = beat.tells.as_str();
        let sid = match beat.host {
            Host::Server(sid) => sid,
            Host::Client(_) => return self.of_client(beat),
        };
        let up = self.servers.get(&sid)?.up.as_ref()?;
        let follows = || {
            let role = matches!(up.role, Role::Following | Role::Observing);
            Some(role && up.leader == Some(server(beat, "leader")?))
        };
        match tells {
            "elected.self" | "elected.self.known" | "epoch.proposed" | "proposed" => {
                Some(up.role == Role::Leading)
            }
            "established" => Some(up.role == Role::Leading && up.phase == Phase::Broadcast),
            "elected.other" | "elected.joins" => follows(),
            "epoch.accepted" | "epoch.accepted.leader" => Some(up.epochs.accepted == epoch(beat)?),
            "epoch.current" => Some(up.epochs.current == epoch(beat)?),
            "logged" => Some(up.last_logged >= zxid(beat)?),
            "acked.sent" => Some(up.last_durable >= zxid(beat)?),
            "learned" => Some(up.last_processed >= zxid(beat)?),
            "committed" | "committed.self" => {
                Some(up.role == Role::Leading && self.on_disk(zxid(beat)?) >= number(beat, "have")?)
            }
            _ if tells.starts_with("vote.adopted") => {
                Some(up.vote.map(|vote| vote.leader) == Some(server(beat, "leader")?))
            }
            _ => None,
        }
    }

    fn of_client(&self, beat: &Beat) -> Option<bool> {
        let client = self.clients.iter().find(|client| client.host == beat.host)?;
        let connected = || {
            let server = server(beat, "server")?;
            Some(client.state == ClientState::Connected && client.server == Some(server))
        };
        (beat.tells == "client.connected").then(connected).flatten()
    }

    /// Counts the servers that have `zxid` on disk.
    fn on_disk(&self, zxid: Zxid) -> u32 {
        let has = |server: &&ServerFrame| {
            let tile = server.log.iter().find(|tile| tile.zxid == zxid);
            tile.is_some_and(|tile| !matches!(tile.state, TileState::Memory | TileState::Torn))
                || server.up.as_ref().is_some_and(|up| up.last_durable >= zxid)
        };
        self.servers.values().filter(has).count() as u32
    }
}

fn arg<'a>(beat: &'a Beat, name: &str) -> Option<&'a Arg> {
    beat.args.iter().find(|(known, _)| *known == name).map(|(_, arg)| arg)
}

fn number(beat: &Beat, name: &str) -> Option<u32> {
    match arg(beat, name)? {
        Arg::Number(number) => Some(*number),
        _ => None,
    }
}

fn epoch(beat: &Beat) -> Option<Epoch> {
    number(beat, "epoch").map(Epoch)
}

fn zxid(beat: &Beat) -> Option<Zxid> {
    match arg(beat, "zxid")? {
        Arg::Zxid(zxid) => Some(*zxid),
        _ => None,
    }
}

fn server(beat: &Beat, name: &str) -> Option<ServerId> {
    match arg(beat, name)? {
        Arg::Hosts(hosts) => match hosts.as_slice() {
            [Host::Server(sid)] => Some(*sid),
            _ => None,
        },
        _ => None,
    }
}
