------------------------------ MODULE TraceZab ------------------------------
\* Replays runs of Zablab through Apache's unmodified Zab.tla. The generated
\* module Runs holds each run's initial disks and steps. See
\* docs/develop/specification.md.
\*
\* Throughout, i is a leader, j a follower and z a zxid. A transaction of Zablab
\* is written <<zxid, value>>.
EXTENDS Zab, Runs

VARIABLES run,     \* The index of the run in Runs.
          position \* The index of the run's next step.

NoLimits == [unused |-> 0]
\* Each step has one successor, so TLC need not fingerprint the histories.
Progress == <<run, position>>

\* Replaces the recursive search of ZxidToIndex, which takes TLC quadratic time.
\* It is called only for a zxid in h, and returns -1 if that occurs twice.
FindZxid(h, z, first, seen) ==
    LET found == {k \in first..Len(h): h[k].zxid = z}
    IN IF Cardinality(found) = 1 THEN CHOOSE k \in found: TRUE ELSE -1

-----------------------------------------------------------------------------
\* Comparisons with Zablab. They only restrict Apache's actions.

Through(h, z) == SelectSeq(h, LAMBDA t: ~ZxidCompare(t.zxid, z))
Last(s) == s[Len(s)]
IsTxn(t, txn) == t.zxid = txn[1] /\ t.value = txn[2]

\* The zxid <<e, 0>> stands for the end of the history before epoch e.
EndsAt(h, z) == IF z[2] = 0 /\ z[1] > 0 THEN LastZxidOfHistory(h)[1] < z[1]
                ELSE LastZxidOfHistory(h) = z

\* The transactions follow the first n of h.
FollowAt(h, n, txns) == /\ n >= 0 /\ n + Len(txns) <= Len(h)
                        /\ \A k \in 1..Len(txns): IsTxn(h[n + k], txns[k])
Contains(h, txns) == txns = << >> \/ FollowAt(h, Len(Through(h, txns[1][1])) - 1, txns)

\* The newest message in a channel is of this type and has this zxid.
EndsWith(channel, type, z) == /\ channel /= << >>
                              /\ Last(channel).mtype = type
                              /\ Last(channel).mzxid = z

Check(p) == IF p THEN UNCHANGED vars ELSE FALSE

CheckDisk(s, accepted, current, z, txns) ==
    Check(/\ acceptedEpoch[s] = accepted /\ currentEpoch[s] = current
          /\ EndsAt(history[s], z) /\ Contains(history[s], txns))

CheckVote(s, current, z) == Check(currentEpoch[s] = current /\ EndsAt(history[s], z))

CheckSync(i, z, txns) ==
    LET base == Through(history[i], z)
    IN Check(/\ EndsAt(base, z) /\ FollowAt(history[i], Len(base), txns)
             /\ Len(base) + Len(txns) = Len(history[i]))

CheckUpToDate(i, j, z) ==
    Check(/\ EndsWith(msgs[i][j], COMMITLD, lastCommitted[i].zxid)
          /\ EndsAt(Through(history[i], lastCommitted[i].zxid), z))

CheckCommit(i, z, sent, unsent) ==
    Check(/\ lastCommitted[i].zxid = z
          /\ \A j \in sent: EndsWith(msgs[i][j], COMMIT, z)
          /\ \A j \in unsent: ~EndsWith(msgs[i][j], COMMIT, z))

CheckApplied(i, z) ==
    Check(\E k \in 1..lastCommitted[i].index: history[i][k].zxid = z)

