package dev.orrery.scenarios.sweep;

import static dev.orrery.reports.document.Codec.CELL;
import static dev.orrery.reports.document.Codec.INDEX;
import static dev.orrery.reports.document.Codec.NUMBER;
import static dev.orrery.reports.document.Codec.SEED;
import static dev.orrery.reports.document.Codec.TEXT;
import static dev.orrery.reports.document.Codec.list;
import static dev.orrery.reports.document.Codec.map;
import static dev.orrery.reports.document.Codec.object;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.document.Document;
import dev.orrery.reports.document.Keys;
import dev.orrery.scenarios.coverage.Coverage;
import dev.orrery.scenarios.migration.Migration;
import dev.orrery.scenarios.output.Fingerprint;
import dev.orrery.scenarios.result.FaultWarnings;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.seeds.Ending;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.scenarios.sweep.FaultTable.Row;
import dev.orrery.scenarios.sweep.Tally.Goal;
import dev.orrery.scenarios.sweep.Tally.Sums;
import dev.orrery.sim.random.Seed;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The document of a part of a sweep, from which it is resumed or merged with others. Equal parts have equal texts. */
public final class PartFile {
    private static final int DIGITS = 16;

    private static final Document<Part> DOCUMENT = new Document<>(
            "orrery-sweep-part",
            2,
            keys -> new Part(
                    keys.key("plan", Part::plan, object(PartFile::plan)),
                    keys.key("done", Part::done, NUMBER),
                    keys.key("tally", Part::tally, object(PartFile::tally)),
                    keys.key("ending", Part::ending, TEXT.as(Ending::text, Ending::of))),
            Migration::document);

    private static final Codec<Row> FAULTS = list(CELL)
            .as(
                    row -> List.of(row.kind(), row.other(), row.times(), row.runs(), row.failed()),
                    row -> new Row(
                            (String) row.get(0), (String) row.get(1), (Long) row.get(2), (Long) row.get(3), (Long)
                                    row.get(4)));

    private PartFile() {}

    /** Writes a part. */
    public static String text(Part part) {
        return DOCUMENT.text(part);
    }

    /**
     * Reads a part.
     *
     * @throws IllegalArgumentException if the text is not a part of a sweep, or has a later version
     */
    public static Part read(String text) {
        return DOCUMENT.read(text);
    }

    private static SweepPlan plan(Keys<SweepPlan> keys) {
        return new SweepPlan(
                keys.key("scenario", SweepPlan::scenario, TEXT),
                keys.key("overrides", SweepPlan::overrides, list(TEXT)),
                keys.part(SweepPlan::inputs, Fingerprint::keys),
                keys.key("expect", SweepPlan::expect, TEXT),
                keys.key("goals", SweepPlan::goals, list(TEXT)),
                keys.key("seeds", SweepPlan::seeds, TEXT.as(SeedRange::toString, SeedRange::parse)),
                keys.key("part", SweepPlan::part, INDEX),
                keys.key("of", SweepPlan::of, INDEX));
    }

