//! Makes a story of a script: the comment above each `mark` is the heading and text of a screen.

use zablab_core::text::pasted::{is_invisible, split_lines, starts_comment, strip_markup};

use super::interactive_run::InteractiveRun;
use super::messages::Problem;
use super::messages::story::split_heading;
use super::run_error;
use crate::formats::zlab::run::RecordedRun;
use crate::formats::zlab::story::{Story, StoryMark};
use crate::runs::runner::CompletedRun;
use crate::runs::saved_run::record;
use crate::runs::saved_run::with_times;
use crate::script::LINE_LEN_MAX;
use crate::script::parsing::parse::parse_syntax;
use crate::script::syntax::ast::{Command, Given, Script};
use crate::simulation::timeline::BranchId;

/// Gives a run the story of the script that it has played. A script has none if all comments of
/// its marks are also in `base`.
pub(super) fn attach(
    run: &mut InteractiveRun,
    script: &str,
    base: Option<&str>,
) -> Result<(), Problem> {
    let positions = run.marks.as_ref().ok_or_else(|| run_error("no script has been played"))?;
    let comments = Comments::read(script)?;
    let inherited = base.and_then(|base| Comments::read(base).ok()).unwrap_or_default().marks;
    if comments.marks.iter().all(|mark| inherited.contains(mark)) {
        return Ok(());
    }

    let positions = positions.iter().map(|(name, position)| (name.as_str(), *position));
    run.story = comments.into_story(positions, run.timeline.len(BranchId::ROOT) as u64);
    Ok(())
}

/// Records a finished script with the story that its comments make. `text` is its source.
pub fn record_with_story(text: &str, script: &Script, played: &CompletedRun) -> RecordedRun {
    let run = record(script, played);
    let positions = played.milestones.iter().map(|it| (it.name.as_str(), it.position));
    let comments = Comments::read(text).unwrap_or_default();
    with_times(RecordedRun { story: comments.into_story(positions, run.cursor.position), ..run })
}

/// The comments of a script that a story shows.
#[derive(Default)]
struct Comments {
    title: String,
    /// The name and the comment of each mark that has one.
    marks: Vec<(String, Vec<String>)>,
}

impl Comments {
    fn read(text: &str) -> Result<Comments, Problem> {
        let script = parse_syntax(text)?;
        let lines = split_lines(text);
        let mut comments = Comments::default();
        // The index of the first line after the previous command and its output.
        let mut from = 0;
        let mut is_in_preamble = true;
        for line in &script.lines {
            let at = line.number as usize - 1;
            let mut blocks = comment_blocks(lines.get(from..at).unwrap_or_default());
            if let Command::Mark(name) = &line.command {
                comments.marks.extend(blocks.pop().map(|comment| (name.clone(), comment)));
            }
            if is_in_preamble && let Some(block) = blocks.first() {
                comments.title = split_heading(&block[0]).unwrap_or_default().0.to_owned();
            }
            // The title may follow the header, which the parser turns into a revision.
            is_in_preamble &=
                blocks.is_empty() && matches!(line.command, Command::Given(Given::Revision(_)));
            from = line.expected.as_ref().map_or(at + 1, |it| it.number as usize + it.lines.len());
        }
        Ok(comments)
    }

    /// `positions` has the name and the position of each mark that the run has reached.
    fn into_story<'a>(
        self,
        positions: impl Iterator<Item = (&'a str, usize)>,
        end: u64,
    ) -> Option<Story> {
        let marks = positions.filter_map(|(name, position)| {
            let (name, comment) = self.marks.iter().find(|(other, _)| other == name)?.clone();
            Some(StoryMark { name, position: position as u64, comment })
        });
        Story { marks: marks.collect(), title: self.title, end }.truncated(end)
    }
}

/// Returns each group of consecutive comment lines that has any text.
fn comment_blocks(lines: &[&str]) -> Vec<Vec<String>> {
    let lines = Vec::from_iter(lines.iter().map(|line| strip_markup(line).text));
    let blocks = lines.split(|line| !starts_comment(line));
    let blocks = blocks.map(|block| Vec::from_iter(block.iter().filter_map(|it| comment_text(it))));
    blocks.filter(|block| !block.is_empty()).collect()
}

/// Removes the comment sign. Returns `None` for an empty comment or a rule such as `# -----`.
fn comment_text(line: &str) -> Option<String> {
    let text = line.strip_prefix("//").unwrap_or_else(|| line.trim_start_matches(['#', '＃']));
    let text = text.trim_matches(|c: char| c.is_whitespace() || is_invisible(c));
    if text.chars().all(|c| " #-=*_~/".contains(c)) {
        return None;
    }
    Some(text.chars().take(LINE_LEN_MAX).collect())
}
