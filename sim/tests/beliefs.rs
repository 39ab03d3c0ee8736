//! Tests the facts that frames add to the servers' own state: phases, stale values and beliefs.

use std::collections::BTreeMap;

use zablab_core::trace::Role;
use zablab_core::types::{Epoch, MonoTime, ServerId};
use zablab_sim::frames::sentence::{SentenceArg, Statement};
use zablab_sim::frames::{
    ClientFrame, EnsembleFrame, EnsemblePhase, Frame, LogEntryState, ServerFrame, VoteField,
    ZnodeFrame,
};
use zablab_sim::lab::Lab;
use zablab_sim::lab::messages::{Request, Source};
use zablab_sim::simulation::ids::Host;

use crate::support::{frames, open};

/// Three servers with S3 as leader, and client `cN` connected to server `N`.
const RUNNING: &str = "given servers 3
given clients c1 c2 c3
start all
run until leads(3) and all(s in all: serving(s)) within 10s
c1: connect 1 timeout 4s
c2: connect 2 timeout 40s
c3: connect 3 timeout 40s
run for 1s
";

/// All frames of a script, as the page receives them.
struct Frames(Vec<Frame>);

impl Frames {
    fn of(script: &str) -> Frames {
        let (mut lab, opened) = open(Source::Played(format!("zablab script 2\n{script}")));
        let rest = frames(&mut lab, 0, 0, opened.view.length);
        Frames(opened.frames.into_iter().chain(rest).collect())
    }

    fn after_election(script: &str) -> Frames {
        Frames::of(&format!("{RUNNING}{script}"))
    }

    /// Every state of a server, with the time at which it began.
    fn states(&self, sid: i64) -> impl DoubleEndedIterator<Item = (MonoTime, &ServerFrame)> {
        let all = self.0.iter().flat_map(|it| it.servers.iter().map(|server| (it.at_us, server)));
        all.filter(move |(_, server)| server.sid == ServerId(sid))
    }

    fn server(&self, sid: i64) -> &ServerFrame {
        self.states(sid).next_back().expect("the server exists").1
    }

    fn client(&self, name: &str) -> &ClientFrame {
        let mut all = self.0.iter().flat_map(|frame| &frame.clients);
        all.rfind(|client| client.name == name).expect("the client exists")
    }

    fn ensemble(&self) -> &EnsembleFrame {
        self.0.iter().rev().find_map(|frame| frame.ensemble.as_ref()).expect("frame 0 has one")
    }

    fn phases(&self) -> Vec<EnsemblePhase> {
        let mut phases: Vec<_> =
            self.0.iter().filter_map(|frame| Some(frame.ensemble.as_ref()?.phase)).collect();
        phases.dedup();
        phases
    }

    fn committed(&self) -> BTreeMap<&str, &ZnodeFrame> {
        let mut tree = BTreeMap::new();
        for changes in self.0.iter().filter_map(|frame| frame.committed.as_ref()) {
            for path in &changes.gone {
                assert!(tree.remove(&**path).is_some(), "{path} was never added");
            }
            tree.extend(changes.znodes.iter().map(|znode| (&*znode.path, znode)));
        }
        tree
    }

    /// The statements whose key starts with `prefix`.
    fn narrated(&self, prefix: &str) -> Vec<&Statement> {
        let statements = self.0.iter().flat_map(|frame| &frame.narration);
        statements.filter(|item| item.sentence.key().starts_with(prefix)).collect()
    }

    fn keys(&self, prefix: &str) -> Vec<&str> {
        self.narrated(prefix).iter().map(|item| item.sentence.key()).collect()
    }
}

fn server_host(sid: i64) -> Host {
    Host::Server(ServerId(sid))
}

#[test]
fn paused_leader_is_deposed_by_its_successor() {
    use EnsemblePhase::{Broadcast, Election, LeaderSilent, NoQuorum, Sync};
    let frames = Frames::after_election("pause 3\nrun for 15s\n");
    let old = frames.server(3);
    let deposed = old.deposed.expect("S3 is deposed");
    assert_eq!((deposed.by, deposed.epoch, deposed.steps_down_us), (ServerId(2), Epoch(2), None));
    assert_eq!((old.paused, old.current_epoch), (true, Some(Epoch(1))));
    assert_eq!(frames.server(2).deposed, None);
    let narrated = frames.narrated("leader.deposed");
    assert_eq!(narrated.iter().filter_map(|item| item.host).collect::<Vec<_>>(), [server_host(2)]);
    assert_eq!(
        frames.phases(),
        [NoQuorum, Election, Sync, Broadcast, LeaderSilent, Election, Sync, Broadcast]
    );
    let EnsembleFrame { leader, epoch, available, up, voters, quorum, .. } = *frames.ensemble();
    assert_eq!((leader, epoch, available), (Some(ServerId(2)), Some(Epoch(2)), true));
    assert_eq!((up, voters, quorum), (3, 3, 2));
}

