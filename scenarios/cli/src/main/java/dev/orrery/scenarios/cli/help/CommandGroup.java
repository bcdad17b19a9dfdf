package dev.orrery.scenarios.cli.help;

import dev.orrery.reports.text.TextLayout;
import java.util.List;
import picocli.CommandLine.Help;

/**
 * A group of commands that share a heading in {@code orrery --help}.
 *
 * @param heading the heading, without a colon
 * @param names the command names, in the order in which they are listed
 */
public record CommandGroup(String heading, List<String> names) {
    /** The column at which a description starts, after the indentation. */
    private static final int COLUMN = 12;

    /** Copies the list. */
    public CommandGroup {
        names = List.copyOf(names);
    }

    /** Returns an empty line, the heading, and a line for each command of this group that the help knows. */
    public String text(Help help) {
        String newline = System.lineSeparator();
        StringBuilder text = new StringBuilder(newline + heading + ":" + newline);
        for (String name : names) {
            Help command = help.subcommands().get(name);
            if (command != null) {
                String description = command.commandSpec().usageMessage().description()[0];
                text.append(TextLayout.INDENT + TextLayout.padded(name, COLUMN) + description + newline);
            }
        }
        return text.toString();
    }
}
