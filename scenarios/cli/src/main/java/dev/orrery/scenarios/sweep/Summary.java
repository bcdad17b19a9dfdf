package dev.orrery.scenarios.sweep;

import dev.orrery.scenarios.coverage.Coverage;
import dev.orrery.scenarios.coverage.Holes;
import dev.orrery.scenarios.hunt.HuntScope;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.SeedCounts;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.seeds.Ending;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.request.RequestCounts;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The summary of a sweep, or of the part that was run. It is determined by scenario, seeds and version, and does not
 * depend on the number of threads, their speed, or interruptions.
 */
public final class Summary {
    /** The number of decimals of a share. */
    private static final int DECIMALS = 6;

    private static final int MAX_WORST_SEEDS = 3;

    private final Part part;
    private final SeedCounts counts;
    private final SeedCounts.Judgement judgement;

    /** Creates the summary of the runs so far. */
    public Summary(Part part) {
        this.part = part;
        counts = new SeedCounts(
                expect(),
                hunt() != null,
                seeds(),
                failed() - shown(),
                shown(),
                inconclusive(),
                tally().brokenChecks,
                tested(),
                plan().goals().stream().filter(goal -> goal(goal).times() == 0).toList(),
                coverage().neverSucceeded(),
                tally().faultWarnings.omitted(tally().runs()));
        SeedCounts.Judgement ofRuns = counts.judge(
                !part.isComplete() ? Verdict.INCONCLUSIVE : plan().isWhole() ? Verdict.FAIL : Verdict.PASS);
        String remaining = Counted.of(plan().range().count() - seeds(), "more seed");
        judgement = ofRuns.verdict() == Verdict.PASS && ending() == Ending.INTERRUPTED
                ? new SeedCounts.Judgement(
                        Verdict.INCONCLUSIVE, List.of("nothing failed unexpectedly, but " + remaining + " did not run"))
                : ofRuns;
    }

    /** Returns the state of the sweep. */
    Part part() {
        return part;
    }

    /** Returns the scope of the hunt; null if the runs are not variations. */
    public @Nullable HuntScope hunt() {
        return tally().hunt;
    }

    /** Returns the plan of the sweep. */
    public SweepPlan plan() {
        return part.plan();
    }

    /** Returns the reason why the sweep ended. */
    public Ending ending() {
        return part.ending();
    }

    /** Returns whether the sweep ended as the scenario expects. An interrupted sweep never passes. */
    public Verdict verdict() {
        return judgement.verdict();
    }

    /** Returns the reasons why it did not; empty if it did. */
    public List<String> words() {
        return judgement.reasons();
    }

    /** Returns the reasons like {@link #words}, but never calls a check passed that was not exercised. */
    public List<String> reasons() {
        return notExercised().containsKey(expect())
                ? words().stream()
                        .map(reason -> reason.replace(SeedCounts.PASSED_IN_ALL_RUNS, "was not exercised in any run"))
                        .toList()
                : words();
    }

    /** Returns the number of seeds that were run. */
    public long seeds() {
        return part.done();
    }

    /** Returns the number of passed runs. */
    public long passed() {
        return tally().sums().passed();
    }

    /** Returns the number of failed runs, including expected failures. */
    public long failed() {
        return tally().failures.runs();
    }

    /** Returns the number of inconclusive runs. */
    public long inconclusive() {
        return tally().doubts.runs();
    }

    /** Returns the number of events in all runs. */
    public long events() {
        return tally().sums().events();
    }

    /** Returns whether the scenario expects a check to fail. */
    public boolean expectsFailure() {
        return !expect().equals(RunOutcome.PASS);
    }

    /** Returns the check that the scenario expects to fail, or {@code pass}. */
    public String expect() {
        return plan().expect();
    }

    /** Returns the number of runs with the expected failure. */
    public long shown() {
        return tally().sums().shown();
    }

    /** Describes how often the expected failure occurred. */
    public String expectedFailures() {
        return expect() + " failed in " + Counted.grouped(shown()) + " of " + Counted.of(seeds(), "seed");
    }

