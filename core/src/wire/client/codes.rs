//! The constants of the client protocol: opcodes, error codes, create modes and event types.
//!
//! Source: `ZooDefs.OpCode`, `KeeperException.Code`, `CreateMode`, `Watcher.Event`.

wire_enum! {
    /// The type of a request or transaction.
    OpCode {
        /// A failed write. Used only in transactions.
        Error = -1,
        /// Creates a session. Used only between servers.
        CreateSession = -10,
        /// Closes a session.
        CloseSession = -11,
        /// Creates a znode and returns its path.
        Create = 1,
        /// Deletes a znode.
        Delete = 2,
        /// Returns a znode's stat, if it exists.
        Exists = 3,
        /// Returns a znode's data and stat.
        GetData = 4,
        /// Sets a znode's data.
        SetData = 5,
        /// Returns a znode's ACL and stat.
        GetAcl = 6,
        /// Sets a znode's ACL.
        SetAcl = 7,
        /// Returns the names of a znode's children.
        GetChildren = 8,
        /// Waits until the server has applied all transactions committed so far.
        Sync = 9,
        /// A heartbeat that keeps the session alive.
        Ping = 11,
        /// Returns the names of a znode's children and its stat.
        GetChildren2 = 12,
        /// Checks a znode's version. Valid only inside a multi.
        Check = 13,
        /// Executes several writes atomically.
        Multi = 14,
        /// Creates a znode and returns its path and stat.
        Create2 = 15,
        /// Changes the ensemble's configuration.
        Reconfig = 16,
        /// Checks whether a watch exists.
        CheckWatches = 17,
        /// Removes watches.
        RemoveWatches = 18,
        /// Creates a container znode.
        CreateContainer = 19,
        /// Reaps a container or TTL znode. Used only in transactions.
        DeleteContainer = 20,
        /// Creates a TTL znode.
        CreateTtl = 21,
        /// Executes several reads in one request.
        MultiRead = 22,
        /// Adds credentials to the connection.
        Auth = 100,
        /// Restores watches after a reconnect.
        SetWatches = 101,
        /// One step of a SASL exchange.
        Sasl = 102,
        /// Returns the session's ephemeral znodes.
        GetEphemerals = 103,
        /// Returns the number of descendants of a znode.
        GetAllChildrenNumber = 104,
        /// Restores watches after a reconnect, including persistent ones.
        SetWatches2 = 105,
        /// Sets a persistent watch.
        AddWatch = 106,
        /// Returns the connection's authenticated identities.
        WhoAmI = 107,
    }
}

wire_enum! {
    /// The result code of a request.
    ErrorCode {
        /// The request succeeded.
        Ok = 0,
        /// An internal server error occurred.
        SystemError = -1,
        /// The operation was skipped because an earlier one in the multi failed.
        RuntimeInconsistency = -2,
        /// A data inconsistency was found.
        DataInconsistency = -3,
        /// The connection was lost.
        ConnectionLoss = -4,
        /// The request or reply could not be serialized or parsed.
        MarshallingError = -5,
        /// The operation is not implemented.
        Unimplemented = -6,
        /// The operation timed out.
        OperationTimeout = -7,
        /// An argument is invalid.
        BadArguments = -8,
        /// The session is unknown.
        UnknownSession = -12,
        /// No quorum of the new configuration is connected and synchronized.
        NewConfigNoQuorum = -13,
        /// Another reconfiguration is in progress.
        ReconfigInProgress = -14,
        /// Marks the start of the API errors: all lower codes are caused by the client.
        ApiError = -100,
        /// The znode does not exist.
        NoNode = -101,
        /// The ACL does not permit the operation.
        NoAuth = -102,
        /// The znode's version does not match the expected version.
        BadVersion = -103,
        /// Ephemeral znodes cannot have children.
        NoChildrenForEphemerals = -108,
        /// The znode already exists.
        NodeExists = -110,
        /// The znode has children.
        NotEmpty = -111,
        /// The session has expired.
        SessionExpired = -112,
        /// The callback is invalid. Raised only by clients.
        InvalidCallback = -113,
        /// The ACL is empty or invalid.
        InvalidAcl = -114,
        /// Authentication failed.
        AuthFailed = -115,
        /// The session has moved to another server.
        SessionMoved = -118,
        /// A write was sent to a server in read-only mode.
        NotReadOnly = -119,
        /// A local session cannot create ephemeral znodes.
        EphemeralOnLocalSession = -120,
        /// The watch does not exist.
        NoWatcher = -121,
        /// The request timed out. Raised only by clients.
        RequestTimeout = -122,
        /// Dynamic reconfiguration is disabled.
        ReconfigDisabled = -123,
        /// The session was closed because the server requires SASL authentication.
        SessionClosedRequireSaslAuth = -124,
        /// The request would exceed a hard quota.
        QuotaExceeded = -125,
        /// The request was throttled because the server is overloaded.
        ThrottledOp = -127,
    }
}

