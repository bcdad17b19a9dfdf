package dev.orrery.scenarios.cli.output;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats the contents of messages for users. */
public final class MessageFormatter {
    private static final Pattern FIELD = Pattern.compile("(,?)\"(\\w+)\":");

    /** A message that is itself a line of JSON, and so is quoted in a trace. */
    private static final Pattern LINE = Pattern.compile("\\{\"text\":\"(\\{(?:[^\"\\\\]++|\\\\.)*+)\"}");

    private static final Pattern ESCAPE = Pattern.compile("\\\\([\"\\\\])");

    private MessageFormatter() {}

    /** Replaces JSON such as <code>{"term":3,"voteGranted":true}</code> in a text by {@code {term: 3, voteGranted: true}}. */
    public static String plain(String text) {
        String unquoted = LINE.matcher(text)
                .replaceAll(line ->
                        Matcher.quoteReplacement(ESCAPE.matcher(line.group(1)).replaceAll("$1")));
        return FIELD.matcher(unquoted)
                .replaceAll(field -> (field.group(1).isEmpty() ? "" : ", ") + field.group(2) + ": ");
    }
}
