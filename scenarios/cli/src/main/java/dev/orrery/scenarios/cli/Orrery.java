package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.cli.help.CommandGroup;
import dev.orrery.scenarios.cli.options.Converters;
import dev.orrery.scenarios.cli.options.VersionProvider;
import dev.orrery.scenarios.cli.output.ConsoleWriter;
import dev.orrery.scenarios.cli.output.Terminal;
import dev.orrery.scenarios.output.LatestRun;
import dev.orrery.scenarios.run.observe.NodeOutput;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/** The entry point of the program: a command with subcommands. */
@Command(
        name = "orrery",
        description =
                "A deterministic simulator for distributed systems. Run fault scenarios, reproduce any failure from"
                        + " its seed, and report on load balance and latency.",
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class,
        synopsisSubcommandLabel = "COMMAND",
        commandListHeading = "",
        footer = {
            "%nFirst steps:%n",
            "  orrery run raft-leader-isolated --open       run a fault scenario",
            "  orrery run bugs/raft-reads-locally --seed 1  reproduce a bug from its seed",
            "  orrery shrink runs/latest                    reduce it to a minimal case",
            "  orrery run load/hot-key --open               chart load balance and latency"
        },
        exitCodeOnExecutionException = ExitCode.INTERNAL)
public final class Orrery {

    private static final List<CommandProvider> PROVIDERS = ServiceLoader.load(CommandProvider.class).stream()
            .map(ServiceLoader.Provider::get)
            .toList();

    /** The commands, in the order of the help. */
    private static final List<Class<?>> COMMANDS = allCommands();

    /** The mask for the type of a file in its POSIX mode, and two types. */
    private static final int FILE_TYPE = 0xF000;

    private static final int PIPE = 0x1000;
    private static final int SOCKET = 0xC000;

    private Orrery() {}

    private static List<Class<?>> allCommands() {
        List<Class<?>> commands = new ArrayList<>(List.of(
                NewCommand.class,
                RunCommand.class,
                SweepCommand.class,
                ReplayCommand.class,
                ShrinkCommand.class,
                ExplainCommand.class,
                BalanceCommand.class,
                ReportCommand.class,
                ListCommand.class,
                ValidateCommand.class,
                ViewCommand.class,
                CompareCommand.class,
                PlaceCommand.class));
        PROVIDERS.forEach(provider -> commands.addAll(provider.commands()));
        commands.addAll(List.of(SchemaCommand.class, CompletionCommand.class, HelpCommand.class));
        return List.copyOf(commands);
    }

    /** Runs one command and ends the process with its exit code. */
    public static void main(String[] args) {
        // Charts need no display. Without this, an unreachable DISPLAY fails, and macOS shows an icon in the Dock.
        System.getProperties().putIfAbsent("java.awt.headless", "true");
        Interruption.install();
        int exitCode = execute(args);
        // Spark on YARN takes a driver that calls exit for one that failed, and restarts it.
        if (exitCode != ExitCode.OK || System.getProperty("spark.master") == null) {
            System.exit(exitCode);
        }
    }

    static int execute(String[] args) {
        PrintWriter out = new ConsoleWriter(System.out, Terminal.charset("stdout"));
        PrintWriter err = new ConsoleWriter(System.err, Terminal.charset("stderr"));
        // What a user's system or a library prints is not part of the result.
        System.setOut(System.err);
        NodeOutput.install();
        try {
            int exitCode = execute(args, out, err);
            err.flush();
            return out.checkError() ? unprinted(exitCode, err) : exitCode;
        } catch (RuntimeException | Error error) {
            return ExecutionErrorHandler.report(error, err);
        }
    }

    /** Runs one command in this process, and returns its exit code. */
    public static int execute(String[] args, PrintWriter out, PrintWriter err) {
        return commandLine(args).setOut(out).setErr(err).execute(args);
    }

