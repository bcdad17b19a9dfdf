package dev.orrery.scenarios.defaults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.keys.FaultKeys;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.fault.Nemesis;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The table of all systems and faults: a fault changes what nodes see, or Orrery says that it had no effect. */
@Tag("seeds")
@Tag("slow")
final class FaultReachTest {
    private static final boolean ALL = Boolean.getBoolean("orrery.allSeeds");

    static Stream<String> systems() {
        return ALL
                ? BuiltInSystems.all().stream().map(SystemProvider::name)
                : Stream.of("raft-kv", "redlock", "load-balancer");
    }

    private static String text(String name) {
        SystemProvider system = BuiltInSystems.all().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        String workload = BuiltInSystems.workloads(system).stream()
                .filter(each -> !each.equals("controllers"))
                .findFirst()
                .orElseThrow();
        return "system: " + name + "\nduration: 4s\nworkload: {rate: 10/s, name: " + workload + "}\n";
    }

    @ParameterizedTest
    @MethodSource("systems")
    void everyFaultChangesWhatNodesSeeOrIsReported(String system) {
        String text = text(system);
        List<String> plans = new ArrayList<>();
        for (Nemesis.Profile profile : Nemesis.Profile.values()) {
            plans.add("nemesis: {intensity: 80%, profile: " + profile.name().toLowerCase(Locale.ROOT) + "}");
        }
        for (Key<?, ?> kind : FaultKeys.kinds()) {
            if (kind.name().equals("reset") || (kind.name().equals("errors") && !system.equals("load-balancer"))) {
                continue;
            }
            plans.add(Stream.concat(Stream.of("{}"), kind.examples().stream())
                    .flatMap(value -> Stream.of(", for: 1s", "")
                            .map(end -> "faults: [{" + kind.name() + ": " + value + ", at: 1s" + end + "}]"))
                    .filter(plan -> DefaultsTest.read(text + plan).scenario() != null)
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("no valid example of " + kind)));
        }
        List<String> undisturbed = NodeViews.of(DefaultsTest.valid(text), 1).seen();
        List<String> wrong = new ArrayList<>();
        for (String plan : plans) {
            NodeViews views = NodeViews.of(DefaultsTest.valid(text + plan), 1);

            boolean isReported = views.run().effectiveFaults().isEmpty();
            assertTrue(isReported || !views.run().isUntested(), "seed 1, " + plan);
            // A server that nothing talks to still sees its own start.
            boolean isIgnoredNewcomer = isReported && plan.contains("add-node");
            // The views end with the duration, and a message takes a millisecond to arrive.
            boolean isTooLateToSee = !isReported
                    && views.run().effectiveFaults().stream().allMatch(fault -> fault.at() > 3_999_000_000L);
            if (!isIgnoredNewcomer
                    && !isTooLateToSee
                    && isReported != views.seen().equals(undisturbed)) {
                wrong.add((isReported ? "had an effect: " : "had no effect: ") + plan);
            }
        }
        assertEquals(List.of(), wrong, "seed 1");
    }

    @ParameterizedTest
    @MethodSource("systems")
    void randomPartitionsBlockMessages(String system) {
        Scenario scenario = DefaultsTest.valid(text(system) + "nemesis: {profile: partitions, intensity: 80%}");
        assertTrue(
                LongStream.range(0, 10)
                        .anyMatch(seed -> !run(scenario, seed).effectiveFaults().isEmpty()),
                "seeds 0 to 9");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            partitions | raft-kv      | mutant: R01, pre-vote: false | mutant=none
            network    | raft-kv      | mutant: R66 | mutant=none
            crashes    | raft-kv      | mutant: R16 | mutant=none
            disks      | raft-kv      | mutant: R33 | mutant=none
            clocks     | raft-kv      | reads: lease, leader-stickiness: true, lease: 148ms, pre-vote: false, election-timeout: 150ms..170ms, clock-drift-bound: 10000 | lease=50ms
            membership | raft-kv      | mutant: R52 | mutant=none
            partitions | redlock      | ttl: 1s, prolong: true | fencing=true
            network    | redlock      | ttl: 1s, prolong: true | fencing=true
            crashes    | redlock      | durable: false | durable=true
            clocks     | redlock      | expiry-clock: wall | expiry-clock=monotonic
            partitions | central-lock | lease: 1s | fencing=true
            network    | central-lock | lease: 1s | fencing=true
            partitions | raft-lock    | lease: 1s | fencing=true
            disks      | raft-lock    | lease: 1s | fencing=true
            partitions | dynamo-kv    | mutant: S01 | mutant=none
            network    | dynamo-kv    | mutant: S01 | mutant=none
            crashes    | dynamo-kv    | mutant: S03, sloppy: true | mutant=none
            disks      | dynamo-kv    | durable: false | durable=true
            clocks     | dynamo-kv    | conflicts: server-clock | conflicts=siblings
            membership | dynamo-kv    | mutant: S07 | mutant=none
            """)
    void profileFindsAnUnsafeVariant(String profile, String system, String unsafe, String fix) {
        String workload = switch (system) {
            case "raft-kv" -> "register, rate: 20/s";
            case "dynamo-kv" -> "mv-register, rate: 20/s";
            default -> "critical-section, clients: 3, think: 200ms, timeout: 10s, options: {length: 2s}";
        };
        String text =
                "system: {name: %s, options: {%s}}\nworkload: {name: %s}\nduration: 20s\nnemesis: {profile: %s, intensity: 60%%}"
                        .formatted(system, unsafe, workload, profile);
        if (unsafe.contains("reads: lease")) {
            // A wrong clock matters only while the leader changes.
            text = text.replace("20/s", "100/s") + "\nfaults: [{partition: leader, every: 1s, for: 500ms}]";
        }
        Scenario scenario = DefaultsTest.valid(text);
        Scenario withoutFaults = DefaultsTest.valid(text, "nemesis=off");
        long seed = LongStream.range(0, 200)
                .filter(each -> verdict(scenario, each) == Verdict.FAIL && verdict(withoutFaults, each) == Verdict.PASS)
                .findFirst()
                .orElseThrow(() -> new AssertionError("the faults of seeds 0 to 199 found nothing"));
        // The faults may leave keys without a quorum, which is no violation.
        assertEquals(
                List.of(),
                run(DefaultsTest.valid(text, "system.options." + fix), seed).result().checks().stream()
                        .filter(check -> check.verdict() != Verdict.PASS && !StandingCheck.isDoubt(check.name()))
                        .toList(),
                "fixed, seed " + seed);
    }

    static Stream<String> locks() {
        return BuiltInSystems.all().stream()
                .filter(system -> SystemHooks.of(system).hasResource())
                .map(SystemProvider::name);
    }

    @ParameterizedTest
    @MethodSource("locks")
    void correctLockPassesRandomPartitions(String lock) {
        Scenario scenario = DefaultsTest.valid(
                "system: " + lock + "\nworkload: critical-section\nduration: 60s\nnemesis: partitions");
        for (long seed = 0; seed < (ALL ? 50 : 2); seed++) {
            assertEquals(Verdict.PASS, verdict(scenario, seed), "seed " + seed);
        }
    }

    private static FinishedRun run(Scenario scenario, long seed) {
        return Runs.run(Subject.of(scenario, ""), new Seed(seed), RunOptions.LEAN);
    }

    private static Verdict verdict(Scenario scenario, long seed) {
        return run(scenario, seed).result().amongSeeds();
    }
}
