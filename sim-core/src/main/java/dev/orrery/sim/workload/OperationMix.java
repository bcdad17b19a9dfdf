package dev.orrery.sim.workload;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.random.RandomStream;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** The relative frequency of each operation as an integer weight, such as {@code read 60, write 30, cas 10}. */
@API(status = STABLE, since = "0.1.0")
public final class OperationMix {
    private static final long MAX_PARTS = 1_000_000;

    private final Map<String, Long> parts;
    private final long total;

    /**
     * Creates a mix.
     *
     * @param parts weights by operation, each from 0 to 1,000,000 and not all 0
     * @throws IllegalArgumentException if an argument is out of range
     */
    public OperationMix(Map<String, Long> parts) {
        this.parts = new LinkedHashMap<>(parts);
        long sum = 0;
        for (Map.Entry<String, Long> part : parts.entrySet()) {
            long share = part.getValue();
            if (share < 0 || share > MAX_PARTS) {
                throw new IllegalArgumentException(
                        "weight of " + part.getKey() + " must be from 0 to " + MAX_PARTS + ", not " + share);
            }
            sum += share;
        }
        if (sum == 0) {
            throw new IllegalArgumentException("at least one operation in a mix must have a weight greater than 0");
        }
        this.total = sum;
    }

    /** Returns a mix of one operation, whose weight must be greater than 0. */
    @API(status = API.Status.INTERNAL)
    public static OperationMix of(String operation, long weight) {
        return new OperationMix(Collections.singletonMap(operation, weight));
    }

    /** Returns this mix with one more operation. */
    @API(status = API.Status.INTERNAL)
    public OperationMix and(String operation, long weight) {
        Map<String, Long> more = parts();
        more.put(operation, weight);
        return new OperationMix(more);
    }

    /** Returns a random operation. Nearly always consumes one random value. */
    public String pick(RandomStream random) {
        long place = random.below(total);
        for (Map.Entry<String, Long> part : parts.entrySet()) {
            place -= part.getValue();
            if (place < 0) {
                return part.getKey();
            }
        }
        throw new AssertionError("the parts add up to " + total);
    }

    /** Returns the weights by operation, in the given order. */
    public Map<String, Long> parts() {
        return new LinkedHashMap<>(parts);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof OperationMix that && parts.equals(that.parts);
    }

    @Override
    public int hashCode() {
        return parts.hashCode();
    }

    @Override
    public String toString() {
        return parts.entrySet().stream()
                .map(part -> part.getKey() + " " + part.getValue())
                .collect(Collectors.joining(", "));
    }
}
