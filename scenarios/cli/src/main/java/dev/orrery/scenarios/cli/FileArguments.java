package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.cli.output.Terminal;
import dev.orrery.scenarios.invocation.Invocation;
import dev.orrery.scenarios.output.LatestRun;
import dev.orrery.scenarios.output.RunFolder;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The arguments of any command that refer to files. */
final class FileArguments {
    /** The options that specify where a command writes. */
    static final Set<String> OUTPUTS = Set.of("--out", "--junit", "--save-failures");

    private static final Set<String> INPUT_LABELS = Set.of("FILE", "NODES", "SCENARIO");

    private FileArguments() {}

    /** Returns the invocation for a command line. With {@code --quiet}, it prints warnings but no notes. */
    static Invocation invocation(ParseResult parsed) {
        boolean quiet = parsed.asCommandLineList().stream()
                .anyMatch(command -> command.getParseResult().hasMatchedOption("--quiet"));
        return new Invocation(
                inputs(parsed),
                quiet,
                message -> Terminal.printFitted(
                        message, parsed.commandSpec().commandLine().getErr()));
    }

    /** Returns the files that a command line may specify as inputs. */
    private static List<Path> inputs(ParseResult parsed) {
        List<Path> inputs = new ArrayList<>();
        for (ParseResult command = parsed; command != null; command = command.subcommand()) {
            for (ArgSpec argument : new LinkedHashSet<>(command.matchedArgs())) {
                if (!(argument instanceof OptionSpec option)
                        || (INPUT_LABELS.contains(option.paramLabel()) && !OUTPUTS.contains(option.longestName()))) {
                    argument.stringValues().stream()
                            .map(word -> word.equals("-") ? "/dev/stdin" : word)
                            .forEach(word -> path(word).map(LatestRun::resolve).ifPresent(inputs::add));
                }
            }
        }
        return inputs;
    }

    /** Replaces {@code runs/latest} in an argument by the run directory, if it is a text file instead of a link. */
    static String resolveLatest(String word) {
        Path path = word.contains(RunFolder.LATEST) ? path(word).orElse(null) : null;
        Path resolved = path == null ? null : LatestRun.resolve(path);
        return Objects.equals(path, resolved) ? word : (word.startsWith("@") ? "@" : "") + resolved;
    }

    private static Optional<Path> path(String word) {
        try {
            return Optional.of(Path.of(word.startsWith("@") ? word.substring(1) : word));
        } catch (InvalidPathException noPath) {
            return Optional.empty();
        }
    }
}
