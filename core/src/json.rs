//! JSON encodings for 64-bit values, which do not fit into JavaScript's 53-bit integers.
//!
//! See `docs/reference/formats.md` for the trace format itself.

use alloc::format;
use alloc::string::String;

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::types::{ConnId, ElectionEpoch, Epoch, SessionId, Tag, WriteSeq, Zxid};

/// A zxid split into epoch and counter.
#[derive(Serialize, Deserialize)]
pub(crate) struct ZxidPair {
    epoch: u32,
    counter: u32,
}

impl From<Zxid> for ZxidPair {
    fn from(zxid: Zxid) -> ZxidPair {
        ZxidPair { epoch: zxid.epoch().0, counter: zxid.counter() }
    }
}

impl From<ZxidPair> for Zxid {
    fn from(pair: ZxidPair) -> Zxid {
        Zxid::new(Epoch(pair.epoch), pair.counter)
    }
}

/// A 64-bit value that serializes as a `0x`-prefixed hex string.
pub struct Hex(u64);

impl Serialize for Hex {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&format!("{:#x}", self.0))
    }
}

impl<'de> Deserialize<'de> for Hex {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Hex, D::Error> {
        let text = String::deserialize(deserializer)?;
        let digits =
            text.strip_prefix("0x").ok_or_else(|| D::Error::custom("missing 0x prefix"))?;
        u64::from_str_radix(digits, 16).map(Hex).map_err(D::Error::custom)
    }
}

/// Serializes a `u64` field as a hex string.
pub(crate) fn serialize_hex<S: Serializer>(number: &u64, serializer: S) -> Result<S::Ok, S::Error> {
    Hex(*number).serialize(serializer)
}

macro_rules! as_hex {
    ($($name:ident),*) => {$(
        impl From<$name> for Hex {
            fn from(number: $name) -> Hex {
                Hex(number.0)
            }
        }

        impl From<Hex> for $name {
            fn from(hex: Hex) -> $name {
                $name(hex.0)
            }
        }
    )*};
}

as_hex!(ElectionEpoch, ConnId, Tag, WriteSeq);

impl From<SessionId> for Hex {
    fn from(session: SessionId) -> Hex {
        Hex(session.0 as u64)
    }
}

impl From<Hex> for SessionId {
    fn from(hex: Hex) -> SessionId {
        SessionId(hex.0 as i64)
    }
}
