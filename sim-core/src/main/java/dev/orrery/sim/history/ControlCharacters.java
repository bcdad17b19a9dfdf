package dev.orrery.sim.history;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Escapes characters that control a terminal or reorder its text, which a recorded history may contain: as {@code \n}, {@code \t},
 * {@code \}{@code u001b}. It also escapes the start of a workflow command, which GitHub Actions would execute.
 */
public final class ControlCharacters {
    /** The first character of a command for GitHub Actions. A line may be wrapped in front of any word. */
    private static final Pattern WORKFLOW_COMMAND =
            Pattern.compile("(?<![^\\s\\u00a0\\u1680\\u2000-\\u200a\\u202f\\u205f\\u3000]):(?=:[A-Za-z])");

    private ControlCharacters() {}

    /** Returns the text in one line, with all control characters escaped. */
    public static String escape(String text) {
        return withoutCommands(escape(text, false));
    }

    /** Returns the text with all control characters escaped except line breaks. */
    public static String escapeInLines(String text) {
        return withoutCommands(escape(text, true));
    }

    private static String withoutCommands(String text) {
        String rest = text.contains("::") ? WORKFLOW_COMMAND.matcher(text).replaceAll("\\" + escape(':')) : text;
        return rest.contains("##[") ? rest.replace("##[", "#" + escape('#') + "[") : rest;
    }

    private static String escape(String text, boolean inLines) {
        int first = 0;
        while (first < text.length() && !isEscaped(text.charAt(first), inLines)) {
            first++;
        }
        if (first == text.length()) {
            return text;
        }
        StringBuilder escaped = new StringBuilder(text.substring(0, first));
        for (int i = first; i < text.length(); i++) {
            char c = text.charAt(i);
            escaped.append(isEscaped(c, inLines) ? escape(c) : String.valueOf(c));
        }
        return escaped.toString();
    }

    private static boolean isEscaped(char c, boolean inLines) {
        if (c == '\n') {
            return !inLines;
        }
        return Character.isISOControl(c) || (c >= '\u2028' && c <= '\u202E') || (c >= '\u2066' && c <= '\u2069');
    }

    private static String escape(char c) {
        return switch (c) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> String.format(Locale.ROOT, "\\u%04x", (int) c);
        };
    }
}
