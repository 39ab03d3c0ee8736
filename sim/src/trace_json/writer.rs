//! A JSON serializer that writes the same bytes as `serde_json`, into a string or a hash.
//!
//! Opening a share link hashes every trace event. With `serde_json` in place of this serializer,
//! that takes over 30% longer in the WebAssembly module. This one is infallible, and a single
//! type serves both outputs, so each `Serialize` implementation is compiled only once.

use std::fmt::Display;
use std::hash::Hasher;

use serde::ser::{self, Serialize, Serializer};

use super::decimal::Decimal;
use super::text_buffer::TextBuffer;
use super::{VERSION, host_name};
use crate::simulation::fingerprint::Fnv;
use crate::simulation::trace::TraceEvent;

/// Serializes a value to a JSON string.
pub(crate) fn to_text(value: &impl Serialize) -> String {
    let mut text = TextBuffer::default();
    let Ok(()) = value.serialize(&mut Writer::new(Sink::Text(&mut text)));
    text.into_string()
}

/// Returns the JSON line of an event, without a newline.
pub(super) fn event_to_text(event: &TraceEvent) -> String {
    let mut text = TextBuffer::default();
    Writer::new(Sink::Text(&mut text)).write_event(event);
    text.into_string()
}

/// Feeds the JSON line of an event into a hash, without a newline.
pub(super) fn hash_event(event: &TraceEvent, hash: &mut Fnv) {
    Writer::new(Sink::Hash(hash)).write_event(event);
}

enum Sink<'a> {
    Text(&'a mut TextBuffer),
    Hash(&'a mut Fnv),
}

struct Writer<'a> {
    sink: Sink<'a>,
    /// Whether the innermost array or object has no elements yet.
    is_empty: bool,
    /// Whether a map key is being written, in which case numbers need quotes.
    is_key: bool,
    /// Whether the fields of the next object are appended to the one that is already open.
    flattens_next: bool,
}

/// An uninhabited error type. A value that JSON cannot represent is a bug and panics.
#[derive(Debug, thiserror::Error)]
enum Never {}

impl ser::Error for Never {
    fn custom<T: Display>(why: T) -> Never {
        panic!("cannot serialize to JSON: {why}")
    }
}

type WriteResult<T = ()> = Result<T, Never>;

impl Writer<'_> {
    fn new(sink: Sink<'_>) -> Writer<'_> {
        Writer { sink, is_empty: true, is_key: false, flattens_next: false }
    }

    /// Writes an event's line. With `serde(flatten)`, every field name would be a map key, which
    /// must be scanned for characters to escape.
    fn write_event(&mut self, event: &TraceEvent) {
        self.write_unsigned(b"{\"v\":", VERSION.into());
        self.write_unsigned(b",\"seq\":", event.seq);
        self.write_unsigned(b",\"at_us\":", event.at.0);
        self.is_empty = false;
        if let Some(host) = event.host {
            self.field("host").write_quoted(host_name(host).as_bytes());
        }
        self.flattens_next = true;
        let Ok(()) = event.what.serialize(self);
    }

    fn write_unsigned(&mut self, prefix: &[u8], number: u64) {
        self.put(prefix);
        self.put(Decimal::new().prepend_unsigned(number).as_bytes());
    }

    #[inline(always)]
    fn put(&mut self, bytes: &[u8]) {
        match &mut self.sink {
            Sink::Text(text) => text.extend(bytes),
            Sink::Hash(hash) => Fnv::write(hash, bytes),
        }
    }

    #[inline(always)]
    fn put_byte(&mut self, byte: u8) {
        match &mut self.sink {
            Sink::Text(text) => text.push(byte),
            Sink::Hash(hash) => Fnv::write_u8(hash, byte),
        }
    }

    fn write_quoted(&mut self, plain: &[u8]) {
        self.put_byte(b'"');
        self.put(plain);
        self.put_byte(b'"');
    }

    fn write_escaped(&mut self, byte: u8) {
        match byte {
            b'"' | b'\\' => self.put(&[b'\\', byte]),
            0x08 => self.put(b"\\b"),
            b'\t' => self.put(b"\\t"),
            b'\n' => self.put(b"\\n"),
            0x0c => self.put(b"\\f"),
            b'\r' => self.put(b"\\r"),
            _ => self.put(format!("\\u{byte:04x}").as_bytes()),
        }
    }

    fn write_literal(&mut self, plain: &[u8]) -> WriteResult {
        if self.is_key {
            self.write_quoted(plain)
        } else {
            self.put(plain)
        }
        Ok(())
    }

    fn open(&mut self, bracket: u8) -> &mut Self {
        if !std::mem::take(&mut self.flattens_next) {
            self.put_byte(bracket);
            self.is_empty = true;
        }
        self
    }

    fn begin_item(&mut self) -> &mut Self {
        if !self.is_empty {
            self.put_byte(b',');
        }
        self.is_empty = false;
        self
    }

    /// Writes an object key. Field and variant names never need escaping.
    fn field(&mut self, name: &str) -> &mut Self {
        self.begin_item().write_quoted(name.as_bytes());
        self.put_byte(b':');
        self
    }

    fn close(&mut self, brackets: &[u8]) -> WriteResult {
        self.put(brackets);
        self.is_empty = false;
        Ok(())
    }
}

