package dev.orrery.scenarios.assess;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The translation of a modelled cluster into the same cluster on the product's installed servers. */
public final class RealProduct {
    private static final String REDIS = "redis-sentinel";
    private static final String ETCD = "etcd-3.5";
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000_000_000;

    /** The time after which Linux writes unsynced data to disk, which is all that {@code appendfsync no} relies on. */
    private static final long WRITE_BACK_SECONDS = 30;

    private final String product;

    /** The model's options that have not been translated yet. */
    private final Map<String, String> options;

    private RealProduct(String product, Scenario model) {
        this.product = product;
        options = model.system().options().texts();
    }

    /**
     * Returns the values for {@code --set} that move a cluster to the real servers, where its lost writes are counted.
     *
     * @param product the profile that the scenario's file names. The cluster's text no longer has it after a value was set
     * @param cluster a cluster whose faults do not target the role {@code copy}, which the real Redis calls {@code replica}
     * @throws UsageException if the real servers do not support the product, an option or the workload
     */
    public static List<String> values(String product, Subject cluster) {
        Scenario model = cluster.scenario();
        RealProduct real = new RealProduct(product, model);
        String system = switch (product) {
            case REDIS ->
                "real-redis, options: {" + real.redis(model.system().nodes().size());
            case ETCD -> "real-etcd, options: {" + real.etcd();
            default ->
                throw new UsageException("only 'like: " + REDIS + "' and 'like: " + ETCD + "' can run on real servers");
        };
        real.requireDefaults();
        List<String> values = new ArrayList<>();
        values.add("system={name: " + system + ", audit-writes: true}, nodes: " + nodes(model) + "}");
        // The product's profile no longer supplies these values.
        values.add("warm-up=" + Durations.format(model.fixedWarmUp()));
        model.cpu()
                .ifPresent(cpu -> values.add("cpu={cores: " + cpu.cores() + ", service-time: "
                        + Durations.format(Math.max(1, cpu.serviceTime().mean())) + "}"));
        List<Problem> errors = ScenarioReader.read(
                        model.name(), cluster.text(), new Overrides(values), Catalog.onClassPath())
                .errors();
        if (!errors.isEmpty()) {
            throw new UsageException("the real servers cannot run this scenario: "
                    + errors.get(0).message());
        }
        return values;
    }

    private static String nodes(Scenario model) {
        return model.system().nodes().stream()
                .map(node -> node.zone() == null && node.cores() == 0
                        ? node.name()
                        : "{name: " + node.name() + (node.zone() == null ? "" : ", zone: " + node.zone())
                                + (node.cores() == 0 ? "" : ", cores: " + node.cores()) + "}")
                .collect(Collectors.joining(", ", "[", "]"));
    }

    private String redis(int servers) {
        String confirm = take("confirm");
        int replicas = switch (confirm) {
            case "alone" -> 0;
            case "one" -> Math.min(1, servers - 1);
            case "majority" -> servers / 2;
            case "all" -> servers - 1;
            default -> throw unsupported("confirm", confirm, "use alone, one, majority or all");
        };
        long downAfter = takeIn(MILLISECOND, "failover-after");
        long maxLag = takeIn(SECOND, "max-lag");
        // real-redis shortens the delay before a full synchronization, so the product's default is restored.
        String config = String.join(
                "\\n",
                storage(),
                "min-replicas-to-write " + take("min-replicas"),
                "min-replicas-max-lag " + (maxLag == 0 ? Math.max(1, downAfter * MILLISECOND / SECOND) : maxLag),
                "repl-diskless-sync-delay 5");
        return "topology: sentinel-colocated, probe: true, sentinels: " + take("monitors") + ", quorum: "
                + take("quorum") + ", wait: " + replicas
                + ", config: \"" + config + "\", sentinel-config: sentinel down-after-milliseconds main "
                + downAfter;
    }

    private String storage() {
        String storage = take("storage");
        boolean isDurable = Boolean.parseBoolean(take("durable"));
        long seconds = takeIn(SECOND, "save-every");
        if (!storage.equals("log")) {
            if (isDurable) {
                throw unsupported("durable", "true", "add 'storage: log'");
            }
            return storage.equals("none") ? "save ''" : "save " + (seconds == 0 ? Integer.MAX_VALUE : seconds) + " 1";
        }
        if (!isDurable && seconds > 1 && seconds < WRITE_BACK_SECONDS) {
            throw unsupported("save-every", seconds + "s", "use 1s with 'storage: log'");
        }
        return "appendonly yes\\nappendfsync " + (isDurable ? "always" : seconds == 1 ? "everysec" : "no");
    }

    private String etcd() {
        DurationRange election = DurationRange.parse(take("election-timeout"));
        if (election.max() != election.min() && election.max() != 2 * election.min()) {
            throw unsupported("election-timeout", election.toString(), "use a range from T to 2T, such as 1s..2s");
        }
        long heartbeat = takeIn(MILLISECOND, "heartbeat");
        if (election.min() < 5 * heartbeat * MILLISECOND) {
            throw unsupported("election-timeout", election.toString(), "use at least five times the heartbeat");
        }
        return "flags: --heartbeat-interval=" + heartbeat + " --election-timeout=" + election.min() / MILLISECOND
                + " --pre-vote=" + take("pre-vote") + " --snapshot-count=" + take("snapshot-after");
    }

    /** Requires the profile's values for all options that have no translation. */
    private void requireDefaults() {
        String plain = "{name: plain, system: {like: " + product + "}, workload: {name: register}}";
        Map<String, String> usual = Objects.requireNonNull(
                        ScenarioReader.read(product, plain).scenario())
                .system()
                .options()
                .texts();
        // Environments set the heartbeat of any system, but Sentinel's is fixed.
        options.remove("heartbeat");
        for (Map.Entry<String, String> option : options.entrySet()) {
            if (!option.getValue().equals(usual.get(option.getKey()))) {
                throw unsupported(option.getKey(), option.getValue(), "remove it");
            }
        }
    }

    private String take(String option) {
        String value = options.remove(option);
        if (value == null) {
            throw new UsageException("the system is not like " + product);
        }
        return value;
    }

    /** Returns a duration, or the start of a range, as a multiple of the product's unit. */
    private long takeIn(long unitNanos, String option) {
        String value = take(option);
        long nanos = DurationRange.parse(value).min();
        if (nanos % unitNanos != 0) {
            throw unsupported(option, value, "use a multiple of " + Durations.format(unitNanos));
        }
        return nanos / unitNanos;
    }

    private UsageException unsupported(String option, String value, String fix) {
        return new UsageException(
                "the real servers of " + product + " have no equivalent of '" + option + ": " + value + "': " + fix);
    }
}
