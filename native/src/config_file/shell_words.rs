//! The words of a shell script, command by command, with quotes removed and variables replaced.
//!
//! Nothing is run: [`UNKNOWN`] stands for what only running would tell.

use std::iter::{Peekable, from_fn};
use std::str::Chars;

/// In the place of what a command prints, or of a variable that nobody has set. No variable of a
/// shell can hold it.
pub const UNKNOWN: char = '\0';

/// The value of a variable, if it is set.
pub type Lookup<'a> = &'a dyn Fn(&str) -> Option<String>;

/// What is left of a script.
pub struct Words<'a> {
    chars: Peekable<Chars<'a>>,
    /// The delimiters of the here-documents that begin after the current line.
    delimiters: Vec<String>,
}

/// One piece of a script.
#[derive(Debug)]
pub enum Token {
    Word(String),
    /// `&&`, `||` or the like: whether the next command counts depends on this one.
    Condition,
    /// The `(` of a subshell.
    Open,
    /// The `)` of a subshell or of a pattern.
    Close,
    /// The `()` after the name of a function.
    Function,
    /// The end of a command.
    End,
}

impl Words<'_> {
    pub fn new(script: &str) -> Words<'_> {
        Words { chars: script.chars().peekable(), delimiters: Vec::new() }
    }

    pub fn next(&mut self, lookup: Lookup) -> Option<Token> {
        self.take_while(|c| is_blank(c) && c != '\n');
        match *self.chars.peek()? {
            '#' => {
                self.take_while(|c| c != '\n');
                Some(Token::End)
            }
            '\n' => {
                self.chars.next();
                for delimiter in std::mem::take(&mut self.delimiters) {
                    while self.chars.peek().is_some()
                        && self.up_to('\n').trim_start_matches('\t') != delimiter
                    {
                    }
                }
                Some(Token::End)
            }
            ';' => self.chars.next().map(|_| Token::End),
            '(' => {
                self.chars.next();
                Some(self.chars.next_if_eq(&')').map_or(Token::Open, |_| Token::Function))
            }
            ')' => self.chars.next().map(|_| Token::Close),
            '<' => {
                if self.take_while(|c| c == '<') == "<<" {
                    self.chars.next_if_eq(&'-');
                    self.take_while(|c| c == ' ' || c == '\t');
                    let delimiter = self.word(lookup);
                    // Without such a line it is a shift, as in `((1 << n))`.
                    let rest: String = self.chars.clone().collect();
                    if rest.split('\n').any(|line| line.trim_start_matches('\t') == delimiter) {
                        self.delimiters.push(delimiter);
                    }
                }
                Some(Token::Word(String::from('<')))
            }
            '&' | '|' => {
                self.take_while(|c| is_blank(c) || matches!(c, '&' | '|'));
                Some(Token::Condition)
            }
            _ => Some(Token::Word(self.word(lookup))),
        }
    }

    fn word(&mut self, lookup: Lookup) -> String {
        let (mut word, mut quoted) = (String::new(), false);
        let ends = |c: char| is_blank(c) || ";&|()<".contains(c);
        while let Some(c) = self.chars.next_if(|c| quoted || !ends(*c)) {
            match c {
                '"' => quoted = !quoted,
                '\'' if !quoted => word += &self.up_to('\''),
                '\\' => match self.chars.next() {
                    Some('\n') | None => {}
                    Some(next) if quoted && !"\"\\$`".contains(next) => word.extend([c, next]),
                    Some(next) => word.push(next),
                },
                '`' => {
                    self.up_to('`');
                    word.push(UNKNOWN);
                }
                '$' => word += &self.expansion(lookup),
                _ => word.push(c),
            }
        }
        word
    }

    /// What stands for that which follows a `$`.
    fn expansion(&mut self, lookup: Lookup) -> String {
        let value = match self.chars.next_if(|c| matches!(c, '(' | '{')) {
            Some('{') => {
                let inner = self.enclosed('{', '}');
                match inner.split_once(":-") {
                    Some((name, default)) => {
                        let value = lookup(name).filter(|value| !value.is_empty());
                        value.or_else(|| Some(default.replace('"', "").replace(['$', '`'], "\0")))
                    }
                    // The options of `${name:=default}` stay visible, with unknown values.
                    None => lookup(&inner).or_else(|| {
                        let (_, default) = inner.split_once(":=")?;
                        let words = default.split_whitespace().map(|it| it.replace('"', "") + "\0");
                        Some(words.fold(String::from(UNKNOWN), |all, word| all + " " + &word))
                    }),
                }
            }
            Some(_) => {
                self.enclosed('(', ')');
                None
            }
            None => match self.take_while(is_of_name) {
                name if name.is_empty() => Some(String::from('$')),
                name => lookup(&name),
            },
        };
        value.unwrap_or_else(|| String::from(UNKNOWN))
    }

    fn enclosed(&mut self, open: char, close: char) -> String {
        let mut depth = 1;
        let is_inside = |c: &char| {
            depth += i64::from(*c == open) - i64::from(*c == close);
            depth > 0
        };
        self.chars.by_ref().take_while(is_inside).collect()
    }

    fn up_to(&mut self, end: char) -> String {
        self.chars.by_ref().take_while(|c| *c != end).collect()
    }

    fn take_while(&mut self, fits: impl Fn(char) -> bool) -> String {
        from_fn(|| self.chars.next_if(|c| fits(*c))).collect()
    }
}

/// Whether the name of a variable may have this character.
pub fn is_of_name(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

/// Whether a shell splits words at this character. A carriage return is part of a word.
pub fn is_blank(c: char) -> bool {
    matches!(c, ' ' | '\t' | '\n')
}
