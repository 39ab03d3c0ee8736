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
    fn of(files: &[&str]) -> Counts {
        let mut counts = Counts { total: 0, equal: 0, departures: 0, matched: 0 };
        for (name, text) in files.iter().flat_map(|it| stored::load(it).expect("it is readable")) {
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
fn the_readmes_quote_the_stored_figures_with_their_exclusions() {
    let [seeds, lessons, sessions] = [SEEDS, LESSONS, SESSIONS].map(|file| Counts::of(&[file]));
    let Counts { departures, matched, .. } = Counts::of(&[SEEDS, LESSONS, SESSIONS]);

    let english = [
        format!("in {} of {} random fault sequences", seeds.equal, seeds.total),
        format!("in {} of the {} lesson and scenario scripts", lessons.equal, lessons.total),
        format!("in {} of {} further sequences", sessions.equal, sessions.total),
        format!("own runs differ in {matched} of all these"),
        format!("The {departures} remaining differences"),
    ];
    assert_says("README.md", &english);

    let chinese = [
        format!("。{} 个随机故障序列中有 {} 个一致", seeds.total, seeds.equal),
        format!("脚本有 {} 个，其中 {} 个一致", lessons.total, lessons.equal),
        format!("另有 {} 个序列", sessions.total),
        format!("其中 {} 个序列的结果一致", sessions.equal),
        format!("有 {matched} 个序列，ZooKeeper 自己的多次运行"),
        format!("其余 {departures} 处不同"),
    ];
    assert_says("README.zh-CN.md", &chinese);
}

#[test]
fn the_verification_page_quotes_the_stored_figures() {
    let mut phrases = Vec::new();
    for (row, file) in [
        ("Random, on three or five servers", SEEDS),
        ("From lessons and scenarios", LESSONS),
        ("Random, with sessions that can expire", SESSIONS),
    ] {
        let Counts { total, equal, departures, matched } = Counts::of(&[file]);
        phrases.push(format!("| {row} | {total} | {equal} | {matched} | {departures}"));
    }

    let stories = stored::load(ANSWERS).expect("it is readable").len();
    phrases.push(format!("The answers of {stories} stories were"));
    assert_says("docs/develop/verification.md", &phrases);
}
