//! Finds import cycles between the modules of a crate.
//!
//! A module may import its ancestors. A re-exported item counts as part of its defining module.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use super::Problem;
use super::module_graph::{Module, ModuleGraph};
use crate::shell::Result;

/// The source directory of each crate.
const CRATES: [&str; 10] = [
    "cli-common/src",
    "core/src",
    "native/src",
    "sim/src",
    "explain/src",
    "tests/harness/src",
    "tests/process",
    "tests/src",
    "wasm/src",
    "xtask/src",
];

/// Returns a problem for each cycle.
pub fn check(root: &Path) -> Result<Vec<Problem>> {
    let mut problems = Vec::new();
    for dir in CRATES {
        for cycle in find_cycles(&ModuleGraph::read(root, dir)?) {
            let names: Vec<String> = cycle.iter().map(|it| it.display().to_string()).collect();
            let message = format!("these files import each other: {}", names.join(", "));
            problems.push(Problem { path: cycle[0].clone(), line: 0, message });
        }
    }
    Ok(problems)
}

/// Returns the files of each cycle.
fn find_cycles(graph: &ModuleGraph) -> Vec<Vec<PathBuf>> {
    let edges: BTreeMap<&Module, BTreeSet<&Module>> = graph
        .imports
        .iter()
        .map(|(module, imports)| {
            let imported = imports.iter().filter_map(|path| graph.defining_module(path));
            // Imports from ancestors are allowed.
            (module, imported.filter(|imported| !module.starts_with(imported)).collect())
        })
        .collect();

    let reachable = |from| {
        let mut seen = BTreeSet::new();
        let mut stack = vec![from];
        while let Some(next) = stack.pop() {
            stack.extend(edges[next].iter().filter(|imported| seen.insert(**imported)));
        }
        seen
    };
    let reachable: BTreeMap<&Module, BTreeSet<&Module>> =
        edges.keys().map(|module| (*module, reachable(*module))).collect();

    let mut cycles = BTreeSet::new();
    for (module, reached) in &reachable {
        let cycle: BTreeSet<&Module> =
            reached.iter().copied().filter(|other| reachable[other].contains(module)).collect();
        if cycle.len() > 1 {
            cycles.insert(cycle);
        }
    }

    let files = |cycle: BTreeSet<&Module>| {
        cycle.into_iter().map(|module| graph.files[module].clone()).collect()
    };
    cycles.into_iter().map(files).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cycles(files: &[(&str, &str)]) -> Vec<Vec<PathBuf>> {
        super::find_cycles(&ModuleGraph::from_sources(files))
    }

    #[test]
    fn finds_a_cycle_through_a_re_export() {
        let facade = ("a", "pub use b::{B, C as D};\nuse b::X;\n");
        let found = cycles(&[facade, ("a::b", "use crate::c::Y;\n"), ("c", "use crate::a::B;\n")]);
        assert_eq!(found, [["a::b", "c"].map(PathBuf::from)]);
        let plain = cycles(&[facade, ("a::b", "use crate::c::Y;\n"), ("c", "")]);
        assert_eq!(plain, Vec::<Vec<PathBuf>>::new());
    }

    #[test]
    fn finds_inline_and_nested_imports_outside_tests() {
        let back = ("b", "use crate::a;\n");
        assert_eq!(cycles(&[("a", "fn f() { crate::b::g() }\n"), back]).len(), 1);
        assert_eq!(cycles(&[("a", "use crate::{c, b::{self, g}};\n"), back, ("c", "")]).len(), 1);
        let in_tests = "#[cfg(test)]\nmod tests {\nuse crate::b::g;\n}\n";
        assert!(cycles(&[("a", in_tests), back]).is_empty());
    }

    #[test]
    fn finds_every_way_to_name_another_module() {
        for code in [
            "fn f() { super::b::g() }\n",
            "fn f() {\n    use super::b::g;\n}\n",
            "use super::c;\nfn f() { c::g() }\n",
            "use crate::p::{c as d};\nfn f() { d::g() }\n",
            "use super::c::{self};\nfn f() { c::g() }\n",
            "use super::c::renamed;\n",
            "pub(super) use super::b::G;\nfn f(_: G) {}\n",
        ] {
            let facade = ("p::c", "pub(super) use super::b::{g, h as renamed};\n");
            let found =
                cycles(&[("p", ""), ("p::a", code), ("p::b", "use super::a::A;\n"), facade]);
            assert_eq!(found, [["p::a", "p::b"].map(PathBuf::from)], "{code}");
        }
    }

    #[test]
    fn a_module_may_import_its_parent() {
        assert!(cycles(&[("a", "use b::B;\n"), ("a::b", "use super::A;\n")]).is_empty());
    }
}
