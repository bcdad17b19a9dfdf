package dev.orrery.play.standin;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Methods that TeaVM's class library lacks. In the place of an instance method is a static one whose first parameter is the
 * instance.
 */
public final class JdkMethods {
    private JdkMethods() {}

    /** See {@link Math#multiplyHigh}. */
    public static long multiplyHigh(long x, long y) {
        long lowX = x & 0xFFFF_FFFFL;
        long highX = x >> 32;
        long lowY = y & 0xFFFF_FFFFL;
        long highY = y >> 32;
        long middle = highX * lowY + ((lowX * lowY) >>> 32);
        return highX * highY + (middle >> 32) + (((middle & 0xFFFF_FFFFL) + lowX * highY) >> 32);
    }

    /** See {@link String#lines}. */
    public static Stream<String> lines(String text) {
        if (text.isEmpty()) {
            return Stream.of();
        }
        List<String> lines = Arrays.asList(text.split("\r\n|\r|\n", -1));
        boolean isEnded = text.endsWith("\n") || text.endsWith("\r");
        return (isEnded ? lines.subList(0, lines.size() - 1) : lines).stream();
    }

    /** See {@link Stream#distinct}. TeaVM's keeps equal elements if they come from different parts of a {@code flatMap}. */
    public static <T> Stream<T> distinct(Stream<T> stream) {
        return new LinkedHashSet<>(stream.collect(Collectors.toList())).stream();
    }

    /** See {@link Stream#ofNullable}. */
    public static <T> Stream<T> ofNullable(@Nullable T value) {
        return value == null ? Stream.empty() : Stream.of(value);
    }

    /** Returns the characters of {@link String#String(byte[], int, int, int)}. */
    public static char[] characters(byte[] latin1, int highByte, int offset, int count) {
        char[] characters = new char[count];
        for (int i = 0; i < count; i++) {
            characters[i] = (char) (highByte << 8 | (latin1[offset + i] & 0xFF));
        }
        return characters;
    }

    /** See {@link Pattern#asMatchPredicate}. */
    public static Predicate<String> asMatchPredicate(Pattern pattern) {
        return text -> pattern.matcher(text).matches();
    }

    /** See {@link String#replaceAll}. TeaVM's patterns have no {@code \\R}. */
    public static String replaceAll(String text, String pattern, String replacement) {
        String lineEnd = "(?:\r\n|[\n\u000B\f\r\u0085\u2028\u2029])";
        return text.replaceAll(pattern.replace("\\R", lineEnd), replacement);
    }

    /** See {@link Matcher#replaceAll(Function)}. */
    public static String replaceAll(Matcher matcher, Function<MatchResult, String> replacer) {
        matcher.reset();
        StringBuffer replaced = new StringBuffer();
        while (matcher.find()) {
            matcher.appendReplacement(replaced, replacer.apply(matcher.toMatchResult()));
        }
        return matcher.appendTail(replaced).toString();
    }

    /** Returns the bytes that WebAssembly can address, because a page cannot ask for its limit. See {@link Runtime#maxMemory()}. */
    public static long maxMemory(Runtime runtime) {
        return 1L << 32;
    }

    /** See {@link Matcher#results()}. */
    public static Stream<MatchResult> results(Matcher matcher) {
        List<MatchResult> results = new ArrayList<>();
        while (matcher.find()) {
            results.add(matcher.toMatchResult());
        }
        return results.stream();
    }

    /** See {@link Character#toString(int)}. */
    public static String toString(int codePoint) {
        return new String(Character.toChars(codePoint));
    }

    /** See {@link Long#parseUnsignedLong(String, int)}. */
    public static long parseUnsignedLong(String text, int radix) {
        int begin = text.startsWith("+") ? 1 : 0;
        if (begin == text.length()) {
            throw new NumberFormatException("For input string: \"" + text + '"');
        }
        long value = 0;
        for (int i = begin; i < text.length(); i++) {
            int digit = Character.digit(text.charAt(i), radix);
            if (digit < 0) {
                throw new NumberFormatException("For input string: \"" + text + '"');
            }
            long most = Long.divideUnsigned(-1L - digit, radix);
            if (Long.compareUnsigned(value, most) > 0) {
                throw new NumberFormatException("String value " + text + " exceeds range of unsigned long.");
            }
            value = value * radix + digit;
        }
        return value;
    }

    /** See {@link Collections#unmodifiableSortedMap}; a change is not refused here. */
    public static <K, V> SortedMap<K, V> unmodifiableSortedMap(SortedMap<K, ? extends V> map) {
        @SuppressWarnings("unchecked")
        SortedMap<K, V> same = (SortedMap<K, V>) map;
        return same;
    }

    /** Removes all entries. TeaVM's {@code headMap(…).clear()} also removes entries that are not in the view. */
    public static void clear(NavigableMap<?, ?> map) {
        clear((SortedMap<?, ?>) map);
    }

    /** Removes all elements; see {@link #clear(NavigableMap)}. */
    public static void clear(NavigableSet<?> set) {
        clear((SortedSet<?>) set);
    }

    /** Removes all entries; see {@link #clear(NavigableMap)}. */
    public static void clear(SortedMap<?, ?> map) {
        for (Object key : new ArrayList<>(map.keySet())) {
            map.remove(key);
        }
    }

    /** Removes all elements; see {@link #clear(NavigableMap)}. */
    public static void clear(SortedSet<?> set) {
        for (Object element : new ArrayList<>(set)) {
            set.remove(element);
        }
    }

    /** See {@link Collections#emptyList}. Removing an element does nothing, while TeaVM's list throws an exception. */
    public static <E> List<E> emptyList() {
        return new ArrayList<>(0);
    }

    /** See {@link Collections#emptySet}, and {@link #emptyList}. */
    public static <E> Set<E> emptySet() {
        return new LinkedHashSet<>(0);
    }

    /** See {@link Collections#emptyMap}, and {@link #emptyList}. */
    public static <K, V> Map<K, V> emptyMap() {
        return new LinkedHashMap<>(0);
    }

    /** See {@link Collections#emptyNavigableMap}. */
    public static <K, V> NavigableMap<K, V> emptyNavigableMap() {
        return new TreeMap<>();
    }

    /** See {@link Collections#emptyNavigableSet}. */
    public static <E> NavigableSet<E> emptyNavigableSet() {
        return new TreeSet<>();
    }

    /** See {@link Collections#emptySortedMap}. */
    public static <K, V> SortedMap<K, V> emptySortedMap() {
        return new TreeMap<>();
    }
}
