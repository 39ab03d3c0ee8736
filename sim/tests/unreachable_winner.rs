//! Followers that are a quorum by themselves escape a winner whose quorum port is blocked.

use crate::support::play;

/// tickTime in ms and initLimit.
const TIMINGS: [(u64, u64); 4] = [(2000, 10), (2000, 2), (500, 8), (100, 10)];

/// Blocks the best candidate, and starts one of the servers that a quorum needs `late_ms` after
/// the others. The quorum must serve within initLimit and 5 s of that start.
fn escape(servers: u32, (tick_ms, init_limit): (u64, u64), late_ms: u64, seed: u64) {
    let (first, quorum) = if servers == 3 { ("2,3", "1,2") } else { ("3,4,5", "1,3,4") };
    let limit_ms = tick_ms * init_limit + 5000;
    let text = format!(
        "zablab script 2\ngiven servers {servers}\ngiven seed {seed}\ngiven jitter 5ms\n\
         given tick {tick_ms}ms\ngiven init-limit {init_limit}\n\
         block-port {servers} quorum\nstart {first}\nrun for {late_ms}ms\nstart 1\n\
         run until all(s in {quorum}: serving(s)) within {limit_ms}ms\n"
    );
    play(&text);
}

#[test]
fn followers_escape_whenever_they_give_up() {
    for servers in [3, 5] {
        for timing @ (tick_ms, init_limit) in TIMINGS {
            for percent in [0, 3, 10, 30, 50, 70, 90, 99, 130] {
                let late_ms = 1 + tick_ms * init_limit * percent / 100;
                escape(servers, timing, late_ms, percent);
            }
        }
    }
}
