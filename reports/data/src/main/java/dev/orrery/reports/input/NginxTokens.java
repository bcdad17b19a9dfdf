package dev.orrery.reports.input;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The words and delimiters of an nginx configuration. Apache quotes its strings in the same way. */
public final class NginxTokens {
    /** The pattern of a quoted string, which may span lines. */
    public static final String STRING = "(?s:'(?:[^'\\\\]++|\\\\.)*+'|\"(?:[^\"\\\\]++|\\\\.)*+\")";

    /** A string inside a word, as in Lua's {@code say("a; b")}. An apostrophe after a letter starts none. */
    private static final String INNER_STRING = "(?<!\\w)(?:\"[^\"\r\n]*+\"|'[^'\r\n]*+')";

    private static final String WORD = "(?:" + INNER_STRING + "|\\\\.|\\$\\{\\w++}|[^\\s;{}])++";
    private static final Pattern TOKEN = Pattern.compile("#[^\r\n]*+|[;{}]|" + STRING + "|" + WORD);

    private NginxTokens() {}

    /** Returns the tokens of a whole file, without its comments. Strings keep their quotes. */
    public static List<MatchResult> of(String text) {
        return TOKEN.matcher(text)
                .results()
                .filter(token -> !token.group().startsWith("#"))
                .toList();
    }
}
