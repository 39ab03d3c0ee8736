//! Encodes and decodes a `.zlab` file: a short header followed by deflated text.

use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;

use super::run::RecordedRun;
use super::{CONTENT_LEN_MAX, FILE_LEN_MAX, MAGIC, VERSION, ZlabError, text};

/// Length of the header: magic, version and content length.
const HEADER_LEN: usize = 9;
/// The deflate level. Compression level 9 shortens share links by a few percent and costs only
/// milliseconds.
const DEFLATE_LEVEL: u8 = 9;

/// Encodes a run as the bytes of a `.zlab` file.
///
/// # Errors
/// Returns [`ZlabError::TooLong`] if the run exceeds the size limits.
pub fn encode(run: &RecordedRun) -> Result<Vec<u8>, ZlabError> {
    let content = text::write(run);
    check_len(content.len(), CONTENT_LEN_MAX)?;
    let mut file = MAGIC.to_vec();
    file.push(VERSION);
    file.extend((content.len() as u32).to_be_bytes());
    file.extend(compress_to_vec(content.as_bytes(), DEFLATE_LEVEL));
    check_len(file.len(), FILE_LEN_MAX)?;
    Ok(file)
}

/// Decodes a `.zlab` file. Sizes are checked before decompression.
///
/// # Errors
/// Fails if the file is too large, corrupt, or has an unsupported version.
pub fn decode(file: &[u8]) -> Result<RecordedRun, ZlabError> {
    check_len(file.len(), FILE_LEN_MAX)?;
    let (header, deflated) = file.split_at_checked(HEADER_LEN).ok_or(ZlabError::NotZlab)?;
    let [m0, m1, m2, m3, version, l0, l1, l2, l3] = *header else { return Err(ZlabError::NotZlab) };
    if [m0, m1, m2, m3] != MAGIC {
        return Err(ZlabError::NotZlab);
    }
    if version != VERSION {
        return Err(ZlabError::Version { version });
    }

    let len = u32::from_be_bytes([l0, l1, l2, l3]) as usize;
    check_len(len, CONTENT_LEN_MAX)?;
    let content = decompress_to_vec_with_limit(deflated, len).map_err(|_| ZlabError::Damaged)?;
    if content.len() != len {
        return Err(ZlabError::Damaged);
    }
    let content = String::from_utf8(content).map_err(|_| ZlabError::Damaged)?;
    Ok(text::read(&content)?)
}

pub(super) fn check_len(len: usize, max: usize) -> Result<(), ZlabError> {
    if len <= max { Ok(()) } else { Err(ZlabError::TooLong { len, max }) }
}

#[cfg(test)]
mod tests {
    use zablab_core::types::MonoTime;

    use crate::formats::zlab::RunNames;
    use proptest::prelude::*;
    use zablab_core::types::ServerId;

    use super::*;
    use crate::formats::zlab::moves::{ExactStep, Move};
    use crate::formats::zlab::run::{Branch, BranchPosition};
    use crate::formats::zlab::share_link::{from_link, to_link};
    use crate::script::parsing::parse::{parse_action, parse_syntax};
    use crate::script::syntax::ast::Given;
    use crate::simulation::ids::{ClientId, HalfConnectionId, Host, LinkId, Side};

    fn example() -> RecordedRun {
        let script = parse_syntax("given servers 5\ngiven seed 7\n").expect("valid script text");
        let lane = HalfConnectionId { link: LinkId(12), to: Side::Opener };
        let action = |line| Move::Act(parse_action(line).expect("valid script text"));
        let steps = [
            ExactStep::Deliver { lane, seq: 3 },
            ExactStep::GiveUp { lane },
            ExactStep::Tick { host: Host::Server(ServerId(2)) },
            ExactStep::Tick { host: Host::Client(ClientId(1)) },
            ExactStep::CompleteIo { server: ServerId(1) },
            ExactStep::CompleteSnapshot { server: ServerId(1) },
            ExactStep::Hold { lane, seq: 4 },
            ExactStep::Drop { lane, seq: 5 },
            ExactStep::Release { lane },
            ExactStep::Reset { link: LinkId(12) },
        ];
        let mut moves =
            vec![action("start 1..5"), Move::Auto(153), action("crash 3"), Move::Auto(2)];
        moves.extend(steps.into_iter().map(Move::Step));
        let first = Branch { from: None, moves };
        let from = Some(BranchPosition { branch: 0, position: 17 });
        let second = Branch { from, moves: vec![action("c: create \"/猫 #\" \"\\n\"")] };
        RecordedRun {
            core: "0.1.0".into(),
            given: script.givens(),
            branches: vec![first, second],
            cursor: BranchPosition { branch: 1, position: 1 },
            select: Some("server 1".into()),
            tab: Some("votes".into()),
            lesson: None,
            hash: 0x0123_4567_89ab_cdef,
            story: None,
            names: RunNames {
                title: Some("脑裂 #1".into()),
                branches: vec![(0, "as it was".into()), (1, "with a cat".into())],
            },
            times: vec![(BranchPosition { branch: 0, position: 154 }, MonoTime(260_000))],
        }
    }

    #[test]
    fn run_round_trips_through_file_and_link() {
        let run = example();
        let file = encode(&run).expect("the run is within the size limits");
        assert_eq!(file[..5], *b"ZLAB\x01");
        assert_eq!(decode(&file), Ok(run.clone()));
        let link = to_link(&run).expect("the run is within the size limits");
        assert!(link.len() < 600, "{} characters", link.len());
        assert_eq!(from_link(&link), Ok(run));
    }

