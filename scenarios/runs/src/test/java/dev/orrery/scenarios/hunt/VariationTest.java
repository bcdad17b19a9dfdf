package dev.orrery.scenarios.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.ProcessFault;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.fault.Trigger;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.shared.GrowSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Variations are ordinary scenarios, and leave alone what a scenario sets itself. */
@Tag("slow")
final class VariationTest {
    private static final Scenario BASE = read("""
            name: base
            system: {name: raft-kv, nodes: 3, options: {pre-vote: true}}
            duration: 2s
            workload: {name: register, clients: 2, rate: 50/s, keys: {count: 8}}
            thresholds: {unavailable: "< 1ms"}
            hunt: true
            """);

    private static final String HEAL = "\nheal: {at: 2s, converge-within: 1s}";

    private static Scenario read(String text) {
        Scenario scenario = ScenarioReader.read("base.yaml", text).scenario();
        assertNotNull(scenario);
        return scenario;
    }

    private static Set<String> drawn(String option) {
        return LongStream.range(0, 30)
                .mapToObj(seed -> Variation.of(BASE, new Seed(seed)))
                .map(scenario -> scenario.system().options().texts().getOrDefault(option, ""))
                .collect(Collectors.toSet());
    }

    @Test
    void onlyOptionsThatTheScenarioLeavesOpenAreVaried() {
        assertEquals(Set.of("true"), drawn("pre-vote"));
        assertEquals(Set.of("single", "joint"), drawn("membership"));
    }

    private static Set<String> ringValues(String option, String rest) {
        return variations("dynamo-kv, nodes: 5", "workload: mv-register" + rest, 100).stream()
                .map(scenario -> scenario.system().options().texts().getOrDefault(option, ""))
                .collect(Collectors.toSet());
    }

    @Test
    void ringOptionsCoverTheirValidRange() {
        assertEquals(Set.of("2", "3", "4", "5"), ringValues("replicas", ""));
        assertEquals(Set.of("false", "true"), ringValues("sloppy", ""));
        assertEquals(Set.of("false", "true"), ringValues("anti-entropy", ""));
        assertTrue(ringValues("write-quorum", "").containsAll(Set.of("1", "2", "3")));
        assertTrue(ringValues("batch", "").containsAll(Set.of("1", "2", "80")));
    }

    @Test
    void quorumsStayIfAnAddedCheckReliesOnThem() {
        assertEquals(Set.of("2"), ringValues("read-quorum", "\nchecks: [read-your-writes]"));
    }

    @Test
    void healOutlastsAnOpenCircuitBreaker() {
        assertEquals(
                Set.of(10_000_000_000L),
                variations("raft-kv, nodes: 3", "workload: {name: register, driver: {circuit-breaker: {}}}" + HEAL)
                        .stream()
                        .map(scenario -> scenario.faults().heal())
                        .filter(heal -> heal != null)
                        .map(heal -> heal.convergeWithin())
                        .collect(Collectors.toSet()));
    }

    @Test
    void someMessagesArriveJustBeforeTheElectionTimeout() {
        assertTrue(variations("raft-kv, options: {election-timeout: 400ms..800ms}", "workload: register", 100).stream()
                .map(ScenarioWriter::write)
                .anyMatch(text -> text.contains("by: 200ms..800ms")));
    }

    @Test
    void eachSeedHasItsOwnFaults() {
        Map<Object, Long> plans = LongStream.range(0, 30)
                .boxed()
                .collect(Collectors.groupingBy(
                        seed -> Variation.of(BASE.withCriteria(BASE.checks(), BASE.goals(), List.of()), new Seed(seed))
                                .faults(),
                        Collectors.counting()));
        assertEquals(30, plans.size());
    }

    /** With seeds 0x11 and 0x37 of such a hunt, clocks jumped by several seconds, and transactions then waited for them. */
    @Test
    void clocksStayWithinTheErrorThatTheSystemAllows() {
        Scenario base = read("""
                name: base
                system: {name: raft-txn, nodes: 3, options: {time: hybrid, clock-bound: 100ms}}
                duration: 3s
                workload: {name: list-append, clients: 2, rate: 50/s}
                hunt: true
                """);
        assertEquals(
                List.of(),
                LongStream.range(0, 60)
                        .mapToObj(seed -> ScenarioWriter.write(Variation.of(base, new Seed(seed))))
                        .filter(text -> ScenarioReader.read("variation", text).warnings().stream()
                                .anyMatch(warning -> warning.code() == ProblemCode.CLOCKS_EXCEED_BOUND))
                        .toList());
    }

