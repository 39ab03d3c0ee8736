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
pub struct Words<'a>(Peekable<Chars<'a>>);

/// One piece of a script.
#[derive(Debug)]
pub enum Token {
    Word(String),
    /// `&&`, `||` or the like: whether the next command counts depends on this one.
    Condition,
    /// The end of a command.
    End,
}

impl Words<'_> {
    pub fn new(script: &str) -> Words<'_> {
        Words(script.chars().peekable())
    }

    pub fn next(&mut self, lookup: Lookup) -> Option<Token> {
        self.take_while(|c| is_blank(c) && c != '\n');
        match *self.0.peek()? {
            '#' => {
                self.take_while(|c| c != '\n');
                Some(Token::End)
            }
            '\n' | ';' | '(' | ')' => self.0.next().map(|_| Token::End),
            '&' | '|' => {
                self.take_while(|c| is_blank(c) || matches!(c, '&' | '|'));
                Some(Token::Condition)
            }
            _ => Some(Token::Word(self.word(lookup))),
        }
    }

    fn word(&mut self, lookup: Lookup) -> String {
        let (mut word, mut quoted) = (String::new(), false);
        let ends = |c: char| is_blank(c) || ";&|()".contains(c);
        while let Some(c) = self.0.next_if(|c| quoted || !ends(*c)) {
            match c {
                '"' => quoted = !quoted,
                '\'' if !quoted => word += &self.up_to('\''),
                '\\' => match self.0.next() {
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
        let value = match self.0.next_if(|c| matches!(c, '(' | '{')) {
            Some('{') => {
                let inner = self.enclosed('{', '}');
                match inner.split_once(":-") {
                    Some((name, default)) => {
                        let value = lookup(name).filter(|value| !value.is_empty());
                        value.or_else(|| Some(default.replace('"', "").replace(['$', '`'], "\0")))
                    }
                    None => lookup(&inner),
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
        self.0.by_ref().take_while(is_inside).collect()
    }

    fn up_to(&mut self, end: char) -> String {
        self.0.by_ref().take_while(|c| *c != end).collect()
    }

    fn take_while(&mut self, fits: impl Fn(char) -> bool) -> String {
        from_fn(|| self.0.next_if(|c| fits(*c))).collect()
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
