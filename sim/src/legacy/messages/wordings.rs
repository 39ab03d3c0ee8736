//! The released wordings of messages. Stored hashes depend on every character of these tables.

use zablab_core::reason::Reason;

/// Returns the second wording of a reason, with `{}` for each value.
pub(super) fn second_template(reason: Reason) -> &'static str {
    match reason {
        Reason::NotServing => "not serving",
        Reason::TooManyConnections => "too many connections from this address",
        Reason::MalformedConnect => "malformed connect request",
        Reason::ReadOnly => "the server is read-only and the client does not allow that mode",
        Reason::ClientAhead => "the client has seen a later zxid",
        Reason::SessionEnded => "the session has expired or was closed",
        Reason::NoLeader => "cannot validate the session without a leader",
        Reason::NoContact => "cannot confirm the session without recent contact with a quorum",
        Reason::RequestTooLarge => {
            "invalid frame length {}: the maximum is {} (see jute.maxbuffer)"
        }
        Reason::CounterExhausted => "the zxid counter of this epoch is exhausted",
        Reason::WriteFailed => "disk write {} failed and cannot be retried: {}",
        Reason::PaxosWriteFailed => "write {} failed: {}",
        Reason::DiskFull => "no space left on the disk",
        Reason::SyncFailed => "the sync failed",
        Reason::OutOfOrder => "cannot append transaction {}: its zxid does not come after {}",
        // No release has stored this message without its code.
        Reason::Diverged => reason.template(),
        Reason::LoginFailed => "{} from {} failed: {}",
        Reason::EmptyDisk => "no data found; starting with an empty database",
        Reason::DigestMismatch => "the tree digest at {} does not match the digest in the log",
        Reason::SnapshotSkipped => "{} is damaged and was skipped: {}",
        Reason::TornRecord => "{} ends with an incomplete record ({}); truncated at byte {}",
    }
}

