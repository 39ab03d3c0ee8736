//! Converts between a released type and the current one of the same name.

use std::fmt::Display;

use crate::script::ParseError;

/// A released type. Each of its values has a current form, but not the other way round.
pub(crate) trait Convert: Sized {
    type Current;

    fn into_current(self) -> Self::Current;

    /// Returns `None` if the value contains something that the released type lacks.
    fn from_current(value: Self::Current) -> Option<Self>;

    fn to_current(&self) -> Self::Current
    where
        Self: Clone,
    {
        self.clone().into_current()
    }

    /// Converts a result that was computed only from released values.
    fn from_released_input(value: Self::Current) -> Self {
        Self::from_current(value).expect("released input has a released result")
    }
}

impl<T: Convert> Convert for Vec<T> {
    type Current = Vec<T::Current>;

    fn into_current(self) -> Self::Current {
        self.into_iter().map(T::into_current).collect()
    }

    fn from_current(values: Self::Current) -> Option<Self> {
        values.into_iter().map(T::from_current).collect()
    }
}

/// Returns the error of a released parser for a line that only `function` of `current` can return.
pub(crate) fn unreleased_line(line: u32, text: &dyn Display, function: &str) -> ParseError {
    ParseError {
        line,
        column: 1,
        expected: "a command of version 0.3.0".to_owned(),
        found: format!("\"{text}\", which needs `zablab_sim::current::{function}`"),
    }
}

/// Implements [`Convert`] between `NAME` and `current::NAME`.
///
/// The first list has the fields or variants that are the same in both. Those under `converting`
/// have a released type themselves, or name the field that has one. Arms under `decode` and
/// `encode` come first. A variant that only the current type has needs no entry. The optional
/// fields under `without` exist only in the current type, and are dropped.
macro_rules! conversions {
    (
        struct $name:ident { $($same:ident),* } converting { $($field:ident),* }
        $(without { $($added:ident),* })?
    ) => {
        impl $crate::compat::conversions::Convert for $name {
            type Current = current::$name;

            fn into_current(self) -> current::$name {
                current::$name {
                    $($same: self.$same,)*
                    $($field: self.$field.into_current(),)*
                    $($($added: None,)*)?
                }
            }

            fn from_current(value: current::$name) -> Option<Self> {
                Some(Self {
                    $($same: value.$same,)*
                    $($field: $crate::compat::conversions::Convert::from_current(value.$field)?,)*
                })
            }
        }
    };
    (
        enum $name:ident { $($same:ident $same_fields:tt,)* }
        $(converting { $($variant:ident $fields:tt => $field:ident,)* })?
        $(decode { $($decode:tt)* } encode { $($encode:tt)* })?
    ) => {
        impl $crate::compat::conversions::Convert for $name {
            type Current = current::$name;

            fn into_current(self) -> current::$name {
                match self {
                    $($($decode)*)?
                    $(Self::$same $same_fields => current::$name::$same $same_fields,)*
                    $($(Self::$variant $fields => {
                        let $field = $field.into_current();
                        current::$name::$variant $fields
                    })*)?
                }
            }

            fn from_current(value: current::$name) -> Option<Self> {
                Some(match value {
                    $($($encode)*)?
                    $(current::$name::$same $same_fields => Self::$same $same_fields,)*
                    $($(current::$name::$variant $fields => {
                        let $field = $crate::compat::conversions::Convert::from_current($field)?;
                        Self::$variant $fields
                    })*)?
                    #[allow(unreachable_patterns, reason = "the current type can gain variants")]
                    _ => return None,
                })
            }
        }
    };
}

pub(crate) use conversions;