    private static List<Scenario> variations(String system, String rest) {
        return variations(system, rest, 30);
    }

    private static List<Scenario> variations(String system, String rest, int seeds) {
        Scenario base = read("name: base\nsystem: {name: " + system + "}\nduration: 3s\nhunt: true\n" + rest);
        return LongStream.range(0, seeds)
                .mapToObj(seed -> Variation.of(base, new Seed(seed)))
                .toList();
    }

    private static Set<String> kinds(List<Scenario> variations) {
        return variations.stream()
                .flatMap(variation -> variation.faults().faults().stream())
                .map(planned -> planned.fault().kind())
                .collect(Collectors.toSet());
    }

    @Test
    void peersThatCannotRecoverAreNeitherRestartedNorAdded() {
        Set<String> kinds = kinds(variations("lamport-lock", "workload: {name: critical-section}"));
        assertTrue(kinds.contains("partition"), kinds::toString);
        assertTrue(Collections.disjoint(kinds, Set.of("kill", "stop", "add-node")), kinds::toString);
    }

    @Test
    void ownFaultsWithPermanentDamageAreLeftOut() {
        String rest = "workload: {name: register}\nfaults: [{kill: {disk: wipe, restart-after: 10ms}, at: 1s}]";
        assertTrue(variations("raft-kv", rest).stream()
                .noneMatch(variation -> ScenarioWriter.write(variation).contains("wipe")));
    }

    @Test
    void healEndsTheDrawnLossOfMessages() {
        List<Scenario> variations =
                variations("raft-kv", "workload: {name: register}\nheal: {at: 1s, converge-within: 1s}");
        assertTrue(kinds(variations).contains("loss"));
        assertTrue(variations.stream()
                .filter(VariationTest::hasHeal)
                .allMatch(variation -> variation.network().loss().isNever()));
    }

    @Test
    void healReachesAllServersOfASystemThatNeedsThemAll() {
        assertEquals(
                Set.of(Heal.ALL),
                variations(
                                "lock-db, nodes: 3",
                                "workload: {name: list-append}\nheal: {at: 1s, core: [n1, n2], converge-within: 1s}")
                        .stream()
                        .filter(VariationTest::hasHeal)
                        .map(VariationTest::core)
                        .collect(Collectors.toSet()));
    }

    private static boolean hasHeal(Scenario variation) {
        return variation.faults().heal() != null;
    }

    private static List<String> core(Scenario variation) {
        return Objects.requireNonNull(variation.faults().heal()).core();
    }

    private static Stream<PlannedFault> faults(Scenario variation) {
        return variation.faults().faults().stream();
    }

    @Test
    void onlyALostServerStaysOutsideTheHeal() {
        Set<Set<String>> lost = new HashSet<>();
        for (Scenario variation :
                variations("raft-lock, servers: 3", "workload: {name: critical-section}" + HEAL, 60)) {
            Set<String> killed = faults(variation)
                    .map(PlannedFault::fault)
                    .filter(fault -> fault.isPermanent() && fault.kind().equals("kill"))
                    .flatMap(fault -> fault.target().nodes().stream())
                    .collect(Collectors.toSet());
            lost.add(killed);
            List<String> others = Stream.of("n1", "n2", "n3", "n4")
                    .filter(name -> !killed.contains(name))
                    .toList();
            // Every twentieth seed runs as written.
            if (faults(variation).findAny().isPresent()) {
                assertEquals(killed.isEmpty() ? Heal.ALL : others, core(variation));
            }
        }
        // n4 is the protected resource.
        assertEquals(Set.of(Set.of(), Set.of("n1"), Set.of("n2"), Set.of("n3")), lost);
    }

    @Test
    void storeLosesAServerOnlyIfItAsksAllReplicas() {
        assertEquals(
                Set.of("all"),
                variations("dynamo-kv, nodes: 5", "workload: {name: mv-register}" + HEAL, 300).stream()
                        .filter(VariationTest::hasHeal)
                        .filter(variation -> !core(variation).equals(Heal.ALL))
                        .map(variation -> variation.system().options().texts().getOrDefault("ask", ""))
                        .collect(Collectors.toSet()));
    }

