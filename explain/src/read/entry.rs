//! One log entry: a line with its continuation lines and its stack trace.

use std::ops::Range;

use super::forms::{self, CAUSES, STAGES};
use super::layout;
use super::notices::{self, UNRECOGNIZED, UNRECOGNIZED_WARNING};
use super::pattern::strip_literal;
use crate::event::{Cause, Event, Fact, ROLES, Stage};
use crate::kinds::Kind;
use crate::notice::Notice;

pub(super) const ENTRY_LEN_MAX: usize = 2000;

#[derive(Default)]
pub(super) struct Entry {
    /// The lines without the stack frames.
    pub text: String,
    /// The index of each line of `text` in the input.
    pub lines: Vec<u32>,
    pub has_level: bool,
    pub level_offset: usize,
    /// The innermost stack frame that has a notice, and its line.
    pub frame: Option<(&'static Notice, u32)>,
    pub has_frames: bool,
    /// Whether the error occurred while an `Id` was decoded.
    pub has_id_frame: bool,
    has_client_frame: bool,
    has_server_frame: bool,
    stage: Option<Stage>,
}

impl Entry {
    pub(crate) fn add_line(&mut self, index: u32, line: &str) {
        if !self.lines.is_empty() {
            self.text.push('\n');
        }
        self.text.push_str(line);
        self.lines.push(index);
    }

    pub(crate) fn add_frame(&mut self, index: u32, frame: &str) {
        if self.lines.is_empty() {
            self.lines.push(index);
        }
        self.has_frames = true;
        self.has_client_frame |= frame.starts_with("org.apache.zookeeper.ClientCnxn")
            || (frame.starts_with("org.apache.zookeeper.proto.") && frame.contains("Response.des"));
        self.has_server_frame |= frame.starts_with("org.apache.zookeeper.server.");
        self.has_id_frame |= frame.starts_with("org.apache.zookeeper.data.Id.deserialize");
        self.frame = self.frame.or_else(|| Some((notices::for_frame(frame)?, index)));
        if self.stage.is_none() && frame.contains("Leader(") {
            self.stage = stage(frame);
        }
    }

    /// Whether a line without a level belongs to this entry.
    pub(crate) fn is_continued_by(&self, line: &str) -> bool {
        if self.text.len() > ENTRY_LEN_MAX {
            return false;
        }
        if line.starts_with("zablab: ") {
            return false;
        }
        // The packet in this message ends with a line break.
        if self.has_level && line.starts_with("is not FOLLOWERINFO") {
            return true;
        }
        if layout::is_exception(line) {
            return !self.has_frames || line.contains("Caused by");
        }
        // Some programs write no level that is known here.
        if !self.has_level && begins_with_time(line) && begins_with_time(&self.text) {
            return false;
        }
        let is_mode = line.starts_with("Mode:") && self.text.starts_with("Zxid:");
        let is_role = !self.has_level && ROLES.iter().any(|(name, _)| line.ends_with(name));
        is_mode || !(is_role || forms::begins_message(line)) || self.lacks_message()
    }

    /// Whether the line was wrapped before the end of its header.
    fn lacks_message(&self) -> bool {
        let message = self.message().trim_ascii_end();
        let is_in_thread_name = message.matches('[').count() > message.matches(']').count();
        let ends_with_header = message.ends_with(']') || message.ends_with("] -");
        self.is_warning() && !message.contains("] - ") && (is_in_thread_name || ends_with_header)
    }

    pub(crate) fn is_from_client(&self) -> bool {
        let signs = ["ClientCnxn", "SendThread(", "zookeeper.client."];
        self.has_client_frame || signs.iter().any(|sign| self.text.contains(sign))
    }

    /// Whether the stack or the thread is a client's, whatever the message says.
    pub(crate) fn is_in_client_thread(&self) -> bool {
        !self.has_server_frame && (self.has_client_frame || self.text.contains("SendThread("))
    }

    pub(crate) fn is_from_kafka(&self) -> bool {
        self.text.contains("(kafka.")
    }

    pub(crate) fn is_from_server(&self) -> bool {
        // The layout that ZooKeeper ships gives a client's lines an empty `myid`.
        self.has_server_frame || layout::is_from_server(&self.text.replace("[myid:]", ""))
    }

    /// Returns the text from the level on.
    pub(crate) fn message(&self) -> &str {
        &self.text[self.level_offset..]
    }

