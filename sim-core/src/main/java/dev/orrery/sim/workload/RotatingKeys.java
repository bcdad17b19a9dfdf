package dev.orrery.sim.workload;

import dev.orrery.sim.system.Option;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/** The keys that all clients currently use. As in Jepsen, a new key replaces a key that has been written often enough. */
public final class RotatingKeys {
    /** The option that turns the rotation on. */
    public static final Option<Long> WRITES_PER_KEY = Option.count(
            "writes-per-key",
            0,
            0,
            1_000_000_000,
            "Number of writes after which all clients switch from a key to a new key, as in Jepsen. With 0, this does not happen.");

    private final long limit;
    private final int count;
    private final long[] keys;
    private final long[] writes;
    private long unused;

    /** Starts with the keys of a workload that has the option {@link #WRITES_PER_KEY}. */
    public RotatingKeys(WorkloadConfig config) {
        limit = config.options().get(WRITES_PER_KEY);
        count = config.keys().count();
        keys = LongStream.range(0, limit == 0 ? 0 : count).toArray();
        writes = new long[keys.length];
        unused = count;
    }

    /** Returns whether keys are ever replaced. */
    public boolean rotates() {
        return limit > 0;
    }

    /** Returns the key that has replaced one of the initial keys, and counts a write to it. */
    public long use(int initial, boolean isWrite) {
        if (!rotates()) {
            return initial;
        }
        long key = keys[initial];
        if (isWrite && ++writes[initial] == limit) {
            keys[initial] = unused++;
            writes[initial] = 0;
        }
        return key;
    }

    /** Returns the current keys. */
    public List<Long> current() {
        return rotates() ? Arrays.stream(keys).boxed().toList() : all();
    }

    /** Returns all keys that have been in use. */
    public List<Long> all() {
        return LongStream.range(0, unused).boxed().toList();
    }
}
