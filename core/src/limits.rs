//! All limits of the core, each with its rationale. Every queue and buffer is bounded.

/// Transactions kept in memory for DIFF (`commitLogCount`, Java's default).
///
/// Runtime limit (servers): Transactions that a leader keeps in memory for learners
/// (`commitLogCount`). A learner that is further behind is synchronized from the log or a snapshot.
pub const COMMITTED_LOG_LEN: usize = 500;
/// The length of `committedLog` while a learner catches up: about one second of small writes.
pub(crate) const CATCH_UP_LOG_LEN: usize = 50_000;
/// The maximum size of `committedLog`, in bytes. With large values it holds fewer transactions.
pub(crate) const COMMITTED_LOG_BYTES_MAX: usize = 64 << 20;

/// The size limit of a DIFF from the log, in percent of a snapshot's estimated size (Java's 0.33).
///
/// Runtime limit (servers, %): Size of the log files that a DIFF needs after the first, in percent
/// of a snapshot (`snapshotSizeFactor`). The learner receives a snapshot instead.
pub const LOG_DIFF_PERCENT: u32 = 33;

/// The approximate size of one history chunk sent to a learner, in bytes. Chunking keeps the leader
/// responsive during a long synchronization.
pub const HISTORY_CHUNK_BYTES: u64 = 4 << 20;
/// The number of history chunks that may wait for a learner's disk before it pauses reading.
pub(crate) const HISTORY_CHUNKS_MAX: usize = 8;
/// The smallest DIFF size limit, in bytes, for which revisions 1 to 3 read the log.
pub(crate) const LOG_DIFF_BYTES_MIN: u64 = 1024;
/// The default maximum size of a client frame (`jute.maxbuffer`, Java's default).
///
/// Runtime limit (clients, bytes): Size of a request (`jute.maxbuffer`). The server closes the
/// connection and logs the reason.
pub const JUTE_MAX_BUFFER: usize = 0xf_ffff;
/// The upper bound of `jute.maxbuffer`. A reply of that size must fit into [`REPLY_BYTES_MAX`].
///
/// Runtime limit (clients, bytes): Upper bound of `jute.maxbuffer`. A larger value is reduced to
/// this one, with a warning.
pub const JUTE_MAX_BUFFER_MAX: usize = 48 << 20;
/// The largest jute buffer between servers and on disk, with room for headers (Java's `extrasize`).
/// It does not depend on `jute.maxbuffer`, so that accepted data always stays readable.
pub const JUTE_MAX_BUFFER_PEER: usize = 2 * JUTE_MAX_BUFFER_MAX;
/// The maximum size of a quorum packet, including its data and authentication info.
pub(crate) const QUORUM_PACKET_MAX: usize = 2 * JUTE_MAX_BUFFER_PEER;
/// The maximum message size before a handshake completes. A client's connect request has 49 bytes,
/// and an unsynchronized learner sends at most 40.
pub const HANDSHAKE_MESSAGE_MAX: usize = 512;
/// The maximum total size of the paths in a closeSession transaction, in bytes. Peers could not
/// read a larger packet (ZOOKEEPER-4306).
pub(crate) const CLOSE_SESSION_PATHS_BYTES_MAX: usize = JUTE_MAX_BUFFER;
/// The highest server id that supports TTL nodes. The top byte of a session id is the server id,
/// and 0xff marks a TTL node (Java's `EphemeralType.MAX_EXTENDED_SERVER_ID`).
pub(crate) const EXTENDED_SERVER_ID_MAX: i64 = 0xfe;
/// The maximum number of identities in one REQUEST. Each `addauth` adds one to the connection.
///
/// Runtime limit (clients): Identities per connection. The next `addauth` is rejected.
pub(crate) const AUTH_IDS_MAX: usize = 1024;
/// The maximum total size of a connection's identities, which every write carries to the leader.
///
/// Runtime limit (clients, bytes): Total size of a connection's identities. The next `addauth` is
/// rejected.
pub(crate) const AUTH_BYTES_MAX: usize = 128 << 10;
/// The maximum size of the ACLs that the `auth` scheme may expand to in one write. Without this
/// limit, a short request could produce an arbitrarily large transaction.
///
/// Runtime limit (clients, bytes): Size of the ACLs that the `auth` scheme expands to in one write.
/// The request fails with `InvalidACL`.
pub(crate) const AUTH_ACL_BYTES_MAX: usize = 16 << 20;
/// The maximum size of an election notification (Java's `PACKETMAXSIZE`).
pub const NOTIFICATION_MAX: usize = 524_288;
/// The maximum length of the address list in the election port's initial message.
pub(crate) const ELECTION_ADDR_MAX: usize = 2048;
/// The capacity of the notification queue, which drops its oldest entry (Java's `RECV_CAPACITY`).
pub(crate) const NOTIFICATION_QUEUE_LEN: usize = 100;
/// The initial notification timeout, in ms (`zookeeper.fastleader.minNotificationInterval`).
pub(crate) const NOTIFICATION_INTERVAL_MIN_MS: u64 = 200;
/// The maximum notification timeout, in ms (`zookeeper.fastleader.maxNotificationInterval`).
pub const NOTIFICATION_INTERVAL_MAX_MS: u64 = 60_000;
/// How long to wait for a better vote after a quorum agrees, in ms (`finalizeWait`).
pub const FINALIZE_WAIT_MS: u64 = 200;
/// The timeout for one poll response, in ms (`LeaderElection`).
pub(crate) const POLL_WAIT_MS: u64 = 200;
/// The interval between two polls, in ms (`LeaderElection`).
pub(crate) const POLL_PAUSE_MS: u64 = 1_000;
/// `finalizeWait` of `AuthFastLeaderElection`, in ms. Its other timeouts are multiples of this.
pub(crate) const PUSH_FINALIZE_WAIT_MS: u64 = 100;
/// The number of times a vote is sent before the sender starts over (`AuthFastLeaderElection`).
pub(crate) const PUSH_ATTEMPTS: u32 = 3;
/// The number of challenges kept per peer. The oldest is evicted first.
pub(crate) const CHALLENGES_KEPT: usize = 100;
/// How long a server stays in LOOKING before it enters read-only mode, in ms, or one tick if that
/// is longer (`readonlymode.enabled`).
pub(crate) const READ_ONLY_WAIT_MS: u64 = 2_000;
/// The connect timeout for election connections, in ms (`zookeeper.cnxTimeout`).
pub const ELECTION_CONNECT_MS: u64 = 5_000;
/// The delay between a learner's attempts to connect to the leader, in ms.
pub(crate) const LEARNER_RETRY_MS: u64 = 100;
/// The number of times a learner tries to connect to the leader (Java's `connectToLeader`).
pub(crate) const LEARNER_CONNECT_TRIES: u32 = 5;
/// The delay before synchronizing again with a leader that violated the protocol, in ms. It doubles
/// with each further violation.
pub(crate) const BACKOFF_MIN_MS: u64 = 250;
/// The maximum backoff after a protocol violation, in ms.
pub(crate) const BACKOFF_MAX_MS: u64 = 4_000;
/// The time without a violation after which the backoff resets to its minimum, in ms.
pub(crate) const BACKOFF_RESET_MS: u64 = 60_000;
/// Failed synchronizations with one leader after which a learner asks for a snapshot.
pub(crate) const FAILED_SYNCS_MAX: u32 = 2;
/// How long a new connection may be idle before it has a session, in ms (Java's
/// `nio.sessionlessCnxnTimeout`).
///
/// Runtime limit (clients, ms): Idle time of a connection without a session
/// (`nio.sessionlessCnxnTimeout`). The connection is closed.
pub(crate) const SESSIONLESS_TIMEOUT_MS: u64 = 10_000;
/// The default of `globalOutstandingLimit`, as in Java.
///
/// Runtime limit (clients): Outstanding requests per server (`globalOutstandingLimit`), which a
/// voter divides by the number of followers. Connections take turns, apart from those with nothing
/// outstanding.
pub(crate) const GLOBAL_OUTSTANDING_LIMIT: usize = 1000;
/// The default of `maxBatchSize`, as in Java.
///
/// Runtime limit (disks): Transactions per fsync (`maxBatchSize`). The rest wait for the next one.
pub(crate) const MAX_BATCH_SIZE: usize = 1000;
/// The number of outstanding requests at which revisions 1 to 3 throttle a connection.
pub(crate) const CLIENT_OUTSTANDING_MAX: usize = 1000;
/// The total number of outstanding requests at which connections take turns in revisions 1 to 3.
pub(crate) const OUTSTANDING_MAX: usize = 10_000;
/// The total size of outstanding requests at which a connection is throttled.
///
/// Runtime limit (clients, bytes): Size of outstanding requests per connection. The connection is
/// throttled until some complete.
pub(crate) const CLIENT_WAITING_BYTES_MAX: u64 = 4 << 20;
/// The total size of outstanding requests at which connections take turns. Heartbeats and ACKs
/// queue behind the writes of all servers, so a link must carry that backlog within syncLimit.
///
/// Runtime limit (clients, bytes): Size of outstanding requests per server. Connections take turns,
/// apart from those with nothing outstanding.
pub const OUTSTANDING_BYTES_MAX: u64 = 8 << 20;
/// The size up to which a session's only outstanding write is exempt from the server-wide limits.
///
/// Runtime limit (clients, bytes): Size of a write that a server at these limits takes at once from
/// a connection with nothing outstanding. A larger write waits while the server is at its
/// limit on bytes.
pub(crate) const SMALL_REQUEST_BYTES_MAX: usize = 4 << 10;
/// The size of unread replies and watch events at which a connection is throttled.
///
/// Runtime limit (clients, bytes): Replies and watch events that a client has not read. Its next
/// replies and requests wait until it reads them.
pub const CLIENT_UNREAD_MAX: u64 = 1 << 20;
/// The work budget of one client before the server yields to others, measured in reply bytes. It
/// corresponds to a few milliseconds.
pub(crate) const CLIENT_WORK_BUDGET: u64 = 1 << 20;
/// The work budget for costly reads that have waited behind a write. It is much smaller,
/// because one input can commit the writes of a thousand clients.
pub(crate) const UNBLOCKED_READS_BUDGET: u64 = 16 << 10;
/// The number of watch events that one transaction sends at once. Its other events follow as each
/// client reads.
pub(crate) const IMMEDIATE_EVENTS_MAX: usize = 16 << 10;
/// The fixed cost of one message in a client's work budget, in addition to its size.
pub(crate) const MESSAGE_WORK: u64 = 256;
/// The cost in a client's work budget of a znode that is visited but not returned.
pub(crate) const ZNODE_WORK: u64 = 16;
/// The maximum size of a reply, in bytes; enough for the names of 4 million children. A larger
/// reply becomes `MarshallingError`, as in Java when serialization fails.
///
/// Runtime limit (clients, bytes): Size of a reply. The request fails with `MarshallingError`.
pub const REPLY_BYTES_MAX: usize = 64 << 20;
/// The send queue size at which a client connection is closed. Requests are throttled much earlier,
/// so only watch events for a client that never reads can reach it.
///
/// Runtime limit (clients, bytes): Watch events queued for a client that never reads. The
/// connection is closed.
pub const CLIENT_QUEUE_BYTES_MAX: u64 = 2 * REPLY_BYTES_MAX as u64;
/// The send queue size at which a slow learner is disconnected, excluding a snapshot. The leader's
/// largest backlog of proposals is added, so a follower that the quorum needs never reaches it.
///
/// Runtime limit (servers, bytes): Send queue of a slow learner, beyond its initial synchronization
/// and the leader's largest backlog of proposals. The connection is closed and the learner
/// reconnects.
pub const LEARNER_QUEUE_BYTES_MAX: u64 = 256 << 20;
/// The number of batches that a leader's log may be behind its proposals. With two, a full batch is
/// ready whenever a sync ends.
///
/// Runtime limit (servers): Batches of proposals that wait for the leader's own disk. The writes
/// and syncs of all clients wait, in their order.
pub(crate) const UNSYNCED_BATCHES_MAX: usize = 2;
/// The longest wait of a commit for the local disk, in multiples of syncLimit. A commit that just
/// misses one sync waits for two, and a single sync may take syncLimit.
///
/// Runtime limit (servers): Time that a commit waits for the server's own disk, in multiples of
/// `syncLimit`. The server disconnects its clients and leaves its role.
pub(crate) const UNAPPLIED_SYNC_LIMITS_MAX: u64 = 2;
/// The memory that commits may take while they wait for the local disk. A learner may fall equally
/// far behind on the network, see [`LEARNER_QUEUE_BYTES_MAX`].
///
/// Runtime limit (servers, bytes): Size of the commits that wait for the server's own disk, with
/// 512 bytes added for each. The server disconnects its clients and leaves its role.
pub(crate) const UNAPPLIED_BYTES_MAX: u64 = 256 << 20;
/// The memory that a pending transaction takes besides its encoding, in bytes.
pub(crate) const PENDING_TXN_OVERHEAD: u64 = 512;
/// The approximate memory that a znode takes besides its path and its data, in bytes.
pub(crate) const ZNODE_OVERHEAD: u64 = 200;
/// The default maximum number of client connections per address (`maxClientCnxns`).
///
/// Runtime limit (clients): Connections from one address (`maxClientCnxns`). Additional connections
/// are closed.
pub(crate) const CLIENT_CONNECTIONS_PER_ADDRESS: u32 = 60;
/// The minimum size, in bytes, at which a packet or reply shares its data instead of copying it.
pub(crate) const ZERO_COPY_BYTES_MIN: usize = 1024;
/// Values up to this size, in bytes, are copied when applied, so that no znode keeps a receive
/// buffer alive. A larger transaction has an allocation of its own, which its only value can share.
pub const COPY_OUT_MAX: usize = 32 << 10;
/// The log file is extended by this many bytes ahead of writing (`preAllocSize`, Java's default).
///
/// Runtime limit (disks, bytes): Space preallocated for the transaction log (`preAllocSize`). The
/// file is extended again.
pub const LOG_PREALLOCATE: u64 = 64 << 20;
/// The size of one file read, unless a record is longer. It is large enough for read-ahead and
/// small compared with the tree.
pub const READ_LEN: usize = 4 << 20;
/// Transactions between two snapshots (`snapCount`, Java's default). The actual threshold is chosen
/// at random from the upper half of this range.
///
/// Runtime limit (disks): Transactions between two snapshots (`snapCount`). The server writes a
/// snapshot and starts a new log.
pub const SNAP_COUNT: u64 = 100_000;
/// Bytes of transactions between two snapshots (`snapSizeLimitInKb`, Java's default). This bounds
/// the log replay at startup.
///
/// Runtime limit (disks, bytes): Size of the transactions between two snapshots
/// (`snapSizeLimitInKb`). The server writes a snapshot and starts a new log.
pub(crate) const SNAP_BYTES: u64 = 4 << 30;
/// The minimum number of snapshots that a purge retains (`snapRetainCount` in Java's
/// `DatadirCleanupManager`).
///
/// Runtime limit (disks): Minimum number of snapshots that a purge retains
/// (`autopurge.snapRetainCount`). A smaller value is raised to this one.
pub const SNAPSHOTS_KEPT_MIN: usize = 3;
/// The number of old histories kept on disk after a leader's snapshot has replaced them.
///
/// Runtime limit (disks): Histories that a leader's snapshot has replaced (`replaced.*`). The
/// oldest one is removed; the discarded ends of logs are never removed.
pub(crate) const REPLACED_KEPT: usize = 2;
/// The interval between two scans for znodes to reap, in ms (`znode.container.checkIntervalMs`).
///
/// Runtime limit (servers, ms): Interval between scans for empty containers and expired TTL nodes
/// (`znode.container.checkIntervalMs`). They remain until the next scan.
pub(crate) const REAP_INTERVAL_MS: u64 = 60_000;
/// The maximum number of znodes reaped per minute (`znode.container.maxPerMinute`).
///
/// Runtime limit (servers): Containers and TTL nodes deleted per minute
/// (`znode.container.maxPerMinute`). The rest are deleted later.
pub(crate) const REAPED_PER_MINUTE: u32 = 10_000;
/// The number of znodes that the reaper scans before yielding; this takes under a millisecond.
pub(crate) const REAP_BATCH_SIZE: usize = 500;
/// The pause between two batches of a reaper scan, in ms.
pub(crate) const REAP_PAUSE_MS: u64 = 5;
/// The maximum number of servers in a configuration.
///
/// Runtime limit (servers): Servers in one configuration. The configuration is rejected.
pub const SERVERS_MAX: usize = 255;
/// The maximum number of queued and in-flight requests of a client session.
pub(crate) const CLIENT_CALLS_MAX: usize = 100_000;
/// The maximum delay before a client retries after all servers failed, in ms (Java's
/// `HostProvider.next`).
pub(crate) const CLIENT_RECONNECT_MS: u64 = 1_000;
/// The maximum idle time before a client sends a ping, in ms (Java's `MAX_SEND_PING_INTERVAL`).
pub(crate) const CLIENT_PING_MS: u64 = 10_000;
/// The initial delay before a read-only client probes for a read-write server, in ms (Java's
/// `minPingRwTimeout`).
pub(crate) const CLIENT_SEARCH_MIN_MS: u64 = 100;
/// The maximum delay between probes for a read-write server, in ms (Java's `maxPingRwTimeout`).
pub(crate) const CLIENT_SEARCH_MAX_MS: u64 = 60_000;
/// The timeout of one probe for a read-write server, in ms (Java's `pingRwServer`).
pub(crate) const CLIENT_SEARCH_WAIT_MS: u64 = 1_000;
/// The approximate total size of the paths in one setWatches request (Java's
/// `SET_WATCHES_MAX_LENGTH`), which keeps it well below the server's frame limit.
pub(crate) const SET_WATCHES_BYTES_MAX: usize = 128 * 1024;
