//! The table of known bugs, from which the simulator, its tests and the lab take all their data.
//!
//! A row begins with the bug's id and name, followed by `en`, `zh`, `subject` and `origin` in this
//! order. The other fields of [`Definition`] are optional. Rows are ordered by id. After a change,
//! regenerate the lab's copy:
//!
//! ```text
//! REWRITE=1 cargo test --profile ci --workspace --test integration bug_definitions
//! ```

use super::definition::{Definition, Detection, Origin, Subject, WrongLine};
use super::safeguard::Safeguard;

/// Defines [`Bug`] from the rows below.
macro_rules! bugs {
    ($($id:ident $name:ident {
        en: $en:literal,
        zh: $zh:literal,
        subject: $subject:expr,
        origin: $origin:expr,
        $($field:ident: $value:expr,)*
    })*) => {
        /// A known bug, named after the wrong behavior.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
        pub enum Bug {
            $(#[doc = concat!(stringify!($id), ": ", $en)] $name,)*
        }

        impl Bug {
            /// All bugs, ordered by id.
            pub const ALL: &'static [Bug] = &[$(Bug::$name),*];

            /// Returns the id by which scripts and commands name the bug, such as `M01`.
            pub const fn id(self) -> &'static str {
                match self {
                    $(Bug::$name => stringify!($id),)*
                }
            }

            /// Returns the bug's row. A call at run time links all texts into the program, so code
            /// that is compiled to WebAssembly avoids it.
            pub const fn definition(self) -> &'static Definition {
                match self {
                    $(Bug::$name => &const {
                        Definition {
                            $($field: $value,)*
                            ..Definition::new($en, $zh, $subject, $origin)
                        }
                    },)*
                }
            }

            /// Returns [`Definition::disables`], without linking the rest of the table.
            pub(crate) const fn disabled_safeguards(self) -> &'static [Safeguard] {
                match self {
                    $(Bug::$name => const { Bug::$name.definition().disables },)*
                }
            }

            /// Returns [`Definition::reorders_votes`], without linking the rest of the table.
            pub(crate) const fn reorders_votes(self) -> bool {
                match self {
                    $(Bug::$name => const { Bug::$name.definition().reorders_votes },)*
                }
            }
        }
    };
}

impl Bug {
    /// Returns the bug with this id, ignoring case.
    pub fn from_id(id: &str) -> Option<Bug> {
        Bug::ALL.iter().copied().find(|bug| bug.id().eq_ignore_ascii_case(id))
    }
}

/// The lines of pseudo-code that count a quorum for anything but a commit.
const OTHER_QUORUMS: &[&str] =
    &["vote.quorum", "vote.follow", "epoch.quorum", "epoch.accepted", "epoch.serve"];

