package dev.orrery.algorithms.raft;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.algorithms.statemachine.snapshot.Sealed;

/**
 * A snapshot: the state that all entries up to one have led to, which replaces them (§7). Its format on disk and on the wire:
 *
 * <pre>
 *   checksum 4 | last included index 8 | last included term 8 | configuration | state: length 4, bytes
 * </pre>
 *
 * <p>The checksum is the CRC32C of all bytes after it. Servers that take a snapshot at the same index write the same bytes, so
 * that a new leader can continue the transfer of its predecessor.
 */
public final class Snapshot extends Sealed {
    private final long lastIncludedIndex;
    private final long lastIncludedTerm;
    private final Configuration configuration;
    private final byte[] state;

    private Snapshot(byte[] bytes) {
        super(bytes);
        ByteReader in = content();
        lastIncludedIndex = in.getLong();
        lastIncludedTerm = in.getLong();
        configuration = Configuration.readFrom(in);
        state = in.getBytes();
    }

    /** Creates a snapshot of the state and the configuration after the given last entry. */
    static Snapshot of(long lastIncludedIndex, long lastIncludedTerm, Configuration configuration, byte[] state) {
        ByteWriter out = new ByteWriter();
        out.putLong(lastIncludedIndex);
        out.putLong(lastIncludedTerm);
        configuration.writeTo(out);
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

    /** The index of the last entry that it includes. */
    public long lastIncludedIndex() {
        return lastIncludedIndex;
    }

    /** The term of that entry. */
    public long lastIncludedTerm() {
        return lastIncludedTerm;
    }

    /** The latest configuration up to that entry (§7). */
    public Configuration configuration() {
        return configuration;
    }

    /** The sessions and the state machine, as bytes that must not be changed. */
    byte[] state() {
        return state;
    }
}
