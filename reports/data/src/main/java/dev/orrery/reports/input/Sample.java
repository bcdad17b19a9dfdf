package dev.orrery.reports.input;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The first lines of a file, from which its format is detected.
 *
 * @param lines including blank lines, so that line n has index n - 1
 */
public record Sample(List<String> lines) {
    public static final String FIELDS = "#Fields:";

    private static final int MAX_LINES = 500;

    public static Sample of(String head) {
        List<String> lines = head.lines().limit(MAX_LINES + 1).toList();
        boolean lastIsCut = lines.size() > MAX_LINES || (head.length() == TextStream.HEAD_BYTES && lines.size() > 1);
        return new Sample(lastIsCut ? lines.subList(0, lines.size() - 1) : lines);
    }

    /** Returns the lines that are not blank, not comments, and not a hint for the separator. */
    public List<String> content() {
        return lines.stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#") && !namesSeparator(line))
                .toList();
    }

    /** Returns the index of the line that lists the columns of a W3C log, as IIS and CloudFront write it, or -1. */
    public int fieldsDirective() {
        return IntStream.range(0, lines.size())
                .filter(index -> lines.get(index).startsWith(FIELDS))
                .findFirst()
                .orElse(-1);
    }

    /** Returns whether a line is Excel's hint for the separator, such as {@code sep=;}. */
    public static boolean namesSeparator(String line) {
        return line.matches("\"?sep=.\"?");
    }

    /** Returns whether more than half of the content passes a test. */
    public boolean mostly(Predicate<String> test) {
        List<String> content = content();
        return 2 * content.stream().filter(test).count() > content.size();
    }
}