bugs! {
    M01 EpochBeforeHistory {
        en: "A follower persists the new epoch before persisting that epoch's history.",
        zh: "Follower先把新epoch落盘，之后才写入同步到的事务。",
        subject: Subject::Sync,
        origin: Origin::Reported(&[4643]),
        first_effect: Some("Appended"),
        wrong_lines: &[
            WrongLine {
                id: "adopt.history",
                en: "persist `currentEpoch`",
                zh: "把`currentEpoch`落盘",
            },
            WrongLine {
                id: "adopt.epoch",
                en: "then persist the committed history that I received",
                zh: "再把收到的已提交历史落盘",
            },
        ],
        line_order: &["adopt.epoch", "adopt.history"],
    }

    M02 NewLeaderAckBeforeFsync {
        en: "A follower acknowledges NEWLEADER before the history is on disk.",
        zh: "同步到的事务还没落盘，Follower就确认了NEWLEADER。",
        subject: Subject::Sync,
        origin: Origin::Reported(&[3911, 4646]),
        first_effect: Some("CurrentEpochSet"),
        wrong_lines: &[
            WrongLine {
                id: "adopt.history",
                en: "start writing the committed history",
                zh: "开始写入已提交历史",
            },
            WrongLine {
                id: "adopt.epoch",
                en: "start writing `currentEpoch`",
                zh: "开始写入`currentEpoch`",
            },
            WrongLine {
                id: "adopt.ack",
                en: "send ACK without waiting for the disk",
                zh: "不等落盘就回复ACK",
            },
        ],
    }

    M03 CommitAtNewLeader {
        en: "A follower treats all proposals received before NEWLEADER as committed. Apache \
             ZooKeeper only logged them, and then failed on their COMMIT.",
        zh: "Follower把NEWLEADER之前的提案都当成已提交。Apache ZooKeeper当时只是写入日志，\
             随后收到COMMIT时出错。",
        subject: Subject::Sync,
        origin: Origin::Reported(&[4394]),
        first_effect: Some("Appended"),
        scenario_mark: Some("write"),
        untraced_lines: &["adopt.history"],
    }

    M04 AcksBeforeNewLeaderAck {
        en: "A follower acknowledges proposals before it acknowledges NEWLEADER.",
        zh: "Follower还没确认NEWLEADER，就先确认了提案。",
        subject: Subject::Sync,
        origin: Origin::Reported(&[4685]),
        disables: &[Safeguard::IrregularAckTolerance],
        first_effect: Some("Appended"),
        scenario_mark: Some("write"),
        untraced_lines: &["adopt.buffer", "adopt.ack"],
    }

    M05 ElectionBeforeFsync {
        en: "A server changes roles while log writes from its previous role are still pending.",
        zh: "上一个角色还有日志没写完，服务器就切换到了新角色。",
        subject: Subject::Disk,
        origin: Origin::Reported(&[4712, 4541]),
        first_effect: Some("Settling"),
        scenario_mark: Some("write"),
    }

    M06 NoFastForward {
        en: "After a role change, a server's data tree lags behind its log.",
        zh: "服务器切换角色后，数据树落后于日志。",
        subject: Subject::Disk,
        origin: Origin::Reported(&[2845]),
        first_effect: Some("VoteChanged"),
    }

    M07 EarlyDiffZxid {
        en: "A follower reports a DIFF's transactions as logged before all of them have arrived.",
        zh: "DIFF还没接收完，Follower就把它计入了自己的事务历史。",
        subject: Subject::Sync,
        origin: Origin::Reported(&[2355]),
        first_effect: Some("VoteChanged"),
        scenario_mark: Some("away"),
        untraced_lines: &["adopt.diff"],
    }

    M08 EarlySnapshotInstall {
        en: "Before NEWLEADER arrives, a follower relies on a snapshot that it has not yet \
             persisted.",
        zh: "Follower在收到NEWLEADER之前，就采用了尚未落盘的快照。",
        subject: Subject::Sync,
        origin: Origin::Reported(&[3642]),
        first_effect: Some("VoteChanged"),
        search_faults: "all,boundaries",
        likely_seed: Some(130),
        scenario_mark: Some("return"),
        untraced_lines: &["adopt.snap"],
    }

    M09 StaleSnap {
        en: "A snapshot is labeled with the zxid of a transaction that has not yet been applied \
             to the data tree.",
        zh: "快照上标记的zxid，大于数据树实际已应用的zxid。",
        subject: Subject::Sync,
        origin: Origin::Reported(&[3104]),
        first_effect: Some("MessageSent"),
        search_servers: 5,
        search_faults: "catch-up",
        scenario_mark: Some("slow"),
        lab_servers: Some(5),
        untraced_lines: &["sync.diverged", "sync.snap"],
    }

    M10 TruncateErrorIgnored {
        en: "A server fails to truncate its log but continues as if it had succeeded.",
        zh: "日志截断失败后，服务器仍当作截断成功，继续运行。",
        subject: Subject::Disk,
        origin: Origin::Reported(&[3701]),
        first_effect: Some("Halted"),
        search_faults: "interrupt-sync,fail-disk,fill-disk",
        likely_seed: Some(35),
        scenario_mark: Some("return"),
        untraced_lines: &["adopt.trunc"],
    }

    M11 DiffByZxidRange {
        en: "A leader wrongly assumes that any zxid between its oldest and newest is in its \
             history.",
        zh: "只要zxid在本机日志的范围内，Leader就误以为自己有这个事务。",
        subject: Subject::Sync,
        origin: Origin::Reported(&[1154]),
        first_effect: Some("SyncChosen"),
        likely_seed: Some(54),
        scenario_mark: Some("return"),
        wrong_lines: &[WrongLine {
            id: "sync.window",
            en: "else if it is within the range of `committedLog`: DIFF",
            zh: "否则，若它落在`committedLog`的范围内：发送DIFF",
        }],
    }

    M12 OldLogKeptAfterSnap {
        en: "A follower keeps its old log after receiving a SNAP.",
        zh: "Follower收到SNAP后，仍保留着旧日志。",
        subject: Subject::Sync,
        origin: Origin::Reported(&[2832]),
        first_effect: Some("VoteChanged"),
        search_faults: "catch-up",
        likely_seed: Some(153),
        untraced_lines: &["adopt.history"],
    }

    M13 EpochSentBeforeFsync {
        en: "A server sends or acknowledges a new epoch before persisting it.",
        zh: "新epoch还没落盘，服务器就发送或确认了这个epoch。",
        subject: Subject::Election,
        origin: Origin::Reported(&[1291]),
        first_effect: Some("AcceptedEpochSet"),
        untraced_lines: &["epoch.announce", "epoch.current", "accept.persist"],
    }

    M14 EpochAtUpToDate {
        en: "A follower persists the new epoch only after acknowledging NEWLEADER.",
        zh: "Follower先确认NEWLEADER，之后才把新epoch落盘。",
        subject: Subject::Sync,
        origin: Origin::Reported(&[1282]),
        first_effect: Some("DiskSynced"),
        wrong_lines: &[
            WrongLine {
                id: "adopt.epoch",
                en: "leave `currentEpoch` unchanged",
                zh: "不更新`currentEpoch`",
            },
            WrongLine {
                id: "adopt.serve",
                en: "on UPTODATE: persist `currentEpoch`, serve clients",
                zh: "收到UPTODATE时：把`currentEpoch`落盘，开始对外服务",
            },
        ],
    }

    M15 EpochWriteErrorIgnored {
        en: "A server fails to persist an epoch but keeps using the in-memory value.",
        zh: "epoch落盘失败，服务器却继续使用内存里的值。",
        subject: Subject::Disk,
        origin: Origin::Reported(&[2307]),
        first_effect: Some("Halted"),
        untraced_lines: &["epoch.announce", "epoch.current", "accept.persist", "adopt.epoch"],
    }

    M16 CommittedLogGap {
        en: "Transactions received during synchronization are missing from later DIFFs.",
        zh: "服务器发送DIFF时，漏掉了自己此前通过同步收到的事务。",
        subject: Subject::Sync,
        origin: Origin::Reported(&[4925]),
        first_effect: Some("SyncChosen"),
        search_faults: "catch-up",
        untraced_lines: &["sync.window"],
    }

    M17 FsyncErrorIgnored {
        en: "A server keeps running after a failed fsync of its log.",
        zh: "日志落盘失败后，服务器照常运行。",
        subject: Subject::Disk,
        origin: Origin::Reported(&[4882]),
        first_effect: Some("Halted"),
        likely_seed: Some(26),
        scenario_mark: Some("fail"),
        untraced_lines: &["adopt.history", "follow.ack", "commit.own"],
    }

    // Issue 1 of the TLA+ specification.
    M18 ProposalsMissedInSync {
        en: "A leader sends proposals only to servers that have acknowledged NEWLEADER.",
        zh: "Leader只把提案发给已确认NEWLEADER的服务器。",
        subject: Subject::Sync,
        origin: Origin::Changed,
        first_effect: Some("kind: Proposal"),
        scenario_mark: Some("join"),
        untraced_lines: &["commit.propose"],
    }

    // Issue 3 of the TLA+ specification.
    M18c CommitsMissedInSync {
        en: "A leader sends commits only to servers that have acknowledged NEWLEADER.",
        zh: "Leader只把COMMIT发给已确认NEWLEADER的服务器。",
        subject: Subject::Sync,
        origin: Origin::Changed,
        first_effect: Some("kind: Commit"),
        scenario_mark: Some("join"),
        untraced_lines: &["commit.commit"],
    }

    M19 ZxidOverflow {
        en: "The zxid counter overflows into the epoch bits.",
        zh: "zxid的计数器溢出，进位到了epoch。",
        subject: Subject::Broadcast,
        origin: Origin::Reported(&[1277]),
        first_effect: Some("CounterUsedUp"),
        lab_given: Some("counter all: 0xfffffffc"),
        untraced_lines: &["commit.propose"],
    }

    M20 EarlyEpochZxid {
        en: "A new leader advances its last zxid to the new epoch before any follower has joined.",
        zh: "还没有任何Follower加入，新Leader就把最新zxid改成了新epoch的zxid。",
        subject: Subject::Election,
        origin: Origin::Reported(&[790]),
        first_effect: Some("HistoryAdopted"),
    }

    M21 LateRegistration {
        en: "A follower misses proposals sent while the leader is preparing its DIFF.",
        zh: "Leader准备DIFF期间产生的提案，没有发给正在同步的Follower。",
        subject: Subject::Sync,
        origin: Origin::Reported(&[962]),
        first_effect: Some("kind: NewLeader"),
        scenario_mark: Some("join"),
        untraced_lines: &["sync.finish"],
    }

    M22 FullVoteComparison {
        en: "A server joins a running ensemble only if the votes it receives match in every field.",
        zh: "只有收到的选票在所有字段上都一致，服务器才会加入运行中的集群。",
        subject: Subject::Election,
        origin: Origin::Reported(&[1732, 1805, 1818]),
        first_effect: Some("Elected"),
        search_faults: "long-outage",
        likely_seed: Some(44),
        scenario_mark: Some("join"),
        lab_servers: Some(5),
        untraced_lines: &["vote.follow"],
    }

    M23 NoLeaderCheck {
        en: "A server follows a leader based only on other servers' reports, without hearing from \
             the leader itself.",
        zh: "服务器还没收到Leader本身的消息，仅凭其他服务器的选票就开始跟随该Leader。",
        subject: Subject::Election,
        origin: Origin::Changed,
        first_effect: Some("Elected"),
        search_servers: 5,
        scenario_mark: Some("cut"),
        lab_servers: Some(5),
        untraced_lines: &["vote.follow"],
    }

    M24 NoFinalizeWait {
        en: "An election ends as soon as a quorum agrees, without waiting for a better vote. On \
             its own, this does not cause data loss.",
        zh: "得票一过半就结束选举，不再等待更优的选票。单独这一个bug不会导致数据丢失。",
        subject: Subject::Election,
        origin: Origin::Changed,
        first_effect: Some("QuorumReached"),
        undetectable: Some("it violates no invariant by itself"),
        scenario_detection: Detection::Never,
        lab_servers: Some(5),
        untraced_lines: &["vote.decide"],
    }

    M24b NewerHistoryAccepted {
        en: "A leader accepts a follower whose history is more recent than its own.",
        zh: "即使Follower的数据比Leader还新，Leader也允许它加入。",
        subject: Subject::Election,
        origin: Origin::Changed,
        first_effect: Some("MoreRecent"),
        undetectable: Some("it also needs a wrong vote order, such as M55"),
        wrong_lines: &[WrongLine {
            id: "epoch.ahead",
            en: "keep the follower even if its history is newer",
            zh: "即使对方的历史比我新，也保持连接",
        }],
        untraced_lines: &["epoch.ahead"],
    }

    // This bug changes only a file, so it has no first effect.
    M25 TornSnapshot {
        en: "A snapshot includes its last transaction's changes to the data tree, but not to the \
             sessions.",
        zh: "快照遗漏了最后一个事务对会话所做的修改。",
        subject: Subject::Disk,
        origin: Origin::Reported(&[3144]),
        scenario_mark: Some("start"),
    }

    M26 MissingSnapshotIgnored {
        en: "A server whose snapshot is missing replays its log onto an empty data tree.",
        zh: "快照丢失后，服务器直接在空的数据树上重放日志。",
        subject: Subject::Disk,
        origin: Origin::Reported(&[2325]),
        first_effect: Some("StartRefused"),
        search_faults: "damage-voter",
        scenario_mark: Some("restart"),
    }

    M27 StaleHeaderZxid {
        en: "A reply can carry a zxid that is older than the data it returns.",
        zh: "响应中的zxid可能比返回的数据更旧。",
        subject: Subject::Client,
        origin: Origin::Reported(&[1412]),
        first_effect: Some("Replied"),
        scenario_detection: Detection::Afterwards,
    }

    M28 ReadOnlyServerLogs {
        en: "A read-only server writes to its log even though it has no leader.",
        zh: "只读服务器在没有Leader的情况下写入了日志。",
        subject: Subject::Broadcast,
        origin: Origin::Reported(&[3526]),
        first_effect: Some("Appended"),
        scenario_mark: Some("close"),
        lab_given: Some("read-only-mode on"),
    }

    M29 ObserversCounted {
        en: "A leader counts observers toward the quorum.",
        zh: "判断是否过半时，Leader把Observer也算了进去。",
        subject: Subject::Broadcast,
        origin: Origin::Changed,
        first_effect: Some("Established"),
        lab_servers: Some(4),
        lab_observer: true,
        untraced_lines: &["epoch.serve"],
    }

    M30 HalfIsQuorum {
        en: "Exactly half of the voters are treated as a quorum.",
        zh: "投票成员恰好达到一半时，也被判定为过半。",
        subject: Subject::Broadcast,
        origin: Origin::Changed,
        first_effect: Some("QuorumReached"),
        lab_servers: Some(4),
        wrong_lines: &[WrongLine {
            id: "commit.quorum",
            en: "else if at least half of the voters have acknowledged `zxid` (half also wins an \
                 election)",
            zh: "否则，若至少一半成员已确认`zxid`（选举也只需一半）",
        }],
        untraced_lines: OTHER_QUORUMS,
    }

    M31 OutOfOrderCommit {
        en: "A leader commits transactions out of order.",
        zh: "Leader不按顺序提交事务。",
        subject: Subject::Broadcast,
        origin: Origin::Changed,
        first_effect: Some("Acked"),
        scenario_mark: Some("write"),
        untraced_lines: &["commit.late", "commit.order", "commit.wait"],
    }

    M32 AckBeforeFsync {
        en: "A follower sends its ACK before writing the proposal to disk.",
        zh: "提案还没落盘，Follower就回了ACK。",
        subject: Subject::Broadcast,
        origin: Origin::Changed,
        first_effect: Some("kind: Ack,"),
        scenario_mark: Some("write"),
        wrong_lines: &[WrongLine {
            id: "follow.ack",
            en: "send ACK without waiting for the disk",
            zh: "不等落盘就回复ACK",
        }],
    }

    M33 OwnAckBeforeFsync {
        en: "A leader counts its own ACK before writing the proposal to disk.",
        zh: "提案还没落盘，Leader就算上了自己的ACK。",
        subject: Subject::Broadcast,
        origin: Origin::Changed,
        first_effect: Some("Acked"),
        scenario_mark: Some("write"),
        wrong_lines: &[WrongLine {
            id: "commit.own",
            en: "count my own ACK without waiting for the disk",
            zh: "不等落盘就计入我自己的ACK",
        }],
    }

    M34 OlderEpochAccepted {
        en: "A server follows a leader whose epoch is lower than its acceptedEpoch.",
        zh: "服务器跟随了epoch小于本机acceptedEpoch的Leader。",
        subject: Subject::Election,
        origin: Origin::Changed,
        first_effect: Some("OldEpoch"),
        search_faults: "boundaries",
        likely_seed: Some(93),
        untraced_lines: &["accept.same", "accept.reject"],
    }

    M35 NoQuorumCheck {
        en: "A leader that has lost its quorum does not step down.",
        zh: "Leader失去过半服务器的支持后，仍不退位。",
        subject: Subject::Broadcast,
        origin: Origin::Changed,
        first_effect: Some("QuorumLost"),
    }

    M36 FollowerExpiresSessions {
        en: "Followers expire sessions, which only the leader should do.",
        zh: "Follower自行判定会话过期，而这本该由Leader决定。",
        subject: Subject::Client,
        origin: Origin::Changed,
        first_effect: Some("SessionExpired"),
        scenario_mark: Some("join"),
    }

    M37 ZeroSessionTimeout {
        en: "A new leader does not reset session timeouts, so sessions expire because of the \
             election.",
        zh: "新Leader没有重置会话的超时时间，导致会话因选举耗时而过期。",
        subject: Subject::Client,
        origin: Origin::Changed,
        first_effect: Some("SessionExpired"),
        scenario_mark: Some("crash"),
    }

    M38 ReplyBeforeWatchEvents {
        en: "A client sees changed data before it receives the watch notification.",
        zh: "客户端还没收到watch通知，就读到了变更后的数据。",
        subject: Subject::Client,
        origin: Origin::Changed,
        first_effect: Some("WatchFired"),
        scenario_mark: Some("write"),
    }

    M39 MissedWatchEventsLost {
        en: "A client that reconnects misses watch events that occurred while it was disconnected.",
        zh: "客户端重连后，收不到断开期间错过的watch通知。",
        subject: Subject::Client,
        origin: Origin::Changed,
        first_effect: Some("MessageSent"),
        scenario_mark: Some("away"),
    }

    M40 LocalSequenceCounter {
        en: "Each new leader resets the sequential znode counter to 0.",
        zh: "每次更换Leader后，顺序节点都从0开始重新编号。",
        subject: Subject::Client,
        origin: Origin::Changed,
        first_effect: Some("ClientReturned"),
    }

    M41 WrongAclRefCounts {
        en: "After a SNAP, a server drops ACLs that are still in use.",
        zh: "收到SNAP后，服务器丢掉了仍在使用的ACL。",
        subject: Subject::Sync,
        origin: Origin::Reported(&[3306]),
        first_effect: Some("Replied"),
        search_faults: "boundaries",
        likely_seed: Some(28),
        scenario_mark: Some("snap"),
        scenario_detection: Detection::Afterwards,
    }

    // This bug has no script, so it has no first effect.
    M42 OversizedCloseSession {
        en: "Closing a session with too many ephemeral znodes creates an oversized packet.",
        zh: "会话的临时节点太多，导致关闭会话的数据包超过大小上限。",
        subject: Subject::Client,
        origin: Origin::Reported(&[4306]),
        disables: &[Safeguard::TxnSizeLimit],
        undetectable: Some("its packet exceeds ZooKeeper's limit, but not Zablab's"),
    }

    M43 AcceptorStops {
        en: "A leader silently stops accepting followers.",
        zh: "Leader不再接受Follower的连接，也不报错。",
        subject: Subject::Election,
        origin: Origin::Reported(&[4203]),
        first_effect: Some("ConnectionOpened"),
        likely_seed: Some(39),
        scenario_mark: Some("join"),
    }

    M44 PaxosReadByValue {
        en: "A Paxos read compares accepted values instead of proposal numbers.",
        zh: "读取时只比较各Acceptor接受的值，不比较提案编号。",
        subject: Subject::Paxos,
        origin: Origin::Changed,
        first_effect: Some("ReadEnded"),
        undetectable: Some("it is a bug of Paxos"),
    }

    M45 PaxosPromiseBeforeFsync {
        en: "An acceptor sends a promise before persisting it.",
        zh: "Acceptor还没把承诺落盘，就回复了PROMISE。",
        subject: Subject::Paxos,
        origin: Origin::Changed,
        first_effect: Some("Crashed"),
        undetectable: Some("it is a bug of Paxos"),
    }

    M46 PaxosBallotReused {
        en: "A proposer reuses a proposal number after a restart.",
        zh: "Proposer重启后，重复使用了旧的提案编号。",
        subject: Subject::Paxos,
        origin: Origin::Changed,
        first_effect: Some("BallotBegun"),
        undetectable: Some("it is a bug of Paxos"),
    }

    M47 TruncateWithoutFsync {
        en: "A log truncation is not fsynced, so the truncated records can reappear after a crash.",
        zh: "截断日志后没有执行fsync，宕机重启后被截断的记录可能重新出现。",
        subject: Subject::Disk,
        origin: Origin::Apache,
        first_effect: Some("Crashed"),
        scenario_mark: Some("return"),
        untraced_lines: &["adopt.trunc"],
    }

    // The server with the fastest clock can starve the timers of all others.
    M48 VoteResetsTimer {
        en: "Every incoming vote restarts the timer for resending a vote, even at its maximum of \
             60 s.",
        zh: "服务器每收到一张选票就重置重发定时器，即使间隔已达到60秒的上限。",
        subject: Subject::Election,
        origin: Origin::Apache,
        disables: &[Safeguard::DroppedVoteRecovery],
        first_effect: Some("NotificationSent"),
        search_faults: "long-outage",
        scenario_mark: Some("silenced"),
    }

    M49 NewQuorumOnly {
        en: "A reconfiguration requires a quorum only in the new configuration.",
        zh: "变更成员时，只要新配置中有过半成员确认就提交。",
        subject: Subject::Broadcast,
        origin: Origin::Changed,
        first_effect: Some("Committed"),
        search_servers: 5,
        scenario_mark: Some("change"),
        lab_servers: Some(4),
        lab_reconfig: true,
        wrong_lines: &[WrongLine {
            id: "commit.both",
            en: "(during a reconfig, only in the new configuration):",
            zh: "（reconfig期间，只要求新配置过半）：",
        }],
        untraced_lines: OTHER_QUORUMS,
    }

    // Growing an ensemble by rolling restarts can then produce two leaders.
    M50 UnlistedPeersRejected {
        en: "A server rejects peers that are not in its own zoo.cfg.",
        zh: "只要对方不在本机的zoo.cfg中，服务器就拒绝其连接。",
        subject: Subject::Election,
        origin: Origin::Changed,
        first_effect: Some("MessageLost"),
        likely_seed: Some(11),
        lab_servers: Some(5),
    }

    // A session expires early if the follower crashes before that ping.
    M51 TouchesWaitForPing {
        en: "The leader does not learn of a client's heartbeat until it next pings the follower.",
        zh: "Leader要等到下一次向Follower发送PING时，才能得知客户端发来过心跳。",
        subject: Subject::Client,
        origin: Origin::Apache,
        first_effect: Some("kind: Ping"),
        search_faults: "client-races",
        likely_seed: Some(75),
    }

    M52 NoPauseDetection {
        en: "After a pause, a server replies as if no time had passed.",
        zh: "服务器从暂停中恢复后，不检查是否超时就继续响应请求。",
        subject: Subject::Client,
        origin: Origin::Apache,
        first_effect: Some("Requested"),
        search_faults: "boundaries",
        likely_seed: Some(36),
        scenario_mark: Some("pause"),
        scenario_detection: Detection::Never,
    }

    M53 ZxidOutranksEpoch {
        en: "Votes are compared by zxid first, then by epoch.",
        zh: "比较选票时先比zxid，再比epoch。",
        subject: Subject::Election,
        origin: Origin::Changed,
        reorders_votes: true,
        first_effect: Some("VoteChanged"),
        search_faults: "boundaries",
        likely_seed: Some(30),
        wrong_lines: &[
            WrongLine {
                id: "compare.epoch",
                en: "if `zxid` differs: the higher one wins",
                zh: "若`zxid`不同：大者胜出",
            },
            WrongLine {
                id: "compare.zxid",
                en: "else if `peerEpoch` differs: the higher one wins",
                zh: "否则，若`peerEpoch`不同：大者胜出",
            },
        ],
        line_order: &["compare.zxid", "compare.epoch"],
    }

    M54 IdOutranksZxid {
        en: "Votes with the same epoch are compared by server id instead of zxid.",
        zh: "比较选票时，如果epoch相同，就跳过zxid，直接比较myid。",
        subject: Subject::Election,
        origin: Origin::Changed,
        reorders_votes: true,
        first_effect: Some("VoteChanged"),
        wrong_lines: &[
            WrongLine {
                id: "compare.zxid",
                en: "else if the server id differs: the higher one wins",
                zh: "否则，若myid不同：大者胜出",
            },
            WrongLine {
                id: "compare.id",
                en: "else if `zxid` differs: the higher one wins",
                zh: "否则，若`zxid`不同：大者胜出",
            },
        ],
        line_order: &["compare.id", "compare.zxid"],
    }

    M55 IdOutranksEpoch {
        en: "Votes are compared by server id only.",
        zh: "比较选票时只看myid。",
        subject: Subject::Election,
        origin: Origin::Changed,
        reorders_votes: true,
        first_effect: Some("VoteChanged"),
        wrong_lines: &[
            WrongLine {
                id: "compare.epoch",
                en: "if the server id differs: the higher one wins",
                zh: "若myid不同：大者胜出",
            },
            WrongLine {
                id: "compare.zxid",
                en: "else if `peerEpoch` differs: the higher one wins",
                zh: "否则，若`peerEpoch`不同：大者胜出",
            },
            WrongLine {
                id: "compare.id",
                en: "else if `zxid` differs: the higher one wins",
                zh: "否则，若`zxid`不同：大者胜出",
            },
        ],
        line_order: &["compare.id", "compare.epoch", "compare.zxid"],
    }

    // Two votes can then each beat the other.
    M56 CyclicVoteOrder {
        en: "If two votes have the same zxid, the one with the higher server id can win even if \
             its epoch is lower.",
        zh: "两张选票的zxid相同时，myid较大的一方即使epoch较小也能胜出。",
        subject: Subject::Election,
        origin: Origin::Reported(&[1419]),
        reorders_votes: true,
        first_effect: Some("VoteChanged"),
        scenario_mark: Some("cross"),
        wrong_lines: &[
            WrongLine {
                id: "compare.epoch",
                en: "if `n` has a higher `peerEpoch`: `n` wins",
                zh: "若`n`的`peerEpoch`更大：`n`胜出",
            },
            WrongLine {
                id: "compare.zxid",
                en: "else if it has the same `peerEpoch` and a higher `zxid`: `n` wins",
                zh: "否则，若`peerEpoch`相同且`n`的`zxid`更大：`n`胜出",
            },
            WrongLine {
                id: "compare.id",
                en: "else if it has the same `zxid` and a higher id, in any epoch: `n` wins",
                zh: "否则，若`zxid`相同且`n`的myid更大（不看epoch）：`n`胜出",
            },
        ],
        untraced_lines: &["compare.epoch", "compare.zxid", "compare.id"],
    }

    M57 AcceptedEpochReused {
        en: "A leader can propose an epoch that one of its followers has already accepted.",
        zh: "Leader提出的新epoch，可能是某台Follower已经接受过的。",
        subject: Subject::Election,
        origin: Origin::Reported(&[1343]),
        first_effect: Some("EpochProposed"),
        scenario_mark: Some("proposed"),
        wrong_lines: &[WrongLine {
            id: "epoch.choose",
            en: "`epoch` = the highest `acceptedEpoch` + 1, ignoring any value equal to the \
                 current `epoch`",
            zh: "`epoch` = 最大的`acceptedEpoch` + 1，但忽略恰好等于当前`epoch`的上报值",
        }],
    }
}
