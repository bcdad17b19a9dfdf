package dev.orrery.sim.history;

import dev.orrery.sim.random.Mix;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A filter that replaces the query values, path parameters and passwords of URLs by hashes. Different URLs stay different. */
public final class UrlSecrets {
    /** The end of a path, and its parameters without the punctuation that a sentence may add. */
    private static final Pattern QUERY =
            Pattern.compile("(/[^\\s/?;\"']*+(?=\\?|;[\\w.-]+=)|(?=\\?[\\w.-]+=))([^\\s\"]*[^\\s\"',.:;?)\\]}])");

    private static final Pattern PARAMETER = Pattern.compile("([?;&](?:[\\w.%\\[\\]-]+=(?=[^=&;]))?)([^&;]+)");
    private static final Pattern PASSWORD = Pattern.compile("(://[^\\s/:@]*:)([^\\s/]+)(?=@)");

    /** The start of a key with a query. A formatted collection or string, or a message of a text protocol, only contains keys. */
    private static final Pattern KEY =
            Pattern.compile("(?s)(?![\\[{\"].*[\\]}\"]$|.*\r\n)[^?\\p{Cntrl}]*(?:/[^\\s/?]*\\?|\\?[\\w.-]+=)");

    /** A hash, or the name of a variable that stands for its value. */
    private static final Pattern HIDDEN = Pattern.compile("~[0-9a-f]{12}|\\$\\{[\\w#]+\\}?");

    private UrlSecrets() {}

    /** Filters a key or a message. For example, {@code /feed?token=abc} keeps {@code /feed?token=}. Filtering it again changes nothing. */
    public static String hide(String text) {
        String shown = text.indexOf('@') < 0 ? text : hashValues(PASSWORD, text);
        return shown.indexOf('?') < 0 && shown.indexOf(';') < 0
                ? shown
                : QUERY.matcher(shown)
                        .replaceAll(
                                url -> Matcher.quoteReplacement(url.group(1) + hashValues(PARAMETER, url.group(2))));
    }

    /** Filters a whole key. Unlike a URL in a sentence, its query does not end at a space or a quote. */
    public static String hideKey(String key) {
        int query = key.indexOf('?');
        return query < 0 ? hide(key) : hide(key.substring(0, query)) + hashValues(PARAMETER, key.substring(query));
    }

    /** Filters a string that may be a whole key, such as a field of a message. */
    public static String hideValue(String value) {
        return value.indexOf('?') >= 0 && KEY.matcher(value).lookingAt() ? hideKey(value) : hide(value);
    }

    /** Returns the hash that stands for a value. It has 47 bits, so that the keys of a long log do not collide. */
    public static String hash(String value) {
        return HIDDEN.matcher(value).matches() ? value : "~" + Long.toHexString(Mix.hash(value) >>> 16 | 1L << 47);
    }

    private static String hashValues(Pattern pairs, String text) {
        return pairs.matcher(text).replaceAll(pair -> Matcher.quoteReplacement(pair.group(1) + hash(pair.group(2))));
    }
}
