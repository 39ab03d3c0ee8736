//! Derives the documents' figures about ZooKeeper's outcomes from `tests/transcripts`.
//! The tests in `outcomes.rs` show that each sequence is what it is counted as here.

use zablab_tests::outcomes::Record;
use zablab_tests::outcomes::stored::{self, ANSWERS, LESSONS, SEEDS, SESSIONS};

use crate::staged::read;

struct Counts {
    total: usize,
    equal: usize,
    departures: usize,
    /// The sequences on which ZooKeeper's runs differ, and Zablab equals one of them.
    matched: usize,
}

impl Counts {
    fn of(file: &str) -> Counts {
        let mut counts = Counts { total: 0, equal: 0, departures: 0, matched: 0 };
        for (name, text) in stored::load(file).expect("it is readable") {
            counts.total += 1;
            if stored::is_departure(&name) {
                counts.departures += 1;
            } else {
                counts.equal += 1;
                counts.matched += usize::from(Record::parse(&text).expect("it is valid").varies);
            }
        }
        counts
    }
}

fn assert_says(document: &str, phrases: &[String]) {
    let text = read(format!("../{document}"));
    for phrase in phrases {
        assert!(text.contains(phrase), "{document} must say: {phrase}");
    }
}

#[test]
fn the_readmes_quote_the_stored_figures() {
    let Counts { total, equal, .. } = Counts::of(SEEDS);

    assert_says("README.md", &[format!("[in {equal} of {total} random fault sequences]")]);
    assert_says("README.zh-CN.md", &[format!("[{total} 个随机故障序列中有 {equal} 个一致]")]);
}

#[test]
fn the_verification_page_quotes_the_stored_figures() {
    let mut phrases = Vec::new();
    for (row, file) in [
        ("Random, on three or five servers", SEEDS),
        ("From lessons and scenarios", LESSONS),
        ("Random, with sessions that can expire", SESSIONS),
    ] {
        let Counts { total, equal, departures, matched } = Counts::of(file);
        phrases.push(format!("| {row} | {total} | {equal} | {matched} | {departures}"));
    }

    let stories = stored::load(ANSWERS).expect("it is readable").len();
    phrases.push(format!("The answers of {stories} stories were"));
    assert_says("docs/develop/verification.md", &phrases);
}
