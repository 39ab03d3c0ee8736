//! A script as editable lines. Lines that a change does not concern keep their exact text.

use std::fmt::{self, Display, Formatter};
use std::ops::Range;

use zablab_core::text::pasted::split_lines;

use crate::legacy::keywords::current_keyword;
use crate::script::parsing::parse::split_comment;
use crate::script::parsing::parse::{parse_line, parse_recovering, skip_header};
use crate::script::syntax::ast::Command;
use crate::script::syntax::ast::{ClientAction, Given};
use crate::script::{Action, SCRIPT_LEN_MAX};

/// The lines of a script.
#[derive(Debug)]
pub(super) struct Document {
    lines: Vec<SourceLine>,
}

/// A line and the block of expected output that follows it.
#[derive(Debug)]
struct SourceLine {
    /// The original line number, or 0 for a new line.
    number: u32,
    text: String,
    /// `None` for blank lines, comments and invalid lines. The header has the setting that it
    /// implies, if any.
    command: Option<Command>,
    block: Vec<String>,
}

impl SourceLine {
    fn new(text: String) -> SourceLine {
        SourceLine { number: 0, command: parse_line(&text).ok(), text, block: Vec::new() }
    }

    /// Returns true for a `given` line whose text after `given` starts with these words.
    fn is_setting(&self, words: &str) -> bool {
        match &self.command {
            Some(Command::Given(given)) => format!("{given} ").starts_with(&format!("{words} ")),
            Some(_) => false,
            // Setting a value also replaces an invalid line for it.
            None => {
                let written = self.text.trim_start().strip_prefix("given ");
                written.and_then(|rest| rest.split_whitespace().next()).map(current_keyword)
                    == Some(words)
            }
        }
    }
}

impl SourceLine {
    fn action(&self) -> Option<Action> {
        self.command.as_ref()?.action()
    }
}

impl Document {
    pub(super) fn parse(text: &str) -> Document {
        // The parser reports the size without reading the lines.
        let text = if text.len() > SCRIPT_LEN_MAX { "" } else { text };
        let mut commands = parse_recovering(text).0.lines.into_iter().peekable();
        let mut rest = (1..).zip(split_lines(text));

        let mut lines = Vec::new();
        while let Some((number, text)) = rest.next() {
            let line = commands.next_if(|line| line.number == number);
            let block = line.as_ref().and_then(|line| line.expected.as_ref()).map(|block| {
                let output = rest.by_ref().take(block.lines.len() + 2).map(|(_, text)| text);
                let output = output.filter(|text| !text.trim().is_empty());
                output.chain([""]).map(String::from).collect()
            });
            let text = text.to_owned();
            let command = line.map(|line| line.command);
            lines.push(SourceLine { number, text, command, block: block.unwrap_or_default() });
        }
        Document { lines }
    }

    /// Iterates over the valid `given` lines.
    pub(super) fn givens(&self) -> impl Iterator<Item = &Given> {
        self.lines.iter().filter_map(|line| match &line.command {
            Some(Command::Given(given)) => Some(given),
            _ => None,
        })
    }

    /// Iterates over the valid commands, each with its line as it is written.
    pub(super) fn commands(&self) -> impl Iterator<Item = (&Command, &str)> {
        self.lines.iter().filter_map(|line| Some((line.command.as_ref()?, line.text.as_str())))
    }

    /// Returns the number of the first `given` line that starts with `words`.
    pub(super) fn line_of_setting(&self, words: &str) -> Option<u32> {
        self.lines.iter().find(|line| line.is_setting(words)).map(|line| line.number)
    }

    /// Iterates over the `start` and `connect` actions that directly follow the `given` lines.
    pub(super) fn startup_actions(&self) -> impl Iterator<Item = Action> {
        self.actions(self.startup())
    }

    /// Iterates over the actions that follow the startup actions.
    pub(super) fn later_actions(&self) -> impl Iterator<Item = Action> {
        self.actions(self.startup().end..self.lines.len())
    }

    fn actions(&self, range: Range<usize>) -> impl Iterator<Item = Action> {
        self.lines[range].iter().filter_map(SourceLine::action)
    }

    /// Turns the commands after the startup actions, and their expected output, into comments.
    pub(super) fn comment_out_later_commands(&mut self) {
        let first = self.startup().end;
        for line in self.lines[first..].iter_mut().filter(|line| line.command.is_some()) {
            line.command = None;
            let texts = [&mut line.text].into_iter().chain(&mut line.block);
            for text in texts.filter(|text| !text.is_empty()) {
                text.insert_str(0, "# ");
            }
        }
    }

