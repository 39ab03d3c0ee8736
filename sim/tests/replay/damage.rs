//! Recordings that are damaged, full, or different from their replay.

use zablab_core::prng::Prng;
use zablab_core::process::Input;
use zablab_core::recording::{Batch, Content, EndReason, Record, RecordedInput};
use zablab_core::types::{ConnId, WriteSeq, Zxid};
use zablab_sim::lab::messages::Request;
use zablab_sim::recorded::StopReason;

use super::feed::open_file;
use super::{all_recordings, decode, encode, fixture, replay, rounds};

/// Returns `tiny` with a wrong check value in the second half, and the index of that record.
pub(super) fn diverging_records() -> (Vec<Record>, usize) {
    let mut records = decode(&fixture("tiny"));
    for index in records.len() / 2.. {
        if let Content::Batch(Batch { check: check @ 1.., .. }) = &mut records[index].content {
            *check ^= 1;
            return (records, index);
        }
    }
    unreachable!("the recording has batches with effects")
}

#[test]
fn a_divergence_shows_no_step_of_its_batch() {
    let (records, index) = diverging_records();
    let (mut lab, frames, view) = open_file(&encode(&records));
    let (_, verified, verified_view) = open_file(&encode(&records[..index]));
    assert!(frames == verified);
    assert_eq!((view.length, &view.hash), (verified_view.length, &verified_view.hash));
    let stop = view.stop.expect("the replay stops");
    assert_eq!((stop.reason, stop.server), (StopReason::Diverged, Some(records[index].server)));
    assert!(stop.at_us.0 >= records[index].time_us - records[0].time_us);
    let seek = |position| Request::Seek { branch: 0, position, forget: false };
    assert!(lab.handle(seek(view.length)).is_ok() && lab.handle(seek(view.length + 1)).is_err());
}

#[test]
fn an_unreadable_file_says_why() {
    let file = fixture("tiny");
    let with = |index: usize, byte: u8| [&file[..index], &[byte], &file[index + 1..]].concat();
    let middle = file.len() / 2;
    for (file, reason, message, has_steps) in [
        (Vec::new(), StopReason::Damaged, "not a Zablab recording", false),
        (with(0, b'X'), StopReason::Damaged, "not a Zablab recording", false),
        (with(4, 99), StopReason::Version, "format version 99", false),
        (file[..20].to_vec(), StopReason::Damaged, "truncated", false),
        (file[..middle].to_vec(), StopReason::Damaged, "truncated", true),
        (with(middle, file[middle] ^ 1), StopReason::Damaged, "damaged at byte", true),
    ] {
        let (_, _, view) = open_file(&file);
        let stop = view.stop.expect("the replay stops");
        assert!(stop.reason == reason && stop.message.contains(message), "{stop:?}");
        assert_eq!(view.length > 0, has_steps, "{stop:?}");
    }
}

/// Returns the records of `standalone` until its server has started.
pub(super) fn started_server() -> Vec<Record> {
    let mut records = decode(&fixture("standalone"));
    let first = records.iter().position(|record| matches!(record.content, Content::Batch(_)));
    records.truncate(first.expect("the server starts") + 1);
    records
}

#[test]
fn a_full_recording_says_why() {
    let mut records = started_server();
    let content = Content::End { reason: EndReason::Full, detail: "no\x1b room".into() };
    records.push(Record { content, ..records[0].clone() });
    let stop = replay(&encode(&records)).0.stop;
    assert_eq!((stop.reason, &*stop.message), (StopReason::Full, "the recording ends: no room"));
}

fn mutate_batch(batch: &mut Batch, prng: &mut Prng) {
    let number = [0, 1, 2, 3, 1 << 31, 1 << 51, 1 << 63, 1 << 63 | 1, u64::MAX];
    let number = number[prng.below(number.len() as u64) as usize];
    let index = prng.below(batch.inputs.len() as u64 + 1) as usize;
    let known = batch.inputs.iter().find_map(|input| match input {
        RecordedInput::PeerBytes { conn, .. }
        | RecordedInput::Input(Input::Bytes { conn, .. } | Input::Drained { conn, .. }) => {
            Some(*conn)
        }
        _ => None,
    });
    let conn = known.filter(|_| prng.below(4) > 0).unwrap_or(ConnId(number));
    let input = match prng.below(14) {
        0 => return batch.now.mono.0 = number,
        1 => return batch.now.wall.0 = number as i64,
        2 => return batch.inputs.reverse(),
        3 => return batch.inputs.extend_from_within(..),
        4 => {
            return batch
                .inputs
                .insert(index, RecordedInput::PeerBytes { conn, len: number as u32 });
        }
        5 => {
            return batch
                .inputs
                .insert(index, RecordedInput::Reloaded { ticket: WriteSeq(number) });
        }
        6 => Input::Persisted { through: WriteSeq(number) },
        7 => Input::PersistFailed { ticket: WriteSeq(number), error: "".into() },
        8 => Input::ConnDown { conn },
        9 => Input::Drained { conn, through: number },
        10 => Input::SnapshotDone { zxid: Zxid(number) },
        11 => Input::SnapshotSent { conn, whole: true },
        12 => Input::Bytes { conn, chunk: number.to_be_bytes().to_vec().into() },
        _ => Input::Tick,
    };
    batch.inputs.insert(index, RecordedInput::Input(input));
}

/// The records have valid checksums, so only the replay can reject them.
#[test]
fn impossible_records_stop_the_replay_without_a_panic() {
    let mut diverged = 0;
    for (name, file) in all_recordings().iter().filter(|(_, file)| file.len() < 20_000 * rounds()) {
        let original = decode(file);
        for seed in 0..20 * rounds() as u64 {
            let (mut prng, mut records) = (Prng::new(seed), original.clone());
            let [index, other] =
                [(); 2].map(|()| 1 + prng.below(records.len() as u64 - 1) as usize);
            match (prng.below(8), &mut records[index].content) {
                (0, _) => records[index].server = records[other].server,
                (1, _) => records.insert(other, records[index].clone()),
                (2, _) => records[index].time_us = 1 << (50 + seed % 4),
                (3.., Content::Batch(batch)) => mutate_batch(batch, &mut prng),
                _ => drop(records.remove(index)),
            }
            println!("{name}, seed {seed}");
            let (mut lab, frames, view) = open_file(&encode(&records));
            assert_eq!(frames.len() as u64, view.length + 1);
            diverged += usize::from(view.stop.is_some_and(|it| it.reason == StopReason::Diverged));
            let seek = Request::Seek { branch: 0, position: view.length, forget: false };
            let act = Request::Act { line: "start all".into(), at_us: None };
            let advance = Request::Advance {
                until_us: view.until_us.plus_ms(5000),
                max_steps: 20,
                abridge_from: None,
            };
            for request in [seek, act, advance] {
                lab.handle(request).expect("the verified steps can be continued");
            }
        }
    }
    assert!(diverged > 10, "{diverged}");
}
