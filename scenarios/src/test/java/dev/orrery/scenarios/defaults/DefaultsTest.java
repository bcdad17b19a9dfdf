package dev.orrery.scenarios.defaults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every system passes with each of its workloads on defaults. */
final class DefaultsTest {
    static List<String> all() {
        List<String> scenarios = new ArrayList<>();
        for (SystemProvider system : BuiltInSystems.all()) {
            for (String workload : BuiltInSystems.workloads(system)) {
                String plain = "system: " + system.name() + "\nworkload: " + workload + "\n";
                scenarios.add(plain);
                // Only leases, watches and a primary's failover need long runs to recover.
                String duration = SystemHooks.of(system).hasResource()
                                || workload.equals("watchers")
                                || system.name().equals("primary-copy")
                        ? "30s"
                        : "8s";
                BuiltInSystems.toleratedFaults(system)
                        .forEach(fault -> scenarios.add(
                                plain + "duration: " + duration + "\nfaults: [{" + fault + ", at: 4s}]\n"));
            }
        }
        return scenarios;
    }

    static Stream<String> sample() {
        List<String> all = all();
        return IntStream.range(0, all.size()).filter(index -> index % 131 == 0).mapToObj(all::get);
    }

    static ScenarioReader.Reading read(String text, String... overrides) {
        return ScenarioReader.read(
                "defaults", "name: defaults\n" + text, new Overrides(List.of(overrides)), Catalog.onClassPath());
    }

    static Scenario valid(String text, String... overrides) {
        ScenarioReader.Reading reading = read(text, overrides);
        return Objects.requireNonNull(reading.scenario(), () -> text + reading.errors());
    }

    static RunResult run(String text, long seed) {
        return Runs.run(Subject.of(valid(text), text), new Seed(seed), RunOptions.DEFAULT.maxEvents(2_000_000))
                .result();
    }

    static void assertVerdict(Verdict expected, String text) {
        RunOutcome outcome = run(text, 1).outcome();
        assertEquals(expected, outcome.verdict(), "seed 1: " + outcome.reason() + "\n" + text);
    }

    @Test
    void defaultsGiveNoWarningsAndSurviveWriting() {
        for (String text : all()) {
            if (!text.contains("faults")) {
                assertEquals(List.of(), read(text).problems(), text);
                ScenarioReader.Reading written = ScenarioReader.read("plan", ScenarioWriter.write(valid(text)));
                assertEquals(List.of(), written.problems(), text);
                assertEquals(valid(text), written.scenario(), text);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("sample")
    @Tag("slow")
    void samplePasses(String text) {
        RunResult result = run(text, 1);
        // A disk fault does not take place in a system without a disk.
        assertTrue(result.outcome().verdict() == Verdict.PASS || result.hasOnlyOmissions(), "seed 1\n" + text);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("all")
    void allPass(String text) {
        // A system without a leader has no target for a fault on the leader.
        RunResult result = run(text, 1);
        assertEquals(
                Verdict.PASS,
                result.amongSeeds(),
                () -> "seed 1: " + result.outcome().reason() + "\n" + text);
    }

    @Test
    void watcherMayTakeOneWatchToDetectACrash() {
        String crash = "system: raft-kv\nfaults: [{kill: n1, at: 1s}]\n";
        assertVerdict(Verdict.PASS, crash + "workload: watchers\nduration: 10s");
        assertVerdict(Verdict.PASS, crash + "workload: watchers\nduration: 4s");
        assertVerdict(Verdict.FAIL, crash + "workload: {name: watchers, options: {told-within: 2s}}\nduration: 10s");
        assertVerdict(
                Verdict.FAIL,
                crash.replace("kill: n1", "partition: {target: n1}") + "workload: watchers\nduration: 10s");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "raft-lock | {name: critical-section, keys: 1000} | S043",
                "raft-kv | {name: register, keys: 1000} | ''",
                "raft-kv | {name: watchers, mix: {write: 1}} | S043",
                "raft-kv | {name: script, rate: 5/s} | S043",
                "{name: raft-kv, options: {lease: 50ms}} | register | S043",
                "{name: raft-kv, options: {snapshot-keep: 5, snapshot-after: 9}} | register | ''",
                "{like: etcd-3.5, options: {async-storage: true}} | register | ''",
                "raft-lock | {name: critical-section, options: {permits: 2}} | W007",
                "{name: redlock, options: {prolong: true, renewal-interval: 1s}} | critical-section | S043",
                "{name: primary-copy, options: {monitors: 5}} | register | S043",
                "{name: raft-kv, resource: db} | register | S043",
                "{name: raft-lock, nodes: 3, resource: n2} | critical-section | S029",
                "{name: raft-lock, nodes: 3} | critical-section | ''"
            })
    void reportsOnlySettingsThatMislead(String system, String workload, String codes) {
        assertEquals(
                codes,
                read("system: " + system + "\nworkload: " + workload).problems().stream()
                        .map(problem -> problem.code().id())
                        .collect(Collectors.joining(" ")));
        assertEquals(
                codes.startsWith("S"),
                read("system: " + system + "\nworkload: " + workload).scenario() == null);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "central-lock | leader-election",
                "lock-db | bank, think: 0s",
                "redlock | critical-section, think: 0s, mix: {try: 1}"
            })
    void rejectedClientLetsTimeAdvance(String system, String workload) {
        String text = "system: " + system + "\nworkload: {clients: 1, name: " + workload + "}\nduration: 2s\n"
                + "faults: [{partition: {node: c1, block: reject}, at: 500ms, for: 1s}]";
        assertTrue(run(text, 1).extent().virtualNanos() >= 2_000_000_000L, "seed 1");
    }
}
