package dev.orrery.sim.check.transaction.lists;

import dev.orrery.sim.check.transaction.inference.Findings;
import dev.orrery.sim.check.transaction.isolation.Anomaly;
import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.check.transaction.log.ValueText;
import dev.orrery.sim.collection.IntArrays;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds anomalies in single reads of lists: elements that were never appended, whose transaction failed, that are duplicates, or
 * that contradict the order of another read; and lists with only some of the appends of a transaction.
 */
final class ListReadAnomalies {
    private static final int NONE = AppendIndex.NONE;

    private final TransactionLog log;
    private final AppendIndex appends;
    private final VersionOrders orders;
    private final Findings findings;

    ListReadAnomalies(TransactionLog log, AppendIndex appends, VersionOrders orders, Findings findings) {
        this.log = log;
        this.appends = appends;
        this.orders = orders;
        this.findings = findings;
    }

    void find() {
        int[] suspect = new int[log.keys()];
        for (int key = 0; key < log.keys(); key++) {
            suspect[key] = firstSuspect(key);
        }
        BitSet intermediate = intermediateAppends();
        for (int micro = 0; micro < log.micros(); micro++) {
            if (orders.isKnownRead(micro)) {
                look(micro, suspect, intermediate);
            }
        }
    }

    /** Examines a read. Anomalies in a prefix that all reads of a key share are reported for the longest one only. */
    private void look(int read, int[] suspect, BitSet intermediate) {
        int key = log.keyOf(read);
        List<?> list = orders.list(read);
        if (orders.versionOf(read) == VersionOrders.NO_VERSION) {
            incompatible(read, orders.longest(key));
            examine(read, list);
        } else if (read == orders.longest(key) && suspect[key] < list.size()) {
            examine(read, list);
        }
        lastElement(read, list, intermediate);
    }

    /** Returns the place of the first element of the longest read without a known append of its own; its length if all have one. */
    private int firstSuspect(int key) {
        if (orders.longest(key) == NONE) {
            return 0;
        }
        Set<@Nullable Object> seen = new LinkedHashSet<>();
        int place = 0;
        for (Object element : orders.list(orders.longest(key))) {
            if (appends.append(key, element) == NONE || !seen.add(TransactionLog.normalize(element))) {
                return place;
            }
            place++;
        }
        return place;
    }

    /** Returns the appends after which the same transaction appended to the same key again. */
    private BitSet intermediateAppends() {
        BitSet intermediate = new BitSet();
        int[] lastAppend = IntArrays.filled(log.keys(), NONE);
        for (int micro = 0; micro < log.micros(); micro++) {
            if (log.kind(micro) == Kind.APPEND) {
                int before = lastAppend[log.keyOf(micro)];
                if (before != NONE && log.transactionOf(before) == log.transactionOf(micro)) {
                    intermediate.set(before);
                    ownOrder(before, micro);
                }
                lastAppend[log.keyOf(micro)] = micro;
            }
        }
        return intermediate;
    }

    /** Checks that two successive appends of a transaction are both in the list, and in that order. */
    private void ownOrder(int before, int append) {
        int key = log.keyOf(append);
        int place = orders.placeOf(append);
        if (!orders.hasOrder(key) || place == VersionOrders.UNREAD || log.hasFailed(log.transactionOf(append))) {
            return;
        }
        if (orders.placeOf(before) == VersionOrders.UNREAD || orders.placeOf(before) > place) {
            int reader = orders.longest(key);
            findings.add(
                    Anomaly.INCOMPATIBLE_ORDER,
                    () -> log.name(log.transactionOf(append)) + " appended " + ValueText.of(log.value(before))
                            + " and then "
                            + ValueText.of(log.value(append)) + " to " + log.key(key) + ", but "
                            + log.describeRead(reader)
                            + ", in which " + ValueText.of(log.value(before)) + " does not precede "
                            + ValueText.of(log.value(append)),
                    log.transactionOf(reader),
                    log.transactionOf(append));
        }
    }

    private void incompatible(int micro, int longest) {
        findings.add(
                Anomaly.INCOMPATIBLE_ORDER,
                () -> log.describeRead(micro) + ", but " + log.describeRead(longest)
                        + ": neither list is a prefix of the other",
                log.transactionOf(micro),
                log.transactionOf(longest));
    }

    private void examine(int micro, List<?> list) {
        int key = log.keyOf(micro);
        Set<@Nullable Object> seen = new LinkedHashSet<>();
        int failed = NONE;
        for (Object element : list) {
            int append = appends.append(key, element);
            if (appends.isAmbiguous(key) && append != NONE) {
                failed = NONE;
            } else if (!seen.add(TransactionLog.normalize(element))) {
                findings.add(
                        Anomaly.DUPLICATE_ELEMENTS,
                        () -> log.describeRead(micro) + ", where " + ValueText.of(element) + " occurs more than once",
                        log.transactionOf(micro));
            } else if (append != NONE) {
                dirtyUpdate(micro, failed, append);
                failed = NONE;
            } else if (appends.failedAppend(key, element) != NONE) {
                failed = appends.failedAppend(key, element);
                aborted(micro, failed);
            } else {
                findings.add(
                        Anomaly.GARBAGE_READ,
                        () -> log.describeRead(micro) + ", but " + ValueText.of(element) + " was never appended",
                        log.transactionOf(micro));
            }
        }
    }

    private void aborted(int read, int failed) {
        findings.add(
                Anomaly.G1A,
                () -> log.describeRead(read) + ", where " + ValueText.of(log.value(failed)) + " was appended by "
                        + log.name(log.transactionOf(failed)) + ", which failed",
                log.transactionOf(read),
                log.transactionOf(failed));
    }

    private void dirtyUpdate(int read, int failed, int append) {
        if (failed != NONE && log.isCommitted(log.transactionOf(append))) {
            findings.add(
                    Anomaly.DIRTY_UPDATE,
                    () -> log.name(log.transactionOf(append)) + " appended " + ValueText.of(log.value(append))
                            + " to " + log.key(log.keyOf(append)) + " after " + ValueText.of(log.value(failed))
                            + " from " + log.name(log.transactionOf(failed)) + ", which failed: "
                            + log.describeRead(read),
                    log.transactionOf(append),
                    log.transactionOf(failed),
                    log.transactionOf(read));
        }
    }

    private void lastElement(int micro, List<?> list, BitSet intermediate) {
        int key = log.keyOf(micro);
        if (list.isEmpty() || appends.isAmbiguous(key)) {
            return;
        }
        int append = appends.append(key, list.get(list.size() - 1));
        if (append == NONE) {
            return;
        }
        boolean own = log.transactionOf(append) == log.transactionOf(micro);
        if (!own && intermediate.get(append)) {
            findings.add(
                    Anomaly.G1B,
                    () -> log.describeRead(micro) + ", without the elements that " + log.name(log.transactionOf(append))
                            + " appended after " + ValueText.of(log.value(append)),
                    log.transactionOf(micro),
                    log.transactionOf(append));
        }
    }
}
