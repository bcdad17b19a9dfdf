package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.cli.help.ManPage;
import dev.orrery.scenarios.cli.help.NarrowHelp;
import dev.orrery.scenarios.cli.output.Terminal;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.UnknownWord;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orrery help [COMMAND…]}: shows the help of a command, or prints that of all as a man page. */
@Command(
        name = "help",
        description = "Shows the help for a command.",
        footer = {"%nExamples:%n", "  orrery help run", "  orrery help sweep merge", "  orrery help --man | man -l -"})
final class HelpCommand extends Subcommand {

    @Parameters(paramLabel = "COMMAND", description = "The command to describe. If omitted, the commands are listed.")
    private List<String> words = List.of();

    @Option(names = "--man", description = "Print the help for all commands as a man page.")
    private boolean man;

    @Override
    protected int execute() {
        if (man) {
            out().print(ManPage.of(Orrery.withAllCommands()));
            return ExitCode.OK;
        }
        CommandLine command = Orrery.commandLine(words.toArray(String[]::new));
        for (String word : words) {
            Map<String, CommandLine> known = command.getSubcommands();
            command = known.get(word);
            if (command == null) {
                throw new UsageException(UnknownWord.message("unknown command", word, known.keySet()));
            }
        }
        print(command, out());
        return ExitCode.OK;
    }

    /** Prints the help of a command in the layout that fits the terminal. */
    static void print(CommandLine command, PrintWriter out) {
        int width = Terminal.textWidth();
        if (width < command.getUsageHelpWidth()) {
            NarrowHelp.of(command, width).forEach(out::println);
        } else {
            command.usage(out, Terminal.showsColour(System.getenv()) ? Ansi.ON : Ansi.OFF);
        }
        out.flush();
    }
}
