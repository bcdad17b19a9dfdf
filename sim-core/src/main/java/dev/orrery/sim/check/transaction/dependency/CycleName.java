package dev.orrery.sim.check.transaction.dependency;

import java.util.List;
import java.util.Locale;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The common names of cycles, such as "write skew", as opposed to Adya's codes (Berenson and others, A Critique of ANSI SQL
 * Isolation Levels, SIGMOD 1995; Cerone, Bernardi and Gotsman, CONCUR 2015, for the long fork).
 */
public enum CycleName {
    DIRTY_WRITE_OR_READ_SKEW,
    DIRTY_WRITE,
    CIRCULAR_INFORMATION_FLOW,
    READ_SKEW,
    LOST_UPDATE,
    WRITE_SKEW,
    STALE_READ,
    LONG_FORK;

    /** Returns the name in words, such as {@code write skew}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /**
     * Returns the common name of a cycle; null if its shape has none.
     *
     * @param keyOf the key of a data dependency, by the evidence of its edge
     */
    public static @Nullable CycleName of(Cycle cycle, IntUnaryOperator keyOf) {
        boolean oneKey = cycle.steps().stream()
                        .mapToInt(Cycle.Step::evidence)
                        .map(keyOf)
                        .distinct()
                        .count()
                == 1;
        boolean oneWitness =
                cycle.steps().stream().map(Cycle.Step::witness).distinct().count() == 1;
        List<Edge> edges = cycle.steps().stream().map(CycleName::edge).sorted().toList();
        if (edges.size() == 4) {
            boolean alternates =
                    edge(cycle.steps().get(0)) == edge(cycle.steps().get(2));
            return alternates && edges.equals(List.of(Edge.READ, Edge.READ, Edge.ANTI, Edge.ANTI)) ? LONG_FORK : null;
        }
        if (edges.size() != 2) {
            return null;
        }
        Edge other = edges.get(1);
        return switch (edges.get(0)) {
            case ORDER -> other == Edge.ANTI || other == Edge.ANTI_BY_TIME ? STALE_READ : null;
            case WRITE -> other == Edge.WRITE ? DIRTY_WRITE : other == Edge.ANTI && oneKey ? LOST_UPDATE : null;
            // One reader saw a value of each writer: the values were mixed either by the writes or by the reads.
            case WITNESSED_WRITE -> other == Edge.WITNESSED_WRITE && oneWitness ? DIRTY_WRITE_OR_READ_SKEW : null;
            case READ ->
                other == Edge.READ ? CIRCULAR_INFORMATION_FLOW : other == Edge.ANTI && !oneKey ? READ_SKEW : null;
            case ANTI -> other != Edge.ANTI ? null : oneKey ? LOST_UPDATE : WRITE_SKEW;
            case ANTI_BY_TIME, OTHER -> null;
        };
    }

    /** The kinds of dependency that the names distinguish. */
    private enum Edge {
        ORDER,
        WRITE,
        /** Only other transactions show the order of the two versions. */
        WITNESSED_WRITE,
        READ,
        ANTI,
        ANTI_BY_TIME,
        OTHER
    }

    private static Edge edge(Cycle.Step step) {
        boolean isOnlyTried = step.witness() == Cycle.NONE;
        return switch (step.dependency()) {
            case WW, WW_UNKNOWN -> Edge.WRITE;
            case WR -> Edge.READ;
            case RW -> Edge.ANTI;
            case PROCESS, REAL_TIME -> Edge.ORDER;
            case RW_BY_TIME -> Edge.ANTI_BY_TIME;
            case RW_FORCED -> isOnlyTried ? Edge.OTHER : Edge.ANTI;
            case WW_FORCED -> isOnlyTried ? Edge.OTHER : Edge.WITNESSED_WRITE;
            case WW_BY_TIME, AUXILIARY -> Edge.OTHER;
        };
    }
}
