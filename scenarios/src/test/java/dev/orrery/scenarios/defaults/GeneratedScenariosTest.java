package dev.orrery.scenarios.defaults;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.output.Fingerprint;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.LatencyBreakdown;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.scenarios.sweep.Sweep;
import dev.orrery.scenarios.sweep.SweepPlan;
import dev.orrery.scenarios.sweep.Tally;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.history.file.EdnReader;
import dev.orrery.sim.history.file.EdnWriter;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Properties that hold for any scenario. Each scenario is checked against its history, and against one of the properties that need more
 * runs. With {@code -Dscenarios=0..4999}, each of those seeds is checked against all properties.
 */
@Tag("seeds")
@SuppressWarnings("NullAway.Init") // The test sets the fields from its seed.
@Tag("slow")
final class GeneratedScenariosTest {

    private static final long SECOND = 1_000_000_000;
    private static final long GAP = SECOND / 10;
    private static final long MAX_EVENTS = 3_000_000;
    private static final String CHOSEN = System.getProperty("scenarios");

    /** The workloads in which each arrival is one operation, until the end of the run. */
    private static final List<String> PLAIN =
            List.of("register", "mv-register", "bank", "list-append", "rw-register", "requests");

    private GeneratedScenario generated;
    private Scenario scenario;
    private FinishedRun run;

