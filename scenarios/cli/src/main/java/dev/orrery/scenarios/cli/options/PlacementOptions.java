package dev.orrery.scenarios.cli.options;

import dev.orrery.algorithms.hashing.NamedAlgorithm;
import dev.orrery.reports.balance.ChosenPlacement;
import dev.orrery.reports.input.UnreadableFileException;
import dev.orrery.reports.log.LogOptions;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.placement.KeyFile;
import dev.orrery.scenarios.placement.PlacementChooser;
import dev.orrery.sim.history.ControlCharacters;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select the nodes and the placement algorithm, shared by {@code place} and {@code balance}. */
public final class PlacementOptions {

    @Option(
            names = {"-a", "--algorithm"},
            paramLabel = "NAME",
            description = "The hashing algorithm (see `orrery list algorithms`). Default: the algorithm of the load"
                    + " balancer in the node file, or else ring.")
    private @Nullable String algorithm;

    @Option(
            names = {"-n", "--nodes"},
            paramLabel = "NODES",
            description = "The nodes, separated by commas: name, name=weight or name=weight@zone. Or a number of nodes."
                    + " Or a FILE or @FILE with a list, a table, an nginx, HAProxy or twemproxy configuration, or the"
                    + " output of Redis's CLUSTER NODES.")
    private @Nullable String nodes;

    @Option(
            names = "--then",
            paramLabel = "NODES",
            description = "The nodes after a change, in the same format. Shows which keys would move.")
    private @Nullable String then;

    @Option(
            names = {"--upstream", "--backend", "--pool"},
            paramLabel = "NAME",
            description =
                    "The nginx upstream, HAProxy backend or twemproxy pool to use, if the file or the log has several.")
    private @Nullable String upstream;

    @Option(
            names = "--method",
            paramLabel = "NAME",
            description = "The load balancer's method. nginx: consistent, plain or ip_hash. haproxy: consistent or"
                    + " map-based. twemproxy: ketama or modula. envoy: ring-hash or maglev. Default: the"
                    + " method in the node file, or else the first one listed here.")
    private @Nullable String method;

    @Option(
            names = "--hash",
            paramLabel = "NAME",
            description = "The hash function for keys: xxh64 (the default), murmur3, murmur2, md5, crc32, fnv1_32,"
                    + " fnv1a_32, fnv1_64, fnv1a_64, sdbm or djb2. haproxy and twemproxy accept the names"
                    + " from their own configuration, such as djb2+avalanche or crc32a.")
    private @Nullable String hash;

    @Option(names = "--hash-tag", paramLabel = "CHARS", description = "The hash_tag of twemproxy, such as '{}'.")
    private @Nullable String hashTag;

    @Option(
            names = "--order",
            paramLabel = "ORDER",
            description =
                    "The order in which an algorithm such as jump numbers the nodes: name (the default) or given.")
    private @Nullable String order;

    @Option(
            names = "--size",
            paramLabel = "N",
            description = "The algorithm's size parameter, such as the number of virtual nodes or the table size (see"
                    + " `orrery list algorithms`).")
    private @Nullable Integer size;

    @Option(
            names = "--client",
            paramLabel = "NAME",
            description =
                    "The client library. ketama: libketama (the default), libmemcached, libmemcached-unweighted or"
                            + " spymemcached. kafka: java (the default) or librdkafka.")
    private @Nullable String client;

    /**
     * Reads the nodes and creates their placement.
     *
     * @param strict whether ambiguous input is an error instead of a warning
     * @param simulates whether the nodes are for a simulation, and so may have a policy that does not hash
     * @throws UsageException if the options are invalid
     * @throws UnreadableFileException if a node file is invalid
     * @throws FolderException if a node file cannot be read
     */
    public ChosenPlacement resolve(boolean strict, boolean simulates) throws FolderException, UnreadableFileException {
        String listed = nodes;
        if (listed == null) {
            throw new UsageException("specify the nodes with --nodes: a list such as a,b,c, a number, or a file");
        }
        checkText(listed);
        checkText(String.valueOf(then));
        return choose(simulates, chooser -> chooser.choose(listed, then, upstream, strict));
    }

    /** Returns whether the user specified the nodes. */
    public boolean hasNodes() {
        return nodes != null;
    }

    /**
     * Takes the nodes from the servers of a log.
     *
     * @throws UsageException if the log names no servers, or an option needs a policy
     */
    public ChosenPlacement resolveFrom(KeyFile log, LogOptions format) throws FolderException, UnreadableFileException {
        if (then != null) {
            throw needsNodes("--then");
        }
        if (algorithm == null && (hash != null || size != null)) {
            throw needsNodes(hash != null ? "--hash" : "--size");
        }
        return choose(false, chooser -> chooser.chooseLogged(log, format, upstream));
    }

    /** Returns the error for an option that does not work with the servers of a log. */
    public static UsageException needsNodes(String option) {
        return new UsageException(
                option + " needs your policy, which a log does not show: add --nodes with your configuration");
    }

    /** A way to obtain the nodes. */
    private interface Source {
        ChosenPlacement read(PlacementChooser chooser) throws FolderException, UnreadableFileException;
    }

    private ChosenPlacement choose(boolean simulates, Source source) throws FolderException, UnreadableFileException {
        try {
            NamedAlgorithm requested =
                    algorithm == null ? null : PlacementChooser.oneOf("algorithm", algorithm, NamedAlgorithm.all());
            return source.read(new PlacementChooser(requested, method, hash, hashTag, order, size, client, simulates));
        } catch (IllegalArgumentException impossible) {
            throw new UsageException(ControlCharacters.escape(String.valueOf(impossible.getMessage())));
        } catch (OutOfMemoryError full) {
            throw new UsageException(
                    "the lookup table does not fit into memory; use a lower --size or lower weights, or increase the"
                            + " heap, for example with JAVA_TOOL_OPTIONS=-Xmx8g");
        }
    }

    /**
     * Rejects an argument with bytes that are not text in the locale. Java replaces such bytes, which would change the hash.
     *
     * @throws UsageException if the argument contains the replacement character
     */
    public void checkText(String word) {
        if (word.indexOf('\uFFFD') >= 0) {
            throw new UsageException(
                    "'" + word + "' contains bytes that are not valid in this locale: write it to a file (--keys"
                            + " FILE, --nodes @FILE), or set LC_ALL=C.UTF-8");
        }
    }
}
