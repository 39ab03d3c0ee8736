//! The words that a field of an event can hold. A pattern with another one would never match, so a
//! check with it could never fail.
//!
//! The words are asked of the types themselves, which name their variants to serde.

use std::fmt;

use serde::de::{self, DeserializeOwned, Deserializer, Visitor};
use zablab_core::recipes::Notice;
use zablab_core::trace::{Leave, Reason, Refusal, SyncMode, Verdict};
use zablab_core::tree::Counted;
use zablab_core::wire::client::{EventType, OpCode};
use zablab_core::wire::election::PeerState;

use super::vocabulary::{PACKETS, PHASES, RESULTS, ROLES};
use crate::op::ClientOp;

type Words = &'static [&'static str];

/// No words for a field of numbers; `None` for one that may hold any text.
pub(super) fn words_of(event: &str, field: &str) -> Option<Words> {
    Some(match (event, field) {
        ("PacketSent" | "PacketReceived", "kind") => PACKETS,
        ("ClientNotified", "kind") => variants::<EventType>(),
        ("ClientCalled", "op") => variants::<OpCode>(),
        ("ClientActed", "op") => variants::<ClientOp>(),
        ("RoleLeft", "why") => variants::<Leave>(),
        ("LearnerRefused", "why") => variants::<Refusal>(),
        (_, "reason" | "verdict.Adopted" | "verdict.Kept") => variants::<Reason>(),
        (_, "verdict") => variants::<Verdict>(),
        (_, "state") => variants::<PeerState>(),
        (_, "mode") => variants::<SyncMode>(),
        (_, "notice") => variants::<Notice>(),
        (_, "of") => variants::<Counted>(),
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

fn variants<T: DeserializeOwned>() -> Words {
    T::deserialize(Probe).err().map_or(&[], |Found(words)| words)
}

/// Reads nothing, and fails with the variants that it was asked for.
struct Probe;

#[derive(Debug, thiserror::Error)]
#[error("a probe reads nothing")]
struct Found(Words);

impl de::Error for Found {
    fn custom<T: fmt::Display>(_: T) -> Found {
        Found(&[])
    }
}

impl<'de> Deserializer<'de> for Probe {
    type Error = Found;

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, Found> {
        Err(Found(&[]))
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &str,
        all: Words,
        _: V,
    ) -> Result<V::Value, Found> {
        Err(Found(all))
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

    use super::super::vocabulary::same_word;
    use super::*;

    #[test]
    fn the_vocabulary_has_every_variant() {
        let lists = [
            (PACKETS, variants::<PacketKind>()),
            (ROLES, variants::<Role>()),
            (PHASES, variants::<Phase>()),
            (RESULTS, variants::<ErrorCode>()),
        ];
        for (words, variants) in lists {
            let is_missing = |variant: &&&str| !words.iter().any(|word| same_word(word, variant));
            let missing: Vec<_> = variants.iter().filter(is_missing).collect();
            assert!(!variants.is_empty() && missing.is_empty(), "{missing:?} of {variants:?}");
        }
    }
}
