//! A learner keeps its committed data, and stops only for a leader that lacks it. The leader here
//! also sends the misleading TRUNC and digests that ZooKeeper can.

use zablab_core::storage::Write;
use zablab_core::storage::mark::CommitBound;
use zablab_core::storage::snapshot::encode_snap_stream;
use zablab_core::types::Epochs;

use super::*;

const RULES: &str = "sync.keep_committed=on\nsync.check_digests=on\nsync.keep_standalone_data=on\n";

/// A history of epoch 1, built from commands such as `create /a`, `set /a`, `delete /a`, `acl /a`
/// and `session`. Two histories have the same transactions as far as their commands are equal.
#[derive(Clone)]
struct Txns {
    database: Database,
    records: Vec<LogRecord>,
}

impl Txns {
    fn of(commands: &str) -> Txns {
        let mut txns = Txns { database: Database::initial(), records: Vec::new() };
        let mut time = 0;
        for (counter, command) in (1..).zip(commands.split(", ")) {
            time += i64::from(crc32fast::hash(command.as_bytes()));
            let zxid = Zxid::new(Epoch(1), counter);
            let session = SessionId(counter.into());
            let header = TxnHeader { session, cxid: Xid(0), zxid, time: WallMs(time) };
            let txn = txns.txn(command);
            assert_eq!(txns.database.apply(&header, &txn).error, 0, "{command}");
            txns.records.push(txn::record(header, txn, Some(txns.database.tree.digest())));
        }
        txns
    }

    fn txn(&self, command: &str) -> Txn {
        let Some((verb, path)) = command.split_once(' ') else {
            return Txn::CreateSession { timeout_ms: 4000 };
        };
        let znode = || self.database.tree.get(path).expect("the znode exists");
        let path = path.into();
        match verb {
            "set" => {
                Txn::SetData { path, data: None, version: znode().version + 1, reconfig: false }
            }
            "acl" => Txn::SetAcl { path, acl: Vec::new(), version: znode().aversion + 1 },
            "delete" => Txn::Delete { path, container: false },
            _ => Txn::Create(CreateTxn {
                path,
                data: None,
                acl: Vec::new(),
                kind: CreateKind::Create,
                ephemeral: verb == "ephemeral",
                parent_cversion: -1,
            }),
        }
    }

    fn last(&self) -> Zxid {
        self.database.last_zxid
    }
}

/// Server 1, which has accepted epoch 1 from its leader, server 3.
struct Follower {
    server: Server,
    conn: ConnId,
    /// The zxid in the last ACKEPOCH.
    reported: Zxid,
    writes: Vec<Write>,
    halt: Option<String>,
}

impl Follower {
    /// Starts with `own`, of which the first `committed` transactions are known to be committed.
    fn member(own: &Txns, committed: u32) -> Follower {
        Follower::start(own, CommitBound { zxid: Zxid::new(Epoch(1), committed), is_sole: false })
    }

    fn sole(own: &Txns) -> Follower {
        Follower::start(own, CommitBound { zxid: Zxid::ZERO, is_sole: true })
    }

    fn start(own: &Txns, bound: CommitBound) -> Follower {
        let recovered = Recovered {
            epochs: Epochs { accepted: Epoch(1), current: Epoch(1) },
            oldest: Zxid::ZERO,
            commit_bound: Some(bound),
            ..Recovered::from_snapshot(own.database.clone())
        };
        let (mut server, _) = Server::start_on(recovered, &format!("{RULES}{ZOO_CFG}"), 1);
        let voter = server.accept_voter(3, "three");
        let vote = Vote {
            leader: ServerId(3),
            zxid: Zxid::new(Epoch(1), 99),
            election_epoch: ElectionEpoch(1),
            peer_epoch: Epoch(1),
        };
        server.bytes(voter, Notification::new(PeerState::Looking, vote, Bytes::new()).encode());
        let effects = server.wait_ms(1000);

        let mut follower =
            Follower { server, conn: voter, reported: Zxid::ZERO, writes: Vec::new(), halt: None };
        follower.observe(effects);
        follower
    }

    /// Notes the writes, and answers a new connection up to ACKEPOCH.
    fn observe(&mut self, effects: Vec<Effect>) {
        if let [(conn, _)] = dialed(&effects, PortKind::Quorum)[..] {
            self.conn = conn;
            self.server.open_connection(conn, PortKind::Quorum);
            self.reported = packets(&self.server.begin_epoch(conn), conn)[0].zxid;
        }
        for effect in effects {
            match effect {
                Effect::Persist { write, .. } => self.writes.push(write),
                Effect::Halt { why } => self.halt = Some(why.text),
                _ => {}
            }
        }
    }

    fn receive(&mut self, kind: PacketKind, zxid: Zxid, data: Option<Bytes>) {
        let effects = self.server.packet(self.conn, kind, zxid, data);
        self.observe(effects);
    }

