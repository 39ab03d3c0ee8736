//! Turns text into a syntax tree, and helps to complete or correct a line.

pub mod completion;
pub(crate) mod error;
pub(crate) mod field_values;
pub(crate) mod lexer;
pub(crate) mod parse;
pub(crate) mod parse_args;
pub(crate) mod parse_client;
pub(crate) mod parse_predicate;
pub mod suggest;
