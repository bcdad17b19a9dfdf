package dev.orrery.scenarios.language;

import dev.orrery.scenarios.Secrets;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The text of a file, for excerpts in reports.
 *
 * @param name the name of the file in reports
 * @param lines the lines without their line ends
 */
public record SourceText(String name, List<String> lines) {

    private static final Pattern ENVIRONMENT = Pattern.compile("\\benv\\w*[\"']?\\s*:");
    private static final Pattern INLINE_ENVIRONMENT = Pattern.compile(ENVIRONMENT + "(.*)");
    /** No key of a scenario is in capitals, so this is a variable with the wrong indentation. */
    private static final Pattern VARIABLE = Pattern.compile("[\\s-]*[A-Z][A-Z_\\d]+[:=]");

    private static final Pattern BLOCK_VALUE = Pattern.compile("^([\\s\"'-]*\\w+[\"']?\\s*[:=]|)(.*)");
    private static final Pattern INLINE_VALUE = Pattern.compile("([:=])\\s*(\"[^\"]*\"|'[^']*'|[^,]*)");

    public SourceText {
        lines = List.copyOf(lines);
    }

    /** Splits a text into lines at LF, CR LF and CR, as YAML does. */
    static SourceText of(String name, String text) {
        return new SourceText(name, List.of(text.split("\r\n|\n|\r", -1)));
    }

    /**
     * Masks the environment values and passwords of a line in a text that quotes it. The columns stay the same. This reads
     * the indentation instead of the YAML, which may be invalid.
     */
    public String withoutSecrets(int number, String quotation) {
        String line = line(number);
        Matcher inline = INLINE_ENVIRONMENT.matcher(line);
        Stream<MatchResult> values =
                isInEnvironment(number) || VARIABLE.matcher(line).lookingAt()
                        ? BLOCK_VALUE.matcher(line).results()
                        : inline.results()
                                .flatMap(variables ->
                                        INLINE_VALUE.matcher(variables.group(1)).results());
        return Stream.concat(values, Secrets.PASSWORD.matcher(line).results())
                .map(found -> found.group(2).replaceAll("^[\\s\"']+|[\\s\"',}\\]]+$", ""))
                .filter(value -> value.length() >= Secrets.MIN_LENGTH)
                .reduce(
                        quotation,
                        (text, value) -> text.replace(value, "*".repeat(value.codePointCount(0, value.length()))));
    }

    private boolean isInEnvironment(int number) {
        int depth = indentation(line(number));
        for (int above = number - 1; above > 0 && depth > 0; above--) {
            String line = line(above);
            if (line.strip().matches("[^#].*") && indentation(line) < depth) {
                if (ENVIRONMENT.matcher(line).find()) {
                    return true;
                }
                depth = indentation(line);
            }
        }
        return false;
    }

    /** A list may be indented as far as its key. */
    private static int indentation(String line) {
        return line.length() - line.replaceFirst("^[\\s-]+", "").length();
    }

    /** Returns the line of that number, from 1; empty outside the text. */
    String line(int number) {
        return number >= 1 && number <= lines.size() ? lines.get(number - 1) : "";
    }
}
