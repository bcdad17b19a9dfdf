package dev.orrery.scenarios.sweep;

import static dev.orrery.scenarios.document.Codec.CELL;
import static dev.orrery.scenarios.document.Codec.INDEX;
import static dev.orrery.scenarios.document.Codec.NUMBER;
import static dev.orrery.scenarios.document.Codec.SEED;
import static dev.orrery.scenarios.document.Codec.TEXT;
import static dev.orrery.scenarios.document.Codec.list;
import static dev.orrery.scenarios.document.Codec.map;
import static dev.orrery.scenarios.document.Codec.object;

import dev.orrery.scenarios.coverage.Coverage;
import dev.orrery.scenarios.document.Codec;
import dev.orrery.scenarios.document.Document;
import dev.orrery.scenarios.document.Keys;
import dev.orrery.scenarios.document.ReleasedNames;
import dev.orrery.scenarios.hunt.HuntScope;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.FaultWarnings;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.seeds.Ending;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.scenarios.sweep.FaultTable.Row;
import dev.orrery.scenarios.sweep.Tally.Goal;
import dev.orrery.scenarios.sweep.Tally.Sums;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.request.RequestCounts;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The document of a part of a sweep, from which it is resumed or merged with others. Equal parts have equal texts. */
public final class PartFile {
    private static final int DIGITS = 16;

    private static final Document<Part> DOCUMENT = new Document<>(
            "orrery-sweep-part",
            1,
            keys -> new Part(
                    keys.key("plan", Part::plan, object(PartFile::plan)),
                    keys.key("done", Part::done, NUMBER),
                    keys.key("tally", Part::tally, object(PartFile::results).as(Results::of, Results::tally)),
                    keys.key("ending", Part::ending, TEXT.as(Ending::text, Ending::of))));

    private static final Codec<Row> FAULTS = list(CELL)
            .as(
                    row -> List.of(row.kind(), row.other(), row.times(), row.runs(), row.failed()),
                    row -> new Row(
                            (String) row.get(0), (String) row.get(1), (Long) row.get(2), (Long) row.get(3), (Long)
                                    row.get(4)));

    private PartFile() {}

    /** Writes a part. */
    public static String text(Part part) {
        StringWriter text = new StringWriter();
        DOCUMENT.write(part, text);
        return text.toString();
    }

    /**
     * Reads a part.
     *
     * @throws IllegalArgumentException if the text is not a part of a sweep, or has another version
     */
    public static Part read(String text) {
        return DOCUMENT.read(text);
    }

    /** The first release wrote no overrides and no thresholds. */
    private static SweepPlan plan(Keys<SweepPlan> keys) {
        return new SweepPlan(
                keys.key("scenario", SweepPlan::scenario, TEXT),
                keys.key("overrides", SweepPlan::overrides, list(TEXT), List.of()),
                keys.key("sha256", SweepPlan::sha256, TEXT),
                keys.key("version", SweepPlan::version, TEXT),
                keys.key("expect", SweepPlan::expect, ReleasedNames.CHECKS.codec()),
                keys.key("goals", SweepPlan::goals, list(TEXT)),
                keys.key("seeds", SweepPlan::seeds, TEXT.as(SeedRange::toString, SeedRange::parse)),
                keys.key("part", SweepPlan::part, INDEX),
                keys.key("of", SweepPlan::of, INDEX));
    }

    /** The contents of a tally. */
    private record Results(
            Sums sums,
            Map<String, Goal> goals,
            Runs failures,
            Runs doubts,
            List<Row> faults,
            Hashes situations,
            Map<String, Limit> thresholds,
            Coverage coverage,
            Map<String, String> exercise,
            List<FaultWarnings.Row> faultWarnings,
            long untested,
            @Nullable HuntScope hunt) {
        static Results of(Tally tally) {
            Map<String, Limit> thresholds = new LinkedHashMap<>();
            tally.thresholds.rows().forEach((name, row) -> thresholds.put(name, Limit.of(row)));
            return new Results(
                    tally.sums(),
                    tally.goals,
                    Runs.of(tally.failures),
                    Runs.of(tally.doubts),
                    tally.faults.rows(),
                    Hashes.of(tally.situations),
                    thresholds,
                    tally.coverage,
                    tally.exercise,
                    tally.faultWarnings.rows(),
                    tally.untested,
                    tally.hunt);
        }

        Tally tally() {
            Tally tally = new Tally(List.copyOf(goals.keySet()));
            tally.add(sums);
            goals.forEach(tally::add);
            failures.addTo(tally.failures);
            doubts.addTo(tally.doubts);
            faults.forEach(tally.faults::add);
            situations.addTo(tally.situations);
            // Before 0.5.0, a key was only the name.
            thresholds.forEach((key, limit) ->
                    limit.addTo(tally.thresholds.row(key.replace(" " + limit.limit(), ""), limit.limit())));
            tally.coverage.add(coverage);
            exercise.forEach(tally::addExercise);
            tally.hunt = hunt;
            faultWarnings.forEach(tally.faultWarnings::add);
            // Before 0.5.0, only a test of services could be untested, and a warning counted those runs.
            tally.untested = untested >= 0
                    ? untested
                    : faultWarnings.stream()
                            .filter(row -> row.warning().key().equals(FaultWarning.NO_FAULT))
                            .mapToLong(FaultWarnings.Row::runs)
                            .sum();
            return tally;
        }
    }

