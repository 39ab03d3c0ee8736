//! ZooKeeper's transcripts, as stored in `tests/transcripts`.

use std::fs;
use std::io;
use std::path::PathBuf;

use super::Record;

/// The file of the random sequences.
pub const SEEDS: &str = "seeds.txt";
/// The file of the sequences that are derived from `lessons`.
pub const LESSONS: &str = "lessons.txt";
/// The file of the random sequences in which sessions can expire.
pub const SESSIONS: &str = "sessions.txt";
/// The file of the scripts that ran on ZooKeeper line by line.
pub const STAGED: &str = "staged.txt";
/// The file of the data sizes at which ZooKeeper's synchronization succeeded and failed.
pub const SYNC_SIZES: &str = "sync-sizes.txt";
/// The file of ZooKeeper's recovery from a real firewall rule.
pub const FIREWALL: &str = "firewall.txt";
/// The file of the observations that confirm each story.
pub const ANSWERS: &str = "answers.txt";

/// The sequences that show a documented departure, with the end of Zablab's first differing line.
const DEPARTURES: [(&str, &str); 3] = [
    // SNAP replaces a DIFF from a log that may have a gap (decision 15).
    ("seed 57", "SNAP(4,0)"),
    ("seed 216", "SNAP(6,0)"),
    // The sequence counter overflows. ZooKeeper's stays at its maximum, so later creates fail.
    ("scenarios/data-model/sequence-overflow.txt", "3 leader e2 (2,2) n8 #8b67"),
];

/// Pairs of a sequence's name and its transcript.
pub type Transcripts = Vec<(String, String)>;

fn path(file: &str) -> PathBuf {
    [env!("CARGO_MANIFEST_DIR"), "transcripts", file].iter().collect()
}

/// Reads `file`, in which a line `# NAME` precedes each transcript.
///
/// # Errors
/// Fails if the file cannot be read.
pub fn load(file: &str) -> io::Result<Transcripts> {
    let text = fs::read_to_string(path(file))?;
    let sections = text.split("\n\n").filter_map(|it| it.strip_prefix("# ")?.split_once('\n'));
    Ok(sections.map(|(name, text)| (name.to_owned(), format!("{}\n", text.trim_end()))).collect())
}

/// Replaces `file`.
///
/// # Errors
/// Fails if the file cannot be written.
pub fn save(file: &str, transcripts: &Transcripts) -> io::Result<()> {
    let sections = transcripts.iter().map(|(name, text)| format!("# {name}\n{text}"));
    fs::write(path(file), sections.collect::<Vec<_>>().join("\n"))
}

/// Returns the common lines of two transcripts and the first ones that differ, if any do.
pub fn difference(zookeeper: &str, other: &str) -> Option<String> {
    if zookeeper == other {
        return None;
    }

    let common = zookeeper.lines().zip(other.lines()).take_while(|(a, b)| a == b).count();
    let lines: String = zookeeper.lines().take(common).flat_map(|it| ["  ", it, "\n"]).collect();
    let [theirs, ours] = [zookeeper, other].map(|it| it.lines().nth(common).unwrap_or("(end)"));
    Some(format!("{lines}- {theirs}\n+ {ours}"))
}

/// Returns true if Zablab differs from ZooKeeper on purpose in the sequence `name`.
pub fn is_departure(name: &str) -> bool {
    DEPARTURES.iter().any(|departure| departure.0 == name)
}

/// Returns the [`difference`] from ZooKeeper's closest run, unless Zablab's transcript is that of
/// one of the runs. If `name` shows a documented departure, the known difference is required.
pub fn judge(name: &str, zookeeper: &Record, zablab: &str) -> Option<String> {
    let Some(closest) = zookeeper.closest_to(zablab) else {
        return Some("no transcript".to_owned());
    };

    let found = difference(closest, zablab);
    match DEPARTURES.iter().find(|departure| departure.0 == name) {
        None => found,
        Some((_, end)) if found.as_ref().is_some_and(|text| text.ends_with(end)) => None,
        Some(_) => found.or(Some("the departure does not occur".to_owned())),
    }
}
