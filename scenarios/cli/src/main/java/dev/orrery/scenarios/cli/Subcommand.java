package dev.orrery.scenarios.cli;

import dev.orrery.reports.run.RunFolderException;
import dev.orrery.scenarios.cli.options.VersionProvider;
import dev.orrery.scenarios.cli.output.ConsoleWriter;
import dev.orrery.scenarios.cli.output.ConsoleWriter.Content;
import dev.orrery.scenarios.cli.output.Terminal;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.replay.UnreadableRunException;
import dev.orrery.scenarios.source.InvalidScenarioException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The base of all commands. It provides the standard options, and reports invalid input. */
@Command(
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n")
public abstract class Subcommand implements Callable<Integer> {
    @Spec
    protected CommandSpec spec = CommandSpec.create();

    /** Runs the command with its parsed options, and returns the exit code. */
    protected abstract int execute() throws Exception;

    /** Returns the kind of output that the parsed options ask for. */
    protected Content content() {
        if (isGiven("--markdown") || isGiven("--man")) {
            return Content.FILE;
        }
        return isGiven("--json") ? Content.JSON : Content.TEXT;
    }

    @Override
    public final Integer call() throws Exception {
        if (out() instanceof ConsoleWriter console) {
            console.setContent(content());
        }
        try {
            return execute();
        } catch (UsageException | RunFolderException | UnreadableRunException invalid) {
            throw new ParameterException(spec.commandLine(), String.valueOf(invalid.getMessage()), invalid);
        } catch (InvalidScenarioException invalid) {
            report(String.valueOf(invalid.getMessage()));
            return ExitCode.USAGE;
        } finally {
            out().flush();
        }
    }

    protected final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    /** Prints text that is not part of the result. */
    protected final void report(String text) {
        Terminal.printFitted(text, spec.commandLine().getErr());
    }

    protected final boolean isGiven(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    /** Returns the whole command line, for a report that shows how it was made. */
    protected final String typedCommand() {
        return Reproduction.repeating(spec.root().commandLine().getParseResult().originalArgs());
    }
}
