//! Keeps `compat` the top layer of the simulator, which other modules only re-export.
//!
//! The released types have the names of the current ones. Code that used them would compile, but
//! could not handle a new fault, and would mistake a blocked port for a partition.

use std::path::Path;

use super::Problem;
use super::module_graph::ModuleGraph;
use crate::shell::Result;

/// The released field `Frame::told` contains a released type. `lab::messages` only re-exports one,
/// but has a variant of the same name.
const EXEMPT: [&str; 2] = ["frames::frame", "lab::messages"];

/// Returns a problem for each module of the simulator that uses `compat`.
pub fn check(root: &Path) -> Result<Vec<Problem>> {
    Ok(find_uses(&ModuleGraph::read(root, "sim/src")?))
}

fn find_uses(graph: &ModuleGraph) -> Vec<Problem> {
    let mut problems = Vec::new();
    for (importer, paths) in &graph.imports {
        if EXEMPT.contains(&importer.join("::").as_str()) {
            continue;
        }
        for path in paths {
            if let [top, .., name] = &graph.follow_re_exports(path)[..]
                && top == "compat"
            {
                let message = format!("uses the released {name}; import the current one");
                problems.push(Problem { path: graph.files[importer].clone(), line: 0, message });
            }
        }
    }
    problems.dedup();
    problems
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reports_a_released_type_behind_a_re_export() {
        let graph = ModuleGraph::from_sources(&[
            ("", "pub use compat::released::fault;\n"),
            ("compat", "use crate::fault::Fault;\n"),
            ("frames::frame", "use crate::fault::Fault;\n"),
            ("fuzz", "use crate::simulation::fault::Fault;\n"),
            ("why", "use crate::fault::Fault;\n"),
        ]);
        let problems: Vec<_> = find_uses(&graph).iter().map(Problem::to_string).collect();
        assert_eq!(problems, ["why: uses the released Fault; import the current one"]);
    }
}
