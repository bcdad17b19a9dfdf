package dev.orrery.scenarios.history.format;

import com.dynatrace.hash4j.hashing.Hashing;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.check.model.ModelProvider;
import dev.orrery.sim.history.Operation;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A stream of records, as S2 has them: {@code append} of a {@link Batch} answers the number of all records, as {@code check-tail} does, and
 * {@code read} answers {@link Contents}.
 */
public final class StreamModel implements Model<StreamModel.Stream>, ModelProvider {
    public static final String NAME = "stream";
    public static final List<String> OPERATIONS = List.of("append", "check-tail", "read");

    /**
     * Records that are appended together.
     *
     * @param hashes a hash of each record
     * @param expectedTail the number of records that the stream must have; null for any
     * @param fence the fencing token that the stream must have; null for any
     * @param newFence the fencing token that the batch sets; null for none
     */
    public record Batch(
            List<Long> hashes,
            @Nullable Long expectedTail,
            @Nullable String fence,
            @Nullable String newFence) {
        @Override
        public String toString() {
            return hashes.size()
                    + (hashes.size() == 1 ? " record" : " records")
                    + (expectedTail == null ? "" : " after " + expectedTail)
                    + (fence == null ? "" : " with the token " + fence);
        }
    }

    /** The answer to a read: the number of records, and a hash of all of them. */
    public record Contents(long tail, long hash) {
        @Override
        public String toString() {
            return tail + (tail == 1 ? " record" : " records") + " with the hash 0x" + Long.toHexString(hash);
        }
    }

    /** The state of a stream. */
    record Stream(Contents contents, @Nullable String fence) {
        @Override
        public String toString() {
            return contents.toString();
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String description() {
        return "A stream of records, as s2-verification records it: append, check-tail, read.";
    }

    @Override
    public Model<?> model() {
        return this;
    }

    @Override
    public Stream initial() {
        return new Stream(new Contents(0, 0), null);
    }

    @Override
    public @Nullable Stream step(Stream stream, Operation operation) {
        Stream next = operation.input() instanceof Batch batch ? appended(stream, batch) : stream;
        return next != null
                        && (operation.outcome() != Operation.Outcome.OK
                                || Objects.equals(answer(next, operation), operation.output()))
                ? next
                : null;
    }

    /** Returns the stream after a batch; null if its conditions do not hold. */
    private static @Nullable Stream appended(Stream stream, Batch batch) {
        long tail = stream.contents().tail();
        if ((batch.expectedTail() != null && batch.expectedTail() != tail)
                || (batch.fence() != null && !batch.fence().equals(stream.fence()))) {
            return null;
        }
        long hash = stream.contents().hash();
        for (long record : batch.hashes()) {
            byte[] bytes = ByteBuffer.allocate(Long.BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putLong(record)
                    .array();
            hash = Hashing.xxh3_64(hash).hashBytesToLong(bytes);
        }
        return new Stream(
                new Contents(tail + batch.hashes().size(), hash),
                batch.newFence() == null ? stream.fence() : batch.newFence());
    }

    private static Object answer(Stream after, Operation operation) {
        return operation.f().equals("read")
                ? after.contents()
                : (Object) after.contents().tail();
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        return !(operation.input() instanceof Batch);
    }

    @Override
    public String expectedAnswer(Stream stream, Operation operation) {
        Stream next = operation.input() instanceof Batch batch ? appended(stream, batch) : stream;
        return next == null ? "a rejection" : answer(next, operation).toString();
    }
}
