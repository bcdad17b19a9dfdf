package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.LockStep;
import dev.orrery.sim.system.SystemProvider;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A lock that implements only the API, like a user's lock, with seed 1. */
final class CustomLockTest {
    private static SystemProvider withoutDeclarations(SystemProvider lock) {
        InvocationHandler handler = (proxy, method, arguments) -> method.invoke(lock, arguments);
        return (SystemProvider) Proxy.newProxyInstance(
                SystemProvider.class.getClassLoader(), new Class<?>[] {SystemProvider.class}, handler);
    }

    private static Scenario scenario(String lock, String option, String faults) {
        Scenario scenario =
                LockRuns.subject("""
                name: custom
                system: {name: %s, servers: 3, options: {%s}}
                duration: 10s
                workload: {name: critical-section, clients: 3}
                faults: [%s]
                thresholds: {unavailable: < 300ms}
                """.formatted(lock, option, faults)).scenario();
        SystemSpec system = scenario.system();
        return scenario.withSystem(
                new SystemSpec(withoutDeclarations(system.provider()), system.nodes(), system.options()));
    }

    @ParameterizedTest
    @CsvSource({"acquire, ACQUIRE", "try, TRY", "extend, EXTEND", "release, RELEASE", "write,"})
    void stepFollowsFromTheName(String f, @Nullable LockStep step) {
        assertEquals(step, scenario("redlock", "", "").system().hooks().lockStep(f));
    }

    @ParameterizedTest
    @CsvSource({"redlock, retry-delay: 1ms..3ms, 3000000", "raft-lock, poll: 7ms, 7000000", "lamport-lock, '', 0"})
    void delayFollowsFromTheOptions(String lock, String option, long nanos) {
        SystemSpec system = scenario(lock, option, "").system();
        assertEquals(nanos, system.lockRetryNanos());
    }

    @ParameterizedTest
    @CsvSource({"'', PASS", "'{pause: [n1, n2, n3], at: 4s, for: 3s}', FAIL"})
    void pollingIsNoOutage(String faults, Verdict verdict) {
        Subject subject = Subject.of(scenario("raft-lock", "poll: 600ms", faults), "");
        assertEquals(
                List.of(verdict),
                LockRuns.thresholds(
                        Runs.run(subject, new Seed(1), RunOptions.LEAN).result()));
    }
}
