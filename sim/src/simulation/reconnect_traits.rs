//! The operation that gives a client a [`ReconnectTrait`]: `on-reconnect NAME` in a script.
//!
//! [`ClientOp`] and the script's `ClientAction` are exhaustive, so the operation is a reserved
//! console line, which the parser refuses as the text of `cli`.

use zablab_core::client::ReconnectTrait;

use crate::op::ClientOp;

const LINE_PREFIX: &str = "on-reconnect\n";

impl ClientOp {
    /// Returns the operation that adds a trait.
    pub(crate) fn on_reconnect(added: ReconnectTrait) -> ClientOp {
        ClientOp::Cli(to_line(added))
    }

    /// Returns the trait that this operation adds, if any.
    pub(crate) fn added_trait(&self) -> Option<ReconnectTrait> {
        match self {
            ClientOp::Cli(line) => from_line(line),
            _ => None,
        }
    }
}

/// Returns the reserved console line that adds a trait.
pub(crate) fn to_line(added: ReconnectTrait) -> String {
    format!("{LINE_PREFIX}{}", added.name())
}

/// Returns the trait that a console line adds, or `None` for an ordinary line.
pub(crate) fn from_line(line: &str) -> Option<ReconnectTrait> {
    ReconnectTrait::from_name(line.strip_prefix(LINE_PREFIX)?)
}
