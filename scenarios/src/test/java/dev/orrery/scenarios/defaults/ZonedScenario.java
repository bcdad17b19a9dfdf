package dev.orrery.scenarios.defaults;

import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import java.util.List;

/** A short generated scenario with servers and clients in three zones, an open or a closed loop, and a fault. */
public final class ZonedScenario {
    private static final List<String> SYSTEMS = List.of(
            "system: {name: raft-kv, nodes: {zones: [a, b, c]}}\nworkload: {name: register, %s}",
            "system: {name: dynamo-kv, nodes: {count: 6, zones: [a, b, c]}}\nworkload: {name: mv-register, %s}",
            "system: {name: raft-lock, servers: {zones: [a, b, c]}, options: {lease: 1s, fencing: true}}\n"
                    + "workload: {name: critical-section, options: {length: 5ms}, %s}");

    private static final List<String> LOADS =
            List.of("rate: 15/s", "rate: 20/s, arrival: poisson", "rate: 15/s, clients: 4", "clients: 4, think: 200ms");

    private static final List<String> FAULTS = List.of(
            "kill: {target: n1}", "pause: {target: [n1, n2]}", "partition: {target: {zone: a}}", "kill: {target: c1}");

    private ZonedScenario() {}

    /** Returns the scenario of a seed, with further keys. */
    public static Subject of(long seed, String keys) {
        RandomStream random = new RandomStream(new Seed(seed).key("zoned scenario"));
        String load = "%s, zones: [a, b], timeout: %dms".formatted(random.pick(LOADS), random.between(600, 3_000));
        String text = SYSTEMS.get((int) (seed % SYSTEMS.size())).formatted(load)
                + "\nduration: 6s\n"
                + random.pick(List.of("", "warm-up: 1s\n"))
                + "faults: [{%s, at: %dms, for: %dms}]\n"
                        .formatted(random.pick(FAULTS), random.between(800, 5_990), random.between(300, 2_500))
                + keys + "\n";
        return Subject.of(DefaultsTest.valid(text), "name: defaults\n" + text);
    }
}
