package dev.orrery.algorithms.file;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import java.util.Map;
import java.util.TreeMap;

/** The blocks that files have, and the writes that can no longer add any. */
final class UsedBlocks {
    /** By writer: the number of blocks of each extent by the number of its first one. */
    private final Map<Long, TreeMap<Long, Long>> byWriter = new TreeMap<>();
    /** By writer: the highest number of a block that has become part of a file, or never will. */
    private final Map<Long, Long> settled = new TreeMap<>();

    void add(Extent extent) {
        if (extent.isHole()) {
            return;
        }
        // Two parts of an extent that was overwritten in the middle of a block have that block in common.
        byWriter.computeIfAbsent(extent.writer(), first -> new TreeMap<>())
                .merge(extent.first(), extent.count(), Math::max);
        settle(extent.writer(), extent.first() + extent.count() - 1);
    }

    void remove(Extent extent) {
        TreeMap<Long, Long> extents = byWriter.get(extent.writer());
        if (extents != null) {
            extents.remove(extent.first());
        }
    }

    boolean contains(BlockId id) {
        TreeMap<Long, Long> extents = byWriter.get(id.writer());
        Map.Entry<Long, Long> extent = extents == null ? null : extents.floorEntry(id.number());
        return extent != null && id.number() < extent.getKey() + extent.getValue();
    }

    void settle(long writer, long number) {
        settled.merge(writer, number, Math::max);
    }

    boolean isSettled(long writer, long number) {
        return settled.getOrDefault(writer, 0L) >= number;
    }

    /** Encodes the writes that can no longer add blocks; the blocks of files are in the files. */
    void writeSettled(ByteWriter out) {
        out.putMap(settled, out::putLong, out::putLong);
    }

    void readSettled(ByteReader in) {
        in.forEach(() -> settle(in.getLong(), in.getLong()));
    }

    void clear() {
        byWriter.clear();
        settled.clear();
    }
}
