//! A run with its branches, as a `.zlab` file stores it.

use serde::Deserialize;
use zablab_core::types::MonoTime;

use super::moves::Move;
use super::story::Story;
use crate::script::syntax::ast::{Action, Given};

/// A recorded run that can be replayed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RecordedRun {
    /// The Zablab version that recorded the run.
    pub core: String,
    /// The `given` lines that define the initial state.
    pub given: Vec<Given>,
    /// The recorded branches. The first branch starts at the initial state.
    pub branches: Vec<Branch>,
    /// The position that was displayed when the run was saved.
    pub cursor: BranchPosition,
    /// The selection in the lab, in a format defined by the page.
    pub select: Option<String>,
    /// The tab that was open in the lab.
    pub tab: Option<String>,
    /// The lesson that was open.
    pub lesson: Option<String>,
    /// The hash of the trace up to the cursor.
    pub hash: u64,
    /// The texts of the run, if it is a story.
    pub story: Option<Story>,
    /// The names that the user has given to the run and its branches.
    pub names: RunNames,
    /// The clock at the [`RecordedRun::timed_places`], in ascending order of the places. Empty in
    /// files of 0.6.0 and earlier.
    pub times: Vec<(BranchPosition, MonoTime)>,
}

impl RecordedRun {
    /// Returns a run of this release without a story, names or times.
    pub(crate) fn new(
        given: Vec<Given>,
        branches: Vec<Branch>,
        cursor: BranchPosition,
        hash: u64,
    ) -> RecordedRun {
        RecordedRun {
            core: env!("CARGO_PKG_VERSION").to_owned(),
            given,
            branches,
            cursor,
            select: None,
            tab: None,
            lesson: None,
            hash,
            story: None,
            names: RunNames::default(),
            times: Vec::new(),
        }
    }

    /// Creates a run of one branch, with the cursor at its end.
    pub(crate) fn of_moves(given: Vec<Given>, moves: Vec<Move>, hash: u64) -> RecordedRun {
        let branch = Branch { from: None, moves };
        let cursor = BranchPosition { branch: 0, position: branch.units() };
        RecordedRun::new(given, vec![branch], cursor, hash)
    }

    /// Returns the actions of all branches.
    pub(crate) fn actions(&self) -> impl Iterator<Item = Action> {
        self.branches.iter().flat_map(|branch| &branch.moves).filter_map(Move::action)
    }

    /// Returns the places whose times a conversion needs, in ascending order: those of the actions,
    /// the forks, the cursor, the story's marks, and the end of each branch.
    pub(crate) fn timed_places(&self) -> Vec<BranchPosition> {
        let mut places = vec![self.cursor];
        for (index, branch) in self.branches.iter().enumerate() {
            let mut place = BranchPosition { branch: index, position: 0 };
            for step in &branch.moves {
                if step.is_intervention() {
                    places.push(place);
                }
                place.position += step.units();
            }
            places.push(place);
            places.extend(branch.from);
        }

        let told = self.story.iter().flat_map(Story::positions);
        places.extend(told.map(|position| BranchPosition { branch: 0, position }));
        places.sort_unstable();
        places.dedup();
        places
    }

    /// Returns the stored clock at a place.
    pub(crate) fn time_at(&self, place: BranchPosition) -> Option<MonoTime> {
        let index = self.times.binary_search_by_key(&place, |(place, _)| *place).ok()?;
        Some(self.times[index].1)
    }
}

/// The names that the user has given to a run.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct RunNames {
    /// The name of the run.
    pub title: Option<String>,
    /// The indices of the named branches, each with its name.
    pub branches: Vec<(usize, String)>,
}

impl RunNames {
    /// Returns the name of a branch.
    pub(crate) fn of_branch(&self, index: usize) -> Option<&str> {
        self.branches.iter().find(|(branch, _)| *branch == index).map(|(_, name)| name.as_str())
    }
}

/// A sequence of moves that continues from the initial state or from an earlier branch.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Branch {
    /// The fork point in an earlier branch, or `None` for the first branch.
    pub from: Option<BranchPosition>,
    /// The moves after the fork point.
    pub moves: Vec<Move>,
}

impl Branch {
    /// Returns the number of positions in the branch: one for each step of an `auto` move, and one
    /// for every other move.
    pub fn units(&self) -> u64 {
        self.moves.iter().map(Move::units).sum()
    }
}

/// A position in a branch.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct BranchPosition {
    /// The branch index.
    pub branch: usize,
    /// The number of positions after the branch's fork point.
    pub position: u64,
}
