package dev.orrery.scenarios.language.keys;

import dev.orrery.sim.fault.Trigger.Comparison;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes comparisons: {@code >= 2}, or {@code 2} for equality. */
final class Comparisons {
    private static final Pattern WORDS = Pattern.compile("(==|!=|<=|>=|<|>)?\\s*(\\S.*)");

    private Comparisons() {}

    /** A comparison with a whole number. */
    record Bound(Comparison comparison, long number) {}

    /**
     * Reads a comparison with a whole number.
     *
     * @throws IllegalArgumentException if the text is not a comparison; the message says how to write one
     */
    static Bound parse(String text) {
        Matcher words = WORDS.matcher(text.strip());
        if (!words.matches() || !words.group(2).matches("-?[0-9]{1,18}")) {
            throw new IllegalArgumentException("'" + text
                    + "' is not a comparison: write an integer, or a comparison in quotes, such as \">= 2\"");
        }
        return new Bound(comparison(words.group(1) == null ? "==" : words.group(1)), Long.parseLong(words.group(2)));
    }

    /** Writes a comparison as {@link #parse} reads it. */
    static String format(Comparison comparison, long number) {
        return comparison == Comparison.EQUAL ? Long.toString(number) : comparison.sign() + " " + number;
    }

    /** Returns the comparison with that sign. */
    static Comparison comparison(String sign) {
        for (Comparison comparison : Comparison.values()) {
            if (comparison.sign().equals(sign)) {
                return comparison;
            }
        }
        throw new IllegalArgumentException("'" + sign + "' is not a comparison");
    }
}
