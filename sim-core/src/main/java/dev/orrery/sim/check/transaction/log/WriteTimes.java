package dev.orrery.sim.check.transaction.log;

import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An index of writes by key, value and completion, which shows what a read can have seen. A delete is a write of nil. */
public final class WriteTimes {
    private final TransactionLog log;
    private final Map<List<@Nullable Object>, NavigableMap<Integer, Integer>> writers = new LinkedHashMap<>();

    /** Indexes all writes that may have taken effect. */
    public WriteTimes(TransactionLog log) {
        this.log = log;
        for (int micro = 0; micro < log.micros(); micro++) {
            int writer = log.transactionOf(micro);
            if (log.kind(micro) == Kind.WRITE && !log.hasFailed(writer)) {
                // A write with an unknown outcome can take effect at any later time.
                int end = log.isCommitted(writer) ? log.completedAt(writer) : Integer.MAX_VALUE - writer;
                writers.computeIfAbsent(Arrays.asList(log.keyOf(micro), log.value(micro)), first -> new TreeMap<>())
                        .put(end, writer);
            }
        }
    }

    /** Returns whether real time allows that a write of the value took effect between a write and a read of the same key. */
    public boolean fitsBetween(@Nullable Object value, int write, int read) {
        NavigableMap<Integer, Integer> byEnd = writers.get(Arrays.asList(log.keyOf(read), value));
        if (byEnd == null || !log.isTimed()) {
            return byEnd != null;
        }
        int reader = log.transactionOf(read);
        for (int writer : byEnd.tailMap(log.invokedAt(log.transactionOf(write))).values()) {
            if (writer != reader && log.invokedAt(writer) < log.completedAt(reader)) {
                return true;
            }
        }
        return false;
    }
}
