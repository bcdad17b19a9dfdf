package dev.orrery.sim.check.transaction.dependency;

import dev.orrery.sim.check.transaction.isolation.Anomaly;
import java.util.Locale;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    private String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /**
     * Adds the name of an anomaly to a sentence: {@code write skew (G2-item): …}. The common name is the one that the sentence begins
     * with, or else that of the anomaly.
     */
    public static String withCode(Anomaly anomaly, String sentence) {
        return Stream.of(values())
                .map(CycleName::text)
                .filter(name -> sentence.startsWith(name + ": "))
                .findFirst()
                .map(name -> name + " (" + anomaly.text() + ")" + sentence.substring(name.length()))
                .orElse((anomaly.commonName().isEmpty()
                                ? anomaly.text()
                                : anomaly.commonName() + " (" + anomaly.text() + ")")
                        + ": " + sentence);
    }

    /**
     * Starts a sentence about a cycle with its common name, if its shape has one.
     *
     * @param keyOf the key of a data dependency, by the evidence of its edge
     */
    public static String withName(Cycle cycle, IntUnaryOperator keyOf, String sentence) {
        boolean oneKey = cycle.steps().stream()
                        .mapToInt(Cycle.Step::evidence)
                        .map(keyOf)
                        .distinct()
                        .count()
                == 1;
        boolean oneWitness =
                cycle.steps().stream().map(Cycle.Step::witness).distinct().count() == 1;
        String shape = cycle.steps().stream().map(CycleName::letter).collect(Collectors.joining());
        CycleName name = ofShape(shape, oneKey, oneWitness);
        return name == null ? sentence : name.text() + ": " + sentence;
    }

    private static @Nullable CycleName ofShape(String shape, boolean oneKey, boolean oneWitness) {
        return switch (shape) {
            case "ww" -> DIRTY_WRITE;
            // One reader saw a value of each writer: the values were mixed either by the writes or by the reads.
            case "WW" -> oneWitness ? DIRTY_WRITE_OR_READ_SKEW : null;
            case "rr" -> CIRCULAR_INFORMATION_FLOW;
            case "ra", "ar" -> oneKey ? null : READ_SKEW;
            case "wa", "aw" -> oneKey ? LOST_UPDATE : null;
            case "aa" -> oneKey ? LOST_UPDATE : WRITE_SKEW;
            case "oa", "ao", "oA", "Ao" -> STALE_READ;
            case "rara", "arar" -> LONG_FORK;
            default -> null;
        };
    }

    /** Returns a letter for the kind of a dependency; a capital if only other transactions show the order of versions. */
    private static String letter(Cycle.Step step) {
        boolean isOnlyTried = step.witness() == Cycle.NONE;
        return switch (step.dependency()) {
            case WW, WW_UNKNOWN -> "w";
            case WR -> "r";
            case RW -> "a";
            case PROCESS, REAL_TIME -> "o";
            case RW_BY_TIME -> "A";
            case RW_FORCED -> isOnlyTried ? "?" : "a";
            case WW_FORCED -> isOnlyTried ? "?" : "W";
            case WW_BY_TIME, AUXILIARY -> "?";
        };
    }
}
