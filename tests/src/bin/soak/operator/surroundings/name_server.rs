//! The sandbox's two name servers. Unlike common DNS servers, they can delay their answers.

use std::collections::BTreeMap;
use std::io;
use std::net::{Ipv4Addr, UdpSocket};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use simple_dns::rdata::RData;
use simple_dns::{CLASS, Packet, PacketFlag, QTYPE, RCODE, ResourceRecord, TYPE};
use zablab_harness::lock_ignoring_poison;

use super::steps::NameService;

/// The addresses of the name servers, in the order of `resolv.conf`.
pub const ADDRESSES: [Ipv4Addr; 2] = [Ipv4Addr::new(10, 1, 0, 53), Ipv4Addr::new(10, 1, 0, 54)];
const PORT: u16 = 53;
/// The longest DNS message over UDP, without extensions.
const MESSAGE_LEN_MAX: usize = 512;

/// Controls both name servers, which run until the process exits.
pub struct NameServers(Arc<Mutex<Zone>>);

#[derive(Default)]
struct Zone {
    service: NameService,
    records: BTreeMap<String, Ipv4Addr>,
}

impl NameServers {
    /// Starts healthy name servers without records.
    ///
    /// # Errors
    /// Fails if [`ADDRESSES`] are not local.
    pub fn start() -> io::Result<NameServers> {
        let zone = Arc::new(Mutex::new(Zone::default()));
        for address in ADDRESSES {
            let socket = Arc::new(UdpSocket::bind((address, PORT))?);
            let zone = Arc::clone(&zone);
            std::thread::spawn(move || serve(&socket, address, &zone));
        }
        Ok(NameServers(zone))
    }

    /// Changes how the name servers answer.
    pub fn set_service(&self, service: NameService) {
        lock_ignoring_poison(&self.0).service = service;
    }

    /// Adds or replaces the record of `name`.
    pub fn publish(&self, name: String, address: Ipv4Addr) {
        lock_ignoring_poison(&self.0).records.insert(name, address);
    }

    /// Removes the record of `name`.
    pub fn remove(&self, name: &str) {
        lock_ignoring_poison(&self.0).records.remove(name);
    }
}

fn serve(socket: &Arc<UdpSocket>, address: Ipv4Addr, zone: &Mutex<Zone>) {
    let mut query = [0; MESSAGE_LEN_MAX];
    while let Ok((len, client)) = socket.recv_from(&mut query) {
        let answer = lock_ignoring_poison(zone).answer(address, &query[..len]);
        let Some((delay, reply)) = answer else { continue };
        let socket = Arc::clone(socket);
        std::thread::spawn(move || {
            std::thread::sleep(delay);
            // The client's host may have vanished.
            let _ = socket.send_to(&reply, client);
        });
    }
}

impl Zone {
    /// Returns the delay and the reply of the name server at `address`, or `None` if it is silent.
    fn answer(&self, address: Ipv4Addr, query: &[u8]) -> Option<(Duration, Vec<u8>)> {
        let delay = match self.service {
            NameService::Dead => return None,
            NameService::FirstDead if address == ADDRESSES[0] => return None,
            NameService::Slow(seconds) => Duration::from_secs(seconds),
            NameService::Healthy | NameService::FirstDead | NameService::Failing => Duration::ZERO,
        };

        let mut reply = Packet::parse(query).ok()?.into_reply();
        // Without these flags, glibc takes an empty answer for a referral and asks the next server.
        reply.set_flags(PacketFlag::AUTHORITATIVE_ANSWER | PacketFlag::RECURSION_AVAILABLE);
        let question = reply.questions.first()?.clone();
        match self.records.get(&question.qname.to_string()) {
            _ if self.service == NameService::Failing => *reply.rcode_mut() = RCODE::ServerFailure,
            None => *reply.rcode_mut() = RCODE::NameError,
            Some(found) if question.qtype == QTYPE::TYPE(TYPE::A) => {
                let data = RData::A((*found).into());
                reply.answers.push(ResourceRecord::new(question.qname, CLASS::IN, 0, data));
            }
            Some(_) => {}
        }
        Some((delay, reply.build_bytes_vec().ok()?))
    }
}

#[cfg(test)]
mod tests {
    use simple_dns::{Name, Question};

    use super::*;

    /// Returns the delay in seconds, the response code and the number of records.
    fn ask(service: NameService, server: usize, name: &str) -> Option<(u64, RCODE, usize)> {
        let zone = Zone { service, records: [("a.test".to_owned(), Ipv4Addr::LOCALHOST)].into() };
        let mut query = Packet::new_query(1);
        let name = Name::new_unchecked(name);
        query.questions.push(Question::new(name, TYPE::A.into(), CLASS::IN.into(), false));
        let query = query.build_bytes_vec().expect("valid query");

        let (delay, reply) = zone.answer(ADDRESSES[server], &query)?;
        let reply = Packet::parse(&reply).expect("valid reply");
        Some((delay.as_secs(), reply.rcode(), reply.answers.len()))
    }

    #[test]
    fn each_state_has_its_answer() {
        assert_eq!(ask(NameService::Healthy, 0, "a.test"), Some((0, RCODE::NoError, 1)));
        assert_eq!(ask(NameService::Healthy, 0, "b.test"), Some((0, RCODE::NameError, 0)));
        assert_eq!(ask(NameService::Slow(2), 1, "a.test"), Some((2, RCODE::NoError, 1)));
        assert_eq!(ask(NameService::FirstDead, 0, "a.test"), None);
        assert_eq!(ask(NameService::FirstDead, 1, "a.test"), Some((0, RCODE::NoError, 1)));
        assert_eq!(ask(NameService::Dead, 1, "a.test"), None);
        assert_eq!(ask(NameService::Failing, 1, "a.test"), Some((0, RCODE::ServerFailure, 0)));
    }
}
