//! A rolling upgrade from an earlier release under load, and the way back. `cargo xtask upgrade`
//! builds that release and runs this test.

mod writer;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use bytes::Bytes;
use zablab_core::wire::client::{Request, Response};
use zablab_core::wire::records::Stat;
use zablab_harness::{Ensemble, Fault, Program, RawSession, zablab};

use self::writer::{Writer, data_of};
use crate::peers::{IDS, three_servers};

/// These make each release take snapshots and read the other's, and allow a DIFF from the log.
const SETTINGS: &str = "snapCount=2000\nsnapshotSizeFactor=0.33\n";
/// The number of writes that each client completes in every state of the ensemble.
const WRITES_PER_STATE: usize = 30;
/// The same for a long outage, which exceeds the transactions that a leader keeps in memory.
const WRITES_PER_LONG_OUTAGE: usize = 200;

/// The data and stat of each znode.
type Tree = BTreeMap<String, (Option<Bytes>, Stat)>;

/// When the leader's turn comes. Together, both orders let each release lead the other.
#[derive(Clone, Copy, Debug)]
enum Order {
    LeaderFirst,
    LeaderLast,
}

#[test]
#[ignore = "needs the server of an earlier release; run `cargo xtask upgrade`"]
fn a_rolling_upgrade_and_downgrade_lose_no_write_and_no_session() {
    let previous = std::env::var_os("ZABLAB_PREVIOUS").expect("ZABLAB_PREVIOUS names a server");
    let previous = PathBuf::from(previous);
    let mut ensemble = three_servers();
    for id in IDS {
        ensemble.set_program(id, Program::Zablab(previous.clone()));
    }
    ensemble.start_in_order(SETTINGS);
    let ports = IDS.map(|id| ensemble.port(id));
    let writers: Vec<Writer> = (0..2 * IDS.len()).map(|id| Writer::start(id, ports)).collect();

    let mut restarts = 0;
    for stop in [Fault::Stop, Fault::Crash] {
        for order in [Order::LeaderLast, Order::LeaderFirst] {
            for binary in [zablab(), &previous] {
                println!("{stop}, {order:?}: switching to {}", binary.display());
                roll(&mut ensemble, &writers, binary, stop, order);
                restarts += IDS.len();
            }
        }
    }

    let results: Vec<_> = writers.into_iter().map(Writer::finish).collect();
    let trees = IDS.map(|id| read_tree(ensemble.connect(id)));
    for (id, tree) in IDS.iter().zip(&trees) {
        let differs = |path: &&String| tree.get(*path) != trees[0].get(*path);
        let difference = tree.keys().chain(trees[0].keys()).find(differs);
        assert_eq!(difference, None, "the trees of servers 1 and {id} differ");
    }
    let tree = &trees[0];
    for result in &results {
        for path in &result.acknowledged {
            let data = tree.get(path).and_then(|(data, _)| data.clone());
            assert_eq!(data, Some(data_of(path)), "the acknowledged write of {path} is lost");
        }
        let owner = tree.get(&result.ephemeral).map(|(_, stat)| stat.ephemeral_owner);
        assert_eq!(owner, Some(result.session), "{} has lost its session", result.ephemeral);
    }
    let writes: usize = results.iter().map(|result| result.acknowledged.len()).sum();
    println!(
        "{restarts} restarts kept all {writes} acknowledged writes and all {} sessions",
        results.len()
    );
}

/// Restarts the servers with `binary`, one at a time.
fn roll(ensemble: &mut Ensemble, writers: &[Writer], binary: &Path, stop: Fault, order: Order) {
    let leader = ensemble.wait_until_all_serve();
    let mut ids = IDS;
    match order {
        Order::LeaderFirst => ids.sort_by_key(|id| *id != leader),
        Order::LeaderLast => ids.sort_by_key(|id| *id == leader),
    }
    let outages = [WRITES_PER_STATE, WRITES_PER_LONG_OUTAGE, WRITES_PER_STATE];
    for (id, writes_while_down) in ids.into_iter().zip(outages) {
        ensemble.inject(stop, &[id]);
        wait_for_writes(writers, writes_while_down);
        ensemble.set_program(id, Program::Zablab(binary.to_owned()));
        ensemble.serve_with(id, SETTINGS);
        wait_for_writes(writers, WRITES_PER_STATE);
    }
}

/// Waits until every writer has completed `count` more writes.
fn wait_for_writes(writers: &[Writer], count: usize) {
    let targets: Vec<usize> = writers.iter().map(|writer| writer.completed() + count).collect();
    for (writer, target) in writers.iter().zip(targets) {
        writer.wait_until(target);
    }
}

/// Reads the whole tree of one server, after a `sync`.
fn read_tree(mut client: RawSession) -> Tree {
    let mut ask = |request| client.execute(&request).expect("the request succeeds");
    ask(Request::Sync { path: "/".into() });

    let mut tree = Tree::new();
    let mut pending = vec!["/".to_owned()];
    while let Some(path) = pending.pop() {
        let read = Request::GetData { path: path.as_str().into(), watch: false };
        let Response::Data { data, stat } = ask(read) else { panic!("expected data") };
        if stat.num_children > 0 {
            let list = Request::GetChildren { path: path.as_str().into(), watch: false };
            let Response::Children(names) = ask(list) else { panic!("expected children") };
            let parent = path.trim_end_matches('/');
            pending.extend(names.iter().map(|name| format!("{parent}/{name}")));
        }
        tree.insert(path, (data, stat));
    }
    tree
}