#[test]
fn partitioned_leader_steps_down_at_the_predicted_time() {
    // The slow clock keeps the old leader in office until after the election.
    let frames = Frames::of(
        "given servers 5\nstart all\nrun until leads(5) and all(s in all: serving(s)) within 10s\n\
         drift-clock 5 -100000\npartition 4,5 from 1,2,3\nrun for 30s\n",
    );
    let predicted = frames.states(5).filter_map(|(_, server)| server.deposed?.steps_down_us);
    let predicted: Vec<MonoTime> = predicted.collect();
    let since_deposed = frames.states(5).skip_while(|(_, server)| server.deposed.is_none());
    let leads =
        |server: &ServerFrame| server.up.as_ref().is_some_and(|up| up.role == Role::Leading);
    let (actual, after) = since_deposed.into_iter().find(|(_, it)| !leads(it)).expect("steps down");
    assert!(!predicted.is_empty() && predicted.iter().all(|at| *at == actual), "{predicted:?}");
    assert_eq!(after.deposed, None);
    assert!(frames.states(4).any(|(_, server)| server.follows_deposed));
    assert!(!frames.server(4).follows_deposed);
    assert!(frames.states(1).all(|(_, server)| !server.follows_deposed));
    assert!(frames.phases().contains(&EnsemblePhase::LeaderCutOff));
    // Six pairs of servers, but one action.
    assert_eq!(frames.keys("cut"), ["cut"]);
    let last_action = frames.0.iter().rev().find_map(|frame| frame.action.as_deref());
    assert_eq!(last_action, Some("partition 4,5 from 1,2,3"));
}

#[test]
fn crashes_change_the_phase_and_keep_the_epoch() {
    let one = Frames::after_election("crash 1\nrun for 1s\n");
    assert_eq!(one.phases().last(), Some(&EnsemblePhase::Broadcast));
    assert_eq!((one.ensemble().up, one.server(1).current_epoch), (2, Some(Epoch(1))));
    let leader = Frames::after_election("crash 3\n");
    assert_eq!(leader.ensemble().phase, EnsemblePhase::LeaderLost);
    let two = Frames::after_election("crash 1,2\nwipe 1\n");
    assert_eq!((two.ensemble().phase, two.ensemble().available), (EnsemblePhase::NoQuorum, false));
    assert_eq!(two.server(1).current_epoch, Some(Epoch(0)));
}

#[test]
fn stale_read_is_narrated_with_its_reason() {
    for (fault, path, key) in [
        ("hold 3 -> 2 COMMIT", "/a", "read.stale.commit"),
        ("partition 2 from 1,3", "/a", "read.stale.cut"),
        ("hold 3 -> 2 PROPOSAL", "/b", "read.stale.missing"),
        (
            "c1: create /c\nrun for 1s\nhold 3 -> 2 COMMIT\nc1: delete /c",
            "/c",
            "read.stale.deleted",
        ),
    ] {
        let frames = Frames::after_election(&format!(
            "c1: create /a \"old\"\nc1: create /same \"x\"\nrun for 1s\n{fault}\n\
             c1: set /a \"new\"\nc1: create /b\nrun for 200ms\n\
             c1: get {path}\nc2: get /same\nc2: get {path}\nrun for 200ms\n"
        ));
        assert_eq!(frames.keys("read.stale"), [key]);
        let item = frames.narrated("read.stale")[0];
        assert_eq!(item.host, Some(server_host(2)));
        assert_eq!((frames.server(1).behind, frames.server(2).behind), (false, true));
        assert!(frames.server(3).log.iter().any(|entry| entry.value.as_deref() == Some("new")));
        assert_eq!(frames.committed()["/a"].data.as_deref(), Some("new"));
        assert_eq!(frames.0.iter().rev().find_map(|it| it.subject.as_deref()), Some(path));
        if path == "/a" {
            assert!(item.sentence.args().0.contains(&("value", SentenceArg::Text("old".into()))));
            let mut sent = frames.0.iter().flat_map(|frame| &frame.sent);
            let reply = sent.rfind(|message| message.kind == "reply").expect("a reply");
            assert_eq!(reply.value.as_deref(), Some("old"));
        }
    }
}