    pub(crate) fn is_error(&self) -> bool {
        self.has_level && self.message().starts_with(['E', 'F'])
    }

    /// Whether the level is WARN or higher.
    pub(crate) fn is_warning(&self) -> bool {
        self.has_level && self.message().starts_with(['W', 'E', 'F'])
    }

    /// Returns the notice of a warning, an error or an exception that matches no form.
    pub(crate) fn unrecognized(&self) -> Option<&'static Notice> {
        let is_trace = || self.has_frames && self.text.split('\n').any(layout::is_exception);
        if self.is_error() {
            Some(&UNRECOGNIZED)
        } else if self.is_warning() || (!self.has_level && is_trace()) {
            Some(&UNRECOGNIZED_WARNING)
        } else {
            None
        }
    }

    pub(crate) fn has_zablab_layout(&self) -> bool {
        layout::is_zablab_header(&self.text[..self.level_offset])
    }

    /// Returns the message of a warning or an error in Zablab's layout.
    pub(crate) fn zablab_message(&self) -> Option<&str> {
        if !self.is_warning() || !self.has_zablab_layout() {
            return None;
        }
        Some(self.message().split_once(' ')?.1)
    }

    /// A role's name also ends comments, DEBUG lines and votes that were cut off.
    pub(crate) fn is_role_at(&self, offset: usize) -> bool {
        let before = self.text[..offset].trim_end();
        let has_header =
            self.has_level || before.ends_with("] -") || layout::time(before).is_some();
        let is_value = before.ends_with([',', '=']) || before.ends_with("tate:");
        let is_other = ["Notification", "DEBUG"].iter().any(|it| before.contains(it));
        let is_comment = before.contains('\n') && !before.ends_with('-');
        (has_header || before.is_empty()) && !is_value && !is_other && !is_comment
    }

    /// Adds the thread, cause and lines of the message in `span`, and returns where the cause ends.
    pub(crate) fn describe(&self, event: &mut Event, mut span: Range<usize>) -> usize {
        use Fact::*;
        let fact = event.fact;
        let rest = &self.text[span.end..];

        if matches!(
            fact,
            LearnerConnected(_) | SyncPlan(_) | SyncSent { .. } | LearnerLost(_) | LearnerClosed(_)
        ) {
            event.handler = layout::handler(&self.text);
        }
        if matches!(fact, LeaderLost(_)) {
            event.stage = self.stage.or_else(|| stage(rest));
        }

        let is_failure = matches!(fact, CannotListen | Unreachable { .. } | ChannelBroken { .. })
            || matches!(fact, LeaderUnreachable(_) | LeaderLost(_) | LearnerLost(_))
            || fact.is(Kind::Trace);
        // An EOFException from a file says nothing about the connection.
        let is_from_file = self.frame.is_some_and(|(it, _)| it.pattern.starts_with("at File"));
        if is_failure
            && !is_from_file
            && let Some((cause, after)) = cause(rest)
        {
            event.cause = Some(cause);
            span.end = self.text.len() - after.len();
        }

        let mut offset = 0;
        for (line, index) in self.text.split('\n').zip(&self.lines) {
            if offset <= span.start && matches!(fact, Notice(..)) {
                event.line = *index;
            } else if offset < span.end || layout::is_exception(line) {
                event.include_line(*index);
            }
            offset += line.len() + 1;
        }
        span.end
    }
}

fn begins_with_time(line: &str) -> bool {
    layout::time(&line[..line.floor_char_boundary(30)]).is_some()
}

fn cause(text: &str) -> Option<(Cause, &str)> {
    const DISTANCE_MAX: usize = 300;
    let punctuation = text.match_indices([':', '.']).map(|(at, _)| at);
    let (at, cause, rest) =
        [0].into_iter().chain(punctuation).take_while(|at| *at < DISTANCE_MAX).find_map(|at| {
            CAUSES
                .iter()
                .find_map(|(sign, cause)| Some((at, *cause, strip_literal(&text[at..], sign)?)))
        })?;

    // On a later line, only an exception counts. A comment may quote any error.
    let before = &text[..at];
    if before.contains('\n') && !before.contains("java") {
        return None;
    }
    Some((cause, rest))
}

fn stage(text: &str) -> Option<Stage> {
    STAGES.iter().find(|(sign, _)| text.contains(sign)).map(|(_, stage)| *stage)
}