    @Test
    void serverIsLostDuringAChangeOfMembersOrLeadership() {
        Set<String> interrupted = variations("raft-kv, nodes: 3", "workload: {name: register}" + HEAL, 200).stream()
                .flatMap(VariationTest::faults)
                .filter(planned -> planned.timing() instanceof Timing.At at && at.time() > 0)
                .map(planned -> planned.fault().kind())
                .collect(Collectors.toSet());
        assertEquals(
                Set.of(
                        "kill",
                        "stop",
                        "pause",
                        "partition",
                        "clog",
                        "disk-stall",
                        "transfer-leadership",
                        "add-node",
                        "remove-node",
                        "replace-node"),
                interrupted);
    }

    @Test
    void someFaultsHitTheReporterAtTheMomentOfAnEventOrANewRole() {
        assertEquals(
                Set.of(Trigger.Source.EVENT, Trigger.Source.ROLE),
                variations("raft-kv", "workload: {name: register}", 60).stream()
                        .flatMap(VariationTest::faults)
                        .filter(planned -> planned.fault().target().reporter())
                        .map(planned -> ((Timing.When) planned.timing()).trigger())
                        .filter(trigger -> trigger.after().max() == 0)
                        .map(Trigger::source)
                        .collect(Collectors.toSet()));
    }

    /** Lease reads are invalid with the default lease of 100ms and this election timeout. */
    @Test
    void featuresThatDependOnEachOtherAreSwitchedOnTogether() {
        Map<String, String> features =
                Map.of("reads", "lease", "leader-stickiness", "true", "membership", "joint", "apply-time", "1ms..20ms");
        assertTrue(
                variations(
                                "raft-kv, options: {election-timeout: 40ms..80ms, heartbeat: 10ms}",
                                "workload: {name: register}")
                        .stream()
                        .anyMatch(variation ->
                                variation.system().options().texts().entrySet().containsAll(features.entrySet())));
    }

    @Test
    void shortGracePeriodMeetsCrashesButNoHeldMessages() {
        Set<String> kinds = kinds(variations("dynamo-kv", "workload: {name: mv-register}", 200).stream()
                .filter(variation ->
                        "200ms".equals(variation.system().options().texts().get("tombstone-grace")))
                .toList());
        assertTrue(kinds.contains("kill"), kinds::toString);
        assertTrue(Collections.disjoint(kinds, Set.of("pause", "clog", "delay")), kinds::toString);
    }

    /** Hints count towards a sloppy quorum, and expire with the grace period. */
    @Test
    void optionThatTheSystemWarnsAboutIsNotDrawn() {
        assertEquals(
                Set.of("5m"),
                variations("dynamo-kv, options: {sloppy: true}", "workload: {name: mv-register}").stream()
                        .map(variation -> variation.system().options().texts().getOrDefault("tombstone-grace", ""))
                        .collect(Collectors.toSet()));
    }

    @Test
    void heavyDuplicationComesWithQuickRestarts() {
        List<Scenario> duplicating = variations("raft-kv", "workload: {name: register}").stream()
                .filter(variation -> ScenarioWriter.write(variation)
                        .lines()
                        .anyMatch(line -> line.contains("duplicate: {") && line.contains("peers: all")))
                .toList();
        assertFalse(duplicating.isEmpty());
        assertTrue(duplicating.stream()
                .allMatch(variation -> faults(variation)
                        .anyMatch(planned -> planned.fault().action() instanceof ProcessFault.Kill kill
                                && kill.restartAfter() != null
                                && kill.restartAfter().max() <= 10_000_000)));
    }

    @Test
    void leasesMeetNoDriftOfClocks() {
        assertFalse(kinds(variations("central-lock, servers: 1", "workload: {name: critical-section}", 300))
                .contains("clock-drift"));
        assertTrue(kinds(variations("multi-paxos-kv", "workload: {name: register}", 300))
                .contains("clock-drift"));
    }

    @Test
    void onlySystemsWhoseMembersMayChangeHaveFewerServers() {
        assertEquals(Set.of(1, 2, 3), sizes("raft-kv, nodes: 3"));
        assertEquals(Set.of(3), sizes("multi-paxos-kv, nodes: 3"));
    }

    private static Set<Integer> sizes(String system) {
        return variations(system, "workload: {name: register}", 60).stream()
                .map(variation -> variation.system().nodes().size())
                .collect(Collectors.toSet());
    }

