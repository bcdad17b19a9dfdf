package dev.orrery.scenarios.cli.options;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.ReplicatedPlacement;
import dev.orrery.scenarios.cli.output.Terminal;
import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.input.UnreadableFileException;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.keys.KeyFileException;
import dev.orrery.scenarios.placement.ChosenPlacement;
import dev.orrery.scenarios.source.ScenarioSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options for the key file and for the replicas of each key, shared by {@code place} and {@code balance}. */
public final class KeyOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = {"-k", "--keys"},
            paramLabel = "FILE",
            description = "The key file: a list, a CSV or TSV table, or an access log, optionally gzipped. Use - for"
                    + " standard input.")
    private @Nullable String file;

    @Option(
            names = "--field",
            paramLabel = "NAME",
            description =
                    "The part of each line that is the key: a column's name or number; url, path, target, host-url,"
                            + " client, user, referer or user-agent in an access log; or line for the whole line.")
    private @Nullable String field;

    @Option(
            names = {"-r", "--replicas"},
            paramLabel = "R",
            defaultValue = "1",
            description =
                    "The number of nodes per key. The preferred node is listed first. Default:" + " ${DEFAULT-VALUE}.")
    private int replicas = 1;

    @Option(names = "--across-zones", description = "Place a key's replicas in different zones where possible.")
    private boolean acrossZones;

    /** Returns whether a key file was specified. */
    public boolean hasFile() {
        return file != null;
    }

    /** Returns the key file, or null for standard input. */
    public @Nullable Path path() {
        return file == null || file.equals(ScenarioSource.STANDARD_INPUT) ? null : Path.of(file);
    }

    /** Returns the name of the key file for messages. */
    public String name() {
        return path() == null ? "standard input" : String.valueOf(file);
    }

    /** Returns the field that holds the key, or null if the user has not specified it. */
    public @Nullable String field() {
        return field;
    }

    /** Returns whether the replicas of a key go to different zones. */
    public boolean acrossZones() {
        return acrossZones;
    }

    /**
     * Returns the number of nodes for each key.
     *
     * @throws UsageException if the placement cannot provide that many
     */
    public int replicas(ChosenPlacement chosen) {
        int max = chosen.placement().members().size();
        if (replicas < 1 || replicas > max) {
            throw new UsageException("--replicas must be from 1 to " + max + ", the number of nodes, not " + replicas);
        }
        if (replicas > 1 && !(chosen.placement() instanceof ReplicatedPlacement)) {
            throw new UsageException(
                    chosen.algorithm() + " supports only one node per key; for replicas, use " + replicating());
        }
        return replicas;
    }

    private static String replicating() {
        Members example = Members.named("a");
        return Arrays.stream(Algorithm.values())
                .filter(algorithm -> algorithm.place(example) instanceof ReplicatedPlacement)
                .map(Algorithm::toString)
                .collect(Collectors.joining(", "));
    }

    /** Opens the key file, or standard input if there is none. */
    public InputStream open() throws IOException {
        Path path = path();
        if (path != null) {
            return Files.newInputStream(path);
        }
        if (Terminal.isError()) {
            Terminal.printFitted(
                    "reading keys from standard input, one per line",
                    spec.commandLine().getErr());
        }
        return System.in;
    }

    /** Returns the error for a key file that cannot be read. */
    public FolderException unreadable(IOException cause) {
        return FolderException.of("read", Path.of(name()), cause);
    }

    /** Returns the error for an invalid key file, with the option that resolves an ambiguity. */
    public UnreadableFileException invalid(KeyFileException cause) {
        String fix = cause.needsField()
                ? "\n  Choose the key with --field NAME or --field NUMBER, or use whole lines with --field line."
                : "";
        return new UnreadableFileException(
                name(), "", (int) Math.min(Integer.MAX_VALUE, cause.line()), 1, cause.getMessage() + fix);
    }
}
