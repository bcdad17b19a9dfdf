package dev.orrery.junit;

import dev.orrery.junit.Trial.Played;
import dev.orrery.scenarios.coverage.ReachableCode;
import dev.orrery.scenarios.hunt.HuntScope;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.FaultWarnings;
import dev.orrery.scenarios.result.MetricFigures.CounterFigure;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.SeedCounts;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Statistics of all runs of a passed test. They show whether the faults could have harmed anything. */
final class PassedSeeds {
    private static final String SOMETIMES = "sometimes";

    /** The counters in which programs count their expectations and exits, and what they count. */
    private static final Map<String, String> EXPECTATIONS =
            Map.of("always", "checked", "exclusive", "entered", "node", "exited and restarted", SOMETIMES, "true");

    private long seeds;
    private long operations;
    private long faults;
    private long runs;

    /** The seeds whose test ended at a run that showed nothing. */
    private long cutShort;

    private long inconclusive;
    private boolean isHunt;
    private boolean canHunt;
    private String expect = RunOutcome.PASS;
    private final Map<String, Long> goals = new TreeMap<>();
    private final Map<String, Long> successes = new TreeMap<>();
    private final FaultWarnings warnings = new FaultWarnings();
    private final Set<String> answersBefore = new HashSet<>();
    private final Set<String> answersAfter = new HashSet<>();
    /** The situations that the code names with {@link dev.orrery.sim.node.Host#sometimes}, and that no run has reached. */
    private final Set<String> notReached = new TreeSet<>();

    private final Set<String> reached = new HashSet<>();

    /** The counts of each kind of expectation that programs have stated, by its description. */
    private final Map<String, Map<String, Long>> expectations = new TreeMap<>();

    private long virtualNanos;

    /** By seed, the reason why it tested nothing. */
    private final Map<String, String> idle = new TreeMap<>();

    private final Set<String> notVaried = new TreeSet<>();
    private final Set<String> skipped = new TreeSet<>();

    /** Adds the runs of a seed that did not fail, with the error if the last run showed nothing. */
    synchronized void add(Trial trial, @Nullable AssertionError idleError) {
        if (idleError != null) {
            cutShort++;
            RunResult last = Objects.requireNonNull(trial.last()).run().result();
            inconclusive += last.amongSeeds() == Verdict.INCONCLUSIVE ? 1 : 0;
            idle.put(trial.seed().brief(), String.valueOf(idleError.getMessage()));
        }
        if (seeds++ == 0) {
            notReached.addAll(ReachableCode.in(trial.classes()).situations());
        }
        for (Played played : trial.played()) {

            add(played.run());
            List<FaultWarning> findings = new ArrayList<>(played.run().result().findings());
            canHunt |= played.script() == null;
            successes.keySet().removeAll(trial.mayNeverSucceed);
            expect = played.subject().scenario().expectedFailure().orElse(expect);
            if (played.subject().scenario().hunt()) {
                isHunt = true;
                HuntScope scope = HuntScope.of(played.subject().scenario());
                notVaried.addAll(scope.set());
                notVaried.addAll(scope.fixed());
                skipped.addAll(scope.skipped());
                findings.addAll(scope.undecidedIn(played.run().result()));
            }
            if (played.run().isUntested()) {
                idle.putIfAbsent(trial.seed().brief(), "its faults did not take place");
            }
            warnings.add(findings, played.run().result().source().seed());
        }
    }

    /** Throws an {@link AssertionError} unless a sweep with these runs would pass. Fewer seeds than the test asks for need not reach the goals. */
    synchronized void requirePass(boolean hasAllSeeds) {
        long shown = expect.equals(RunOutcome.PASS) ? 0 : seeds - cutShort;
        SeedCounts.Judgement judgement = new SeedCounts(
                        expect,
                        isHunt,
                        seeds,
                        /* failed= */ 0,
                        shown,
                        inconclusive,
                        /* brokenChecks= */ 0,
                        seeds - idle.size(),
                        hasAllSeeds ? neverSeen(goals) : List.of(),
                        neverSeen(successes),
                        cutShort == seeds && !isHunt && expect.equals(RunOutcome.PASS)
                                ? List.of("no seed ran the whole test")
                                : warnings.omitted(runs))
                .judge(Verdict.FAIL);
        if (judgement.verdict() != Verdict.PASS) {
            throw new AssertionError(String.join("; ", judgement.reasons())
                    + idle.entrySet().stream()
                            .findFirst()
                            .map(first -> "\nfor example, seed " + first.getKey() + ": " + first.getValue())
                            .orElse(""));
        }
    }

