//! Tests clients that resume their session while requests of an earlier connection are pending.

use super::*;

impl Server {
    fn resume(&mut self, conn: ConnId, session: &ConnectResponse) {
        let request = connect_request(session.session, session.password.clone());
        assert_eq!(replies(&self.send_connect(conn, &request), conn).len(), 1);
    }

    fn pipeline(&mut self, conn: ConnId, requests: &[Request]) -> Vec<Effect> {
        let frames = requests.iter().zip(1..).map(|(it, xid)| encode_request(Xid(xid), it));
        self.bytes(conn, frames.flatten().collect())
    }
}

/// Returns the xid and the error code of each reply on `conn`.
fn results(effects: &[Effect], conn: ConnId) -> Vec<(i32, i32)> {
    replies(effects, conn).iter().map(header).map(|it| (it.xid.0, it.err)).collect()
}

/// kazoo numbers the requests of every connection from 1.
#[test]
fn reused_xids_get_their_own_results() {
    let mut server = Server::start();
    let session = server.connect();
    let sync = Request::Sync { path: "/".into() };
    let requests = [create("/a"), exists("/a"), sync, create("/b")];
    server.pipeline(CLIENT, &requests);

    // The second connection is closed too, before the third one repeats the writes.
    server.handle_input(Input::ConnDown { conn: CLIENT });
    server.resume(OTHER, &session);
    server.pipeline(OTHER, &[create("/c")]);
    let third = ConnId(3);
    server.resume(third, &session);
    let written = server.pipeline(third, &requests);

    let failed = ErrorCode::NodeExists.to_wire();
    let answered = server.sync_disk(&written);
    assert_eq!(results(&answered, third), [(1, failed), (2, 0), (3, 0), (4, failed)]);
    assert_eq!(results(&answered, OTHER), []);
}

#[test]
fn reads_wait_for_the_writes_of_an_earlier_connection() {
    let mut server = Server::start();
    let session = server.connect();
    let written = server.pipeline(CLIENT, &[create("/a")]);
    server.resume(OTHER, &session);

    let asked = server.pipeline(OTHER, &[exists("/a"), exists("/b"), create("/b")]);
    assert_eq!(results(&asked, OTHER), []);
    let missing = ErrorCode::NoNode.to_wire();
    assert_eq!(results(&server.sync_disk(&written), OTHER), [(1, 0), (2, missing)]);
    assert_eq!(results(&server.sync_disk(&asked), OTHER), [(3, 0)]);
}

#[test]
fn writes_that_commit_without_a_connection_block_nothing() {
    let mut server = Server::start();
    let session = server.connect();
    let written = server.pipeline(CLIENT, &[create("/a"), exists("/a")]);
    server.handle_input(Input::ConnDown { conn: CLIENT });

    server.sync_disk(&written);
    server.resume(OTHER, &session);
    assert_eq!(results(&server.pipeline(OTHER, &[exists("/a")]), OTHER), [(1, 0)]);
}
