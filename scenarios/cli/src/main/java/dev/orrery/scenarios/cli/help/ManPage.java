package dev.orrery.scenarios.cli.help;

import dev.orrery.scenarios.version.Version;
import java.util.Locale;
import picocli.CommandLine;

/**
 * The help of all commands as one man page, in roff. picocli's own generator writes AsciiDoc, which would need Asciidoctor in the build, and
 * leaves out the parts of a help that are computed.
 */
public final class ManPage {
    private static final String USAGE = "Usage: ";

    private final StringBuilder roff = new StringBuilder();

    private ManPage() {}

    /** Returns the page of a program with all its commands. It has no date, so that the same sources give the same bytes. */
    public static String of(CommandLine program) {
        ManPage page = new ManPage();
        String name = program.getCommandName();
        page.roff.append(".TH " + name.toUpperCase(Locale.ROOT) + " 1 \"\" \"" + name + " "
                + Version.current().number() + "\"\n.nh\n.ad l\n.SH NAME\n");
        page.roff.append(
                name + " \\- " + escaped(program.getCommandSpec().usageMessage().description()[0]) + "\n");
        page.section("DESCRIPTION", program);
        return page.roff.toString();
    }

    private void section(String title, CommandLine command) {
        roff.append(".SH \"").append(title).append("\"\n");
        String gap = "";
        for (HelpLine line : HelpLine.of(command)) {
            if (!line.term().isEmpty()) {
                roff.append(line.text().isEmpty() ? ".PP\n" : ".TP 7\n").append(bold(line.term()));
                roff.append(line.text().isEmpty() ? "" : escaped(line.text()) + "\n");
            } else if (line.text().startsWith(USAGE)) {
                roff.append(bold(line.text().substring(USAGE.length())));
            } else if (!line.text().isEmpty()) {
                roff.append(line.indented() ? ".IP\n" : gap)
                        .append(escaped(line.text()))
                        .append('\n');
            }
            gap = ".PP\n";
        }
        for (CommandLine part : command.getSubcommands().values()) {
            section(part.getCommandSpec().qualifiedName().toUpperCase(Locale.ROOT), part);
        }
    }

    private static String bold(String text) {
        return "\\fB" + escaped(text) + "\\fR\n";
    }

    /** Returns text as ASCII in which roff finds no request, and changes no character that people copy to a shell. */
    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder(text.startsWith(".") ? "\\&" : "");
        text.codePoints()
                .forEach(character -> escaped.append(
                        switch (character) {
                            case '\\' -> "\\e";
                            case '-' -> "\\-";
                            case '\'' -> "\\(aq";
                            case '`' -> "\\(ga";
                            default ->
                                character > '~'
                                        ? String.format(Locale.ROOT, "\\[u%04X]", character)
                                        : Character.toString(character);
                        }));
        return escaped.toString();
    }
}
