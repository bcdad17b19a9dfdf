/**
 * Databases with transactions: {@code lock-db}, whose keys are divided among servers by a hash ring, with strict two-phase locking and
 * two-phase commit; and {@code raft-txn}, which replicates each group of keys with Raft. While a coordinator of {@code lock-db} is down,
 * transactions that it had prepared keep their locks: that is the price of two-phase commit.
 *
 * <p>Sources: Eswaran, Gray, Lorie and Traiger, <i>The Notions of Consistency and Predicate Locks in a Database System</i>, 1976, for two-phase
 * locking; Mohan, Lindsay and Obermarck, <i>Transaction Management in the R* Distributed Database Management System</i>, 1986, for presumed
 * abort.
 *
 * <h2>Two-phase commit</h2>
 *
 * <p>A {@code Participant} stores keys. It votes only once its prepare record is durable. After a restart, it reacquires the locks of prepared
 * transactions before it serves requests. A {@code Coordinator} decides the outcome, and remembers a commit until all participants have
 * acknowledged it. It treats an unknown transaction as aborted (presumed abort). Both write to a {@code StableLog}, which is a server's disk
 * or a Raft group's log.
 *
 * <p>In a Raft group, only the leader executes transactions, and a new leader starts with all its predecessors' records. A majority must
 * confirm the leader before it votes after reads. Otherwise, a partitioned leader could vote on stale values.
 *
 * <p>A waiting client polls the coordinator. It therefore soon detects a lost coordinator, but does not learn whether the transaction
 * committed.
 *
 * <h2>Replication and compaction</h2>
 *
 * <p>With {@code replicas}, a {@code lock-db} write needs all replicas of a key, and a read needs only one. While a server is down, you can
 * still read its keys, but writes to them fail. Run {@code questions/replica-reads} to see this.
 *
 * <p>With {@code groups}, Raft groups may share servers. Faults treat a server that leads any group as a leader. A group compacts its Raft log
 * only if you set {@code snapshot-after}.
 *
 * <h2>Scripted transactions</h2>
 *
 * <p>The {@code script} workload does not retry aborted transactions. An unfinished transaction is aborted after half of {@code timeout} on
 * {@code lock-db}, and after the full timeout on the consensus-based systems. Until then, {@code lock-db} aborts transactions that wait longer
 * than {@code lock-timeout} for its locks. Maelstrom programs receive each transaction as a whole, because their protocol has no steps or
 * client aborts.
 */
@NullMarked
package dev.orrery.algorithms.transaction.db;

import org.jspecify.annotations.NullMarked;
