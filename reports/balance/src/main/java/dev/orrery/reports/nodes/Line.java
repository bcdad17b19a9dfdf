package dev.orrery.reports.nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A line or statement of a node file, without its comment.
 *
 * @param number the line number, from 1
 */
record Line(int number, String text) {
    private static final int MAX_LINES = 1_000_000;
    private static final Pattern COMMENT = Pattern.compile("(^|\\s)#.*", Pattern.DOTALL);
    private static final Pattern TEMPLATE = Pattern.compile("\\{[{%#]|<%");

    /** Returns the lines that are not empty. A comment starts with a # at the start of a word. */
    static List<Line> all(String text) {
        List<Line> lines = new ArrayList<>();
        int number = 0;
        for (String line : text.lines().limit(MAX_LINES + 1L).toList()) {
            if (++number > MAX_LINES) {
                throw new IllegalArgumentException(
                        "there are more than " + MAX_LINES + " lines, the limit for a node file. Did you mean --keys?");
            }
            String content = COMMENT.matcher(line).replaceFirst("").strip();
            if (!content.isEmpty()) {
                lines.add(new Line(number, content));
            }
        }
        return lines;
    }

    /** Returns the words, without the quotes around them. */
    List<String> words() {
        return List.of(text.replaceAll("[\"']", "").strip().split("\\s+"));
    }

    /** Returns a word, or an empty string if the line has fewer words. */
    String word(int index) {
        List<String> words = words();
        return index < words.size() ? words.get(index) : "";
    }

    /** Parses an integer that this line contains. */
    int integer(String what, String word, int min, int max) {
        if (!word.matches("\\d{1,10}") || Long.parseLong(word) < min || Long.parseLong(word) > max) {
            throw error(what + " must be an integer from " + min + " to " + max + ", not '" + word + "'");
        }
        return Integer.parseInt(word);
    }

    /** Returns whether the line has a tag of a template language, such as Jinja, Go's templates or ERB. */
    boolean hasTemplate() {
        return TEMPLATE.matcher(text).find();
    }

    /** Returns whether the line starts with such a tag or with a variable, which can add or remove whole lines. */
    boolean startsWithTemplate() {
        return text.startsWith("$") || TEMPLATE.matcher(text).lookingAt();
    }

    /** Returns the error for a line that is still a template. */
    NodeFileException unfilled() {
        return error("this line contains a variable or a template's tag: use the file with its variables filled in");
    }

    NodeFileException error(String message) {
        return new NodeFileException(number, message);
    }
}
