//! Helpers that the server, the tools and the local ensemble share. They import none of the three.

pub mod crypto;
pub mod date;
pub(crate) mod default_servers;
pub mod descriptors;
pub mod failure;
pub mod file_system;
pub mod process;
pub mod report_text;
pub mod secret_files;
pub mod session_timeout;
pub mod shell_words;
#[cfg(test)]
pub mod testing;
pub mod text;
pub mod threads;
pub mod version;
