package dev.orrery.algorithms.file.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive bytes of a file that one operation has written, or a hole.
 *
 * @param piece the written data: a text, or the number of the operation in its place; null for a hole
 * @param from the first byte, counted from the beginning of the piece; 0 for a hole
 * @param bytes the number of bytes
 */
public record Part(@Nullable Object piece, long from, long bytes) {
    /** Adds a part to others, and joins it with the last one if it continues it. */
    public static void add(Part part, List<Part> parts) {
        Part last = parts.isEmpty() ? null : parts.get(parts.size() - 1);
        boolean continues = last != null
                && Objects.equals(last.piece, part.piece)
                && (part.piece == null || (part.from > 0 && last.from + last.bytes == part.from));
        if (continues && last != null) {
            parts.set(parts.size() - 1, new Part(last.piece, last.from, last.bytes + part.bytes));
        } else if (part.bytes != 0) {
            parts.add(part);
        }
    }

    /** Returns some bytes of this part, counted from its first one. */
    Part part(long begin, long end) {
        return new Part(piece, piece == null ? 0 : from + begin, end - begin);
    }

    /** Returns the pieces of some parts, as the answer to a read of a whole file. */
    public static List<@Nullable Object> pieces(List<Part> parts) {
        List<@Nullable Object> pieces = new ArrayList<>(parts.size());
        parts.forEach(part -> pieces.add(part.piece));
        return pieces;
    }

    /** Returns the parts as the answer to a read of some bytes: a list {@code [piece from bytes]} for each. */
    public static List<Object> toValue(List<Part> parts) {
        List<Object> value = new ArrayList<>(parts.size());
        parts.forEach(part -> value.add(Arrays.asList(part.piece, part.from, part.bytes)));
        return value;
    }
}
