//! The symbolic values that each event field can hold. The parser rejects other values, because a
//! pattern with a misspelled value would silently never match.
//!
//! The variant names are obtained from each type's serde implementation.

use std::fmt;

use serde::de::{self, DeserializeOwned, Deserializer, Visitor};
use zablab_core::recipes::Notice;
use zablab_core::trace::{LearnerRejection, RoleExitReason, SyncMode, VoteOutcome, VoteReason};
use zablab_core::tree::QuotaResource;
use zablab_core::wire::client::{EventType, OpCode};
use zablab_core::wire::election::PeerState;

use super::vocabulary::{PACKETS, PHASES, RESULTS, ROLES};
use crate::op::ClientOp;

type Symbols = &'static [&'static str];

/// Returns the allowed symbols of a field: an empty list if the field is numeric, and `None` if it
/// can hold any string.
pub(super) fn allowed_symbols(event: &str, field: &str) -> Option<Symbols> {
    Some(match (event, field) {
        ("PacketSent" | "PacketReceived", "kind") => PACKETS,
        ("ClientNotified", "kind") => variants::<EventType>(),
        ("ClientCalled", "op") => variants::<OpCode>(),
        ("ClientActed", "op") => variants::<ClientOp>(),
        ("RoleLeft", "why") => variants::<RoleExitReason>(),
        ("LearnerRefused", "why") => variants::<LearnerRejection>(),
        (_, "reason" | "verdict.Adopted" | "verdict.Kept") => variants::<VoteReason>(),
        (_, "verdict") => variants::<VoteOutcome>(),
        (_, "state") => variants::<PeerState>(),
        (_, "mode") => variants::<SyncMode>(),
        (_, "notice") => variants::<Notice>(),
        (_, "of") => variants::<QuotaResource>(),
        (_, "role") => ROLES,
        (_, "phase") => PHASES,
        (_, "result") => RESULTS,
        (_, "hard" | "renewed" | "expired" | "adopted") => &["true", "false"],
        ("MessageSent" | "MessageDelivered", "to" | "from")
        | (_, "why" | "path" | "value" | "ask" | "keep" | "lane" | "peer") => return None,
        _ if field.contains('.') => return None,
        _ => &[],
    })
}

fn variants<T: DeserializeOwned>() -> Symbols {
    T::deserialize(VariantProbe).err().map_or(&[], |VariantNames(words)| words)
}

/// A deserializer that captures an enum's variant names and returns them as its error.
struct VariantProbe;

#[derive(Debug, thiserror::Error)]
#[error("deserialization stopped after reading the variant names")]
struct VariantNames(Symbols);

impl de::Error for VariantNames {
    fn custom<T: fmt::Display>(_: T) -> VariantNames {
        VariantNames(&[])
    }
}

impl<'de> Deserializer<'de> for VariantProbe {
    type Error = VariantNames;

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, VariantNames> {
        Err(VariantNames(&[]))
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &str,
        all: Symbols,
        _: V,
    ) -> Result<V::Value, VariantNames> {
        Err(VariantNames(all))
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf option unit
        unit_struct newtype_struct seq tuple tuple_struct map struct identifier ignored_any
    }
}

#[cfg(test)]
mod tests {
    use zablab_core::trace::{Phase, Role};
    use zablab_core::wire::client::ErrorCode;
    use zablab_core::wire::quorum::PacketKind;

    use super::super::vocabulary::eq_ignoring_separators;
    use super::*;

    #[test]
    fn vocabulary_lists_every_variant() {
        let lists = [
            (PACKETS, variants::<PacketKind>()),
            (ROLES, variants::<Role>()),
            (PHASES, variants::<Phase>()),
            (RESULTS, variants::<ErrorCode>()),
        ];
        for (words, variants) in lists {
            let is_missing =
                |variant: &&&str| !words.iter().any(|word| eq_ignoring_separators(word, variant));
            let missing: Vec<_> = variants.iter().filter(is_missing).collect();
            assert!(!variants.is_empty() && missing.is_empty(), "{missing:?} of {variants:?}");
        }
    }
}
