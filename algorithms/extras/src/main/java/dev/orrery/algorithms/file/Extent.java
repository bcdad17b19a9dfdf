package dev.orrery.algorithms.file;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Consecutive bytes of a file: those of blocks with consecutive numbers, or a hole, to which nothing was written.
 *
 * @param writer the writer of the blocks
 * @param first the number of the first block
 * @param count the number of blocks; 0 for a hole
 * @param bytes the number of bytes in the file
 * @param skipped the number of bytes at the beginning of the first block that are not in the file any more
 */
public record Extent(long writer, long first, long count, long bytes, long skipped) {
    /** Creates an extent that begins with its first block. */
    public Extent(long writer, long first, long count, long bytes) {
        this(writer, first, count, bytes, 0);
    }

    static Extent hole(long bytes) {
        return new Extent(0, 0, 0, bytes);
    }

    boolean isHole() {
        return count == 0;
    }

    /** Returns a part of the extent, with only those blocks that it needs. */
    Extent part(long from, long size, long blockBytes) {
        if (size == bytes) {
            return this;
        }
        if (isHole()) {
            return hole(size);
        }
        long begin = skipped + from;
        long skippedBlocks = begin / blockBytes;
        long blocks = (begin + size - 1) / blockBytes - skippedBlocks + 1;
        return new Extent(writer, first + skippedBlocks, blocks, size, begin % blockBytes);
    }

    /** Returns an extent of blocks whose numbers are higher. */
    Extent shifted(long shift) {
        return new Extent(writer, first + shift, count, bytes, skipped);
    }

    /** Returns the identifiers of the blocks, in order. */
    public List<BlockId> blocks() {
        List<BlockId> ids = new ArrayList<>((int) count);
        for (long i = 0; i < count; i++) {
            ids.add(new BlockId(writer, first + i));
        }
        return ids;
    }

    /** Adds the extent to the numbers of a command or an answer. A negative count announces that the number of skipped bytes follows. */
    void addTo(List<Object> numbers) {
        numbers.add(writer);
        numbers.add(first);
        numbers.add(skipped == 0 ? count : -count);
        numbers.add(bytes);
        if (skipped != 0) {
            numbers.add(skipped);
        }
    }

    /** Returns the extents that {@link #addTo} has added to some numbers, after those that stand before them. */
    static List<Extent> listOf(List<?> numbers, int before) {
        List<Extent> extents = new ArrayList<>((numbers.size() - before) / 4);
        int at = before;
        while (at + 3 < numbers.size()) {
            long count = (Long) numbers.get(at + 2);
            long skipped = count < 0 ? (Long) numbers.get(at + 4) : 0;
            extents.add(new Extent(
                    (Long) numbers.get(at),
                    (Long) numbers.get(at + 1),
                    Math.abs(count),
                    (Long) numbers.get(at + 3),
                    skipped));
            at += count < 0 ? 5 : 4;
        }
        return extents;
    }

    /** Encodes the extent like {@link #addTo}. */
    void write(ByteWriter out) {
        out.putLong(writer);
        out.putLong(first);
        out.putLong(skipped == 0 ? count : -count);
        out.putLong(bytes);
        if (skipped != 0) {
            out.putLong(skipped);
        }
    }

    static Extent read(ByteReader in) {
        long writer = in.getLong();
        long first = in.getLong();
        long count = in.getLong();
        long bytes = in.getLong();
        return new Extent(writer, first, Math.abs(count), bytes, count < 0 ? in.getLong() : 0);
    }
}