const QUEUE: &str = "c1: lock /l\nrun for 1s\nc2: lock /l\nrun for 1s\nc3: lock /l\nrun for 1s\n";

#[test]
fn lock_queue_has_positions_and_owners() {
    let frames = Frames::after_election(QUEUE);
    let tree = frames.committed();
    let mut ahead = None;
    for (position, name) in (0..).zip(["c1", "c2", "c3"]) {
        let client = frames.client(name);
        let claim = &client.claims[0];
        assert_eq!(
            (claim.held, claim.position, claim.waits_for),
            (position == 0, Some(position), ahead)
        );
        let znode = tree[claim.znode.as_deref().expect("the client has a znode")];
        assert_eq!((znode.owner, znode.sequence), (Some(client.host), Some(position)));
        assert_eq!(claim.token, Some(znode.czxid));
        assert_eq!((&*znode.acl[0].id, &*znode.acl[0].perms), ("world:anyone", "cdrwa"));
        ahead = Some(client.host);
    }
}

#[test]
fn releasing_or_closing_does_not_lose_a_lock() {
    let frames = Frames::after_election(&format!(
        "{QUEUE}c1: unlock /l\nrun for 1s\nc2: close\nrun for 1s\n"
    ));
    let mut clients = frames.0.iter().flat_map(|frame| &frame.clients);
    assert!(clients.all(|it| !it.expired_unaware && it.claims.iter().all(|claim| !claim.lost)));
    assert!(frames.client("c3").claims[0].held);
}

#[test]
fn holder_whose_release_is_committed_holds_nothing() {
    for (verb, unlock) in [("lock", "unlock /l"), ("herd-lock", "herd-unlock /l")] {
        for release in [unlock, "close"] {
            // C1 does not get the reply.
            let frames = Frames::after_election(&format!(
                "c1: {verb} /l\nrun for 1s\nc2: {verb} /l\nrun for 1s\n\
                 c1: {release}\nrun for 1ms\nc1: pause\nrun for 1s\n"
            ));
            assert!(frames.client("c2").claims[0].held, "{verb}, {release}");
            assert_eq!(frames.client("c1").claims, [], "{verb}, {release}");
        }
    }
}

#[test]
fn repeated_lock_commands_keep_the_claim() {
    for kind in ["", "herd-"] {
        let held = |commands: &[&str]| {
            let line =
                |it: &&str| format!("{}\nrun for 1s\n", it.replace(": ", &format!(": {kind}")));
            let frames = Frames::after_election(&commands.iter().map(line).collect::<String>());
            frames.client("c2").claims.first().map(|claim| claim.held)
        };
        let (first, second) = ("c1: lock /l", "c2: lock /l");
        assert_eq!(held(&[first, second, second]), Some(false));
        assert_eq!(held(&[first, second, second, "c1: unlock /l"]), Some(true));
        assert_eq!(held(&[first, "c2: lock /l try"]), None);
        assert_eq!(held(&[second, second, "c2: unlock /l"]), Some(true));
        assert_eq!(held(&[second, second, "c2: unlock /l", "c2: unlock /l"]), None);
    }
}

#[test]
fn lock_deleted_by_another_client_stays_lost_during_a_call() {
    let frames = Frames::after_election(
        "c1: herd-lock /l\nrun for 1s\nc2: delete /l\nrun for 1s\nc1: get /\nrun for 1s\n",
    );
    assert!(frames.client("c1").claims[0].lost);
    assert_eq!(frames.keys("lock."), ["lock.lost"]);
}

#[test]
fn paused_holder_keeps_a_stale_belief_until_it_resumes() {
    for (verb, keys) in [
        ("lock", ["lock.lost", "lock.two.holders"]),
        ("run-for-master", ["master.lost", "master.two"]),
    ] {
        let script = format!(
            "c1: {verb} /l\nrun for 1s\nc2: {verb} /l\nrun for 1s\nc1: pause\nrun for 10s\n"
        );
        let frames = Frames::after_election(&script);
        let (old, new) = (frames.client("c1"), frames.client("c2"));
        assert!(old.expired_unaware && old.claims[0].held && old.claims[0].lost);
        assert!(!new.expired_unaware && new.claims[0].held && !new.claims[0].lost);
        assert!(old.claims[0].token.is_some() && old.claims[0].token < new.claims[0].token);
        assert_eq!(
            frames.narrated("session.expired")[0].sentence.args().0[0],
            ("client", SentenceArg::Hosts(vec![old.host]))
        );
        assert_eq!([frames.keys("lock."), frames.keys("master.")].concat(), keys);
        let resumed = Frames::after_election(&format!("{script}c1: resume\nrun for 10s\n"));
        assert!(!resumed.client("c1").expired_unaware && resumed.client("c1").claims.is_empty());
    }
}