    /// Replaces the `given` lines that start with `words`. `wanted` omits the word `given`.
    pub(super) fn set_givens(&mut self, words: &str, wanted: Vec<String>) {
        let old = self.indexes(0..self.lines.len(), |line| line.is_setting(words));
        // Other lines refer to the servers, and `given servers` resets their roles.
        let at = if words == "servers" { self.first_given() } else { self.givens_end() };
        self.replace(&old, wanted.iter().map(|line| format!("given {line}")).collect(), at);
    }

    /// Replaces the `given` lines that start with any of the `keywords`.
    pub(super) fn set_any_givens(&mut self, keywords: &[&str], wanted: &[String]) {
        let is_old = |line: &SourceLine| keywords.iter().any(|keyword| line.is_setting(keyword));
        let old = self.indexes(0..self.lines.len(), is_old);
        let at = self.givens_end();
        self.replace(&old, wanted.iter().map(|line| format!("given {line}")).collect(), at);
    }

    /// Replaces the valid `given` lines that satisfy `matches`.
    pub(super) fn replace_givens(&mut self, matches: impl Fn(&Given) -> bool, wanted: Vec<String>) {
        let old = self.indexes(
            0..self.lines.len(),
            |line| matches!(&line.command, Some(Command::Given(given)) if matches(given)),
        );
        let at = self.givens_end();
        self.replace(&old, wanted.iter().map(|line| format!("given {line}")).collect(), at);
    }

    /// Replaces the initial `start` lines.
    pub(super) fn set_starts(&mut self, wanted: Vec<String>) {
        let is_start = |line: &SourceLine| matches!(line.action(), Some(Action::Start(_)));
        let old = self.indexes(self.startup(), is_start);
        self.replace(&old, wanted, self.startup().start);
    }

    /// Replaces the initial `connect` lines.
    pub(super) fn set_connects(&mut self, wanted: Vec<String>) {
        let is_connect = |line: &SourceLine| matches!(line.action(), Some(Action::Client { .. }));
        let old = self.indexes(self.startup(), is_connect);
        self.replace(&old, wanted, self.startup().end);
    }

    /// Removes the commands that satisfy `matches`.
    pub(super) fn remove_commands(&mut self, matches: fn(&Command) -> bool) {
        self.lines.retain(|line| !line.command.as_ref().is_some_and(matches));
    }

    /// Inserts a line after a command and its output. `index` counts those that satisfy `matches`.
    pub(super) fn insert_after(
        &mut self,
        matches: fn(&Command) -> bool,
        index: usize,
        text: String,
    ) {
        let is_counted = |line: &SourceLine| line.command.as_ref().is_some_and(matches);
        if let Some(at) = self.indexes(0..self.lines.len(), is_counted).get(index) {
            self.lines.insert(at + 1, SourceLine::new(text));
        }
    }

    /// Replaces the text of the line with this number.
    pub(super) fn set_line(&mut self, number: u32, text: &str) {
        if let Some(line) = self.lines.iter_mut().find(|line| line.number == number) {
            line.text = text.to_owned();
            line.command = parse_line(text).ok();
        }
    }

    /// Replaces whole words in the commands that are not `given` lines or client requests.
    pub(super) fn replace_in_commands(&mut self, old: &str, new: &str) {
        for line in &mut self.lines {
            let Some(command) = line.command.as_ref().filter(|it| !matches!(it, Command::Given(_)))
            else {
                continue;
            };
            let printed = format!("{command} ");
            let is_request = matches!(command.action(), Some(Action::Client { op, .. })
                if !matches!(op, ClientAction::Connect { .. }));
            let replaced = [" ", ":"].iter().fold(printed.clone(), |text, end| {
                text.replace(&format!(" {old}{end}"), &format!(" {new}{end}"))
            });
            if replaced != printed && !is_request {
                line.text = (replaced + split_comment(&line.text).1).trim_end().to_owned();
                line.command = parse_line(&line.text).ok();
            }
        }
    }

    /// Moves the line with this number to the end of the `given` lines.
    pub(super) fn move_to_givens(&mut self, number: u32) {
        if let Some(index) = self.lines.iter().position(|line| line.number == number) {
            let line = self.lines.remove(index);
            self.lines.insert(self.givens_end(), line);
        }
    }

