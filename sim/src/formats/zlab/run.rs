//! A run with its branches, as a `.zlab` file stores it.

use super::moves::Move;
use super::story::Story;
use crate::script::syntax::ast::Given;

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
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct BranchPosition {
    /// The branch index.
    pub branch: usize,
    /// The number of positions after the branch's fork point.
    pub position: u64,
}
