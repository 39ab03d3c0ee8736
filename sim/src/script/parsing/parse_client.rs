//! Parses client operations.

use zablab_core::client::{ReconnectTrait, parse_acl};
use zablab_core::recipes::{RecipeCommand, Verb, WaitPolicy};
use zablab_core::txn::Acl;

use super::error::{Expected, KeywordList, SyntaxError};
use super::lexer::{Token, Tokens};
use super::parse_args::{optional_string, repeat_count, server_set, sid};
use crate::script::VALUE_LEN_MAX;
use crate::script::syntax::ast::{ClientAction, Data, MultiPart, Read, Write};
use crate::script::syntax::reconfig;

/// The operations that the editor completes and suggests, besides those of recipes.
const OPERATIONS: &str = "connect disconnect move-to crash pause resume close create set delete \
    multi get exists children sync auth get-acl set-acl add-watch remove-watches reconfig cli \
    on-reconnect";

pub(crate) fn client_action(tokens: &mut Tokens) -> Result<ClientAction, SyntaxError> {
    let word = tokens.word("a client operation")?;
    match word.as_str() {
        "connect" => {
            let to = server_set(tokens)?;
            let asks = tokens.take_word("timeout");
            let timeout_us = if asks { Some(tokens.duration_us()?) } else { None };
            let read_only = tokens.take_word("read-only");
            Ok(ClientAction::Connect { to, timeout_us, read_only })
        }
        "disconnect" => Ok(ClientAction::Disconnect),
        "move-to" => Ok(ClientAction::MoveTo(sid(tokens)?)),
        "crash" => Ok(ClientAction::Crash),
        "pause" => Ok(ClientAction::Pause),
        "resume" => Ok(ClientAction::Resume),
        "close" => Ok(ClientAction::Close),
        "cli" => Ok(ClientAction::Cli(tokens.string()?)),
        "on-reconnect" => parse_reconnect_trait(tokens),
        "sync" => Ok(ClientAction::Sync(tokens.path()?)),
        "reconfig" => Ok(ClientAction::Reconfig(reconfig::parse(tokens)?)),
        "auth" => {
            let scheme = tokens.word("a scheme, such as digest")?;
            Ok(ClientAction::Auth { scheme, secret: tokens.string()? })
        }
        "get-acl" => {
            let path = tokens.path()?;
            Ok(ClientAction::Read { what: Read::Acl, path, watch: false, times: 1 })
        }
        "set-acl" => {
            let path = tokens.path()?;
            let acl = parse_acl_arg(tokens)?;
            Ok(ClientAction::SetAcl { path, acl, version: optional_version(tokens)? })
        }
        "add-watch" => {
            let path = tokens.path()?;
            Ok(ClientAction::AddWatch { path, recursive: tokens.take_word("recursive") })
        }
        "remove-watches" => Ok(ClientAction::RemoveWatches(tokens.path()?)),
        "get" => read(Read::Get, tokens),
        "exists" => read(Read::Exists, tokens),
        "children" => read(Read::Children, tokens),
        "multi" => parse_multi(tokens),
        "create" | "set" | "delete" => {
            let write = write(&word, tokens)?;
            let times = if tokens.take_word("times") { repeat_count(tokens)? } else { 1 };
            Ok(ClientAction::Write { write, times })
        }
        _ if recipe_verb(&word).is_some() => parse_recipe(&word, tokens),
        _ => tokens.error_at_previous(Expected::Listed {
            list: KeywordList::ClientOperations,
            words: OPERATIONS.into(),
        }),
    }
}

fn parse_reconnect_trait(tokens: &mut Tokens) -> Result<ClientAction, SyntaxError> {
    let names: Vec<&str> = ReconnectTrait::ALL.iter().map(|it| it.name()).collect();
    let expected = Expected::OneOf { words: names.join(" ") };
    match ReconnectTrait::from_name(&tokens.word(&expected.to_string())?) {
        Some(added) => Ok(ClientAction::OnReconnect(added)),
        None => tokens.error_at_previous(expected),
    }
}

fn recipe_verb(word: &str) -> Option<Verb> {
    Verb::ALL.iter().copied().find(|verb| verb.name() == word)
}

