package dev.orrery.sim.check.session;

import dev.orrery.sim.check.Witness;
import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.check.transaction.log.ValueText;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The versions of registers, each identified by its value. Their order is known from the {@link Witness}. Without it, only the
 * initial version is known to come first, and the versions that a compare-and-set replaced to precede the new ones.
 */
class RegisterVersions extends Versions {
    private final List<Map<@Nullable Object, Integer>> writeOf;
    private final BitSet ambiguous = new BitSet();
    private final WitnessedOrder witnessed;
    private @Nullable String doubt;

    RegisterVersions(TransactionLog log, Witness witness) {
        super(log);
        writeOf = log.mapsOfValues();
        for (int micro = 0; micro < log.micros(); micro++) {
            if (log.kind(micro) != Kind.READ && !log.hasFailed(log.transactionOf(micro))) {
                Integer other = writeOf.get(log.keyOf(micro)).put(log.value(micro), micro);
                if (other != null && log.value(micro) != null) {
                    ambiguous.set(log.keyOf(micro));
                    doubt = doubt == null ? doubt(micro, other) : doubt;
                }
            }
        }
        witnessed = new WitnessedOrder(this, witness);
    }

    private String doubt(int write, int other) {
        String who = log().name(log().transactionOf(other)) + " and " + log().name(log().transactionOf(write))
                + " both wrote";
        return log().keyPrefix(log().keyOf(write)) + who + " " + ValueText.of(log().value(write))
                + ", so a read does not show which write it saw";
    }

    @Override
    @Nullable
    String doubt() {
        return doubt;
    }

    @Override
    final int read(int micro) {
        int key = log().keyOf(micro);
        if (ambiguous.get(key)) {
            return NONE;
        }
        if (log().value(micro) == null) {
            return writeOf.get(key).containsKey(null) ? NONE : initial(key);
        }
        int write = source(key, log().value(micro));
        return write == NONE ? NONE : written(write);
    }

    /** Returns the only write of a value to a key, or {@link #NONE}. */
    final int source(int key, @Nullable Object value) {
        return value == null || ambiguous.get(key) ? NONE : writeOf.get(key).getOrDefault(value, NONE);
    }

    final boolean isAmbiguous(int key) {
        return ambiguous.get(key);
    }

    @Override
    void order(Order order) {
        int[] latest = IntStream.range(0, log().keys()).map(this::initial).toArray();
        for (int write : witnessed.writes()) {
            int key = log().keyOf(write);
            order.before(latest[key], written(write), null);
            latest[key] = written(write);
        }
        for (int micro = 0; micro < log().micros(); micro++) {
            if (log().kind(micro) == Kind.READ || witnessed.isKnown(log().keyOf(micro))) {
                continue;
            }
            order.before(initial(log().keyOf(micro)), written(micro), null);
            boolean isReplacement =
                    log().operation(log().transactionOf(micro)).f().equals("cas");
            if (isReplacement && of(micro) != NONE && of(micro - 1) != NONE) {
                order.before(of(micro - 1), of(micro), log().transactionOf(micro));
            }
        }
    }

    @Override
    boolean misses(int read, int write, boolean overwritten) {
        return overwritten;
    }

    @Override
    String supersedes() {
        return "came after what it read";
    }

    @Override
    String verb() {
        return "write";
    }

    /**
     * The order of the writes according to the {@link Witness}. It is ignored for a key where it does not explain the reads. It
     * explains them if each version that was acknowledged or read has a place, and each read with a place saw the latest version
     * before it.
     */
    static final class WitnessedOrder {
        private final List<Integer> writes;
        private final BitSet keys = new BitSet();

        WitnessedOrder(Versions versions, Witness witness) {
            TransactionLog log = versions.log();
            List<Integer> placed = IntStream.range(0, log.micros())
                    .filter(micro -> !log.hasFailed(log.transactionOf(micro)))
                    .filter(micro -> witness.placeOf(log.transactionOf(micro)) != Witness.NOWHERE)
                    .boxed()
                    .sorted(Comparator.comparingLong(micro -> witness.placeOf(log.transactionOf(micro))))
                    .toList();
            int[] latest = IntStream.range(0, log.keys()).map(versions::initial).toArray();
            BitSet known = new BitSet();
            keys.set(0, log.keys());
            for (int micro : placed) {
                int key = log.keyOf(micro);
                if (log.kind(micro) != Kind.READ) {
                    latest[key] = versions.written(micro);
                    known.set(latest[key]);
                } else if (log.isCommitted(log.transactionOf(micro)) && versions.of(micro) != latest[key]) {
                    keys.clear(key);
                }
            }
            for (int micro = 0; micro < log.micros(); micro++) {
                int version = versions.of(micro);
                if (version != Versions.NONE && versions.writeOf(version) != Versions.NONE && !known.get(version)) {
                    keys.clear(log.keyOf(micro));
                }
            }
            writes = placed.stream()
                    .filter(micro -> log.kind(micro) != Kind.READ && keys.get(log.keyOf(micro)))
                    .toList();
        }

        /** Whether the order of all versions of a key is known. */
        boolean isKnown(int key) {
            return keys.get(key);
        }

        /** The writes to all keys with a known order, in that order. */
        List<Integer> writes() {
            return writes;
        }
    }
}
