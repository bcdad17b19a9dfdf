package dev.orrery.scenarios.listing;

import dev.orrery.reports.text.TextFile;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.MetricKind;
import java.util.List;
import java.util.stream.Stream;

/**
 * The exact counting rules for a group of metrics. They are a resource, so that they do not add to the download of the browser build.
 *
 * @param words the metrics and other words for which {@code orrery explain} shows the rules
 * @param markdown paragraphs and lists
 */
public record MetricRules(String title, List<String> words, String markdown) {

    /** Returns all groups, in the order of the reference page. */
    public static List<MetricRules> all() {
        String text = TextFile.resource(MetricRules.class, "metric-rules.txt").replace("\r\n", "\n");
        return Stream.of(text.split("\n## ", -1))
                .skip(1)
                .map(section -> section.split("\n", 3))
                .map(parts -> new MetricRules(parts[0], words(parts[1]), parts[2].strip()))
                .toList();
    }

    /** Returns the words of a line, with each source replaced by its metrics. */
    private static List<String> words(String line) {
        return Stream.of(line.split(" ", -1))
                .flatMap(word -> Character.isLowerCase(word.charAt(0))
                        ? Stream.of(word)
                        : MetricKind.LIMITED.stream()
                                .filter(measure -> measure.source() == MetricKind.Source.valueOf(word))
                                .map(MetricKind::example))
                .toList();
    }

    /** Returns the rules for a terminal with the given number of columns. */
    String text(int width) {
        String unwrapped = markdown.replaceAll("(?<!\n)\n(?!\n|- ) *", " ");
        return TextLayout.wrapAll(title + ":\n\n" + unwrapped + "\n", width);
    }
}