fn parse_recipe(word: &str, tokens: &mut Tokens) -> Result<ClientAction, SyntaxError> {
    let Some(verb) = recipe_verb(word) else {
        return tokens.error_at_previous("a recipe operation");
    };
    let path = tokens.path()?.as_str().into();
    let mut ask = RecipeCommand {
        verb,
        path,
        number: 0,
        text: optional_string(tokens)?,
        patience: WaitPolicy::Forever,
        hold_ms: 0,
    };

    if tokens.take_word("number") {
        ask.number = tokens.number_u32("a number", 1)?;
    }
    if tokens.take_word("try") {
        ask.patience = WaitPolicy::Try;
    } else if tokens.take_word("within") {
        ask.patience = WaitPolicy::Within(parse_milliseconds(tokens)?);
    }
    if tokens.take_word("for") {
        ask.hold_ms = parse_milliseconds(tokens)?;
    }
    Ok(ClientAction::Recipe(ask))
}

fn parse_milliseconds(tokens: &mut Tokens) -> Result<u32, SyntaxError> {
    let ms = tokens.duration_us()? / 1000;
    Ok(u32::try_from(ms).expect("a duration is at most an hour"))
}

fn read(what: Read, tokens: &mut Tokens) -> Result<ClientAction, SyntaxError> {
    let path = tokens.path()?;
    let watch = tokens.take_word("watch");
    let times = if tokens.take_word("times") { repeat_count(tokens)? } else { 1 };
    Ok(ClientAction::Read { what, path, watch, times })
}

fn parse_multi(tokens: &mut Tokens) -> Result<ClientAction, SyntaxError> {
    tokens.sign("{")?;
    let mut parts = Vec::new();
    loop {
        let word = tokens.word("create, set, delete or check")?;
        if word == "check" {
            let path = tokens.path()?;
            tokens.keyword("version")?;
            parts.push(MultiPart::Check(path, parse_version(tokens)?));
        } else {
            parts.push(MultiPart::Write(write(&word, tokens)?));
        }
        if tokens.take_punct("}") {
            return Ok(ClientAction::Multi(parts));
        }
        tokens.sign(";")?;
    }
}

fn write(word: &str, tokens: &mut Tokens) -> Result<Write, SyntaxError> {
    match word {
        "create" => {
            let path = tokens.path()?;
            let data = parse_data(tokens)?;
            let ephemeral = tokens.take_word("ephemeral");
            let sequential = tokens.take_word("sequential");
            let acl = if tokens.take_word("acl") { Some(parse_acl_arg(tokens)?) } else { None };
            Ok(Write::Create { path, data, ephemeral, sequential, acl })
        }
        "set" => {
            let path = tokens.path()?;
            let data = parse_value(tokens)?;
            Ok(Write::Set { path, data, version: optional_version(tokens)? })
        }
        "delete" => Ok(Write::Delete { path: tokens.path()?, version: optional_version(tokens)? }),
        _ => tokens.error_at_previous(Expected::Either(&["create", "set", "delete"])),
    }
}

fn parse_value(tokens: &mut Tokens) -> Result<Data, SyntaxError> {
    if tokens.take_word("bytes") {
        let size = tokens.number("a number of bytes", 0, i128::from(VALUE_LEN_MAX))?;
        return Ok(Data::Size(u32::try_from(size).expect("the range was checked")));
    }
    Ok(Data::Text(tokens.string()?))
}

fn parse_data(tokens: &mut Tokens) -> Result<Data, SyntaxError> {
    let has = matches!(tokens.peek(), Some(Token::Str(_)))
        || matches!(tokens.peek(), Some(Token::Word(word)) if word == "bytes");
    if has { parse_value(tokens) } else { Ok(Data::Text(String::new())) }
}

fn parse_acl_arg(tokens: &mut Tokens) -> Result<Vec<Acl>, SyntaxError> {
    let text = tokens.string()?;
    match parse_acl(&text) {
        Some(acl) => Ok(acl),
        None => tokens.error_at_previous("an ACL, such as \"world:anyone:cdrwa\""),
    }
}

fn optional_version(tokens: &mut Tokens) -> Result<Option<i32>, SyntaxError> {
    let has = tokens.take_word("version");
    if has { Ok(Some(parse_version(tokens)?)) } else { Ok(None) }
}

fn parse_version(tokens: &mut Tokens) -> Result<i32, SyntaxError> {
    let n = tokens.number("a version", i128::from(i32::MIN), i128::from(i32::MAX))?;
    Ok(i32::try_from(n).expect("the range was checked"))
}
