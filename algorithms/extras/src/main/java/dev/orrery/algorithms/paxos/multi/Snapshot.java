package dev.orrery.algorithms.paxos.multi;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.algorithms.statemachine.snapshot.Sealed;

/**
 * A snapshot: the state that the values of all instances up to one have led to, which replaces them. Its format is {@code checksum 4 |
 * last instance 8 | state: length 4, bytes}; replicas that take one at the same instance write the same bytes.
 */
final class Snapshot extends Sealed {
    private final long lastInstance;
    private final byte[] state;

    private Snapshot(byte[] bytes) {
        super(bytes);
        ByteReader in = content();
        lastInstance = in.getLong();
        state = in.getBytes();
    }

    static Snapshot of(long lastInstance, byte[] state) {
        ByteWriter out = new ByteWriter();
        out.putLong(lastInstance);
        out.putBytes(state);
        return new Snapshot(seal(out));
    }

    /**
     * Reads a snapshot.
     *
     * @param bytes kept without a copy, so they must not change any more
     * @throws IllegalArgumentException if they are not a complete, undamaged snapshot
     */
    static Snapshot read(byte[] bytes) {
        return new Snapshot(bytes);
    }

    /** The last instance that it includes. */
    long lastInstance() {
        return lastInstance;
    }

    /** The sessions and the state machine, as bytes that must not be changed. */
    byte[] state() {
        return state;
    }
}
