//! The texts that make a run a story, and their lines in a `.zlab` file.

use std::fmt::{self, Display, Formatter};

/// The commented marks of a script. Positions are on the first branch, in ascending order.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Story {
    /// May be empty.
    pub(crate) title: String,
    pub(crate) marks: Vec<StoryMark>,
    /// The position at which the script ends.
    pub(crate) end: u64,
}

/// A `mark` line with the comment above it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct StoryMark {
    pub(crate) name: String,
    pub(crate) position: u64,
    /// The lines without their `#`. There is at least one.
    pub(crate) comment: Vec<String>,
}

impl Story {
    /// Returns the story with other positions. `convert` must keep their order.
    pub(crate) fn with_positions(&self, convert: impl Fn(u64) -> u64) -> Story {
        let moved =
            |mark: &StoryMark| StoryMark { position: convert(mark.position), ..mark.clone() };
        let marks = self.marks.iter().map(moved).collect();
        Story { title: self.title.clone(), marks, end: convert(self.end) }
    }

    /// Returns the part of the story in the first `length` positions, unless it has no mark.
    pub(crate) fn truncated(&self, length: u64) -> Option<Story> {
        let marks = Vec::from_iter(self.marks.iter().filter(|it| it.position <= length).cloned());
        let end = self.end.min(length);
        if marks.is_empty() {
            return None;
        }
        Some(Story { title: self.title.clone(), marks, end })
    }

    /// Returns the positions of the marks and of the end.
    pub(crate) fn positions(&self) -> impl Iterator<Item = u64> {
        self.marks.iter().map(|mark| mark.position).chain([self.end])
    }

    /// Returns true if a mark or the end is at `position`.
    pub(crate) fn refers_to(&self, position: u64) -> bool {
        position == self.end || self.marks.binary_search_by_key(&position, |it| it.position).is_ok()
    }
}

/// Formats the story as lines of `.zlab` content.
impl Display for Story {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        writeln!(f, "story {}", self.end)?;
        if !self.title.is_empty() {
            writeln!(f, "# {}", self.title)?;
        }
        for StoryMark { name, position, comment } in &self.marks {
            writeln!(f, "mark {name} {position}")?;
            comment.iter().try_for_each(|line| writeln!(f, "# {line}"))?;
        }
        Ok(())
    }
}
