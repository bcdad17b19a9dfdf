package dev.orrery.scenarios.config;

import dev.orrery.reports.input.TextDecoder;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.YamlReader;
import java.util.regex.Pattern;

/**
 * The text of a configuration file, or of a file that is embedded in it.
 *
 * @param file the name of the file in messages
 * @param firstLine the line of the file on which the text starts
 * @param keepsLines whether each line of the text is a line of the file, unlike in a quoted string
 */
public record Source(String file, String text, int firstLine, boolean keepsLines) {
    /** The replacement for a template expression. It is a plain word in every syntax. */
    static final String TEMPLATE = "$TEMPLATE";

    private static final Pattern EXPRESSION =
            Pattern.compile("\\{\\{(?!\\{\\{).{0,500}?}}|\\{%.{0,500}?%}|<%.{0,500}?%>");

    /**
     * Decodes a file. Invalid UTF-8 is tolerated, because products accept it in comments and in settings that are not simulated.
     *
     * @throws UsageException if the file is too large, or is binary
     */
    public static Source of(String file, byte[] bytes) {
        if (bytes.length > YamlReader.MAX_BYTES) {
            throw new UsageException(
                    file + " is larger than 1 MiB; specify a file with only the product's configuration");
        }
        String text = TextDecoder.decodeLeniently(bytes);
        if (text.indexOf('\0') >= 0) {
            throw new UsageException(file + " is not a text file; specify a configuration file in UTF-8");
        }
        String plain = text.replaceAll("[\\uFEFF\\u200B]", "")
                .replace('\u00A0', ' ')
                .replaceAll("\r\n?", "\n")
                .replaceAll("(?m)^```\\w*$", "");
        return new Source(file, EXPRESSION.matcher(plain).replaceAll("\\" + TEMPLATE), 1, true);
    }

    /** Returns the line of the file for a line of the text, which is counted from 0. */
    int line(int index) {
        return keepsLines ? firstLine + index : firstLine;
    }

    /** Returns the text of a value. */
    Source embedded(Tree value) {
        return new Source(file, value.value(), value.line(), keepsLines && value.isBlock());
    }

    /** Returns whether a line consists of a template action, such as a condition, which may remove other lines. */
    boolean isTemplate() {
        return text.lines().anyMatch(line -> line.strip().equals(TEMPLATE));
    }

    /** Returns an error in a line of the text. */
    UsageException error(int index, String problem) {
        String cause = text.contains(TEMPLATE)
                ? "the file is a template; render it first, for example with helm template"
                : problem;
        return new UsageException(file + ":" + line(index) + ": " + cause);
    }
}