    #[test]
    fn content_matches_documented_format() {
        let content = text::write(&example());
        let head = "zablab run 1\ncore 0.1.0\ngiven servers 5\ngiven seed 7\nbranch\nstart 1..5\n\
                    auto 153\ncrash 3\nauto 2\nstep deliver 12o.3\nstep tcp-timeout 12o\n\
                    step tick s2\n";
        assert!(content.starts_with(head), "{content}");
        let tail = "branch from 0 at 17\nc: create \"/猫 #\" \"\\n\"\ncursor 1 1\n\
                    select server 1\ntab votes\ntitle 脑裂 #1\nname 0 as it was\n\
                    name 1 with a cat\ntime 0 154 260000\nhash 0123456789abcdef\n";
        assert!(content.ends_with(tail), "{content}");
    }

    #[test]
    fn content_has_current_keywords_and_accepts_legacy_ones() {
        let mut run = example();
        run.given.push(Given::CommitLogCount(3));
        run.branches[1]
            .moves
            .push(Move::Act(parse_action("partition 1->2").expect("a valid action")));
        let content = text::write(&run);
        let mut old = content.clone();
        for (current, legacy) in [
            ("given commit-log-count 3", "given window 3"),
            ("partition 1->2", "cut 1->2"),
            ("step drop 12o.5", "step lose 12o.5"),
        ] {
            assert!(content.lines().any(|line| line == current), "{current} in {content}");
            old = old.replace(current, legacy);
        }
        assert_eq!(text::read(&old), Ok(run));
    }

    #[test]
    fn story_follows_the_hash() {
        let story = "story 20\n# Title\nmark one 3\n# Heading\n# Text\nmark two 20\n# 结束\n";
        let read = |story: &str| text::read(&(text::write(&example()) + story));
        let run = read(story).expect("the story is valid");
        assert_eq!(text::write(&run), text::write(&example()) + story);
        for (old, new) in [
            ("story 20", "story 999"),
            ("two 20", "two 21"),
            ("two 20", "two 2"),
            ("mark two", "crash"),
            ("# 结束\n", ""),
            ("# Text", "# Text\rcrash 1"),
            (&story[8..], "\n"),
        ] {
            assert!(read(&story.replace(old, new)).is_err(), "{old} -> {new}");
        }
    }

    #[test]
    fn lengths_are_checked_before_inflating() {
        let mut bomb = MAGIC.to_vec();
        bomb.push(VERSION);
        bomb.extend(u32::MAX.to_be_bytes());
        let max = CONTENT_LEN_MAX;
        assert_eq!(decode(&bomb), Err(ZlabError::TooLong { len: u32::MAX as usize, max }));
        // Decompression stops at the length declared in the header.
        let mut lie = MAGIC.to_vec();
        lie.push(VERSION);
        lie.extend(10_u32.to_be_bytes());
        lie.extend(compress_to_vec(&vec![0; 1 << 20], DEFLATE_LEVEL));
        assert_eq!(decode(&lie), Err(ZlabError::Damaged));
        assert!(matches!(decode(&vec![0; FILE_LEN_MAX + 1]), Err(ZlabError::TooLong { .. })));
        assert_eq!(decode(b"ZLAB\x02\0\0\0\0"), Err(ZlabError::Version { version: 2 }));
        assert_eq!(decode(b"PK"), Err(ZlabError::NotZlab));
        assert_eq!(from_link("#/lab/z2.AAAA"), Err(ZlabError::NotLink));
    }

    #[test]
    fn rejects_invalid_positions_and_headers() {
        let read = |old: &str, new: &str| text::read(&text::write(&example()).replace(old, new));
        assert!(read("", "").is_ok());
        for (old, new) in [
            ("cursor 1 1", "cursor 1 2"),
            ("cursor 1 1", "cursor 2 0"),
            ("from 0 at 17", "from 0 at 999"),
            ("from 0 at 17", "from 1 at 0"),
            ("branch\n", "branch from 0 at 0\n"),
            ("auto 153", "auto 2000001"),
            ("given seed 7", "start 1"),
            ("hash 0", "hash "),
            ("zablab run 1", "zablab run 2"),
        ] {
            assert!(read(old, new).is_err(), "{old} -> {new}");
        }
    }

    #[test]
    fn edited_content_is_rejected_or_round_trips() {
        let content: Vec<char> = text::write(&example()).chars().collect();
        let long = "x".repeat(300);
        let insertions = ["", " ", "\t", "\n", "\r", "0", "9", "+", "-", "\"", "#", "x", &long];
        for start in 0..=content.len() {
            for end in start..=content.len().min(start + 3) {
                let head = String::from_iter(&content[..start]);
                let tail = String::from_iter(&content[end..]);
                for insertion in insertions {
                    let edited = format!("{head}{insertion}{tail}");
                    if let Ok(run) = text::read(&edited) {
                        assert_eq!(text::read(&text::write(&run)), Ok(run), "{edited}");
                    }
                }
            }
        }
    }

    proptest! {
        #[test]
        fn decode_never_panics(
            bytes in prop::collection::vec(any::<u8>(), 0..200),
            at in 0..400usize,
            byte in any::<u8>(),
        ) {
            let _ = decode(&bytes);
            let mut file = encode(&example()).expect("the run is within the size limits");
            let at = at % file.len();
            file[at] = byte;
            let _ = decode(&file);
        }
    }
}