    static LongStream seeds() {
        return GeneratedScenario.seeds("0..35", "0..999");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void satisfiesTheProperties(long seed) {
        generated = GeneratedScenario.of(seed);
        scenario = DefaultsTest.valid(generated.text());
        String heading = "seed " + seed + "\n" + generated.text();
        assertAll(heading, () -> run = run(scenario, RunOptions.DEFAULT));
        List<Executable> costly = List.of(
                this::planGivesTheSameHistory,
                this::idleFaultAndThresholdsChangeNothing,
                this::sweepEqualsTheRun,
                this::doubledTimesDoubleTheLatency,
                this::changedKeyHasAnEffect,
                this::strongerCheckImpliesWeakerChecks,
                this::outageIsIndependentOfTheClients);
        assertAll(
                heading,
                this::endsWithAVerdict,
                this::agreesWithItsHistory,
                this::accountsForEveryArrival,
                this::defaultClientsAreAmple);
        assertAll(heading, CHOSEN != null ? costly : List.of(costly.get(new RandomStream(seed).below(costly.size()))));
    }

    private FinishedRun run(Scenario which, RunOptions options) {
        return Runs.run(Subject.of(which, ""), new Seed(generated.seed()), options.maxEvents(MAX_EVENTS));
    }

    private FinishedRun variant(String... overrides) {
        return run(DefaultsTest.valid(generated.text(), overrides), RunOptions.LEAN);
    }

    private void endsWithAVerdict() {
        assertFalse(run.result().outcome().interrupted(), "exceeded the event budget");
        assertNull(run.broken());
        if (generated.isTame()) {
            assertEquals(
                    Verdict.PASS,
                    run.result().amongSeeds(),
                    () -> run.result().checks().stream()
                            .filter(check -> check.verdict() != Verdict.PASS)
                            .map(check -> check.name() + ": " + check.brief())
                            .toList()
                            .toString());
        }
    }

    private void agreesWithItsHistory() throws Exception {
        StringBuilder edn = new StringBuilder();
        EdnWriter.write(run.history(), edn);
        List<Operation> sent = run.history().size() == 0
                ? List.of()
                : EdnReader.read(edn.toString()).operations().stream()
                        .filter(each -> each.intendedAt() >= SECOND && each.intendedAt() < scenario.duration())
                        .toList();
        long[] ok = sent.stream()
                .filter(each -> each.outcome() == Outcome.OK)
                .mapToLong(each -> each.completedAt() - each.intendedAt())
                .sorted()
                .toArray();
        assertEquals(
                ok.length == 0
                        ? List.of()
                        : List.of(List.of((long) ok.length, ok[(ok.length - 1) / 2], ok[(99 * ok.length - 1) / 100])),
                run.result().latency().stream()
                        .limit(1)
                        .map(all -> List.of(all.count(), all.p50(), all.p99()))
                        .toList());
        RequestCounts counts = run.result().requests().counts();
        if (PLAIN.contains(scenario.workload().provider().name())) {
            assertEquals(
                    LongStream.of(ok)
                            .filter(nanos -> nanos <= scenario.workload().timeout())
                            .count(),
                    counts.ok());
            assertEquals(ok.length, counts.ok() + counts.late());
            assertEquals(
                    sent.stream().filter(each -> each.outcome() == Outcome.FAIL).count(), counts.failed());
        }
        for (LatencyBreakdown breakdown : run.result().breakdown()) {
            assertEquals(
                    breakdown.total(),
                    breakdown.causes().values().stream().mapToLong(Math::abs).sum());
        }
    }

    private boolean hasConstantRate() {
        return generated.text().contains("rate: 10/s")
                && !generated.text().contains("poisson")
                && !generated.text().contains("watchers")
                && !generated.text().contains("script")
                && scenario.workload().workload(scenario.duration()).finalReads() == null;
    }

    private void accountsForEveryArrival() {
        if (hasConstantRate() && run.result().extent().virtualNanos() == scenario.duration()) {
            assertEquals(
                    (scenario.duration() - SECOND) / GAP,
                    run.result().requests().counts().due(),
                    "due");
        }
    }

    private void planGivesTheSameHistory() {
        ScenarioReader.Reading plan = ScenarioReader.read("plan", ScenarioWriter.write(run.executedScenario()));
        assertEquals(List.of(), plan.errors());
        assertTrue(hasSameHistory(run(requireNonNull(plan.scenario()), RunOptions.LEAN)), "plan");
    }

    private boolean hasSameHistory(FinishedRun other) {
        return run.history().operations().equals(other.history().operations());
    }

    private void idleFaultAndThresholdsChangeNothing() {
        String text = generated
                .text()
                .replaceFirst("thresholds: .*", "")
                .replace(
                        "]\nduration",
                        ", {kill: {}, when: {role: "
                                + scenario.system().provider().roles().get(0) + ", after: 1h}}]\nduration");
        // The default timeout depends on the limits.
        Scenario idle = DefaultsTest.valid(
                text, "workload.timeout=" + Durations.format(scenario.workload().timeout()));
        assertIterableEquals(measured(run), measured(run(idle, RunOptions.LEAN)), "idle fault");
    }

    /** Returns the operations that ended within the duration. Limits decide how long a run continues after it. */
    private List<Operation> measured(FinishedRun which) {
        return which.history().operations().stream()
                .filter(each -> each.completedAt() != Operation.NEVER && each.completedAt() <= scenario.duration())
                .toList();
    }

    private void sweepEqualsTheRun() throws Exception {
        SweepPlan plan = new SweepPlan(
                "generated",
                List.of(),
                new Fingerprint("", "", Map.of()),
                "pass",
                List.of(),
                new SeedRange(generated.seed(), generated.seed()),
                1,
                1);
        RunResult result = run.result();
        assertEquals(
                new Tally.Sums(
                        result.amongSeeds() == Verdict.PASS ? 1 : 0,
                        0,
                        result.extent().events(),
                        result.extent().virtualNanos(),
                        result.operations(),
                        result.requests().counts()),
                Sweep.run(
                                Subject.of(scenario, ""),
                                plan,
                                new Sweep.Limits(1, false, Long.MAX_VALUE),
                                Sweep.Listener.NONE)
                        .tally()
                        .sums());
    }

    /** Random durations are not drawn in proportion, so this compares the fastest request of two runs without faults. */
    private void doubledTimesDoubleTheLatency() {
        if (!scenario.workload().hooks().setsOwnPace()) {
            double once = fastest(1);
            assertEquals(2 * once, (double) fastest(2), once / 10, "doubled times");
        }
    }

    private long fastest(int factor) {
        // Concurrent transactions can shorten each other, and the two runs have different races (seeds 790 and 1143).
        int clients = scenario.system().provider().name().equals("raft-txn")
                        && !generated.text().contains("script")
                ? 1
                : scenario.workload().load().clients();
        List<String> times = new ArrayList<>(List.of(
                "duration=6s",
                "warm-up=3s",
                "workload.think=100ms",
                "workload.timeout=1s",
                "network.latency=1ms",
                "disk={read: 100us, write: 20us, sync: 1ms}"));
        scenario.system().options().texts().forEach((name, value) -> times.add("system.options." + name + "=" + value));
        scenario.workload()
                .options()
                .texts()
                .forEach((name, value) -> times.add("workload.options." + name + "=" + value));
        Pattern duration = Pattern.compile("\\d+(\\.\\d+)?(ns|us|ms|s|m|h)\\b");
        String text = generated.text().lines().findFirst().orElseThrow() + "\nworkload: {clients: "
                + clients + ", name: "
                + scenario.workload().provider().name() + "}";
        String[] scaled = times.stream()
                .filter(duration.asPredicate())
                .map(time -> duration.matcher(time)
                        .replaceAll(match -> Durations.format(factor * Durations.parse(match.group()))))
                .filter(time -> DefaultsTest.read(text, time).errors().stream()
                        .noneMatch(error -> error.code() == ProblemCode.NEEDS_ANOTHER_KEY
                                || error.message().contains("' needs '")))
                .toArray(String[]::new);
        return run(DefaultsTest.valid(text, scaled), RunOptions.LEAN).requests().ledger().due().stream()
                .filter(Request::succeeded)
                .mapToLong(Request::latency)
                .filter(nanos -> nanos > 0)
                .min()
                .orElse(0);
    }

    private void changedKeyHasAnEffect() {
        List<String> changes =
                List.of("workload.keys.count=1000", "workload.clients=9", "workload.rate=7/s", "network.latency=3ms");
        String change = changes.get(new RandomStream(~generated.seed()).below(changes.size()));
        ScenarioReader.Reading changed = DefaultsTest.read(generated.text(), change);
        if (run.result().operations().ok() > 10
                && changed.scenario() != null
                && changed.problems().size()
                        == DefaultsTest.read(generated.text()).problems().size()) {
            assertFalse(hasSameHistory(run(changed.scenario(), RunOptions.LEAN)), change);
        }
    }

    private void strongerCheckImpliesWeakerChecks() {
        if (List.of("register", "list-append", "rw-register")
                .contains(scenario.workload().provider().name())) {
            List<CheckVerdict> checks = variant(
                            "checks=[strict-serializable, serializable, snapshot-isolation, read-atomic, read-committed, no-stale-reads]")
                    .result()
                    .checks()
                    .stream()
                    .filter(check -> StandingCheck.named(check.name()) == null)
                    .toList();
            assertTrue(
                    checks.get(0).verdict() != Verdict.PASS
                            || checks.stream().noneMatch(check -> check.verdict() == Verdict.FAIL),
                    checks::toString);
        }
    }

    /** Under a partial failure, few clients really do worse, because one stalled request delays the others. So all servers die here. */
    private void outageIsIndependentOfTheClients() {
        if (hasConstantRate() && generated.isTame()) {
            assertEquals(answered(5), answered(50), 5, "answered");
        }
    }

    private double answered(int clients) {
        return variant(
                        "heal=null",
                        "duration=10s",
                        "warm-up=2s",
                        "faults=[{kill: {mode: all}, at: 6s}]",
                        "workload.clients=" + clients)
                .requests()
                .value(MetricKind.ANSWERED)
                .orElseThrow()
                .value()
                .doubleValue();
    }

    /** A fault of c1 hits a smaller part of the load among more clients, and a driver keeps its state per client. So both are omitted. */
    private void defaultClientsAreAmple() {
        if (!scenario.workload().canBeElastic()
                || Pattern.compile("c1|driver|poisson")
                        .matcher(generated.text())
                        .find()) {
            return;
        }
        FinishedRun elastic = variant("workload.clients=null");
        assertTrue(
                elastic.requests().ledger().due().stream().allMatch(request -> request.sentAt() == request.dueAt()),
                "sent when due");
        if (generated.isTame()) {
            assertEquals(Verdict.PASS, elastic.result().amongSeeds(), "without clients");
            assertEquals(meanAnswered("11"), meanAnswered("null"), 4, "answered with ample clients");
        }
    }

    /** Averages three seeds. Other clients lead to other elections, so in a single seed a fault may hit a leader in only one of two runs. */
    private double meanAnswered(String clients) {
        Subject subject = Subject.of(DefaultsTest.valid(generated.text(), "workload.clients=" + clients), "");
        double sum = 0;
        for (int offset = 0; offset < 3; offset++) {
            Seed seed = new Seed(generated.seed() + offset);
            FinishedRun each = Runs.run(subject, seed, RunOptions.LEAN.maxEvents(MAX_EVENTS));
            sum += each.requests()
                    .value(MetricKind.ANSWERED)
                    .orElseThrow()
                    .value()
                    .doubleValue();
        }
        return sum / 3;
    }
}