    fn propose(&mut self, record: &LogRecord) {
        self.receive(PacketKind::Proposal, record.zxid(), Some(record.encoded.clone()));
    }

    fn commit(&mut self, record: &LogRecord) {
        self.propose(record);
        self.receive(PacketKind::Commit, record.zxid(), None);
    }

    fn finish_sync(&mut self) {
        self.receive(PacketKind::NewLeader, BEGIN, None);
        self.receive(PacketKind::UpToDate, QuorumPacket::NO_ZXID, None);
    }

    fn empty_diff(&mut self) {
        self.receive(PacketKind::Diff, self.reported, None);
        self.finish_sync();
    }

    fn snap(&mut self, offered: &Txns) {
        self.receive(PacketKind::Snap, offered.last(), None);
        self.server.bytes(self.conn, encode_snap_stream(&offered.database).flatten().collect());
        self.finish_sync();
    }

    fn wants_snapshot(&self) -> bool {
        self.reported == QuorumPacket::NO_ZXID
    }

    fn has_changed_history(&self) -> bool {
        self.writes.iter().any(|write| {
            matches!(
                write,
                Write::Append { .. } | Write::Truncate { .. } | Write::InstallSnapshot { .. }
            )
        })
    }

    /// Returns the loss for which the server has stopped, or `None` if it serves.
    fn loss(&self) -> Option<&str> {
        let Some(why) = &self.halt else {
            assert!(self.server.endpoint.is_serving(), "{:?}", self.server.events);
            return None;
        };
        assert!(matches!(self.writes.last(), Some(Write::SetDiverged(_))));
        assert!(!self.has_changed_history());
        Some(why.split_once("lacks: ")?.1.split_once(". ")?.0)
    }
}

fn with_wrong_digest(record: &LogRecord) -> LogRecord {
    txn::record(record.header, record.txn.clone(), Some(1))
}

#[test]
fn a_member_stops_for_a_snapshot_that_lacks_a_committed_change() {
    for (own, offered, loss) in [
        ("create /a, create /b", "create /a", "the znode /b"),
        ("create /a", "create /b", "the znode /a"),
        ("create /a", "create /b, create /c", "a change of the children of /"),
        ("session, create /a", "create /b, create /a, create /c", "the znode /a"),
        ("create /a", "session, create /a", "a change of the children of /"),
        ("create /a", "session, session, create /b", "a change of the children of /"),
        ("create /a, set /a", "create /a, session, session", "the data of /a"),
        ("create /a, set /a", "create /a, session, set /a", "the data of /a"),
        ("create /a, delete /a", "create /a, session, create /b", "a change of the children of /"),
        ("create /a, acl /a", "create /a, session, session", "the ACL of /a"),
        ("create /a, ephemeral /a/lock", "create /a", "the znode /a/lock"),
        ("create /zookeeper/quota/a", "session", "the znode /zookeeper/quota/a"),
    ] {
        let own = Txns::of(own);
        let mut follower = Follower::member(&own, own.last().counter());
        follower.snap(&Txns::of(offered));
        assert_eq!(follower.loss(), Some(loss), "{offered}");
    }
}

#[test]
fn a_member_follows_any_continuation_of_its_committed_changes() {
    let shared = "create /a, create /a/b, set /a, acl /a";
    let tails = [
        "session",
        "set /a",
        "acl /a, acl /a",
        "create /c",
        "delete /a/b",
        "delete /a/b, create /a/b",
        "delete /a/b, delete /a, create /a, create /c",
    ];
    for own in tails {
        for offered in tails {
            let mut follower = Follower::member(&Txns::of(&format!("{shared}, {own}")), 4);
            follower.snap(&Txns::of(&format!("{shared}, {offered}")));
            assert_eq!(follower.loss(), None, "{own} and {offered}");
        }
    }
}

#[test]
fn a_member_gives_up_committed_sessions() {
    let mut follower = Follower::member(&Txns::of("create /a, session, session"), 3);
    follower.receive(PacketKind::Trunc, Zxid::new(Epoch(1), 2), None);
    follower.receive(PacketKind::NewLeader, BEGIN, None);
    assert!(follower.wants_snapshot() && !follower.has_changed_history());

    follower.snap(&Txns::of("create /a, set /a"));
    assert_eq!(follower.loss(), None);
}

#[test]
fn a_trunc_below_the_bound_removes_nothing_that_the_leader_sends_again() {
    let own = Txns::of("create /a, set /a, set /a, set /a");
    let mut follower = Follower::member(&own, 3);
    follower.receive(PacketKind::Trunc, FIRST, None);
    follower.commit(&own.records[1]);
    assert!(!follower.has_changed_history());

    follower.commit(&own.records[2]);
    let kept = own.records[2].zxid();
    assert!(matches!(follower.writes[..], [Write::Truncate { after }] if after == kept));
}

