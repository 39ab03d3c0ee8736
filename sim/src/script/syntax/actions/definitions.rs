//! Generates `www/src/engine/action-definitions.ts` from the table of actions.

use super::{FORMS, LISTINGS, TRAITS};

const HEADER: &str = "\
// Generated from sim/src/script/syntax/actions.rs. To regenerate this file:
//   REWRITE=1 cargo test --profile ci --workspace --lib action_definitions
";

/// How the page's dialog presents an action. TypeScript checks the words.
pub(super) struct Listing {
    pub(super) name: &'static str,
    pub(super) group: &'static str,
    /// The rank in the group, from 1.
    pub(super) place: u32,
    pub(super) icon: &'static str,
    /// The state that the server must be in, or an empty string.
    pub(super) server: &'static str,
    pub(super) needs: &'static [&'static str],
    pub(super) initial_values: &'static [(&'static str, i64)],
}

fn forms() -> String {
    let mut text = String::from(
        "\n/** Each action's keyword, and its arguments' prefixes, names and types. */\n\
         export const FORMS = {\n",
    );
    for (form, traits) in FORMS.iter().zip(TRAITS) {
        text += &format!(
            "  {}: {{ word: {:?}, args: {:?}, takesDuration: {} }},\n",
            form.name, form.word, form.args, traits.takes_duration
        );
    }
    text + "} as const;\n"
}

fn listings() -> String {
    let mut text = String::from(
        "\n/** How the fault dialog presents the actions. */\nexport const LISTINGS = {\n",
    );
    for Listing { name, group, place, icon, server, needs, initial_values } in LISTINGS {
        text += &format!("  {name}: {{ group: {group:?}, place: {place}, icon: {icon:?}");
        if !server.is_empty() {
            text += &format!(", server: {server:?}");
        }
        let values: Vec<String> =
            initial_values.iter().map(|(field, value)| format!("{field}: {value}")).collect();
        text += &format!(", needs: {needs:?}, defaults: {{{}}} }},\n", values.join(", "));
    }
    text + "} as const;\n"
}

#[test]
fn action_definitions_are_pinned() {
    let fresh = HEADER.to_owned() + &forms() + &listings();
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../www/src/engine/action-definitions.ts");
    zablab_cli::testing::pinned::check_file(path, &fresh);
}

#[test]
fn the_dialog_lists_every_action_except_wait() {
    let names = FORMS.iter().map(|form| form.name);
    let unlisted: Vec<&str> =
        names.filter(|name| LISTINGS.iter().all(|listing| listing.name != *name)).collect();
    assert_eq!(unlisted, ["Wait"]);
}
