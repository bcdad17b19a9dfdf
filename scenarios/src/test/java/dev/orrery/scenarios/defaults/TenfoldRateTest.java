package dev.orrery.scenarios.defaults;

import static java.util.Objects.requireNonNull;

import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.workload.WorkloadHooks;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs of every system with each of its workloads that has a rate, at ten times the default rate and with one fault. */
@Tag("long")
final class TenfoldRateTest {
    static Stream<Arguments> pairs() {
        return BuiltInSystems.all().stream()
                .flatMap(system -> BuiltInSystems.workloads(system).stream()
                        .filter(name -> !WorkloadHooks.of(requireNonNull(
                                        Catalog.onClassPath().workloads().get(name)))
                                .setsOwnPace())
                        .map(name -> Arguments.of(system.name(), name)));
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void passes(String system, String workload) {
        DefaultsTest.assertVerdict(
                Verdict.PASS, """
                system: %s
                duration: 1s
                workload: {name: %s, rate: %s/s}
                faults: [{pause: {}, at: 400ms, for: 300ms}]
                """.formatted(system, workload, workload.equals("critical-section") ? 100 : 1_000));
    }

    /** With a latency range, responses do not show the order of the writes, so the check has to search for it. */
    @Test
    void tenThousandTransactionsWithBlindWritesPass() {
        DefaultsTest.assertVerdict(Verdict.PASS, """
                system: raft-kv
                duration: 10s
                network: {latency: 1ms..5ms}
                workload: {name: rw-register, rate: 1000/s}
                faults: [{kill: {}, at: 3s, for: 2s}]
                """);
    }
}
