//! Parses and type-checks predicates and event patterns.
//!
//! See [`super::parse`] for commands and actions.

use super::error::{Expected, SyntaxError};
use super::field_values::allowed_symbols;
use super::lexer::{Token, Tokens};
use super::parse_args::{is_short_zxid_next, server_set, sid, zxid};
use crate::legacy::keywords::current_keyword;
use crate::script::events::fields_of;
use crate::script::syntax::args::parse_server_name;
use crate::script::syntax::ast::{
    Call, Comparison, FieldTest, Pattern, Predicate, ServerArg, ServerSelector, Term,
};
use crate::script::vocabulary::{
    ClientFn, NodeFn, PaxosFn, ServerFn, ValueType, eq_ignoring_separators,
};
use crate::script::{DEPTH_MAX, QUANTIFIER_DEPTH_MAX};
use crate::simulation::paxos::parse_process_name;

/// Parses a predicate.
pub(crate) fn predicate(tokens: &mut Tokens) -> Result<Predicate, SyntaxError> {
    parse_or(tokens, 0)
}

/// Parses a term and returns its type, or `None` for a literal that fits several types.
pub(super) fn parse_term(tokens: &mut Tokens) -> Result<(Term, Option<ValueType>), SyntaxError> {
    match (tokens.peek(), tokens.peek_second()) {
        (Some(Token::Word(_)), Some(Token::Sign("("))) => {
            let call = parse_call(tokens)?;
            let kind = type_of(&call);
            Ok((Term::Call(call), Some(kind)))
        }
        (Some(Token::Word(word)), _) if word == "none" => {
            tokens.keyword("none")?;
            Ok((Term::None, None))
        }
        (Some(Token::Word(word)), _) if tokens.scope.contains(word) => {
            Ok((Term::Variable(tokens.word("a variable")?), Some(ValueType::Int)))
        }
        _ => Ok((parse_literal(tokens)?, None)),
    }
}

/// Parses a number, string, protocol constant, zxid or vote.
pub(super) fn parse_literal(tokens: &mut Tokens) -> Result<Term, SyntaxError> {
    if is_short_zxid_next(tokens) {
        let zxid = zxid(tokens)?;
        return Ok(Term::Pair(zxid.epoch().0.into(), zxid.counter().into()));
    }
    match tokens.peek() {
        Some(Token::Number(_, unit)) if unit.is_empty() => {
            Ok(Term::Int(tokens.number("a number", i128::MIN, i128::MAX)?))
        }
        Some(Token::Str(_)) => Ok(Term::Str(tokens.string()?)),
        Some(Token::Path(_)) => Ok(Term::Str(tokens.path()?)),
        Some(Token::Word(word)) => match parse_process_name(word) {
            Some(process) => {
                tokens.take();
                Ok(Term::Int(i128::from(process.0)))
            }
            None => Ok(Term::Word(tokens.word("a word")?)),
        },
        Some(Token::Sign("(")) => parse_pair(tokens),
        Some(Token::Number(..) | Token::Sign(_)) | None => tokens.error("a term"),
    }
}

/// Converts a name such as `S2` to the server's id if it is compared with a number.
pub(super) fn resolve_server_name(literal: Term, kind: Option<ValueType>) -> Term {
    match &literal {
        Term::Word(name) if kind == Some(ValueType::Int) => {
            parse_server_name(name).map_or(literal, |sid| Term::Int(sid.0.into()))
        }
        _ => literal,
    }
}

fn parse_pair(tokens: &mut Tokens) -> Result<Term, SyntaxError> {
    tokens.sign("(")?;
    let first = match tokens.peek() {
        Some(Token::Word(_)) => sid(tokens)?.0.into(),
        _ => tokens.number("a number", i128::from(i64::MIN), i128::from(i64::MAX))?,
    };
    tokens.sign(",")?;

    let term = if matches!(tokens.peek(), Some(Token::Sign("("))) || is_short_zxid_next(tokens) {
        let zxid = zxid(tokens)?;
        Term::Vote(first, zxid.epoch().0, zxid.counter())
    } else if matches!(tokens.peek(), Some(Token::Str(_))) {
        Term::Proposal(first, tokens.string()?)
    } else if let Some(Token::Word(name)) = tokens.peek()
        && let Some(process) = parse_process_name(name)
    {
        tokens.take();
        Term::Pair(first, i128::from(process.0))
    } else {
        Term::Pair(first, tokens.number("a number", 0, i128::from(u32::MAX))?)
    };

    tokens.sign(")")?;
    Ok(term)
}

