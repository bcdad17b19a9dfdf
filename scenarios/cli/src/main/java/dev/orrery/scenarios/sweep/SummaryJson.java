package dev.orrery.scenarios.sweep;

import static dev.orrery.reports.document.Codec.DECIMAL;
import static dev.orrery.reports.document.Codec.FLAG;
import static dev.orrery.reports.document.Codec.FRACTION;
import static dev.orrery.reports.document.Codec.INDEX;
import static dev.orrery.reports.document.Codec.NUMBER;
import static dev.orrery.reports.document.Codec.SEED;
import static dev.orrery.reports.document.Codec.TEXT;
import static dev.orrery.reports.document.Codec.list;
import static dev.orrery.reports.document.Codec.object;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.document.Document;
import dev.orrery.reports.document.Keys;
import dev.orrery.scenarios.coverage.Coverage;
import dev.orrery.scenarios.coverage.Holes;
import dev.orrery.scenarios.hunt.HuntScope;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.ResultJson;
import java.io.Writer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The document {@code summary.json}. The same seeds give the same bytes, except for the speed at the end. */
public final class SummaryJson {
    static final Codec<HuntScope> HUNT = object(keys -> new HuntScope(
            keys.key("setOptions", HuntScope::set, list(TEXT)),
            keys.key("fixedOptions", HuntScope::fixed, list(TEXT)),
            keys.key("skippedChecks", HuntScope::skipped, list(TEXT))));

    private static final Document<SummaryJson> DOCUMENT = new Document<>("orrery-sweep", 2, SummaryJson::keys);

    private final Summary summary;
    private final @Nullable Pace pace;

    /**
     * The speed of a sweep on this machine, which differs between sweeps.
     *
     * @param seeds the number of seeds that were run
     * @param nanos the duration in nanoseconds
     * @param jobs the number of threads
     */
    public record Pace(long seeds, long nanos, int jobs) {
        /** Returns the number of seeds per second. */
        public double perSecond() {
            return seeds * 1e9 / Math.max(1, nanos);
        }
    }

    private SummaryJson(Summary summary, @Nullable Pace pace) {
        this.summary = summary;
        this.pace = pace;
    }

    /**
     * Writes the document followed by a line end, and leaves the writer open.
     *
     * @param pace the speed, which is added at the end as the only part that is not reproducible; null to omit it
     * @throws tools.jackson.core.JacksonException if the writer fails
     */
    public static void write(Summary summary, @Nullable Pace pace, Writer out) {
        DOCUMENT.write(new SummaryJson(summary, pace), out);
    }

    private static SummaryJson keys(Keys<SummaryJson> keys) {
        keys.part(json -> json.summary.plan(), SummaryJson::plan);
        keys.part(json -> json.summary, SummaryJson::summary);
        keys.written(
                "seedsPerSecond", json -> ofPace(json, pace -> Math.round(pace.perSecond() * 10) / 10.0), FRACTION);
        keys.written("wallSeconds", json -> ofPace(json, pace -> Math.round(pace.nanos() / 1e7) / 100.0), FRACTION);
        keys.written("jobs", json -> ofPace(json, Pace::jobs), INDEX);
        return keys.whole();
    }

    private static <V> @Nullable V ofPace(SummaryJson json, Function<Pace, V> figure) {
        return json.pace == null ? null : figure.apply(json.pace);
    }

    private static SweepPlan plan(Keys<SweepPlan> keys) {
        keys.written("orrery", plan -> plan.inputs().version(), TEXT);
        keys.written("scenario", SweepPlan::scenario, TEXT);
        keys.written("overrides", SweepPlan::overrides, list(TEXT));
        keys.written("scenarioSha256", plan -> plan.inputs().sha256(), TEXT);
        keys.written("range", plan -> plan.seeds().toString(), TEXT);
        keys.written("part", plan -> plan.part() + "/" + plan.of(), TEXT);
        return keys.whole();
    }

