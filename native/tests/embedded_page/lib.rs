//! Runs the unit tests of the server's static file handler with the page embedded.
#![cfg(test)]
#![allow(dead_code, reason = "the rest of the server is not compiled")]

#[path = "../../src/common"]
mod common {
    pub mod file_system;
    pub mod secret_files;
    pub mod testing;
}
#[path = "../../src/ensemble/web/page.rs"]
mod page;
