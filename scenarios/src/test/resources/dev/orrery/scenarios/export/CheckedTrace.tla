---------------------------- MODULE CheckedTrace ----------------------------
(* Raft, small: which steps a trace of RaftTrace may hold. It goes through the trace step by step and says at the end that *)
(* it was accepted, or which step is none of Raft. The network is the set of all messages ever sent, so each may be lost,   *)
(* late or doubled.                                                                                                          *)
\*
\* Trace is a sequence of records with these fields:
\*   action      the action of raft.tla, such as Timeout or BecomeLeader
\*   node, peer  the server that takes the step, and the other server involved or "Nil"
\*   m           the message, with the fields of raft.tla, such as mtype and mterm
\*   value       the value that a ClientRequest appends
\*   time        the virtual time
\*   currentTerm, state, votedFor, logLength, commitIndex: the server's state after the step
\*
\* A message carries at most one entry, and each effect of receiving it is a separate step. Configurations are ordinary values,
\* and pre-vote messages are omitted. These actions are not in raft.tla: InstallSnapshot, StepDown, TimeoutNow, LearnTerm for a
\* term from a pre-vote message, and Unexplained for any other change. The package algorithms.raft.specification lists the
\* other differences.
EXTENDS Integers, Sequences, FiniteSets, TLC, RaftTrace

VARIABLES next, currentTerm, state, votedFor, log, commitIndex, votesGranted, matchIndex, messages, told

server == <<currentTerm, state, votedFor, log, commitIndex>>
vars == <<next, server, votesGranted, matchIndex, messages, told>>

Init ==
    /\ next = 1
    /\ currentTerm = [i \in Server |-> 0]
    /\ state = [i \in Server |-> "Follower"]
    /\ votedFor = [i \in Server |-> "Nil"]
    /\ log = [i \in Server |-> << >>]
    /\ commitIndex = [i \in Server |-> 0]
    /\ votesGranted = [i \in Server |-> {}]
    /\ matchIndex = [i \in Server |-> [j \in Server |-> 0]]
    /\ messages = {}
    /\ told = [i \in Server |-> 0]

Quorum == {q \in SUBSET Server : 2 * Cardinality(q) > Cardinality(Server)}
TermAt(i, index) == IF index = 0 THEN 0 ELSE log[i][index].term
LastTerm(i) == TermAt(i, Len(log[i]))
Max(a, b) == IF a > b THEN a ELSE b

(* The server that takes the step becomes this, as far as the trace says; the log is as long as it says, too. *)
Becomes(i, term, part, vote, entries, commit) ==
    /\ currentTerm' = [currentTerm EXCEPT ![i] = term]
    /\ state' = [state EXCEPT ![i] = part]
    /\ votedFor' = [votedFor EXCEPT ![i] = vote]
    /\ log' = [log EXCEPT ![i] = entries]
    /\ commitIndex' = [commitIndex EXCEPT ![i] = commit]
Stays == UNCHANGED server
Sends(m) == messages' = messages \cup {m}

(* What was not synced is gone, and nobody was told of it: no message of a later term has reached anybody. *)
Restart(i, s) ==
    /\ s.currentTerm <= currentTerm[i] /\ s.currentTerm >= told[i]
    /\ s.logLength <= Len(log[i])
    /\ Becomes(i, s.currentTerm, "Follower", s.votedFor, SubSeq(log[i], 1, s.logLength), 0)
    /\ votesGranted' = [votesGranted EXCEPT ![i] = {}]
    /\ UNCHANGED <<matchIndex, messages>>

Timeout(i) ==
    /\ state[i] # "Leader"
    /\ Becomes(i, currentTerm[i] + 1, "Candidate", i, log[i], commitIndex[i])
    /\ votesGranted' = [votesGranted EXCEPT ![i] = {i}]
    /\ UNCHANGED <<matchIndex, messages>>

RequestVote(i, m) ==
    /\ state[i] = "Candidate"
    /\ m.mterm = currentTerm[i] /\ m.mlastLogTerm = LastTerm(i) /\ m.mlastLogIndex = Len(log[i])
    /\ Sends(m)
    /\ Stays /\ UNCHANGED <<votesGranted, matchIndex>>

BecomeLeader(i) ==
    /\ state[i] = "Candidate" /\ votesGranted[i] \in Quorum
    /\ Becomes(i, currentTerm[i], "Leader", votedFor[i], log[i], commitIndex[i])
    /\ matchIndex' = [matchIndex EXCEPT ![i] = [j \in Server |-> 0]]
    /\ UNCHANGED <<votesGranted, messages>>

ClientRequest(i, v) ==
    /\ state[i] = "Leader"
    /\ Becomes(i, currentTerm[i], "Leader", votedFor[i], Append(log[i], [term |-> currentTerm[i], value |-> v]), commitIndex[i])
    /\ UNCHANGED <<votesGranted, matchIndex, messages>>