Proposes(i, z, sent, unsent) ==
    /\ LeaderBroadcastPROPOSE(i)
    /\ \A p \in sent: /\ EndsWith(msgs'[i][p[1]], PROPOSE, z)
                      /\ Last(msgs'[i][p[1]]).mdata = p[2]
    /\ \A j \in unsent: msgs'[i][j] = msgs[i][j]

-----------------------------------------------------------------------------
\* Extensions: behavior that Zab.tla lacks. All but the last is ZooKeeper 3.9.5's.

\* Server s may lose the transaction at index k of the history of leader i only
\* if it is from i's epoch, and no commit relied on the ACK of s.
MayLose(s, i, k) == /\ history[i][k].zxid[1] = currentEpoch[i]
                    /\ k <= lastCommitted[i].index => IsQuorum(history[i][k].ackSid \ {s})

\* A leader crashes before its own log is durable beyond z.
LoseProposals(i, z) ==
    LET kept == Through(history[i], z)
    IN /\ IsLeader(i)
       /\ \A k \in (Len(kept) + 1)..Len(history[i]): MayLose(i, i, k) = TRUE
       /\ history' = [history EXCEPT ![i] = kept]
       /\ lastCommitted' = [lastCommitted EXCEPT ![i] = [index |-> 0, zxid |-> <<0, 0>>]]
       /\ LeaderShutdown(i)
       /\ UNCHANGED <<acceptedEpoch, currentEpoch, cepochRecv, ackeRecv, ackldRecv,
                      sendCounter, electionVars, verifyVars, recorder>>

\* Leader i has crashed after it sent NEWLEADER, but before its own currentEpoch
\* was durable. It must not have proposed anything in that epoch.
LoseCurrentEpoch(i, previous) ==
    /\ IsLooking(i) /\ previous < currentEpoch[i] /\ LastZxid(i)[1] <= previous
    /\ (\A p \in proposalMsgsLog: p.zxid[1] /= currentEpoch[i]) = TRUE
    /\ currentEpoch' = [currentEpoch EXCEPT ![i] = previous]
    /\ UNCHANGED <<state, zabState, acceptedEpoch, history, lastCommitted, leaderVars,
                   followerVars, electionVars, msgVars, verifyVars, recorder>>

\* A follower leaves, and the leader continues without a quorum of connections.
LeadWithoutQuorum(i, j) ==
    /\ IsLeader(i) /\ IsMyLearner(i, j) /\ IsMyLeader(j, i)
    /\ RemoveLearner(i, j) /\ FollowerShutdown(j) /\ Clean(i, j)
    /\ UNCHANGED <<acceptedEpoch, currentEpoch, history, lastCommitted, sendCounter,
                   electionVars, verifyVars, recorder>>

\* Followers join a leader that is not the most recently elected one.
JoinEarlierLeader(i) ==
    /\ IsLeader(i) /\ leaderOracle' = i
    /\ UNCHANGED <<serverVars, leaderVars, followerVars, msgVars, verifyVars, recorder>>

\* NEWLEADER covers only the committed history. Uncommitted proposals follow it.
SyncCommittedOnly(i, j) ==
    LET h == history[i]
        n == lastCommitted[i].index
        promise == msgs[j][i][1]
        offer == [mtype |-> NEWLEADER, mepoch |-> acceptedEpoch[i], mhistory |-> SubSeq(h, 1, n)]
        rest == [k \in 1..(Len(h) - n) |->
                    [mtype |-> PROPOSE, mzxid |-> h[n + k].zxid, mdata |-> h[n + k].value]]
    IN /\ IsLeader(i) /\ zabState[i] = BROADCAST /\ IsMyLearner(i, j) /\ PendingACKEPOCH(i, j)
       /\ ackeRecv' = [ackeRecv EXCEPT ![i] =
                          UpdateAckeRecv(@, j, promise.mepoch, promise.mhistory)]
       /\ msgs' = [msgs EXCEPT ![j][i] = Tail(@), ![i][j] = Append(@, offer) \o rest]
       /\ UNCHANGED <<serverVars, learners, cepochRecv, ackldRecv, sendCounter,
                      followerVars, electionVars, verifyVars, recorder>>

\* A synchronization ends before currentEpoch is written. The follower's log ends
\* at z, and is a prefix of the leader's history or of its own.
InterruptSync(j, i, z) ==
    LET old == history[j]
        offered == Through(history[i], z)
        new == IF EndsAt(offered, z) THEN offered ELSE Through(old, z)
    IN /\ IsMyLeader(j, i) /\ zabState[j] = SYNCHRONIZATION
       /\ currentEpoch[i] = acceptedEpoch[j]
       /\ \A k \in (Len(new) + 1)..Minimum({Len(old), Len(history[i])}):
              (TxnEqual(old[k], history[i][k]) => MayLose(j, i, k)) = TRUE
       /\ history' = [history EXCEPT ![j] = new]
       /\ UNCHANGED <<state, zabState, acceptedEpoch, currentEpoch, lastCommitted, leaderVars,
                      followerVars, electionVars, msgVars, verifyVars, recorder>>

\* After InterruptSync, recovery raises currentEpoch to the epoch of the log.
\* ZooKeeper refuses to start instead.
RaiseCurrentEpoch(s) ==
    LET epoch == LastZxid(s)[1]
    IN /\ IsLooking(s) /\ currentEpoch[s] < epoch /\ epoch <= acceptedEpoch[s]
       /\ currentEpoch' = [currentEpoch EXCEPT ![s] = epoch]
       /\ UNCHANGED <<state, zabState, acceptedEpoch, history, lastCommitted, leaderVars,
                      followerVars, electionVars, msgVars, verifyVars, recorder>>

-----------------------------------------------------------------------------
\* A step is a name and its arguments.
Take(s) ==
    LET a == s[1] IN
    CASE a = "FollowerProcessPROPOSE" ->
            /\ FollowerProcessPROPOSE(s[2], s[3])
            /\ Len(history'[s[2]]) = Len(history[s[2]]) + 1
            /\ IsTxn(Last(history'[s[2]]), s[4])
    [] a = "LeaderProcessACK" ->
            LeaderProcessACK(s[2], s[3]) /\ Head(msgs[s[3]][s[2]]).mzxid = s[4]
    [] a = "FollowerProcessCOMMIT" ->
            FollowerProcessCOMMIT(s[2], s[3]) /\ lastCommitted'[s[2]].zxid = s[4]
    [] a = "LeaderProcessRequest" ->
            LeaderProcessRequest(s[2]) /\ IsTxn(Last(history'[s[2]]), s[3])
    [] a = "LeaderBroadcastPROPOSE" -> Proposes(s[2], s[3], s[4], s[5])
    [] a = "CheckCommit" -> CheckCommit(s[2], s[3], s[4], s[5])
    [] a = "CheckApplied" -> CheckApplied(s[2], s[3])
    [] a = "CheckDisk" -> CheckDisk(s[2], s[3], s[4], s[5], s[6])
    [] a = "CheckVote" -> CheckVote(s[2], s[3], s[4])
    [] a = "CheckSync" -> CheckSync(s[2], s[3], s[4])
    [] a = "CheckUpToDate" -> CheckUpToDate(s[2], s[3], s[4])
    [] a = "CheckEstablished" -> Check(zabState[s[2]] = BROADCAST)
    [] a = "UpdateLeader" -> UpdateLeader(s[2])
    [] a = "FollowLeader" -> FollowLeader(s[2])
    [] a = "ConnectAndFollowerSendCEPOCH" ->
            ConnectAndFollowerSendCEPOCH(s[2], s[3]) /\ Last(msgs'[s[3]][s[2]]).mepoch = s[4]
    [] a = "LeaderProcessCEPOCH" -> LeaderProcessCEPOCH(s[2], s[3])
    [] a = "FollowerProcessNEWEPOCH" ->
            /\ FollowerProcessNEWEPOCH(s[2], s[3])
            /\ Head(msgs[s[3]][s[2]]).mepoch = s[4]
            /\ (state'[s[2]] = FOLLOWING) = s[5]
    [] a = "LeaderProcessACKEPOCH" -> LeaderProcessACKEPOCH(s[2], s[3])
    [] a = "FollowerProcessNEWLEADER" ->
            FollowerProcessNEWLEADER(s[2], s[3]) /\ state'[s[2]] = FOLLOWING
    [] a = "LeaderProcessACKLD" -> LeaderProcessACKLD(s[2], s[3])
    [] a = "FollowerProcessCOMMITLD" -> FollowerProcessCOMMITLD(s[2], s[3])
    [] a = "Timeout" -> Timeout(s[2], s[3])
    [] a = "Restart" -> Restart(s[2])
    [] a = "LoseProposals" -> LoseProposals(s[2], s[3])
    [] a = "LoseCurrentEpoch" -> LoseCurrentEpoch(s[2], s[3])
    [] a = "LeadWithoutQuorum" -> LeadWithoutQuorum(s[2], s[3])
    [] a = "JoinEarlierLeader" -> JoinEarlierLeader(s[2])
    [] a = "SyncCommittedOnly" -> SyncCommittedOnly(s[2], s[3])
    [] a = "InterruptSync" -> InterruptSync(s[2], s[3], s[4])
    [] a = "RaiseCurrentEpoch" -> RaiseCurrentEpoch(s[2])
    [] a \in {"CheckHistories", "CheckOrder"} -> UNCHANGED vars

-----------------------------------------------------------------------------
Report(kind, what) == PrintT("zablab " \o kind \o " " \o ToString(run) \o " " \o what)
Holds(name, p) == IF p THEN TRUE ELSE ~Report("violated", name)

ZxidsIncrease == \A s \in Server: \A k \in 2..Len(history[s]):
                     ZxidCompare(history[s][k].zxid, history[s][k - 1].zxid)

\* The invariants that compare whole histories are too slow to evaluate in every state.
Invariants(next) ==
    /\ Holds("ShouldNotBeTriggered", ShouldNotBeTriggered)
    /\ Holds("Leadership1", Leadership1)
    /\ Holds("Leadership2", Leadership2)
    /\ Holds("CommittedIsLogged", \A s \in Server: lastCommitted[s].index <= Len(history[s]))
    /\ next = "CheckHistories" =>
          /\ Holds("ZxidsIncrease", ZxidsIncrease)
          /\ Holds("PrefixConsistency", PrefixConsistency)
          /\ Holds("Integrity", Integrity)
          /\ Holds("GlobalPrimaryOrder", GlobalPrimaryOrder)
          /\ Holds("PrimaryIntegrity", PrimaryIntegrity)
          /\ Holds("LocalPrimaryOrder", LocalPrimaryOrder)
    /\ next = "CheckOrder" =>
          /\ Holds("Agreement", Agreement)
          /\ Holds("TotalOrder", TotalOrder)

Summary(m) == IF "mzxid" \in DOMAIN m THEN <<m.mtype, m.mzxid>> ELSE <<m.mtype, m.mepoch>>
Describe(s) ==
    LET h == history[s]
        tail == [k \in 1..Minimum({3, Len(h)}) |-> h[Len(h) - Minimum({3, Len(h)}) + k]]
    IN /\ Report("state", "server " \o ToString(s) \o ": " \o ToString(state[s]) \o " "
              \o ToString(zabState[s]) \o ", acceptedEpoch " \o ToString(acceptedEpoch[s])
              \o ", currentEpoch " \o ToString(currentEpoch[s])
              \o ", lastCommitted " \o ToString(lastCommitted[s].zxid) \o ", history ends with "
              \o ToString([k \in DOMAIN tail |-> <<tail[k].zxid, tail[k].value>>]))
       /\ \A to \in {v \in Server: msgs[s][v] /= << >>}:
              Report("state", "  in flight to " \o ToString(to) \o ": "
                  \o ToString([k \in DOMAIN msgs[s][to] |-> Summary(msgs[s][to][k])]))

\* These replace InitServerVars, so that a run can start from disks that are not empty.
InitFromDisks ==
    LET disks == Runs[run].disks
        Txn(t) == [zxid |-> t[1], value |-> t[2], ackSid |-> {}, epoch |-> t[1][1]]
    IN /\ state = [s \in Server |-> LOOKING]
       /\ zabState = [s \in Server |-> ELECTION]
       /\ acceptedEpoch = [s \in Server |-> disks[s][1]]
       /\ currentEpoch = [s \in Server |-> disks[s][2]]
       /\ history = [s \in Server |-> [k \in DOMAIN disks[s][3] |-> Txn(disks[s][3][k])]]
       /\ lastCommitted = [s \in Server |-> [index |-> 0, zxid |-> <<0, 0>>]]

TraceInit == run \in DOMAIN Runs /\ position = 1 /\ Init

\* A run is accepted if it reports the position after its last step.
TraceNext ==
    LET steps == Runs[run].steps
        next == IF position <= Len(steps) THEN steps[position] ELSE <<"End">>
    IN /\ Report("at", ToString(position))
       /\ (position = Runs[run].describe => \A s \in Server: Describe(s)) = TRUE
       /\ Invariants(next[1]) = TRUE
       /\ position <= Len(steps)
       /\ Take(next)
       /\ position' = position + 1 /\ run' = run
=============================================================================
