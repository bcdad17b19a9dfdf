package dev.orrery.sim.check.transaction.registers;

import dev.orrery.sim.check.transaction.inference.Findings;
import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.check.transaction.log.ValueText;
import dev.orrery.sim.collection.IntArrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the write of a value to a register; within a transaction, also the read of a key that precedes a write, and the last write.
 *
 * <p>A key to which a value is written twice is ambiguous. Nil is the initial value of each key, so if nil is written too, nothing
 * can be inferred from a read of nil.
 */
final class WriteIndex {
    /** No micro-operation. */
    static final int NONE = -1;

    private final TransactionLog log;
    private final List<Map<@Nullable Object, Integer>> writeOf;
    private final List<Map<@Nullable Object, Integer>> failedWriteOf;
    private final BitSet ambiguous = new BitSet();
    private final BitSet nilWritten = new BitSet();

    /** Reads of committed transactions that precede any other read or write of the same key in the transaction. */
    private final BitSet firstReads = new BitSet();

    /** Writes that are the last one to their key in their transaction. */
    private final BitSet lastWrites = new BitSet();

    /** By write: the first read of its key in its transaction, if it precedes the first write; otherwise {@link #NONE}. */
    private final int[] basisOf;

    WriteIndex(TransactionLog log, Findings findings) {
        this.log = log;
        this.writeOf = log.mapsOfValues();
        this.failedWriteOf = log.mapsOfValues();
        this.basisOf = new int[log.micros()];
        for (int micro = 0; micro < log.micros(); micro++) {
            if (log.kind(micro) == Kind.WRITE) {
                add(micro, findings);
            }
        }
        withinTransactions();
    }

    private void add(int micro, Findings findings) {
        int key = log.keyOf(micro);
        Object value = log.value(micro);
        boolean failed = log.hasFailed(log.transactionOf(micro));
        if (value == null) {
            nilWritten.set(key, nilWritten.get(key) || !failed);
            return;
        }
        if (failed) {
            failedWriteOf.get(key).putIfAbsent(value, micro);
            return;
        }
        Integer other = writeOf.get(key).putIfAbsent(value, micro);
        if (other != null && !ambiguous.get(key)) {
            ambiguous.set(key);
            findings.doubt("operations " + log.transactionOf(other) + " and " + log.transactionOf(micro)
                    + " both write " + ValueText.of(value) + " to " + log.key(key)
                    + ", so it is unknown whose write was read");
        }
    }

    private void withinTransactions() {
        int[] inTransaction = IntArrays.filled(log.keys(), NONE);
        int[] firstRead = new int[log.keys()];
        int[] lastWrite = new int[log.keys()];
        for (int micro = 0; micro < log.micros(); micro++) {
            int key = log.keyOf(micro);
            int transaction = log.transactionOf(micro);
            if (inTransaction[key] != transaction) {
                inTransaction[key] = transaction;
                firstRead[key] = NONE;
                lastWrite[key] = NONE;
            }
            if (log.kind(micro) == Kind.WRITE) {
                if (lastWrite[key] != NONE) {
                    lastWrites.clear(lastWrite[key]);
                }
                lastWrites.set(micro);
                lastWrite[key] = micro;
                basisOf[micro] = firstRead[key];
            } else if (firstRead[key] == NONE && lastWrite[key] == NONE && log.isCommitted(transaction)) {
                firstRead[key] = micro;
                firstReads.set(micro);
            }
        }
    }

    /** Returns the write of this value to this key that took effect or may have, or {@link #NONE}. */
    int write(int key, @Nullable Object value) {
        return writeOf.get(key).getOrDefault(value, NONE);
    }

    /** Returns the write of this value to this key that failed, or {@link #NONE}. */
    int failedWrite(int key, @Nullable Object value) {
        return failedWriteOf.get(key).getOrDefault(value, NONE);
    }

    /** Returns whether a value was written to this key twice, so that nothing can be inferred from the key. */
    boolean isAmbiguous(int key) {
        return ambiguous.get(key);
    }

    /** Returns whether a read returned the initial value. */
    boolean isInitial(int read) {
        return log.value(read) == null && !nilWritten.get(log.keyOf(read));
    }

    /** Returns whether this is the first read of a key in a committed transaction, before any write to it. */
    boolean isFirstRead(int micro) {
        return firstReads.get(micro);
    }

    /** Returns whether this is the last write of its transaction to its key. */
    boolean isLastWrite(int micro) {
        return lastWrites.get(micro);
    }

    /** Returns whether this write created a version. A delete does too, but its readers are unknown. */
    boolean isVersion(int micro) {
        return log.kind(micro) == Kind.WRITE && isLastWrite(micro) && !isAmbiguous(log.keyOf(micro));
    }

    /** Returns the first read of the same key in the same transaction, if it precedes all writes to it; otherwise {@link #NONE}. */
    int basisOf(int write) {
        return basisOf[write];
    }
}
