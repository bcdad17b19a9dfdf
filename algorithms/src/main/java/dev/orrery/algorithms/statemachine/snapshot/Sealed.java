package dev.orrery.algorithms.statemachine.snapshot;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import java.util.zip.CRC32C;

/** An encoded snapshot with its checksum: {@code CRC32C 4 | bytes}. */
public abstract class Sealed {
    private final byte[] bytes;

    protected Sealed(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Returns the encoded snapshot, as bytes that must not be changed. */
    public final byte[] bytes() {
        return bytes;
    }

    /** Returns the checksum, which distinguishes this snapshot from others, even at the same index. */
    public final int checksum() {
        return new ByteReader(bytes).getInt();
    }

    /** Returns the written bytes with their checksum. */
    protected static byte[] seal(ByteWriter content) {
        byte[] bytes = new byte[Integer.BYTES + content.size()];
        System.arraycopy(content.buffer(), 0, bytes, Integer.BYTES, content.size());
        ByteWriter seal = new ByteWriter();
        seal.putInt(crc(bytes));
        System.arraycopy(seal.buffer(), 0, bytes, 0, Integer.BYTES);
        return bytes;
    }

    /**
     * Checks the bytes.
     *
     * @return a reader at the first byte after the checksum
     * @throws IllegalArgumentException if the checksum is wrong
     */
    protected final ByteReader content() {
        ByteReader in = new ByteReader(bytes);
        if (bytes.length < Integer.BYTES || in.getInt() != crc(bytes)) {
            throw new IllegalArgumentException("wrong checksum of a snapshot of " + bytes.length + " bytes");
        }
        return in;
    }

    private static int crc(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, Integer.BYTES, bytes.length - Integer.BYTES);
        return (int) crc.getValue();
    }
}
