package dev.orrery.scenarios.cli.options;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Ketama;
import dev.orrery.algorithms.hashing.KetamaClient;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.scenarios.cli.output.Suggestions;
import dev.orrery.scenarios.folder.FolderException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that select the nodes and the placement algorithm, shared by {@code place} and {@code balance}. */
public final class PlacementOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = {"-a", "--algorithm"},
            paramLabel = "NAME",
            description = "The algorithm; see: orrery list algorithms. By default ring.")
    private String algorithm = "ring";

    @Option(
            names = {"-n", "--nodes"},
            paramLabel = "NODES",
            required = true,
            description =
                    "The nodes, separated by commas: name, name=weight or name=weight@zone. Or @FILE, with a node in each"
                            + " line.")
    private String nodes = "";

    @Option(
            names = "--then",
            paramLabel = "NODES",
            description = "The nodes after a change, in the same format. Shows which keys would move.")
    private @Nullable String then;

    @Option(
            names = "--size",
            paramLabel = "N",
            description =
                    "The size of the algorithm, such as its number of points or the size of its table; see: orrery list"
                            + " algorithms.")
    private @Nullable Integer size;

    @Option(
            names = "--client",
            paramLabel = "NAME",
            description =
                    "The client whose variant of ketama is used: libketama, libmemcached, libmemcached-unweighted or"
                            + " spymemcached. They name points and round weights differently. By default libketama.")
    private @Nullable String client;

    /**
     * Reads the nodes and creates their placement.
     *
     * @param strict whether ambiguous input is an error instead of a warning
     * @throws ParameterException if the options are invalid
     * @throws UnreadableFileException if a node file is invalid
     * @throws FolderException if a node file cannot be read
     */
    public ChosenPlacement resolve(boolean strict) throws FolderException, UnreadableFileException {
        checkText(nodes);
        checkText(String.valueOf(then));
        Algorithm chosen =
                Algorithm.named(algorithm).orElseThrow(() -> unknown("algorithm", algorithm, Algorithm.values()));
        try {
            Placement placement = placed(chosen, NodeList.read(nodes));
            Placement changed = then == null ? null : placement.with(NodeList.read(then));
            return new ChosenPlacement(chosen, chosen.toString(), placement, changed, List.of(), List.of(), null);
        } catch (IllegalArgumentException impossible) {
            throw wrong(String.valueOf(impossible.getMessage()));
        }
    }

    /**
     * Rejects an argument with bytes that are not text in the locale. Java replaces such bytes, which would change the hash.
     *
     * @throws ParameterException if the argument contains the replacement character
     */
    public void checkText(String word) {
        if (word.indexOf('\uFFFD') >= 0) {
            throw wrong(
                    "'" + word + "' contains bytes that are not text in this locale: write it to a file (--keys FILE,"
                            + " --nodes @FILE), or set LC_ALL=C.UTF-8");
        }
    }

    private Placement placed(Algorithm chosen, Members members) {
        String variant = client;
        if (variant == null) {
            return size == null ? chosen.place(members) : chosen.place(members, size);
        }
        if (chosen != Algorithm.KETAMA || size != null) {
            throw wrong("--client works only with --algorithm ketama, and without --size");
        }
        return Ketama.of(
                members,
                KetamaClient.named(variant).orElseThrow(() -> unknown("client", variant, KetamaClient.values())));
    }

    private ParameterException unknown(String what, String name, Object[] known) {
        return wrong(Suggestions.message(
                "unknown " + what,
                name,
                Arrays.stream(known).map(Object::toString).toList()));
    }

    private ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
