package dev.orrery.sim.check.transaction.registers;

import dev.orrery.sim.check.transaction.inference.Findings;
import dev.orrery.sim.check.transaction.isolation.Anomaly;
import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.check.transaction.log.ValueText;
import dev.orrery.sim.collection.IntArrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds anomalies in single reads of registers: values that were never written, whose transaction failed, that their transaction
 * overwrote, or that the reader itself wrote only later; transactions that contradict themselves; and lost updates.
 */
final class RegisterReadAnomalies {
    private static final int NONE = WriteIndex.NONE;

    private final TransactionLog log;
    private final WriteIndex writes;
    private final Findings findings;

    /** By key: the latest micro-operation on it, of any transaction. */
    private final int[] latest;

    /** By write: the first transaction that read its value and replaced it. */
    private final int[] replacerOf;

    /** By key: the first transaction that read nil and then wrote. */
    private final int[] firstWriterOf;

    RegisterReadAnomalies(TransactionLog log, WriteIndex writes, Findings findings) {
        this.log = log;
        this.writes = writes;
        this.findings = findings;
        this.latest = IntArrays.filled(log.keys(), NONE);
        this.replacerOf = IntArrays.filled(log.micros(), NONE);
        this.firstWriterOf = IntArrays.filled(log.keys(), NONE);
    }

    void find() {
        for (int micro = 0; micro < log.micros(); micro++) {
            if (log.isCommitted(log.transactionOf(micro))) {
                if (log.kind(micro) == Kind.READ) {
                    read(micro);
                } else {
                    write(micro);
                }
                latest[log.keyOf(micro)] = micro;
            }
        }
    }

    private void read(int micro) {
        int transaction = log.transactionOf(micro);
        int before = latest[log.keyOf(micro)];
        Object value = log.value(micro);
        if (before != NONE && log.transactionOf(before) == transaction && !same(log.value(before), value)) {
            findings.add(
                    Anomaly.INTERNAL,
                    () -> log.name(transaction) + " contradicts itself at " + log.describeMicro(micro) + ": "
                            + log.describe(transaction),
                    transaction);
        }
        if (value != null) {
            source(micro, value);
        }
    }

    private void source(int micro, Object value) {
        int key = log.keyOf(micro);
        int reader = log.transactionOf(micro);
        int write = writes.write(key, value);
        int failed = writes.failedWrite(key, value);
        if (write == NONE && failed == NONE) {
            findings.add(Anomaly.GARBAGE_READ, () -> log.describeRead(micro) + ", which was never written", reader);
        } else if (write == NONE) {
            int writer = log.transactionOf(failed);
            findings.add(
                    Anomaly.G1A,
                    () -> log.describeRead(micro) + ", written by " + log.name(writer) + ", which failed",
                    reader,
                    writer);
        } else if (writes.isAmbiguous(key)) {
            return;
        } else if (log.transactionOf(write) == reader && write > micro) {
            findings.add(Anomaly.FUTURE_READ, () -> log.describeRead(micro) + " before it wrote that value", reader);
        } else if (log.transactionOf(write) != reader && !writes.isLastWrite(write)) {
            int writer = log.transactionOf(write);
            findings.add(
                    Anomaly.G1B,
                    () -> log.describeRead(micro) + ", a value that " + log.name(writer)
                            + " wrote and then overwrote itself",
                    reader,
                    writer);
        }
    }

    /** Examines a write: the first one of a transaction to a key that it had read replaces the value read. */
    private void write(int micro) {
        int basis = writes.basisOf(micro);
        int key = log.keyOf(micro);
        boolean first = basis != NONE && latest[key] != NONE && log.kind(latest[key]) == Kind.READ;
        if (!first || writes.isAmbiguous(key)) {
            return;
        }
        int transaction = log.transactionOf(micro);
        if (writes.isInitial(basis)) {
            firstWriterOf[key] = replace(firstWriterOf[key], transaction, basis);
        } else if (log.value(basis) != null) {
            int replaced = writes.write(key, log.value(basis));
            if (replaced != NONE) {
                replacerOf[replaced] = replace(replacerOf[replaced], transaction, basis);
            } else {
                dirtyUpdate(micro, basis);
            }
        }
    }

    private int replace(int other, int transaction, int basis) {
        if (other == NONE || other == transaction) {
            return transaction;
        }
        findings.add(
                Anomaly.LOST_UPDATE,
                () -> log.name(other) + " and " + log.name(transaction) + " both read " + log.key(log.keyOf(basis))
                        + " as " + ValueText.of(log.value(basis)) + " and then wrote to it",
                other,
                transaction);
        return other;
    }

    private void dirtyUpdate(int micro, int basis) {
        int failed = writes.failedWrite(log.keyOf(micro), log.value(basis));
        if (failed != NONE) {
            findings.add(
                    Anomaly.DIRTY_UPDATE,
                    () -> log.describeRead(basis) + ", written by " + log.name(log.transactionOf(failed))
                            + ", which failed, and then wrote " + ValueText.of(log.value(micro)),
                    log.transactionOf(micro),
                    log.transactionOf(failed));
        }
    }

    private static boolean same(@Nullable Object one, @Nullable Object other) {
        return one == null ? other == null : one.equals(other);
    }
}
