package dev.orrery.scenarios.campaign;

import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.regression.SavedCase;
import dev.orrery.scenarios.shrink.ShrinkResult;
import dev.orrery.scenarios.shrink.Shrinker;
import dev.orrery.sim.Progress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * The way in which each planted bug is searched for, and its failed runs are shrunk and saved.
 *
 * @param base the only scenario to use; null for the scenarios of each family
 * @param correct whether the algorithms run without a planted bug
 * @param hunt whether variations of the scenarios have a separate campaign
 * @param shrink whether a failed run is shrunk to a minimal case
 */
public record MutantSearch(
        @Nullable Scenario base,
        boolean correct,
        boolean hunt,
        boolean shrink,
        Campaign.RunRange range,
        int jobs,
        Path directory) {

    /** The maximum number of runs for shrinking without {@code --shrink}. */
    public static final int QUICK_MAX_RUNS = 200;

    /** Returns the codes of a family's bugs that can be planted: the given codes, or all if none is given. */
    public List<String> codes(MutantFamily family, List<String> codes) {
        if (correct) {
            return List.of(Mutants.NONE);
        }
        return family.codes().stream()
                .filter(code -> codes.isEmpty() || codes.contains(code))
                .filter(code -> base == null || Campaign.canPlant(code, base))
                .toList();
    }

    /** Searches for one bug. */
    public MutantOutcome run(MutantFamily family, String code, Progress progress) throws FolderException {
        Map<String, Scenario> scenarios = base == null ? Campaign.scenarios(family, code) : Map.of(base.name(), base);
        Search search = !hunt ? Search.MIXED : correct ? Search.VARIED : Search.WRITTEN;
        CampaignResult finding = Campaign.run(scenarios, search, code, range, jobs, progress);
        CampaignResult hunted = search == Search.WRITTEN && finding.complete()
                ? Campaign.run(scenarios, Search.VARIED, code, range, jobs, progress)
                : null;
        CampaignResult.Failure failure = finding.failure();
        ShrinkResult shrunk = failure != null && (hunted == null || shrink) ? shrunk(failure, progress) : null;
        String name = (correct ? family + "-" : "") + code;
        return new MutantOutcome(
                family, save(finding, shrunk, name), hunted == null ? null : save(hunted, null, name + "-hunt"));
    }

    private @Nullable ShrinkResult shrunk(CampaignResult.Failure failure, Progress progress) {
        int maxRuns = shrink ? Shrinker.DEFAULT_MAX_RUNS : QUICK_MAX_RUNS;
        Optional<ShrinkResult> shrunk;
        try {
            shrunk = Shrinker.shrink(
                    failure.subject(), failure.seed(), maxRuns, Progress.NONE.cancelledWhen(progress::isCancelled));
        } catch (CancellationException interrupted) {
            return null;
        }
        // A smaller case may fail for another reason, such as too few servers.
        return shrunk.filter(small ->
                        correct || !Campaign.failsWithoutBug(small.subject().scenario(), small.seed()))
                .orElse(null);
    }

    /** Writes the failed runs of a campaign as scenarios, to files whose names start with {@code name}. */
    private MutantOutcome.Saved save(CampaignResult result, @Nullable ShrinkResult shrunk, String name)
            throws FolderException {
        CampaignResult.Failure failure = result.failure();
        CampaignResult.Failure unconfirmed = result.firstUnconfirmed();
        return new MutantOutcome.Saved(
                result,
                shrunk,
                failure == null ? null : write(name, shrunk == null ? failure.asScenario() : SavedCase.text(shrunk)),
                unconfirmed == null
                        ? null
                        : write(name + "-without-bug", unconfirmed.withoutBug().asScenario()));
    }

    private Path write(String name, String scenario) throws FolderException {
        Path file = directory.resolve(name + ".yaml");
        OutputFile.write(file, OutputKind.SUMMARY, scenario);
        return file;
    }
}