macro_rules! widened {
    ($wide:ident: $($method:ident($narrow:ty)),*) => {$(
        fn $method(self, number: $narrow) -> WriteResult {
            self.$wide(number.into())
        }
    )*};
}

impl Serializer for &mut Writer<'_> {
    type Ok = ();
    type Error = Never;
    type SerializeSeq = Self;
    type SerializeTuple = Self;
    type SerializeTupleStruct = Self;
    type SerializeTupleVariant = Self;
    type SerializeMap = Self;
    type SerializeStruct = Self;
    type SerializeStructVariant = Self;

    widened!(serialize_i64: serialize_i8(i8), serialize_i16(i16), serialize_i32(i32));
    widened!(serialize_u64: serialize_u8(u8), serialize_u16(u16), serialize_u32(u32));
    widened!(serialize_f64: serialize_f32(f32));

    fn serialize_i64(self, number: i64) -> WriteResult {
        self.write_literal(Decimal::new().prepend_signed(number).as_bytes())
    }

    fn serialize_u64(self, number: u64) -> WriteResult {
        self.write_literal(Decimal::new().prepend_unsigned(number).as_bytes())
    }

    fn serialize_f64(self, _: f64) -> WriteResult {
        unreachable!("the simulator uses no floating-point numbers")
    }

    fn serialize_bool(self, is: bool) -> WriteResult {
        self.write_literal(if is { b"true" } else { b"false" })
    }

    fn serialize_char(self, letter: char) -> WriteResult {
        self.serialize_str(letter.encode_utf8(&mut [0; 4]))
    }

    fn serialize_str(self, text: &str) -> WriteResult {
        self.put_byte(b'"');
        let mut rest = text.as_bytes();
        while let Some(at) = rest.iter().position(|byte| matches!(byte, ..b' ' | b'"' | b'\\')) {
            self.put(&rest[..at]);
            self.write_escaped(rest[at]);
            rest = &rest[at + 1..];
        }
        self.put(rest);
        self.put_byte(b'"');
        Ok(())
    }

    fn serialize_bytes(self, bytes: &[u8]) -> WriteResult {
        self.collect_seq(bytes)
    }

    fn serialize_none(self) -> WriteResult {
        self.serialize_unit()
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> WriteResult {
        value.serialize(self)
    }

    fn serialize_unit(self) -> WriteResult {
        self.write_literal(b"null")
    }

    fn serialize_unit_struct(self, _: &str) -> WriteResult {
        self.serialize_unit()
    }

    fn serialize_unit_variant(self, _: &str, _: u32, variant: &str) -> WriteResult {
        self.write_quoted(variant.as_bytes());
        Ok(())
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, _: &str, value: &T) -> WriteResult {
        value.serialize(self)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &str,
        _: u32,
        variant: &str,
        value: &T,
    ) -> WriteResult {
        value.serialize(self.open(b'{').field(variant))?;
        self.close(b"}")
    }

    fn serialize_seq(self, _: Option<usize>) -> WriteResult<Self> {
        Ok(self.open(b'['))
    }

    fn serialize_tuple(self, _: usize) -> WriteResult<Self> {
        Ok(self.open(b'['))
    }

    fn serialize_tuple_struct(self, _: &str, _: usize) -> WriteResult<Self> {
        Ok(self.open(b'['))
    }

    fn serialize_tuple_variant(
        self,
        _: &str,
        _: u32,
        variant: &str,
        _: usize,
    ) -> WriteResult<Self> {
        Ok(self.open(b'{').field(variant).open(b'['))
    }

    fn serialize_map(self, _: Option<usize>) -> WriteResult<Self> {
        Ok(self.open(b'{'))
    }

    fn serialize_struct(self, _: &str, _: usize) -> WriteResult<Self> {
        Ok(self.open(b'{'))
    }

    fn serialize_struct_variant(
        self,
        _: &str,
        _: u32,
        variant: &str,
        _: usize,
    ) -> WriteResult<Self> {
        Ok(self.open(b'{').field(variant).open(b'{'))
    }
}