AppendEntries(i, m) ==
    /\ state[i] = "Leader" /\ m.mterm = currentTerm[i]
    /\ m.mprevLogTerm = TermAt(i, m.mprevLogIndex) /\ m.mcommitIndex <= commitIndex[i]
    /\ m.mentries = SubSeq(log[i], m.mprevLogIndex + 1, m.mprevLogIndex + Len(m.mentries))
    /\ Sends(m)
    /\ Stays /\ UNCHANGED <<votesGranted, matchIndex>>

AdvanceCommitIndex(i, s) ==
    /\ state[i] = "Leader" /\ s.commitIndex > commitIndex[i]
    /\ TermAt(i, s.commitIndex) = currentTerm[i]
    /\ {i} \cup {j \in Server : matchIndex[i][j] >= s.commitIndex} \in Quorum
    /\ Becomes(i, currentTerm[i], "Leader", votedFor[i], log[i], s.commitIndex)
    /\ UNCHANGED <<votesGranted, matchIndex, messages>>

UpdateTerm(i, m) ==
    /\ m.mterm > currentTerm[i]
    /\ Becomes(i, m.mterm, "Follower", "Nil", log[i], commitIndex[i])
    /\ UNCHANGED <<votesGranted, matchIndex, messages>>

HandleRequestVoteRequest(i, j, m) ==
    LET upToDate == m.mlastLogTerm > LastTerm(i) \/ (m.mlastLogTerm = LastTerm(i) /\ m.mlastLogIndex >= Len(log[i]))
        grant == m.mterm = currentTerm[i] /\ upToDate /\ votedFor[i] \in {"Nil", j}
    IN  /\ m.mterm <= currentTerm[i]
        /\ Becomes(i, currentTerm[i], state[i], IF grant THEN j ELSE votedFor[i], log[i], commitIndex[i])
        /\ Sends([mtype |-> "RequestVoteResponse", mterm |-> currentTerm[i], mvoteGranted |-> grant, msource |-> i, mdest |-> j])
        /\ UNCHANGED <<votesGranted, matchIndex>>

HandleRequestVoteResponse(i, j, m) ==
    /\ m.mterm = currentTerm[i]
    /\ votesGranted' = [votesGranted EXCEPT ![i] = IF m.mvoteGranted THEN @ \cup {j} ELSE @]
    /\ Stays /\ UNCHANGED <<matchIndex, messages>>

LogOk(i, m) == m.mprevLogIndex <= Len(log[i]) /\ m.mprevLogTerm = TermAt(i, m.mprevLogIndex)
Index(m) == m.mprevLogIndex + Len(m.mentries)
Has(i, m) == IF m.mentries = << >> THEN TRUE ELSE Len(log[i]) >= Index(m) /\ TermAt(i, Index(m)) = m.mentries[1].term
Answers(i, j, success, index) ==
    Sends([mtype |-> "AppendEntriesResponse", mterm |-> currentTerm[i], msuccess |-> success, mmatchIndex |-> index,
           msource |-> i, mdest |-> j])
Accepts(i, m) == m.mterm = currentTerm[i] /\ state[i] = "Follower" /\ LogOk(i, m)

RejectAppendEntriesRequest(i, j, m) ==
    /\ IF m.mterm < currentTerm[i] THEN TRUE ELSE m.mterm = currentTerm[i] /\ state[i] = "Follower" /\ ~LogOk(i, m)
    /\ Answers(i, j, FALSE, 0)
    /\ Stays /\ UNCHANGED <<votesGranted, matchIndex>>

ReturnToFollowerState(i, m) ==
    /\ m.mterm = currentTerm[i] /\ state[i] = "Candidate"
    /\ Becomes(i, currentTerm[i], "Follower", votedFor[i], log[i], commitIndex[i])
    /\ UNCHANGED <<votesGranted, matchIndex, messages>>

AppendEntriesAlreadyDone(i, j, m) ==
    /\ Accepts(i, m) /\ Has(i, m)
    /\ Becomes(i, currentTerm[i], "Follower", votedFor[i], log[i], Max(commitIndex[i], m.mcommitIndex))
    /\ Answers(i, j, TRUE, Index(m))
    /\ UNCHANGED <<votesGranted, matchIndex>>

ConflictAppendEntriesRequest(i, m) ==
    /\ Accepts(i, m) /\ Len(log[i]) >= Index(m) /\ ~Has(i, m)
    /\ Becomes(i, currentTerm[i], "Follower", votedFor[i], SubSeq(log[i], 1, Len(log[i]) - 1), commitIndex[i])
    /\ UNCHANGED <<votesGranted, matchIndex, messages>>

