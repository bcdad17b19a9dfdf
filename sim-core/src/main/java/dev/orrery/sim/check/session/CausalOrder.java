package dev.orrery.sim.check.session;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.check.transaction.log.ValueText;
import dev.orrery.sim.collection.Bisection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The causal order of the transactions (happens-before): a transaction follows the earlier ones of its session, those whose writes
 * it read, and all that these follow. A read that misses a write in its causal past violates causal consistency (Bouajjani, Enea,
 * Guerraoui and Hamza, On verifying causal consistency, POPL 2017: the patterns CyclicCO, WriteCOInitRead and WriteCORead).
 *
 * <p>Each transaction that read a new write has a vector clock. When the clocks exceed their memory, later dependencies are
 * ignored. A violation that is found then is still one, but others may be missed.
 */
final class CausalOrder {
    private static final int[] NO_SOURCES = {};

    /** The default limit of memory for the clocks, in bytes. */
    private static final long MAX_BYTES = 256L << 20;

    private final Versions versions;
    private final TransactionLog log;
    private final int[] sessionOf;

    /** For each transaction, its position in its session, from 1. */
    private final int[] placeOf;

    /** The transactions of each session in order. */
    private final List<List<Integer>> sessions = new ArrayList<>();

    /** By key and session, one write of each transaction to that key, if it is newer than those before. */
    private final List<Map<Integer, List<Integer>>> writesOf = new ArrayList<>();

    /** For each transaction, the number of transactions of each other session in its causal past. */
    private final VectorClock[] clockOf;

    private final long maxBytes;
    private long bytes;

    CausalOrder(Versions versions) {
        this(versions, MAX_BYTES);
    }

    /** @param maxBytes the limit of memory for the clocks, in bytes */
    CausalOrder(Versions versions, long maxBytes) {
        this.versions = versions;
        this.maxBytes = maxBytes;
        this.log = versions.log();
        this.sessionOf = new int[log.transactions()];
        this.placeOf = new int[log.transactions()];
        this.clockOf = new VectorClock[log.transactions()];
        for (int key = 0; key < log.keys(); key++) {
            writesOf.add(new TreeMap<>());
        }
        Map<Integer, Integer> numberOf = new TreeMap<>();
        for (int transaction = 0; transaction < log.transactions(); transaction++) {
            if (!log.hasFailed(transaction)) {
                int session =
                        numberOf.computeIfAbsent(log.operation(transaction).process(), first -> {
                            sessions.add(new ArrayList<>());
                            return sessions.size() - 1;
                        });
                sessions.get(session).add(transaction);
                sessionOf[transaction] = session;
                placeOf[transaction] = sessions.get(session).size();
                index(session, transaction);
            }
        }
    }

    private void index(int session, int transaction) {
        for (int micro = log.firstMicro(transaction); micro < log.firstMicro(transaction + 1); micro++) {
            if (log.kind(micro) != Kind.READ) {
                add(writesOf.get(log.keyOf(micro)).computeIfAbsent(session, first -> new ArrayList<>()), micro);
            }
        }
    }

    private void add(List<Integer> writes, int write) {
        int last = writes.size() - 1;
        if (last >= 0 && !versions.isNewer(write, writes.get(last))) {
            return;
        }
        if (last >= 0 && log.transactionOf(writes.get(last)) == log.transactionOf(write)) {
            writes.set(last, write);
        } else {
            writes.add(write);
        }
    }

    /** The first violation found, if any. */
    Optional<SessionOrderCheck.Violation> violation() {
        int[] waiting = new int[log.transactions()];
        List<List<Integer>> successorsOf = successorsOf(waiting);
        ArrayDeque<Integer> ready = new ArrayDeque<>();
        int done = 0;
        int all = 0;
        for (int transaction = 0; transaction < log.transactions(); transaction++) {
            if (!log.hasFailed(transaction)) {
                all++;
                if (waiting[transaction] == 0) {
                    ready.add(transaction);
                }
            }
        }
        VectorClock none = VectorClock.none(sessions.size());
        while (!ready.isEmpty()) {
            int transaction = ready.remove();
            done++;
            int place = placeOf[transaction];
            VectorClock before = place == 1
                    ? none
                    : clockOf[sessions.get(sessionOf[transaction]).get(place - 2)];
            clockOf[transaction] = clock(transaction, before);
            for (int reader : successorsOf.get(transaction)) {
                if (--waiting[reader] == 0) {
                    ready.add(reader);
                }
            }
        }
        if (done < all) {
            return Optional.of(cycle(waiting));
        }
        return missed();
    }

    /** The reason why violations may have been missed; null if none can have been. */
    @Nullable
    String doubt() {
        return bytes <= maxBytes
                ? null
                : "the causal order of " + Counted.of(log.transactions(), "operation") + " in "
                        + Counted.of(sessions.size(), "session") + " needs more than " + (maxBytes >> 20)
                        + " MB. Check a shorter history, or one with fewer clients";
    }

