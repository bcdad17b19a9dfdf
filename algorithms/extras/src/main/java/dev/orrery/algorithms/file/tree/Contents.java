package dev.orrery.algorithms.file.tree;

import dev.orrery.sim.check.model.PersistentList;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The immutable contents of a file. An append takes constant time. */
public final class Contents {
    /** The contents of an empty file. */
    public static final Contents EMPTY = new Contents(PersistentList.EMPTY, PersistentList.EMPTY, 0);

    /** The pieces of all parts, which are the answer to a read. */
    private final PersistentList pieces;

    private final PersistentList parts;
    private final long length;

    private Contents(PersistentList pieces, PersistentList parts, long length) {
        this.pieces = pieces;
        this.parts = parts;
        this.length = length;
    }

    /** Returns the contents that consist of some parts. */
    public static Contents of(List<Part> parts) {
        Contents contents = EMPTY;
        for (Part part : parts) {
            contents = contents.with(part);
        }
        return contents;
    }

    private Contents with(Part part) {
        return new Contents(pieces.with(part.piece()), parts.with(part), length + part.bytes());
    }

    /** Returns the number of bytes. */
    public long length() {
        return length;
    }

    /** Adds a piece at the end. */
    public Contents append(@Nullable Object piece, long bytes) {
        return with(new Part(piece, 0, bytes));
    }

    /** Writes a piece at an offset. A gap between the end and the offset becomes a hole. */
    public Contents write(long offset, @Nullable Object piece, long bytes) {
        if (bytes == 0) {
            return this;
        }
        List<Part> changed = range(0, offset);
        if (offset > length) {
            Part.add(new Part(null, 0, offset - length), changed);
        }
        Part.add(new Part(piece, 0, bytes), changed);
        range(offset + bytes, length).forEach(part -> Part.add(part, changed));
        return of(changed);
    }

    /** Cuts the contents, or adds a hole. */
    public Contents truncate(long newLength) {
        List<Part> changed = range(0, newLength);
        if (newLength > length) {
            Part.add(new Part(null, 0, newLength - length), changed);
        }
        return of(changed);
    }

    /** Returns the parts between two offsets, as far as there are any. */
    public List<Part> range(long from, long to) {
        List<Part> found = new ArrayList<>();
        long at = 0;
        for (Object element : parts) {
            if (element instanceof Part part) {
                long begin = Math.max(from, at);
                long end = Math.min(to, at + part.bytes());
                if (begin < end) {
                    found.add(part.part(begin - at, end - at));
                }
                at += part.bytes();
            }
        }
        return found;
    }

    /** Returns the number of bytes of a piece: the length of a text, or the given number; by default 1. */
    static long size(@Nullable Object piece, @Nullable Object given) {
        return given instanceof Long bytes ? bytes : piece instanceof String text ? text.length() : 1;
    }

    /** Returns whether an answer to a read has these contents: a list of all pieces, or one text. */
    boolean areReadAs(@Nullable Object answer) {
        if (answer instanceof String text) {
            return text.equals(text(range(0, length)));
        }
        return answer == null ? pieces.size() == 0 : answer instanceof List<?> list && pieces.hasElements(list);
    }

    /** Returns the text of some parts, with a NUL character for each byte of a hole; null if they are not texts. */
    public static @Nullable String text(List<Part> parts) {
        StringBuilder text = new StringBuilder();
        for (Part part : parts) {
            if (part.piece() instanceof String piece) {
                text.append(piece, (int) part.from(), (int) (part.from() + part.bytes()));
            } else if (part.piece() == null && part.bytes() < Integer.MAX_VALUE) {
                text.append("\0".repeat((int) part.bytes()));
            } else {
                return null;
            }
        }
        return text.toString();
    }

    /** Describes some parts: a text in quotes, or a list as in an answer. */
    public static String describe(List<Part> parts) {
        boolean isText = parts.stream().anyMatch(part -> part.piece() instanceof String);
        String text = isText ? text(parts) : null;
        return text == null ? Part.toValue(parts).toString() : '"' + text + '"';
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Contents that && parts.equals(that.parts);
    }

    @Override
    public int hashCode() {
        return parts.hashCode();
    }

    /** Lists the pieces. */
    @Override
    public String toString() {
        return pieces.toString();
    }
}
