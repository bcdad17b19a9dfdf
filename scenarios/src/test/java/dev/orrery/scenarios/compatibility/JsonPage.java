package dev.orrery.scenarios.compatibility;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reference page for JSON fields. A table row documents the paths in its first cell. Below these paths, it documents the names that it
 * has as code, and the names in the sections to which it links. {@code name.*} covers all keys of an object.
 */
final class JsonPage {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern LINK = Pattern.compile("\\]\\(#([a-z-]+)\\)");

    private final List<String> sections;

    JsonPage(String text) {
        sections = List.of(text.replace("\r\n", "\n").split("\n## ", -1));
    }

    /** Returns the paths in the first column of a document's table. */
    List<String> paths(String document) {
        return rows(sectionOf(document)).flatMap(JsonPage::pathsOf).toList();
    }

    /** Returns whether the page documents a path, such as {@code .checks.name}. */
    boolean documents(String document, String path) {
        return rows(sectionOf(document) + sectionAt("common-fields"))
                .anyMatch(row -> pathsOf(row)
                        .anyMatch(start -> (path + ".").startsWith(start + ".") && covers(row, start, path)));
    }

    private boolean covers(String row, String start, String path) {
        String text = row + matches(LINK, row).map(this::sectionAt).collect(Collectors.joining());
        List<String> names = matches(CODE, text)
                .flatMap(code -> Stream.of(code.split("(\\[])?\\.(?!\\*)", -1)))
                .toList();
        for (String name : path.substring(start.lastIndexOf('.') + 1).split("\\.", -1)) {
            if (names.contains(name + ".*")) {
                return true;
            } else if (!names.contains(name)) {
                return false;
            }
        }
        return true;
    }

    private String sectionOf(String document) {
        return sections.stream()
                .filter(section -> section.contains("`" + document + "`"))
                .findFirst()
                .orElse("");
    }

    private String sectionAt(String anchor) {
        return sections.stream()
                .filter(section ->
                        section.toLowerCase(Locale.ROOT).replace(' ', '-').startsWith(anchor + "\n"))
                .findFirst()
                .orElse("");
    }

    private static Stream<String> rows(String section) {
        return section.lines().filter(line -> line.startsWith("| `"));
    }

    private static Stream<String> pathsOf(String row) {
        return matches(CODE, row.substring(0, row.indexOf(" | "))).map(code -> "." + code.replace(".*", ""));
    }

    private static Stream<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }
}
