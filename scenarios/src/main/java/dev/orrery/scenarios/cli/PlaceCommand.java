package dev.orrery.scenarios.cli;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.ReplicatedPlacement;
import dev.orrery.algorithms.hashing.TableEntry;
import dev.orrery.scenarios.cli.options.ChosenPlacement;
import dev.orrery.scenarios.cli.options.PlacementOptions;
import dev.orrery.scenarios.cli.options.ScenarioSource;
import dev.orrery.scenarios.cli.options.UnreadableFileException;
import dev.orrery.scenarios.cli.options.VersionProvider;
import dev.orrery.scenarios.cli.output.KeyPlacementOutput;
import dev.orrery.scenarios.cli.output.Terminal;
import dev.orrery.scenarios.folder.FolderException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code orrery place}: shows the nodes of keys. */
@Command(
        name = "place",
        description = {
            "Shows the node of each key, by consistent hashing.",
            "",
            "Each line contains a key and its nodes, separated by tabs. ketama and redis place keys exactly as clients of"
                    + " memcached and Redis Cluster do; the other algorithms hash keys with XXH64. For redis, the slot and the"
                    + " part of the key that is hashed follow."
        },
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:placed", " 2:the algorithm cannot serve these nodes, or a file cannot be read"},
        footer = {
            "%nExamples:%n",
            "  orrery place --nodes a,b,c user:42",
            "  orrery place --algorithm redis --nodes a,b,c 'user:{42}:name'",
            "  orrery place --algorithm ketama --nodes @ketama.servers --keys keys.txt",
            "  orrery place --algorithm jump --nodes a,b,c,d --hashed 7036915148532262134",
            "  orrery place -n a=2@east,b@east,c@west -r 2 --across-zones user:42",
            "  orrery place --nodes a,b,c --then a,b,c,d --keys keys.txt",
            "  orrery place --algorithm maglev --nodes a,b,c --table"
        })
final class PlaceCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private PlacementOptions options = new PlacementOptions();

    @Option(
            names = {"-r", "--replicas"},
            paramLabel = "R",
            defaultValue = "1",
            description = "The number of nodes for each key, the preferred one first. By default ${DEFAULT-VALUE}.")
    private int replicas = 1;

    @Option(
            names = "--across-zones",
            description = "Put the replicas of a key into different zones, as far as possible.")
    private boolean acrossZones;

    @Option(
            names = "--hashed",
            description =
                    "The keys are hashes of your own function: whole numbers from 0 to 2^64-1, or 0x and hexadecimal"
                            + " digits.")
    private boolean hashed;

    @Option(
            names = {"-k", "--keys"},
            paramLabel = "FILE",
            description =
                    "A file with a key in each line, read as bytes; - is standard input, which is the default if no other"
                            + " keys are given.")
    private @Nullable String file;

    @Option(
            names = "--table",
            description = "Print the lookup table of the algorithm. Keys are printed only if some are given.")
    private boolean table;

    @Parameters(paramLabel = "KEY", arity = "0..*", description = "The keys.")
    private List<String> keys = new ArrayList<>();

    /** The placement for the nodes of {@code --then}. */
    private @Nullable Placement changed;

    @Override
    public Integer call() throws FolderException, UnreadableFileException {
        keys.forEach(options::checkText);
        Placement placement = placement();
        OutputStream out = new BufferedOutputStream(System.out, 1 << 16);
        try {
            try {
                print(placement, out);
            } finally {
                // Also prints the keys before an invalid one.
                out.flush();
            }
        } catch (IllegalArgumentException noHash) {
            throw wrong(String.valueOf(noHash.getMessage()));
        } catch (IOException failed) {
            throw FolderException.of("read", Path.of(String.valueOf(file)), failed);
        }
        return ExitCode.OK;
    }

    private void print(Placement placement, OutputStream out) throws IOException, FolderException {
        if (table) {
            printTable(placement, out);
        }
        if (!table || file != null || !keys.isEmpty()) {
            placeKeys(new KeyPlacementOutput(placement, replicas, acrossZones, hashed, out));
        }
    }

    private Placement placement() throws FolderException, UnreadableFileException {
        ChosenPlacement chosen = options.resolve(false);
        PrintWriter err = spec.commandLine().getErr();
        chosen.notes().forEach(err::println);
        chosen.warnings().forEach(warning -> err.println("warning: " + warning));
        err.flush();
        if (hashed && chosen.algorithm().prescribesHash()) {
            throw wrong(chosen.algorithm() + " prescribes the hash function, so it does not work with --hashed");
        }
        changed = chosen.then();
        checkReplicas(chosen.algorithm(), chosen.placement());
        return chosen.placement();
    }

    private void checkReplicas(Algorithm algorithm, Placement placement) {
        int max = placement.members().size();
        if (replicas < 1 || replicas > max) {
            throw wrong("--replicas must be from 1 to " + max + ", the number of nodes, not " + replicas);
        }
        if (replicas > 1 && !(placement instanceof ReplicatedPlacement)) {
            throw wrong(algorithm + " supports only one node for each key; for replicas use " + replicating());
        }
        if (replicas > 1 && changed != null) {
            throw wrong("--then compares the first node of each key, so it does not work with --replicas");
        }
        if (table && placement.table().isEmpty()) {
            throw wrong(algorithm + " has no lookup table");
        }
    }

    private static String replicating() {
        Members example = Members.named("a");
        return Arrays.stream(Algorithm.values())
                .filter(algorithm -> algorithm.place(example) instanceof ReplicatedPlacement)
                .map(Algorithm::toString)
                .collect(Collectors.joining(", "));
    }

    private static void printTable(Placement placement, OutputStream out) throws IOException {
        for (TableEntry entry : placement.table()) {
            out.write((entry.place() + "\t" + entry.owner().name() + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    private void placeKeys(KeyPlacementOutput lines) throws IOException, FolderException {
        String given = keys.stream().map(key -> key + "\n").collect(Collectors.joining());
        InputStream first = new ByteArrayInputStream(given.getBytes(StandardCharsets.UTF_8));
        try (InputStream all = new SequenceInputStream(first, source())) {
            String summary = changed == null ? lines.printNodes(all) : lines.printMoves(all, changed);
            if (changed != null || file != null) {
                PrintWriter err = spec.commandLine().getErr();
                err.println(summary);
                err.flush();
            }
        }
    }

    private InputStream source() throws FolderException {
        if (file == null && !keys.isEmpty()) {
            return InputStream.nullInputStream();
        }
        if (file == null || file.equals(ScenarioSource.STANDARD_INPUT)) {
            if (Terminal.isError()) {
                PrintWriter err = spec.commandLine().getErr();
                err.println("reading keys from standard input, one per line");
                err.flush();
            }
            return new BufferedInputStream(System.in);
        }
        try {
            return new BufferedInputStream(Files.newInputStream(Path.of(file)));
        } catch (IOException failed) {
            throw FolderException.of("read", Path.of(file), failed);
        }
    }

    private ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
