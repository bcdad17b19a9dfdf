package dev.orrery.scenarios.project;

import dev.orrery.reports.text.TextLayout;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The blocks of a generated page. Each block ends with an empty line, and is omitted if it has no content. */
final class Markdown {
    private static final int WIDTH = 150;
    private static final Pattern CODE_OR_MARKUP = Pattern.compile("`[^`]*`|([*$]|<(?=[\\w/]))");

    private Markdown() {}

    static String paragraph(String text) {
        return text.isBlank() ? "" : String.join("\n", TextLayout.wrap(escaped(text), WIDTH)) + "\n\n";
    }

    static String table(List<String> heading, Stream<List<String>> rows) {
        String body = rows.map(Markdown::row).collect(Collectors.joining());
        return body.isEmpty() ? "" : row(heading) + "|---".repeat(heading.size()) + "|\n" + body + "\n";
    }

    static String code(String text) {
        return text.isEmpty() ? "" : "`" + text + "`";
    }

    static String codes(Stream<String> names) {
        return names.map(Markdown::code).collect(Collectors.joining(", "));
    }

    private static String row(List<String> cells) {
        return cells.stream()
                .map(cell -> escaped(cell).replace("|", "\\|").replaceAll("\\s+", " "))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    /** Escapes what would be rendered as emphasis, a formula or an HTML tag. */
    private static String escaped(String text) {
        return CODE_OR_MARKUP
                .matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement((match.group(1) == null ? "" : "\\") + match.group()));
    }
}
