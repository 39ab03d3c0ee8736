//! Compares the simulator with ZooKeeper's stored transcripts (`tests/transcripts`).

use zablab_tests::outcomes::stored::{self, LESSONS, SEEDS, SESSIONS};
use zablab_tests::outcomes::{Record, Sequence, lessons};
use zablab_tests::sweep;

/// Asserts that `file` has the transcripts of exactly `sequences`, and returns how many are equal.
/// Where ZooKeeper's runs differ, the simulator must equal one of them. Only the sequences whose
/// index is selected are simulated.
fn assert_same_as_zookeeper(
    file: &str,
    sequences: &[Sequence],
    is_selected: fn(usize) -> bool,
) -> usize {
    let transcripts = stored::load(file).expect("file is readable");
    let (mut equal, mut failures) = (0, Vec::new());
    for (index, sequence) in sequences.iter().enumerate() {
        let known = transcripts.iter().find(|(name, _)| *name == sequence.name);
        let difference = match known.map(|(_, text)| Record::parse(text).expect("text is valid")) {
            None => Some("no transcript".to_owned()),
            Some(_) if !is_selected(index) => None,
            Some(record) => {
                let actual = sequence.simulate().unwrap_or_else(|why| why);
                equal += usize::from(record.transcripts().any(|expected| expected == actual));
                stored::judge(&sequence.name, &record, &actual)
            }
        };
        failures.extend(difference.map(|text| format!("# {}\n{text}", sequence.name)));
    }
    let unused = transcripts.iter().filter(|(name, _)| sequences.iter().all(|it| it.name != *name));
    failures.extend(unused.map(|(name, _)| format!("# {name}\nno such sequence")));
    assert!(
        failures.is_empty(),
        "{}\n\nThe simulator (+) differs from ZooKeeper (-) in {} sequences. If their steps have \
         changed, record them again as described in tests/transcripts/README.md.",
        failures.join("\n\n"),
        failures.len()
    );
    equal
}

#[test]
fn random_sequences_have_zookeepers_outcomes() {
    let count = stored::load(SEEDS).expect("file is readable").len() as u64;
    let sequences: Vec<Sequence> = (1..=count).map(Sequence::from_seed).collect();
    let equal = assert_same_as_zookeeper(SEEDS, &sequences, sweep::includes);
    assert!(equal >= if sweep::is_short() { 50 } else { 300 }, "{equal}");
}

#[test]
fn sessions_have_zookeepers_outcomes() {
    let count = stored::load(SESSIONS).expect("file is readable").len() as u64;
    let sequences: Vec<Sequence> = (1..=count).map(Sequence::with_sessions).collect();
    let equal = assert_same_as_zookeeper(SESSIONS, &sequences, sweep::includes);
    assert!(equal >= if sweep::is_short() { 15 } else { 115 }, "{equal}");
}

#[test]
fn lessons_have_zookeepers_outcomes() {
    let sequences: Vec<Sequence> = lessons::derive_all().into_iter().flat_map(|it| it.1).collect();
    assert!(assert_same_as_zookeeper(LESSONS, &sequences, |_| true) > 0);
}

#[test]
fn a_script_can_declare_that_it_has_no_transcript() {
    let script = include_str!("../../lessons/scenarios/sync/sync-diff.txt");
    assert!(lessons::derive_text("compared", script).is_ok());

    let declared = format!("{script}{}\n", lessons::UNRECORDED_LINE);
    assert_eq!(lessons::derive_text("declared", &declared).err(), Some("not yet run on ZooKeeper"));
}

#[test]
fn a_sequence_that_varies_requires_one_of_its_outcomes() {
    let mut record = Record::default();
    for transcript in ["start\npause | a\n", "start\npause | b\n", "start\npause | a\n"] {
        record.add(transcript.to_owned());
    }
    assert_eq!(Record::parse(&record.to_string()).as_ref(), Ok(&record));
    assert_eq!((record.varies, record.runs()), (true, 3));

    let judge = |transcript| stored::judge("sessions 0", &record, transcript);
    assert_eq!(judge("start\npause | a\n"), None);
    assert_eq!(judge("start\npause | b\n"), None);
    assert!(judge("start\npause | c\n").is_some());
    assert!(judge("start\n").is_some());
}
