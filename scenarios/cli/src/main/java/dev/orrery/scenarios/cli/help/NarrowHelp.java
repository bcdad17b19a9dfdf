package dev.orrery.scenarios.cli.help;

import dev.orrery.reports.text.TextLayout;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/** The help of a command for a terminal that is too narrow for two columns: each description is below its option. */
public final class NarrowHelp {
    private static final String DESCRIPTION_INDENT = TextLayout.INDENT.repeat(3);

    private NarrowHelp() {}

    /** Returns the lines of the help, for a width in columns. */
    public static List<String> of(CommandLine command, int width) {
        List<String> lines = new ArrayList<>();
        for (HelpLine line : HelpLine.of(command)) {
            if (!line.term().isEmpty()) {
                lines.addAll(TextLayout.fit(TextLayout.INDENT + line.term(), width));
            }
            if (line.term().isEmpty() || !line.text().isEmpty()) {
                String indent = line.indented() ? DESCRIPTION_INDENT : "";
                TextLayout.wrap(line.text(), width - indent.length()).forEach(piece -> lines.add(indent + piece));
            }
        }
        return lines;
    }
}