#[test]
fn a_foreign_transaction_is_neither_logged_nor_acknowledged() {
    let foreign = Txns::of("create /b, session");
    // Its leader's claim protects even a history that this server does not know to be committed.
    let mut follower = Follower::member(&Txns::of("create /a"), 0);
    follower.empty_diff();
    follower.propose(&foreign.records[1]);
    assert!(follower.wants_snapshot() && !follower.server.endpoint.is_serving());
    assert_eq!(follower.server.view().stats.digest_mismatches, 1);

    follower.snap(&foreign);
    assert_eq!(follower.loss(), Some("the znode /a"));
}

#[test]
fn deletions_explain_a_tree_without_shared_znodes_only_if_the_digest_may_be_wrong() {
    for (path, loss) in [("/a", Some("the znode /a")), ("/配置", None)] {
        let offered = Txns::of("create /b, session, delete /b");
        let mut follower = Follower::member(&Txns::of(&format!("create {path}")), 1);
        follower.empty_diff();
        follower.propose(&offered.records[1]);
        follower.snap(&offered);
        assert_eq!(follower.loss(), loss);
    }
}

#[test]
fn wrong_digests_cost_one_snapshot_per_epoch() {
    let all = Txns::of("create /a, set /a, set /a, set /a");
    let mut follower = Follower::member(&Txns::of("create /a"), 1);
    follower.empty_diff();
    follower.propose(&with_wrong_digest(&all.records[1]));
    follower.snap(&Txns::of("create /a, set /a"));

    let conn = follower.conn;
    for record in &all.records[2..] {
        follower.commit(&with_wrong_digest(record));
        for _ in 0..5 {
            follower.server.wait_ms(5000);
            follower.receive(PacketKind::Ping, Zxid::ZERO, None);
        }
    }
    assert_eq!((follower.loss(), follower.conn), (None, conn));
    assert_eq!(follower.server.view().stats.digest_mismatches, 3);
}

#[test]
fn a_mismatch_after_a_match_raises_a_doubt_only_if_it_lasts() {
    let all = Txns::of("create /a, set /a, set /a, set /a, set /a, set /a");
    let mut follower = Follower::member(&Txns::of("create /a"), 1);
    follower.empty_diff();
    for (record, is_right) in all.records[1..].iter().zip([true, false, true, false, false]) {
        assert!(!follower.wants_snapshot(), "before {}", record.zxid());
        follower.commit(&if is_right { record.clone() } else { with_wrong_digest(record) });
        for _ in 0..4 {
            follower.server.now.mono = follower.server.now.mono.plus_ms(5000);
            follower.receive(PacketKind::Ping, Zxid::ZERO, None);
        }
    }
    assert!(follower.wants_snapshot());

    let is_mismatch = |event: &&Event| matches!(event, Event::DigestMismatch { .. });
    assert_eq!(follower.server.events.iter().filter(is_mismatch).count(), 2);
}

#[test]
fn a_sole_history_is_given_up_only_for_an_evident_copy() {
    for (own, offered, loss) in [
        ("create /a", "create /b", Some("the znode /a")),
        ("create /a", "session, create /b, delete /b", Some("the znode /a")),
        ("create /a, create /b", "create /a, session", Some("the znode /b")),
        ("create /a, create /b", "create /a, create /b, delete /b", None),
        ("session, ephemeral /a, create /b, delete /b", "create /c", None),
        ("set /", "session", Some("the data of /")),
    ] {
        let mut follower = Follower::sole(&Txns::of(own));
        follower.receive(PacketKind::Diff, follower.reported, None);
        follower.receive(PacketKind::NewLeader, BEGIN, None);
        assert!(follower.wants_snapshot());

        follower.snap(&Txns::of(offered));
        assert_eq!(follower.loss(), loss, "{own} and {offered}");
    }
}

#[test]
fn a_matching_digest_shows_a_copy_whose_znodes_are_all_deleted() {
    let copy = Txns::of("create /a, delete /a");
    let mut follower = Follower::sole(&Txns::of("create /a"));
    follower.receive(PacketKind::Diff, copy.last(), None);
    follower.propose(&copy.records[1]);
    follower.snap(&copy);
    assert_eq!(follower.loss(), None);
}

#[test]
fn a_diverged_server_opens_no_port() {
    let divergence = Some("the cause".to_owned());
    let recovered = Recovered { divergence, ..Recovered::from_snapshot(Database::initial()) };
    let (_, effects) = Server::start_on(recovered, ZOO_CFG, 1);
    assert!(matches!(&effects[..], [Effect::Halt { why }] if why.text.starts_with("the cause. ")));
}
