//! Every limit of the core, with its reason. Nothing grows without one.

/// Transactions kept in memory for DIFF (`commitLogCount`, Java's default).
///
/// Operators see (servers): Transactions that a leader keeps in memory for learners
/// (`commitLogCount`). Who lacks more gets them from the log, or the whole tree.
pub const COMMITTED_LOG_LEN: usize = 500;
/// The same while a learner catches up: a second of many small writes, in which it gets near.
pub const CATCH_UP_LOG_LEN: usize = 50_000;
/// Bytes of them: with large values the log is read for a learner sooner.
pub const COMMITTED_LOG_BYTES_MAX: usize = 64 << 20;

/// How large a DIFF from the log may be, in percent of the tree's data (`snapshotSizeFactor`,
/// Java's default of 0.33): beyond that the tree is less to send.
///
/// Operators see (servers, %): What a learner gets from the log, in percent of the tree's data
/// (`snapshotSizeFactor`). It gets the whole tree.
pub const LOG_DIFF_PERCENT: u32 = 33;

/// About how many bytes of its history a learner gets at once: while they travel, the next ones are
/// read, and nobody else waits long for the leader.
pub const HISTORY_PART: u64 = 4 << 20;
/// How many of these parts may wait for a learner's disk before it reads no more of them.
pub const HISTORY_PARTS_MAX: usize = 8;
/// Below so many bytes the log is not read for a learner: a tree that small is sent sooner.
pub const LOG_DIFF_BYTES_MIN: u64 = 1024;
/// The largest frame of a client, unless `jute.maxbuffer` says another one (Java's default).
///
/// Operators see (clients, bytes): A request (`jute.maxbuffer`). The connection is closed, and the
/// log says so.
pub const JUTE_MAX_BUFFER: usize = 0xf_ffff;
/// The greatest `jute.maxbuffer`: a reply with as much must fit into [`ANSWER_BYTES_MAX`].
///
/// Operators see (clients, bytes): The greatest `jute.maxbuffer`. A greater value counts as
/// this one, with a warning.
pub const JUTE_MAX_BUFFER_MAX: usize = 48 << 20;
/// The largest jute buffer between servers and on disk: headers come on top (Java's `extrasize`).
/// It is the same whatever `jute.maxbuffer` says, so that what was accepted once can be read.
pub const JUTE_MAX_BUFFER_PEER: usize = 2 * JUTE_MAX_BUFFER_MAX;
/// The largest packet between servers: its data, and the identities of whom it is for.
pub const QUORUM_PACKET_MAX: usize = 2 * JUTE_MAX_BUFFER_PEER;
/// The largest message of who has only come: a client's connect request has 49 bytes, a learner
/// that is not in step yet sends 40 at most.
pub const INTRODUCTION_MAX: usize = 512;
/// Bytes of paths that a closeSession lists; a packet with more could not be read by anybody
/// (ZOOKEEPER-4306).
pub const CLOSING_LIST_MAX: usize = JUTE_MAX_BUFFER;
/// The greatest number of a server whose znodes may have a time to live: the first byte of a
/// session is that of its server, and 0xff marks a time to live (Java's
/// `EphemeralType.MAX_EXTENDED_SERVER_ID`).
pub const EXTENDED_SERVER_ID_MAX: i64 = 0xfe;
/// Identities in one REQUEST: an `addauth` adds one to a client's connection.
///
/// Operators see (clients): Identities of one connection. The next `addauth` is refused.
pub const AUTH_IDS_MAX: usize = 1024;
/// Bytes of all identities of a client's connection: each of its writes carries them to the leader.
///
/// Operators see (clients, bytes): All identities of one connection together. The next `addauth` is
/// refused.
pub const AUTH_BYTES_MAX: usize = 128 << 10;
/// Bytes of access lists that `auth`, which stands for all identities of the client, may give in
/// one write: without it a short request could become a transaction of any length.
///
/// Operators see (clients, bytes): What the scheme `auth` may become in one write. `InvalidACL`.
pub const AUTH_LISTS_BYTES_MAX: usize = 16 << 20;
/// The longest notification (Java's `PACKETMAXSIZE`).
pub const NOTIFICATION_MAX: usize = 524_288;
/// The longest address list in the greeting of the election port.
pub const ELECTION_ADDR_MAX: usize = 2048;
/// Notifications waiting to be tallied; the oldest is dropped (Java's `RECV_CAPACITY`).
pub const NOTIFICATION_QUEUE_LEN: usize = 100;
/// The first wait for notifications, in ms (`zookeeper.fastleader.minNotificationInterval`).
pub const NOTIFICATION_INTERVAL_MIN_MS: u64 = 200;
/// The longest wait for notifications, in ms (`zookeeper.fastleader.maxNotificationInterval`).
pub const NOTIFICATION_INTERVAL_MAX_MS: u64 = 60_000;
/// How long a quorum of equal votes waits for a better one, in ms (`finalizeWait`).
pub const FINALIZE_WAIT_MS: u64 = 200;
/// How long a poll waits for one answer, in ms (`LeaderElection`).
pub const POLL_WAIT_MS: u64 = 200;
/// The pause between two polls, in ms (`LeaderElection`).
pub const POLL_PAUSE_MS: u64 = 1_000;
/// `finalizeWait` of `AuthFastLeaderElection`, in ms: the wait of a quorum for a better vote, and
/// the unit of its other waits.
pub const PUSH_FINALIZE_WAIT_MS: u64 = 100;
/// How often a pushed vote is sent before it begins anew (`AuthFastLeaderElection`).
pub const PUSH_ATTEMPTS: u32 = 3;
/// Challenges that a server remembers for each other one; the oldest is forgotten.
pub const CHALLENGES_KEPT: usize = 100;
/// How long a server looks before it serves reads without a leader, in ms, unless a tick is longer
/// (`readonlymode.enabled`).
pub const READ_ONLY_WAIT_MS: u64 = 2_000;
/// How long opening an election connection may take, in ms (`zookeeper.cnxTimeout`).
pub const ELECTION_CONNECT_MS: u64 = 5_000;
/// Pause between a learner's attempts to reach its leader, in ms.
pub const LEARNER_RETRY_MS: u64 = 100;
/// A learner's attempts to reach its leader (Java's `connectToLeader`).
pub const LEARNER_CONNECT_TRIES: u32 = 5;
/// The delay before synchronizing again with a server that violated the protocol, in ms. It doubles
/// with each further violation.
pub const BACKOFF_MIN_MS: u64 = 250;
/// The longest such delay, in ms.
pub const BACKOFF_MAX_MS: u64 = 4_000;
/// After this time without a violation, in ms, the delay starts at its minimum again.
pub const BACKOFF_RESET_MS: u64 = 60_000;
/// Failed synchronizations with one leader after which a learner asks for a snapshot.
pub const FAILED_SYNCS_MAX: u32 = 2;
/// How long a client may say nothing at first, in ms (Java's `nio.sessionlessCnxnTimeout`).
///
/// Operators see (clients, ms): Silence of a client before its session exists
/// (`nio.sessionlessCnxnTimeout`). Its connection is closed.
pub const CLIENT_SILENCE_MAX_MS: u64 = 10_000;
/// Requests of one client that may wait for their answer before its connection is no longer read
/// (Java's `globalOutstandingLimit`, here for each connection).
///
/// Operators see (clients): Requests of one client that wait for an answer. Its connection is read
/// on when some are answered.
pub const CLIENT_OUTSTANDING_MAX: usize = 1000;
/// Requests that clients of this server may have under way in all before no client is read.
///
/// Operators see (clients): The same of all clients of a server. No client is read until some are
/// answered.
pub const OUTSTANDING_MAX: usize = 10_000;
/// Bytes that these requests of one client may have, with the answers to reads behind its writes,
/// before its connection is no longer read.
///
/// Operators see (clients, bytes): The bytes of one client's requests that wait. Its connection is
/// read on when some are answered.
pub const CLIENT_WAITING_BYTES_MAX: u64 = 4 << 20;
/// The same for the clients of this server in all. A learner sends them on to its leader, so they
/// have to stay below [`LEARNER_QUEUE_BYTES_MAX`], the largest possible request included.
///
/// Operators see (clients, bytes): The same of all clients of a server. No client is read until
/// some are answered.
pub const OUTSTANDING_BYTES_MAX: u64 = 128 << 20;
/// Bytes of answers and events that may wait for a client to read them before its connection is no
/// longer read.
///
/// Operators see (clients, bytes): Answers and events that a client has not read. Its requests are
/// read on when it has.
pub const CLIENT_UNREAD_MAX: u64 = 1 << 20;
/// What is done for one client until its system has taken some of its answers, and others have had
/// their turn: a few ms. It is counted in bytes of answers.
pub const CLIENT_TURN_MAX: u64 = 1 << 20;
/// What a message to a client counts beside its bytes.
pub const MESSAGE_WORK: u64 = 256;
/// What a znode counts that is looked at and not sent.
pub const ZNODE_WORK: u64 = 16;
/// The longest answer to a client, in bytes. It holds the names of 4 million children; what would
/// be longer is answered with `MarshallingError`, as by Java when it cannot write an answer.
///
/// Operators see (clients, bytes): An answer. `MarshallingError`.
pub const ANSWER_BYTES_MAX: usize = 64 << 20;
/// Bytes that may wait for a client before its connection is closed. Its requests are not read
/// long before that, so only events come so far: those of a client that does not read at all.
///
/// Operators see (clients, bytes): Events for a client that reads nothing at all. Its connection is
/// closed.
pub const CLIENT_QUEUE_BYTES_MAX: u64 = 2 * ANSWER_BYTES_MAX as u64;
/// Bytes that may wait for a slow learner before its connection is closed (a SNAP not counted).
///
/// Operators see (servers, bytes): What waits for a slow learner, a history that it lacks not
/// counted. Its connection is closed, and it comes again.
pub const LEARNER_QUEUE_BYTES_MAX: u64 = 256 << 20;
/// Connections of clients by default (`maxClientCnxns`), for each address.
///
/// Operators see (clients): Connections from one address (`maxClientCnxns`). Further ones are
/// closed.
pub const CLIENT_CONNECTIONS_PER_ADDRESS: u32 = 60;
/// From this size on, in bytes, a packet or a reply shares its data instead of copying it.
pub const SHARED_MIN: usize = 1024;
/// Values up to this size, in bytes, are copied out of their frame when applied, so that a small
/// znode never pins a larger buffer.
pub const COPY_OUT_MAX: usize = 4096;
/// The log file is extended by this many bytes ahead of writing (`preAllocSize`, Java's default).
///
/// Operators see (disks, bytes): By how much a log grows ahead of what is written (`preAllocSize`).
/// It grows again.
pub const LOG_PREALLOCATE: u64 = 64 << 20;
/// Bytes of a file that are read at once, unless one record is longer: enough that the system reads
/// ahead, and little beside a tree.
pub const READ_LEN: usize = 4 << 20;
/// Transactions between two snapshots (`snapCount`, Java's default); the wait is drawn from the
/// upper half.
///
/// Operators see (disks): Transactions between two snapshots (`snapCount`). A snapshot is written,
/// and a new log begins.
pub const SNAP_COUNT: u64 = 100_000;
/// Bytes of transactions between two snapshots (`snapSizeLimitInKb`, Java's default), so that a
/// start never has to replay much more.
///
/// Operators see (disks, bytes): Bytes of transactions between two snapshots (`snapSizeLimitInKb`).
/// A snapshot is written, and a new log begins.
pub const SNAP_BYTES: u64 = 4 << 30;
/// How many of the newest snapshots stay at least when old files are removed (`snapRetainCount` in
/// Java's `DatadirCleanupManager`).
///
/// Operators see (disks): The least number of snapshots that purging leaves
/// (`autopurge.snapRetainCount`). A smaller value counts as
/// this one.
pub const SNAPSHOTS_KEPT_MIN: usize = 3;
/// How many histories that a leader's snapshot has replaced stay on disk.
///
/// Operators see (disks): Replaced histories (`replaced.*`) that stay on disk. The oldest one is
/// removed.
pub const REPLACED_KEPT: usize = 2;
/// The pause between two searches for znodes to reap, in ms (`znode.container.checkIntervalMs`).
///
/// Operators see (servers, ms): The pause between two searches for empty containers and znodes
/// whose time is over (`znode.container.checkIntervalMs`). They stay so much longer.
pub const REAP_INTERVAL_MS: u64 = 60_000;
/// Znodes reaped in one minute (`znode.container.maxPerMinute`).
///
/// Operators see (servers): How many of these are deleted in a minute
/// (`znode.container.maxPerMinute`). The others wait.
pub const REAPED_PER_MINUTE: u32 = 10_000;
/// Znodes that a search looks at before clients have their turn: less than a millisecond.
pub const REAP_LOOKS: usize = 500;
/// The pause of a search between two such parts, in ms.
pub const REAP_PAUSE_MS: u64 = 5;
/// Servers in one configuration.
///
/// Operators see (servers): Servers in one configuration. It is refused.
pub const SERVERS_MAX: usize = 255;
/// Requests of one client session that may wait, sent or not, before further ones are refused.
pub const CLIENT_CALLS_MAX: usize = 100_000;
/// The longest pause of a client after all servers refused it, in ms (Java's `HostProvider.next`).
pub const CLIENT_RECONNECT_MS: u64 = 1_000;
/// The longest silence of a client before it pings, in ms (Java's `MAX_SEND_PING_INTERVAL`).
pub const CLIENT_PING_MS: u64 = 10_000;
/// The first and the longest pause of a client on a server that only reads before it asks the next
/// server whether that one writes, in ms (Java's `minPingRwTimeout`, `maxPingRwTimeout`).
pub const CLIENT_SEARCH_MIN_MS: u64 = 100;
/// See [`CLIENT_SEARCH_MIN_MS`].
pub const CLIENT_SEARCH_MAX_MS: u64 = 60_000;
/// How long such a server may take to answer, in ms (Java's `pingRwServer`).
pub const CLIENT_SEARCH_WAIT_MS: u64 = 1_000;
/// About how many bytes of paths one setWatches carries (Java's `SET_WATCHES_MAX_LENGTH`), so that
/// it stays far below the server's largest frame.
pub const SET_WATCHES_BYTES_MAX: usize = 128 * 1024;