wire_enum! {
    /// The kind of znode to create, as encoded in the request's flags.
    CreateMode {
        /// A znode that exists until it is deleted.
        Persistent = 0,
        /// A znode that is deleted when its session ends.
        Ephemeral = 1,
        /// A persistent znode with a sequence number appended to its name.
        PersistentSequential = 2,
        /// An ephemeral znode with a sequence number appended to its name.
        EphemeralSequential = 3,
        /// A znode that is deleted after its last child is deleted.
        Container = 4,
        /// A znode that is deleted when it is childless and unmodified for its TTL.
        PersistentWithTtl = 5,
        /// A TTL znode with a sequence number appended to its name.
        PersistentSequentialWithTtl = 6,
    }
}

impl OpCode {
    /// Returns whether a request of this type goes through the leader and is assigned a zxid.
    pub const fn is_write(self) -> bool {
        match self {
            OpCode::Create
            | OpCode::Delete
            | OpCode::SetData
            | OpCode::SetAcl
            | OpCode::Multi
            | OpCode::Create2
            | OpCode::Reconfig
            | OpCode::CreateContainer
            | OpCode::CreateTtl
            | OpCode::CloseSession => true,
            OpCode::Error
            | OpCode::CreateSession
            | OpCode::Exists
            | OpCode::GetData
            | OpCode::GetAcl
            | OpCode::GetChildren
            | OpCode::Sync
            | OpCode::Ping
            | OpCode::GetChildren2
            | OpCode::Check
            | OpCode::CheckWatches
            | OpCode::RemoveWatches
            | OpCode::DeleteContainer
            | OpCode::MultiRead
            | OpCode::Auth
            | OpCode::SetWatches
            | OpCode::Sasl
            | OpCode::GetEphemerals
            | OpCode::GetAllChildrenNumber
            | OpCode::SetWatches2
            | OpCode::AddWatch
            | OpCode::WhoAmI => false,
        }
    }
}

impl CreateMode {
    /// Returns whether the znode is deleted when its session ends.
    pub const fn is_ephemeral(self) -> bool {
        matches!(self, CreateMode::Ephemeral | CreateMode::EphemeralSequential)
    }

    /// Returns whether the znode has a TTL.
    pub const fn is_ttl(self) -> bool {
        matches!(self, CreateMode::PersistentWithTtl | CreateMode::PersistentSequentialWithTtl)
    }

    /// Returns whether the server appends a sequence number to the name.
    pub const fn is_sequential(self) -> bool {
        matches!(
            self,
            CreateMode::PersistentSequential
                | CreateMode::EphemeralSequential
                | CreateMode::PersistentSequentialWithTtl
        )
    }
}

wire_enum! {
    /// The type of a watch event.
    EventType {
        /// A connection state change. Generated only by clients.
        None = -1,
        /// The znode was created.
        NodeCreated = 1,
        /// The znode was deleted.
        NodeDeleted = 2,
        /// The znode's data changed.
        NodeDataChanged = 3,
        /// A child was created or deleted.
        NodeChildrenChanged = 4,
    }
}

wire_enum! {
    /// The mode of a persistent watch set by addWatch.
    AddWatchMode {
        /// Fires on the data and child events of the znode.
        Persistent = 0,
        /// Fires on the data events of the znode and its descendants.
        PersistentRecursive = 1,
    }
}

wire_enum! {
    /// The kind of watch that checkWatches or removeWatches applies to.
    WatcherType {
        /// One-shot child watches.
        Children = 1,
        /// One-shot data watches.
        Data = 2,
        /// Watches of any kind.
        Any = 3,
        /// Persistent watches (since 3.9).
        Persistent = 4,
        /// Persistent recursive watches (since 3.9).
        PersistentRecursive = 5,
    }
}
