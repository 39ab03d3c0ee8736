//! The configuration keys, grouped by the sections of the manual. The first matching row wins.
//!
//! Source: the ZooKeeper 3.9.5 administrator's guide for the keys; `QuorumPeerConfig` and the code
//! that reads each system property for where they are read. If the guide lists an option under a
//! different name, both names are included. The keys that 3.10.0 adds are from its source.

use super::{KeySource, Row, Support, ValueKind};

macro_rules! sections {
    ($($title:literal {
        $($place:ident $form:ident $keys:literal $answer:ident $(($value:literal))? $text:literal;)*
    })*) => {
        &[$(($title, &[$(Row {
            keys: $keys,
            place: KeySource::$place,
            form: ValueKind::$form,
            answer: Support::$answer $(($value))?,
            text: $text,
        }),*])),*]
    };
}

pub(super) const SECTIONS: &[(&str, &[Row])] = sections! {
    "Clients" {
        File Word "clientPort" Served("")
            "Plaintext client port; 0 disables it. Optional if `server.N` or `secureClientPort` \
            sets a client port.";
        File Word "clientPortAddress" Served("all")
            "Bind address of `clientPort`.";
        File Word "clientPortListenBacklog" Served("1024")
            "Listen backlog of the client port.";
        File Word "maxClientCnxns" Served("60")
            "Maximum connections per IP address; 0 or less: unlimited.";
        Both Word "maxCnxns" Served("0")
            "Maximum connections per client port; 0: unlimited.";
        Both Word "globalOutstandingLimit" Served("1000")
            "Outstanding requests at which a server's clients take turns. Each voter divides it by \
             the number of followers.";
        Both Word "clientTcpKeepAlive" Served("`false`")
            "Enable TCP keepalive on client connections.";
        File Word "minSessionTimeout" Served("2 ticks")
            "Minimum session timeout, in ms; -1: the default.";
        File Word "maxSessionTimeout" Served("20 ticks")
            "Maximum session timeout, in ms; -1: the default.";
        Bare Word "jute.maxbuffer" Served("1048575")
            "Maximum request size, in bytes; at most 48 MiB.";
        Both Word "nio.sessionlessCnxnTimeout" Served("10000")
            "Idle timeout of a connection without a session, in ms.";
        Both Word "4lw.commands.whitelist" Served("`srvr`")
            "Comma-separated four-letter words to enable, or `*` for all: `ruok srvr stat mntr \
            conf isro envi cons dump wchs wchc wchp dirs crst srst gtmk stmk hash`. `srvr` is \
            always enabled. The AdminServer too lists sessions and paths only if `cons`, `dump`, \
            `wchc` or `wchp` is enabled.";
        Bare Word "readonlymode.enabled" Served("`false`")
            "Without a leader, accept read-only clients and serve their reads. Also enables \
            `isro`.";
        File Word "localSessionsEnabled" Served("`false`")
            "Create local sessions, which exist on one server and need no transaction.";
        File Word "localSessionsUpgradingEnabled" Served("`false`")
            "Upgrade a local session when it creates an ephemeral znode. Otherwise the create \
            fails.";
    }
    "Znodes" {
        Both Word "extendedTypesEnabled" Served("`false`")
            "Enable TTL znodes. Limits the server id to 254.";
        Bare Word "znode.container.checkIntervalMs" Served("60000")
            "Interval between scans for empty containers and expired TTL znodes, in ms.";
        Bare Word "znode.container.maxPerMinute" Served("10000")
            "Maximum container and TTL znode deletions per minute.";
        Bare Word "znode.container.maxNeverUsedIntervalMs" Served("0")
            "Delete a container that never had a child after this many ms; 0: never.";
    }
    "Data" {
        File Text "dataDir" Served("")
            "Directory for snapshots, epoch files and `myid`. Required.";
        File Text "dataLogDir" Served("`dataDir`")
            "Directory for transaction logs.";
        Both Word "datadir.autocreate" Served("`true`")
            "Create missing data directories. If `false`, a missing directory prevents startup.";
        Both Word "db.autocreate" Served("see `election.wait_if_empty`")
            "If `true`, a server with an empty data directory votes at once. If `false`, it first \
            syncs with a leader. A file named `initialize` in `dataDir` or `dataLogDir` acts like \
            `true` for one start, and is deleted.";
        Both Word "snapCount" Served("100000")
            "Transactions between snapshots; at least 2. The actual count is random, between half \
            and all of this value.";
        Both Word "snapSizeLimitInKb" Served("4194304")
            "Log size that triggers a snapshot, in KiB, randomized like `snapCount`; 0 or less: no \
            limit.";
        File Word "snapshot.proportional" Served("`false`")
            "Also take a snapshot when the log since the last one is as large as the tree, and at \
            least 1 MiB. This keeps recovery short, and about doubles the disk use.";
        Both Word "preAllocSize" Served("65536")
            "Preallocation size of log files, in KiB; 0 or less disables preallocation.";
        Both Word "maxBatchSize" Served("1000")
            "Maximum transactions per fsync; 0 or less: unlimited. A batch also ends at 16 MiB.";
        Both Word "snapshot.compression.method" Served("none")
            "Snapshot compression: `gz` or `snappy`. Other values disable it, with a warning.";
        Both Word "snapshot.trust.empty" Served("`false`")
            "Allow startup from logs without a snapshot, as written by ZooKeeper before 3.5.3.";
        File Word "autopurge.purgeInterval" Served("0")
            "Hours between purges of old snapshots and logs; 0 or less: never. As in ZooKeeper \
            3.10, the number can have the unit `ms`, `s`, `m`, `h` or `d`.";
        File Word "autopurge.snapRetainCount" Served("3")
            "Number of snapshots that a purge retains; at least 3.";
    }
    "Safer defaults" {
        File Word "defaults" Served("`zablab`")
            "`zookeeper` turns the other keys of this section off, unless they are set. Of these \
            keys, ZooKeeper has only `enforceQuota`.";
        File Word "election.wait_if_empty" Served("`on`")
            "Once an empty voter has seen a vote with data, it helps to elect a leader only when \
            no missing voter can have the only copy of a write. Otherwise it joins an established \
            leader. An empty server does not enter read-only mode.";
        File Word "sync.keep_standalone_data" Served("`on`")
            "A former standalone server or sole voter stops instead of following a leader that \
            may lack its znodes.";
        File Word "sync.keep_committed" Served("`on`")
            "A learner stops instead of discarding a change that it knows to be committed.";
        File Word "sync.check_digests" Served("`on`")
            "If a learner's digest differs from its leader's, it fetches the leader's tree, and \
            stops if that lacks its data.";
        File Word "sync.back_off" Served("`on`")
            "A learner that must refuse its leader's epoch waits before it tries again.";
        File Word "sync.quorum" Served("`on`")
            "The leader commits an empty transaction before it answers `sync`, so that a deposed \
            leader cannot answer. Waiting requests share one, which does not count toward \
            `snapCount`.";
        File Word "session.sync_on_resume" Served("`on`")
            "A `sync` precedes the first write of a resumed session, so that the write cannot get \
            the reply to an older one with the same xid.";
        File Word "session.require_contact" Served("`on`")
            "Disconnect a client once its server has had no sign of a quorum for two thirds of its \
            session timeout, and for at least one tick. A leader's own pause does not count \
            toward session timeouts.";
        File Word "session.secret_passwords" Served("`on`")
            "A standalone server derives session passwords from the file `sessionSecret` in \
            `dataDir`, and not from the session id alone.";
        Both Word "enforceQuota" Served("`true`")
            "Reject writes that exceed a hard quota. Unlike in ZooKeeper, changing a quota then \
            needs [ADMIN on its subtree](security.md#quotas).";
    }
    "Ensemble" {
        File Word "server.N" Served("")
            "Addresses and role of server *N*: \
            `host:quorumPort:electionPort[:participant|observer][;[address:]clientPort]`. The \
            server binds to `host`. ZooKeeper 3.10's further `;[address:]secureClientPort` is \
            accepted [in a static list](differences.md#zookeeper-310).";
        File Word "group.N weight.N" Served("majority; weight 1")
            "Groups of voters (`group.1=1:2:3`) and the weight of voter *N*, for hierarchical \
             quorums.";
        File Word "tickTime" Served("3000")
            "Length of a tick, the basic time unit, in ms.";
        File Word "initLimit" Served("")
            "Ticks allowed for a learner to connect and sync with the leader. Required in an \
            ensemble.";
        File Word "syncLimit" Served("")
            "Timeout between the leader and a learner, in ticks. Required in an ensemble.";
        File Word "standaloneEnabled" Served("`true`")
            "Run in standalone mode if only one voter is configured.";
        File Word "reconfigEnabled" Served("`false`")
            "Enable dynamic reconfiguration with `reconfig`.";
        File Text "dynamicConfigFile" Served("")
            "File that holds the `server`, `group` and `weight` lines instead of `zoo.cfg`. \
            Created automatically with `reconfigEnabled`.";
        File Word "peerType" Served("")
            "`participant` or `observer`. The role in `server.N` takes precedence; a mismatch logs \
            a warning.";
        File Word "electionAlg" Served("3")
            "Election algorithm. Only 3 (`FastLeaderElection`) is supported.";
        File Word "quorumListenOnAllIPs" Served("`false`")
            "Bind the quorum and election ports to all interfaces, as needed with NAT or \
            containers.";
        Both Word "multiAddress.enabled" Served("`false`")
            "Allow several addresses in a `server.N` line, separated by `|`, and move to another \
             one if a network fails.";
        Both Word "multiAddress.reachabilityCheckTimeoutMs" Served("1000")
            "Time to wait for one address of a peer before also trying the next, in ms.";
        Both Word "electionPortBindRetry" Served("3")
            "Seconds to retry binding the election port; 0: unlimited.";
        Both Word "tcpKeepAlive" Served("`false`")
            "Enable TCP keepalive between servers.";
        Both Word "commitLogCount" Served("500")
            "Number of recent transactions kept in memory for syncing learners.";
        Both Word "snapshotSizeFactor" Served("0.33")
            "A learner that is behind `committedLog` gets a DIFF from the transaction log, unless \
            the log files that it needs after the first one exceed this fraction of a snapshot's \
            size. 0: no limit. Negative: always send a snapshot.";
        File Word "sync.cross_epoch" Served("`snap`")
            "How to sync a learner whose log has diverged: `snap` sends a snapshot; `trunc_diff` \
            truncates the log and sends the difference. Zablab only.";
    }
    "Access" {
        Both Text "skipACL" Served("`no`")
            "If `yes`, ACLs are stored but not checked. Other values have no effect.";
        Both Word "DigestAuthenticationProvider.enabled" Served("`true`")
            "Enable the `digest` scheme.";
        Both Word "DigestAuthenticationProvider.digestAlg" Served("`SHA1`")
            "Hash algorithm for `digest`: `SHA1`, `MD5`, `SHA-224`, `SHA-256`, `SHA-384`, \
            `SHA-512`, `SHA-512/224`, `SHA-512/256`, or `SHA3-224` to `SHA3-512`. ACLs created \
            with a different algorithm no longer match.";
        Both Text "DigestAuthenticationProvider.superDigest" Served("none")
            "[Super user](#the-super-user) of `digest`, as `user:hash`.";
        Both Text "X509AuthenticationProvider.superUser" Served("none")
            "Certificate subject of the super user.";
        Both Text "superUser superUser.N" Served("none")
            "SASL super users.";
        Bare Text "java.security.auth.login.config" Served("no SASL")
            "[JAAS file](security.md#the-jaas-file) with the users of SASL DIGEST-MD5.";
        Both Text "SASLAuthenticationProvider.superPassword" Served("none")
            "Replaces the password of the client user `super`, if the JAAS file has that user.";
        Both Word "sasl.serverconfig" Served("`Server`")
            "JAAS section that defines the client users.";
        Both Word "authProvider.N" Served("")
            "ZooKeeper's `SASLAuthenticationProvider` or `X509AuthenticationProvider` enables that \
            scheme in ACLs. TLS also enables `x509`. Custom classes are ignored, with a warning.";
        Both Text "ensembleAuthName" Served("any name")
            "Comma-separated names that `addauth ensemble` accepts. Needs an `authProvider.N` that \
             names `EnsembleAuthenticationProvider`.";
        Both Guard "sessionRequireClientSASLAuth" Served("`false`")
            "Require clients to authenticate with SASL. Overrides `enforce.auth.*`.";
        Both Word "allowSaslFailedClients" Served("`false`")
            "Let clients continue unauthenticated after SASL fails.";
        Both Guard "enforce.auth.enabled" Served("`false`")
            "Require clients to authenticate with one of `enforce.auth.schemes`.";
        Both Word "enforce.auth.schemes" Served("")
            "Comma-separated schemes for `enforce.auth.enabled`.";
        File Guard "quorum.auth.enableSasl" Served("`false`")
            "Use SASL DIGEST-MD5 between servers.";
        File Guard "quorum.auth.learnerRequireSasl" Served("`false`")
            "Authenticate when connecting to other servers.";
        File Guard "quorum.auth.serverRequireSasl" Served("`false`")
            "Reject servers that do not authenticate.";
        File Word "quorum.auth.learner.saslLoginContext" Served("`QuorumLearner`")
            "JAAS section with this server's credentials.";
        File Word "quorum.auth.server.saslLoginContext" Served("`QuorumServer`")
            "JAAS section with the credentials accepted from other servers.";
        Both Word "audit.enable" Served("`false`")
            "Write the [audit log](#the-audit-log).";
    }
    "TLS" {
        File Word "secureClientPort" Served("none")
            "TLS client port, configured by `ssl.*`; 0 disables it.";
        File Word "secureClientPortAddress" Served("all")
            "Bind address of `secureClientPort`.";
        Both Word "client.portUnification" Served("`false`")
            "Accept both plaintext and TLS on `clientPort`.";
        Both Word "client.certReload" Served("`false`")
            "Reload the `ssl.*` stores when their files change.";
        File Guard "sslQuorum" Served("`false`")
            "Use TLS between servers, configured by `ssl.quorum.*`.";
        File Word "portUnification" Served("`false`")
            "Accept both plaintext and TLS from servers, for a rolling upgrade.";
        File Word "sslQuorumReloadCertFiles" Served("`false`")
            "Reload the `ssl.quorum.*` stores when their files change.";
        Both Text "ssl.keyStore.location ssl.quorum.keyStore.location" Served("")
            "File with the server's private key and certificate chain. Required with TLS.";
        Both Text "ssl.trustStore.location ssl.quorum.trustStore.location" Served("")
            "File with the trusted certificates. Required, except for client TLS with \
            `ssl.clientAuth=none`.";
        Both Word "ssl.keyStore.type ssl.quorum.keyStore.type ssl.trustStore.type \
             ssl.quorum.trustStore.type" Served("")
            "`PEM`, `JKS` or `PKCS12`; the format is detected from the contents. `BCFKS` is \
            rejected.";
        Both Text "ssl.keyStore.password ssl.quorum.keyStore.password ssl.trustStore.password \
             ssl.quorum.trustStore.password" Served("none")
            "Password of the store.";
        Both Text "ssl.keyStore.passwordPath ssl.quorum.keyStore.passwordPath \
             ssl.trustStore.passwordPath ssl.quorum.trustStore.passwordPath" Served("")
            "File that contains the password. Takes precedence over `password`.";
        Both Word "ssl.clientAuth ssl.quorum.clientAuth" Served("`need`")
            "Client certificate policy: `need` (required), `want` (optional) or `none`.";
        Both Guard "ssl.hostnameVerification ssl.quorum.hostnameVerification" Served("`true`")
            "Verify host names in certificates. `false` also disables client host name \
            verification.";
        Both Guard "ssl.clientHostnameVerification ssl.quorum.clientHostnameVerification"
            Served("`false`; between servers `true`")
            "Require a connecting peer's certificate to match its address.";
        Both Word "ssl.allowReverseDnsLookup ssl.quorum.allowReverseDnsLookup"
            Served("`false`; between servers `true`")
            "Allow reverse DNS lookups in host name verification.";
        Both Word "ssl.enabledProtocols ssl.quorum.enabledProtocols ssl.protocol \
             ssl.quorum.protocol" Served("both")
            "`TLSv1.2`, `TLSv1.3`, or both, comma-separated; `TLS` means both. Older versions are \
            ignored, with a warning.";
        Both Word "ssl.ciphersuites ssl.quorum.ciphersuites" Served("all")
            "Comma-separated cipher suites, by their Java names.";
        Both Word "ssl.authProvider" Served("`x509`")
            "Only `x509` is supported.";
    }
    "AdminServer and metrics" {
        Both Word "admin.enableServer" Served("on if its port, address, URL or HTTPS is set")
            "Any value other than `false` enables the AdminServer.";
        Both Word "admin.serverAddress" Served("all; the client address if that is loopback")
            "Bind address of the AdminServer.";
        Both Word "admin.serverPort" Served("8080")
            "Port of the AdminServer.";
        Both Word "admin.commandURL" Served("`/commands`")
            "URL path prefix of the commands.";
        Both Word "admin.idleTimeout" Served("30000")
            "Idle timeout of a connection, in ms.";
        Both Guard "admin.forceHttps" Served("`false`")
            "Accept only HTTPS, using the `ssl.quorum.*` stores.";
        Both Word "admin.portUnification" Served("`false`")
            "Accept HTTP and HTTPS.";
        Both Guard "admin.needClientAuth" Served("`false`")
            "Require HTTPS with a client certificate.";
        Both Word "admin.snapshot.enabled" Served("`false`")
            "Enable the `snapshot` command.";
        Both Word "admin.rateLimiterIntervalInMS" Served("300000")
            "Minimum interval between `snapshot` commands, in ms.";
        File Word "metricsProvider.className" Served("none")
            "`org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider` serves \
             `/metrics`.";
        File Word "metricsProvider.httpHost" Served("as `admin.serverAddress`")
            "Bind address of the metrics endpoint.";
        File Word "metricsProvider.httpPort" Served("7000")
            "Port of the metrics endpoint.";
    }
    "Refused" {
        Both Guard "ssl.crl ssl.quorum.crl ssl.ocsp ssl.quorum.ocsp" Refused("false")
            "certificate revocation is not supported";
        Bare Guard "com.sun.net.ssl.checkRevocation" Refused("false")
            "certificate revocation is not supported";
        Both Word "ssl.context.supplier.class ssl.quorum.context.supplier.class" Refused("")
            "custom SSL contexts are not supported";
        Both Text "ssl.server.trustStore.* ssl.quorum.server.trustStore.*" Refused("")
            "the separate trust store of ZooKeeper 3.10 is not supported; use ssl.trustStore or \
            ssl.quorum.trustStore";
    }
    "Ignored" {
        Both Word "forceSync" Ignored("yes")
            "every write is synced before it is acknowledged";
        Both Word "leaderServes" Ignored("yes")
            "the leader always serves clients";
        Both Word "syncEnabled observer.syncEnabled" Ignored("true")
            "observers always write logs and snapshots";
        File Word "observerMasterPort" Ignored("0")
            "observers always connect to the leader; remove this key on observers that run \
            ZooKeeper";
        File Text "oraclePath" Ignored("")
            "the oracle is not supported, so a two-server ensemble needs both servers";
        Both Word "observer.reconnectDelayMs observer.election.DelayMs" Ignored("0")
            "observers reconnect immediately after losing the leader";
        Both Word "cnxTimeout" Ignored("5000")
            "the connect timeout for elections is 5 s";
        Both Word "multiAddress.reachabilityCheckEnabled" Ignored("true")
            "reachability is always checked, by TCP instead of ICMP";
        Both Word "quorumCnxnTimeoutMs" Ignored("-1")
            "the handshake timeout between servers is 10 s";
        Both Word "fastleader.minNotificationInterval" Ignored("200")
            "the initial interval for resending votes is 200 ms";
        Both Word "fastleader.maxNotificationInterval" Ignored("60000")
            "the maximum interval for resending votes is 60 s";
        Both Word "leader.maxTimeToWaitForEpoch maxTimeToWaitForEpoch" Ignored("-1")
            "a new leader waits up to initLimit for its followers";
        File Word "connectToLearnerMasterLimit" Ignored("0")
            "a learner makes five attempts to connect to the leader, within initLimit";
        Both Word "leaderConnectDelayDuringRetryMs" Ignored("100")
            "the delay between attempts to connect to the leader is 100 ms";
        Both Word "leader.maxConcurrentSnapSyncs maxConcurrentSnapSyncs \
             leader.maxConcurrentDiffSyncs maxConcurrentDiffSyncs" Ignored("")
            "the number of concurrent learner syncs is unlimited";
        Both Word "forceSnapshotSync" Ignored("false")
            "a learner that is only slightly behind gets a DIFF";
        Both Word "request_throttle_max_requests requestThrottleLimit" Ignored("")
            "clients take turns at globalOutstandingLimit";
        Both Word "largeRequestMaxBytes largeRequestThreshold" Ignored("-1")
            "clients take turns at 8 MiB of pending requests; none are rejected";
        Both Word "multiRead.maxOps multiRead.maxResponseBytes" Ignored("0")
            "a multiRead can have any number of operations, and a reply of up to 64 MiB";
        Both Word "throttled_op_wait_time throttledOpWaitTime" Ignored("0")
            "requests are never dropped for waiting too long";
        Both Word "request_stale_latency_check requestStaleLatencyCheck \
             request_stale_connection_check requestStaleConnectionCheck \
             request_throttle_drop_stale requestThrottleDropStale" Ignored("false")
            "a received write is executed even if its client has disconnected";
        Both Word "connection_throttle_tokens connectionMaxTokens" Ignored("0")
            "new sessions are not rate-limited; maxCnxns and maxClientCnxns limit connections";
        Both Word "netty.server.outstandingHandshake.limit outstandingHandshake.limit" Ignored("-1")
            "up to 10,000 handshakes may be pending, with a timeout of 10 s each";
        Both Word "netty.server.earlyDropSecureConnectionHandshakes" Ignored("false")
            "TLS handshakes proceed even when there is no leader";
        Both Word "txnLogSizeLimitInKb" Ignored("-1")
            "the log rolls over with each snapshot; use snapSizeLimitInKb to limit its size";
        Both Word "fsync.warningthresholdms" Ignored("1000")
            "an fsync that takes more than 1 s is logged";
        Both Word "digest.enabled" Ignored("true")
            "transactions always include the tree digest";
        Both Word "closeSessionTxn.enabled" Ignored("true")
            "closeSession transactions always list the session's ephemeral znodes";
        Both Word "serializeLastProcessedZxid.enabled" Ignored("true")
            "the snapshot format is not configurable";
        Both Word "emulate353TTLNodes" Ignored("false")
            "the TTL format of ZooKeeper 3.5.3 is not supported";
        Both Word "requireClientAuthScheme" Ignored("")
            "ZooKeeper does not enforce it either; use sessionRequireClientSASLAuth=true";
        Both Text "letAnySaslUserDoX" Ignored("")
            "an ACL entry for this user grants nothing to other users";
        Both Word "IPAuthenticationProvider.usexforwardedfor" Ignored("false")
            "the X-Forwarded-For header is never trusted";
        Both Word "kerberos.removeHostFromPrincipal kerberos.removeRealmFromPrincipal \
             kerberos.canonicalizeHostNames requireKerberosConfig" Ignored("false")
            "Kerberos is not supported, and SASL user names are used verbatim";
        Both Text "security.auth_to_local" Ignored("DEFAULT")
            "SASL user names are used verbatim";
        Both Text "ssl.quorum.client.keyStore.*" Ignored("")
            "unlike in ZooKeeper 3.10, outgoing connections also use ssl.quorum.keyStore";
        Both Word "fips-mode" Ignored("false")
            "DIGEST-MD5 stays available, and the cryptography is not validated for FIPS 140";
        Both Word "audit.impl.class" Ignored("org.apache.zookeeper.audit.Slf4jAuditLogger")
            "Java classes are not loaded; the audit log goes to zookeeper_audit.log";
        Both Word "admin.restore.enabled" Ignored("false")
            "the restore command is not supported; restore from files instead";
        File Text "metricsProvider.httpsPort metricsProvider.ssl.*" Ignored("")
            "TLS for metrics is not supported, so the metrics port is disabled";
        Both Word "messageTracker.Enabled" Ignored("false")
            "recent quorum packets are not tracked; use --log debug to see them";
        Both Word "pathStats.enabled" Ignored("false")
            "per-path request statistics are not collected";
        Bare Word "jdk.tls.server.protocols jdk.tls.server.cipherSuites java.security.properties"
            Ignored("")
            "JVM settings do not apply; use ssl.enabledProtocols and ssl.ciphersuites";
        Bare Word "com.sun.management.jmxremote.port" Ignored("")
            "JMX is not supported; use mntr, the AdminServer or Prometheus";
    }
    "Harmless" {
        Both Word "serverCnxnFactory nio.numSelectorThreads nio.numWorkerThreads \
             nio.directBufferBytes nio.shutdownTimeout netty.advancedFlowControl.enabled \
             advancedFlowControlEnabled ssl.sslProvider admin.httpVersion" Harmless
            "the socket, TLS and HTTP implementations are fixed";
        Both Word "ssl.handshakeDetectionTimeoutMillis ssl.quorum.handshakeDetectionTimeoutMillis"
            Harmless
            "the handshake timeout is 10 s";
        Both Word "commitProcessor.numWorkerThreads commitProcessor.maxReadBatchSize \
             commitProcessor.maxCommitBatchSize commitProcessor.shutdownTimeout \
             forward_learner_requests_to_commit_processor_disabled \
             follower.skipLearnerRequestToNextProcessor" Harmless
            "one thread processes all requests";
        Both Word "flushDelay maxWriteQueuePollTime" Harmless
            "writes that arrive during an fsync are batched into the next one";
        Both Word "maxResponseCacheSize maxGetChildrenResponseCacheSize intBufferStartingSizeBytes \
             jute.maxbuffer.extrasize" Harmless
            "these caches and buffers exist only in ZooKeeper";
        Both Word "watchManagerName watcherCleanThreadsNum watcherCleanThreshold \
             watcherCleanIntervalInSeconds maxInProcessingDeadWatchers bitHashCacheSize" Harmless
            "watches are removed as soon as their connection closes";
        Both Word "enableEagerACLCheck" Harmless
            "the leader checks the ACL of every write";
        Both Word "learner.asyncSending learner.closeSocketAsync leader.closeSocketAsync \
             quorum.cnxn.threads.size" Harmless
            "socket operations never block";
        Both Word "connection_throttle_fill_time connectionTokenFillTime \
             connection_throttle_fill_count connectionTokenFillCount \
             connection_throttle_freeze_time connectionFreezeTime \
             connection_throttle_drop_increase connectionDropIncrease \
             connection_throttle_drop_decrease connectionDropDecrease \
             connection_throttle_decrease_ratio connectionDecreaseRatio \
             connection_throttle_weight_enabled connection_throttle_global_session_weight \
             connection_throttle_local_session_weight connection_throttle_renew_session_weight \
             request_throttle_stall_time requestThrottleStallTime \
             request_throttler.shutdownTimeout messageTracker.BufferSize observerMaster.sizeLimit \
             pathStats.*" Harmless
            "these keys tune features that are not implemented";
        Both Word "quorum.auth.kerberos.servicePrincipal kerberos.minReLoginTimeMs kinit \
             jaasLoginRenew kerberos.shutdownTimeoutMs" Harmless
            "these keys tune Kerberos, which is not supported";
        File Word "metricsProvider.exportJvmInfo metricsProvider.numWorkerThreads \
             metricsProvider.maxQueueSize metricsProvider.workerShutdownTimeoutMs jvm.pause.*"
            Harmless
            "there is no JVM, and metrics need no threads";
        File Word "metricsProvider.httpVersion \
             metricsProvider.prometheusMetricsSummaryRotateIntervalSeconds" Harmless
            "the HTTP implementation is fixed, and metrics have no quantiles";
        Both Word "log.* root.logger console.threshold tracelog.* auditlog.* jmx.log4j.* \
             leader.ackLoggingFrequency" Harmless
            "these keys configure Java logging; use `--log`, `--log-file` or `ZOO_LOG_DIR`";
        Both Word "clientCnxnSocket client.secure sasl.client sasl.client.username \
             sasl.client.canonicalize.hostname sasl.clientconfig request.timeout \
             disableAutoWatchReset sasl.client.allowReverseDnsLookup shuffleDnsResponse \
             hostProvider.dnsSrvRefreshIntervalSeconds ssl.client.keyStore.*" Harmless
            "these keys apply only to clients";
    }
};
