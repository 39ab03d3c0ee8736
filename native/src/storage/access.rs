//! Who may read what is written beside `zoo.cfg`: nobody who may not read that one. It may hold the
//! digest of the super user's password.

use std::fs::{self, File, OpenOptions, Permissions};
use std::io;
use std::os::unix::fs::{MetadataExt, OpenOptionsExt, PermissionsExt, fchown};
use std::path::Path;

/// The bits of a mode that say what the owner, the group and all others may do.
const ACCESS: u32 = 0o777;
const OF_GROUP: u32 = 0o070;

/// A new file with the mode of `model`, and its owner and group as far as this process may give
/// files away. What has this name goes.
///
/// # Errors
/// What the system said.
pub fn create_like(path: &Path, model: &Path) -> io::Result<File> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
        Ok(()) | Err(_) => {}
    }
    let wanted = fs::metadata(model)?;
    let file = OpenOptions::new().write(true).create_new(true).mode(0o600).open(path)?;
    let made = file.metadata()?;
    let mut mode = wanted.mode() & ACCESS;
    if made.gid() != wanted.gid() && fchown(&file, None, Some(wanted.gid())).is_err() {
        // Another group would read it.
        mode &= !OF_GROUP;
    }
    if made.uid() != wanted.uid() {
        // Only root can. Otherwise it belongs to the server's user, who reads `model` anyway.
        let _ = fchown(&file, Some(wanted.uid()), None);
    }
    file.set_permissions(Permissions::from_mode(mode))?;
    Ok(file)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::TempDir;

    #[test]
    fn a_file_is_for_those_who_may_read_the_other_one() {
        let dir = TempDir::new();
        let (model, path) = (dir.path().join("zoo.cfg"), dir.path().join("zoo.cfg.tmp"));
        fs::write(&model, "").expect("the folder takes files");
        fs::write(&path, "an interrupted change").expect("the folder takes files");
        for mode in [0o600, 0o640, 0o644, 0o400] {
            let permissions = Permissions::from_mode(mode);
            fs::set_permissions(&model, permissions).expect("it is ours");
            create_like(&path, &model).expect("the folder takes files");
            let (made, wanted) = (fs::metadata(&path), fs::metadata(&model));
            let (made, wanted) = (made.expect("it is there"), wanted.expect("it is there"));
            assert_eq!(made.mode() & ACCESS, mode);
            assert_eq!((made.uid(), made.gid(), made.len()), (wanted.uid(), wanted.gid(), 0));
        }
    }

    #[test]
    #[ignore = "needs root"]
    fn root_keeps_the_owner() {
        let dir = TempDir::new();
        let (model, path) = (dir.path().join("zoo.cfg"), dir.path().join("zoo.cfg.tmp"));
        fs::write(&model, "").expect("the folder takes files");
        std::os::unix::fs::chown(&model, Some(1234), Some(1235))
            .expect("root can change the owner");
        create_like(&path, &model).expect("the folder takes files");
        let made = fs::metadata(&path).expect("it is there");
        assert_eq!((made.uid(), made.gid()), (1234, 1235));
    }
}
