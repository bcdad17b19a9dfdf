package dev.orrery.sim.check;

import java.util.List;

/** Formats a number with its noun, for messages. */
public final class Counted {

    private Counted() {}

    /** A number with a regular noun, such as {@code 1 term} and {@code 1,204 terms}. */
    public static String of(long count, String one) {
        return of(count, one, one + "s");
    }

    /** A number with an irregular noun, such as {@code 1 entry} and {@code 24,028 entries}. */
    public static String of(long count, String one, String many) {
        return grouped(count) + " " + (count == 1 ? one : many);
    }

    /** A number such as {@code 24,028}. Every check of a sweep calls this, and a formatter would be too slow. */
    public static String grouped(long count) {
        StringBuilder digits = new StringBuilder().append(count);
        for (int comma = digits.length() - 3; comma > (count < 0 ? 1 : 0); comma -= 3) {
            digits.insert(comma, ',');
        }
        return digits.toString();
    }

    /** A frequency, such as {@code 0 times}, {@code once} and {@code 18 times}. */
    public static String times(long count) {
        return count == 1 ? "once" : of(count, "time");
    }

    /** Returns a list such as {@code n1, n2 and n3}. */
    public static String listed(List<?> items) {
        List<String> names = items.stream().map(Object::toString).toList();
        int last = names.size() - 1;
        return last < 1
                ? String.join("", names)
                : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }

    /** Returns a list of at most {@code max} names, such as {@code n1, n2 and 7 more}. */
    public static String first(int max, List<String> names) {
        int shown = Math.min(max, names.size());
        return String.join(", ", names.subList(0, shown))
                + (shown < names.size() ? " and " + (names.size() - shown) + " more" : "");
    }

    /** Lists up to three names as the subject of a sentence, and counts any others. */
    public static String some(List<String> names) {
        return names.size() <= 3 ? listed(names) : first(3, names);
    }
}
