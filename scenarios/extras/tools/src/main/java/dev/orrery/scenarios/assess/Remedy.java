package dev.orrery.scenarios.assess;

import dev.orrery.scenarios.config.ProductConfiguration;
import dev.orrery.scenarios.config.Source;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.network.NetworkConfig;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change of a cluster that may help in a situation.
 *
 * @param setting the change as the product's own configuration writes it; empty if it is not a setting of a product
 * @param values the change of the scenario, as for {@code --set}
 */
public record Remedy(String setting, List<String> values) {
    private static final String SEPARATOR = " " + Overrides.OPTION + " ";
    private static final Pattern TIMEOUT =
            Pattern.compile(".*\\.(election-timeout|failover-after|attempt-timeout)=(.*)");

    /** The minimum election timeout in round trips, from etcd's tuning guide. */
    private static final int MIN_ROUND_TRIPS = 10;

    /** Keeps a copy of the list. */
    public Remedy {
        values = List.copyOf(values);
    }

    /** Returns the changes to try. A product gets its own settings instead of the simulated system's options, many of which it does not have. */
    public static List<Remedy> all(Product product, List<Source> files) {
        Stream<Remedy> general = Situation.all().stream()
                .flatMap(situation -> situation.helps().stream())
                .filter(value -> product.name().isEmpty() || !value.startsWith("system."))
                .map(value -> new Remedy("", List.of(value.split(SEPARATOR, -1))));
        return Stream.concat(
                        product.settings().stream()
                                .map(setting -> new Remedy(
                                        setting,
                                        ProductConfiguration.valuesOf(
                                                product.name(), setting.replace(", ", "\n"), files))),
                        general)
                .toList();
    }

    /**
     * Returns the reason why this change must not be advised for a cluster, if it sets a timeout that normal operation would trigger.
     *
     * @param latency the cluster's 99th percentile latency without faults, in nanoseconds
     */
    Optional<String> objection(Subject cluster, double latency) {
        NetworkConfig network = cluster.scenario().network();
        long roundTrip = 2
                * Stream.concat(
                                Stream.of(network.latency()),
                                network.distances().stream().map(NetworkConfig.Distance::latency))
                        .mapToLong(Distribution::mean)
                        .max()
                        .orElse(0);
        for (String value : values) {
            Matcher timeout = TIMEOUT.matcher(value);
            if (timeout.matches()) {
                long nanos = DurationRange.parse(timeout.group(2)).min();
                if (timeout.group(1).equals("attempt-timeout")) {
                    if (nanos < 2 * latency) {
                        return Optional.of(
                                "the p99 latency is " + Durations.brief(Math.round(latency)) + " without any fault");
                    }
                } else if (nanos < MIN_ROUND_TRIPS * roundTrip) {
                    return Optional.of("the timeout must be at least ten round trips, which is "
                            + Durations.brief(MIN_ROUND_TRIPS * roundTrip));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the values as they follow the first {@code --set} of a command. */
    public String set() {
        return String.join(SEPARATOR, values);
    }

    /** Returns the change as its user would write it. */
    public String words() {
        return setting.isEmpty() ? options() : setting;
    }

    /** Returns the change as options for a shell. */
    public String options() {
        return values.stream()
                .map(value -> Overrides.OPTION + " " + Reproduction.quoted(value))
                .collect(Collectors.joining(" "));
    }
}