/// Parts of messages in their second and in their first wording, to be replaced in this order.
///
/// `{}` stands for a value without spaces, such as a zxid or a file name. The second wording
/// starts and ends with literal text. A nested error is translated by its own row.
pub(super) const REWORDED: &[(&str, &str)] = &[
    // Halts.
    ("internal invariant violated: ", "this server found that it broke the protocol: "),
    ("the zxid counter of this epoch is exhausted", "the zxid counter of this epoch is used up"),
    ("disk write {} failed and cannot be retried: ", "write {} failed and is not tried again: "),
    (
        "currentEpoch {} would exceed acceptedEpoch {} if written",
        "epoch {} is adopted, and only {} was promised",
    ),
    (
        "appending transaction {} after {} would leave a gap in the log",
        "transaction {} is logged behind {}, which leaves a gap",
    ),
    ("the log on disk ends at {}, expected ", "the disk holds a history up to {} and not to "),
    (
        "applied transaction {} before it was durable; the last durable zxid is ",
        "transaction {} is applied, and the disk has only ",
    ),
    (
        "acknowledged transaction {} before it was durable; the last durable zxid is ",
        "transaction {} is acknowledged, and the disk has only ",
    ),
    ("transaction {} was committed out of order, after ", "{} is committed behind "),
    // Protocol errors.
    ("; delaying the next synchronization by ", " and backing off for "),
    // Refused clients.
    ("the session has expired or was closed", "the session is over"),
    ("malformed connect request", "no connect request"),
    (
        "the server is read-only and the client does not allow that mode",
        "only reads are served, and it may write",
    ),
    ("cannot validate the session without a leader", "only a leader knows whether it lives"),
    ("the SASL exchange is already complete", "the exchange is over"),
    ("the initial SASL token must be empty", "the exchange does not begin with an empty token"),
    ("malformed DIGEST-MD5 response", "the response is not a list of directives"),
    (" is missing or invalid in the DIGEST-MD5 response", " is missing or wrong"),
    ("incorrect username or password", "the user or the password is wrong"),
    ("(until a session is established)", "before there is a session"),
    ("(see jute.maxbuffer)", "by jute.maxbuffer"),
    (
        "received a snapshot whose data tree is invalid at byte ",
        "a snapshot with an invalid tree at byte ",
    ),
    // Decoding errors.
    ("invalid frame length {}: the maximum is ", "frame of {} bytes, at most "),
    ("unsupported election protocol version ", "greeting of version "),
    ("invalid address list length {}: the maximum is ", "addresses of {} bytes, at most "),
    ("invalid election address ", "address "),
    ("malformed election notification: ", "notification does not parse: "),
    ("unknown peer state in notification: ", "state "),
    ("invalid peer epoch in notification: ", "peer epoch "),
    (
        "truncated field at byte {}: expected {} bytes, only {} remain",
        "field at byte {} needs {} bytes, {} are left",
    ),
    (
        "invalid field length {} at byte {}: the maximum is ",
        "unreasonable length {} at byte {}, at most ",
    ),
    (
        "invalid vector length {} at byte {}: only {} bytes remain",
        "vector of {} at byte {}, {} bytes are left",
    ),
    ("string at byte {} is not valid UTF-8", "text at byte {} is not UTF-8"),
    ("unexpected null value at byte ", "null at byte "),
    ("unknown quorum packet type ", "packet of kind "),
    ("invalid number of auth ids {}: the maximum is ", "{} identities, at most "),
    (
        "packet too large: at least {} bytes, the maximum is ",
        "packet of {} bytes or more, at most ",
    ),
    ("malformed quorum packet: ", "packet does not parse: "),
    ("packet is missing its payload", "packet without data"),
    ("invalid epoch in packet: ", "epoch "),
    ("invalid PING payload length: {} bytes", "ping data of {} bytes"),
    ("malformed transaction: ", "transaction does not parse: "),
    ("closeSession transaction contains an empty path", "an empty path in the end of a session"),
    ("transaction type {} is not allowed in a multi", "transaction of type {} in a multi"),
    ("unknown transaction type ", "transaction of type "),
    // Storage errors and recovery notes.
    ("invalid znode path: ", "no znode can have the path "),
    (" appears more than once in the snapshot", " came twice"),
    ("ACL key {} is out of range or duplicated", "bad number {} of an access list"),
    ("the root znode is missing", "there is no root"),
    ("invalid epoch file content: ", "not an epoch: "),
    ("conflicting marker files {} and {} both exist", "both {} and {} are there"),
    (
        "no snapshot found, but {} exists; restore the snapshot, or set \
         snapshot.trust.empty=true if the data is from a ZooKeeper before 3.5.3 that never \
          wrote one",
        "no snapshot to begin with, but there is {}. Something is broken, unless this is the \
         folder of a ZooKeeper before 3.5.3 that has never written one: then set \
          snapshot.trust.empty=true",
    ),
    (
        "marker file {} refers to a snapshot that does not exist",
        "there is {}, but not the snapshot that it announces",
    ),
    ("no valid snapshot found; cannot load the newest, ", "no snapshot is whole; the newest, "),
    (
        " is damaged and cannot be rebuilt from the log, which ends at {}: ",
        " is damaged, and the log ends at {} without what it held: ",
    ),
    ("transaction {} not found: the log ends at ", "there is no {}, the history ends at "),
    (
        "cannot append transaction {}: its zxid does not come after ",
        "transaction {} does not come after ",
    ),
    ("transaction {} is too large for the log: {} bytes", "transaction {} is {} bytes long"),
    (
        "invalid epoch update: from acceptedEpoch {} and currentEpoch {} to {} and ",
        "accepted epoch {} and current epoch {} may not become {} and ",
    ),
    (
        " is damaged and is ignored: it is left over from an interrupted synchronization with \
         a leader",
        " is damaged and is set aside: its epoch was not adopted, so it belongs to an \
         interrupted synchronization",
    ),
    (
        "no snapshot found; replaying all transaction logs",
        "there is no snapshot: all of the history is read from the logs",
    ),
    ("no data found; starting with an empty database", "the disk is empty: a new history begins"),
    (" is damaged and was skipped: ", " is damaged and was passed over: "),
    (" ends with an incomplete record (", " was not written to its end ("),
    ("); truncated at byte ", "); cut at byte "),
    (
        "the tree digest at {} does not match the digest in the log",
        "the tree's digest at {} is not that of the log",
    ),
    ("invalid snapshot header", "not the header of a snapshot"),
    ("the snapshot ends unexpectedly after {} bytes", "it ends at byte {}, too early"),
    ("invalid length {} in the snapshot at byte ", "unreasonable length {} at byte "),
    ("invalid snapshot entry at byte ", "item at byte "),
    ("missing snapshot signature at byte ", "no signature at byte "),
    (
        "checksum mismatch at byte {}: stored 0x{}, computed 0x",
        "checksum at byte {} is 0x{}, the bytes give 0x",
    ),
    ("invalid snapshot trailer at byte ", "broken seal at byte "),
    ("invalid transaction log header", "not the header of a transaction log"),
    (
        "truncated record: expected {} bytes, only {} remain",
        "the record needs {} bytes, {} are left",
    ),
    ("invalid record length ", "unreasonable length "),
    ("invalid record terminator 0x{}, expected 0x42", "terminator 0x{} instead of 0x42"),
    ("checksum mismatch: computed 0x{}, stored 0x", "checksum 0x{}, the record says 0x"),
    // Configuration errors.
    ("a non-negative integer as N", "a number of 0 or more as N"),
    (
        "a unique id, but another key has the same id",
        "one line for each id, but another key has the same number",
    ),
    ("a colon-separated list of server ids", "numbers of servers with colons between"),
    (
        " is not allowed in a dynamic configuration file",
        " does not belong into a dynamic configuration file",
    ),
    (" is a voter but is not assigned to any group", " votes and is in no group"),
    (
        "a quorum group lists server {}, which is not a voter",
        "group names {}, which is not a voter of this ensemble",
    ),
    ("file not found: ", "there is no file "),
    (
        "this server is not in its own configuration: missing server.",
        "no configuration that it knows has a line server.",
    ),
];
