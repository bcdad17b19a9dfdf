package dev.orrery.scenarios.study.capacity;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.sim.cpu.CpuConfig;
import dev.orrery.sim.disk.DiskConfig;
import dev.orrery.sim.network.NetworkConfig;
import dev.orrery.sim.network.NetworkConfig.Distance;
import dev.orrery.sim.random.Distribution;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Something that may limit the load of a cluster.
 *
 * @param name the name of twice as much of it, such as {@code twice the cores}
 * @param claim the answer if it is the limit, such as {@code the CPUs are the bottleneck}
 * @param doubled the same cluster with twice as much of it
 * @param clients the number of clients then; 0 for as many as a load needs
 */
record Resource(String name, String claim, Scenario doubled, int clients) {
    /** The options of consensus protocols that limit the entries on the way to a follower, and so in each round trip. */
    private static final String ENTRIES = "max-entries";

    private static final String MESSAGES = "max-inflight";

    /** The number of quantiles that describe a distribution with half the values. */
    private static final int QUANTILES = 4096;

    private static final int BITS_PER_QUANTILE = 52;

    /**
     * Returns what may limit a cluster. The limits that cost nothing come first.
     *
     * @param clients the number of clients; 0 for as many as a load needs
     */
    static List<Resource> of(Scenario scenario, int clients) {
        List<Resource> all = new ArrayList<>();
        if (clients > 0) {
            all.add(new Resource(
                    "twice the clients", "the " + clients + " clients are the limit", scenario, 2 * clients));
        }
        Map<String, String> options = scenario.system().options().texts();
        if (options.containsKey(ENTRIES)) {
            long entries = Long.parseLong(options.get(ENTRIES));
            long messages = Long.parseLong(options.getOrDefault(MESSAGES, "1"));
            all.add(new Resource(
                    "twice the " + ENTRIES,
                    entries * messages + " entries per round trip are the limit (" + ENTRIES
                            + (options.containsKey(MESSAGES) ? " and " + MESSAGES : "") + ")",
                    scenario.withSystem(scenario.system().with(ENTRIES, Long.toString(2 * entries))),
                    clients));
        }
        scenario.cpu()
                .ifPresent(cpu -> all.add(new Resource(
                        "twice the cores", "the CPUs are the bottleneck", withTwiceTheCores(scenario, cpu), clients)));
        all.add(new Resource(
                "disks twice as fast",
                "the disks are the bottleneck",
                scenario.withDisk(twiceAsFast(scenario.disk())),
                clients));
        all.add(new Resource(
                "a network twice as fast",
                "network latency is the bottleneck",
                scenario.withNetwork(twiceAsFast(scenario.network())),
                clients));
        return all;
    }

    private static Scenario withTwiceTheCores(Scenario scenario, CpuConfig cpu) {
        SystemSpec system = scenario.system();
        return scenario.withCpu(Optional.of(cpu.withCores(twice(cpu.cores()))))
                .withSystem(system.withNodes(system.nodes().stream()
                        .map(node -> node.withCores(twice(node.cores())))
                        .toList()));
    }

    private static int twice(int cores) {
        return Math.min(CpuConfig.MAX_CORES, 2 * cores);
    }

    private static DiskConfig twiceAsFast(DiskConfig disk) {
        return new DiskConfig(half(disk.read()), half(disk.write()), half(disk.sync()), disk.capacityBytes());
    }

    private static NetworkConfig twiceAsFast(NetworkConfig network) {
        return new NetworkConfig(
                half(network.latency()),
                network.loss(),
                network.duplicate(),
                network.distances().stream()
                        .map(distance -> new Distance(distance.zone(), distance.other(), half(distance.latency())))
                        .toList(),
                network.deliveries());
    }

    /** Returns a distribution with half the values, without the rarest ones. */
    private static Distribution half(Distribution distribution) {
        long[] quantiles = new long[QUANTILES];
        for (int i = 0; i < QUANTILES; i++) {
            quantiles[i] = distribution.sample((long) i << BITS_PER_QUANTILE) / 2;
        }
        return Distribution.empirical(quantiles);
    }
}
