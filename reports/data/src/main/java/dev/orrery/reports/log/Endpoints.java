package dev.orrery.reports.log;

import dev.orrery.sim.history.UrlSecrets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The rule that groups URLs which differ only by an ID, such as {@code /users/7} and {@code /users/8}. */
public final class Endpoints {
    /** The length up to which an ID is taken for a name, such as a product's code, instead of a token. */
    private static final int MAX_READABLE_ID = 12;

    private static final Pattern SEGMENT = Pattern.compile("(?<=/)(?<!://)[^/;]++");

    /** A path segment in a sentence, without the punctuation after it. */
    private static final Pattern SEGMENT_IN_TEXT = Pattern.compile("(?<=/)(?<!://)[\\w.%+-]*[\\w%+-]");

    /** An abbreviation, or words and small numbers between punctuation. Unlike in random text, each capital starts a syllable. */
    private static final Pattern WORDS = Pattern.compile(".{0,5}|@*+(?:[-_.:,+~*$(){}\\[\\] ]|[\\p{Ll}\\p{Lo}]{0,16}+"
            + "(?:(?=.[a-z]{0,3}[aeiouy]|[AEIOU\\P{ASCII}])\\p{Lu}\\p{Ll}{1,16}+)*+\\d{0,3}+(?![\\p{L}\\d]))*+");

    /** An acronym after a word, as in {@code getUserID} or {@code parseHTTPHeader}. */
    private static final Pattern ACRONYM = Pattern.compile("(?<=[a-z]{3}|By|To)[A-Z]{2,5}s?(?=[A-Z][a-z]{3}|\\b)");

    private static final Pattern ID = Pattern.compile("\\d++|(?=\\D*+\\d)[-\\p{XDigit}]{8,}+");
    private static final Pattern NUMERIC_SUFFIX = Pattern.compile("(?<=[-_])\\d++$");
    private static final Pattern EXTENSION = Pattern.compile("\\.\\p{L}\\w{0,4}$");
    private static final Pattern PATH = Pattern.compile("(?<!\\w)(?:\\w+:/)?/[^\\s\"']+");
    private static final Pattern SECRET = Pattern.compile("\\?[^\\s\"]+|;[^/?\\s\"]+|(?<=://)[^/\\s@]+@");

    private final Memo<String> shown = new Memo<>(Endpoints::withoutId);

    /** Removes the queries, path parameters and credentials from the URLs in a label or a message. */
    public static String withoutTokens(String text) {
        boolean mayBeUrl = text.contains("/") || text.contains("=");
        return mayBeUrl && (text.contains("?") || text.contains(";") || text.contains("@"))
                ? SECRET.matcher(text).replaceAll("")
                : text;
    }

    /** Returns a key in which hashes replace the query values and the long IDs of its path. Numbers stay, as in {@code /products/123}. */
    public static String hideKey(String key) {
        String[] parts = UrlSecrets.hideKey(key).split("\\?", 2);
        parts[0] = SEGMENT.matcher(parts[0])
                .replaceAll(segment -> Matcher.quoteReplacement(withoutToken(segment.group())));
        return String.join("?", parts);
    }

    /** Filters a key that a run replays, or a text that contains such keys. Filtering it again changes nothing. */
    public static String hideValue(String value) {
        String shown = UrlSecrets.hideValue(value);
        return shown.indexOf('/') < 0
                ? shown
                : SEGMENT_IN_TEXT.matcher(shown).replaceAll(segment -> withoutToken(segment.group()));
    }

    private static String withoutToken(String segment) {
        String name = EXTENSION.split(segment, 2)[0];
        boolean isToken = name.length() > MAX_READABLE_ID
                && !name.matches("\\d+")
                && withoutId(segment).startsWith("{id}");
        return isToken ? UrlSecrets.hash(name) + segment.substring(name.length()) : segment;
    }

    /** Removes the tokens and IDs from the URLs in a message. */
    public String inMessage(String text) {
        return PATH.matcher(withoutTokens(text)).replaceAll(path -> Matcher.quoteReplacement(of(path.group())));
    }

    /** Replaces the IDs in a label such as {@code GET /users/7}. A label without a path stays as it is. */
    public String of(String label) {
        int slash = label.indexOf('/');
        if (slash < 0 || (slash > 0 && label.charAt(slash - 1) != ' ' && !label.startsWith("//", slash))) {
            return label;
        }
        String[] segments = label.split("/", -1);
        for (int i = label.startsWith("://", slash - 1) ? 3 : 1; i < segments.length; i++) {
            segments[i] = isSlug(segments[i]) ? segments[i] : shown.of(segments[i]);
        }
        return String.join("/", segments);
    }

    /** Keeps a segment's words and its file extension. */
    private static String withoutId(String segment) {
        if (ID.matcher(segment).matches()) {
            return "{id}";
        }
        String name = EXTENSION.split(segment, 2)[0];
        String words = NUMERIC_SUFFIX.matcher(name).replaceFirst("{id}");
        boolean isRoute = !ID.matcher(name).matches()
                && WORDS.matcher(ACRONYM.matcher(words)
                                .replaceAll(run -> "-".repeat(run.group().length())))
                        .matches();
        return (isRoute ? words : "{id}") + segment.substring(name.length());
    }

    /** Recognises the commonest case of {@link #WORDS} quickly: lower-case words between hyphens. */
    private static boolean isSlug(String segment) {
        for (int i = 0, letters = 0; i < segment.length(); i++) {
            char each = segment.charAt(i);
            letters = each == '-' ? 0 : letters + 1;
            if (letters > 16 || (letters > 0 && (each < 'a' || each > 'z'))) {
                return false;
            }
        }
        return true;
    }
}
