//! `cargo xtask licenses`: generates the notices of the crates in the programs and the modules.
//!
//! cargo-about finds and identifies the license texts. It takes minutes to install, so its results
//! are committed, and a build only checks that they cover every crate that it links.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use crate::files::read;
use crate::shell::{Result, at, cargo, output, root, succeeds};

/// Its list of allowed licenses is in order of preference.
const POLICY: &str = ".cargo/deny.toml";
const SETTINGS: &str = ".cargo/about.toml";
/// Its terms are the same for every crate, and every distribution has them as Zablab's own license.
const APACHE: &str = "Apache-2.0";
const RULE: &str = "==========";
const CRATE_PREFIX: &str = "- ";
/// Separates the parts of cargo-about's output.
const SEPARATOR: &str = "@@@";
const TEMPLATE: &str = "{{#each licenses}}@@@{{id}}@@@\
    {{#each used_by}}{{{crate.name}}} v{{{crate.version}}}\n{{/each}}@@@{{{text}}}{{/each}}";

/// Something that is distributed, with the workspace crates that it is built from.
pub struct Product {
    notices: &'static str,
    contents: &'static str,
    directories: [&'static str; 2],
    targets: &'static [&'static str],
}

pub const PROGRAMS: Product = Product {
    notices: "native/packaging/third-party-licenses.txt",
    contents: "The programs zablab and zablab-sim",
    directories: ["native", "sim"],
    targets: &[
        "aarch64-apple-darwin",
        "aarch64-unknown-linux-gnu",
        "x86_64-apple-darwin",
        "x86_64-unknown-linux-gnu",
    ],
};

pub const MODULES: Product = Product {
    notices: "wasm/third-party-licenses.txt",
    contents: "The WebAssembly modules",
    directories: ["wasm", "wasm/explain"],
    targets: &["wasm32-unknown-unknown"],
};

/// The crates under each license, by the license's id and text.
type Notices = BTreeMap<(String, String), BTreeSet<String>>;

pub fn licenses() -> Result {
    if !succeeds(cargo().args(["about", "--version"])) {
        return Err(
            "this needs cargo-about: cargo install --locked --features cli cargo-about".into()
        );
    }
    [PROGRAMS, MODULES].iter().try_for_each(Product::generate)
}

impl Product {
    pub fn notices_path(&self) -> PathBuf {
        root().join(self.notices)
    }

    /// Fails if a linked crate has no notice.
    pub fn check(&self) -> Result {
        let missing = missing_from(&read(&self.notices_path())?, &self.linked_crates()?);
        if missing.is_empty() {
            return Ok(());
        }
        let notices = self.notices;
        let crates = missing.join(", ");
        Err(format!("{notices} lacks the notices of {crates}: run `cargo xtask licenses`"))
    }

    /// Returns names such as `bytes v1.12.1`. The workspace's crates are left out.
    fn linked_crates(&self) -> Result<BTreeSet<String>> {
        let mut crates = BTreeSet::new();
        for directory in self.directories {
            let mut tree = cargo();
            tree.args(["tree", "--quiet", "--locked", "--no-dedupe", "--prefix", "none"]);
            tree.args(["--edges", "normal,no-proc-macro"]).arg("--manifest-path");
            tree.arg(manifest_in(directory));
            tree.args(self.targets.iter().flat_map(|target| ["--target", target]));
            // Only a workspace crate is followed by its directory.
            let printed = output(&mut tree)?;
            let external = printed.lines().filter(|line| line.split(' ').count() == 2);
            crates.extend(external.map(String::from));
        }
        Ok(crates)
    }

    fn generate(&self) -> Result {
        let linked = self.linked_crates()?;
        let mut notices = Notices::new();
        for directory in self.directories {
            add_notices(&mut notices, &self.run_cargo_about(directory)?, &linked);
        }

        let path = self.notices_path();
        fs::write(&path, render(self.contents, &notices)).map_err(at(&path))?;
        self.check()
    }