/// Implements a serde compound trait, given the prefix of each element and the closing brackets.
macro_rules! compound {
    ($kind:ident::$add:ident, $before:ident($($name:ident)?), $end:literal) => {
        impl ser::$kind for &mut Writer<'_> {
            type Ok = ();
            type Error = Never;

            fn $add<T: Serialize + ?Sized>(&mut self, $($name: &str,)? value: &T) -> WriteResult {
                value.serialize(self.$before($($name)?))
            }

            fn end(self) -> WriteResult {
                self.close($end)
            }
        }
    };
}

compound!(SerializeSeq::serialize_element, begin_item(), b"]");
compound!(SerializeTuple::serialize_element, begin_item(), b"]");
compound!(SerializeTupleStruct::serialize_field, begin_item(), b"]");
compound!(SerializeTupleVariant::serialize_field, begin_item(), b"]}");
compound!(SerializeStruct::serialize_field, field(name), b"}");
compound!(SerializeStructVariant::serialize_field, field(name), b"}}");

impl ser::SerializeMap for &mut Writer<'_> {
    type Ok = ();
    type Error = Never;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> WriteResult {
        self.is_key = true;
        key.serialize(self.begin_item())?;
        self.is_key = false;
        self.put_byte(b':');
        Ok(())
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> WriteResult {
        value.serialize(&mut **self)
    }

    fn end(self) -> WriteResult {
        self.close(b"}")
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use bytes::Bytes;
    use proptest::collection::vec;
    use proptest::prelude::*;

    use super::*;

    #[derive(serde::Serialize)]
    enum Variant {
        Unit,
        Newtype(Pair),
        Tuple(i64, u64),
        Struct { bytes: Bytes, nothing: () },
    }

    #[derive(serde::Serialize)]
    struct Pair(char, Option<bool>);

    proptest! {
        #[test]
        fn text_and_hash_match_serde_json(
            text in "[\\x00-\\x7f猫🐍]{0,40}",
            map in vec((any::<i64>(), vec(any::<u32>(), 0..3)), 0..3),
            (letter, flag) in any::<(char, Option<bool>)>(),
        ) {
            let variants = [
                Variant::Unit,
                Variant::Newtype(Pair(letter, flag)),
                Variant::Tuple(i64::MIN, u64::MAX),
                Variant::Struct { bytes: text.clone().into(), nothing: () },
            ];
            let value = (BTreeMap::from_iter(map), BTreeMap::from([(&text, 0)]), variants);
            let expected = serde_json::to_string(&value).expect("the value is serializable");
            prop_assert_eq!(&to_text(&value), &expected);
            let (mut hash, mut of_text) = (Fnv::default(), Fnv::default());
            let Ok(()) = value.serialize(&mut Writer::new(Sink::Hash(&mut hash)));
            of_text.write(expected.as_bytes());
            prop_assert_eq!(hash, of_text);
        }
    }
}
