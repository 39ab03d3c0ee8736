//! Turns typed or pasted text into command lines in zkCli's own syntax.
//!
//! A line that zkCli accepts is never changed, because any character can be part of a path or of
//! data. Such a line gets a [`Note`] if it looks like a mistake. Any other line is repaired if
//! dropping its comment or replacing its typographic characters makes it valid.

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

use super::command::{Command, all};
use super::deprecated::current_name;
use super::spec::CommandSpec;
use super::words::{parse_arguments, split};
use crate::text::pasted::{
    closing_quotes, describe, is_invisible, is_lookalike, normalize, split_lines, starts_comment,
    strip_markup, to_ascii,
};

/// The number of words that are examined. Every command is shorter.
const WORDS_MAX: usize = 32;

/// A command line, ready for [`super::History::enter_line`].
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct CommandLine {
    /// The command in zkCli's syntax.
    pub line: String,
    /// A remark about a character that the user may not have noticed.
    pub note: Option<Note>,
}

/// What happened to a character of a command line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "CommandNote"))]
#[cfg_attr(feature = "serde", serde(tag = "is", content = "character", rename_all = "camelCase"))]
pub enum Note {
    /// The line was invalid with this character, which was replaced or removed.
    Replaced(char),
    /// This character resembles an ASCII character or is invisible, and remains in the line.
    Kept(char),
    /// The data of `create` begins with this character, which could also start a comment.
    NotComment(char),
    /// This character stands for bytes that were not UTF-8.
    Undecoded(char),
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (Note::Replaced(c) | Note::Kept(c) | Note::NotComment(c) | Note::Undecoded(c)) = *self;
        let (before, after) = match self {
            Note::Replaced(_) => ("corrected ", ", which zkCli.sh does not understand"),
            Note::Kept(_) => ("", " is part of the word, as in zkCli.sh; retype it if unintended"),
            Note::NotComment(_) => ("", " starts the data here, not a comment, as in zkCli.sh"),
            Note::Undecoded(_) => ("", " stands for text that is not UTF-8; save it as UTF-8"),
        };
        write!(f, "Note: {before}{}{after}.", describe(c))
    }
}

/// Returns the commands in a text. If some lines have a zkCli prompt, the others are the output of
/// a copied session, and are skipped.
pub fn read_commands(text: &str) -> Vec<CommandLine> {
    let lines: Vec<_> = split_lines(text).into_iter().map(strip_markup).collect();
    let is_session = lines.iter().any(|line| line.has_prompt);
    let lines = lines.iter().filter(|line| line.has_prompt == is_session);
    let commands = lines.map(|line| line.text.trim_ascii_end());
    commands.filter(|line| !line.is_empty() && !starts_comment(line)).map(read_command).collect()
}

fn read_command(written: &str) -> CommandLine {
    let (line, replaced) = repair(written).unwrap_or_else(|| (written.to_owned(), None));
    CommandLine { note: find_mistake(&line).or(replaced.map(Note::Replaced)), line }
}

/// Returns the valid line that needs the fewest kinds of changes, and the first replaced character.
fn repair(written: &str) -> Option<(String, Option<char>)> {
    let as_written = valid_part(written).map(|line| (line.to_owned(), None));
    as_written.or_else(|| repair_words(written)).or_else(|| {
        let is_wide_space = |c: char| c.is_whitespace() && !c.is_ascii();
        let space = written.chars().find(|c| is_wide_space(*c))?;
        let (line, replaced) = repair_words(&written.replace(is_wide_space, " "))?;
        Some((line, replaced.or(Some(space))))
    })
}

/// Returns the line if it is valid, or else its valid part before a comment.
fn valid_part(line: &str) -> Option<&str> {
    let comments = words(line).into_iter().filter(|word| starts_comment(word.written)).rev();
    let commands = comments.filter_map(|word| {
        let command = line[..word.start].trim_ascii_end();
        // In `create /colour #ff0000 INVALID_ACL`, the last two words are not a comment.
        let is_attached = word.written.chars().any(|c| c.is_ascii_alphanumeric());
        if is_attached && is_data_next(&split(command).ok()?) {
            return None;
        }
        Some(command)
    });
    [line].into_iter().chain(commands).find(|line| is_valid(line))
}

fn is_valid(line: &str) -> bool {
    let Ok(words) = split(line) else { return false };
    let Some((spec, arguments)) = positional_arguments(&words) else { return false };
    let has_bad_path = takes_path(spec) && arguments.first().is_some_and(|it| !it.starts_with('/'));
    // The deprecated syntax would read a comment after `get PATH` as a request for a watch.
    let has_comment = arguments.get(*spec.words.end()).is_some_and(|it| starts_comment(it));
    !has_bad_path && !has_comment && Command::parse(&words, |_| {}).is_ok()
}

/// Returns `None` if the command or an option is unknown, or if the last option lacks its value.
fn positional_arguments(words: &[String]) -> Option<(&'static CommandSpec, Vec<String>)> {
    let (name, rest) = words.split_first()?;
    let spec = all().into_iter().find(|spec| spec.name == current_name(name))?;
    Some((spec, parse_arguments(rest, spec.flags).ok()?.words))
}

fn takes_path(spec: &CommandSpec) -> bool {
    spec.usage.contains("path")
}

