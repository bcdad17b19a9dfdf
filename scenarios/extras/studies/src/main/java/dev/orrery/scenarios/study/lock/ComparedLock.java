package dev.orrery.scenarios.study.lock;

import dev.orrery.algorithms.lock.central.CentralLock;
import dev.orrery.algorithms.lock.lamport.LamportLock;
import dev.orrery.algorithms.lock.lease.RaftLeaseLock;
import dev.orrery.algorithms.lock.maekawa.MaekawaLock;
import dev.orrery.algorithms.lock.maekawa.Quorums;
import dev.orrery.algorithms.lock.raft.RaftLock;
import dev.orrery.algorithms.lock.redlock.Redlock;
import dev.orrery.algorithms.lock.ricartagrawala.RicartAgrawalaLock;
import dev.orrery.algorithms.lock.suzukikasami.SuzukiKasamiLock;
import dev.orrery.sim.system.SystemProvider;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A distributed lock in the comparison.
 *
 * @param system the lock
 * @param servers the number of its servers; {@link #AS_CLIENTS} if each client has a peer
 * @param kinds the types of its messages, without those between a client and its peer
 * @param formula the number of messages per entry for N peers, according to the paper
 * @param messages the number of messages per entry, by number of clients
 */
record ComparedLock(
        SystemProvider system, int servers, List<String> kinds, String formula, IntFunction<Band> messages) {
    /** As many servers as clients. */
    private static final int AS_CLIENTS = 0;

    /** The number of stores of Redlock, and of servers of Raft. */
    private static final int SERVERS = 5;

    private static final List<String> REPLICATION = List.of("AppendEntries", "AppendEntriesReply");
    /** The messages of two commits: each takes a message to each follower and its reply. */
    private static final Band TWO_COMMITS = Band.atLeast(2 * 2 * (SERVERS - 1));

    /** All locks in the comparison. */
    static final List<ComparedLock> ALL = List.of(
            new ComparedLock(
                    new CentralLock(),
                    1,
                    List.of("AcquireLock", "LockGranted", "ReleaseLock"),
                    "3",
                    n -> Band.exactly(3)),
            new ComparedLock(
                    new LamportLock(),
                    AS_CLIENTS,
                    List.of("LamportRequest", "LamportReply", "LamportRelease"),
                    "3(N-1)",
                    n -> Band.exactly(3L * (n - 1))),
            new ComparedLock(
                    new RicartAgrawalaLock(),
                    AS_CLIENTS,
                    List.of("Request", "Reply"),
                    "2(N-1)",
                    n -> Band.exactly(2L * (n - 1))),
            new ComparedLock(
                    new MaekawaLock(),
                    AS_CLIENTS,
                    List.of("VoteRequest", "Locked", "Failed", "Inquire", "Yield", "Release"),
                    "3(K-1) to 5(K-1)",
                    ComparedLock::maekawa),
            new ComparedLock(
                    new SuzukiKasamiLock(),
                    AS_CLIENTS,
                    List.of("TokenRequest", "Token"),
                    "0 to N",
                    n -> new Band(0, n)),
            // Two requests to each store, and their responses.
            new ComparedLock(
                    new Redlock(),
                    SERVERS,
                    List.of("SetIfAbsent", "CompareAndDelete", "StoreAnswer"),
                    "4 for each store, and more",
                    n -> Band.atLeast(2 * 2 * SERVERS)),
            new ComparedLock(new RaftLock(), SERVERS, REPLICATION, "two commits, and more", n -> TWO_COMMITS),
            new ComparedLock(new RaftLeaseLock(), SERVERS, REPLICATION, "two commits, and more", n -> TWO_COMMITS));

    /**
     * Returns the messages of Maekawa's lock. The quorums differ in size if there is no projective plane for the number
     * of peers.
     */
    private static Band maekawa(int peers) {
        IntSummaryStatistics sizes = IntStream.range(0, peers)
                .map(peer -> Quorums.of(peer, peers).size())
                .summaryStatistics();
        return new Band(3L * (sizes.getMin() - 1), 5L * (sizes.getMax() - 1));
    }

    /** Returns the number of servers for this number of clients. */
    int servers(int clients) {
        return hasPeers() ? clients : servers;
    }

    /** Returns whether each client has a peer of its own, which reports when the client enters and leaves. */
    boolean hasPeers() {
        return servers == AS_CLIENTS;
    }

    /** An inclusive range of numbers of messages, which may have no upper bound. */
    record Band(long min, long max) {
        private static final long UNBOUNDED = Long.MAX_VALUE;

        static Band exactly(long count) {
            return new Band(count, count);
        }

        static Band atLeast(long count) {
            return new Band(count, UNBOUNDED);
        }

        boolean isExact() {
            return min == max;
        }

        /** Returns a text such as {@code 12}, {@code 6 to 10} or {@code from 20}. */
        @Override
        public String toString() {
            if (isExact()) {
                return Long.toString(min);
            }
            return max == UNBOUNDED ? "from " + min : min + " to " + max;
        }
    }
}
