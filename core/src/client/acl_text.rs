//! The text format for ACLs: comma-separated `scheme:id:permissions` entries.
//!
//! Permissions are letters from `cdrwa`. The scheme ends at the first colon and the permissions
//! start after the last one, so an id may contain colons. Source: the `AclParser` of ZooKeeper's
//! `zkCli`.

use alloc::string::String;
use alloc::vec::Vec;

use crate::tree::acl_cache::{ADMIN, CREATE, DELETE, READ, WRITE};
use crate::txn::{Acl, Id};

const PERMISSION_LETTERS: [(char, i32); 5] =
    [('c', CREATE), ('d', DELETE), ('r', READ), ('w', WRITE), ('a', ADMIN)];

/// Parses an ACL such as `world:anyone:r,digest:bob:fyVm…=:cdrwa`. Returns `None` if it is invalid.
pub fn parse_acl(text: &str) -> Option<Vec<Acl>> {
    text.split(',').map(parse_entry).collect()
}

/// Formats an ACL in the syntax that [`parse_acl`] accepts.
pub fn acl_text(list: &[Acl]) -> String {
    let entries: Vec<String> = list.iter().map(entry_text).collect();
    entries.join(",")
}

fn entry_text(acl: &Acl) -> String {
    let granted = PERMISSION_LETTERS.iter().filter(|(_, bit)| acl.perms & bit != 0);
    let letters: String = granted.map(|(letter, _)| letter).collect();
    [&*acl.id.scheme, &acl.id.id, &letters].join(":")
}

fn parse_entry(text: &str) -> Option<Acl> {
    let (scheme, rest) = text.trim().split_once(':')?;
    let (id, letters) = rest.rsplit_once(':')?;
    let mut perms = 0;
    for letter in letters.chars() {
        perms |= PERMISSION_LETTERS.iter().find(|(known, _)| *known == letter)?.1;
    }
    Some(Acl { perms, id: Id { scheme: scheme.into(), id: id.into() } })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn acl_text_round_trips() {
        let text = "world:anyone:r,digest:bob:hash=:cdrwa,ip:10.0.0.0/8:,auth::rw";
        let list = parse_acl(text).expect("valid ACL");
        let perms: Vec<i32> = list.iter().map(|acl| acl.perms).collect();
        assert_eq!(perms, [1, 31, 0, 3]);
        assert_eq!((&*list[1].id.scheme, &*list[1].id.id), ("digest", "bob:hash="));
        assert_eq!(list[3].id.id, "");
        assert_eq!(acl_text(&list), text);
        for wrong in ["", "world", "world:anyone", "world:anyone:x", "a:b:r,"] {
            assert_eq!(parse_acl(wrong), None, "{wrong}");
        }
    }
}
