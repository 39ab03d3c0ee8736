//! Reads the `myid` file. It is the first file that a server needs from `dataDir`, so its errors
//! must reveal what is wrong with that directory.

use std::path::Path;

use super::{load_data_config, read_optional};
use crate::common::failure::Failure;
use crate::common::file_system::{is_known_to_exist, may_exist, nearest_dir};
use crate::server::storage::VERSION_DIR;

const MYID: &str = "myid";

/// Returns the contents of `myid`, if the file exists.
///
/// # Errors
/// Fails if the file or its directory cannot be read.
pub fn read(data_dir: &Path) -> Result<Option<String>, Failure> {
    read_optional(&data_dir.join(MYID)).map_err(|failure| match nearest_dir(data_dir) {
        Ok(_) => failure,
        Err(cause) => Failure::config(format!("cannot use dataDir: {cause}")),
    })
}

/// Explains why this configuration's `dataDir` has no `myid`, if the file system shows a cause.
pub fn missing_cause(config_path: &Path) -> Option<String> {
    let config = load_data_config(config_path).ok()?;
    let data_dir = Path::new(&config.data_dir);
    let log_dir = Path::new(&config.data_log_dir);

    if let Err(error) = nearest_dir(data_dir) {
        return Some(error.to_string());
    }
    if data_dir.ends_with(VERSION_DIR) && is_known_to_exist(&data_dir.with_file_name(MYID)) {
        return Some(format!("remove {VERSION_DIR} from the end of dataDir"));
    }
    if is_known_to_exist(&log_dir.join(MYID)) {
        let advice = "exchange the values of dataDir and dataLogDir if they are swapped, or else \
                      move the file";
        return Some(format!("myid is in dataLogDir, {}; {advice}", log_dir.display()));
    }
    let nested = data_dir.join(VERSION_DIR);
    if is_known_to_exist(&nested.join(MYID)) {
        return Some(format!("move myid there from {}", nested.display()));
    }
    if !may_exist(data_dir) {
        return Some("dataDir does not exist; mount it, or create it with a myid file".to_owned());
    }
    None
}
