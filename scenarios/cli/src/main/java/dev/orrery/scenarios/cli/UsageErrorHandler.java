package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.cli.output.Terminal;
import dev.orrery.scenarios.language.UnknownWord;
import java.io.PrintWriter;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports an error in the command line in two lines: the error, with a suggestion, and the command for help. */
final class UsageErrorHandler implements IParameterExceptionHandler {
    /** Advice for options that users expect, by command and option. */
    private static final Map<String, String> ADVICE = Map.of(
            "sweep --runs", "use --seeds",
            "run --duration", "use --set, such as --set duration=30s",
            "replay --seed", "to reproduce a seed, use orrery run SCENARIO --seed N",
            "new --system", "use --template with a scenario from orrery list scenarios",
            "balance --log", "use --keys");

    private static final String SERVE =
            "there is no results server: each run writes an HTML report, which you can open with 'orrery view"
                    + " runs/latest'";

    /** The answers to Maelstrom's own commands. */
    private static final Map<String, String> MAELSTROM = Map.of(
            "test",
                    "unknown command 'test'; to run a Maelstrom command line, use 'orrery maelstrom test' with the"
                            + " same options",
            "serve", SERVE,
            "maelstrom serve", SERVE);

    @Override
    public int handleParseException(ParameterException error, String[] args) {
        CommandSpec command = error.getCommandLine().getCommandSpec();
        PrintWriter err = error.getCommandLine().getErr();
        String message = MAELSTROM.getOrDefault(firstWords(args), message(error));
        Terminal.printFitted("error: " + message, err);
        err.println("try: " + command.qualifiedName() + " --help");
        err.flush();
        return command.exitCodeOnInvalidInput();
    }

    /** Returns the name of the command, with the word that follows {@code maelstrom}. */
    private static String firstWords(String[] args) {
        int count = args.length > 1 && args[0].equals("maelstrom") ? 2 : Math.min(1, args.length);
        return String.join(" ", List.of(args).subList(0, count));
    }

    private static String message(ParameterException error) {
        if (error instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            return unknown(error.getCommandLine(), unmatched.getUnmatched().get(0));
        }
        if (error.getArgSpec() != null && error.getValue() != null && isChoice(error.getArgSpec())) {
            return unknownChoice(error.getArgSpec(), error.getValue());
        }
        return error.getCause() instanceof InvalidPathException invalid
                ? ExecutionErrorHandler.describe(invalid)
                : String.valueOf(error.getMessage());
    }

    /** Returns whether an option or argument accepts only certain words. */
    private static boolean isChoice(ArgSpec argument) {
        return argument.auxiliaryTypes()[0].isEnum();
    }

    private static boolean isUnknownChoice(ArgSpec argument, String word) {
        return isChoice(argument) && !words(argument).contains(word);
    }

    private static String unknownChoice(ArgSpec argument, String word) {
        String what =
                argument instanceof OptionSpec option ? "value of " + option.longestName() : argument.paramLabel();
        List<String> known = words(argument);
        return UnknownWord.message("unknown " + what, word, known) + " (" + String.join(", ", known) + ")";
    }

    private static List<String> words(ArgSpec choice) {
        List<String> words = new ArrayList<>();
        choice.completionCandidates().forEach(words::add);
        return words;
    }

    private static String unknown(CommandLine command, String word) {
        List<PositionalParamSpec> arguments = command.getCommandSpec().positionalParameters();
        if (!word.startsWith("-") && !arguments.isEmpty() && isUnknownChoice(arguments.get(0), word)) {
            return unknownChoice(arguments.get(0), word);
        }
        String advice = ADVICE.get(command.getCommandName() + " " + word.replaceFirst("=.*", ""));
        if (advice != null) {
            return "unknown option '" + word + "': " + advice;
        }
        List<String> known = new ArrayList<>();
        String what;
        if (word.startsWith("-")) {
            what = "unknown option";
            command.getCommandSpec().options().stream()
                    .filter(option -> !option.hidden())
                    .forEach(option -> known.addAll(List.of(option.names())));
        } else if (command.getSubcommands().isEmpty()) {
            what = "unexpected argument";
        } else {
            what = "unknown command";
            known.addAll(command.getSubcommands().keySet());
        }
        return UnknownWord.message(what, word, known);
    }
}
