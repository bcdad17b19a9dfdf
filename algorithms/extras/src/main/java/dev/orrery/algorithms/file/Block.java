package dev.orrery.algorithms.file;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.sim.random.Mix;
import org.jspecify.annotations.Nullable;

/**
 * A block. In place of its data it has a mark, which tells whose data it is, and a size, which counts on disks and links.
 *
 * @param piece the number of the append that wrote it
 * @param offset its first byte among those of the append
 * @param size number of bytes, at least 1
 * @param checksum the checksum that the writer has computed
 */
public record Block(BlockId id, long piece, long offset, long size, long checksum) {
    /** The number of bytes that stand for a block on a disk. */
    static final int ENCODED_BYTES = 6 * Long.BYTES;

    /** Creates a block with its checksum. */
    static Block of(BlockId id, long piece, long offset, long size) {
        return new Block(id, piece, offset, size, checksum(id, piece, offset, size));
    }

    /** Returns whether the block is as its writer has written it. */
    boolean isWhole() {
        return checksum == checksum(id, piece, offset, size);
    }

    private static long checksum(BlockId id, long piece, long offset, long size) {
        return Mix.combine(Mix.combine(Mix.combine(id.hash(), piece), offset), size);
    }

    /** Encodes the block: {@code writer 8 | number 8 | piece 8 | offset 8 | size 8 | checksum 8}. */
    byte[] toBytes() {
        ByteWriter out = new ByteWriter();
        out.putLong(id.writer());
        out.putLong(id.number());
        out.putLong(piece);
        out.putLong(offset);
        out.putLong(size);
        out.putLong(checksum);
        return out.toByteArray();
    }

    /** Decodes a block, which may be damaged; null if there are too few bytes. */
    static @Nullable Block of(byte[] bytes) {
        if (bytes.length < ENCODED_BYTES) {
            return null;
        }
        ByteReader in = new ByteReader(bytes);
        return new Block(
                new BlockId(in.getLong(), in.getLong()), in.getLong(), in.getLong(), in.getLong(), in.getLong());
    }
}