    private static Summary summary(Keys<Summary> keys) {
        keys.written("ending", summary -> summary.ending().text(), TEXT);
        keys.written("verdict", summary -> summary.verdict().word(), TEXT);
        keys.written("reasons", Summary::words, list(TEXT));
        keys.written("seeds", Summary::seeds, NUMBER);
        keys.written("passed", Summary::passed, NUMBER);
        keys.written("failed", Summary::failed, NUMBER);
        keys.written("inconclusive", Summary::inconclusive, NUMBER);
        keys.written("expect", Summary::expect, TEXT);
        keys.written("shown", Summary::shown, NUMBER);
        keys.written("events", summary -> summary.tally().sums().events(), NUMBER);
        keys.written("virtualNanos", summary -> summary.tally().sums().virtualNanos(), NUMBER);
        keys.written("operations", summary -> summary.tally().sums().operations(), ResultJson.OPERATIONS);
        keys.written(
                "requests",
                summary -> summary.requests().due() == 0 ? null : summary.requests(),
                ResultJson.REQUEST_COUNTS);
        keys.written("signatures", Summary::failures, list(object(SummaryJson::group)));
        keys.written("otherFailures", summary -> summary.tally().failures.others(), NUMBER);
        keys.written("doubts", Summary::doubts, list(object(SummaryJson::group)));
        keys.written("otherDoubts", summary -> summary.tally().doubts.others(), NUMBER);
        keys.written("failedSeeds", Summary::failedSeeds, list(SEED));
        keys.written("inconclusiveSeeds", Summary::inconclusiveSeeds, list(SEED));
        keys.written("goals", summary -> goals(summary, Tally.Goal::times), Codec.map(NUMBER));
        keys.written("goalSeeds", summary -> goals(summary, Tally.Goal::runs), Codec.map(NUMBER));
        keys.written("goalsMissed", Summary::goalsMissed, list(TEXT));
        keys.written("notExercised", Summary::notExercised, Codec.map(TEXT));
        keys.written("faultWarnings", Summary::faultWarnings, ResultJson.warnings(FaultWarning.Topic.FAULT));
        keys.written("warnings", Summary::warnings, list(TEXT));
        keys.written("untested", Summary::seedsWithoutFaults, NUMBER);
        keys.written("hunt", Summary::hunt, HUNT);
        keys.written("thresholds", Summary::thresholds, list(object(SummaryJson::threshold)));
        keys.written("faults", summary -> faults(summary, row -> !row.isPair()), list(object(SummaryJson::fault)));
        keys.written("pairs", summary -> faults(summary, FaultTable.Row::isPair), list(object(SummaryJson::pair)));
        keys.written("outlook", summary -> summary, object(SummaryJson::outlook));
        keys.written("holes", Summary::holes, list(object(SummaryJson::hole)));
        keys.written("coverage", Summary::coverage, Coverage.CODEC);
        return keys.whole();
    }

    private static Map<String, Long> goals(Summary summary, Function<Tally.Goal, Long> figure) {
        Map<String, Long> goals = new LinkedHashMap<>();
        summary.plan().goals().forEach(goal -> goals.put(goal, figure.apply(summary.goal(goal))));
        return goals;
    }

    private static List<FaultTable.Row> faults(Summary summary, Predicate<FaultTable.Row> isListed) {
        return summary.faults().stream().filter(isListed).toList();
    }

    private static Group group(Keys<Group> keys) {
        keys.written("check", group -> group.signature().check(), TEXT);
        keys.written("shape", group -> group.signature().shape(), TEXT);
        keys.written("count", Group::count, NUMBER);
        keys.written("smallestSeed", Group::smallest, SEED);
        keys.written("shortestSeed", Group::shortest, SEED);
        keys.written("shortestEvents", Group::events, NUMBER);
        keys.written("seeds", Group::seeds, list(SEED));
        keys.written("message", Group::message, TEXT);
        return keys.whole();
    }

    private static Summary.Threshold threshold(Keys<Summary.Threshold> keys) {
        keys.written("name", Summary.Threshold::name, TEXT);
        keys.written("limit", Summary.Threshold::limit, TEXT);
        keys.written("seeds", Summary.Threshold::seeds, NUMBER);
        keys.written("missed", Summary.Threshold::missed, NUMBER);
        keys.written("median", Summary.Threshold::median, TEXT);
        keys.written("worst", Summary.Threshold::worst, TEXT);
        keys.written("worstSeed", Summary.Threshold::worstSeed, SEED);
        keys.written("medianAtLeast", Summary.Threshold::medianAtLeast, FLAG);
        keys.written("worstAtLeast", Summary.Threshold::worstAtLeast, FLAG);
        keys.written("doubt", Summary.Threshold::doubt, TEXT);
        return keys.whole();
    }

    private static FaultTable.Row fault(Keys<FaultTable.Row> keys) {
        keys.written("kind", FaultTable.Row::kind, TEXT);
        keys.written("times", FaultTable.Row::times, NUMBER);
        return counts(keys);
    }

    private static FaultTable.Row pair(Keys<FaultTable.Row> keys) {
        keys.written("kind", FaultTable.Row::kind, TEXT);
        keys.written("with", FaultTable.Row::other, TEXT);
        return counts(keys);
    }

    private static FaultTable.Row counts(Keys<FaultTable.Row> keys) {
        keys.written("seeds", FaultTable.Row::runs, NUMBER);
        keys.written("failed", FaultTable.Row::failed, NUMBER);
        return keys.whole();
    }

    private static Holes.Hole hole(Keys<Holes.Hole> keys) {
        keys.written("what", Holes.Hole::what, TEXT);
        keys.written("names", Holes.Hole::names, list(TEXT));
        keys.written("remedy", Holes.Hole::remedy, TEXT);
        return keys.whole();
    }

    private static Summary outlook(Keys<Summary> keys) {
        keys.written("situations", Summary::situations, NUMBER);
        keys.written("sample", Summary::isSample, FLAG);
        keys.written("seenOnce", Summary::situationsOnce, NUMBER);
        keys.written("seedsWithTheirOwn", Summary::runsWithTheirOwn, NUMBER);
        keys.written("newShare", Summary::newShare, DECIMAL);
        keys.written("failureBound95", Summary::failureBound, DECIMAL);
        keys.written("assumption", summary -> Outlook.ASSUMPTION, TEXT);
        return keys.whole();
    }
}
