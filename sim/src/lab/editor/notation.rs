//! Reads zxids, logs and proposal numbers in the notations of textbooks.

use zablab_core::text::pasted::normalize;
use zablab_core::types::{Epoch, Zxid};

use super::history::{History, short_form};
use super::messages::{Issue, IssueCode};

/// The ways to write that there is no zxid, promise or proposal.
const NOTHING: [&str; 13] =
    ["", "-", "[]", "0", "0x0", "none", "null", "nil", "empty", "⊥", "∅", "无", "空"];

/// A part of a field's text. White space only ends a word.
#[derive(Clone, PartialEq, Eq, Debug)]
enum Token {
    Word(String),
    Open,
    Close,
    /// Joins the two parts of a zxid or a proposal number.
    Joint,
    /// Separates the items of a list, or the parts of a pair in brackets.
    Comma,
    /// Stands between the ends of a range.
    Through,
}

/// Returns true if a field says that it has no value.
pub(super) fn is_nothing(text: &str) -> bool {
    NOTHING.contains(&normalize(text).trim().to_lowercase().as_str())
}

/// Splits a text into tokens. Square brackets and braces, which enclose lists, are dropped.
fn tokenize(text: &str) -> Vec<Token> {
    let text = normalize(text).to_lowercase().replace("->", ",").replace("..", "…");
    let mut tokens = Vec::new();
    let mut is_in_word = false;
    for c in text.chars() {
        let token = match c {
            '(' | '<' | '⟨' | '〈' | '‹' => Some(Token::Open),
            ')' | '>' | '⟩' | '〉' | '›' => Some(Token::Close),
            // The third dot of an ellipsis
            '.' if tokens.last() == Some(&Token::Through) => None,
            ':' | '.' | '·' => Some(Token::Joint),
            ',' | ';' | '→' => Some(Token::Comma),
            '…' | '-' | '~' | '到' | '至' => Some(Token::Through),
            '[' | ']' | '{' | '}' | '【' | '】' => None,
            _ if c.is_whitespace() => None,
            _ => {
                match tokens.last_mut() {
                    Some(Token::Word(word)) if is_in_word => word.push(c),
                    _ => tokens.push(Token::Word(c.to_string())),
                }
                is_in_word = true;
                continue;
            }
        };
        is_in_word = false;
        tokens.extend(token);
    }

    let is_to = |token: &Token| matches!(token, Token::Word(word) if word == "to");
    tokens.into_iter().map(|token| if is_to(&token) { Token::Through } else { token }).collect()
}

/// Returns the one or two words of a text that is a single value, such as `4`, `3.1` or `(2,P1)`.
fn words(tokens: &[Token]) -> Option<(&str, Option<&str>)> {
    match tokens {
        [Token::Open, inner @ .., Token::Close] if !inner.contains(&Token::Open) => words(inner),
        [Token::Word(only)] => Some((only, None)),
        [Token::Word(a), Token::Joint | Token::Comma, Token::Word(b)] => Some((a, Some(b))),
        _ => None,
    }
}

fn number(word: &str) -> Option<u64> {
    match word.strip_prefix("0x") {
        // Java's literals end in `L`.
        Some(digits) => u64::from_str_radix(digits.trim_end_matches('l'), 16).ok(),
        None => word.parse().ok(),
    }
}

/// Reads a pair, a 64-bit zxid, or a plain counter, which belongs to `epoch`.
fn zxid((first, second): (&str, Option<&str>), epoch: Epoch) -> Option<Zxid> {
    let (epoch, counter) = match (number(first)?, second) {
        (epoch, Some(counter)) => (epoch, number(counter)?),
        (counter, None) if counter >> 32 == 0 => (u64::from(epoch.0), counter),
        (whole, None) => (whole >> 32, whole & u64::from(u32::MAX)),
    };
    let epoch = u32::try_from(epoch).ok().filter(|epoch| *epoch < Epoch::MAX.0)?;
    Some(Zxid::new(Epoch(epoch), u32::try_from(counter).ok()?))
}

/// Reads a single zxid. A plain counter belongs to `epoch`, or to epoch 1 on a new server.
pub(super) fn parse_zxid(text: &str, epoch: Epoch) -> Option<Zxid> {
    if is_nothing(text) {
        return Some(Zxid::ZERO);
    }
    zxid(words(&tokenize(text))?, epoch.max(Epoch(1)))
}

/// Reads a list of zxids and ranges. The list may leave out the start of its first epoch.
pub(super) fn parse_log(text: &str, epoch: Epoch) -> Result<History, Issue> {
    if is_nothing(text) {
        return Ok(History::default());
    }

    let tokens = tokenize(text);
    let mut rest = &tokens[..];
    let mut zxids: Vec<Zxid> = Vec::new();
    let mut is_range = false;
    while let [token, after @ ..] = rest {
        let len = match rest {
            [Token::Comma | Token::Through, ..] => {
                is_range |= *token == Token::Through;
                rest = after;
                continue;
            }
            [Token::Open, ..] => rest.iter().position(|it| *it == Token::Close).unwrap_or(0) + 1,
            [_, Token::Joint, _, ..] => 3,
            _ => 1,
        };

        let before = zxids.last().copied();
        let epoch = before.map_or(epoch.max(Epoch(1)), |it| it.epoch());
        let zxid = words(&rest[..len]).and_then(|words| zxid(words, epoch));
        let zxid = zxid.ok_or(IssueCode::ExpectedZxid.with(&[]))?;
        match before {
            Some(before) => check_order(before, zxid, is_range)?,
            None if is_range => return Err(IssueCode::ExpectedZxid.with(&[])),
            None => {}
        }
        zxids.push(zxid);
        is_range = false;
        rest = &rest[len..];
    }

    if is_range || zxids.is_empty() {
        return Err(IssueCode::ExpectedZxid.with(&[]));
    }
    Ok(History::covering(zxids))
}

/// Checks that `zxid` can follow `before` in a log, directly or as the end of a range.
fn check_order(before: Zxid, zxid: Zxid, is_range: bool) -> Result<(), Issue> {
    let is_same_epoch = before.epoch() == zxid.epoch();
    let last_counter = if is_same_epoch { before.counter() } else { 0 };
    let code = if zxid <= before {
        IssueCode::LogOrder
    } else if is_range && !is_same_epoch {
        IssueCode::LogRange
    } else if !is_range && zxid.counter() - last_counter > 1 {
        IssueCode::LogGap
    } else {
        return Ok(());
    };
    Err(code.with(&[("before", &short_form(before)), ("zxid", &short_form(zxid))]))
}

/// Reads a proposal number as its round and, if it names one, the number of its proposer. A
/// proposer is written as `1`, `P1`, `S1` or `A`.
pub(super) fn parse_proposal_number(text: &str) -> Option<(u32, Option<u32>)> {
    let tokens = tokenize(text);
    let (round, proposer) = words(&tokens)?;
    let round = round.parse().ok().filter(|round| *round > 0)?;
    let proposer = match proposer.map(str::as_bytes) {
        None => None,
        Some([letter @ b'a'..=b'i']) => Some(letter - b'a' + 1),
        Some([digit @ b'1'..=b'9'] | [b'a'..=b'z', digit @ b'1'..=b'9']) => Some(digit - b'0'),
        Some(_) => return None,
    };
    Some((round, proposer.map(u32::from)))
}
