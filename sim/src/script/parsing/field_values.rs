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

use crate::script::vocabulary::{PACKETS, PHASES, RESULTS, ROLES};
use crate::simulation::data_size::SnapshotWork;
use crate::simulation::op::ClientOp;

type Symbols = &'static [&'static str];

/// Returns the allowed symbols of a field: an empty list if the field is numeric, and `None` if it
/// can hold any string.
pub(super) fn allowed_symbols(event: &str, field: &str) -> Option<Symbols> {
    Some(match (event, field) {
        ("PacketSent" | "PacketReceived", "kind") => PACKETS,
        ("ClientNotified", "kind") => variant_names::<EventType>(),
        ("ClientCalled", "op") => variant_names::<OpCode>(),
        ("ClientActed", "op") => variant_names::<ClientOp>(),
        ("RoleLeft", "why") => variant_names::<RoleExitReason>(),
        ("LearnerRefused", "why") => variant_names::<LearnerRejection>(),
        (_, "reason" | "verdict.Adopted" | "verdict.Kept") => variant_names::<VoteReason>(),
        (_, "verdict") => variant_names::<VoteOutcome>(),
        (_, "state") => variant_names::<PeerState>(),
        (_, "mode") => variant_names::<SyncMode>(),
        (_, "work") => variant_names::<SnapshotWork>(),
        (_, "notice") => variant_names::<Notice>(),
        (_, "of") => variant_names::<QuotaResource>(),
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

fn variant_names<T: DeserializeOwned>() -> Symbols {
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

    use super::*;
    use crate::script::vocabulary::eq_ignoring_separators;

    #[test]
    fn vocabulary_lists_every_variant() {
        let lists = [
            (PACKETS, variant_names::<PacketKind>()),
            (ROLES, variant_names::<Role>()),
            (PHASES, variant_names::<Phase>()),
            (RESULTS, variant_names::<ErrorCode>()),
        ];
        for (words, variants) in lists {
            let is_missing =
                |variant: &&&str| !words.iter().any(|word| eq_ignoring_separators(word, variant));
            let missing: Vec<_> = variants.iter().filter(is_missing).collect();
            assert!(!variants.is_empty() && missing.is_empty(), "{missing:?} of {variants:?}");
        }
    }
}
