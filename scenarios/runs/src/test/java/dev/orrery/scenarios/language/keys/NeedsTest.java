package dev.orrery.scenarios.language.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.session.SessionCheckProvider;
import dev.orrery.sim.check.transaction.IsolationChecks;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.SystemProvider;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A comparison of the declared needs of all checks and metrics with runs of every system and workload. */
@Tag("seeds")
final class NeedsTest {
    private static final Catalog CATALOG = Catalog.onClassPath();

    private static final List<String> CHECKS = Stream.concat(
                    new IsolationChecks().checks().stream(), new SessionCheckProvider().checks().stream())
            .map(Check::name)
            .toList();

    static Stream<String> pairings() {
        Set<String> covered = new TreeSet<>();
        List<String> pairings = new ArrayList<>();
        for (SystemProvider system : CATALOG.systems().values()) {
            if (!system.getClass().getName().startsWith("dev.orrery.algorithms.")) {
                continue;
            }
            for (String workload : CATALOG.workloadsFor(system)) {
                if (covered.addAll(List.of(system.name(), workload)) || Boolean.getBoolean("orrery.allSeeds")) {
                    pairings.add(system.name() + " " + workload);
                }
            }
        }
        return pairings.stream();
    }

    /** Returns a scenario with all checks and metrics, and with the fault that takeovers or moved keys need. */
    private static String scenario(String system, String workload, int nodes) {
        String fault = workload.equals("leader-election")
                ? "{kill: {role: holder, restart-after: 100ms}, at: 2s}"
                : List.of("dynamo-kv", "ring-fs").contains(system) ? "{add-node: {}, at: 2s}" : "";
        String load = workload.equals("scheduled-job")
                ? ", options: {period: 1s}"
                : WorkloadKeys.ignores(CATALOG.workload(workload), "rate") ? "" : ", rate: 20/s";
        return "name: needs\nsystem: {name: %s, nodes: %s}\nworkload: {name: %s%s}\nduration: %s\nfaults: [%s]\nchecks: %s\nthresholds: {%s}"
                .formatted(
                        system,
                        nodes,
                        workload,
                        load,
                        workload.equals("leader-election") ? "40s" : "4s",
                        fault,
                        CHECKS,
                        MetricKind.LIMITED.stream()
                                .map(measure -> measure.example() + ": '"
                                        + measure.unit().example() + "'")
                                .collect(Collectors.joining(", ")));
    }

    @ParameterizedTest
    @MethodSource("pairings")
    void validationWarnsIfAndOnlyIfARunHasNoVerdict(String pairing) {
        String[] names = pairing.split(" ", -1);
        ScenarioReader.Reading reading = Stream.of(4, 2, 1, 6)
                .map(nodes -> ScenarioReader.read("x", scenario(names[0], names[1], nodes)))
                .min(Comparator.comparingInt(each -> each.errors().size()))
                .orElseThrow();
        assertEquals(List.of(), reading.errors());
        Scenario scenario = Objects.requireNonNull(reading.scenario());
        Set<String> warned = reading.warnings().stream()
                .filter(problem -> problem.code() == ProblemCode.NEVER_APPLIES)
                .map(problem -> problem.message().split("'", -1)[1])
                .collect(Collectors.toCollection(TreeSet::new));
        RunResult result = Runs.run(Subject.of(scenario, ""), new Seed(1), RunOptions.LEAN.keepGoing(true))
                .result();
        List<String> wrong = new ArrayList<>();
        result.checks().stream()
                .filter(check -> scenario.system().hooks().contradiction(check.name()) == null)
                .filter(check -> warned.contains(check.name()) != (check.verdict() == Verdict.INCONCLUSIVE))
                .forEach(check -> wrong.add(check.name() + " " + check.verdict() + ": " + check.message()));
        result.thresholds().stream()
                .filter(limit -> warned.contains(limit.name())
                        != (limit.verdict() == Verdict.INCONCLUSIVE || limit.notExercised() != null))
                .forEach(limit -> wrong.add(limit.toString()));
        assertEquals(MetricKind.LIMITED.size(), result.thresholds().size());
        assertEquals(List.of(), wrong, pairing + ", seed 1");
    }
}
