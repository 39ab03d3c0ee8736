//! Runs of Paxos with two proposers.

use zablab_core::prng::Prng;

use super::Generator;
use super::free_play::WAITS;

const FAULTY_ACTIONS: &str = "X: propose \"x\"; X: propose \"y\"; X: prepare \"z\"; \
    X: prepare \"w\"; X: accept; X: accept; L1: read; crash A; crash A; start A; \
    crash X + start X; pause A for T; crash A + wipe A + start A; isolate A; isolate X; heal; \
    slow-disk A T; delay X->A 3s; drop X->A PREPARE; drop A->X PROMISE; hold X->A ACCEPT; \
    release; duplicate-all A->X; packet-loss X->A 50";

/// Returns a run with every fault of Paxos.
pub fn faulty_script(seed: u64) -> String {
    let mut run = Generator::paxos(seed);
    for _ in 0..14 {
        run.act(FAULTY_ACTIONS);
        run.push_any("run for ", WAITS);
    }
    run.text
}

/// Returns a run of two proposers, who mostly select the acceptors of each phase.
pub fn selective_script(seed: u64) -> String {
    let mut prng = Prng::new(seed);
    let acceptors = 3 + seed % 3;
    let has_peers = seed.is_multiple_of(4);
    let mut script = if has_peers {
        format!("zablab script 2\ngiven paxos peers {acceptors}\n")
    } else {
        format!(
            "zablab script 2\ngiven paxos acceptors {acceptors}\ngiven paxos proposers 2\n\
             given paxos learners 1\n"
        )
    };

    for turn in 0..16 {
        let number = 1 + prng.below(2);
        let name = format!("{}{number}", if has_peers { 'A' } else { 'P' });
        let first = 1 + prng.below(2);
        let last = acceptors - prng.below(2);
        let round = 1 + turn / 3 + prng.below(3);
        let action = match prng.below(12) {
            0..=3 => format!("{name}: prepare {round} \"v{number}\" to A{first}..A{last}"),
            4..=7 => format!("{name}: accept to A{first}..A{last}"),
            8 => format!("{name}: prepare \"v{number}\""),
            9 => format!("{name}: accept"),
            10 => format!("{name}: propose \"v{number}\""),
            _ => format!("A{last}: read"),
        };
        let wait = if prng.below(4) == 0 { "5ms" } else { "100ms" };
        script.push_str(&format!("{action}\nadvance {wait}\n"));
    }
    script
}