    private static Tally tally(Keys<Tally> keys) {
        Tally read = new Tally(List.of());
        read.add(keys.part(Tally::sums, PartFile::sums));
        keys.key("goals", tally -> tally.goals, map(object(PartFile::goal))).forEach(read::add);
        read.failures.add(keys.key("failures", tally -> tally.failures, object(PartFile::groups)));
        read.doubts.add(keys.key("doubts", tally -> tally.doubts, object(PartFile::groups)));
        keys.key("faults", tally -> tally.faults.rows(), list(FAULTS)).forEach(read.faults::add);
        keys.key("situations", tally -> Hashes.of(tally.situations), object(PartFile::hashes))
                .addTo(read.situations);
        keys.key("thresholds", tally -> tally.thresholds.rows(), list(object(PartFile::limit)))
                .forEach(read.thresholds::add);
        read.coverage.add(keys.key("coverage", tally -> tally.coverage, Coverage.CODEC));
        keys.key("exercise", tally -> tally.exercise, map(TEXT)).forEach(read::addExercise);
        keys.key("faultWarnings", tally -> tally.faultWarnings.rows(), list(object(PartFile::faultWarning)))
                .forEach(read.faultWarnings::add);

        read.untested = keys.key("untested", tally -> tally.untested, NUMBER);
        read.brokenChecks = keys.key("brokenChecks", tally -> tally.brokenChecks, NUMBER);
        read.impact.spreads.putAll(keys.key("spreads", tally -> tally.impact.spreads, map(SeedSpread.CODEC)));
        read.impact.kinds.putAll(keys.key("impact", tally -> tally.impact.kinds, map(SweepImpact.Kind.CODEC)));
        read.arguments = keys.key("arguments", tally -> tally.arguments, list(TEXT));
        read.scenario = keys.optional("scenario", tally -> tally.scenario, SweptScenario.CODEC);
        read.hunt = keys.optional("hunt", tally -> tally.hunt, SummaryJson.HUNT);
        return read;
    }

    private static FaultWarnings.Row faultWarning(Keys<FaultWarnings.Row> keys) {
        return new FaultWarnings.Row(
                keys.key("warning", FaultWarnings.Row::warning, ResultJson.WARNING),
                keys.key("runs", FaultWarnings.Row::runs, NUMBER),
                keys.optional("smallest", FaultWarnings.Row::smallest, SEED.as(Seed::value, Seed::new)));
    }

    private static Sums sums(Keys<Sums> keys) {
        return new Sums(
                keys.key("passed", Sums::passed, NUMBER),
                keys.key("shown", Sums::shown, NUMBER),
                keys.key("events", Sums::events, NUMBER),
                keys.key("virtualNanos", Sums::virtualNanos, NUMBER),
                keys.part(Sums::operations, ResultJson::operations),
                keys.key("requests", Sums::requests, ResultJson.REQUEST_COUNTS));
    }

    private static Goal goal(Keys<Goal> keys) {
        return new Goal(keys.key("times", Goal::times, NUMBER), keys.key("runs", Goal::runs, NUMBER));
    }

    private static Groups groups(Keys<Groups> keys) {
        Groups read = new Groups();
        read.addOthers(keys.key("others", Groups::others, NUMBER));
        read.seeds.addAll(keys.key("seeds", groups -> groups.seeds.list(), list(SEED)));
        keys.key("groups", Groups::list, list(object(PartFile::group))).forEach(read::add);
        return read;
    }

    private static Group group(Keys<Group> keys) {
        return new Group(
                keys.part(
                        Group::signature,
                        signature -> new Signature(
                                signature.key("check", Signature::check, TEXT),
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

    private static ThresholdTable.Row limit(Keys<ThresholdTable.Row> keys) {
        ThresholdTable.Row read = new ThresholdTable.Row(
                keys.key("name", row -> row.name, TEXT), keys.key("limit", row -> row.limit, TEXT));
        read.missed = keys.key("missed", row -> row.missed, NUMBER);
        read.worst = keys.nullable("worst", row -> row.worst, TEXT);
        read.worstSeed = keys.key("worstSeed", row -> row.worstSeed, SEED);
        read.atLeastFrom = keys.optional(
                "atLeastFrom", row -> row.atLeastFrom, TEXT.as(BigDecimal::toPlainString, BigDecimal::new));
        read.doubt = keys.optional("doubt", row -> row.doubt, TEXT);
        read.doubtSeed = Objects.requireNonNullElse(
                keys.optional("doubtSeed", row -> row.doubt == null ? null : row.doubtSeed, SEED), 0L);
        keys.key("values", PartFile::runsByValue, map(NUMBER))
                .forEach((value, runs) -> read.add(new BigDecimal(value), runs));
        return read;
    }

    private static Map<String, Long> runsByValue(ThresholdTable.Row row) {
        Map<String, Long> values = new LinkedHashMap<>();
        row.values.forEach((value, runs) -> values.put(value.toString(), runs));
        return values;
    }
}