    /** Returns the exit code after output was lost: an error, unless the reader has ended, as {@code head} does. */
    private static int unprinted(int exitCode, PrintWriter err) {
        // Must come first: closing the stream would replace it by another file.
        boolean isReadByProgram = isReadByProgram();
        try (OutputStream out = new FileOutputStream(FileDescriptor.out)) {
            out.write('\n');
        } catch (IOException failed) {
            if (isReadByProgram) {
                return exitCode;
            }
            err.println("error: cannot write to standard output: " + failed.getMessage());
            err.flush();
        }
        return exitCode == ExitCode.OK ? ExitCode.USAGE : exitCode;
    }

    /**
     * Returns whether standard output is a pipe or a socket. Writing to one fails only when its reader has ended. The message of
     * the exception would say so too, but in the language of the system.
     */
    private static boolean isReadByProgram() {
        try {
            int type = (Integer) Files.getAttribute(Path.of("/dev/fd/1"), "unix:mode") & FILE_TYPE;
            return type == PIPE || type == SOCKET;
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException unknown) {
            return false;
        }
    }

    /**
     * Returns the command line for some arguments. If the first one is a command, only this command is registered, since picocli
     * takes time to analyse each. Otherwise all commands are registered with their descriptions alone, for the help.
     */
    static CommandLine commandLine(String[] args) {
        Class<?> named = args.length == 0 ? null : named(args[0]);
        return named == null ? commandLine(COMMANDS, false) : commandLine(List.of(named), true);
    }

    /** Returns the command line with all commands and their options. */
    static CommandLine withAllCommands() {
        return commandLine(COMMANDS, true);
    }

    private static CommandLine commandLine(List<Class<?>> types, boolean withOptions) {
        CommandLine orrery = new CommandLine(new Orrery());
        for (Class<?> type : types) {
            Command command = command(type);
            CommandLine added = new CommandLine(withOptions ? type : entry(command));
            if (command.exitCodeList().length == 0) {
                added.getCommandSpec().usageMessage().exitCodeListHeading("");
            }
            orrery.addSubcommand(command.name(), added);
        }
        PROVIDERS.forEach(provider -> provider.configure(orrery));
        Converters.addTo(orrery);
        orrery.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Orrery::commands);
        return orrery.setCaseInsensitiveEnumValuesAllowed(true)
                // Arguments that begin with @ have a meaning of their own, as in place --nodes @FILE.
                .setExpandAtFiles(false)
                .registerConverter(String.class, FileArguments::resolveLatest)
                .registerConverter(Path.class, word -> LatestRun.resolve(Path.of(word)))
                .setExecutionStrategy(Orrery::helpOrRun)
                .setParameterExceptionHandler(new UsageErrorHandler())
                .setExecutionExceptionHandler(new ExecutionErrorHandler());
    }

    private static int helpOrRun(ParseResult parsed) {
        for (CommandLine command : parsed.asCommandLineList()) {
            if (command.isUsageHelpRequested()) {
                HelpCommand.print(command, command.getOut());
                return ExitCode.OK;
            }
        }
        return FileArguments.invocation(parsed).run(() -> new RunLast().execute(parsed));
    }

    /** Returns the command list of the help: the commands for the three main uses, and then all others. */
    private static String commands(Help help) {
        List<CommandGroup> uses = List.of(
                new CommandGroup("Run fault scenarios written in YAML", List.of("new", "run", "sweep")),
                new CommandGroup("Reproduce a bug from its seed", List.of("replay", "shrink", "explain")),
                new CommandGroup("Report on load balance and latency", List.of("balance", "report")));
        List<String> others = new ArrayList<>(help.subcommands().keySet());
        StringBuilder text = new StringBuilder();
        for (CommandGroup use : uses) {
            text.append(use.text(help));
            others.removeAll(use.names());
        }
        return text + new CommandGroup("Other commands", others).text(help);
    }

    private static @Nullable Class<?> named(String word) {
        for (Class<?> type : COMMANDS) {
            if (command(type).name().equals(word)) {
                return type;
            }
        }
        return null;
    }

    private static Command command(Class<?> type) {
        return Objects.requireNonNull(type.getAnnotation(Command.class));
    }

    private static CommandSpec entry(Command command) {
        CommandSpec entry = CommandSpec.create();
        entry.usageMessage().description(command.description()).hidden(command.hidden());
        return entry;
    }
}