/// Parses an event name, its field conditions and an optional `since` clause.
pub(super) fn parse_pattern(tokens: &mut Tokens) -> Result<Pattern, SyntaxError> {
    let event = tokens.word("an event's name")?;
    let Some(known) = fields_of(&event) else {
        return tokens.error_at_previous("the name of an event in the trace");
    };
    let mut fields = Vec::new();
    let mut since = None;
    while let Some(Token::Word(word)) = tokens.peek() {
        if matches!(word.as_str(), "times" | "within") {
            break;
        }
        if tokens.take_word("since") {
            since = Some(tokens.mark()?);
            break;
        }
        fields.push(field_test(tokens, &event, known)?);
    }
    Ok(Pattern { event, fields, since })
}

fn field_test(tokens: &mut Tokens, event: &str, known: &[&str]) -> Result<FieldTest, SyntaxError> {
    let mut field = tokens.word("a field's name")?;
    if field != "server" && !known.contains(&field.as_str()) {
        let words = format!("server {}", known.join(" "));
        return tokens.error_at_previous(Expected::OneOf { words });
    }
    while tokens.take_punct(".") {
        field.push('.');
        match tokens.peek() {
            Some(Token::Number(index, unit)) if unit.is_empty() => {
                field.push_str(&index.to_string());
                tokens.take();
            }
            _ => field.push_str(&tokens.word("a field's name")?),
        }
    }

    let equal = tokens.take_punct("=");
    if !equal && !tokens.take_punct("!=") {
        return tokens.error("\"=\" or \"!=\"");
    }

    let words = allowed_symbols(event, &field);
    let mut values = vec![field_value(tokens, words)?];
    while tokens.take_punct("|") {
        values.push(field_value(tokens, words)?);
    }
    Ok(FieldTest { field, equal, values })
}

fn field_value(
    tokens: &mut Tokens,
    words: Option<&'static [&'static str]>,
) -> Result<Term, SyntaxError> {
    if let Some(Token::Word(word)) = tokens.peek()
        && (word == "none" || tokens.scope.contains(word))
    {
        return Ok(parse_term(tokens)?.0);
    }

    let at_value = tokens.clone();
    let kind = if matches!(words, Some([])) { Some(ValueType::Int) } else { None };
    let value = resolve_server_name(parse_literal(tokens)?, kind);
    match (&value, words) {
        (Term::Word(_), Some([])) => at_value.error("a number or a pair"),
        (_, None | Some([])) => Ok(value),
        (Term::Word(word) | Term::Str(word), Some(words))
            if words.iter().any(|known| eq_ignoring_separators(known, word)) =>
        {
            Ok(value)
        }
        (_, Some(words)) => at_value.error(Expected::Value(ValueType::Word(words))),
    }
}

fn parse_or(tokens: &mut Tokens, depth: u32) -> Result<Predicate, SyntaxError> {
    let mut parts = vec![parse_and(tokens, depth)?];
    while tokens.take_word("or") {
        parts.push(parse_and(tokens, depth)?);
    }
    Ok(if parts.len() == 1 { parts.remove(0) } else { Predicate::Or(parts) })
}

fn parse_and(tokens: &mut Tokens, depth: u32) -> Result<Predicate, SyntaxError> {
    let mut parts = vec![parse_not(tokens, depth)?];
    while tokens.take_word("and") {
        parts.push(parse_not(tokens, depth)?);
    }
    Ok(if parts.len() == 1 { parts.remove(0) } else { Predicate::And(parts) })
}