    /** Returns the words that follow "passed": the number of seeds, and what they did not test. */
    public String passedSeeds() {
        long idle = seeds() - tested();
        if (hunt() != null && idle > 0) {
            return Counted.of(seeds(), "seed") + ", of which " + Counted.grouped(idle) + " tested nothing";
        }
        return Counted.of(seeds(), "seed")
                + (idle == 0 ? "" : ", " + Counted.grouped(tested()) + " in which the faults took place");
    }

    /** Returns the failures by signature: the most frequent first, and the expected failure last. */
    public List<Group> failures() {
        return tally().failures.list().stream()
                .sorted(Comparator.comparing(group -> group.signature().check().equals(expect())))
                .toList();
    }

    /** Returns the inconclusive runs by signature, the most frequent first. */
    public List<Group> doubts() {
        return tally().doubts.list();
    }

    /** Returns the smallest seed of the first failure, or else of the first doubt that prevents a pass. */
    public Optional<Seed> firstSeedToReproduce() {
        return Stream.concat(failures().stream(), doubts().stream().filter(doubt -> verdict() != Verdict.PASS))
                .findFirst()
                .map(group -> new Seed(group.smallest()));
    }

    /** Returns the seeds of the failed runs, at most the first thousand. */
    public List<Long> failedSeeds() {
        return tally().failures.seeds.list();
    }

    /** Returns the seeds of the inconclusive runs, at most the first thousand. */
    public List<Long> inconclusiveSeeds() {
        return tally().doubts.seeds.list();
    }

    /** Returns the goals that no run reached, if all seeds of the sweep were run. */
    public List<String> goalsMissed() {
        return plan().isWhole() && part.isComplete() ? counts.unreachedGoals() : List.of();
    }

    /** Returns the checks and thresholds that no run exercised, each with the reason from one of the runs. */
    public Map<String, String> notExercised() {
        Map<String, String> untested = new TreeMap<>(tally().exercise);
        untested.values().removeIf(Tally.EXERCISED::equals);

        return untested;
    }

    /** Returns the checks and thresholds that some run exercised. */
    public List<String> exercised() {
        List<String> names = new ArrayList<>(tally().exercise.keySet());
        names.removeAll(notExercised().keySet());
        return names;
    }

    /** Returns the faults of the scenario that took place in no run, each with the reason from one of the runs. */
    public List<FaultWarning> faultWarnings() {
        return tally().faultWarnings.inAll(tally().runs());
    }

    /** Names the faults and checks that only the other seeds tested. */
    public List<String> sometimesOmitted() {
        return tally().faultWarnings.sometimesOmitted(tally().runs());
    }

    /** Returns the warnings that belong beside the verdict. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(tally().faultWarnings.lines(tally().runs()));
        if (verdict() == Verdict.PASS) {
            counts.missing().forEach(what -> warnings.add("in this part, " + what + ": `sweep merge` decides"));
        }
        return warnings;
    }

    /** Returns how often a goal was reached. */
    public Tally.Goal goal(String name) {
        return tally().goals.getOrDefault(name, new Tally.Goal(0, 0));
    }

    /**
     * A threshold, measured in all runs.
     *
     * @param name the name of the measured value, such as {@code op-latency.p99}
     * @param limit the limit as in the scenario, such as {@code < 500ms}
     * @param seeds the number of runs with a value
     * @param unknown the number of runs that did not pass and have no value
     * @param missed the number of runs that missed the limit
     * @param median the median value, of three digits
     * @param worst the worst value
     * @param worstSeed the smallest seed with the worst value
     * @param doubt null if some run has a value. Otherwise the values are empty, and this is the reason of the run with {@code worstSeed}
     */
    public record Threshold(
            String name,
            String limit,
            long seeds,
            long unknown,
            long missed,
            String median,
            String worst,
            long worstSeed,
            boolean medianAtLeast,
            boolean worstAtLeast,
            @Nullable String doubt) {
        /** Returns whether all runs met the limit. */
        public Verdict verdict() {
            return (missed > 0 ? Verdict.FAIL : Verdict.PASS).inDoubtIf(unknown > 0 || doubt != null);
        }

        /** Returns the words that follow the name. */
        public String words() {
            if (doubt != null) {
                return "decided by no seed; limit " + limit + ", but with seed " + new Seed(worstSeed).brief() + ", "
                        + doubt;
            }
            return (missed == 0 ? "met by " : "missed by " + Counted.grouped(missed) + " of ")
                    + Counted.of(seeds, "seed")
                    + (unknown == 0 ? "; median " : ", unknown in " + Counted.grouped(unknown) + "; known median ")
                    + (medianAtLeast ? ">=" : "") + median + ", worst "
                    + (worstAtLeast ? ">=" : "") + worst + " with seed "
                    + new Seed(worstSeed).brief() + "; limit " + limit;
        }
    }

