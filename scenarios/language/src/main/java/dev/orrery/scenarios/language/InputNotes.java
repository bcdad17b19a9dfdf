package dev.orrery.scenarios.language;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The comments at the top of a stored scenario that say which values came from data files, and how the files were read.
 *
 * <pre>
 * # input network.distances: 3 ping times from pings.csv in ms, round trips halved
 * </pre>
 */
public final class InputNotes {
    private static final String PREFIX = "# input ";

    private InputNotes() {}

    /** Returns the notes in a scenario's text. Each note starts with the path of its key. */
    public static List<String> in(String text) {
        return text.lines()
                .takeWhile(line -> line.startsWith("#"))
                .filter(line -> line.startsWith(PREFIX) && line.matches("# input [a-z0-9.-]+: .* from .*"))
                .map(line -> line.substring(PREFIX.length()))
                .toList();
    }

    /** Returns notes as comment lines. */
    public static String comments(List<String> notes) {
        return notes.stream()
                .map(note -> PREFIX + note.codePoints().mapToObj(Problem::shown).collect(Collectors.joining()) + "\n")
                .collect(Collectors.joining());
    }

    /** Returns a scenario's text without the notes about values that are overridden. */
    public static String withoutOverridden(String text, Overrides overrides) {
        String kept = text;
        for (String note : in(text)) {
            String key = note.substring(0, note.indexOf(':')) + ".";
            if (overrides.arguments().stream()
                    .map(argument -> argument.substring(0, argument.indexOf('=')) + ".")
                    .anyMatch(set -> set.startsWith(key) || key.startsWith(set))) {
                kept = kept.replace(PREFIX + note, "#");
            }
        }
        return kept;
    }
}
