package dev.orrery.scenarios.maelstrom;

import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.source.ScenarioArgument;
import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The scenario for a Maelstrom test, with the limits of each metric. */
public record MaelstromScenario(
        MaelstromWorkload kind, Cluster cluster, Load load, Network network, Map<String, String> limits) {
    /** The time without faults and load before the last reads. Half as much follows for their answers. */
    private static final int QUIET_SECONDS = 10;

    /** The latency between servers if Maelstrom adds no delay. */
    private static final String LOCAL_LATENCY = "50us";

    private static final long TIMEOUT_MILLIS = 5000;
    private static final int MAX_PARTITIONS = 1000;
    private static final int SECONDS_OF_AN_HOUR = 3600;

    /** The shapes from which Jepsen's nemesis draws for Maelstrom. */
    private static final List<String> SHAPES = List.of("halves", "isolate", "majorities-ring", "minority-third");

    /** With fewer servers, each shape cuts off one server or none. */
    private static final int MIN_SERVERS_OF_ALL_SHAPES = 4;

    /** The servers, whose names are YAML scalars, and the program that they run on a system such as {@code wasm}. */
    public record Cluster(
            List<String> servers, String system, Path program, List<String> arguments, List<Path> readable) {}

    /** The requests, at a rate per second, and the isolation level that their transactions must have. */
    public record Load(
            int clients, BigDecimal rate, int seconds, int keys, int maxSteps, int maxWrites, String isolation) {}

    /** The links between servers. Without a duration for partitions, there are none. */
    public record Network(
            String topology,
            BigDecimal meanMillis,
            Latencies latencies,
            @Nullable BigDecimal partitionSeconds) {}

    /** The distributions of latencies. */
    public enum Latencies {
        CONSTANT("%sms"),
        UNIFORM("0ms..%2$sms"),
        EXPONENTIAL("{distribution: exponential, mean: %sms}");

        private final String form;

        Latencies(String form) {
            this.form = form;
        }

        /** Returns the distribution as a scenario has it. */
        String text(BigDecimal meanMillis) {
            return String.format(
                    Locale.ROOT,
                    form,
                    meanMillis.toPlainString(),
                    meanMillis.add(meanMillis).toPlainString());
        }
    }

    /** Returns the name, such as {@code maelstrom-echo}. */
    public String name() {
        return "maelstrom-" + kind.text();
    }

    /** Returns the text of the scenario. */
    public String text() {
        List<String> servers = cluster.servers();
        List<String> lines = new ArrayList<>(List.of(
                ScenarioArgument.GENERATED,
                "name: " + name(),
                "system:",
                "  name: " + cluster.system(),
                servers.stream()
                        .map(name -> "{name: " + name + ", zone: servers}")
                        .collect(Collectors.joining(", ", "  nodes: [", "]")),
                "  options:",
                "    program: " + quoted(cluster.program().toString())));
        if (!cluster.arguments().isEmpty()) {
            lines.add("    arguments: " + quoted(String.join(" ", cluster.arguments())));
        }
        if (!cluster.readable().isEmpty()) {
            lines.add("    readable: "
                    + quoted(cluster.readable().stream().map(Path::toString).collect(Collectors.joining(":"))));
        }
        if (kind == MaelstromWorkload.BROADCAST) {
            lines.add("    topology: " + quoted(network.topology().equals("tree") ? "tree2" : network.topology()));
        }
        if (kind == MaelstromWorkload.TXN_LIST_APPEND || kind == MaelstromWorkload.TXN_RW_REGISTER) {
            lines.add("    isolation: " + quoted(load.isolation()));
        }
        long timeoutMillis = kind == MaelstromWorkload.LIN_KV
                ? Math.max(1000, 10 * network.meanMillis().longValue())
                : TIMEOUT_MILLIS;
        // After the load, the last requests have time to complete.
        long restMillis = kind.endsWithRead() ? QUIET_SECONDS * 1500L : Math.max(timeoutMillis, TIMEOUT_MILLIS);
        lines.add("duration: " + Durations.format((load.seconds() * 1000L + restMillis) * 1_000_000));
        String latency = network.meanMillis().signum() == 0
                ? LOCAL_LATENCY
                : network.latencies().text(network.meanMillis());
        lines.add("network:");
        lines.add("  latency: " + latency);
        lines.add("  distances:");
        lines.add("    - {between: [clients, servers], latency: 0ms}");
        if (servers.size() > 1) {
            lines.add("    - {between: [servers, servers], latency: " + latency + "}");
        }
        lines.add("workload: {" + kind.keys(load.keys(), load.maxSteps(), load.maxWrites(), QUIET_SECONDS) + ",");
        lines.add("  clients: " + load.clients() + ", zone: clients, stages: [{rate: " + rate()
                + ", for: " + load.seconds() + "s}], arrival: stagger, timeout: "
                + Durations.format(timeoutMillis * 1_000_000) + "}");
        addList(lines, "thresholds:", thresholds());
        if (network.partitionSeconds() != null && servers.size() > 1) {
            addList(lines, "faults:", partitions(servers.size(), network.partitionSeconds()));
        }
        return String.join("\n", lines) + "\n";
    }

    private static void addList(List<String> lines, String key, List<String> items) {
        if (!items.isEmpty()) {
            lines.add(key);
            items.forEach(item -> lines.add("  " + item));
        }
    }

    private List<String> thresholds() {
        return limits.entrySet().stream()
                .map(limit -> limit.getKey() + ": " + limit.getValue())
                .toList();
    }

    /** Returns the partitions: the network is whole and cut in turn. A short run has one in its second half. */
    private List<String> partitions(int servers, BigDecimal seconds) {
        long end = load.seconds() * 1000L;
        long interval = Math.min(seconds.movePointRight(3).longValue(), end / 2);
        if (interval * 2 * MAX_PARTITIONS < end) {
            throw new UsageException(
                    "--nemesis-interval gives more than " + MAX_PARTITIONS + " partitions; use a longer interval");
        }
        List<String> shapes = servers < MIN_SERVERS_OF_ALL_SHAPES ? SHAPES.subList(0, 1) : SHAPES;
        List<String> faults = new ArrayList<>();
        for (long from = interval; from < end; from += 2 * interval) {
            faults.add("- {partition: {shape: " + shapes.get(faults.size() % shapes.size()) + "}, at: " + from
                    + "ms, for: " + Math.min(interval, end - from) + "ms}");
        }
        return faults;
    }

    /** Returns the rate in a unit that makes it a whole number, if one does. */
    private String rate() {
        BigDecimal whole = load.rate().stripTrailingZeros();
        return whole.scale() <= 0
                ? whole.toPlainString() + "/s"
                : whole.multiply(BigDecimal.valueOf(SECONDS_OF_AN_HOUR)).setScale(0, RoundingMode.HALF_UP) + "/h";
    }

    /** Returns a text as a quoted scalar of YAML. */
    public static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
