//! The named values that a pattern captures from a line.

/// A vote has the most captures.
const CAPTURES_MAX: usize = 7;

/// How a value is read and shown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Format {
    Number,
    Hex,
    /// Milliseconds.
    Duration,
    /// A server id.
    Server,
    /// A word such as `server 4 and server 5`.
    Servers,
    /// An index into `ROLES`.
    Role,
    /// An index into the table of words.
    Word,
    /// A word that is a host, with or without a port.
    Address,
}

macro_rules! fields {
    ($($field:ident $name:literal $format:ident,)*) => {
        /// A `{name}` in a pattern. A finding's sentences have the same placeholders.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        pub(crate) enum Field {
            $($field,)*
        }

        impl Field {
            pub(crate) fn named(name: &str) -> Option<Field> {
                match name {
                    $($name => Some(Field::$field),)*
                    _ => None,
                }
            }

            pub(crate) fn name(self) -> &'static str {
                match self {
                    $(Field::$field => $name,)*
                }
            }

            pub(crate) fn format(self) -> Format {
                match self {
                    $(Field::$field => Format::$format,)*
                }
            }
        }
    };
}

fields! {
    Address "address" Address,
    Candidate "candidate" Number,
    Epoch "epoch" Number,
    From "from" Hex,
    Hash "hash" Hex,
    HexEpoch "hexEpoch" Hex,
    HexOwn "hexOwn" Hex,
    Ids "ids" Word,
    Last "last" Hex,
    Leader "leader" Server,
    Length "length" Number,
    Limit "limit" Number,
    Max "max" Hex,
    Me "me" Number,
    Message "message" Word,
    Min "min" Hex,
    Ms "ms" Duration,
    Number "number" Number,
    Other "other" Server,
    Own "own" Number,
    OwnRole "ownRole" Role,
    OwnZxid "ownZxid" Hex,
    Peer "peer" Server,
    Port "port" Number,
    Role "role" Role,
    Round "round" Number,
    Seconds "seconds" Number,
    Servers "servers" Servers,
    Session "session" Hex,
    Text "text" Word,
    Ticks "ticks" Number,
    Timeout "timeout" Number,
    To "to" Hex,
    Word "word" Word,
    Zxid "zxid" Hex,
}

/// A small map. It does not allocate, because a report may hold a million of them.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct Captures {
    fields: [Option<Field>; CAPTURES_MAX],
    values: [u64; CAPTURES_MAX],
}

impl Captures {
    pub(crate) fn of(field: Field, value: u64) -> Captures {
        let mut captures = Captures::default();
        captures.set(field, value);
        captures
    }

    pub(crate) fn set(&mut self, field: Field, value: u64) {
        let slot = self.fields.iter().position(|it| it.is_none_or(|it| it == field));
        let slot = slot.expect("no pattern has more than CAPTURES_MAX captures");
        self.fields[slot] = Some(field);
        self.values[slot] = value;
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (Field, u64)> {
        self.fields.into_iter().flatten().zip(self.values)
    }

    pub(crate) fn get(&self, field: Field) -> Option<u64> {
        self.iter().find(|it| it.0 == field).map(|it| it.1)
    }

    /// Returns an id, an epoch, a word or a decimal number.
    pub(crate) fn get_u32(&self, field: Field) -> Option<u32> {
        self.get(field).map(|value| value as u32)
    }

    /// Returns a value that the caller's pattern always captures.
    pub(crate) fn u64(&self, field: Field) -> u64 {
        self.get(field).expect("the pattern has this capture")
    }

    pub(crate) fn u32(&self, field: Field) -> u32 {
        self.u64(field) as u32
    }
}