#[test]
fn vote_switch_names_the_deciding_field() {
    for (given, winner, field) in [
        ("", 2, VoteField::Id),
        ("given log all: (1,1)\ngiven log 1: (1,2)\n", 1, VoteField::Zxid),
        (
            "given log all: (1,1)\ngiven current-epoch 1: 2\ngiven accepted-epoch 1: 2\n",
            1,
            VoteField::Epoch,
        ),
    ] {
        let frames = Frames::of(&format!("given servers 3\n{given}start 1..2\nrun for 1s\n"));
        let decisions = frames.0.iter().filter_map(|frame| frame.compared.as_ref()).flatten();
        let switches = decisions.filter(|decision| decision.switched);
        let switches: Vec<_> = switches
            .map(|it| (it.sid.0, it.loser.leader.0, it.winner.leader.0, it.field))
            .collect();
        assert_eq!(switches, [(3 - winner, 3 - winner, winner, field)]);
        for sid in [1, 2] {
            let lead = frames.states(sid).find_map(|(_, server)| server.vote_lead).expect("a lead");
            assert_eq!((lead.winner.leader.0, lead.field), (winner, field));
            assert_eq!(frames.server(sid).vote_lead, None);
        }
        let mut sent = frames.0.iter().flat_map(|frame| &frame.sent);
        assert!(sent.all(|message| message.vote.map(|vote| vote.leader) == message.ballot));
    }
}

#[test]
fn a_former_leader_competes_with_the_start_of_its_epoch() {
    let frames = Frames::of(
        "given log all: (1,1)\nstart 1,2\nrun for 1s\nstart 3\nrun for 1s\ncrash 1\n\
         force-election\nrun for 5s\n",
    );
    let lead = frames.states(3).filter_map(|(_, it)| it.vote_lead).next_back().expect("a lead");
    assert_eq!((lead.winner.leader.0, lead.loser.leader.0, lead.field), (2, 3, VoteField::Zxid));
}

#[test]
fn a_follower_that_is_cut_off_is_not_narrated_as_paused() {
    let pauses = |fault: &str| {
        let frames = Frames::after_election(&format!("{fault} for 15s\nrun for 20s\n"));
        format!("{:?}", frames.0).contains("PauseDetected")
    };
    assert_eq!([pauses("isolate 1"), pauses("pause 1")], [false, true]);
}

#[test]
fn wrongly_applied_transaction_is_shown_as_applied() {
    let frames = Frames::of(
        "given servers 3
given bug M11
given commit-log-count 3
given log-diff 0
given log all: (1,1) create /color \"red\"
given log all: (1,2)
given log 1: (1,3) set /color \"blue\"
given log 2,3: (2,1)
start 2,3
run until leads(3) and serving(2) within 20s
expect-violation L2
expect-violation L3
expect-violation Z13
expect-violation Z15
expect-violation Z3
start 1
run until serving(1) within 5s
expect data(1, /color) == \"blue\"
",
    );
    let states: Vec<_> = frames.server(1).log.iter().map(|entry| entry.state).collect();
    assert!(states.ends_with(&[LogEntryState::Applied; 2]), "{states:?}");
}

#[test]
fn log_positions_align_across_servers() {
    let frames = Frames::after_election(
        "c1: create /n- sequential times 30\nrun for 1s\ncrash 2\n\
         c1: create /n- sequential times 5\nrun for 1s\n",
    );
    for sid in 1..=3 {
        let server = frames.server(sid);
        assert_eq!(server.log_index + 1, u64::from(server.log[0].zxid.counter()));
    }
}

#[test]
fn large_tree_is_sent_completely_and_incrementally() {
    let frames = Frames::after_election("c3: create /n- sequential times 1200\nrun for 5s\n");
    assert_eq!(frames.committed().keys().filter(|path| path.starts_with("/n-")).count(), 1200);
    let later = frames.0.iter().skip_while(|frame| frame.clients.is_empty() || frame.position == 0);
    let znodes: usize = later.flat_map(|frame| &frame.trees).map(|tree| tree.znodes.len()).sum();
    // Each server sends each new znode and at most one update of its parent.
    assert!((3 * 1200..=3 * 2 * 1200).contains(&znodes), "{znodes}");
}

