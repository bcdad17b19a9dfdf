package dev.orrery.scenarios.study.report;

import dev.orrery.reports.plot.Csv;
import dev.orrery.reports.text.TextFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The released labels of a bundled study. The terminal and the HTML report show the current headings and names. JSON and CSV files keep the
 * released labels, because scripts use them as keys.
 */
final class StudyLabels {
    private static final String FILE = "study-labels.txt";
    private static final Pattern CELL = Pattern.compile("\"([^\"]*)\"|[^,\n]+");
    private static final Pattern LEADING_NUMBER = Pattern.compile("\\d[\\d,]*(?= )");
    private static final String ANY_NUMBER = "N";

    private final Map<String, String> released = new LinkedHashMap<>();

    /** Reads the labels of a study provider. A custom provider has none. */
    StudyLabels(String provider) {
        TextFile.resource(StudyLabels.class, FILE)
                .lines()
                .map(line -> List.of(line.split(" \\| ", -1)))
                .filter(cells -> cells.get(0).equals(provider))
                .forEach(cells -> released.put(cells.get(1), cells.get(2)));
    }

    /** Returns the released label for a current label. Returns any other string unchanged. */
    String released(String label) {
        Matcher number = LEADING_NUMBER.matcher(label);
        String counted = number.lookingAt() ? released.get(ANY_NUMBER + label.substring(number.end())) : null;
        return counted == null
                ? released.getOrDefault(label, label)
                : number.group() + counted.substring(ANY_NUMBER.length());
    }

    /** Returns comma-separated values with the released labels. */
    String csv(String csv) {
        return CELL.matcher(csv).replaceAll(cell -> {
            String label = Objects.requireNonNullElse(cell.group(1), cell.group());
            String old = released(label);
            return Matcher.quoteReplacement(
                    old.equals(label) ? cell.group() : new Csv(old).toString().strip());
        });
    }
}