fn parse_not(tokens: &mut Tokens, depth: u32) -> Result<Predicate, SyntaxError> {
    if depth >= DEPTH_MAX {
        return tokens.error(format!("at most {DEPTH_MAX} levels"));
    }
    if tokens.take_word("not") {
        return Ok(Predicate::Not(Box::new(parse_not(tokens, depth + 1)?)));
    }
    if let (Some(Token::Word(word)), Some(Token::Sign("("))) = (tokens.peek(), tokens.peek_second())
        && matches!(word.as_str(), "all" | "any")
    {
        return parse_quantifier(tokens, depth);
    }
    if matches!(tokens.peek(), Some(Token::Sign("("))) && !starts_pair(tokens) {
        tokens.sign("(")?;
        let inner = parse_or(tokens, depth + 1)?;
        tokens.sign(")")?;
        return Ok(inner);
    }
    parse_comparison(tokens)
}

/// Returns true if a pair such as `(1,4)` is next, rather than a parenthesized predicate.
fn starts_pair(tokens: &Tokens) -> bool {
    let mut ahead = tokens.clone();
    ahead.take();
    ahead.take();
    matches!(ahead.peek(), Some(Token::Sign(",")))
}

fn parse_quantifier(tokens: &mut Tokens, depth: u32) -> Result<Predicate, SyntaxError> {
    if tokens.scope.len() == QUANTIFIER_DEPTH_MAX {
        return tokens.error(format!("at most {QUANTIFIER_DEPTH_MAX} nested quantifiers"));
    }
    let all = tokens.take_word("all");
    if !all {
        tokens.keyword("any")?;
    }

    tokens.sign("(")?;
    let variable = tokens.word("a variable's name")?;
    let is_name = variable.chars().all(|c| c.is_ascii_lowercase());
    if !is_name || matches!(variable.as_str(), "none" | "not" | "and" | "or") {
        return tokens.error_at_previous("a variable's name in lower-case letters");
    }

    tokens.keyword("in")?;
    let set = if tokens.take_word("up") { ServerSelector::Up } else { server_set(tokens)? };
    tokens.sign(":")?;

    tokens.scope.push(variable.clone());
    let body = Box::new(parse_or(tokens, depth + 1)?);
    tokens.scope.pop();
    tokens.sign(")")?;
    Ok(Predicate::Each { all, variable, set, body })
}

fn parse_comparison(tokens: &mut Tokens) -> Result<Predicate, SyntaxError> {
    let (left, left_kind) = parse_term(tokens)?;
    let at_sign = tokens.clone();
    let Some(comparison) = take_comparison(tokens) else {
        return match (left, left_kind) {
            (Term::Call(call), Some(ValueType::Bool)) => Ok(Predicate::Truth(call)),
            _ => tokens.error("a comparison such as \"==\""),
        };
    };

    let at_right = tokens.clone();
    let (right, right_kind) = parse_term(tokens)?;
    let left = resolve_server_name(left, right_kind);
    let right = resolve_server_name(right, left_kind);

    let ordered = !matches!(comparison, Comparison::Equal | Comparison::NotEqual);
    let fits = match (left_kind, right_kind) {
        (Some(a), Some(b)) if a == b => Some(a),
        (Some(kind), None) if literal_has_type(&right, kind) => Some(kind),
        (None, Some(kind)) if literal_has_type(&left, kind) => Some(kind),
        _ => None,
    };
    match fits {
        None => match left_kind.or(right_kind) {
            Some(kind) => at_right.error(Expected::Value(kind)),
            None => at_right.error("a function on one side"),
        },
        Some(ValueType::Bool) => at_right.error("a non-Boolean function"),
        Some(
            ValueType::Word(_)
            | ValueType::Str
            | ValueType::Vote
            | ValueType::Ballot
            | ValueType::Proposal,
        ) if ordered => at_sign.error("\"==\" or \"!=\" for values of this type"),
        Some(_) => Ok(Predicate::Compare(left, comparison, right)),
    }
}

