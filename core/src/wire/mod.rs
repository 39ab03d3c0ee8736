//! Wire formats: jute, the client, election and quorum protocols, and transactions.
//!
//! Decoders accept arbitrary input and return an error instead of panicking. Encoders produce the
//! same bytes as Apache ZooKeeper.

/// Defines an enum that is encoded as an `i32` on the wire.
macro_rules! wire_enum {
    (
        $(#[$doc:meta])*
        $name:ident { $($(#[$variant_doc:meta])* $variant:ident = $code:literal,)+ }
    ) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
        #[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
        #[cfg_attr(feature = "ts", derive(ts_rs::TS))]
        #[repr(i32)]
        pub enum $name {
            $($(#[$variant_doc])* $variant = $code,)+
        }

        impl $name {
            /// All variants.
            pub const ALL: &[$name] = &[$($name::$variant),+];

            /// Returns the wire value.
            pub const fn to_wire(self) -> i32 {
                self as i32
            }

            /// Converts a wire value, or returns `None` if it is unknown.
            pub const fn from_wire(raw: i32) -> Option<$name> {
                match raw {
                    $($code => Some($name::$variant),)+
                    _ => None,
                }
            }
        }
    };
}

pub mod client;
pub mod datagram;
pub mod election;
mod four_letter;
pub mod frame;
pub mod jute;
pub mod message;
pub mod quorum;
pub mod quorum_auth;
pub mod records;
pub mod txn;

pub(crate) use four_letter::{SET_TRACE_MASK, is_four_letter_word};