    /** Returns the thresholds, in the order of the scenario. */
    public List<Threshold> thresholds() {
        return tally().thresholds.rows().stream()
                .map(row -> new Threshold(
                        row.name,
                        row.limit,
                        row.runs(),
                        unknown(row),
                        row.missed,
                        row.worst == null ? "" : row.brief(row.median().value()),
                        row.worstText(),
                        row.worst == null ? row.doubtSeed : row.worstSeed,
                        row.median().atLeast(),
                        row.atLeastFrom != null || (row.worst != null && unknown(row) > 0 && row.limit.startsWith("<")),
                        row.worst == null ? row.doubt : null))
                .toList();
    }

    /** Returns the worst seeds of the first thresholds. Without thresholds or failures, that is the seed with the most harm to clients. */
    List<Long> worstSeeds() {
        if (hunt() != null || !plan().isWhole() || ending() == Ending.INTERRUPTED) {
            return List.of();
        }
        return thresholds().isEmpty()
                ? tally().impact.worstSeed().filter(_ -> failed() == 0).stream().toList()
                : thresholds().stream()
                        .map(Threshold::worstSeed)
                        .distinct()
                        .limit(MAX_WORST_SEEDS)
                        .toList();
    }

    private long unknown(ThresholdTable.Row row) {
        // The variations of a hunt have no thresholds.
        return hunt() != null ? 0 : seeds() - Math.max(passed(), row.runs());
    }

    /** Returns the number of runs in which each thing happened. */
    public Coverage coverage() {
        return tally().coverage;
    }

    /** Returns what no run has tried, the most useful first. */
    public List<Holes.Hole> holes() {
        return seeds() == 0 ? List.of() : Holes.of(coverage(), tally().sums().virtualNanos() / seeds());
    }

    /** Returns the counts of faults. */
    public List<FaultTable.Row> faults() {
        return tally().faults.rows();
    }

    Tally tally() {
        return part.tally();
    }

    /** Returns the number of different situations. */
    public long situations() {
        return tally().situations.size();
    }

    /** Returns whether only a sample of the situations was kept. */
    public boolean isSample() {
        return tally().situations.isSample();
    }

    /** Returns the number of situations that occurred in only one run. */
    public long situationsOnce() {
        return tally().situations.once();
    }

    /** Returns the number of runs with a situation that occurred in no other run. */
    public long runsWithTheirOwn() {
        return tally().situations.runsWithTheirOwn();
    }

    /** Returns the expected share of further seeds with a new situation; 1 before the first run. */
    public BigDecimal newShare() {
        return seeds() == 0 ? BigDecimal.ONE : ratio(runsWithTheirOwn(), seeds());
    }

    /**
     * Returns the maximum share of failing seeds at a confidence of 95 % if none has failed: three divided by the number
     * of {@link #tested} runs. Returns 1 if some have failed, which says nothing.
     */
    public BigDecimal failureBound() {
        return failed() > 0 || tested() < 3 ? BigDecimal.ONE : ratio(3, tested());
    }

    private static BigDecimal ratio(long part, long whole) {
        BigDecimal ratio = BigDecimal.valueOf(part).divide(BigDecimal.valueOf(whole), DECIMALS, RoundingMode.UP);
        return ratio.signum() == 0 ? BigDecimal.ZERO : ratio.stripTrailingZeros();
    }

    /** Returns the requests that were due after the warm-up, in all runs. */
    public RequestCounts requests() {
        return tally().sums().requests();
    }

    /** Returns the number of seeds that passed although none of the scenario's faults had an effect on the test. */
    public long seedsWithoutFaults() {
        return tally().untested;
    }

    /** Returns the number of the other passed seeds, on which the estimates rest. */
    public long tested() {
        return passed() - seedsWithoutFaults();
    }
}
