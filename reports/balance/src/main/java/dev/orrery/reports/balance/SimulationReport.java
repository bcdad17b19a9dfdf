package dev.orrery.reports.balance;

import dev.orrery.reports.balance.ProxyScenario.Machine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The results of {@code balance --simulate} in all their forms. */
public final class SimulationReport {
    /** The name of the scenario in the report's directory. */
    public static final String SCENARIO = ProxyScenario.FILE;

    private final PolicyComparison comparison;
    private final KnownResults known;
    private final PolicyAdvice advice;
    private final Headroom headroom;

    /**
     * Presents the results of the runs.
     *
     * @param uncertainties the reasons why no threshold can pass, which also rule out a prediction
     */
    public SimulationReport(PolicyComparison comparison, List<String> uncertainties) {
        this.comparison = comparison;
        known = new KnownResults(comparison, new LogFit(comparison), Assumption.brokenIn(comparison, uncertainties));
        advice = new PolicyAdvice(comparison);
        headroom = Headroom.of(comparison);
    }

    /** Returns the results as sentences. */
    public SimulationText text() {
        return new SimulationText(known, advice, headroom);
    }

    /** Returns the results as rows. */
    public SimulationTables tables() {
        return new SimulationTables(known);
    }

    private @Nullable String recommended() {
        return known.isReliable() && known.broken().isEmpty() ? advice.best().orElse(null) : null;
    }

    /** Returns the present hit rate and the hit rate after a planned change, each by the words for its time. */
    Map<String, CacheReplay.Result> hitRates() {
        Map<String, CacheReplay.Result> results = new LinkedHashMap<>();
        if (comparison.caches != null) {
            results.put("", comparison.baseline().hits());
            comparison
                    .under(PolicyComparison.PLANNED)
                    .forEach(planned -> results.put(" after the change", planned.hits()));
        }
        return results;
    }

    /** Returns the reason why no simulated result can decide a threshold, if there is one. */
    Optional<String> doubt() {
        return comparison.results.stream().anyMatch(known::isWithheld)
                ? Optional.of("the hit rate of a bounded load needs a simulation, whose prediction is withheld")
                : Optional.empty();
    }

    /** Returns whether the simulation has predictions beside the replay of the log. */
    boolean hasPredictions() {
        return known.claims().size() > 1;
    }

    SimulationPlots plots() {
        return new SimulationPlots(comparison, known);
    }

    String scenario() {
        return comparison.scenarioText();
    }

    Map<String, @Nullable Object> json() {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("requests", comparison.replayed.size());
        json.put(
                "workers",
                comparison.scenarios.getFirst().servers().stream()
                        .mapToInt(Machine::slots)
                        .min()
                        .orElseThrow());
        json.put("capacityKnown", comparison.pool.knowsCapacity());
        json.put("headroomIsBound", headroom.isBound());
        json.put("headroom", known.hasHeadroom() ? Sheet.raw(headroom.withAll()) : null);
        json.put(
                "headroomWithOneDead",
                known.hasHeadroom() && !known.broken().containsKey(Assumption.KEYS_CAN_MOVE)
                        ? Sheet.raw(headroom.withOneDead())
                        : null);
        json.put("recommendedPolicy", recommended());
        json.put("peakOverMean", Sheet.raw(headroom.peak()));
        json.put(
                "brokenAssumptions",
                known.broken().keySet().stream().map(Assumption::toString).toList());
        json.put("findings", text().headlines());
        json.put("basis", text().basis());
        json.put("fit", known.fit().json);
        json.put("results", tables().json());
        return json;
    }
}
