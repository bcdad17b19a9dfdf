package dev.orrery.scenarios.cli.tools;

import dev.orrery.scenarios.invocation.Invocation;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.UnknownWord;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ThresholdOption;
import dev.orrery.scenarios.maelstrom.MaelstromScenario;
import dev.orrery.scenarios.maelstrom.MaelstromScenario.Cluster;
import dev.orrery.scenarios.maelstrom.MaelstromScenario.Latencies;
import dev.orrery.scenarios.maelstrom.MaelstromScenario.Load;
import dev.orrery.scenarios.maelstrom.MaelstromScenario.Network;
import dev.orrery.scenarios.maelstrom.MaelstromWorkload;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemProvider;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that describe a test: Maelstrom's, with its defaults, and the limits of measures. */
public final class MaelstromOptions {
    private static final int DEFAULT_SERVERS = 5;
    private static final int MAX_SERVERS = 1000;
    private static final int MAX_TRACED_REQUESTS = 1000;

    /** The word with which Maelstrom's command line begins. */
    private static final String TEST = "test";

    @Parameters(
            paramLabel = "[test] [-- ARGUMENT...]",
            arity = "0..*",
            description = "The optional word 'test', as in Maelstrom, and the arguments for your program.")
    private List<String> words = List.of();

    @Option(
            names = {"-w", "--workload"},
            paramLabel = "NAME",
            description = "One of echo, unique-ids, broadcast, g-set, g-counter, pn-counter, kafka, lin-kv,"
                    + " txn-list-append, txn-rw-register. Default: ${DEFAULT-VALUE}.")
    private String workload = "lin-kv";

    @Option(names = "--bin", paramLabel = "FILE", required = true, description = "The program that each server runs.")
    private Path program = Path.of("");

    @Option(
            names = "--node-count",
            paramLabel = "N",
            description = "The number of servers, named n0, n1 and so on. Default: 5 servers, starting at n1.")
    private @Nullable Integer nodeCount;

    @Option(
            names = "--nodes",
            paramLabel = "NAME",
            split = ",",
            description = "The server names. Ignored if you specify --node-count.")
    private List<String> nodes = List.of();

