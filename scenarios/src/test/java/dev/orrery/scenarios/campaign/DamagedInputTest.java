package dev.orrery.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * All messages and records, also old, doubled and damaged ones, for the servers of all systems in all their roles.
 *
 * <p>The faults are added to those of the campaigns, which use each system, option and fault. A server may refuse damaged input, or
 * believe it, so that clients get wrong answers or an assertion stops it; but it must not fail with another exception.
 */
@Tag("long")
final class DamagedInputTest {
    private static final String MESSAGES = """
            - {corrupt: {percent: 2%, mode: undetected, peers: all}, at: 1ms}
            - {duplicate: {percent: 10%, peers: all}, at: 1ms}
            - {reorder: {percent: 10%, by: 10ms..500ms, peers: all}, at: 1ms}
            """;

    private static final String RECORDS = """
            - {disk-bit-rot: {target: {mode: one}, bits: 2}, every: 200ms..1s}
            - {disk-misdirected: {target: {mode: one}, percent: 20%}, every: 300ms..1s, for: 30ms}
            - {disk-torn: {target: {mode: one}}, every: 100ms..300ms}
            - {kill: {target: {mode: one}, restart-after: 1ms..60ms}, every: 50ms..200ms}
            """;

    /** Parts of allowed messages: of an assertion, and of a simulation that is asked to send something to a server with a damaged name. */
    private static final List<String> ALLOWED =
            List.of("assertion failed", "this simulation has no node", "node index must be at least 0");

    /** Returns the first campaign scenario of each system. */
    static Stream<Arguments> systems() {
        Map<String, String> bySystem = new LinkedHashMap<>();
        scenarios()
                .forEach(name -> bySystem.putIfAbsent(
                        Campaign.subject(Campaign.read(name), Mutants.NONE)
                                .scenario()
                                .system()
                                .provider()
                                .name(),
                        name));
        return withEachDamage(bySystem.values().stream());
    }

    private static Stream<String> scenarios() {
        return Stream.of(MutantFamily.values()).flatMap(family -> family.scenarios().stream());
    }

    private static Stream<Arguments> withEachDamage(Stream<String> names) {
        return names.flatMap(name -> Stream.of(Arguments.of(name, MESSAGES), Arguments.of(name, RECORDS)));
    }

    @ParameterizedTest
    @MethodSource("systems")
    void damagedInputCausesNoException(String name, String damage) {
        assertEquals(List.of(), exceptions(name, damage, 0));
    }

    private static List<String> exceptions(String name, String damage, long seed) {
        Scenario campaign = Campaign.subject(Campaign.read(name), Mutants.NONE).scenario();
        List<PlannedFault> faults = new ArrayList<>(campaign.faults().faults());
        faults.addAll(faults(damage));
        Scenario damaged = campaign.withFaults(
                        new FaultPlan(faults, campaign.faults().nemesis(), null))
                .withCriteria(List.of(), List.of(), List.of());
        Subject subject = Subject.of(damaged, ScenarioWriter.write(damaged));
        return Runs.run(subject, new Seed(seed), RunOptions.LEAN).result().checks().stream()
                .filter(check -> check.verdict() == Verdict.FAIL)
                .map(CheckVerdict::message)
                .filter(message -> ALLOWED.stream().noneMatch(message::contains))
                .toList();
    }

    private static List<PlannedFault> faults(String text) {
        Scenario scenario = ScenarioReader.read(
                        "damage",
                        "name: damage\nsystem: {name: raft-kv}\nduration: 1m\nworkload: {name: register}\nfaults:\n"
                                + text)
                .scenario();
        assertNotNull(scenario);
        return scenario.faults().faults();
    }
}
