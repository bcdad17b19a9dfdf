package dev.orrery.algorithms.file;

import dev.orrery.sim.random.Mix;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The identifier of a block, never used again for another one.
 *
 * @param writer the random number of the client incarnation that wrote it
 * @param number its number among the blocks of this writer, from 1
 */
public record BlockId(long writer, long number) {
    /** Returns the position of the block on the ring. */
    public long hash() {
        return Mix.combine(writer, number);
    }

    /** Returns several identifiers as a list of numbers, for commands. */
    static List<Object> toValue(Collection<BlockId> ids) {
        List<Object> numbers = new ArrayList<>(2 * ids.size());
        for (BlockId id : ids) {
            numbers.add(id.writer);
            numbers.add(id.number);
        }
        return numbers;
    }

    /** Returns the identifiers that {@link #toValue} wrote. */
    static List<BlockId> of(@Nullable Object value) {
        List<BlockId> ids = new ArrayList<>();
        List<?> numbers = value instanceof List<?> list ? list : List.of();
        for (int i = 0; i + 1 < numbers.size(); i += 2) {
            if (numbers.get(i) instanceof Long writer && numbers.get(i + 1) instanceof Long number) {
                ids.add(new BlockId(writer, number));
            }
        }
        return ids;
    }

    /** Written out, since sets of very many blocks need it all the time. */
    @Override
    public boolean equals(Object other) {
        return other instanceof BlockId id && id.writer == writer && id.number == number;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(writer) + (int) number;
    }

    @Override
    public String toString() {
        return Long.toUnsignedString(writer >>> 48, 16) + "/" + number;
    }
}