#[test]
fn full_disk_and_one_way_partition_are_explained() {
    let full = Frames::after_election("crash 1\nwipe 1\nfill-disk 1\nstart 1\n");
    assert_eq!(full.keys("refused"), ["refused.full"]);
    for link in ["3 -> 1", "1 -> 3"] {
        let one_way = Frames::after_election(&format!("partition {link}\nrun for 30s\n"));
        let keys = one_way.keys("vote.news");
        assert_eq!(keys.last().map(|key| &**key), Some("vote.news.unreachable"), "{link}");
        // S2 follows S3, so S1 is not compared with it.
        assert_eq!(one_way.server(1).vote_lead, None, "{link}");
    }
}

#[test]
fn paxos_has_phases_and_working_links() {
    use EnsemblePhase::{Accept, Chosen, Idle, Prepare};
    let frames = Frames::of(
        "given paxos acceptors 3\ngiven paxos proposers 1\ncrash A3\npartition P1 from A2\nheal\n\
         P1: propose \"v\"\nrun for 1s\n",
    );
    assert!(frames.phases().ends_with(&[Idle, Prepare, Accept, Chosen]));
    let ensemble = frames.ensemble();
    assert_eq!((ensemble.up, ensemble.voters, ensemble.quorum), (2, 3, 2));
    let from_proposer = ensemble.links.iter().filter(|link| link.from == server_host(11));
    assert_eq!(from_proposer.map(|link| link.to).collect::<Vec<_>>(), [1, 2].map(server_host));
}

#[test]
fn tick_below_one_millisecond_is_rejected() {
    let script = "zablab script 2\ngiven servers 3\ngiven tick 0ms\n".to_owned();
    let problem = Lab::new().handle(Request::Open(Source::Played(script))).expect_err("rejected");
    assert_eq!(problem.line, Some(3));
}

#[test]
fn long_pipeline_lists_only_its_oldest_and_newest_calls() {
    let frames = Frames::after_election("c1: create /item- sequential times 100\n");
    let id = |call: &str| call.parse::<u64>().expect("call ids are numbers");
    let pending = &frames.client("c1").pending;
    assert_eq!(pending.len(), 16);
    assert_eq!(id(&pending[15].call) - id(&pending[0].call), 99);
}

#[test]
fn narration_does_not_state_the_usual_reason_where_it_is_false() {
    let damaged = "c1: create /a\nrun for 1s\ncrash 1\nlose-sectors 1 1";
    let waiting = "c1: lock /l\nrun for 1s\nc2: lock /l\nrun for 1s\nc2: create /log";
    let start = |given| Frames::of(&format!("given servers 3\n{given}\nstart all\nrun for 1s\n"));

    let observed = start("given observers 3");
    assert!(
        observed.narrated("vote.candidate").iter().any(|item| item.host == Some(server_host(3)))
    );
    let older = start("given election-alg 1");
    assert!(older.keys("vote.adopted").iter().all(|key| key.ends_with("outdated")));
    assert!(older.keys("elected").is_empty());
    assert!(older.keys("vote").contains(&"vote.reordered.id"));
    assert_eq!(Frames::after_election(damaged).keys("sectors"), ["sectors.lost"]);
    assert!(Frames::after_election("lose-sectors 1 1").keys("sectors").is_empty());
    assert_eq!(Frames::after_election(waiting).keys("client.asks").last(), Some(&"client.asks"));
    let paxos = Frames::of("given paxos peers 3\ncrash A1\nstart A1\n");
    assert_eq!(paxos.keys("started").last(), Some(&"started.paxos"));
    let early = Frames::of(&format!("given bug M33\n{RUNNING}"));
    assert_eq!(early.keys("acked.self").first(), Some(&"acked.self.unwritten"));
}

#[test]
fn narration_shows_an_ignored_truncation_and_no_vote_from_a_duplicate_id() {
    let play = |text: &str| Frames::of(text.trim_start_matches("zablab script 2\n"));
    let ignored = play(include_str!("../../lessons/scenarios/storage/bug-trunc-error-ignored.txt"));
    assert_eq!(ignored.keys("truncation"), ["truncation.unwritten"]);

    let duplicate = Frames::after_election("crash 2\nmyid 2 is 1\nstart 2\nrun for 20s");
    assert_eq!(duplicate.keys("vote.same"), Frames::after_election("").keys("vote.same"));
}

#[test]
fn a_shortened_value_ends_with_an_ellipsis() {
    for (len, end) in [(40, ""), (41, "…")] {
        let script = format!("c1: create /a \"{}\"\nc1: get /a\nrun for 1s", "值".repeat(len));
        let expected = ("value", SentenceArg::Text("值".repeat(40) + end));
        assert!(
            Frames::after_election(&script).narrated("client.value")[0]
                .sentence
                .args()
                .0
                .contains(&expected)
        );
    }
}