    /// Fails on a license that is unknown or not allowed.
    fn run_cargo_about(&self, directory: &str) -> Result<String> {
        let work = root().join("target/licenses");
        let [config, template] = ["about.toml", "about.hbs"].map(|name| work.join(name));
        let allowed = allowed_licenses()?;
        let targets = self.targets;
        let shared = read(&root().join(SETTINGS))?;
        let settings = format!("accepted = {allowed}\ntargets = {targets:?}\n{shared}");
        fs::create_dir_all(&work).map_err(at(&work))?;
        fs::write(&config, settings).map_err(at(&config))?;
        fs::write(&template, TEMPLATE).map_err(at(&template))?;

        let mut about = cargo();
        about.args(["about", "generate", "--fail", "--locked", "--manifest-path"]);
        output(about.arg(manifest_in(directory)).arg("--config").arg(config).arg(template))
    }
}

fn manifest_in(directory: &str) -> PathBuf {
    Path::new(directory).join("Cargo.toml")
}

/// Returns a TOML array.
fn allowed_licenses() -> Result<String> {
    let policy = read(&root().join(POLICY))?;
    let list = policy.lines().find_map(|line| line.strip_prefix("allow = "));
    list.map(String::from).ok_or_else(|| format!("{POLICY} has no line `allow = […]`"))
}

/// Adds what cargo-about has printed about the `linked` crates.
fn add_notices(notices: &mut Notices, printed: &str, linked: &BTreeSet<String>) {
    let parts: Vec<&str> = printed.split(SEPARATOR).skip(1).collect();
    for [id, crates, text] in parts.as_chunks().0 {
        let text = if *id == APACHE { "" } else { text.trim_matches(['\r', '\n']) };
        let key = (id.to_string(), text.replace('\r', ""));
        for name in crates.lines().filter(|name| linked.contains(*name)) {
            notices.entry(key.clone()).or_default().insert(name.to_owned());
        }
    }
}

fn render(contents: &str, notices: &Notices) -> String {
    let mut text = format!(
        "{contents} contain these Rust crates, and the Rust standard library\n\
         (Copyright The Rust Project Contributors, {APACHE}). The text of {APACHE} is that of\n\
         Zablab's own license. `cargo xtask licenses` generates this list.\n"
    );
    for ((id, terms), crates) in notices {
        text += &format!("\n{RULE} {id} {RULE}\n\n");
        for name in crates {
            text += &format!("{CRATE_PREFIX}{name}\n");
        }
        if !terms.is_empty() {
            text += &format!("\n{terms}\n");
        }
    }
    text
}

fn missing_from(notices: &str, linked: &BTreeSet<String>) -> Vec<String> {
    let listed: BTreeSet<&str> =
        notices.lines().filter_map(|line| line.strip_prefix(CRATE_PREFIX)).collect();
    linked.iter().filter(|name| !listed.contains(name.as_str())).cloned().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn crates(names: &[&str]) -> BTreeSet<String> {
        names.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn a_new_crate_or_version_lacks_its_notice() {
        let printed = "@@@MIT@@@a v1.0.0\nmacro v1.0.0\n@@@Copyright A\n\
                       @@@Apache-2.0@@@b v2.0.0\n@@@Long terms";
        let linked = crates(&["a v1.0.0", "b v2.0.0"]);
        let mut notices = Notices::new();
        add_notices(&mut notices, printed, &linked);
        let text = render("The programs", &notices);

        assert!(text.contains("- a v1.0.0\n\nCopyright A\n"), "{text}");
        assert!(!text.contains("macro") && !text.contains("Long terms"), "{text}");
        assert!(missing_from(&text, &linked).is_empty());
        let changed = crates(&["a v1.0.1", "b v2.0.0", "c v1.0.0"]);
        assert_eq!(missing_from(&text, &changed), ["a v1.0.1", "c v1.0.0"]);
    }
}