    /// Reuses the lines at the indexes `old` for `wanted`, keeping their comments. Additional lines
    /// follow the last of them, or go to the index `otherwise` if there is none.
    fn replace(&mut self, old: &[usize], wanted: Vec<String>, otherwise: usize) {
        let mut wanted = wanted.into_iter().map(SourceLine::new);
        let mut unused = Vec::new();
        for index in old {
            let line = &mut self.lines[*index];
            let comment = split_comment(&line.text).1;
            match wanted.next() {
                Some(new) if new.command.is_some() && new.command == line.command => {}
                Some(new) => {
                    line.text = format!("{} {comment}", new.text).trim_end().to_owned();
                    line.command = new.command;
                }
                None if comment.is_empty() => unused.push(*index),
                None => *line = SourceLine::new(comment.to_owned()),
            }
        }

        let at = old.last().map_or(otherwise, |last| last + 1);
        self.lines.splice(at..at, wanted);
        for index in unused.into_iter().rev() {
            self.lines.remove(index);
        }
    }

    fn indexes(&self, range: Range<usize>, matches: impl Fn(&SourceLine) -> bool) -> Vec<usize> {
        range.filter(|index| matches(&self.lines[*index])).collect()
    }

    fn header_end(&self) -> usize {
        let texts: Vec<&str> = self.lines.iter().map(|line| line.text.as_str()).collect();
        skip_header(&texts).unwrap_or(0)
    }

    fn first_given(&self) -> usize {
        let is_given = |line: &SourceLine| matches!(line.command, Some(Command::Given(_)));
        let start = self.header_end();
        start + self.lines[start..].iter().position(is_given).unwrap_or(0)
    }

    fn givens_end(&self) -> usize {
        let is_given = |line: &SourceLine| matches!(line.command, Some(Command::Given(_)));
        self.lines.iter().rposition(is_given).map_or_else(|| self.header_end(), |last| last + 1)
    }

    /// Returns the range from the first to the last startup action. Without any, it is the empty
    /// range after the `given` lines and the blank lines that follow them.
    fn startup(&self) -> Range<usize> {
        let after_givens = self.lines.iter().enumerate().skip(self.givens_end());
        let commands =
            after_givens.filter_map(|(index, line)| Some((index, line.command.as_ref()?)));
        let is_startup = |(_, command): &(usize, &Command)| {
            matches!(
                command.action(),
                Some(Action::Start(_) | Action::Client { op: ClientAction::Connect { .. }, .. })
            )
        };

        let indexes: Vec<usize> = commands.take_while(is_startup).map(|(index, _)| index).collect();
        match (indexes.first(), indexes.last()) {
            (Some(first), Some(last)) => *first..last + 1,
            _ => {
                let end = self.givens_end();
                let at =
                    end + usize::from(self.lines.get(end).is_some_and(|it| it.text.is_empty()));
                at..at
            }
        }
    }
}

impl Display for Document {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let mut texts =
            self.lines.iter().flat_map(|line| [&line.text].into_iter().chain(&line.block));
        texts.try_for_each(|text| writeln!(f, "{text}"))
    }
}

/// Formats ascending server ids as a list, with ranges for three or more consecutive ids.
pub(super) fn server_list(sids: impl IntoIterator<Item = i64>) -> String {
    let sids: Vec<i64> = sids.into_iter().collect();
    let parts = sids.chunk_by(|a, b| a + 1 == *b).map(|run| match run {
        [first, _, .., last] => format!("{first}..{last}"),
        _ => run.iter().map(i64::to_string).collect::<Vec<_>>().join(","),
    });
    parts.collect::<Vec<_>>().join(",")
}

/// Groups servers by a value, in order of first appearance. Returns each value with its servers.
pub(super) fn group_servers<T: PartialEq>(
    values: impl IntoIterator<Item = (i64, T)>,
) -> Vec<(T, String)> {
    let mut groups: Vec<(T, Vec<i64>)> = Vec::new();
    for (sid, value) in values {
        match groups.iter_mut().find(|(other, _)| *other == value) {
            Some((_, sids)) => sids.push(sid),
            None => groups.push((value, vec![sid])),
        }
    }
    groups.into_iter().map(|(value, sids)| (value, server_list(sids))).collect()
}
