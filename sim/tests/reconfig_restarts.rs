//! Interrupts the scripts for the rules of decision 11 with restarts. The invariants then report a
//! lost write or a second leader.

use zablab_sim::{runs, script};

const FIVE_SERVERS: [&str; 5] = [
    include_str!("scripts/departure-early-activation.txt"),
    include_str!("scripts/departure-removed-quorum.txt"),
    include_str!("scripts/reconfig-new-voters-ahead.txt"),
    include_str!("scripts/departure-old-quorum-epoch.txt"),
    include_str!("scripts/reconfig-discarded-proposal.txt"),
];
const FOUR_SERVERS: [&str; 3] = [
    include_str!("scripts/departure-locked-out.txt"),
    include_str!("scripts/reconfig-proposal-not-spread.txt"),
    include_str!("scripts/departure-promoted-observer.txt"),
];

/// Returns the beginnings of a script that end after a wait, once it has requested a reconfig.
fn prefixes(text: &str) -> impl Iterator<Item = &str> {
    let request = text.find(": reconfig").expect("the script has a reconfig");
    let waits = text.match_indices("\nrun ").filter(move |(at, _)| *at > request);
    waits.map(|(at, _)| &text[..=at + 1 + text[at + 1..].find('\n').expect("the line ends")])
}

/// Restarts `restarted` apart from the `others`, tries a write on each side, and reunites them.
fn check(prefix: &str, restarted: &str, others: &str) {
    let prefix = prefix.replace("given clients c d\n", "");
    let text = format!(
        "{prefix}crash {restarted}\nheal\npartition {restarted} from {others}\nrelease\n\
         start all\nrun for 15s\n\
         e: connect {restarted} timeout 40s\ne: create /restarted\n\
         f: connect {others} timeout 40s\nf: create /others\n\
         run for 2s\nheal\nrun for 15s\ncrash all\nstart all\nrun for 15s\n"
    );
    let parsed = script::parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    if let Err(error) = runs::play(&parsed, false) {
        panic!("{error}\n{text}");
    }
}

fn check_all(scripts: &[&str], sides: &[(&str, &str)]) {
    let all = scripts.iter().flat_map(|text| prefixes(text)).enumerate();
    for (_, prefix) in all.filter(|(index, _)| crate::sweep::includes(*index)) {
        for (one, other) in sides {
            check(prefix, one, other);
            check(prefix, other, one);
        }
    }
}

#[test]
fn five_servers_survive_restarts_during_a_reconfig() {
    check_all(&FIVE_SERVERS, &[("1,2", "3,4,5"), ("1,2,3", "4,5")]);
}

#[test]
fn four_servers_survive_restarts_during_a_reconfig() {
    check_all(&FOUR_SERVERS, &[("1,2", "3,4"), ("1,2,3", "4")]);
}
