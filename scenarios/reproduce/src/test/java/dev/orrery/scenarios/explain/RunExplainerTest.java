package dev.orrery.scenarios.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.brittle.Brittle;
import dev.orrery.scenarios.explain.Ablation.Pair;
import dev.orrery.scenarios.explain.Ablation.Single;
import dev.orrery.scenarios.result.FailureProbability;
import dev.orrery.scenarios.result.FailureProbability.Point;
import dev.orrery.scenarios.result.FailureProbability.Turn;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.Progress;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RunExplainerTest {
    private static final RunExplainer EXPLAINING = new RunExplainer(4, 5, RunExplainer.Depth.ESTIMATES, Progress.NONE);
    private static final Seed SEED = new Seed(7);

    private static Explanation explain(String text) {
        return EXPLAINING.explain(Brittle.read(text), SEED).orElseThrow();
    }

    private static Ablation ablation(String text) {
        return Objects.requireNonNull(explain(text).ablation());
    }

    private static FailureProbability likelihood(Explanation explanation) {
        return Objects.requireNonNull(explanation.probability());
    }

    @Test
    void faultIsNecessaryIfTheRunPassesWithoutIt() {
        Ablation ablation = ablation(Brittle.text("all-of-it"));
        assertEquals(
                List.of(
                        new Single("f1", false, List.of(), List.of()),
                        new Single("f2", true, List.of(), List.of()),
                        new Single("f3", false, List.of(), List.of()),
                        new Single("f4", true, List.of(), List.of())),
                ablation.faults());
        assertEquals(List.of(), ablation.pairs());
    }

    @Test
    void interchangeableFaultsArePaired() {
        Ablation ablation = ablation("""
                        name: brittle
                        system: {name: brittle, nodes: 3, options: {flaw: all-of-it}}
                        workload: {name: register, clients: 2, rate: 10/s, mix: {read: 1}}
                        faults:
                          - kill: {target: {nodes: [n3]}, restart-after: 5ms}
                            at: 50ms
                          - kill: {target: {nodes: [n2]}, restart-after: 5ms}
                            at: 60ms
                          - kill: {target: {nodes: [n3]}, restart-after: 5ms}
                            at: 70ms
                        """);
        assertEquals(
                List.of(
                        new Single("f1", false, List.of(), List.of()),
                        new Single("f2", true, List.of(), List.of()),
                        new Single("f3", false, List.of(), List.of())),
                ablation.faults());
        assertEquals(List.of(new Pair("f1", "f3")), ablation.pairs());
    }

    @Test
    void probabilityIsOneAtTheEnd() {
        FailureProbability likelihood = likelihood(explain(Brittle.text("all-of-it")));
        List<Point> points = likelihood.points();
        assertEquals(5, points.get(points.size() - 1).failing(), () -> points.toString());
        for (int i = 1; i < points.size(); i++) {
            assertTrue(points.get(i).event() > points.get(i - 1).event());
            assertTrue(points.get(i).at() >= points.get(i - 1).at());
        }
    }

    @Test
    void decisiveEventIsFound() {
        Subject once = Brittle.read("""
                name: brittle
                system: {name: brittle, nodes: 1, options: {flaw: overtaking}}
                duration: 35ms
                network: {latency: 1ms..9ms}
                workload: {name: register, clients: 1, rate: 100/s, mix: {read: 1}, only: [c1/2]}
                """);
        Explanation explanation = Stream.iterate(1L, seed -> seed + 1)
                .flatMap(seed -> EXPLAINING.explain(once, new Seed(seed)).stream())
                .findFirst()
                .orElseThrow();
        Turn turn = likelihood(explanation).turn();
        assertNotNull(turn, explanation::toString);
        assertTrue(
                likelihood(explanation).points().stream()
                        .anyMatch(point ->
                                point.event() == turn.after().event() - 1 && point.failing() == turn.failingBefore()),
                explanation::toString);
        assertTrue(turn.failingBefore() < 5 && turn.after().failing() == 5);
        assertTrue(turn.words().contains("c1"), turn.words());
    }

    @Test
    void inevitableFailureHasNoDecisiveEvent() {
        FailureProbability likelihood = likelihood(explain(Brittle.text("always")));
        assertNull(likelihood.turn());
        assertTrue(likelihood.points().stream().allMatch(point -> point.failing() == 5));
    }

    @Test
    void causalPastExcludesUnrelatedEvents() {
        CausalPast cone = explain("""
                        name: brittle
                        system: {name: brittle, nodes: 3, options: {flaw: throw}}
                        workload: {name: register, clients: 2, rate: 100/s, mix: {read: 1}}
                        """).past();
        assertEquals(3, cone.nodes(), "the keeper and both clients, but no server without requests");
        assertTrue(cone.influences() < cone.events());
        assertEquals(
                List.of("Ahead", "Answer", "Ask"), List.copyOf(cone.messages().keySet()));
        assertTrue(
                cone.chain().get(cone.chain().size() - 1).text().contains("no-exception is violated"),
                cone.chain()::toString);
    }

    @Test
    @Tag("slow")
    void violationOfTheHistoryIsTracedToItsOperations() {
        Explanation explanation = new RunExplainer(2, 1, RunExplainer.Depth.ESTIMATES, Progress.NONE)
                .explain(Brittle.read("""
                                name: applied-twice
                                system: {name: raft-kv, nodes: 3, options: {mutant: R66}}
                                duration: 1s
                                network: {loss: 5%}
                                workload: {name: register, clients: 4, rate: 200/s, keys: {count: 1}}
                                """), new Seed(0))
                .orElseThrow();
        assertEquals("linearizable", explanation.signature().check());
        assertTrue(explanation.meaning().startsWith("For each key, a single order"), explanation::meaning);
        List<String> chain = explanation.past().chain().stream()
                .map(CausalPast.Event::toString)
                .toList();
        assertTrue(chain.get(chain.size() - 2).contains(" completes its "), chain::toString);
        assertTrue(explanation.past().messages().containsKey("AppendEntries"), () -> "" + explanation.past());
    }

    @Test
    void violationAtTheEndDependsOnAllNodes() {
        CausalPast cone = explain(Brittle.text("at-the-end")).past();
        assertEquals(11, cone.nodes());
        assertTrue(cone.influences() > cone.events() / 2, () -> cone.influences() + " of " + cone.events());
    }

    @Test
    void passingRunHasNoExplanation() {
        assertEquals(Optional.empty(), EXPLAINING.explain(Brittle.subject("none"), SEED));
    }

    @Test
    void explanationIsReproducible() {
        Explanation once = explain(Brittle.text("all-of-it"));
        Explanation twice = explain(Brittle.text("all-of-it"));
        assertEquals(once.ablation(), twice.ablation());
        assertEquals(once.past(), twice.past());
        assertEquals(once.probability(), twice.probability());
    }

    private static final String MAJORITY_LOST = """
            name: majority-lost
            system: {name: raft-kv, nodes: 3}
            duration: 6s
            workload: {name: register, clients: 2, rate: 50/s}
            faults:
              - kill: {target: {nodes: [n1, n2]}, restart-after: 2s}
                at: 2s
            """;

    @ParameterizedTest
    @ValueSource(ints = {170, 175, 180, 185, 190, 200})
    @Tag("slow")
    void lateResponseIsNotShownForTheClientsNextRequest(int rate) {
        Subject overloaded = Brittle.read("""
                name: late
                system: {name: load-balancer, nodes: 3, options: {policy: least-connections}}
                duration: 20s
                cpu: {cores: 1, service-time: 10ms}
                workload: {name: requests, rate: %d/s, timeout: 1s}
                faults: [{slow: {target: n1, factor: 4}, at: 4s, for: 12s}, {stop: n2, at: 8s, for: 5s}]
                """.formatted(rate));

        SlowOperations slow = Objects.requireNonNull(
                EXPLAINING.explain(overloaded, new Seed(1)).orElseThrow().slow());

        assertEquals(
                List.of(false),
                slow.operations().stream()
                        .filter(waiting -> waiting.operation().outcome() != Outcome.OK)
                        .flatMap(waiting -> waiting.requests().stream())
                        .map(request -> request.result().contains("Served"))
                        .distinct()
                        .toList(),
                slow::toString);
    }

    @Test
    void longPartialOutageIsExplainedRatherThanAShortTotalOutage() {
        Explanation explanation = explain("""
                name: both
                system: {name: load-balancer, nodes: 4, options: {retries: 0, max-fails: 0}}
                duration: 16s
                workload: {name: requests, rate: 100/s}
                faults: [{stop: [n1, n2, n3, n4], at: 2s, for: 300ms}, {stop: n1, at: 5s, for: 10s}]
                """);

        assertEquals(
                List.of(false, true),
                Objects.requireNonNull(explanation.ablation()).faults().stream()
                        .map(fault -> fault.necessary())
                        .toList());
    }

    @Test
    void outageOfAPassingRunIsExplainedByTheOperationsThatWaited() {
        Explanation explanation = explain(MAJORITY_LOST);
        SlowOperations slow = Objects.requireNonNull(explanation.slow());
        assertEquals("unavailable", explanation.signature().check());
        assertTrue(Objects.requireNonNull(slow.outage()).length() > 2_000_000_000L, slow::toString);
        assertTrue(slow.operations().stream()
                .flatMap(operation -> operation.requests().stream())
                .anyMatch(request -> request.result().equals("lost: down")));
        assertTrue(slow.events().stream().anyMatch(event -> event.text().startsWith("fault f1, kill")), slow::toString);
        assertEquals(2, explanation.runs());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "system: raft-kv, workload: {name: register, rate: 100/s}, cpu: {service-time: 2ms}, warm-up: 1s | slow: {target: leader, factor: 10} | latency.p99: '< 200ms' | true",
                "system: {name: dynamo-kv, nodes: 6}, workload: {name: mv-register, rate: 100/s} | kill: [n1, n2, n3, n4] | answered: '> 99%' | false",
                "system: load-balancer, workload: {name: requests, rate: 150/s, timeout: 1s}, cpu: {service-time: 10ms} | kill: n1 | answered: '> 99%' | false"
            },
            quoteCharacter = '"')
    @Tag("slow")
    void missedThresholdIsExplainedByItsLargestOutage(String system, String fault, String limit, boolean isTotal) {
        Explanation explanation =
                explain("{name: a, duration: 14s, %s, faults: [{%s, at: 2s, for: 5s}], thresholds: {%s}}"
                        .formatted(system, fault, limit));
        Outage outage = Objects.requireNonNull(
                Objects.requireNonNull(explanation.slow()).outage());

        assertEquals(isTotal, outage.isTotal(), outage::toString);
        assertTrue(outage.length() > 3_000_000_000L, outage::toString);
    }

    @Test
    void healthyLockServerRespondsToEachRequest() {
        Explanation explanation = explain("""
                name: a
                system: {name: redlock, servers: 5, options: {ttl: 3s}}
                workload: {name: critical-section, clients: 3, options: {length: 100ms}}
                duration: 10s
                faults: [{kill: holder, when: {event: lock-acquired}}]
                """);

        // The servers are still starting at 0, and a client stops waiting for its last request.
        assertEquals(
                List.of(true),
                Objects.requireNonNull(explanation.slow()).operations().stream()
                        .flatMap(waiting -> waiting.requests().stream().limit(4))
                        .filter(request -> request.at() > 0)
                        .map(request -> request.result().startsWith("response"))
                        .distinct()
                        .toList());
    }

    @Test
    void missedThresholdNamesTheNecessaryFault() {
        Explanation explanation = explain(MAJORITY_LOST + "thresholds: {op-latency.p99: \"< 500ms\"}\n");
        assertEquals("op-latency.p99", explanation.signature().check());
        assertEquals(
                List.of(true),
                Objects.requireNonNull(explanation.ablation()).faults().stream()
                        .map(Single::necessary)
                        .toList());
        assertNull(explanation.probability());
    }

    @Test
    void probabilityOfMissingAThresholdIsMeasuredOnRequest() {
        Subject slow = Brittle.read(MAJORITY_LOST + "thresholds: {op-latency.p99: \"< 500ms\"}\n");
        Explanation explanation = new RunExplainer(2, 3, RunExplainer.Depth.THRESHOLD_ESTIMATES, Progress.NONE)
                .explain(slow, SEED)
                .orElseThrow();
        List<Point> points = likelihood(explanation).points();
        assertEquals(3, points.get(points.size() - 1).failing(), points::toString);
    }

    @Test
    @Tag("slow")
    void missedThresholdIsAttributedAlthoughACheckFailed() {
        Subject both = Brittle.read("""
                name: both
                system: {name: raft-kv, nodes: 3, options: {reads: local}}
                duration: 4s
                workload: {name: register, rate: 50/s, keys: 1}
                checks: [linearizable]
                faults:
                  - {pause: n3, at: 10ms, for: 1ms}
                  - {kill: {target: all, restart-after: 2s}, at: 1500ms}
                thresholds: {unavailable: "< 1s"}
                """);
        Explanation explanation = new RunExplainer(2, 1, RunExplainer.Depth.ESTIMATES, Progress.NONE)
                .explain(both, new Seed(0), true, Progress.NONE)
                .orElseThrow();
        assertEquals("linearizable", explanation.signature().check());
        assertEquals(
                List.of(Verdict.FAIL, Verdict.PASS),
                Objects.requireNonNull(explanation.ablation()).faults().stream()
                        .map(fault -> fault.without().get(0).verdict())
                        .toList(),
                "seed 0");
    }

    /** A latency range gives outages of odd and even lengths in nanoseconds, and the explanation halves them. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void outageOfAnyLengthIsExplained(long seed) {
        Subject subject = Brittle.read("""
                name: jitter
                system: {name: raft-kv, nodes: 3}
                duration: 4s
                warm-up: 1s
                network: {latency: 1ms..5ms}
                workload: {name: register, rate: 50/s}
                faults: [{kill: {target: leader, restart-after: 1s}, at: 2s}]
                """);
        Explanation explanation = EXPLAINING.explain(subject, new Seed(seed)).orElseThrow();
        Ablation ablation = Objects.requireNonNull(explanation.ablation());
        assertTrue(ablation.faults().get(0).necessary(), "seed " + seed);
    }

    @Test
    void anyDurationIsFormattedToTheNearestNanosecond() {
        RandomStream random = new RandomStream(1);
        MetricKind.Unit unit = MetricKind.Unit.NANOSECONDS;
        for (int i = 0; i < 200; i++) {
            long tenths = random.below(1L << (1 + random.below(50)));
            BigDecimal value = BigDecimal.valueOf(tenths, 1);
            assertEquals(BigDecimal.valueOf((tenths + 5) / 10), unit.parse(unit.rounded(value)), "seed 1: " + value);
        }
    }
}
