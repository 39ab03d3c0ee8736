//! Runs the unit tests of the server's static file handler with the page embedded.
#![cfg(test)]
#![allow(dead_code, reason = "the rest of the server is not compiled")]

#[path = "../../src/admin"]
mod admin {
    mod page;
    mod secret_files;
}
#[path = "../../src/testing.rs"]
mod testing;
