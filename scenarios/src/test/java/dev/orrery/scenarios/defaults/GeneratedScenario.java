package dev.orrery.scenarios.defaults;

import static java.util.Objects.requireNonNull;

import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.workload.WorkloadHooks;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * A valid scenario chosen at random. With an even seed it is tame: it has only faults that its system tolerates, one at a time, and a heal.
 * With an odd seed it may have any fault, target, trigger, option and driver.
 */
record GeneratedScenario(long seed, String text) {

    private static final List<String> HARSH = List.of(
            "kill: {}",
            "pause: {}",
            "partition: {block: reject}",
            "kill: {disk: wipe}, for: 1s",
            "kill: {moment: unsynced-write}, for: 1s",
            "partition: {direction: to}, for: 3s",
            "loss: {percent: 60%}, for: 3s",
            "clock-jump: {by: 30s}",
            "clock-drift: {by: -300000ppm}, for: 3s",
            "disk-bit-rot: {}",
            "disk-torn: {}, for: 3s",
            "disk-ignored-sync: {}, for: 3s",
            "disk-misdirected: {}, for: 1s",
            "rolling: {down: 500ms, pause: 500ms}",
            "transfer-leadership: {}",
            "add-node: {}",
            "remove-node: {}",
            "replace-node: {}");
    private static final List<String> DRIVERS = List.of(
            "load-balancing: round-robin",
            "load-balancing: sticky",
            "attempt-timeout: 200ms",
            "max-pool-size: 2",
            "retry: {max-attempts: 1}",
            "retry: {initial-backoff: 50ms}",
            "hedging: {delay: 2ms}",
            "circuit-breaker: {consecutive-failures: 2}",
            "cache: 100ms");

    boolean isTame() {
        return seed % 2 == 0;
    }

    /** Consecutive seeds cover all systems. Combinations that the validator rejects are drawn again. */
    static GeneratedScenario of(long seed) {
        List<SystemProvider> systems = BuiltInSystems.all();
        SystemProvider system = systems.get((int) (seed / 2 % systems.size()));
        RandomStream random = new RandomStream(new Seed(seed).key("scenario"));
        for (int attempt = 0; attempt < 1_000; attempt++) {
            String text = draw(system, seed % 2 == 0, random);
            // Hybrid clocks assume an error within clock-bound, which the clock faults exceed.
            boolean breaksAssumption = seed % 2 == 0 && text.contains("time: hybrid") && text.contains("{clock-");
            if (!breaksAssumption && DefaultsTest.read(text).scenario() != null) {
                return new GeneratedScenario(seed, text);
            }
        }
        throw new AssertionError("no valid scenario for seed " + seed);
    }

    static String draw(SystemProvider system, boolean isTame, RandomStream random) {
        // A script has ended before the heal, so it cannot show that the system recovers.
        String workload = pick(
                random,
                BuiltInSystems.workloads(system).stream()
                        .filter(name -> !isTame || !name.equals("script"))
                        .toList());
        boolean keepsDefaults = random.below(4) == 0;
        String load = WorkloadHooks.of(
                                requireNonNull(Catalog.onClassPath().workloads().get(workload)))
                        .setsOwnPace()
                ? ""
                : pick(
                        random,
                        List.of(", rate: 10/s", ", rate: 10/s", ", rate: 10/s, arrival: poisson", ", think: 300ms"));
        List<String> faults = new ArrayList<>();
        int count = 1 + random.below(3);
        for (int i = 0; i < count; i++) {
            faults.add("{" + (isTame ? tameFault(system, i, count, random) : anyFault(system, random)) + "}");
        }
        // Leases and watches take longer to recover.
        int recovery = SystemHooks.of(system).hasResource() || workload.equals("watchers") ? 35 : 5;
        return "system: {name: " + system.name()
                + (keepsDefaults || isTame ? "" : ", servers: " + (1 + random.below(5)))
                + options(system, workload, keepsDefaults, isTame, random) + "}\n"
                + "workload: {name: " + workload + ", clients: " + (2 + random.below(4)) + load
                + (isTame || random.below(2) == 0 ? "" : ", driver: {" + pick(random, DRIVERS) + "}") + "}\n"
                + "warm-up: 1s\nfaults: " + faults + "\n"
                + (isTame
                        ? "duration: %ds\nheal: {at: %ds, core: all, converge-within: %ds}\n"
                                .formatted(3 * count + 3 + recovery, 3 * count + 2, recovery)
                        : "duration: 10s\nthresholds: {answered: '>= 90%', op-latency.p99: '< 500ms'}\n");
    }

    private static String options(
            SystemProvider system, String workload, boolean keepsDefaults, boolean isTame, RandomStream random) {
        List<String> options = new ArrayList<>();
        // A leader works until it notices that its lease has expired.
        if (isTame && workload.equals("leader-election")) {
            options.add("checks-lease: true");
        }
        for (Option<?> option : keepsDefaults ? List.<Option<?>>of() : system.options()) {
            List<String> values = new ArrayList<>(option.variations());
            if (!isTame && option.form() instanceof Option.Form.Flag) {
                values.addAll(List.of("true", "false"));
            } else if (!isTame
                    && option.form() instanceof Option.Form.Choice choice
                    && !option.name().equals("mutant")) {
                values.addAll(choice.words());
            }
            if (!values.isEmpty() && random.below(4) == 0) {
                options.add(option.name() + ": " + pick(random, values));
            }
        }
        return options.isEmpty() ? "" : ", options: {" + String.join(", ", options) + "}";
    }

    /** Only the last fault may be permanent, so that no two faults overlap. */
    private static String tameFault(SystemProvider system, int index, int count, RandomStream random) {
        List<String> faults = BuiltInSystems.toleratedFaults(system).stream()
                .filter(fault -> index == count - 1 || fault.contains("for:"))
                .toList();
        return pick(random, faults) + ", at: " + (2_000 + 3_000 * index + random.below(900)) + "ms";
    }

    private static String anyFault(SystemProvider system, RandomStream random) {
        String fault = pick(random, random.below(2) == 0 ? HARSH : BuiltInSystems.toleratedFaults(system));
        String target = pick(
                random,
                List.of(
                        "",
                        "mode: all",
                        "mode: minority",
                        "mode: majority",
                        "nodes: [n1]",
                        "nodes: [c1]",
                        "reporter: true",
                        "role: " + pick(random, system.roles())));
        String at = "at: " + random.below(9_000) + "ms";
        String trigger = pick(
                random,
                List.of(
                        at,
                        at,
                        "every: 3s",
                        "when: {role: " + pick(random, system.roles()) + "}",
                        "when: {event: " + pick(random, system.events()).name() + "}"));
        return (target.isEmpty()
                        ? fault
                        : fault.replaceFirst("\\{", "{target: {" + target + "}, ")
                                .replace(", }", "}")) + ", " + trigger;
    }

    private static <T> T pick(RandomStream random, List<T> values) {
        return values.get(random.below(values.size()));
    }

    /** Returns the seeds that {@code -Dscenarios} selects, or else the seeds of a quick or a complete build. Its callers need {@code @Tag("seeds")}. */
    static LongStream seeds(String quick, String all) {
        SeedRange range =
                SeedRange.parse(System.getProperty("scenarios", Boolean.getBoolean("orrery.allSeeds") ? all : quick));
        return LongStream.rangeClosed(range.first(), range.last());
    }
}
