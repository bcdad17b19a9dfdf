package dev.orrery.sim.history.file;

import dev.orrery.sim.history.Keyword;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the values of an EDN text one after the other, and knows the place of each.
 *
 * <p>{@code nil}, booleans and strings become their equivalents in Java; integers become {@code Long}, or {@code BigInteger} if they
 * need more than 64 bits; other numbers {@code BigDecimal}; keywords {@link Keyword}; symbols and characters their text; vectors and
 * lists {@code List}; sets and maps collections that keep their order. Tags are skipped, so {@code #jepsen.history.Op{:index 0}} is
 * the map after the tag. Comments and values discarded by {@code #_} are skipped too.
 *
 * <p>The format is <a href="https://github.com/edn-format/edn">edn-format</a>, with some extensions that Clojure prints: hexadecimal
 * numbers, and ratios such as {@code 1/2} and {@code ##NaN}, which become their text.
 */
final class EdnParser {
    /** Deeper nesting than any history has, and shallow enough for the stack. */
    private static final int MAX_DEPTH = 200;

    /** Each number with at most this many digits fits into 64 bits. */
    private static final int MAX_DIGITS = 18;

    private static final Pattern RATIO = Pattern.compile("[-+]?[0-9]+/[0-9]+");

    private final HistoryText source;
    private final String text;
    private final int end;
    private final StringPool words;
    private final Map<String, Keyword> keywords = new LinkedHashMap<>();
    private int at;
    private int depth;

    /** Creates a parser for a part of a text; {@code end} is exclusive. */
    EdnParser(HistoryText source, int start, int end) {
        this.source = source;
        this.text = source.text();
        this.at = start;
        this.end = end;
        this.words = new StringPool(text);
    }

    /** Returns whether only white space and comments are left. */
    boolean atEnd() throws UnreadableHistoryException {
        skipBlanks();
        return at == end;
    }

    /** Returns the offset of the next value in the text, for {@link #error(int, String)}. */
    int place() throws UnreadableHistoryException {
        skipBlanks();
        return at;
    }

    /** Returns the first character of the next value; a NUL if there is none. */
    char next() throws UnreadableHistoryException {
        skipBlanks();
        return at < end ? text.charAt(at) : 0;
    }

    /** Skips this character if it is the next one, and returns whether it was. */
    boolean goPast(char expected) throws UnreadableHistoryException {
        skipBlanks();
        if (at < end && text.charAt(at) == expected) {
            at++;
            return true;
        }
        return false;
    }

    /** Skips a tag, such as {@code #jepsen.history.Op}, if one is next. */
    void goPastTag() throws UnreadableHistoryException {
        skipBlanks();
        if (at + 1 < end && text.charAt(at) == '#' && Character.isLetter(text.charAt(at + 1))) {
            at++;
            word();
            skipBlanks();
        }
    }

    /** Skips and returns the namespace of a map's keys, such as {@code jepsen} in {@code #:jepsen{:type :ok}}; null if there is none. */
    @Nullable
    String goPastNamespace() throws UnreadableHistoryException {
        skipBlanks();
        if (!text.startsWith("#:", at)) {
            return null;
        }
        at += 2;
        String namespace = word();
        skipBlanks();
        return namespace;
    }

    /** Creates the exception for an error at a place. */
    UnreadableHistoryException error(int place, String what) {
        return source.error(place, what);
    }

    /** Parses the next value. */
    @Nullable
    Object value() throws UnreadableHistoryException {
        goPastTag();
        requireMore("a value is expected");
        if (++depth > MAX_DEPTH) {
            throw error(at, "values are nested more than " + MAX_DEPTH + " levels deep");
        }
        int start = at;
        char c = text.charAt(at);
        Object value = switch (c) {
            case '"' -> string();
            case '[' -> list(']');
            case '(' -> list(')');
            case '{' -> map(null);
            case '#' -> text.startsWith("#:", at) ? map(goPastNamespace()) : text.startsWith("##", at) ? word() : set();
            case ':' -> keyword();
            case '\\' -> character();
            case ']', ')', '}' -> throw error(start, "unmatched '" + c + "'");
            default -> wordValue();
        };
        depth--;
        return value;
    }

    private String string() throws UnreadableHistoryException {
        int start = at++;
        int close = at;
        while (close < end && text.charAt(close) != '"' && text.charAt(close) != '\\') {
            close++;
        }
        if (close < end && text.charAt(close) == '"') {
            at = close + 1;
            return words.between(start + 1, close);
        }
        StringBuilder string = new StringBuilder();
        while (at < end) {
            char c = text.charAt(at++);
            if (c == '"') {
                return string.toString();
            }
            string.append(c == '\\' ? escaped(at - 1) : c);
        }
        throw error(start, "unterminated string");
    }

    private char escaped(int start) throws UnreadableHistoryException {
        char c = at < end ? text.charAt(at++) : ' ';
        return switch (c) {
            case '"', '\\', '/' -> c;
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'u' -> unicode(start);
            default -> throw error(start, "\\" + c + " is not an escape sequence");
        };
    }

    private char unicode(int start) throws UnreadableHistoryException {
        int last = at + 4;
        int code = 0;
        while (at < last) {
            int digit = at < end ? Character.digit(text.charAt(at++), 16) : -1;
            if (digit < 0) {
                throw error(start, "\\u needs four hexadecimal digits");
            }
            code = code * 16 + digit;
        }
        return (char) code;
    }

    private List<@Nullable Object> list(char close) throws UnreadableHistoryException {
        int start = at++;
        List<@Nullable Object> list = new ArrayList<>(2);
        while (!goPast(close)) {
            requireClosed(start);
            list.add(value());
        }
        return Collections.unmodifiableList(list);
    }

    private Map<@Nullable Object, @Nullable Object> map(@Nullable String namespace) throws UnreadableHistoryException {
        int start = at;
        if (!goPast('{')) {
            throw error(start, "expected a map after the namespace prefix");
        }
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        while (!goPast('}')) {
            requireClosed(start);
            int place = at;
            Object key = qualified(value(), namespace);
            if (map.containsKey(key)) {
                throw error(place, "duplicate key in map");
            }
            if (place() < end && text.charAt(at) == '}') {
                throw error(place, "the key has no value");
            }
            map.put(key, value());
        }
        return Collections.unmodifiableMap(map);
    }

    /** Returns a keyword with the namespace of its map, unless it has its own; the namespace {@code _} stands for none. */
    private static @Nullable Object qualified(@Nullable Object key, @Nullable String namespace) {
        if (namespace == null || !(key instanceof Keyword keyword)) {
            return key;
        }
        String name = keyword.name();
        if (name.startsWith("_/")) {
            return new Keyword(name.substring(2));
        }
        return name.contains("/") ? keyword : new Keyword(namespace + "/" + name);
    }

    private Set<@Nullable Object> set() throws UnreadableHistoryException {
        int start = at++;
        if (at == end || text.charAt(at) != '{') {
            throw error(start, "'#' must start a set or a tag");
        }
        at++;
        Set<@Nullable Object> set = new LinkedHashSet<>();
        while (!goPast('}')) {
            requireClosed(start);
            int place = at;
            if (!set.add(value())) {
                throw error(place, "duplicate element in set");
            }
        }
        return Collections.unmodifiableSet(set);
    }

    private Keyword keyword() throws UnreadableHistoryException {
        int start = at++;
        String name = word();
        if (name.isEmpty()) {
            throw error(start, "a keyword has no name");
        }
        return keywords.computeIfAbsent(name, first -> new Keyword(first.intern()));
    }

    private String character() {
        int start = ++at;
        at = Math.min(at + 1, end);
        word();
        String name = text.substring(start, at);
        return switch (name) {
            case "newline" -> "\n";
            case "return" -> "\r";
            case "space" -> " ";
            case "tab" -> "\t";
            default -> name;
        };
    }

    private @Nullable Object wordValue() throws UnreadableHistoryException {
        int start = at;
        Long small = smallNumber();
        if (small != null) {
            return small;
        }
        String word = word();
        return switch (word) {
            case "nil" -> null;
            case "true" -> true;
            case "false" -> false;
            default -> isNumber(word) ? number(start, word) : word;
        };
    }

    /** Parses a decimal integer of at most {@link #MAX_DIGITS} digits; returns null if anything else is next. */
    private @Nullable Long smallNumber() {
        boolean negative = text.charAt(at) == '-';
        int first = negative ? at + 1 : at;
        int last = Math.min(end, first + MAX_DIGITS);
        long number = 0;
        int i = first;
        for (; i < last && text.charAt(i) >= '0' && text.charAt(i) <= '9'; i++) {
            number = 10 * number + text.charAt(i) - '0';
        }
        if (i == first || (i < end && !endsWord(text.charAt(i)))) {
            return null;
        }
        at = i;
        return negative ? -number : number;
    }

    private static boolean isNumber(String word) {
        int first = word.startsWith("-") || word.startsWith("+") ? 1 : 0;
        return first < word.length() && word.charAt(first) >= '0' && word.charAt(first) <= '9';
    }

    private Object number(int start, String word) throws UnreadableHistoryException {
        if (RATIO.matcher(word).matches()) {
            return word;
        }
        try {
            if (word.startsWith("0x")) {
                return narrow(new BigInteger(word.substring(2), 16));
            }
            if (word.endsWith("N")) {
                return narrow(new BigInteger(word.substring(0, word.length() - 1)));
            }
            if (word.endsWith("M")) {
                return new BigDecimal(word.substring(0, word.length() - 1));
            }
            boolean whole = word.indexOf('.') < 0 && word.indexOf('e') < 0 && word.indexOf('E') < 0;
            if (!whole) {
                return new BigDecimal(word);
            }
            return narrow(new BigInteger(word));
        } catch (NumberFormatException e) {
            throw error(start, "'" + word + "' is not a number");
        }
    }

    private static Object narrow(BigInteger number) {
        return number.bitLength() < Long.SIZE ? (Object) number.longValueExact() : number;
    }

    /** Returns the characters up to the next blank, bracket, quote or semicolon. */
    private String word() {
        int start = at;
        while (at < end && !endsWord(text.charAt(at))) {
            at++;
        }
        return words.between(start, at);
    }

    private static boolean endsWord(char c) {
        return switch (c) {
            case ' ', '\n', ',', '\r', '\t', '\f', '(', ')', '[', ']', '{', '}', '"', ';' -> true;
            default -> false;
        };
    }

    private static boolean isBlank(char c) {
        return switch (c) {
            case ' ', '\n', ',', '\r', '\t', '\f' -> true;
            default -> false;
        };
    }

    private void skipBlanks() throws UnreadableHistoryException {
        while (at < end) {
            char c = text.charAt(at);
            if (isBlank(c)) {
                at++;
            } else if (c == ';') {
                int line = text.indexOf('\n', at);
                at = line < 0 ? end : Math.min(line, end);
            } else if (c == '#' && text.startsWith("#_", at)) {
                at += 2;
                value();
            } else {
                return;
            }
        }
    }

    private void requireMore(String otherwise) throws UnreadableHistoryException {
        if (at == end) {
            throw error(at, "the input ends where " + otherwise);
        }
    }

    private void requireClosed(int start) throws UnreadableHistoryException {
        if (at == end) {
            throw error(start, "'" + text.charAt(start) + "' is never closed");
        }
    }
}
