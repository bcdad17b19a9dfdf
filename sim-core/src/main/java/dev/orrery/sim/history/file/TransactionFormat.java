package dev.orrery.sim.history.file;

import dev.orrery.sim.history.KeyRange;
import dev.orrery.sim.history.Keyword;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads recorded transactions: lists of {@code [:r key value]}, {@code [:rp [from to] rows]}, {@code [:w key value]} and {@code [:append key
 * value]}.
 */
final class TransactionFormat {
    private static final Keyword READ = new Keyword("r");
    private static final Keyword PREDICATE_READ = new Keyword(KeyRange.READ);

    /** The names of reads and writes, with their short forms. */
    private static final Map<Keyword, Keyword> SHORT_NAMES = shortNames();

    private TransactionFormat() {}

    /** Returns whether a value is a transaction. */
    static boolean isTransaction(@Nullable Object value) {
        return value instanceof List<?> parts
                && !parts.isEmpty()
                && parts.stream()
                        .allMatch(part -> part instanceof List<?> words
                                && words.size() == 3
                                && words.get(0) instanceof Keyword name
                                && SHORT_NAMES.containsKey(name));
    }

    /** Returns a transaction with the short names of reads and writes; returns any other value unchanged. */
    static @Nullable Object shortened(@Nullable Object value) {
        if (!(value instanceof List<?> parts)) {
            return value;
        }
        List<@Nullable Object> shortened = new ArrayList<>();
        for (Object part : parts) {
            shortened.add(part instanceof List<?> words && words.size() == 3 ? shortenedPart(words) : part);
        }
        return Collections.unmodifiableList(shortened);
    }

    /** Returns the input of a transaction of which only the answer is known: its reads have no values. */
    static List<?> request(List<?> answer) {
        return answer.stream()
                .map(part -> part instanceof List<?> words
                                && (READ.equals(words.get(0)) || PREDICATE_READ.equals(words.get(0)))
                        ? Collections.unmodifiableList(Arrays.asList(words.get(0), words.get(1), null))
                        : part)
                .toList();
    }

    private static List<?> shortenedPart(List<?> words) {
        Object name = words.get(0);
        Keyword shorter = name instanceof Keyword known ? SHORT_NAMES.get(known) : null;
        return shorter == null || shorter.equals(name)
                ? words
                : Collections.unmodifiableList(Arrays.asList(shorter, words.get(1), words.get(2)));
    }

    private static Map<Keyword, Keyword> shortNames() {
        Map<Keyword, Keyword> names = new LinkedHashMap<>();
        for (String name : List.of("r", KeyRange.READ, "w", "append")) {
            names.put(new Keyword(name), new Keyword(name));
        }
        names.put(new Keyword("read"), READ);
        names.put(new Keyword("write"), new Keyword("w"));
        return Collections.unmodifiableMap(names);
    }

    /** Returns a transaction with keywords as the names of its steps, {@code [:append 1 5]}, as other checkers expect them. */
    static @Nullable Object withKeywords(@Nullable Object value) {
        if (!(value instanceof List<?> steps)) {
            return value;
        }
        List<@Nullable Object> named = new ArrayList<>();
        for (Object step : steps) {
            if (step instanceof List<?> parts && !parts.isEmpty() && parts.get(0) instanceof String f) {
                List<@Nullable Object> renamed = new ArrayList<>(parts);
                renamed.set(0, new Keyword(f));
                named.add(renamed);
            } else {
                named.add(step);
            }
        }
        return named;
    }
}