    @Test
    void someVariationsHaveFewerClients() {
        assertEquals(
                Set.of(1, 2, 3),
                variations("raft-kv", "workload: {name: register, clients: 3}").stream()
                        .map(variation -> variation.workload().load().clients())
                        .collect(Collectors.toSet()));
    }

    @Test
    void writtenVariationGivesTheSameRun() {
        Seed seed = new Seed(3);
        Scenario variation = read(ScenarioWriter.write(Variation.of(BASE, seed)));
        assertTrue(variation.thresholds().isEmpty());
        assertEquals(digest(BASE, seed), digest(variation, seed));
    }

    private static long digest(Scenario scenario, Seed seed) {
        return Runs.run(Subject.of(scenario, ScenarioWriter.write(scenario)), seed, RunOptions.LEAN)
                .result()
                .extent()
                .digest();
    }

    @Test
    void singleServerIsReplacedSeveralTimesDuringPartitions() {
        assertTrue(variations("raft-kv, nodes: 1", "workload: {name: register}" + HEAL, 60).stream()
                .map(variation ->
                        faults(variation).map(planned -> planned.fault().kind()).toList())
                .anyMatch(kinds -> Collections.frequency(kinds, "remove-node") > 2
                        && kinds.containsAll(List.of("partition", "kill"))));
    }

    @Test
    void capacityAndRateChangeOnlyWithoutAHeal() {
        Map<Boolean, List<Scenario>> byHeal =
                variations("raft-kv", "workload: {name: register, rate: 50/s}" + HEAL, 60).stream()
                        .collect(Collectors.partitioningBy(VariationTest::hasHeal));
        byHeal.forEach((hasHeal, variations) -> {
            assertEquals(
                    hasHeal ? 1 : 9,
                    variations.stream()
                            .map(each -> each.system().options().texts().get("max-entries"))
                            .distinct()
                            .count());
            assertEquals(
                    hasHeal ? 20_000_000 : 5_000_000,
                    variations.stream()
                            .mapToLong(each -> ((Load.Open) each.workload().load())
                                    .stages()
                                    .get(0)
                                    .rate()
                                    .gap())
                            .min()
                            .orElseThrow());
        });
    }

    @Test
    void healOutlastsTheLeaseOfAKilledHolder() {
        String rest = "workload: {name: critical-section}\nchecks: [mutual-exclusion]" + HEAL;
        assertEquals(
                Set.of(20_000_000_000L),
                variations("central-lock, options: {lease: 10s}", rest).stream()
                        .map(variation -> Objects.requireNonNull(
                                        variation.faults().heal())
                                .convergeWithin())
                        .collect(Collectors.toSet()));
    }

    @Test
    void drawnLossReachesTheMessagesOfClients() {
        assertTrue(variations("raft-kv", "workload: {name: register}" + HEAL).stream()
                .anyMatch(variation -> ScenarioWriter.write(variation).contains("loss: {percent: 5%, peers: all}")));
    }

    @Test
    void serverThatJoinsHasADeadlineUnlessTheCapacityIsLower() {
        assertEquals(
                List.of(false, true, true),
                Stream.of(2, 64, 1000)
                        .map(batch -> variations(
                                "raft-kv, options: {max-entries: " + batch + "}", "workload: {name: register}" + HEAL))
                        .map(all -> kinds(all.stream()
                                        .filter(VariationTest::hasHeal)
                                        .toList())
                                .contains("add-node"))
                        .toList());
    }

    @Test
    void scopeListsTheOptionsThatFinalReadsKeepFixed() {
        Scenario base = read("name: base\nsystem: raft-kv\nduration: 5s\nworkload: {name: register}" + HEAL);
        WorkloadSpec own = base.workload();
        GrowSet set = new GrowSet();
        Scenario withFinalReads = base.withWorkload(new WorkloadSpec(
                set,
                own.load(),
                own.only(),
                own.timeout(),
                own.keys(),
                set.mix(),
                Options.initial(set.options()),
                own.zones(),
                own.driver(),
                own.planned()));
        assertTrue(HuntScope.of(withFinalReads).fixed().containsAll(List.of("max-entries", "heartbeat")));
    }

    @Test
    void noDrawnOptionIsIgnored() {
        for (long seed = 0; seed < 30; seed++) {
            String text = ScenarioWriter.write(Variation.of(BASE, new Seed(seed)));
            assertEquals(List.of(), ScenarioReader.read("plan.yaml", text).errors(), "seed " + seed);
        }
    }
}
