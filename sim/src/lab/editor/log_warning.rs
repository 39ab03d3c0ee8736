//! Warns about shortened logs that may change a synchronization mode.

use zablab_core::types::ServerId;

use super::diagnostics::diagnostic;
use super::document::Document;
use super::history::short_form;
use super::log_fields::histories_of;
use super::logs::Logs;
use super::messages::{Change, Diagnostic, IssueCode, Setup};
use super::setup::timing;

/// Returns the warning that shortened logs may change how a learner synchronizes with a leader.
pub(super) fn shortened_logs(
    document: &Document,
    setup: &Setup,
    (learner, leader): (ServerId, ServerId),
) -> Option<Diagnostic> {
    let timing = timing(document);
    let histories = histories_of(&setup.logs);
    let can_fix = Logs::new(&setup.servers, &histories, &timing).changed_sync(&timing).is_none();
    let code = if can_fix { IssueCode::LogsOutdated } else { IssueCode::LogsShortened };
    let issue = code.with(&[("sid", &learner), ("leader", &leader)]);

    let text = short_form(setup.servers.iter().find(|it| it.sid == learner)?.last_zxid?);
    let fix = if can_fix { Some(Change::LastZxid { sid: learner, text }) } else { None };
    Some(Diagnostic { fix, ..diagnostic(document.line_of_setting("snapshot")?, issue, false) })
}
