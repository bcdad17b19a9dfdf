package dev.orrery.sim.check.session;

import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The numbered versions of all keys: the initial one of each key, and one for each write that may have taken effect. Subclasses
 * know which version a read saw, and part of the order of versions.
 */
abstract class Versions {
    /** Stands for an unknown version. */
    static final int NONE = -1;

    /** Receives pairs of versions whose order is known. */
    interface Order {
        /**
         * Reports that one version precedes another one of the same key.
         *
         * @param why an operation that shows it; null if the order comes from the system, or the earlier version is the initial one
         */
        void before(int earlier, int later, @Nullable Integer why);
    }

    private final TransactionLog log;

    Versions(TransactionLog log) {
        this.log = log;
    }

    final TransactionLog log() {
        return log;
    }

    /** The number of version numbers; some may be unused. */
    final int count() {
        return log.keys() + log.micros();
    }

    /** The initial version of a key. */
    final int initial(int key) {
        return key;
    }

    /** The version that a write created. */
    final int written(int write) {
        return log.keys() + write;
    }

    /** The write that created a version, or {@link #NONE} for an initial one. */
    final int writeOf(int version) {
        return version - log.keys() < 0 ? NONE : version - log.keys();
    }

    /** The key of a version. */
    final int keyOf(int version) {
        return writeOf(version) == NONE ? version : log.keyOf(writeOf(version));
    }

    /** The version that a micro-operation of a committed transaction saw or created, or {@link #NONE}. */
    final int of(int micro) {
        if (!log.isCommitted(log.transactionOf(micro))) {
            return NONE;
        }
        return log.kind(micro) == Kind.READ ? read(micro) : written(micro);
    }

    /** The version that a read of a committed transaction saw, or {@link #NONE}. */
    abstract int read(int micro);

    /** Returns whether the writes that a read returned are known. */
    boolean isKnown(int read) {
        return of(read) != NONE;
    }

    /** The writes that a read has seen: by default those that it returned. */
    IntStream seen(int read) {
        return returned(read);
    }

    /** Returns the writes that created the versions that a read returned. */
    IntStream returned(int read) {
        int write = writeOf(of(read));
        return write == NONE ? IntStream.empty() : IntStream.of(write);
    }

    /** Whether a write created a newer version than an earlier write of its session. */
    boolean isNewer(int write, int before) {
        return true;
    }

    /** The reason why the version that some read saw is unknown; null if all are known. */
    abstract @Nullable String doubt();

    /** Reports the known order of versions, without the guarantees. */
    abstract void order(Order order);

    /**
     * Whether a read misses a write in its causal past.
     *
     * @param overwritten whether the version that the read saw was in the causal past of the write
     */
    abstract boolean misses(int read, int write, boolean overwritten);

    /** The reason why the read should have seen the write, to follow "was in its causal past and". */
    abstract String supersedes();

    /** The verb for a write: {@code append} or {@code write}. */
    abstract String verb();
}