/// Returns true if the argument after these words is a znode's data or a password.
pub(super) fn is_data_next(words: &[String]) -> bool {
    positional_arguments(words).is_some_and(|(spec, arguments)| {
        arguments.len() == 1 && matches!(spec.name, "create" | "set" | "addauth")
    })
}

fn is_path_next(words: &[String]) -> bool {
    positional_arguments(words).is_some_and(|(spec, it)| it.is_empty() && takes_path(spec))
}

/// Replaces typographic quotes, and converts everything except data and znode names to ASCII.
fn repair_words(line: &str) -> Option<(String, Option<char>)> {
    let mut words = words(line);
    let is_whole = words.len() < WORDS_MAX || words.iter().any(|it| starts_comment(it.written));
    if !is_whole {
        words.clear();
    }

    let mut texts = Vec::new();
    let mut repaired = Vec::new();
    let mut replaced = None;
    for word in words {
        let plain = normalize(word.text);
        let is_option = !word.is_quoted()
            && plain.strip_prefix('-').is_some_and(|name| {
                !name.is_empty() && name.chars().all(|c| c.is_ascii_alphabetic() || c == '-')
            });
        let text = match word.text.trim_start_matches(is_invisible) {
            _ if is_option => plain,
            _ if is_data_next(&texts) => word.text.to_owned(),
            path if is_path_next(&texts) && plain.starts_with('/') => path.replace('／', "/"),
            _ => plain,
        };

        let written = if !word.is_quoted() {
            text.clone()
        } else if word.written.starts_with('\'') || text.contains('"') {
            format!("'{text}'")
        } else {
            format!("\"{text}\"")
        };
        if written != word.written {
            let is_gone = |c: &char| is_lookalike(*c) && !written.contains(*c);
            replaced = replaced.or(word.written.chars().find(is_gone));
        }

        if !written.is_empty() {
            texts.push(text);
            repaired.push(written);
        }
    }
    Some((valid_part(&repaired.join(" "))?.to_owned(), replaced))
}

/// Returns a note about the first character that was probably not meant as part of a word.
fn find_mistake(line: &str) -> Option<Note> {
    let mut before = Vec::new();
    for word in words(line) {
        if starts_comment(word.written) {
            if !is_data_next(&before) {
                break;
            }
            if before[0] == "create" {
                return word.written.chars().next().map(Note::NotComment);
            }
        }

        if word.text.contains(char::REPLACEMENT_CHARACTER) {
            return Some(Note::Undecoded(char::REPLACEMENT_CHARACTER));
        }
        if let Some(c) = suspicious_character(&word) {
            return Some(Note::Kept(c));
        }
        before.push(word.text.to_owned());
    }
    None
}

fn suspicious_character(word: &Word<'_>) -> Option<char> {
    let has_ascii_quotes = word.is_quoted() && word.written.starts_with(['"', '\'']);
    // Full-width punctuation is normal in Chinese text, and so are joiners in emoji.
    let is_foreign = word.text.chars().any(|c| !c.is_ascii() && !is_lookalike(c));
    let is_suspicious = |(at, c): &(usize, char)| match *c {
        '\u{200c}' | '\u{200d}' => !is_foreign,
        c if is_invisible(c) => true,
        c if has_ascii_quotes || !is_lookalike(c) => false,
        c => {
            let is_separator = to_ascii(c) == ' ' || (c == '／' && word.text.starts_with('/'));
            !is_foreign || is_separator || (*at == 0 && closing_quotes(c).is_some())
        }
    };
    word.written.char_indices().find(is_suspicious).map(|(_, c)| c)
}

/// A word as a reader sees it, for whom typographic quotes are quotes.
struct Word<'a> {
    /// The byte offset in the line.
    start: usize,
    written: &'a str,
    /// The word without its quotes.
    text: &'a str,
}

impl Word<'_> {
    fn is_quoted(&self) -> bool {
        self.text.len() < self.written.len()
    }
}

/// Splits a line into words. A quote that is not closed is an ordinary character.
fn words(line: &str) -> Vec<Word<'_>> {
    let mut words = Vec::new();
    let mut rest = line.trim_ascii_start();
    while !rest.is_empty() && words.len() < WORDS_MAX {
        let (text, len) = quoted(rest).unwrap_or_else(|| {
            let len = rest.find(|c: char| c.is_ascii_whitespace()).unwrap_or(rest.len());
            (&rest[..len], len)
        });
        words.push(Word { start: line.len() - rest.len(), written: &rest[..len], text });
        rest = rest[len..].trim_ascii_start();
    }
    words
}

/// Returns the content of the string at the start of `text`, and its length with the quotes.
fn quoted(text: &str) -> Option<(&str, usize)> {
    let opening = text.chars().next()?;
    let inside = &text[opening.len_utf8()..];
    let end = |closing: &str| {
        inside.char_indices().find(|(at, c)| {
            let next = inside[at + c.len_utf8()..].chars().next();
            // A typographic quote inside a word is an apostrophe.
            let ends_word = next.is_none_or(char::is_whitespace);
            closing.contains(*c) && (ends_word || (opening.is_ascii() && *c == opening))
        })
    };

    // Word processors sometimes replace only one quote of a pair.
    let mixed = if "'‘’".contains(opening) { "'‘’" } else { "\"“”" };
    let (at, closing) = end(closing_quotes(opening)?).or_else(|| end(mixed))?;
    Some((&inside[..at], opening.len_utf8() + at + closing.len_utf8()))
}
