//! A znode name with an inline prefix, so that most comparisons are one integer comparison.

use alloc::sync::Arc;
use core::cmp::Ordering;

use super::page_map::SearchKey;

/// The length of the inline prefix, enough for a short name and a sequence number.
const HEAD_LEN: usize = 16;

/// A znode name as stored in the tree. Names sort like strings.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Name {
    /// The first bytes of the name, padded with zeros.
    head: [u8; HEAD_LEN],
    /// The full name, if the prefix does not determine it.
    whole: Option<Arc<str>>,
}

/// A borrowed name, for lookups.
pub(super) struct Wanted<'a> {
    head: [u8; HEAD_LEN],
    whole: Option<&'a str>,
}

impl Name {
    pub(super) fn new(text: &str) -> Name {
        let Wanted { head, whole } = Wanted::new(text);
        Name { head, whole: whole.map(Arc::from) }
    }

    pub(super) fn as_str(&self) -> &str {
        self.whole.as_deref().unwrap_or_else(|| {
            let len = self.head.iter().rposition(|byte| *byte != 0).map_or(0, |last| last + 1);
            str::from_utf8(&self.head[..len]).expect("an inline name is valid UTF-8")
        })
    }
}

impl Wanted<'_> {
    pub(super) fn new(text: &str) -> Wanted<'_> {
        let (mut head, len) = ([0; HEAD_LEN], text.len().min(HEAD_LEN));
        head[..len].copy_from_slice(&text.as_bytes()[..len]);
        let is_more = text.len() > HEAD_LEN || text.ends_with('\0');
        Wanted { head, whole: is_more.then_some(text) }
    }
}

impl SearchKey<Name> for Wanted<'_> {
    #[inline]
    fn compare(&self, name: &Name) -> Ordering {
        let heads = u128::from_be_bytes(self.head).cmp(&u128::from_be_bytes(name.head));
        heads.then_with(|| self.whole.cmp(&name.whole.as_deref()))
    }
}

impl Ord for Name {
    fn cmp(&self, other: &Name) -> Ordering {
        Wanted { head: self.head, whole: self.whole.as_deref() }.compare(other)
    }
}

impl PartialOrd for Name {
    fn partial_cmp(&self, other: &Name) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// Generates names with a common prefix and a length near the inline limit, including NUL bytes
    /// and split multi-byte characters.
    const NAME: &str = "(ab){6,8}[a\\x00é]{0,5}|[ab\\x00]{0,3}";

    proptest! {
        #[test]
        fn names_compare_like_strings(a in NAME, b in NAME) {
            let (one, other) = (Name::new(&a), Name::new(&b));
            prop_assert_eq!(one.as_str(), &a);
            prop_assert_eq!(one == other, a == b);
            prop_assert_eq!(one.cmp(&other), a.cmp(&b));
            prop_assert_eq!(Wanted::new(&a).compare(&other), a.cmp(&b));
        }
    }
}
