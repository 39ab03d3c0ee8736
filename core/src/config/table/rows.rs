//! The configuration keys, grouped by the sections of the manual. The first matching row wins.
//!
//! Source: the ZooKeeper 3.9.5 administrator's guide for the keys; `QuorumPeerConfig` and the code
//! that reads each system property for where they are read. If the guide lists an option under a
//! different name, both names are included.

use super::{Answer, Form, Place, Row};

macro_rules! sections {
    ($($title:literal {
        $($place:ident $form:ident $keys:literal $answer:ident $(($value:literal))? $text:literal;)*
    })*) => {
        &[$(($title, &[$(Row {
            keys: $keys,
            place: Place::$place,
            form: Form::$form,
            answer: Answer::$answer $(($value))?,
            text: $text,
        }),*])),*]
    };
}

pub(super) const SECTIONS: &[(&str, &[Row])] = sections! {
    "Clients" {
        File Word "clientPort" Served("")
            "Port for clients without TLS; 0: none. Not needed if the server's own `server.N` line \
             or `secureClientPort` gives a port.";
        File Word "clientPortAddress" Served("all")
            "Address on which `clientPort` listens.";
        File Word "clientPortListenBacklog" Served("1024")
            "Connections that the system holds until the server accepts them.";
        File Word "maxClientCnxns" Served("60")
            "Connections from one address; 0 or less: no limit.";
        Both Word "maxCnxns" Served("0")
            "Connections on each client port; 0: no limit.";
        Both Word "clientTcpKeepAlive" Served("`false`")
            "TCP keep-alive on the connections of clients.";
        File Word "minSessionTimeout" Served("2 ticks")
            "Shortest session timeout, in ms; -1: the default.";
        File Word "maxSessionTimeout" Served("20 ticks")
            "Longest session timeout, in ms; -1: the default.";
        Bare Word "jute.maxbuffer" Served("1048575")
            "Largest request, in bytes; at most 48 MiB.";
        Both Word "nio.sessionlessCnxnTimeout" Served("10000")
            "How long a client may be silent before it has a session, in ms.";
        Both Word "4lw.commands.whitelist" Served("`srvr`")
            "Four-letter words that are answered, with commas between them; `*` for all: `ruok \
             srvr stat mntr conf isro envi cons dump wchs wchc wchp dirs crst srst gtmk \
             stmk hash`. `srvr` is always answered.";
        Bare Word "readonlymode.enabled" Served("`false`")
            "Serve reads while there is no leader, to clients that accept it; they can also begin \
             sessions then. Allows the word `isro`.";
        File Word "localSessionsEnabled" Served("`false`")
            "Keep a new session on its server only, without a transaction.";
        File Word "localSessionsUpgradingEnabled" Served("`false`")
            "Turn such a session into a normal one when it creates an ephemeral znode; otherwise \
             that is refused.";
    }
    "Znodes" {
        Both Word "extendedTypesEnabled" Served("`false`")
            "Allow znodes with a time to live. The server's number is then at most 254.";
        Both Word "enforceQuota" Served("`false`")
            "Refuse writes above a hard quota.";
        Bare Word "znode.container.checkIntervalMs" Served("60000")
            "Pause between two searches for empty containers and expired znodes, in ms.";
        Bare Word "znode.container.maxPerMinute" Served("10000")
            "How many of them are deleted in a minute.";
        Bare Word "znode.container.maxNeverUsedIntervalMs" Served("0")
            "Delete a container that never had a child after this many ms; 0: never.";
    }
    "Data" {
        File Text "dataDir" Served("")
            "Folder for snapshots, epochs and `myid`. Required.";
        File Text "dataLogDir" Served("`dataDir`")
            "Folder for transaction logs.";
        Both Word "datadir.autocreate" Served("`true`")
            "Create missing folders. With `false` the server does not start without them.";
        Both Word "db.autocreate" Served("`true`")
            "Let a voter with an empty data directory vote. With `false` it first gets the data \
             from a leader, unless `dataDir` or `dataLogDir` has a file `initialize`, which the \
             start removes.";
        Both Word "snapCount" Served("100000")
            "Transactions between two snapshots, at least 2; the exact number is random, from half \
             of it to all of it.";
        Both Word "snapSizeLimitInKb" Served("4194304")
            "The same by size of the log, in KiB; 0 or less: no limit.";
        Both Word "preAllocSize" Served("65536")
            "By how much a log file grows at a time, in KiB; 0 or less: by what is written.";
        Both Word "snapshot.compression.method" Served("none")
            "Compress snapshots with `gz` or `snappy`. Any other method is none, with a warning.";
        Both Word "snapshot.trust.empty" Served("`false`")
            "Start on logs without any snapshot, as ZooKeeper before 3.5.3 left them.";
        File Word "autopurge.purgeInterval" Served("0")
            "Hours between two removals of old files; 0 or less: never.";
        File Word "autopurge.snapRetainCount" Served("3")
            "Snapshots that a removal keeps; at least 3.";
    }
    "Ensemble" {
        File Word "server.N" Served("")
            "Server *N*: \
             `host:quorumPort:electionPort[:participant|observer][;[address:]clientPort]`. It \
             listens on this address.";
        File Word "group.N weight.N" Served("majority; weight 1")
            "Groups of voters (`group.1=1:2:3`) and the weight of voter *N*, for hierarchical \
             quorums.";
        File Word "tickTime" Served("3000")
            "Unit of the other times, in ms.";
        File Word "initLimit" Served("")
            "Ticks that a server may take to connect to the leader and get its data. Required in \
             an ensemble.";
        File Word "syncLimit" Served("")
            "Ticks of silence between leader and follower. Required in an ensemble.";
        File Word "standaloneEnabled" Served("`true`")
            "Run with one voter as a single server without an ensemble.";
        File Word "reconfigEnabled" Served("`false`")
            "Allow `reconfig` to change the ensemble while it runs.";
        File Text "dynamicConfigFile" Served("")
            "File with the `server`, `group` and `weight` lines, which `zoo.cfg` must not have \
             then. With `reconfigEnabled` the server moves them there itself.";
        File Word "peerType" Served("")
            "`participant` or `observer`. The role in the `server.N` line counts; if they differ, \
             there is a warning.";
        File Word "electionAlg" Served("3")
            "Only 3.";
        File Word "quorumListenOnAllIPs" Served("`false`")
            "Listen for servers on all addresses of the machine, as NAT and containers need it.";
        Both Word "multiAddress.enabled" Served("`false`")
            "Allow several addresses in a `server.N` line, with `|` between them.";
        Both Word "multiAddress.reachabilityCheckTimeoutMs" Served("1000")
            "How long one of them is called before the next one is called too, in ms.";
        Both Word "electionPortBindRetry" Served("3")
            "For how many seconds the server tries to open its election port; 0: for ever.";
        Both Word "tcpKeepAlive" Served("`false`")
            "TCP keep-alive on connections between servers.";
        Both Word "commitLogCount" Served("500")
            "Transactions that a leader keeps in memory for servers that are behind.";
        Both Word "snapshotSizeFactor" Served("0.33")
            "A server that is further behind gets the missing log if that is smaller than this \
             part of the data, and otherwise all data; 0 or less: always all data.";
        File Word "sync.quorum" Served("`off`")
            "`on`: a leader answers `sync` only after a quorum has confirmed that it still leads. \
             Not in ZooKeeper.";
        File Word "sync.cross_epoch" Served("`snap`")
            "`trunc_diff`: a server whose log ends differently is cut back and gets the rest; \
             `snap`: it gets all data. Not in ZooKeeper.";
    }
    "Access" {
        Both Text "skipACL" Served("`no`")
            "`yes`: access lists are stored but not checked. Any other value has no effect.";
        Both Word "DigestAuthenticationProvider.enabled" Served("`true`")
            "Offer the scheme `digest`.";
        Both Word "DigestAuthenticationProvider.digestAlg" Served("`SHA1`")
            "Its hash: `SHA1`, `MD5`, `SHA-224`, `SHA-256`, `SHA-384`, `SHA-512`, `SHA-512/224`, \
             `SHA-512/256`, or `SHA3-224` to `SHA3-512`. Access lists that were made with another \
             hash let nobody in.";
        Both Text "DigestAuthenticationProvider.superDigest" Served("none")
            "[Super user](#the-super-user) of `digest`, as `user:hash`.";
        Both Text "X509AuthenticationProvider.superUser" Served("none")
            "Subject of the super user's certificate.";
        Both Text "superUser superUser.N" Served("none")
            "Super users of SASL.";
        Bare Text "java.security.auth.login.config" Served("no SASL")
            "[JAAS file](security.md#the-jaas-file) with the users of SASL DIGEST-MD5.";
        Both Text "SASLAuthenticationProvider.superPassword" Served("none")
            "Replaces the password of the client user `super`, if the JAAS file has that user.";
        Both Word "sasl.serverconfig" Served("`Server`")
            "Section of the JAAS file for clients.";
        Both Word "authProvider.N" Served("")
            "ZooKeeper's `SASLAuthenticationProvider` or `X509AuthenticationProvider` \
             allows access lists with that scheme. TLS allows `x509` by itself. Classes of your \
             own are not loaded, with a warning.";
        Both Text "ensembleAuthName" Served("any name")
            "Comma-separated names that `addauth ensemble` accepts. Needs an `authProvider.N` that \
             names `EnsembleAuthenticationProvider`.";
        Both Guard "sessionRequireClientSASLAuth" Served("`false`")
            "Refuse clients without SASL. Overrides `enforce.auth.*`.";
        Both Word "allowSaslFailedClients" Served("`false`")
            "Let clients continue without an identity after SASL has failed.";
        Both Guard "enforce.auth.enabled" Served("`false`")
            "Refuse clients without an identity of one of the next key's schemes.";
        Both Word "enforce.auth.schemes" Served("")
            "These schemes, with commas between them.";
        File Guard "quorum.auth.enableSasl" Served("`false`")
            "Use SASL DIGEST-MD5 between servers.";
        File Guard "quorum.auth.learnerRequireSasl" Served("`false`")
            "Authenticate to the servers that this one calls.";
        File Guard "quorum.auth.serverRequireSasl" Served("`false`")
            "Refuse servers that do not authenticate.";
        File Word "quorum.auth.learner.saslLoginContext" Served("`QuorumLearner`")
            "Section of the JAAS file with this server's name and password.";
        File Word "quorum.auth.server.saslLoginContext" Served("`QuorumServer`")
            "Section with the names and passwords that it accepts.";
        Both Word "audit.enable" Served("`false`")
            "Write the [audit log](#the-audit-log).";
    }
    "TLS" {
        File Word "secureClientPort" Served("none")
            "Port for clients with TLS; 0: none. It uses the keys `ssl.*`.";
        File Word "secureClientPortAddress" Served("all")
            "Address on which it listens.";
        Both Word "client.portUnification" Served("`false`")
            "Accept TLS on `clientPort`, too.";
        Both Word "client.certReload" Served("`false`")
            "Load the stores of `ssl.*` again when their files change.";
        File Guard "sslQuorum" Served("`false`")
            "Use TLS between servers, with the keys `ssl.quorum.*`.";
        File Word "portUnification" Served("`false`")
            "Accept servers with and without TLS, for the change-over.";
        File Word "sslQuorumReloadCertFiles" Served("`false`")
            "Load the stores of `ssl.quorum.*` again when their files change.";
        Both Text "ssl.keyStore.location ssl.quorum.keyStore.location" Served("")
            "File with the server's private key, its certificate and those between it and its \
             root. Required with TLS.";
        Both Text "ssl.trustStore.location ssl.quorum.trustStore.location" Served("")
            "File with the certificates that are trusted. Required, except for clients with \
             `ssl.clientAuth=none`.";
        Both Word "ssl.keyStore.type ssl.quorum.keyStore.type ssl.trustStore.type \
             ssl.quorum.trustStore.type" Served("")
            "`PEM`, `JKS` or `PKCS12`; the content of the file decides. `BCFKS` is refused.";
        Both Text "ssl.keyStore.password ssl.quorum.keyStore.password ssl.trustStore.password \
             ssl.quorum.trustStore.password" Served("none")
            "Password of the store.";
        Both Text "ssl.keyStore.passwordPath ssl.quorum.keyStore.passwordPath \
             ssl.trustStore.passwordPath ssl.quorum.trustStore.passwordPath" Served("")
            "File with that password, which counts if both are given.";
        Both Word "ssl.clientAuth ssl.quorum.clientAuth" Served("`need`")
            "Whether callers need a certificate: `need`, `want` (it is optional) or `none`.";
        Both Guard "ssl.hostnameVerification ssl.quorum.hostnameVerification" Served("`true`")
            "`false` switches off all checks of the hosts that certificates name.";
        Both Guard "ssl.clientHostnameVerification ssl.quorum.clientHostnameVerification"
            Served("`false`; between servers `true`")
            "Require that a caller's certificate names its address.";
        Both Word "ssl.allowReverseDnsLookup ssl.quorum.allowReverseDnsLookup"
            Served("`false`; between servers `true`")
            "Accept a certificate with the name of that address, too.";
        Both Word "ssl.enabledProtocols ssl.quorum.enabledProtocols ssl.protocol \
             ssl.quorum.protocol" Served("both")
            "`TLSv1.2`, `TLSv1.3`, or both with a comma; `TLS` means both. Older versions are left \
             out, with a warning.";
        Both Word "ssl.ciphersuites ssl.quorum.ciphersuites" Served("all")
            "The cipher suites to use, by their names in Java, with commas between them.";
        Both Word "ssl.authProvider" Served("`x509`")
            "Only `x509`.";
    }
    "AdminServer and metrics" {
        Both Word "admin.enableServer" Served("on if its port, address, URL or HTTPS is set")
            "Any value but `false` starts the AdminServer.";
        Both Word "admin.serverAddress" Served("all; the client address if that is loopback")
            "Address on which it listens.";
        Both Word "admin.serverPort" Served("8080")
            "Its port.";
        Both Word "admin.commandURL" Served("`/commands`")
            "Path of its commands.";
        Both Word "admin.idleTimeout" Served("30000")
            "How long a connection may be silent, in ms.";
        Both Guard "admin.forceHttps" Served("`false`")
            "Accept only HTTPS, with the stores of `ssl.quorum.*`.";
        Both Word "admin.portUnification" Served("`false`")
            "Accept HTTP and HTTPS.";
        Both Guard "admin.needClientAuth" Served("`false`")
            "Accept only HTTPS with a client certificate.";
        Both Word "admin.snapshot.enabled" Served("`false`")
            "Allow the command `snapshot`.";
        Both Word "admin.rateLimiterIntervalInMS" Served("300000")
            "Least time between two such commands, in ms.";
        File Word "metricsProvider.className" Served("none")
            "`org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider` serves \
             `/metrics`.";
        File Word "metricsProvider.httpHost" Served("as `admin.serverAddress`")
            "Address on which that listens.";
        File Word "metricsProvider.httpPort" Served("7000")
            "Its port.";
    }
    "Refused" {
        Both Guard "ssl.crl ssl.quorum.crl ssl.ocsp ssl.quorum.ocsp" Refused("false")
            "revoked certificates are not looked up";
        Bare Guard "com.sun.net.ssl.checkRevocation" Refused("false")
            "revoked certificates are not looked up";
        Both Word "ssl.context.supplier.class ssl.quorum.context.supplier.class" Refused("")
            "no Java class can decide who is trusted";
    }
    "Ignored" {
        Both Word "forceSync" Ignored("yes")
            "every write is synced before it is acknowledged";
        Both Word "leaderServes" Ignored("yes")
            "the leader serves clients, too";
        Both Word "syncEnabled observer.syncEnabled" Ignored("true")
            "observers write logs and snapshots, too";
        File Word "observerMasterPort" Ignored("0")
            "followers serve no observers; these connect to the leader, so remove the key on \
             observers that run ZooKeeper";
        File Text "oraclePath" Ignored("")
            "no oracle is asked, so an ensemble of two needs both servers";
        Both Word "observer.reconnectDelayMs observer.election.DelayMs" Ignored("0")
            "an observer that lost its leader looks for one at once";
        Both Word "cnxTimeout" Ignored("5000")
            "a connection for an election has 5 s to open";
        Both Word "quorumCnxnTimeoutMs" Ignored("-1")
            "a server that calls has 10 s to say who it is";
        Both Word "fastleader.minNotificationInterval" Ignored("200")
            "a vote is first repeated after 200 ms";
        Both Word "fastleader.maxNotificationInterval" Ignored("60000")
            "the pause between repeated votes grows to 60 s";
        Both Word "leader.maxTimeToWaitForEpoch maxTimeToWaitForEpoch" Ignored("-1")
            "a new leader waits up to initLimit for its followers";
        File Word "connectToLearnerMasterLimit" Ignored("0")
            "a server calls its leader five times, within initLimit";
        Both Word "leaderConnectDelayDuringRetryMs" Ignored("100")
            "the pause between two calls to the leader is 100 ms";
        Both Word "leader.maxConcurrentSnapSyncs maxConcurrentSnapSyncs \
             leader.maxConcurrentDiffSyncs maxConcurrentDiffSyncs" Ignored("")
            "a leader brings any number of servers up to date at once";
        Both Word "forceSnapshotSync" Ignored("false")
            "a server that is a little behind gets only what it lacks";
        Both Word "globalOutstandingLimit request_throttle_max_requests requestThrottleLimit"
            Ignored("")
            "a server stops reading at 10,000 waiting requests, or at 1,000 of one client";
        Both Word "largeRequestMaxBytes largeRequestThreshold" Ignored("-1")
            "a server stops reading at 128 MiB of waiting requests, and refuses none";
        Both Word "throttled_op_wait_time throttledOpWaitTime" Ignored("0")
            "no request is dropped because it has waited";
        Both Word "request_stale_latency_check requestStaleLatencyCheck \
             request_stale_connection_check requestStaleConnectionCheck \
             request_throttle_drop_stale requestThrottleDropStale" Ignored("false")
            "a write that was received is carried out, also if its client has gone";
        Both Word "connection_throttle_tokens connectionMaxTokens" Ignored("0")
            "the rate of new sessions has no limit; maxCnxns and maxClientCnxns limit connections";
        Both Word "netty.server.outstandingHandshake.limit outstandingHandshake.limit" Ignored("-1")
            "up to 10,000 callers may be in a handshake, each for 10 s";
        Both Word "netty.server.earlyDropSecureConnectionHandshakes" Ignored("false")
            "TLS handshakes are made also while there is no leader";
        Both Word "txnLogSizeLimitInKb" Ignored("-1")
            "a new log begins with each snapshot; snapSizeLimitInKb limits its size";
        Both Word "fsync.warningthresholdms" Ignored("1000")
            "a sync is logged if it takes more than 1 s";
        Both Word "digest.enabled" Ignored("true")
            "transactions always carry the digest of the tree";
        Both Word "closeSessionTxn.enabled" Ignored("true")
            "the transaction that closes a session always lists its ephemeral znodes";
        Both Word "serializeLastProcessedZxid.enabled" Ignored("true")
            "the form of snapshots cannot be chosen";
        Both Word "emulate353TTLNodes" Ignored("false")
            "times to live as ZooKeeper 3.5.3 stored them are not read";
        Both Word "requireClientAuthScheme" Ignored("")
            "as in ZooKeeper it keeps nobody out; sessionRequireClientSASLAuth=true does";
        Both Text "letAnySaslUserDoX" Ignored("")
            "an access list that names this user lets no other user in";
        Both Word "IPAuthenticationProvider.usexforwardedfor" Ignored("false")
            "the header X-Forwarded-For is never believed";
        Both Word "kerberos.removeHostFromPrincipal kerberos.removeRealmFromPrincipal \
             kerberos.canonicalizeHostNames requireKerberosConfig" Ignored("false")
            "there is no Kerberos, and names of SASL users count as they are written";
        Both Text "security.auth_to_local" Ignored("DEFAULT")
            "names of SASL users count as they are written";
        Both Word "fips-mode" Ignored("false")
            "DIGEST-MD5 stays available, and the cryptography is not validated for FIPS 140";
        Both Word "audit.impl.class" Ignored("org.apache.zookeeper.audit.Slf4jAuditLogger")
            "Java classes are not loaded; the audit log goes to zookeeper_audit.log";
        Both Word "admin.restore.enabled" Ignored("false")
            "the AdminServer restores nothing; restore from files";
        File Text "metricsProvider.httpsPort metricsProvider.ssl.*" Ignored("")
            "metrics are not served with TLS, so their port stays closed";
        Both Word "messageTracker.Enabled" Ignored("false")
            "the last packets between servers are not kept; --log debug shows all";
        Both Word "pathStats.enabled" Ignored("false")
            "requests are not counted by path";
        Bare Word "jdk.tls.server.protocols jdk.tls.server.cipherSuites java.security.properties"
            Ignored("")
            "ssl.enabledProtocols and ssl.ciphersuites restrict TLS, and there is no JVM";
        Bare Word "com.sun.management.jmxremote.port" Ignored("")
            "there is no JMX; use mntr, the AdminServer or Prometheus";
    }
    "Harmless" {
        Both Word "serverCnxnFactory nio.numSelectorThreads nio.numWorkerThreads \
             nio.directBufferBytes nio.shutdownTimeout netty.advancedFlowControl.enabled \
             advancedFlowControlEnabled ssl.sslProvider admin.httpVersion" Harmless
            "there is one implementation of sockets, TLS and HTTP";
        Both Word "ssl.handshakeDetectionTimeoutMillis ssl.quorum.handshakeDetectionTimeoutMillis"
            Harmless
            "a handshake has 10 s";
        Both Word "commitProcessor.numWorkerThreads commitProcessor.maxReadBatchSize \
             commitProcessor.maxCommitBatchSize commitProcessor.shutdownTimeout \
             forward_learner_requests_to_commit_processor_disabled \
             follower.skipLearnerRequestToNextProcessor" Harmless
            "one thread processes all requests";
        Both Word "flushDelay maxWriteQueuePollTime maxBatchSize" Harmless
            "what arrives during one sync is written with the next";
        Both Word "maxResponseCacheSize maxGetChildrenResponseCacheSize intBufferStartingSizeBytes \
             jute.maxbuffer.extrasize" Harmless
            "these caches and buffers are Java's";
        Both Word "watchManagerName watcherCleanThreadsNum watcherCleanThreshold \
             watcherCleanIntervalInSeconds maxInProcessingDeadWatchers bitHashCacheSize" Harmless
            "watches go at once with their connection";
        Both Word "enableEagerACLCheck" Harmless
            "the leader checks the access list of every write";
        Both Word "learner.asyncSending learner.closeSocketAsync leader.closeSocketAsync \
             quorum.cnxn.threads.size" Harmless
            "the server never waits for a socket";
        Both Word "multiAddress.reachabilityCheckEnabled" Harmless
            "the address that accepts the connection is used";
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
            "they tune what an ignored key switches on";
        Both Word "quorum.auth.kerberos.servicePrincipal kerberos.minReLoginTimeMs kinit \
             jaasLoginRenew" Harmless
            "they tune Kerberos, whose login module is refused";
        File Word "metricsProvider.exportJvmInfo metricsProvider.numWorkerThreads \
             metricsProvider.maxQueueSize metricsProvider.workerShutdownTimeoutMs jvm.pause.*"
            Harmless
            "there is no JVM, and metrics need no threads";
        Both Word "log.* root.logger console.threshold tracelog.* auditlog.* jmx.log4j.* \
             leader.ackLoggingFrequency" Harmless
            "they set up Java's logging; here `--log`, `--log-file` and `ZOO_LOG_DIR` do that";
        Both Word "clientCnxnSocket client.secure sasl.client sasl.client.username \
             sasl.client.canonicalize.hostname sasl.clientconfig request.timeout \
             disableAutoWatchReset" Harmless
            "only Java's client reads them";
    }
};
