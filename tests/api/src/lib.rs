//! Compiles only while the libraries keep the API of the last release. See `README.md`.

extern crate alloc;

#[rustfmt::skip]
#[allow(warnings, clippy::all, reason = "generated code that uses deprecated items and never runs")]
mod released;
