//! Checks that both implementations keep serving clients that send more than they can execute.
//!
//! A server that starves a client or deadlocks with it fails at a socket's timeout.

use std::io::{self, Write};
use std::net::{Shutdown, TcpStream};
use std::thread::{self, Scope};

use zablab_core::types::Xid;
use zablab_core::wire::client::{Request, encode_request};
use zablab_harness::requests::{create, get_data, set_data};

use super::cluster::{CLIENT_SERVER, Cluster, FIRST_LEADER, RUNNING};
use super::sockets::Implementation;

const SETTINGS: &str = "syncLimit=120";
const LARGE: usize = 1_000_000;

#[test]
fn overload_is_survived_as_on_zookeeper() {
    for program in [Implementation::Zablab, Implementation::ZooKeeper] {
        let cluster = Cluster::start(program, SETTINGS, 0);
        let mut bystander = cluster.open_session(FIRST_LEADER);
        bystander.expect_success(&create("/small"));
        bystander.expect_success(&create("/large"));
        bystander.expect_success(&set_data("/large", LARGE));

        send_before_reading(&cluster);
        write_large_values_at_once(&cluster);
        use_a_flooded_server(&cluster, &get_data("/small"));
        use_a_flooded_server(&cluster, &set_data("/small", 1));
        // Any election would have closed this connection.
        bystander.expect_success(&get_data("/small"));
    }
}

/// Sends more than the sockets can hold in either direction before it reads the first reply.
fn send_before_reading(cluster: &Cluster) {
    let mut session = cluster.open_session(CLIENT_SERVER);
    for request in [get_data("/large"), set_data("/large", LARGE)] {
        for _ in 0..20 {
            session.send(&request).expect("the server reads");
        }
    }
    for xid in 1..=40 {
        let header = session.next_header().expect("the connection stays open");
        assert_eq!((header.xid, header.err), (Xid(xid), 0));
    }
}

/// Writes more through each server than Zablab lets it have outstanding.
fn write_large_values_at_once(cluster: &Cluster) {
    let servers = RUNNING.repeat(12);
    let sessions: Vec<_> = servers.iter().map(|id| cluster.open_session(*id)).collect();
    thread::scope(|scope| {
        for mut session in sessions {
            scope.spawn(move || session.expect_success(&set_data("/large", LARGE)));
        }
    });
}

/// Reads and writes as a quiet client, while older connections pipeline `request` without end.
fn use_a_flooded_server(cluster: &Cluster, request: &Request) {
    let open = || cluster.open_session(CLIENT_SERVER).stream;
    let busy: Vec<TcpStream> = (0..20).map(|_| open()).collect();
    let mut quiet = cluster.open_session(CLIENT_SERVER);

    thread::scope(|scope| {
        for stream in &busy {
            flood(scope, stream, request);
        }
        let calls = scope.spawn(|| {
            for _ in 0..3 {
                quiet.expect_success(&set_data("/small", 10_000));
                quiet.expect_success(&set_data("/small", 1));
                quiet.expect_success(&get_data("/small"));
            }
        });

        // The flood must also end if the quiet client has failed.
        let result = calls.join();
        for stream in &busy {
            let _ = stream.shutdown(Shutdown::Both);
        }
        result.expect("the quiet client is served");
    });
}

/// Sends `request` and discards the replies until the stream is shut down.
fn flood<'scope>(scope: &'scope Scope<'scope, '_>, stream: &'scope TcpStream, request: &Request) {
    let batch: Vec<u8> = (1..=1000).flat_map(|xid| encode_request(Xid(xid), request)).collect();
    let (mut reader, mut writer) = (stream, stream);
    writer.write_all(&batch).expect("the socket takes the first batch");
    scope.spawn(move || while writer.write_all(&batch).is_ok() {});
    scope.spawn(move || io::copy(&mut reader, &mut io::sink()));
}