    @Option(
            names = "--time-limit",
            paramLabel = "SECONDS",
            description = "The duration of the workload, in virtual time. Default: ${DEFAULT-VALUE}.")
    private int timeLimit = 60;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "The number of requests per second, across all clients. Default: ${DEFAULT-VALUE}.")
    private BigDecimal rate = BigDecimal.valueOf(5);

    @Option(
            names = "--concurrency",
            paramLabel = "N",
            description = "The number of clients. 2n means two per server. Default: ${DEFAULT-VALUE}.")
    private String concurrency = "1n";

    @Option(
            names = "--latency",
            paramLabel = "MS",
            description = "The mean message latency in milliseconds. Default: ${DEFAULT-VALUE}.")
    private BigDecimal latency = BigDecimal.ZERO;

    @Option(
            names = "--latency-dist",
            paramLabel = "NAME",
            defaultValue = "constant",
            description = "The latency distribution: constant, uniform or exponential. Default: ${DEFAULT-VALUE}.")
    private Latencies latencies = Latencies.CONSTANT;

    @Option(
            names = "--nemesis",
            paramLabel = "partition",
            description = "Partition the network periodically, in a different shape each time.")
    private @Nullable String nemesis;

    @Option(
            names = "--nemesis-interval",
            paramLabel = "SECONDS",
            description = "The duration of each partition. Default: ${DEFAULT-VALUE}.")
    private BigDecimal nemesisInterval = BigDecimal.TEN;

    @Option(
            names = "--topology",
            paramLabel = "NAME",
            description = "The topology that servers receive in the broadcast workload: grid, line, tree, tree2, tree3,"
                    + " tree4 or total. Default: ${DEFAULT-VALUE}.")
    private String topology = "grid";

    @Option(
            names = "--availability",
            paramLabel = "SHARE",
            description = "The fraction of requests that must succeed: total, or a number such as 0.9.")
    private @Nullable String availability;

    @Option(
            names = "--consistency-models",
            paramLabel = "NAME",
            description = "The isolation level of transactions. Default: ${DEFAULT-VALUE}.")
    private String isolation = "strict-serializable";

    @Option(names = "--key-count", paramLabel = "N", description = "The number of keys. Default: ${DEFAULT-VALUE}.")
    private int keys = 4;

    @Option(
            names = "--max-txn-length",
            paramLabel = "N",
            description = "The maximum number of steps in a transaction. Default: ${DEFAULT-VALUE}.")
    private int maxSteps = 4;

    @Option(
            names = "--max-writes-per-key",
            paramLabel = "N",
            description =
                    "The number of writes after which clients switch to a new key. Default:" + " ${DEFAULT-VALUE}.")
    private int maxWrites = 16;

    @SuppressWarnings("UnusedVariable") // A line for Maelstrom must work.
    @Option(
            names = {"--log-stderr", "--log-net-send", "--log-net-recv"},
            description =
                    "Accepted for compatibility with Maelstrom. With a trace, the HTML report shows all messages and the servers' standard error.")
    private boolean[] logs = {};

    @Option(
            names = "--threshold",
            paramLabel = "LIMIT",
            description = "A limit on a metric, such as \"msgs-per-op < 30\" or \"stable-latency.p50 < 400ms\". Can be"
                    + " repeated.")
    private List<String> thresholds = List.of();

    @Option(
            names = "--readable",
            paramLabel = "DIR",
            description = "A directory or file that a script may read, in addition to its own directory and installed"
                    + " software. Can be repeated.")
    private List<Path> readable = List.of();

    /**
     * Returns the scenario for these options.
     *
     * @throws UsageException if an option is invalid
     */
    public MaelstromScenario scenario() {
        MaelstromWorkload kind = workload();
        check();
        return new MaelstromScenario(
                kind,
                new Cluster(servers(), system(), program, arguments(), readable),
                new Load(clients(servers().size()), rate, timeLimit, keys, maxSteps, maxWrites, isolation),
                new Network(topology, latency, latencies, nemesis == null ? null : nemesisInterval),
                limits());
    }

    private MaelstromWorkload workload() {
        List<MaelstromWorkload> all = List.of(MaelstromWorkload.values());
        List<String> known = all.stream().map(MaelstromWorkload::text).toList();
        if (!known.contains(workload)) {
            throw new UsageException(UnknownWord.message("unknown workload", workload, known));
        }
        return all.get(known.indexOf(workload));
    }

    /** Refuses values here, since an error in the scenario would point at a line that the user has not written. */
    private void check() {
        requirePositive("--time-limit", BigDecimal.valueOf(timeLimit));
        requirePositive("--rate", rate);
        requirePositive("--nemesis-interval", nemesisInterval);
        requirePositive("--key-count", BigDecimal.valueOf(keys));
        requirePositive("--max-txn-length", BigDecimal.valueOf(maxSteps));
        requirePositive("--max-writes-per-key", BigDecimal.valueOf(maxWrites));
        if (nodeCount != null && (nodeCount < 1 || nodeCount > MAX_SERVERS)) {
            throw new UsageException("--node-count must be from 1 to " + MAX_SERVERS + ", not " + nodeCount);
        }
        if (latency.signum() < 0) {
            throw new UsageException("--latency must not be negative");
        }
        if (nemesis != null && !nemesis.equals("partition")) {
            throw new UsageException("--nemesis can only be partition, not " + nemesis
                    + "; for other faults, edit the scenario that this command writes");
        }
        if (!readable.isEmpty() && !isScript()) {
            throw new UsageException(
                    "--readable applies only to scripts; a WebAssembly program can access only its node's disk");
        }
        for (Path path : readable) {
            if (Files.notExists(path)) {
                throw new UsageException("--readable specifies " + path + ", which does not exist");
            }
        }
        if (arguments().stream().anyMatch(argument -> argument.isEmpty() || argument.contains(" "))) {
            throw new UsageException(
                    "a program argument must not be empty or contain a space; pass each argument separately");
        }
        // Web pages often turn two hyphens into such a dash.
        arguments().stream()
                .filter(argument -> argument.matches("[\u2013\u2014]-?[a-z].*"))
                .forEach(
                        argument -> Invocation.report(
                                "warning: '" + argument
                                        + "' starts with a typographic dash, so it is passed to your program; to use it as an option, type two hyphens"));
        if (!Files.isRegularFile(program)) {
            throw new UsageException("--bin specifies " + program + ", which "
                    + (Files.exists(program) ? "is not a file" : "does not exist"));
        }
        SystemProvider system =
                Objects.requireNonNull(Catalog.onClassPath().systems().get(system()));
        String objection = system.validate(1, Options.of(system.options(), Map.of("program", program.toString())));
        if (objection != null) {
            throw new UsageException(objection);
        }
    }

    /** Returns the name of the system that runs the program. */
    private String system() {
        return isScript() ? "script" : "wasm";
    }

    private void requirePositive(String option, BigDecimal value) {
        if (value.signum() <= 0) {
            throw new UsageException(option + " must be greater than 0, not " + value.toPlainString());
        }
    }

    private List<String> arguments() {
        return words.isEmpty() || !words.get(0).equals(TEST) ? words : words.subList(1, words.size());
    }

    /** Returns the limits of each metric as YAML. */
    private Map<String, String> limits() {
        List<String> limits = new ArrayList<>();
        // Maelstrom requires a response to each echo.
        boolean isEcho = workload() == MaelstromWorkload.ECHO;
        if (availability != null || isEcho) {
            String required = percentage(Objects.requireNonNullElse(availability, "total"));
            limits.add("answered >= " + (isEcho ? "100%" : required));
        }
        limits.addAll(thresholds);
        try {
            return ThresholdOption.asYaml(limits, List.of());
        } catch (IllegalArgumentException invalid) {
            throw new UsageException(invalid);
        }
    }

    private String percentage(String share) {
        if (!share.matches("total|1(\\.0*)?|0|0?\\.[0-9]+")) {
            throw new UsageException("--availability must be total or a number from 0 to 1, not " + share);
        }
        return new BigDecimal(share.equals("total") ? "1" : share)
                        .movePointRight(2)
                        .toPlainString() + "%";
    }

    /** Returns whether the program runs as a real process: a script, or a native program for Linux. */
    private boolean isScript() {
        try (InputStream in = Files.newInputStream(program)) {
            String start = new String(in.readNBytes(4), StandardCharsets.US_ASCII);
            return start.startsWith("#!") || start.equals("\177ELF");
        } catch (IOException missing) {
            return false;
        }
    }

    /** Returns whether a trace of the run is probably small. */
    public boolean isShort() {
        return rate.doubleValue() * timeLimit <= MAX_TRACED_REQUESTS;
    }

    private List<String> servers() {
        if (nodeCount != null) {
            return IntStream.range(0, nodeCount).mapToObj(i -> "n" + i).toList();
        }
        return nodes.isEmpty()
                ? IntStream.rangeClosed(1, DEFAULT_SERVERS)
                        .mapToObj(i -> "n" + i)
                        .toList()
                : nodes.stream().map(MaelstromScenario::quoted).toList();
    }

    private int clients(int servers) {
        if (!concurrency.matches("[1-9][0-9]{0,4}n?")) {
            throw new UsageException(
                    "--concurrency must be a number greater than 0, such as 10 or 2n, not " + concurrency);
        }
        return Integer.parseInt(concurrency.replace("n", "")) * (concurrency.endsWith("n") ? servers : 1);
    }
}
