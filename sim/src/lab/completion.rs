//! Tab completion for the zkCli console.

use zablab_core::types::Path;
use zablab_core::zkcli::{Candidates, complete};

use crate::simulation::ids::ClientId;
use crate::simulation::world::World;

/// Returns the text before the last word of `line`, followed by one line for each word that can
/// replace it. Paths come from the committed tree, so that completing adds no step to the run.
pub(super) fn complete_line(world: &World, client: Option<ClientId>, line: &str) -> String {
    let (start, candidates) = complete(line);
    let mut words = match candidates {
        Candidates::Words(words) => words,
        Candidates::Children(prefix) => {
            let mut parent = Path::from(prefix.parent.as_str());
            if let Some(client) = client.and_then(|id| world.client(id)) {
                client.console().chroot().prepend(&mut parent);
            }
            let tree = &world.committed().database.tree;
            prefix.matches(tree.children(&parent))
        }
    };
    words.insert(0, line[..start].to_owned());
    words.join("\n")
}
