//! Limits the total client requests of a run. A per-line limit is not enough, because one short
//! line can request ten thousand writes of a megabyte each.

use super::ast::{Act, ClientAct, Data, Part, Write};
use super::{REQUEST_BYTES_MAX, REQUESTS_MAX};

/// Counts a run's client requests and the bytes in their paths and values.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Demand {
    requests: u64,
    bytes: u64,
}

/// The error returned when a run's client requests exceed a limit.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
pub(crate) enum Excess {
    /// Too many requests.
    #[error("at most {REQUESTS_MAX} client requests per run")]
    Requests,
    /// Too many bytes.
    #[error("at most {REQUEST_BYTES_MAX} bytes of client requests per run")]
    Bytes,
}

impl Demand {
    /// Adds an action's requests to the totals and checks the limits.
    pub(crate) fn add(&mut self, act: &Act) -> Result<(), Excess> {
        let Act::Client { op, .. } = act else { return Ok(()) };
        let (times, len) = match op {
            ClientAct::Write { write, times } => (*times, size(write)),
            ClientAct::Read { path, times, .. } => (*times, path.len()),
            ClientAct::Multi(parts) => (1, parts.iter().map(size_of_part).sum()),
            // The size of other requests is bounded by the line length.
            _ => (1, 0),
        };
        self.requests += u64::from(times);
        self.bytes += u64::from(times) * len as u64;
        if self.requests > REQUESTS_MAX {
            return Err(Excess::Requests);
        }
        if self.bytes > REQUEST_BYTES_MAX {
            return Err(Excess::Bytes);
        }
        Ok(())
    }
}

fn size_of_part(part: &Part) -> usize {
    match part {
        Part::Write(write) => size(write),
        Part::Check(path, _) => path.len(),
    }
}

fn size(write: &Write) -> usize {
    let len = |data: &Data| match data {
        Data::Text(text) => text.len(),
        Data::Size(size) => *size as usize,
    };
    match write {
        Write::Create { path, data, .. } | Write::Set { path, data, .. } => path.len() + len(data),
        Write::Delete { path, .. } => path.len(),
    }
}