fn take_comparison(tokens: &mut Tokens) -> Option<Comparison> {
    let all = [
        ("==", Comparison::Equal),
        ("!=", Comparison::NotEqual),
        ("<=", Comparison::LessEqual),
        (">=", Comparison::GreaterEqual),
        ("<", Comparison::Less),
        (">", Comparison::Greater),
    ];
    all.into_iter().find(|(sign, _)| tokens.take_punct(sign)).map(|(_, comparison)| comparison)
}

/// Returns true if the literal can be compared with a term of type `kind`.
fn literal_has_type(literal: &Term, kind: ValueType) -> bool {
    match (literal, kind) {
        (Term::None, _) => kind != ValueType::Bool,
        (Term::Int(_), ValueType::Int) => true,
        (Term::Str(_), ValueType::Str) => true,
        (Term::Word(word), ValueType::Word(words)) => {
            words.iter().any(|known| eq_ignoring_separators(known, word))
        }
        (Term::Pair(epoch, _), ValueType::Zxid) => u32::try_from(*epoch).is_ok(),
        (Term::Pair(..) | Term::Vote(..), ValueType::Vote) => true,
        (Term::Int(_) | Term::Pair(..), ValueType::Ballot) => true,
        (Term::Proposal(..), ValueType::Proposal) => true,
        _ => false,
    }
}

fn type_of(call: &Call) -> ValueType {
    match call {
        Call::Server(function, _) => function.kind(),
        Call::Node(function, _, _) => function.kind(),
        Call::Client(function, _) => function.kind(),
        Call::TreesEqual(_) | Call::Blocked(..) | Call::Broken(_) => ValueType::Bool,
        Call::Count(_) | Call::Time | Call::Steps => ValueType::Int,
        Call::Paxos(function, _) => function.kind(),
        Call::Chosen => ValueType::Str,
    }
}

fn parse_call(tokens: &mut Tokens) -> Result<Call, SyntaxError> {
    let at_name = tokens.clone();
    let name = tokens.word("a function")?;
    let name = current_keyword(&name);
    tokens.sign("(")?;

    let call = if let Some(function) = ServerFn::named(name) {
        Call::Server(function, parse_server_arg(tokens)?)
    } else if let Some(function) = NodeFn::named(name) {
        let server = parse_server_arg(tokens)?;
        tokens.sign(",")?;
        Call::Node(function, server, tokens.path()?)
    } else if let Some(function) = ClientFn::named(name) {
        Call::Client(function, tokens.word("a client's name")?)
    } else if name == "trees_equal" {
        Call::TreesEqual(parse_server_args(tokens)?)
    } else if name == "blocked" {
        let from = parse_server_arg(tokens)?;
        tokens.sign(",")?;
        Call::Blocked(from, parse_server_arg(tokens)?)
    } else if name == "count" {
        Call::Count(parse_pattern(tokens)?)
    } else if name == "time" {
        Call::Time
    } else if let Some(function) = PaxosFn::named(name) {
        Call::Paxos(function, parse_server_arg(tokens)?)
    } else if name == "chosen" {
        Call::Chosen
    } else if name == "violated" {
        Call::Broken(tokens.word("an invariant's id, such as X1")?)
    } else if name == "steps" {
        Call::Steps
    } else {
        return at_name.error(Expected::FunctionName);
    };

    tokens.sign(")")?;
    Ok(call)
}

fn parse_server_args(tokens: &mut Tokens) -> Result<Vec<ServerArg>, SyntaxError> {
    let mut servers = vec![parse_server_arg(tokens)?];
    while tokens.take_punct(",") {
        servers.push(parse_server_arg(tokens)?);
    }
    Ok(servers)
}

fn parse_server_arg(tokens: &mut Tokens) -> Result<ServerArg, SyntaxError> {
    match tokens.peek() {
        Some(Token::Word(word)) if tokens.scope.contains(word) => {
            Ok(ServerArg::Variable(tokens.word("a server")?))
        }
        _ => Ok(ServerArg::Sid(sid(tokens)?)),
    }
}
