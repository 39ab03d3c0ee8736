//! The check value, with which a replay detects that a server behaves differently than recorded.

use crc32fast::Hasher;

use crate::process::Effect;
use crate::sorted::SortedMap;
use crate::storage::Write;
use crate::types::ConnId;

/// Computes the check value of a batch from its effects.
///
/// The value covers only what other processes can observe: the bytes of each connection, the
/// connections opened and closed, and the logical writes. It does not depend on message boundaries,
/// the order between connections, flow control, trace events or the layout of files.
#[derive(Clone, Debug, Default)]
pub struct Check {
    /// The CRC-32 of each connection's output.
    connections: SortedMap<ConnId, u32>,
    /// The CRC-32 of the writes.
    writes: u32,
}

impl Check {
    /// Adds the next effect.
    pub fn add(&mut self, effect: &Effect) {
        match effect {
            Effect::Send { conn, message } => {
                let (before, shared, after) = message.parts();
                self.add_output(*conn, &[before, shared.map_or(&[], |value| &value[..]), after]);
            }
            Effect::SendSnapshot { conn, state } => {
                self.add_output(*conn, &[b"snapshot", &state.last_zxid.0.to_be_bytes()]);
            }
            Effect::Connect { conn, addr, .. } => {
                self.add_output(*conn, &[b"connect", &addr.port.to_be_bytes()]);
            }
            Effect::Disconnect { conn } => self.add_output(*conn, &[b"disconnect"]),
            Effect::Persist { write, .. } => self.add_write(write),
            Effect::Listen { .. }
            | Effect::Unlisten { .. }
            | Effect::Known { .. }
            | Effect::Datagram { .. }
            | Effect::Reload { .. }
            | Effect::ReadLog { .. }
            | Effect::Snapshot { .. }
            | Effect::PauseReads { .. }
            | Effect::ResumeReads { .. }
            | Effect::Command { .. }
            | Effect::Halt { .. } => {}
        }
    }

    /// Returns the value of the effects added so far, and starts over. It is 0 without effects.
    pub fn finish(&mut self) -> u32 {
        let writes = core::mem::take(&mut self.writes);
        let value = self.connections.values().fold(writes, |sum, crc| sum.wrapping_add(*crc));
        self.connections.clear();
        value
    }

    fn add_output(&mut self, conn: ConnId, parts: &[&[u8]]) {
        let crc = self.connections.entry(conn).or_insert(extend(0, &[&conn.0.to_be_bytes()]));
        *crc = extend(*crc, parts);
    }

    fn add_write(&mut self, write: &Write) {
        let (kind, number, bytes): (u8, u64, &[u8]) = match write {
            Write::Append { zxid, record } => (1, zxid.0, record),
            Write::Truncate { after } => (2, after.0, &[]),
            Write::SetAcceptedEpoch(epoch) => (3, epoch.0.into(), &[]),
            Write::SetCurrentEpoch(epoch) => (4, epoch.0.into(), &[]),
            Write::InstallSnapshot { state } => (5, state.last_zxid.0, &[]),
            Write::SetCommitBound(bound) => (6, bound.zxid.0, &[]),
            Write::SetDiverged(_) => (7, 0, &[]),
            // Servers that can be reconfigured do not record.
            Write::SetNextConfig(_) | Write::SetConfig(_) => return,
        };
        self.writes = extend(self.writes, &[&[kind], &number.to_be_bytes(), bytes]);
    }
}

/// Continues a CRC-32 with more bytes.
fn extend(crc: u32, parts: &[&[u8]]) -> u32 {
    let mut hasher = Hasher::new_with_initial(crc);
    for part in parts {
        hasher.update(part);
    }
    hasher.finalize()
}
