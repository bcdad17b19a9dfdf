package dev.orrery.scenarios.cli.help;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/**
 * A line of the help of a command, before it is broken at a width.
 *
 * @param term the option, command, exit code or example that the line is about; empty if the line is only text
 * @param text the description of the term, a paragraph, or a heading; may be empty
 * @param indented whether the line belongs to a list
 */
record HelpLine(String term, String text, boolean indented) {
    /** A width at which picocli breaks no line, in columns. */
    private static final int UNLIMITED = 2_000;

    /** The indentation from which a line is a further paragraph about the term before it, in columns. */
    private static final int CONTINUATION = 10;

    private static final Pattern COLUMNS = Pattern.compile("(.+?)(?: {2,}(.*))?");

    /** Returns the help of a command, with its options summarized in the first line. Changes the layout of the command's help for that. */
    static List<HelpLine> of(CommandLine command) {
        command.getCommandSpec()
                .usageMessage()
                .width(UNLIMITED)
                .longOptionsMaxWidth(UNLIMITED / 2)
                .abbreviateSynopsis(true);
        return command.getUsageMessage(Ansi.OFF).lines().map(HelpLine::parse).toList();
    }

    private static HelpLine parse(String line) {
        int indent = line.length() - line.stripLeading().length();
        Matcher columns = COLUMNS.matcher(line.strip());
        if (indent == 0 || indent >= CONTINUATION || !columns.matches()) {
            return new HelpLine("", line.strip(), indent > 0 && !line.isBlank());
        }
        return new HelpLine(columns.group(1), columns.group(2) == null ? "" : columns.group(2), true);
    }
}
