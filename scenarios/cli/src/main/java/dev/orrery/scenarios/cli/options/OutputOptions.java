package dev.orrery.scenarios.cli.options;

import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.StatusSymbols;
import dev.orrery.scenarios.cli.output.Terminal;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options for colours and the amount of output. */
public final class OutputOptions {

    /** The values of {@code --color}. */
    enum Colour {
        AUTO,
        ALWAYS,
        NEVER;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--color",
            paramLabel = "WHEN",
            defaultValue = "auto",
            description = {
                "When to use colour: ${COMPLETION-CANDIDATES}. By default, output to a terminal is coloured unless"
                        + " NO_COLOR is set."
            })
    private Colour colour = Colour.AUTO;

    @Option(
            names = {"-q", "--quiet"},
            description = "Print only the verdict, without progress.")
    private boolean quiet;

    @Option(
            names = {"-v", "--verbose"},
            description = "Print more details, and the stack traces of errors.")
    private boolean verbose;

    /**
     * Returns the output of a command, as these options want it.
     *
     * @param json whether the result is printed as JSON, and nothing else
     */
    public CommandOutput of(boolean json) {
        CommandLine command = spec.commandLine();
        Ansi ansi = switch (colour) {
            case ALWAYS -> Ansi.ON;
            case NEVER -> Ansi.OFF;
            case AUTO -> Terminal.showsColour(System.getenv()) ? Ansi.ON : Ansi.OFF;
        };
        return new CommandOutput(
                command.getOut(),
                command.getErr(),
                new StatusSymbols(ansi, Terminal.charset("stdout")),
                quiet,
                verbose,
                json);
    }
}
