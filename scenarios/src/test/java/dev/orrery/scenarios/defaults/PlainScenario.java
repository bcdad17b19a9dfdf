package dev.orrery.scenarios.defaults;

import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import java.util.List;

/** The parts of a scenario as people write it for a correct system, chosen at random. Times are in milliseconds. */
final class PlainScenario {
    /** A system with its workload, and what a fault may target. */
    private record Family(String system, String workload, int rate, String keys, List<String> targets) {}

    private static final List<String> REPLICAS = List.of("leader", "n2", "{role: follower, mode: one}");

    private static final List<Family> FAMILIES = List.of(
            new Family("{name: raft-kv, nodes: 3}", "register", 50, "", REPLICAS),
            new Family("{name: raft-kv, nodes: 5, options: {election-timeout: 1s}}", "register", 30, "", REPLICAS),
            new Family("{name: raft-lock, servers: 3, options: {fencing: true}}", "critical-section", 10, "", REPLICAS),
            new Family(
                    "{name: central-lock, options: {lease: 1s, fencing: true}}",
                    "critical-section",
                    10,
                    "",
                    List.of("n1")),
            new Family("{name: dynamo-kv, nodes: 5}", "mv-register", 40, "", List.of("n1", "n4")),
            new Family(
                    "{name: load-balancer, nodes: 4}",
                    "requests",
                    50,
                    "cpu: {cores: 4, service-time: 20ms}\n",
                    List.of("n1", "n3")));

    final RandomStream random;
    private final Family family;

    PlainScenario(long seed) {
        random = new RandomStream(new Seed(seed).key("plain scenario"));
        family = FAMILIES.get((int) (seed % FAMILIES.size()));
    }

    /** Returns the keys up to the workload, whose loop is open unless {@code isClosed}. */
    String head(boolean isClosed) {
        String load = isClosed
                ? "clients: 4, think: 100ms"
                : "rate: " + family.rate + "/s" + random.pick(List.of("", "", ", arrival: poisson", ", clients: 8"));
        return "system: %s\n%sworkload: {name: %s, %s}\n".formatted(family.system, family.keys, family.workload, load);
    }

    /** Returns a fault of one server, which ends after a time. */
    String fault(String timing, long length) {
        String target = random.pick(family.targets);
        return random.pick(List.of(
                        "{kill: {target: %s, restart-after: %dms}, %s}",
                        "{stop: {target: %s, restart-after: %dms}, %s}",
                        "{pause: {target: %s}, for: %dms, %s}",
                        "{partition: {target: %s}, for: %dms, %s}"))
                .formatted(target, length, timing);
    }
}