NoConflictAppendEntriesRequest(i, m) ==
    /\ Accepts(i, m) /\ Len(log[i]) = m.mprevLogIndex /\ m.mentries # << >>
    /\ Becomes(i, currentTerm[i], "Follower", votedFor[i], Append(log[i], m.mentries[1]), commitIndex[i])
    /\ UNCHANGED <<votesGranted, matchIndex, messages>>

HandleAppendEntriesResponse(i, j, m) ==
    /\ m.mterm = currentTerm[i]
    /\ matchIndex' = [matchIndex EXCEPT ![i][j] = IF m.msuccess THEN Max(@, m.mmatchIndex) ELSE @]
    /\ Stays /\ UNCHANGED <<votesGranted, messages>>

TimeoutNow(i, j, s) ==
    /\ s.commitIndex >= commitIndex[i] /\ s.commitIndex <= commitIndex[j] /\ s.commitIndex <= Len(log[i])
    /\ Becomes(i, currentTerm[i], state[i], votedFor[i], log[i], s.commitIndex)
    /\ UNCHANGED <<votesGranted, matchIndex, messages>>

Passes == Stays /\ UNCHANGED <<votesGranted, matchIndex, messages>>

StepDown(i) ==
    /\ Becomes(i, currentTerm[i], "Follower", votedFor[i], log[i], commitIndex[i])
    /\ UNCHANGED <<votesGranted, matchIndex, messages>>

Sent(s) == s.m \in messages

Legal(s) ==
    LET i == s.node
        j == s.peer
    IN  CASE s.action = "Restart" -> Restart(i, s)
          [] s.action = "Timeout" -> Timeout(i)
          [] s.action = "RequestVote" -> RequestVote(i, s.m)
          [] s.action = "BecomeLeader" -> BecomeLeader(i)
          [] s.action = "ClientRequest" -> ClientRequest(i, s.value)
          [] s.action = "AppendEntries" -> AppendEntries(i, s.m)
          [] s.action = "AdvanceCommitIndex" -> AdvanceCommitIndex(i, s)
          [] s.action = "StepDown" -> StepDown(i)
          [] s.action = "TimeoutNow" -> TimeoutNow(i, j, s)
          [] s.action = "UpdateTerm" -> UpdateTerm(i, s.m)
          [] s.action = "HandleRequestVoteRequest" -> Sent(s) /\ HandleRequestVoteRequest(i, j, s.m)
          [] s.action = "HandleRequestVoteResponse" -> Sent(s) /\ HandleRequestVoteResponse(i, j, s.m)
          [] s.action = "RejectAppendEntriesRequest" -> Sent(s) /\ RejectAppendEntriesRequest(i, j, s.m)
          [] s.action = "ReturnToFollowerState" -> Sent(s) /\ ReturnToFollowerState(i, s.m)
          [] s.action = "AppendEntriesAlreadyDone" -> Sent(s) /\ AppendEntriesAlreadyDone(i, j, s.m)
          [] s.action = "ConflictAppendEntriesRequest" -> Sent(s) /\ ConflictAppendEntriesRequest(i, s.m)
          [] s.action = "NoConflictAppendEntriesRequest" -> Sent(s) /\ NoConflictAppendEntriesRequest(i, s.m)
          [] s.action = "HandleAppendEntriesResponse" -> Sent(s) /\ HandleAppendEntriesResponse(i, j, s.m)
          [] s.action = "DropStaleResponse" -> Sent(s) /\ s.m.mterm < currentTerm[i] /\ Passes
          [] s.action \in {"DuplicateMessage", "DropMessage"} -> Sent(s) /\ Passes
          [] OTHER -> FALSE

(* After the step the server is what the trace says. *)
AsTraced(s) ==
    /\ currentTerm'[s.node] = s.currentTerm
    /\ state'[s.node] = s.state
    /\ votedFor'[s.node] = s.votedFor
    /\ Len(log'[s.node]) = s.logLength
    /\ commitIndex'[s.node] = s.commitIndex

Receipts == {"UpdateTerm", "HandleRequestVoteRequest", "HandleRequestVoteResponse", "RejectAppendEntriesRequest",
             "AppendEntriesAlreadyDone", "HandleAppendEntriesResponse", "DropStaleResponse"}

(* The latest term that a server has let anybody know of. *)
Tells(s) ==
    told' = IF s.action \in Receipts THEN [told EXCEPT ![s.peer] = Max(@, s.m.mterm)] ELSE told

Step == Legal(Trace[next]) /\ AsTraced(Trace[next]) /\ Tells(Trace[next]) /\ next' = next + 1

Next ==
    \/ next > Len(Trace) /\ PrintT(<<"accepted", Len(Trace)>>) /\ FALSE /\ UNCHANGED vars
    \/ next <= Len(Trace) /\ ~ENABLED Step /\ PrintT(<<"rejected", next, Trace[next].action>>) /\ FALSE /\ UNCHANGED vars
    \/ next <= Len(Trace) /\ Step

Spec == Init /\ [][Next]_vars
=============================================================================
