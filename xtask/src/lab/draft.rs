//! The draft, which the first build in a clone serves while it completes the page.
//!
//! The draft lacks the log reader, zablab.html, the offline cache, the pictures of cards and
//! lessons' endings, and the recorded answers that bridge the simulator's download. The complete
//! page is then copied over it.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};

use crate::files::files_below;
use crate::page::{self, Edition, output_dir};
use crate::progress::Progress;
use crate::shell::{Result, at};
use crate::wasm::Module;

/// The command of xtask that runs [`complete`].
pub const COMMAND: &str = "complete-lab";
const INDEX: &str = "index.html";

/// Builds the page that can be served soonest, and returns its directory. After the first build,
/// a draft would save too little.
pub fn build_soonest(progress: &Progress) -> Result<PathBuf> {
    let is_first = !Module::LogReader.stamp_path().exists();
    page::build_edition(progress, if is_first { Edition::Draft } else { Edition::Local })
}

pub fn is_draft(page: &Path) -> bool {
    page == output_dir(Edition::Draft)
}

/// Builds the complete page, and puts it in the draft's place. It prints only errors, so that the
/// last line of `zablab up` stays the lab's address.
pub fn complete() -> Result {
    let page = page::build_edition(&Progress::silent(), Edition::Local).map_err(|error| {
        format!("cannot complete the lab: {error}\nfix the error and run this command again")
    })?;
    copy_over(&page, &output_dir(Edition::Draft))
}

/// Runs [`complete`] in a process that outlives this one's replacement by `zablab up`.
pub fn complete_in_background() -> Result {
    let xtask = env::current_exe().expect("the system knows the path of this executable");
    let mut command = Command::new(&xtask);
    command.arg(COMMAND).stdin(Stdio::null()).stdout(Stdio::null());
    command.spawn().map(drop).map_err(at(&xtask))
}

/// Keeps the draft's own files, which open tabs still load. The index goes last, because it shows
/// those tabs that the other files are there.
fn copy_over(page: &Path, draft: &Path) -> Result {
    let mut files = files_below(page)?;
    files.sort_by_key(|file| *file == page.join(INDEX));

    // A request must never get a file that is half written.
    let partial = draft.join(".partial");
    for file in files {
        let target = draft.join(file.strip_prefix(page).expect("the file is in the page"));
        let directory = target.parent().expect("the file is in the draft");
        fs::create_dir_all(directory).map_err(at(directory))?;
        fs::copy(&file, &partial).map_err(at(&file))?;
        fs::rename(&partial, &target).map_err(at(&target))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::{empty_dir, read};

    #[test]
    fn the_complete_page_replaces_the_draft_but_keeps_its_scripts() -> Result {
        let directory = env::temp_dir().join(format!("zablab-draft-{}", std::process::id()));
        let [page, draft] = ["page", "draft"].map(|name| directory.join(name));
        for (edition, name) in [(&page, "page"), (&draft, "draft")] {
            empty_dir(&edition.join("assets"))?;
            for file in [INDEX.to_owned(), format!("assets/{name}.js")] {
                fs::write(edition.join(file), name).map_err(at(edition))?;
            }
        }

        copy_over(&page, &draft)?;
        let contents: Vec<String> = files_below(&draft)?.iter().flat_map(|it| read(it)).collect();
        assert_eq!(contents, ["draft", "page", "page"]);
        fs::remove_dir_all(&directory).map_err(at(&directory))
    }
}
