package dev.orrery.algorithms.file;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The extents of a file as one client sees them. Blocks are written once, so a write does not change any: its own blocks take the place of those
 * that it overwrites.
 */
final class Layout {
    private final long blockBytes;
    private final FileRules rules;
    private List<Extent> extents = new ArrayList<>();
    private long length;

    /** @param extents the extents of the file, as the metadata servers have them */
    Layout(List<Extent> extents, long blockBytes, FileRules rules) {
        this.blockBytes = blockBytes;
        this.rules = rules;
        for (Extent extent : extents) {
            if (extent.isHole()) {
                truncate(length + extent.bytes());
            } else {
                this.extents.add(extent);
                length += extent.bytes();
            }
        }
    }

    /** Returns all extents. */
    List<Extent> extents() {
        return range(0, length);
    }

    /** Returns the extents between two offsets, as far as the file has them. */
    List<Extent> range(long from, long to) {
        List<Extent> found = new ArrayList<>();
        long at = 0;
        for (Extent extent : extents) {
            long begin = Math.max(from, at);
            long end = Math.min(Math.min(to, length), at + extent.bytes());
            if (begin < end) {
                found.add(extent.part(begin - at, end - begin, blockBytes));
            }
            at += extent.bytes();
        }
        return found;
    }

    /** Replaces the bytes from an offset on. A gap between the end of the file and the offset becomes a hole. */
    void write(long offset, Extent extent) {
        if (offset > length) {
            truncate(offset);
        }
        long end = offset + extent.bytes();
        List<Extent> changed = range(0, offset);
        changed.add(extent);
        changed.addAll(range(end, length));
        extents = changed;
        length = Math.max(length, end);
    }

    /** Cuts the file, or adds a hole to it. */
    void truncate(long newLength) {
        if (newLength < length && rules.dropsCutBytes()) {
            extents = range(0, newLength);
        }
        long end = extents.stream().mapToLong(Extent::bytes).sum();
        if (newLength > end) {
            extents.add(Extent.hole(newLength - end));
        }
        length = newLength;
    }

    /** Replaces each extent by another one of the same size. */
    void replaceAll(UnaryOperator<Extent> replacement) {
        extents.replaceAll(replacement);
    }
}