    /** The direct successors of each transaction: the next one of its session, and those that read its writes. */
    private List<List<Integer>> successorsOf(int[] waiting) {
        List<List<Integer>> successorsOf = new ArrayList<>();
        for (int transaction = 0; transaction < log.transactions(); transaction++) {
            successorsOf.add(new ArrayList<>());
        }
        for (List<Integer> session : sessions) {
            for (int i = 1; i < session.size(); i++) {
                successorsOf.get(session.get(i - 1)).add(session.get(i));
                waiting[session.get(i)]++;
            }
        }
        for (int micro = 0; micro < log.micros(); micro++) {
            for (int source : sources(micro)) {
                successorsOf.get(source).add(log.transactionOf(micro));
                waiting[log.transactionOf(micro)]++;
            }
        }
        return successorsOf;
    }

    private boolean isKnownRead(int micro) {
        return log.kind(micro) == Kind.READ && versions.isKnown(micro);
    }

    /** The transactions whose writes a read saw, without its own. */
    private int[] sources(int micro) {
        return isKnownRead(micro)
                ? versions.seen(micro)
                        .map(log::transactionOf)
                        .filter(source -> source != log.transactionOf(micro))
                        .toArray()
                : NO_SOURCES;
    }

    /** @param before the clock of the previous transaction in its session */
    private VectorClock clock(int transaction, VectorClock before) {
        VectorClock clock = before;
        for (int micro = log.firstMicro(transaction); micro < log.firstMicro(transaction + 1); micro++) {
            for (int source : sources(micro)) {
                int session = sessionOf[source];
                boolean isNew = session != sessionOf[transaction] && clock.count(session) < placeOf[source];
                if (isNew && bytes <= maxBytes) {
                    clock = clock.merge(clockOf[source], session, placeOf[source]);
                    bytes += clock.bytes();
                }
            }
        }
        return clock;
    }

    /** The number of transactions of a session in the causal past of this one, including itself. */
    private int known(int transaction, int session) {
        return session == sessionOf[transaction] ? placeOf[transaction] : clockOf[transaction].count(session);
    }

    private SessionOrderCheck.Violation cycle(int[] waiting) {
        List<Integer> stuck = new ArrayList<>();
        for (int transaction = 0; transaction < waiting.length; transaction++) {
            if (waiting[transaction] > 0) {
                stuck.add(transaction);
            }
        }
        return new SessionOrderCheck.Violation(
                "causal-cycle",
                log.name(stuck.get(0))
                        + " read a value that was not written until after the read: the causal order has a cycle",
                stuck);
    }

    private Optional<SessionOrderCheck.Violation> missed() {
        for (int micro = 0; micro < log.micros(); micro++) {
            Integer write = isKnownRead(micro) ? missedBy(micro) : null;
            if (write != null) {
                return Optional.of(violation(micro, write));
            }
        }
        return Optional.empty();
    }

    private @Nullable Integer missedBy(int read) {
        int reader = log.transactionOf(read);
        int[] returned = versions.returned(read).toArray();
        for (Map.Entry<Integer, List<Integer>> writes :
                writesOf.get(log.keyOf(read)).entrySet()) {
            int session = writes.getKey();
            int past = known(reader, session) - (session == sessionOf[reader] ? 1 : 0);
            Integer write = newestWrite(writes.getValue(), past);
            if (write != null && versions.written(write) != versions.of(read)) {
                boolean overwritten = versions.of(read) == versions.initial(log.keyOf(read));
                for (int seen : returned) {
                    int source = log.transactionOf(seen);
                    overwritten |=
                            seen != write && known(log.transactionOf(write), sessionOf[source]) >= placeOf[source];
                }
                if (versions.misses(read, write, overwritten)) {
                    return write;
                }
            }
        }
        return null;
    }

    /** The newest write among those of a session's first transactions. */
    private @Nullable Integer newestWrite(List<Integer> writes, int transactions) {
        int later = Bisection.first(writes.size(), i -> placeOf[log.transactionOf(writes.get(i))] > transactions);
        return later == 0 ? null : writes.get(later - 1);
    }

    private SessionOrderCheck.Violation violation(int read, int write) {
        int reader = log.transactionOf(read);
        int writer = log.transactionOf(write);
        return new SessionOrderCheck.Violation(
                "missed-cause",
                log.keyPrefix(log.keyOf(read)) + log.name(reader) + " read " + ValueText.of(log.value(read))
                        + ", although the " + versions.verb() + " of " + ValueText.of(log.value(write)) + " by "
                        + log.name(writer) + " was in its causal past and " + versions.supersedes(),
                Arrays.asList(reader, writer));
    }
}
