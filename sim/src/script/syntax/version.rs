//! The versions of the script format. They differ only in the protocol revision that they imply.

use zablab_core::config::Revision;

use super::ast::Given;

/// The version that a script's header names.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Version {
    /// Names no revision. A script without a header has this version too.
    One,
    /// Stands for `given revision 4`.
    Two,
}

impl Version {
    /// The version of new scripts.
    pub(crate) const LATEST: Version = Version::Two;

    /// Returns the first line of a script of this version.
    pub(crate) fn header(self) -> &'static str {
        match self {
            Version::One => "zablab script 1",
            Version::Two => "zablab script 2",
        }
    }

    /// Returns the setting that applies to a script without a `given revision` line.
    pub(crate) fn implied_setting(self) -> Option<Given> {
        match self {
            Version::One => None,
            Version::Two => Revision::from_number(4).map(Given::Revision),
        }
    }
}

/// Prints the header and the `given` lines of a script. Settings that name no revision get
/// version 1, because any later header would change their run.
pub(crate) fn print_preamble(settings: &[Given]) -> String {
    let revision = settings.iter().rfind(|given| is_revision(given));
    let version = if revision.is_some() { Version::LATEST } else { Version::One };
    let is_implied = revision == version.implied_setting().as_ref();

    let mut text = format!("{}\n", version.header());
    for given in settings {
        if !(is_implied && is_revision(given)) {
            text += &format!("given {given}\n");
        }
    }
    text
}

fn is_revision(given: &Given) -> bool {
    matches!(given, Given::Revision(_))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn preamble(revisions: &[u32]) -> String {
        let known = revisions.iter().filter_map(|number| Revision::from_number(*number));
        let mut settings: Vec<Given> = known.map(Given::Revision).collect();
        settings.push(Given::Seed(7));
        print_preamble(&settings)
    }

    #[test]
    fn new_scripts_run_the_revision_of_the_server() {
        assert_eq!(Version::LATEST.implied_setting(), Some(Given::Revision(Revision::LATEST)));
    }

    #[test]
    fn a_preamble_keeps_the_revision_of_its_settings() {
        for (revisions, expected) in [
            (&[4][..], "zablab script 2\n"),
            (&[3, 4], "zablab script 2\n"),
            (&[4, 3], "zablab script 2\ngiven revision 4\ngiven revision 3\n"),
            (&[], "zablab script 1\n"),
        ] {
            assert_eq!(preamble(revisions), format!("{expected}given seed 7\n"));
        }
    }
}
