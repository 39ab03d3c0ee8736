//! Generates the page's declarations of the reader's results.

#[path = "../../cli-common/src/testing/pinned.rs"]
#[allow(dead_code, unreachable_pub, reason = "the file belongs to another crate")]
mod pinned;

use std::collections::BTreeMap;

use ts_rs::{Config, TS, TypeVisitor};

use crate::{Moment, Row, Summary};

const PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../www/src/real/logs/types.ts");
const HEADER: &str = "\
// The results of the log reader. Generated from explain/src. To regenerate:
//   REWRITE=1 cargo test --profile ci --workspace --lib typescript
";

/// The declarations of the visited types and of those that they use, by name.
#[derive(Default)]
struct Declarations(BTreeMap<String, String>);

impl TypeVisitor for Declarations {
    fn visit<T: TS + 'static + ?Sized>(&mut self) {
        // Built-in types have no path.
        if T::output_path().is_none() {
            return;
        }

        let config = Config::new().with_large_int("number");
        let text = format!("\n{}export {}\n", T::docs().unwrap_or_default(), T::decl(&config));
        if self.0.insert(T::ident(&config), text).is_none() {
            T::visit_dependencies(self);
        }
    }
}

#[test]
fn the_types_of_the_page_are_pinned() {
    let mut declarations = Declarations::default();
    declarations.visit::<Summary>();
    declarations.visit::<Row>();
    declarations.visit::<Moment>();
    let fresh = HEADER.to_owned() + &String::from_iter(declarations.0.into_values());
    pinned::check_file(PATH, &fresh);
}
