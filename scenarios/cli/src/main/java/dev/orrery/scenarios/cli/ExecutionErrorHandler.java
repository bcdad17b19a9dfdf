package dev.orrery.scenarios.cli;

import dev.orrery.reports.input.UnreadableFileException;
import dev.orrery.scenarios.cli.output.Terminal;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.seeds.FullHeapException;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.system.SetupException;
import java.io.PrintWriter;
import java.nio.file.InvalidPathException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/** Reports errors of a running command: in one line if the user can correct them, otherwise with a stack trace. */
final class ExecutionErrorHandler implements IExecutionExceptionHandler {

    @Override
    public int handleExecutionException(Exception error, CommandLine command, ParseResult parsed) {
        return report(error, command.getErr());
    }

    /** Reports an error, and returns the exit code for it. */
    static int report(Throwable error, PrintWriter err) {
        String correctable = correctable(error);
        if (correctable != null) {
            Terminal.printFitted(correctable, err);
            return ExitCode.USAGE;
        }
        if (error instanceof OutOfMemoryError || error instanceof FullHeapException) {
            Terminal.printFitted("error: " + FullHeapException.describe(error), err);
        } else {
            err.println("internal error: please report it, and include the command and the following lines");
            error.printStackTrace(err);
            err.flush();
        }
        return ExitCode.INTERNAL;
    }

    /** Returns the message for an error that the user can correct; null for all others. */
    private static @Nullable String correctable(Throwable error) {
        if (error instanceof UnreadableFileException) {
            return error.getMessage();
        }
        if (error instanceof InvalidPathException invalid) {
            return "error: " + describe(invalid);
        }
        String message =
                error instanceof FolderException || error instanceof UsageException || error instanceof SetupException
                        ? error.getMessage()
                        : OptionalLibraries.explain(error);
        if (message == null) {
            message = ProviderErrorMessages.explain(error, Orrery.class.getClassLoader());
        }
        return message == null ? null : "error: " + message;
    }

    /** Describes a path that this platform does not allow. On Windows, that includes a wildcard that matches no file. */
    static String describe(InvalidPathException invalid) {
        return ControlCharacters.escape(
                "no file can have the path '" + invalid.getInput() + "': " + invalid.getReason());
    }
}
