//! Hides the passwords in a user's action before it enters the run, so that no link, file or
//! export has them. The actions of a script or a stored run are not changed.

use zablab_core::config::DigestAlg;
use zablab_core::request::passwords::{hide_credentials, hide_in_acl};
use zablab_core::zkcli::hide_passwords;

use crate::script::Action;
use crate::script::syntax::client_action::{ClientAction, MultiPart, Write};
use crate::simulation::world::World;

/// Returns an action that has the same effect on `world`, and no password.
pub(super) fn hide_in_action(mut action: Action, world: &World) -> Action {
    let Action::Client { op, .. } = &mut action else { return action };
    let alg = world.nodes().next().map_or(DigestAlg::SHA1, |(_, it)| it.config.features.digest_alg);
    match op {
        ClientAction::Cli(line) => *line = hide_passwords(line, alg),
        ClientAction::Auth { scheme, secret } => *secret = hide_credentials(scheme, secret, alg),
        ClientAction::SetAcl { acl, .. } => hide_in_acl(acl, alg),
        ClientAction::Write { write, .. } => hide_in_write(write, alg),
        ClientAction::Multi(parts) => {
            for part in parts {
                if let MultiPart::Write(write) = part {
                    hide_in_write(write, alg);
                }
            }
        }
        ClientAction::Connect { .. }
        | ClientAction::Disconnect
        | ClientAction::MoveTo(_)
        | ClientAction::Crash
        | ClientAction::Pause
        | ClientAction::Resume
        | ClientAction::Close
        | ClientAction::Read { .. }
        | ClientAction::Sync(_)
        | ClientAction::AddWatch { .. }
        | ClientAction::RemoveWatches(_)
        | ClientAction::Recipe(_)
        | ClientAction::Reconfig(_)
        | ClientAction::OnReconnect(_) => {}
    }
    action
}

/// Returns a line as it would enter the run. A line without a password is not reformatted.
pub(super) fn hide_in_line(line: String, world: &World) -> String {
    let Ok(action) = Action::parse(&line) else { return line };
    let hidden = hide_in_action(action.clone(), world);
    if hidden == action { line } else { hidden.to_string() }
}

fn hide_in_write(write: &mut Write, alg: DigestAlg) {
    if let Write::Create { acl: Some(acl), .. } = write {
        hide_in_acl(acl, alg);
    }
}
