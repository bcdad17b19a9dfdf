package dev.orrery.scenarios.campaign;

import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.shrink.ShrinkResult;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of the search for one planted bug.
 *
 * @param inVariations the result of a second campaign with variations only; null if there was none
 */
public record MutantOutcome(
        MutantFamily family, Saved first, @Nullable Saved inVariations) {

    /**
     * The result of a campaign, and the files with its failed runs.
     *
     * @param shrunk the smallest run that failed; null if none did or it was not shrunk
     * @param file the scenario of that run; null if no run failed
     * @param fileWithoutBug the scenario of the first run that also fails without the planted bug; null if there is none
     */
    public record Saved(
            CampaignResult result,
            @Nullable ShrinkResult shrunk,
            @Nullable Path file,
            @Nullable Path fileWithoutBug) {}

    /** Returns whether the bug was found or, without a bug, no run failed. */
    public boolean isAsExpected() {
        CampaignResult result = first.result();
        return result.complete()
                && (result.failure() == null) == result.mutant().equals(Mutants.NONE);
    }

    Map<String, Object> json() {
        CampaignResult finding = first.result();
        CampaignResult.Failure failure = finding.failure();
        ShrinkResult shrunk = first.shrunk();
        Path file = first.file();
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("mutant", finding.mutant());
        row.put("family", family.toString());
        row.put("found", failure != null);
        row.put("check", failure == null ? null : failure.signature().check());
        row.put("scenario", failure == null ? null : failure.profile());
        row.put("variation", failure != null && failure.varied());
        row.put("seed", failure == null ? null : failure.seed().brief());
        row.put("runs", finding.runs());
        row.put("inconclusive", finding.inconclusive());
        row.put("events", finding.events());
        row.put("complete", finding.complete());
        row.put("shrunk", shrunk == null ? null : shrunk.after().events());
        row.put("file", file == null ? null : file.toString());
        row.put("reproduce", file == null ? null : Reproduction.anywhere(List.of("run", file.toString())));
        row.put("failuresWithoutBug", finding.unconfirmed());
        if (inVariations != null) {
            CampaignResult hunted = inVariations.result();
            row.put("huntFound", hunted.failure() != null);
            row.put("huntRuns", hunted.runs());
            row.put("huntFailuresWithoutBug", hunted.unconfirmed());
        }
        return row;
    }
}
