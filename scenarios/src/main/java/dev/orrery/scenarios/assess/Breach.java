package dev.orrery.scenarios.assess;

import dev.orrery.scenarios.compare.Comparison;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.RunOptions;
import dev.orrery.scenarios.run.Runs;
import java.util.List;
import java.util.stream.Stream;

/**
 * A situation in which a promise was broken.
 *
 * @param failure the situation, its first seed that fails, and the number of such seeds
 * @param reasons for each check and threshold that fails with that seed, its name and what happened
 */
public record Breach(Comparison.Failure failure, List<String> reasons) {
    /** Keeps a copy of the list. */
    public Breach {
        reasons = List.copyOf(reasons);
    }

    /** Repeats the first run that failed, since a comparison keeps only its figures. */
    public static Breach of(Comparison.Failure failure) {
        RunResult result = Runs.run(failure.variant().subject(), failure.seed(), RunOptions.LEAN.keepGoing(true))
                .result();
        Stream<String> checks = result.checks().stream()
                .filter(check -> check.verdict() == Verdict.FAIL)
                .map(check -> check.name() + ": " + check.brief());
        Stream<String> thresholds = result.thresholds().stream()
                .filter(threshold -> threshold.verdict() == Verdict.FAIL)
                .map(threshold -> threshold.name() + ": " + threshold.value() + ", limit " + threshold.limit());
        return new Breach(failure, Stream.concat(checks, thresholds).toList());
    }

    /** Returns the name of the situation. */
    public String situation() {
        return failure.variant().name();
    }
}
