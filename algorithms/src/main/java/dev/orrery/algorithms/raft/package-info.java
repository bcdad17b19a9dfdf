/**
 * Raft, to be read beside its paper (Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, USENIX ATC
 * 2014, extended version) and Ongaro's dissertation (Consensus: Bridging Theory and Practice, 2014). Names are theirs;
 * section and figure numbers are the paper's unless the dissertation is named.
 *
 * <p>{@link dev.orrery.algorithms.raft.RaftServer} keeps the rules for all servers, and a role, one class each, those for
 * followers, candidates and leaders. Storage is asynchronous (dissertation §10.2): what changes while the disk is busy
 * shares the next record and the next sync, and what depends on it waits in the {@link
 * dev.orrery.algorithms.raft.Outbox}. {@link dev.orrery.algorithms.raft.RaftRules} holds the decisions that safety rests
 * on, so that planted bugs can override one each. Calls to {@link dev.orrery.algorithms.raft.BugHooks} exist only for
 * planted bugs, and you can skip them.
 *
 * <h2>Implementation</h2>
 *
 * <ul>
 *   <li><b>Log backtracking.</b> A rejection reports the last index and term that may match. Both sides skip whole terms. See {@code Progress}
 *       (§5.3, etcd {@code findConflictByTerm}).
 *   <li><b>Commitment.</b> The leader counts replicas only for entries from its own term. Each term starts with a no-op. See {@code Followers}
 *       (§5.4.2, §8).
 *   <li><b>Persistence.</b> One record updates the term, vote and entries. Changes during a sync are batched into the next sync. Messages wait
 *       until the state that they depend on is durable. See {@code RaftLog}, {@code PersistentState}, {@code Outbox} (Fig. 2, dissertation
 *       §10.2).
 *   <li><b>Snapshot transfer.</b> Snapshots are sent in checksummed chunks of {@code snapshot-chunk} bytes. An interrupted transfer resumes,
 *       even under another leader. See {@code SnapshotTransfer}, {@code SnapshotReceiver} (§7, Fig. 13).
 *   <li><b>Membership.</b> Configurations are stored in the log and in snapshots. Each applies from when it is appended until it is deleted.
 *       See {@code Configuration}, {@code Membership}, {@code MembershipChanges} (§6, dissertation ch. 4).
 *   <li><b>Leadership transfer.</b> On {@code transfer-leadership}, the leader brings the target up to date and asks it to start an election
 *       immediately. It gives up after an election timeout. See {@code LeadershipTransfer} (dissertation §3.10).
 *   <li><b>Client sessions.</b> Each command takes effect once, even if the client retries it. See {@code statemachine.Sessions} (dissertation
 *       §6.3).
 * </ul>
 *
 * <h2>Membership changes</h2>
 *
 * <p>The faults {@code add-node}, {@code remove-node} and {@code replace-node} model an administrator who retries a request until it is
 * committed. The result lists rejected requests and the reasons.
 *
 * <ul>
 *   <li><b>Remove the last server.</b> Always rejected, with the event {@code change-refused}.
 *   <li><b>Make a change after which the leader could not reach a majority.</b> Temporarily rejected, with {@code change-refused}. Without
 *       learners, the leader first probes a new server with a heartbeat.
 *   <li><b>Remove the leader.</b> The leader continues, without counting itself, until the removal is committed. It then transfers leadership.
 *   <li><b>Add a server that cannot keep up.</b> The server stays a learner, with {@code catch-up-aborted}. The next request starts over.
 * </ul>
 *
 * <h2>Disk faults</h2>
 *
 * <p>A wiped disk is the only disk fault that compromises safety. Raft assumes stable storage, so {@code validate} warns about a wipe (W020).
 * To model a server with a new disk, use {@code replace-node}.
 *
 * <ul>
 *   <li><b>Full disk or failed sync.</b> Steps down, stops campaigning, voting and acknowledging, and retries every 50 ms. Reports
 *       {@code disk-failed}.
 *   <li><b>Stalled or slow disk.</b> Continues, but delays messages that depend on durable state. A leader commits an entry as soon as other
 *       servers that form a majority have it.
 *   <li><b>Unreadable disk at boot.</b> Retries every 50 ms without participating. Reports {@code disk-failed}.
 *   <li><b>Corrupt snapshot.</b> Halts, because the log that the snapshot replaced no longer exists. Reports {@code snapshot-damaged}.
 *   <li><b>Corrupt synced records.</b> Halts, because it may have forgotten a vote or an acknowledged entry. Reports {@code log-damaged}.
 *   <li><b>Wiped disk.</b> Boots as a new server, and gets the log from the leader. Without a membership change, it may vote twice in a term,
 *       and entries that it acknowledged may be lost.
 * </ul>
 */
@NullMarked
package dev.orrery.algorithms.raft;

import org.jspecify.annotations.NullMarked;