    private static List<String> neverSeen(Map<String, Long> counts) {
        return counts.entrySet().stream()
                .filter(each -> each.getValue() == 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    private void add(FinishedRun run) {
        operations += run.history().size();
        faults += run.effectiveFaults().size();
        runs++;

        run.result().goals().forEach(goal -> goals.merge(goal.name(), goal.seen(), Long::sum));
        reached.addAll(run.reached());
        virtualNanos += run.result().extent().virtualNanos();
        for (CounterFigure counter : run.result().metrics().counters()) {
            if (EXPECTATIONS.containsKey(counter.name())) {
                expectations
                        .computeIfAbsent(counter.name(), first -> new TreeMap<>())
                        .merge(counter.label(), counter.value(), Long::sum);
            }
        }
        long firstFault = run.effectiveFaults().isEmpty()
                ? Long.MAX_VALUE
                : run.effectiveFaults().get(0).at();
        for (Operation each : run.history().operations()) {
            successes.merge(each.f(), SeedCounts.isSuccess(each) ? 1L : 0, Long::sum);
            Set<String> answers = each.invokedAt() < firstFault ? answersBefore : answersAfter;
            if (each.outcome() == Outcome.OK && answers.size() < 2) {
                answers.add(each.f() + " returned " + (each.output() == null ? "nothing" : each.output()));
            }
        }
    }

    /** Returns the conditions that programs expected to hold sometimes, and that were false whenever they were evaluated. */
    synchronized List<String> neverTrue() {
        return neverSeen(expectations.getOrDefault(SOMETIMES, Map.of()));
    }

    /** Returns a line with the numbers, one for each situation that was not reached, and a warning if the faults found nothing that they could have changed. */
    synchronized List<String> describe(String test) {
        List<String> lines = new ArrayList<>();
        lines.add(test + ": " + Counted.of(seeds, "seed") + " passed, with "
                + (operations == 0
                        ? Durations.brief(virtualNanos) + " of virtual time"
                        : Counted.of(operations, "operation"))
                + " and " + Counted.of(faults, "fault"));
        expectations.forEach((kind, counts) -> counts.forEach((what, count) ->
                lines.add("  " + kind + " \"" + what + "\": " + EXPECTATIONS.get(kind) + " " + Counted.times(count))));
        if (!expect.equals(RunOutcome.PASS)) {
            lines.add("  " + expect + " failed as expected in " + Counted.of(seeds - cutShort, "seed"));
            if (cutShort > 0) {
                lines.add("  with the other seeds, the rest of the test was skipped");
            }
        } else if (!idle.isEmpty()) {
            lines.add("  " + Counted.of(idle.size(), isHunt ? "variation" : "seed") + " tested nothing");
        }
        if (canHunt && !isHunt && expect.equals(RunOutcome.PASS)) {
            lines.add(String.format(
                    Locale.ROOT,
                    "  %.1f faults per run: to try many more, with other loads and networks, add .hunt() to the trial",
                    (double) faults / runs));
        }
        if (!notVaried.isEmpty()) {
            lines.add("  not varied: " + String.join(", ", notVaried));
        }
        if (!skipped.isEmpty()) {
            lines.add("  checked only in the seeds that run as written: " + String.join(", ", skipped));
        }
        warnings.lines(runs).forEach(warning -> lines.add("  warning: " + warning));
        notReached.removeAll(reached);
        notReached.forEach(situation -> lines.add("  never reached: " + situation));
        if (faults > 0 && answersBefore.size() > 1 && answersAfter.size() < 2) {
            lines.add("  warning: after the first fault of each run, "
                    + (answersAfter.isEmpty()
                            ? "no operation got a response"
                            : "every " + answersAfter.iterator().next())
                    + ", so the faults could not affect any data: keep writing until the end of the run,"
                    + " or start the faults earlier");
        }
        return lines;
    }
}