    private static Results results(Keys<Results> keys) {
        return new Results(
                keys.part(Results::sums, PartFile::sums),
                keys.key("goals", Results::goals, map(object(PartFile::goal))),
                keys.key("failures", Results::failures, object(PartFile::runs)),
                keys.key("doubts", Results::doubts, object(PartFile::runs)),
                keys.key("faults", Results::faults, list(FAULTS)),
                keys.key("situations", Results::situations, object(PartFile::hashes)),
                keys.key("thresholds", Results::thresholds, map(object(PartFile::limit)), Map.of()),
                keys.key("coverage", Results::coverage, Coverage.CODEC, new Coverage()),
                keys.key("exercise", Results::exercise, ReleasedNames.CHECKS.keysOf(TEXT), Map.of()),
                keys.key("faultWarnings", Results::faultWarnings, list(object(PartFile::faultWarning)), List.of()),
                keys.key("untested", Results::untested, NUMBER, -1L),
                keys.optional("hunt", Results::hunt, SummaryJson.HUNT));
    }

    private static FaultWarnings.Row faultWarning(Keys<FaultWarnings.Row> keys) {
        return new FaultWarnings.Row(
                keys.key("warning", FaultWarnings.Row::warning, ResultJson.FAULT_WARNING),
                keys.key("runs", FaultWarnings.Row::runs, NUMBER));
    }

    private static Sums sums(Keys<Sums> keys) {
        return new Sums(
                keys.key("passed", Sums::passed, NUMBER),
                keys.key("shown", Sums::shown, NUMBER),
                keys.key("events", Sums::events, NUMBER),
                keys.key("virtualNanos", Sums::virtualNanos, NUMBER),
                keys.part(Sums::operations, ResultJson::operations),
                keys.key("requests", Sums::requests, ResultJson.REQUEST_COUNTS, RequestCounts.NONE));
    }

    private static Goal goal(Keys<Goal> keys) {
        return new Goal(keys.key("times", Goal::times, NUMBER), keys.key("runs", Goal::runs, NUMBER));
    }

    /** Runs by signature, and the number of those whose signatures are not kept. */
    private record Runs(long others, List<Long> seeds, List<Group> groups) {
        static Runs of(Groups groups) {
            return new Runs(groups.others(), groups.seeds.list(), groups.list());
        }

        void addTo(Groups all) {
            all.addOthers(others);
            all.seeds.addAll(seeds);
            groups.forEach(all::add);
        }
    }

    private static Runs runs(Keys<Runs> keys) {
        return new Runs(
                keys.key("others", Runs::others, NUMBER),
                keys.key("seeds", Runs::seeds, list(SEED)),
                keys.key("groups", Runs::groups, list(object(PartFile::group))));
    }

    private static Group group(Keys<Group> keys) {
        return new Group(
                keys.part(
                        Group::signature,
                        signature -> new Signature(
                                signature.key("check", Signature::check, ReleasedNames.CHECKS.codec()),
                                signature.key("shape", Signature::shape, TEXT))),
                keys.key("count", Group::count, NUMBER),
                keys.key("seeds", Group::seeds, list(SEED)),
                keys.key("message", Group::message, TEXT),
                keys.key("shortest", Group::shortest, SEED),
                keys.key("events", Group::events, NUMBER));
    }

    /**
     * Situations as hexadecimal digits, since there may be tens of thousands.
     *
     * @param several those of several runs
     * @param one those of one run, each followed by its seed
     */
    private record Hashes(String several, String one) {
        static Hashes of(Situations situations) {
            StringBuilder several = new StringBuilder();
            StringBuilder one = new StringBuilder();
            for (long number : situations.numbers()) {
                long seed = situations.seed(number);
                if (seed == Situations.SEVERAL) {
                    several.append(digits(number));
                } else {
                    one.append(digits(number)).append(digits(seed));
                }
            }
            return new Hashes(several.toString(), one.toString());
        }

        private static String digits(long number) {
            return new Seed(number).toString().substring(2);
        }

        void addTo(Situations situations) {
            for (int at = 0; at + DIGITS <= several.length(); at += DIGITS) {
                situations.add(number(several, at), Situations.SEVERAL);
            }
            for (int at = 0; at + 2 * DIGITS <= one.length(); at += 2 * DIGITS) {
                situations.add(number(one, at), number(one, at + DIGITS));
            }
        }

        private static long number(String digits, int at) {
            return Long.parseUnsignedLong(digits, at, at + DIGITS, DIGITS);
        }
    }

    private static Hashes hashes(Keys<Hashes> keys) {
        return new Hashes(keys.key("several", Hashes::several, TEXT), keys.key("one", Hashes::one, TEXT));
    }

    /** The values of a threshold, and the number of runs with each. */
    private record Limit(
            String limit, long missed, @Nullable String worst, long worstSeed, Map<String, Long> values) {
        static Limit of(ThresholdTable.Row row) {
            Map<String, Long> values = new LinkedHashMap<>();
            row.values.forEach((value, runs) -> values.put(value.toString(), runs));
            return new Limit(row.limit, row.missed, row.worst, row.worstSeed, values);
        }

        void addTo(ThresholdTable.Row row) {
            row.missed = missed;
            if (worst != null) {
                row.addWorst(worst, worstSeed);
            }
            values.forEach((value, runs) -> row.add(new BigDecimal(value), runs));
        }
    }

    private static Limit limit(Keys<Limit> keys) {
        return new Limit(
                keys.key("limit", Limit::limit, TEXT),
                keys.key("missed", Limit::missed, NUMBER),
                keys.nullable("worst", Limit::worst, TEXT),
                keys.key("worstSeed", Limit::worstSeed, SEED),
                keys.key("values", Limit::values, map(NUMBER)));
    }
}
