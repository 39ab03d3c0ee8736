//! The editor's messages that the released [`IssueCode`] lacks.
//!
//! Each is sent as the closest released code with the argument `case`, for which the page shows
//! `issue.CASE` from `editor.json`.

use crate::lab::editor::messages::{Issue, IssueCode};
use crate::script::execution::warnings::NoEffect;

/// A kind of [`Issue`] without a code of its own.
#[derive(Clone, Copy)]
pub(crate) enum IssueCase {
    NoEffect(NoEffect),
    /// Has the name of a broken rule's message.
    Rule(&'static str),
    ExpectedBallot,
    LogOrder,
    LogRange,
    LogGap,
    ZkcliSession,
    NoRevision,
    ExpectedSize,
    ExpectedSpeed,
    BitsOrBytes,
    PathCharacter,
    SplitWord,
    ForeignCharacter,
    LogsOutdated,
    LogsShortened,
    ZooCfgNoGroups,
    ZooCfgGroupedServers,
    ZooCfgLimit,
    ZooCfgCharacter,
    ZooCfgLetterCase,
    ZooCfgLineNumbers,
    ZooCfgEnvironment,
    ZooCfgImage,
    ZooCfgImageDefaults,
    ZooCfgUnread,
    ZooCfgMounted,
    ZooCfgStrayOption,
    ZooCfgConflict,
    ZooCfgNoValue,
    ZooCfgForeign,
    NoWeight,
}

impl IssueCase {
    /// Creates an issue with values for its placeholders.
    pub(crate) fn with(self, args: &[(&'static str, &dyn ToString)]) -> Issue {
        let (code, case): (IssueCode, &str) = match self {
            Self::NoEffect(reason) => (IssueCode::CannotRun, &format!("no-effect.{reason:?}")),
            Self::Rule(name) => (IssueCode::InitialState, &format!("rule.{name}")),
            Self::ExpectedBallot => (IssueCode::Syntax, "expected-ballot"),
            Self::LogOrder => (IssueCode::ExpectedZxid, "log-order"),
            Self::LogRange => (IssueCode::ExpectedZxid, "log-range"),
            Self::LogGap => (IssueCode::ExpectedZxid, "log-gap"),
            Self::ZkcliSession => (IssueCode::Syntax, "zkcli-session"),
            Self::NoRevision => (IssueCode::Version, "no-revision"),
            Self::ExpectedSize => (IssueCode::Syntax, "expected-size"),
            Self::ExpectedSpeed => (IssueCode::Syntax, "expected-speed"),
            Self::BitsOrBytes => (IssueCode::Syntax, "bits-or-bytes"),
            Self::PathCharacter => (IssueCode::UnknownCharacter, "path-character"),
            Self::SplitWord => (IssueCode::UnknownCharacter, "split-word"),
            Self::ForeignCharacter => (IssueCode::UnknownCharacter, "foreign-character"),
            Self::LogsOutdated => (IssueCode::InitialState, "logs-outdated"),
            Self::LogsShortened => (IssueCode::InitialState, "logs-shortened"),
            Self::ZooCfgNoGroups => (IssueCode::ZooCfgNoServers, "zoo-cfg-no-groups"),
            Self::ZooCfgGroupedServers => (IssueCode::ZooCfgNoServers, "zoo-cfg-grouped-servers"),
            Self::ZooCfgLimit => (IssueCode::ZooCfgValue, "zoo-cfg-limit"),
            Self::ZooCfgCharacter => (IssueCode::ZooCfgUnknownKey, "zoo-cfg-character"),
            Self::ZooCfgLetterCase => (IssueCode::ZooCfgUnknownKey, "zoo-cfg-letter-case"),
            Self::ZooCfgLineNumbers => (IssueCode::ZooCfgUnknownKey, "zoo-cfg-line-numbers"),
            Self::ZooCfgEnvironment => (IssueCode::ZooCfgUnknownKey, "zoo-cfg-environment"),
            Self::ZooCfgImage => (IssueCode::ZooCfgUnknownKey, "zoo-cfg-image"),
            Self::ZooCfgImageDefaults => (IssueCode::ZooCfgUnknownKey, "zoo-cfg-image-defaults"),
            Self::ZooCfgUnread => (IssueCode::ZooCfgUnknownKey, "zoo-cfg-unread"),
            Self::ZooCfgMounted => (IssueCode::ZooCfgUnknownKey, "zoo-cfg-mounted"),
            Self::ZooCfgStrayOption => (IssueCode::ZooCfgUnknownKey, "zoo-cfg-stray-option"),
            Self::ZooCfgConflict => (IssueCode::ZooCfgUnknownKey, "zoo-cfg-conflict"),
            Self::ZooCfgNoValue => (IssueCode::ZooCfgUnknownKey, "zoo-cfg-no-value"),
            Self::ZooCfgForeign => (IssueCode::ZooCfgUnknownKey, "zoo-cfg-foreign"),
            Self::NoWeight => (IssueCode::NoVoter, "no-weight"),
        };
        code.with(&[args, &[("case", &case)]].concat())
    }
}
