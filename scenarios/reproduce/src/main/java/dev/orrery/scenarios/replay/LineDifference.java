package dev.orrery.scenarios.replay;

import java.util.List;

/** Two lines that should be equal, one below the other, with a mark under the first difference. */
public final class LineDifference {
    /** The maximum length of a line; of a longer one only a part is shown. */
    private static final int MAX_LENGTH = 160;

    /** The number of characters before the difference that are shown of a long line. */
    private static final int CONTEXT = 60;

    private LineDifference() {}

    /** Returns the lines with their names, and the line with the mark. */
    public static List<String> of(String firstName, String first, String secondName, String second) {
        int same = 0;
        while (same < first.length() && same < second.length() && first.charAt(same) == second.charAt(same)) {
            same++;
        }
        int from = Math.max(first.length(), second.length()) <= MAX_LENGTH ? 0 : Math.max(0, same - CONTEXT);
        String margin = from > 0 ? "…" : "";
        int width = Math.max(firstName.length(), secondName.length());
        return List.of(
                named(firstName, width, margin + excerpt(first, from)),
                named(secondName, width, margin + excerpt(second, from)),
                " ".repeat(2 + width + 2 + margin.length() + same - from) + "^");
    }

    private static String named(String name, int width, String line) {
        return "  " + name + " ".repeat(width - name.length()) + "  " + line;
    }

    private static String excerpt(String line, int from) {
        String rest = line.substring(Math.min(from, line.length()));
        return rest.length() <= MAX_LENGTH ? rest : rest.substring(0, MAX_LENGTH) + "…";
    }
}
