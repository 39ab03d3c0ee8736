//! Stores ZooKeeper's outcome of each sequence in a directory (`--results`).

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use zablab_harness::ZooKeeper;

use super::Scenario;
use super::verdict::Reference;

/// The file for one sequence. It is valid only for the same steps and ZooKeeper installation.
pub struct ResultFile {
    path: PathBuf,
    header: String,
}

impl ResultFile {
    /// Returns the file in `directory`, which need not exist.
    pub fn new(directory: &Path, sequence: &impl Scenario, zookeeper: &ZooKeeper) -> ResultFile {
        let path = directory.join(format!("{}.txt", sequence.name()));
        ResultFile { path, header: format!("{zookeeper:?}\n{}episodes: ", sequence.stored_text()) }
    }

    /// Returns the stored outcome, or `None` if the file is missing or not valid.
    pub fn load(&self) -> Option<Reference> {
        let text = fs::read_to_string(&self.path).ok()?;
        let mut lines = text.strip_prefix(&self.header)?.lines();
        let episodes = lines.next()?.parse().ok()?;
        Some(Reference { episodes, symptoms: lines.map(str::to_owned).collect() })
    }

    /// Replaces the stored outcome.
    ///
    /// # Errors
    /// Fails if the file cannot be written.
    pub fn store(&self, reference: &Reference) -> io::Result<()> {
        let symptoms: String = reference.symptoms.iter().map(|it| format!("{it}\n")).collect();
        self.path.parent().map_or(Ok(()), fs::create_dir_all)?;
        fs::write(&self.path, format!("{}{}\n{symptoms}", self.header, reference.episodes))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::operator::generator::generate;
    use crate::operator::steps::Sequence;

    #[test]
    fn an_outcome_is_reused_only_for_the_same_steps_and_zookeeper() {
        let temp = zablab_harness::TempDir::new();
        let directory = temp.path().join("results");
        let file = |sequence: &Sequence, jars: &str| {
            ResultFile::new(&directory, sequence, &ZooKeeper::ClassPath(jars.to_owned()))
        };
        let reference = Reference { episodes: 2, symptoms: ["a b".to_owned()].into() };
        file(&generate(1), "3.9").store(&reference).expect("outcome is stored");
        assert_eq!(file(&generate(1), "3.9").load(), Some(reference));
        assert_eq!(file(&generate(1), "3.8").load(), None);
        assert_eq!(file(&Sequence { seed: 1, ..generate(2) }, "3.9").load(), None);
    }
}
