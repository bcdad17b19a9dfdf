------------------------- MODULE CheckedTransactions -------------------------
(* Transaction commit, small: which steps a trace of TransactionTrace may have. It goes through the trace step by step and   *)
(* prints at the end that it was accepted, or the first illegal step: its number, action, node, transaction and state.        *)
\*
\* Each step changes a transaction's state, initially working, at one resource manager. Trace is a sequence of records:
\*   action       Prepare, Decide (commit or abort), or TMCommit when the coordinator decides to commit
\*   node         the resource manager or the coordinator: a server, or a Raft group named after its first server
\*   transaction  its number, in order of start time. Transactions[n] has its id, its start and the participants that it wrote to
\*   state        the state after the step: prepared, committed or aborted
\*   keys         the keys that it has written on this node. Each has the prepared transaction that holds the lock, that
\*                transaction's intent, the committed value and the commit's timestamp. 0 means none
\*   time         the virtual time
\*
\* raft-txn has TMCommit steps only if its time option is locks. The package algorithms.transaction.specification lists the
\* differences from the published specifications.
EXTENDS Integers, Sequences, TLC, TransactionTrace

VARIABLES next, rmState, tmState, committedAt, contents
vars == <<next, rmState, tmState, committedAt, contents>>

Range(sequence) == {sequence[i] : i \in DOMAIN sequence}

(* Each resource manager has its own copy of a key. *)
Copy == UNION {{<<s.node, k.key>> : k \in Range(s.keys)} : s \in Range(Trace)}

Init ==
    /\ next = 1
    /\ rmState = [t \in DOMAIN Transactions |-> [rm \in Transactions[t].participants |-> "working"]]
    /\ tmState = [t \in DOMAIN Transactions |-> "init"]
    /\ committedAt = [t \in DOMAIN Transactions |-> 0]
    /\ contents = [copy \in Copy |-> [lock |-> 0, intent |-> 0, value |-> 0, timestamp |-> 0]]

CanCommit(t) == \A rm \in DOMAIN rmState[t] : rmState[t][rm] \in {"prepared", "committed"}
NotCommitted(t) == tmState[t] = "init" /\ \A rm \in DOMAIN rmState[t] : rmState[t][rm] # "committed"

(* No other prepared transaction has written the same keys. *)
Prepare(t, rm, keys) ==
    /\ rmState[t][rm] = "working"
    /\ \A k \in keys : contents[<<rm, k.key>>].lock = 0 /\ k.lock = t /\ k.value = contents[<<rm, k.key>>].value

(* All writes of a transaction have the same timestamp, and those of a key are committed in the order of their timestamps. *)
InOrder(t, rm, k) == committedAt[t] \in {0, k.timestamp} /\ k.timestamp > contents[<<rm, k.key>>].timestamp

Commit(t, rm, keys) ==
    /\ rmState[t][rm] = "prepared" /\ CanCommit(t)
    /\ \A k \in keys : contents[<<rm, k.key>>].lock = t /\ k.lock = 0 /\ k.value = contents[<<rm, k.key>>].intent
    /\ \A k \in keys : k.timestamp # 0 => InOrder(t, rm, k)

Abort(t, rm, keys) ==
    /\ rmState[t][rm] \in {"working", "prepared"} /\ NotCommitted(t)
    /\ \A k \in keys : contents[<<rm, k.key>>].lock = t /\ k.lock = 0 /\ k.value = contents[<<rm, k.key>>].value

Legal(s) ==
    CASE s.action = "TMCommit" -> CanCommit(s.transaction)
      [] s.action = "Prepare" -> Prepare(s.transaction, s.node, Range(s.keys))
      [] s.state = "committed" -> Commit(s.transaction, s.node, Range(s.keys))
      [] s.state = "aborted" -> Abort(s.transaction, s.node, Range(s.keys))

Changed(rm, keys) == [copy \in {<<rm, k.key>> : k \in keys} |->
    LET new == CHOOSE k \in keys : k.key = copy[2]
    IN  [lock |-> new.lock, intent |-> new.intent, value |-> new.value, timestamp |-> new.timestamp]]

Step(s) ==
    /\ next' = next + 1
    /\ IF s.action = "TMCommit"
       THEN tmState' = [tmState EXCEPT ![s.transaction] = s.state] /\ UNCHANGED rmState
       ELSE rmState' = [rmState EXCEPT ![s.transaction][s.node] = s.state] /\ UNCHANGED tmState
    /\ committedAt' = IF s.state = "committed" /\ s.keys # << >>
                      THEN [committedAt EXCEPT ![s.transaction] = s.keys[1].timestamp] ELSE committedAt
    /\ contents' = Changed(s.node, Range(s.keys)) @@ contents

Rejected(s) == <<"rejected", next, s.action, s.node, s.transaction, s.state>>

Next ==
    IF next > Len(Trace) THEN PrintT(<<"accepted", Len(Trace)>>) /\ FALSE /\ UNCHANGED vars
    ELSE IF Legal(Trace[next]) THEN Step(Trace[next])
    ELSE PrintT(Rejected(Trace[next])) /\ FALSE /\ UNCHANGED vars

Spec == Init /\ [][Next]_vars
=============================================================================
