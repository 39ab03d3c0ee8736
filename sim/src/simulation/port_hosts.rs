//! The form of a blocked port in traces and frames: a one-way partition from a reserved client,
//! whose name is `port:quorum` or `port:election`. Stored hashes depend on it.

use crate::ids::{ClientId, Host, PeerPort};

/// Serializes a fault as a trace has it.
pub(crate) mod stored_fault {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    use crate::ids::Host;
    use crate::simulation::fault::Fault;
    use crate::simulation::port_hosts::{port_host, port_of};

    pub(crate) fn serialize<S: Serializer>(fault: &Fault, out: S) -> Result<S::Ok, S::Error> {
        let stored = match *fault {
            Fault::BlockPort { server, port } => {
                Fault::CutOneWay { from: port_host(port), to: Host::Server(server) }
            }
            Fault::UnblockPort { server, port } => {
                Fault::HealOneWay { from: port_host(port), to: Host::Server(server) }
            }
            other => other,
        };
        stored.serialize(out)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(input: D) -> Result<Fault, D::Error> {
        Ok(match Fault::deserialize(input)? {
            Fault::CutOneWay { from, to: Host::Server(server) }
                if let Some(port) = port_of(from) =>
            {
                Fault::BlockPort { server, port }
            }
            Fault::HealOneWay { from, to: Host::Server(server) }
                if let Some(port) = port_of(from) =>
            {
                Fault::UnblockPort { server, port }
            }
            other => other,
        })
    }
}

impl Host {
    /// Returns the name of a host that stands for a port.
    pub(crate) fn reserved_name(self) -> Option<&'static str> {
        port_of(self).map(port_name)
    }

    pub(crate) fn from_reserved_name(name: &str) -> Option<Host> {
        port_named(name).map(port_host)
    }
}

/// No client can have one of these names.
pub(crate) fn port_name(port: PeerPort) -> &'static str {
    match port {
        PeerPort::Quorum => "port:quorum",
        PeerPort::Election => "port:election",
    }
}

pub(crate) fn port_named(name: &str) -> Option<PeerPort> {
    PeerPort::ALL.into_iter().find(|port| port_name(*port) == name)
}

/// Returns the host that stands for a port in traces and frames.
pub(crate) fn port_host(port: PeerPort) -> Host {
    Host::Client(ClientId(u32::MAX - port as u32))
}

pub(crate) fn port_of(host: Host) -> Option<PeerPort> {
    PeerPort::ALL.into_iter().find(|port| port_host(*port) == host)
}
