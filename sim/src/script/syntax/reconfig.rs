//! The `reconfig` client operation: its syntax and its conversion to a request.
//!
//! Scripts give only server ids. The addresses and ports are the simulator's defaults.

use std::fmt::{self, Display, Formatter};

use zablab_core::config::PeerRole;
use zablab_core::config::dynamic::parse_members;
use zablab_core::types::{ServerId, Zxid};
use zablab_core::wire::client::{ReconfigRequest, Request};

use super::args::ServerSelector;
use crate::script::parsing::error::{Expected, SyntaxError};
use crate::script::parsing::lexer::Tokens;
use crate::script::parsing::parse_args::{server_set, zxid};
use crate::simulation::sim_config::server_entry;

/// A change to the ensemble's membership.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Reconfig {
    /// Whether the listed voters and observers replace the membership (non-incremental mode).
    pub anew: bool,
    /// The servers to add as voters.
    pub joining: Vec<ServerId>,
    /// The servers to add as observers.
    pub observing: Vec<ServerId>,
    /// The servers to remove.
    pub leaving: Vec<ServerId>,
    /// The expected version of the active configuration, if any.
    pub from: Option<Zxid>,
}

/// Parses the arguments after the keyword `reconfig`.
pub(crate) fn parse(tokens: &mut Tokens) -> Result<Reconfig, SyntaxError> {
    let is_replacement = tokens.take_word("members");
    let mut list = |first: bool, word: &str| {
        let is_there = first || tokens.take_word(word);
        if is_there { server_ids(tokens) } else { Ok(Vec::new()) }
    };

    let joining = list(is_replacement, "joining")?;
    let observing = list(false, "observing")?;
    let leaving = if is_replacement { Vec::new() } else { list(false, "leaving")? };
    let from = if tokens.take_word("from") { Some(zxid(tokens)?) } else { None };
    if joining.is_empty() && observing.is_empty() && leaving.is_empty() {
        return tokens.error_at_previous(Expected::Either(&[
            "members",
            "joining",
            "observing",
            "leaving",
        ]));
    }
    Ok(Reconfig { anew: is_replacement, joining, observing, leaving, from })
}

fn server_ids(tokens: &mut Tokens) -> Result<Vec<ServerId>, SyntaxError> {
    match server_set(tokens)? {
        ServerSelector::List(items) => {
            Ok(items.into_iter().flat_map(|(first, last)| first.0..=last.0).map(ServerId).collect())
        }
        ServerSelector::All
        | ServerSelector::Voters
        | ServerSelector::Observers
        | ServerSelector::Site(_)
        | ServerSelector::Up => tokens.error_at_previous("a list of server ids"),
    }
}

impl Reconfig {
    /// Builds the ZooKeeper `reconfig` request.
    pub(crate) fn request(&self) -> Request {
        let line = |sid: &ServerId, role| format!("server.{sid}={}", server_entry(*sid, role));
        let voters = self.joining.iter().map(|sid| line(sid, PeerRole::Participant));
        let observers = self.observing.iter().map(|sid| line(sid, PeerRole::Observer));
        let lines: Vec<String> = voters.chain(observers).collect();

        let list = |items: &[String]| if items.is_empty() { None } else { Some(items.join(",")) };
        let leaving: Vec<String> = self.leaving.iter().map(ServerId::to_string).collect();
        Request::Reconfig(ReconfigRequest {
            joining: if self.anew { None } else { list(&lines) },
            leaving: list(&leaving),
            new_members: if self.anew { list(&lines) } else { None },
            from_config: self.from.map_or(-1, Zxid::to_wire),
        })
    }

    /// Converts a request to its script form. Returns `None` if its server list is invalid.
    pub(crate) fn from_request(request: &ReconfigRequest) -> Option<Reconfig> {
        let is_replacement = request.new_members.is_some();
        let lines = request.new_members.as_ref().or(request.joining.as_ref());
        let lines = lines.map_or(String::new(), |lines| lines.replace(',', "\n"));
        let members = parse_members(&lines).ok()?;

        let of_role = |role| {
            let those = members.servers.iter().filter(move |(_, entry)| entry.role == role);
            those.map(|(sid, _)| *sid).collect()
        };
        let leaving = request.leaving.as_deref().unwrap_or_default().split(',');
        let from = Zxid::from_wire(request.from_config);
        Some(Reconfig {
            anew: is_replacement,
            joining: of_role(PeerRole::Participant),
            observing: of_role(PeerRole::Observer),
            leaving: leaving.filter_map(|sid| sid.parse().ok().map(ServerId)).collect(),
            from: if request.from_config >= 0 { Some(from) } else { None },
        })
    }
}

impl Display for Reconfig {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let first = if self.anew { " members" } else { " joining" };
        f.write_str("reconfig")?;
        let lists =
            [(first, &self.joining), (" observing", &self.observing), (" leaving", &self.leaving)];
        for (word, list) in lists.into_iter().filter(|(_, list)| !list.is_empty()) {
            f.write_str(word)?;
            for (index, sid) in list.iter().enumerate() {
                write!(f, "{}{sid}", if index == 0 { ' ' } else { ',' })?;
            }
        }
        match self.from {
            Some(zxid) => write!(f, " from ({},{})", zxid.epoch(), zxid.counter()),
            None => Ok(()),
        }
    }
}
