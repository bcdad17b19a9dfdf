package dev.orrery.scenarios.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.brittle.Brittle;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.regression.CaseReplay;
import dev.orrery.scenarios.regression.SavedCase;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Progress;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ShrinkerTest {
    private static final Seed SEED = new Seed(7);

    private static ShrinkResult shrink(Subject subject, Seed seed) {
        return Shrinker.shrink(subject, seed, 2_000, Progress.NONE).orElseThrow();
    }

    private static ShrinkResult shrink(String flaw) {
        return shrink(Brittle.subject(flaw), SEED);
    }

    @Test
    void onlyNecessaryPartsOfTheScenarioRemain() {
        ShrinkResult shrunk = shrink("all-of-it");
        assertEquals("unbroken: <node> is broken", shrunk.signature().toString());
        assertEquals(
                """
                name: brittle-all-of-it-shrunk
                system: {name: brittle, nodes: [n2, n3], options: {flaw: all-of-it}}
                seed: 0x7
                duration: 62ms
                workload: {name: register, clients: 2, rate: 100/s, only: [c2/1, c1/1, c1/2], timeout: 1s, keys: {count: 1}, mix: {read: 1}}
                faults:
                  - kill: {target: {nodes: [n2]}, restart-after: 1ms}
                    at: 1ms
                  - kill: {target: {nodes: [n3]}}
                    at: 1ms
                checks: [unbroken]
                """.replaceAll("duration: .*|only: \\[[^]]*]", "…"),
                shrunk.subject().text().replaceAll("duration: .*|only: \\[[^]]*]", "…"));
        assertEquals(5, shrunk.after().decisions());
        assertTrue(shrunk.atFixedPoint());
    }

    @Test
    void reorderingFailureIsReducedToOneExplicitDelivery() {
        ShrinkResult shrunk = shrink("overtaking");
        assertEquals(1, shrunk.subject().scenario().network().deliveries().size());
        assertEquals(0, shrunk.after().randomDeliveries());
        assertEquals(1, shrunk.after().operations());
        assertEquals(0, shrunk.after().faults());
        assertEquals(1, shrunk.after().servers());
    }

    @Test
    void exceptionIsShrunkToTheOperationsThatCauseIt() {
        ShrinkResult shrunk = shrink("throw");
        assertEquals("no-exception", shrunk.signature().check());
        assertEquals(5, shrunk.after().operations());
        assertEquals(1, shrunk.after().clients());
        assertEquals(5, shrunk.after().decisions());
    }

    @Test
    void plannedOperationsThatTheFailureDoesNotNeedAreRemoved() {
        String planned = "keys: {count: 4}, operations: [{client: c1, f: read, key: 3, at: 1ms}]";
        Subject subject = Brittle.read(Brittle.text("at-the-end").replace("keys: {count: 4}", planned));
        assertEquals(1, subject.scenario().workload().planned().size());
        assertEquals(
                List.of(), shrink(subject, SEED).subject().scenario().workload().planned());
    }

    @Test
    void failureDetectedAtTheEndIsShrunkToAShortRun() {
        ShrinkResult shrunk = shrink("at-the-end");
        assertEquals(1, shrunk.after().decisions());
        assertTrue(
                shrunk.after().durationNanos() < 20_000_000,
                () -> shrunk.after().toString());
    }

    @Test
    void serversThatTheSystemNeedsRemain() {
        Subject subject = Brittle.read("""
                name: needs-servers
                system: {name: ring-fs, nodes: 6}
                duration: 300ms
                workload: {name: files, clients: 1}
                heal: {at: 1ms, core: all, converge-within: 10ms}
                checks: [availability]
                """);
        assertTrue(Shrinker.shrink(subject, SEED, 60, Progress.NONE)
                        .orElseThrow()
                        .after()
                        .servers()
                > 3);
    }

    @Test
    void searchThatIsCancelledAtAnyMomentKeepsAFailingCase() {
        for (int moment = 1; moment < 200; moment += 13) {
            AtomicInteger left = new AtomicInteger(moment);
            ShrinkResult shrunk = Shrinker.shrink(
                            Brittle.subject("all-of-it"),
                            SEED,
                            2_000,
                            Progress.NONE,
                            () -> left.decrementAndGet() < 0,
                            (dimension, soFar) -> {})
                    .orElseThrow();

            assertFalse(shrunk.atFixedPoint(), "moment " + moment);
            assertEquals(
                    Optional.of(shrunk.signature()), Signature.of(shrunk.run().result()), "moment " + moment);
        }
    }

    private static Subject slowToRecover(String wiped) {
        return Brittle.read("""
                name: slow-to-recover
                system: {name: raft-kv, nodes: 5}
                duration: 4s
                workload: {name: register, clients: 2}
                faults:
                  - kill: {target: {nodes: [WIPED]}, disk: wipe}
                    at: 1s
                  - kill: {target: {mode: all}}
                    at: 1900ms
                heal: {at: 2s, core: all, converge-within: 10ms}
                checks: [availability]
                """.replace("WIPED", wiped));
    }

    @Test
    void failureAfterTheLossOfMostDisksIsNoReproductionOfOneWithout() {
        Subject subject = slowToRecover("n4, n5");
        FinishedRun original = Runs.run(subject, SEED, RunOptions.LEAN);
        Signature wanted = Signature.of(original.result()).orElseThrow();
        Oracle oracle =
                new Oracle(wanted, subject.with(original.executedScenario()), SEED, original, 10, Progress.NONE);
        assertEquals("availability", wanted.check());
        assertTrue(oracle.fails(subject.scenario()));
        assertFalse(oracle.fails(slowToRecover("n3, n4, n5").scenario()));
    }

    @Test
    void failureOfEveryRunIsShrunkToOneServerWithoutFaults() {
        ShrinkResult shrunk = shrink("always");
        assertEquals(0, shrunk.after().faults());
        assertEquals(1, shrunk.after().servers());
        assertTrue(shrunk.runs() < 60, () -> shrunk.runs() + " runs");
    }

    @Test
    @Tag("slow")
    void failureThatDependsOnManyRandomChoicesIsSearchedWithOtherSeeds() throws IOException {
        ShrinkResult shrunk = shrink(bug("bugs/raft-vote-not-synced"), new Seed(1));
        assertTrue(shrunk.before().faults() > 3, () -> "before: " + shrunk.before());
        assertNotEquals(new Seed(1), shrunk.seed());
        assertEquals(Optional.of(shrunk.seed()), shrunk.subject().scenario().seed());
        assertEquals(Optional.of(shrunk.signature()), Signature.of(shrunk.run().result()));
    }

    @Test
    @Tag("long")
    void faultThatOnlyMakesTheFailureMoreLikelyIsRemovedWithAnotherSeed() throws IOException {
        Subject bug = bug("bugs/raft-joint-one-half");
        ShrinkResult shrunk = shrink(bug, new Seed(1));
        assertEquals(6, shrunk.before().faults());
        assertEquals(2, shrunk.after().faults(), () -> shrunk.subject().text());
        assertNotEquals(new Seed(1), shrunk.seed());
    }

    @Test
    void passingRunIsNotShrunk() {
        assertEquals(Optional.empty(), Shrinker.shrink(Brittle.subject("silent"), SEED, 2_000, Progress.NONE));
    }

    @Test
    void shrinkingAMinimalCaseChangesNothing() {
        for (String flaw : new String[] {"all-of-it", "overtaking", "throw", "at-the-end", "always"}) {
            ShrinkResult once = shrink(flaw);
            assertEquals(
                    once.subject().text(),
                    shrink(once.subject(), SEED).subject().text(),
                    flaw);
        }
    }

    @Test
    void shrinkingIsReproducible() {
        assertEquals(shrink("overtaking").steps(), shrink("overtaking").steps());
    }

    @Test
    void shrinkingStopsAtTheBudgetWithAFailingScenario() {
        ShrinkResult shrunk = Shrinker.shrink(Brittle.subject("all-of-it"), SEED, 10, Progress.NONE)
                .orElseThrow();
        assertEquals(10, shrunk.runs());
        assertFalse(shrunk.atFixedPoint());
        assertEquals(Optional.of(shrunk.signature()), Signature.of(shrunk.run().result()));
    }

    @Test
    void textOfTheMinimalCaseReproducesItsRun() {
        ShrinkResult shrunk = shrink("overtaking");
        Subject again = Brittle.read(shrunk.subject().text());
        RunResult result = Runs.run(again, again.scenario().seed().orElseThrow(), RunOptions.LEAN)
                .result();
        assertEquals(shrunk.run().result().extent().digest(), result.extent().digest());
        assertEquals(Optional.of(shrunk.signature()), Signature.of(result));
    }

    @Test
    void stallAfterAHealKeepsTheTimeoutsThatItsDeadlineWasChosenFor() {
        String text = """
                name: stuck
                system: {name: multi-paxos-kv, nodes: 3, options: {mutant: P15, heartbeat: 40ms}}
                duration: 3s
                workload: {name: register, rate: 5/s}
                faults: [{partition: n3, at: 1s, for: 500ms}]
                heal: {at: 2s, converge-within: 500ms}
                checks: [replicas-catch-up]
                """;
        Subject stuck = Subject.of(
                Objects.requireNonNull(ScenarioReader.read("stuck.yaml", text).scenario()), text);

        ShrinkResult shrunk =
                Shrinker.shrink(stuck, new Seed(1), 100, Progress.NONE).orElseThrow();

        assertTrue(
                shrunk.subject().text().contains("heartbeat: 40ms"),
                shrunk.subject().text());
    }

    @Test
    @Tag("long")
    void bundledBugsAreShrunkToAtMostThirtyDecisions() throws IOException {
        for (String name : Library.names()) {
            if (name.startsWith("bugs/")) {
                Subject bug = bug(name);
                ShrinkResult shrunk = shrink(bug, bug.scenario().seed().orElse(new Seed(1)));
                assertTrue(
                        shrunk.after().decisions() <= 30,
                        () -> name + ": " + shrunk.subject().text());
                assertTrue(
                        shrunk.after().faults() <= 3,
                        () -> name + ": " + shrunk.subject().text());
                assertEquals(
                        bug.scenario().expectedFailure(),
                        Optional.of(shrunk.signature().check()));
            }
        }
    }

    private static Subject bug(String name) throws IOException {
        try (InputStream in = Library.open(name)) {
            return Brittle.read(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    @Test
    void deadlockIsNotShrunkToAClientThatNeverReleases() {
        Subject subject = Brittle.read("""
                name: deadlock
                system: {name: maekawa-lock, servers: 2, options: {mutant: L13}}
                duration: 3s
                workload: {name: critical-section, clients: 2, think: 20ms, timeout: 20s}
                heal: {at: 1s, converge-within: 1s}
                """);
        ShrinkResult shrunk = Shrinker.shrink(subject, SEED, 300, Progress.NONE).orElseThrow();
        Subject fixed = Brittle.read(shrunk.subject().text().replace("L13", "none"));
        assertEquals(
                Optional.empty(),
                Signature.of(Runs.run(fixed, shrunk.seed(), RunOptions.LEAN).result()),
                "seed 7");
    }

    @Test
    @Tag("long")
    void deadlockWithFewerOperationsIsFixedAfterItsFix() throws Exception {
        Subject bug = bug("bugs/lock-partial-locks-stay");
        String saved = SavedCase.text(shrink(bug, bug.scenario().seed().orElse(new Seed(1))));
        assertEquals(
                CaseReplay.Outcome.STILL_FAILS,
                CaseReplay.of(SavedCase.read("case", saved), 5, Progress.NONE).outcome());
        CaseReplay fixed =
                CaseReplay.of(SavedCase.read("case", saved.replace("mutant: L08", "mutant: none")), 6, Progress.NONE);
        assertEquals(CaseReplay.Outcome.FIXED, fixed.outcome(), fixed.reason());
    }

    @Test
    void failureOfADeadlocksOwnRunStandsAlthoughItsWholeLoadPassesWithSeed1() throws Exception {
        // The only acquisition takes longer than the patience. With the whole load, a nearer client gets the lock
        // first.
        String saved = """
                # check: deadlock-free
                # signature: no client acquired the lock
                # digest: 0x0000000000000001 (1 events, orrery 0.3.0)
                name: slow
                system: {name: redlock, servers: 1}
                seed: 1
                duration: 1s
                network: {latency: 1ms, deliveries: [{from: c1, to: n1, kind: SetIfAbsent, number: 1, after: 5s}]}
                workload: {name: critical-section, clients: 2, only: [c1/1], mix: {acquire: 1}, options: {patience: 40ms, length: 1ms}, think: 1ms}
                checks: [deadlock-free]
                """;

        assertEquals(
                CaseReplay.Outcome.STILL_FAILS_WITH_OTHER_EVENTS,
                CaseReplay.of(SavedCase.read("case", saved), 0, Progress.NONE).outcome());
    }

    @Test
    void missedThresholdIsMetAfterItsFix() {
        Subject subject = Brittle.read("""
                name: slow-election
                system: {name: raft-kv, nodes: 3, options: {election-timeout: 1500ms..1600ms}}
                duration: 6s
                warm-up: 2500ms
                workload: {name: register, clients: 2, rate: 20/s}
                faults: [{kill: {target: {role: leader}, restart-after: 3s}, at: 3s}]
                thresholds: {unavailable: "< 1200ms"}
                """);
        Scenario shrunk = Shrinker.shrink(subject, SEED, 300, Progress.NONE)
                .orElseThrow()
                .subject()
                .scenario();
        Subject fixed = subject.with(shrunk.withSystem(shrunk.system().with("election-timeout", "150ms..300ms")));
        assertEquals(
                Optional.empty(),
                Signature.of(Runs.run(fixed, SEED, RunOptions.LEAN).result()),
                "seed 7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"throughput: '> 15/s'", "answered: '> 80%'", "op-latency.p90: '< 500ms'"})
    void runThatMissesARateOrPercentileKeepsItsDuration(String threshold) {
        Subject subject = Brittle.read("""
                name: dies
                system: {name: raft-kv, nodes: 3}
                duration: 8s
                workload: {name: register, clients: 2, rate: 20/s}
                faults: [{kill: {target: {mode: all}}, at: 2s}]
                thresholds: {%s}
                """.formatted(threshold));
        ShrinkResult shrunk = Shrinker.shrink(subject, SEED, 300, Progress.NONE).orElseThrow();
        assertEquals(subject.scenario().duration(), shrunk.subject().scenario().duration(), "seed 7");
    }

    @Test
    void runThatCrashesDoesNotAbortShrinking() {
        Check crashing = new Check.OnHistory("crashing", "Lacks a class.", () -> {
            throw new NoClassDefFoundError("Missing");
        });
        Subject subject = Subject.of(
                Brittle.subject("all-of-it").scenario().withCriteria(List.of(crashing), List.of(), List.of()), "");
        assertEquals(new FailureRate(0, 0), FailureRate.measure(subject, SEED, "unbroken", 2, Progress.NONE));
        ShrinkResult shrunk = shrink("all-of-it");
        assertFalse(new Oracle(shrunk.signature(), subject, SEED, shrunk.run(), 1, Progress.NONE)
                .fails(subject.scenario()));
    }

    @Test
    void caseOfAThresholdForAPeriodKeepsOnlyThatThreshold() {
        Subject subject = Brittle.read("""
                name: slow
                system: {name: raft-kv, nodes: 3}
                duration: 1s
                workload: {name: register, clients: 2, rate: 20/s}
                thresholds: {op-latency.mean: {limit: "< 1us", from: 500ms}, op-latency.max: "< 5s"}
                """);
        ShrinkResult shrunk = Shrinker.shrink(subject, SEED, 10, Progress.NONE).orElseThrow();
        assertEquals(
                subject.scenario().thresholds().subList(0, 1),
                shrunk.subject().scenario().thresholds(),
                "seed 7");
    }
}
