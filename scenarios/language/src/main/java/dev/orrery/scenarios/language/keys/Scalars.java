package dev.orrery.scenarios.language.keys;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.Choice;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.TextForm;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.Rate;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The forms of scalar values: durations, counts, percentages, rates, sizes, seeds, names. */
public final class Scalars {

    /** A duration in any of the spellings that {@link Durations#parse} reads. */
    private static final String DURATION_PATTERN = "([0-9]+(\\.[0-9]+)?\\s*"
            + "(ns|us|\u00B5s|\u03BCs|ms|s|secs?|seconds?|m|mins?|minutes?|h|hr|hours?)\\s*)+";

    static final Map<String, Object> NAME_SCHEMA = pattern("^[a-z][a-z0-9-]{0,63}$");

    private static final String INTEGER = "-?[0-9]{1,18}";

    /** A point in virtual time, or a duration that may be 0. */
    static final Form<Long> TIME = new TextForm<>(
            "a duration, such as 250ms",
            ProblemCode.NOT_A_DURATION,
            Durations::parse,
            Durations::format,
            pattern("^" + DURATION_PATTERN + "$"));

    /** A duration greater than 0. */
    public static final Form<Long> DURATION = new TextForm<>(
            "a duration greater than 0, such as 250ms",
            ProblemCode.NOT_A_DURATION,
            Scalars::positiveDuration,
            Durations::format,
            pattern("^(?=.*[1-9])" + DURATION_PATTERN + "$"));

    /** A duration with a sign, other than 0. */
    static final Form<Long> OFFSET = new TextForm<>(
            "a duration other than 0, such as 250ms or -250ms",
            ProblemCode.NOT_A_DURATION,
            text -> text.startsWith("-") ? -positiveDuration(text.substring(1)) : positiveDuration(text),
            Durations::format,
            pattern("^-?(?=.*[1-9])" + DURATION_PATTERN + "$"));

    /** A range of durations greater than 0, from which a duration is drawn. */
    static final Form<DurationRange> RANGE = range(" greater than 0", Scalars::positiveRange, "(?=[0.]*[1-9])");

    /** A range of durations that may begin at 0, from which a duration is drawn. */
    static final Form<DurationRange> RANGE_FROM_0 = range("", DurationRange::parse, "");

    /** A percentage from 0% to 100%. */
    static final Form<Probability> PERCENT = new TextForm<>(
            "a percentage, such as 0.1%",
            ProblemCode.NOT_A_PERCENTAGE,
            Scalars::percent,
            Probability::toString,
            pattern("^(100(\\.0+)?|[0-9]{1,2}(\\.[0-9]+)?)\\s*%$"));

    /** A rate greater than 0. */
    static final Form<Rate> RATE = new TextForm<>(
            "a rate, such as 200/s or 30/m",
            ProblemCode.NOT_A_RATE,
            Rate::parse,
            Rate::toString,
            pattern("^0*[1-9][0-9]*\\s*/\\s*(ns|us|ms|s|sec|second|m|min|minute|h|hr|hour)$"));

    /** A number of bytes. */
    static final Form<Long> SIZE = new TextForm<>(
            "a size, such as 64KiB",
            ProblemCode.NOT_A_SIZE,
            Sizes::parse,
            Sizes::format,
            pattern("^[0-9]+\\s*(B|kB|MB|GB|TB|KiB|MiB|GiB|TiB)$"));

    /** A bandwidth in bytes per second. */
    static final Form<Long> BYTES_PER_SECOND = new TextForm<>(
            "a bandwidth, such as 1MiB/s",
            ProblemCode.NOT_A_SIZE,
            Sizes::parsePerSecond,
            size -> Sizes.format(size) + "/s",
            pattern("^0*[1-9][0-9]*\\s*(B|kB|MB|GB|TB|KiB|MiB|GiB|TiB)/s$"));

    /** The seed of a run. */
    static final Form<Seed> SEED = new TextForm<>(
            "a seed, such as 42 or 0x2A",
            ProblemCode.NOT_A_SEED,
            Seed::parse,
            Seed::brief,
            JsonText.object(
                    "anyOf",
                    List.of(
                            JsonText.object(
                                    "type", "integer", "minimum", 0, "maximum", new BigDecimal("18446744073709551615")),
                            pattern("^(0[xX][0-9a-fA-F_]+|[0-9][0-9_]*)$"))));

    /** The drift of a clock in microseconds per second, other than 0. */
    static final Form<Long> DRIFT = new TextForm<>(
            "a drift from -500000ppm (half the rate) to 1000000ppm (twice the rate) other than 0ppm, such as 200ppm",
            ProblemCode.NOT_A_NUMBER,
            text -> ppm(text, -500_000, 1_000_000, false),
            ppm -> ppm + "ppm",
            pattern("^-?0*[1-9][0-9]{0,6}\\s*ppm$"));

    /** The maximum drift of a clock in microseconds per second. */
    static final Form<Long> MAX_DRIFT = new TextForm<>(
            "a drift from 0ppm to 500000ppm, such as 200ppm",
            ProblemCode.NOT_A_NUMBER,
            text -> ppm(text, 0, 500_000, true),
            ppm -> ppm + "ppm",
            pattern("^[0-9]{1,6}\\s*ppm$"));

    private static final int MAX_WEIGHT = 1_000_000;

    /** A weight among others, which may be written as a percentage. */
    static final Form<Long> WEIGHT = new TextForm<>(
            "an integer from 0 to " + MAX_WEIGHT + ", or a percentage such as 80%",
            ProblemCode.NOT_A_NUMBER,
            text -> number(text.replaceFirst("(?<=[0-9])\\s*%$", ""), 0, MAX_WEIGHT),
            String::valueOf,
            JsonText.object(
                    "anyOf",
                    List.of(
                            JsonText.object("type", "integer", "minimum", 0, "maximum", MAX_WEIGHT),
                            pattern("^[0-9]{1,6}\\s*%$"))));

    /** True or false. */
    public static final Form<Boolean> FLAG = new TextForm<>(
            "true or false",
            ProblemCode.NOT_A_FLAG,
            Option.flag("", false, "")::parse,
            String::valueOf,
            JsonText.object("type", "boolean"));

    /** A name: lower case, digits and hyphens. */
    public static final Form<String> NAME = new TextForm<>(
            "a name of lower-case letters, digits and hyphens, such as n1",
            ProblemCode.NOT_A_NAME,
            Scalars::name,
            name -> name,
            NAME_SCHEMA,
            Scalars::nearestName);

    /** Any text. */
    public static final Form<String> TEXT = new TextForm<>(
            "a string",
            ProblemCode.WRONG_KIND,
            text -> text,
            text -> text,
            JsonText.object("type", List.of("string", "number", "boolean", "null")));

    private Scalars() {}

    /** Returns the form of a whole number in a range, both ends included. */
    public static Form<Integer> count(int least, int most) {
        return new TextForm<>(
                "an integer from " + least + " to " + most,
                ProblemCode.NOT_A_NUMBER,
                text -> (int) number(text, least, most),
                String::valueOf,
                JsonText.object("type", "integer", "minimum", least, "maximum", most));
    }

    /** Returns the form of a whole number in a range, as {@link #count(int, int)}, for large numbers. */
    static Form<Long> number(long least, long most) {
        return new TextForm<>(
                "an integer from " + least + " to " + most,
                ProblemCode.NOT_A_NUMBER,
                text -> number(text, least, most),
                String::valueOf,
                JsonText.object("type", "integer", "minimum", least, "maximum", most));
    }

    /** Returns a choice among the constants of an enum, in lower case with hyphens. */
    static <E extends Enum<E>> Choice<E> choice(String what, Map<E, String> descriptions) {
        Choice<E> choice = new Choice<>(what);
        descriptions.forEach((constant, description) -> choice.word(word(constant), constant, description));
        return choice;
    }

    /** Returns an enum's constant as the language writes it: {@code minority-third}. */
    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Map<String, Object> pattern(String pattern) {
        return JsonText.object("type", "string", "pattern", pattern);
    }

    private static Form<DurationRange> range(String more, Function<String, DurationRange> parser, String ahead) {
        return new TextForm<>(
                "a duration or a range of durations" + more + ", such as 1s..5s",
                ProblemCode.NOT_A_RANGE,
                parser,
                DurationRange::toString,
                pattern("^" + ahead + DURATION_PATTERN + "(\\.\\.\\s*" + DURATION_PATTERN + ")?$"));
    }

    private static long positiveDuration(String text) {
        long nanos = Durations.parse(text);
        if (nanos == 0) {
            throw new IllegalArgumentException("'" + text + "' must be greater than 0");
        }
        return nanos;
    }

    static DurationRange positiveRange(String text) {
        DurationRange range = DurationRange.parse(text);
        if (range.min() == 0) {
            throw new IllegalArgumentException("'" + text + "' must start with a duration greater than 0");
        }
        return range;
    }

    static Probability percent(String text) {
        String compact = withoutBlanks(text);
        if (compact.matches("0\\.[0-9]{1,20}|1(\\.0{1,20})?")) {
            String ofFraction = new BigDecimal(compact)
                    .movePointRight(2)
                    .stripTrailingZeros()
                    .toPlainString();
            throw new IllegalArgumentException("'" + text + "' is not a percentage: write " + compact + "%, or "
                    + ofFraction + "% if you mean a fraction of 1");
        }
        if (!compact.matches("[0-9]{1,20}(\\.[0-9]{1,20})?%")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a percentage: write a number followed by %, such as 0.1%");
        }
        return Probability.percent(new BigDecimal(compact.substring(0, compact.length() - 1)));
    }

    /** Removes blanks between a number and its unit. Blanks between digits stay, and are reported as errors later. */
    static String withoutBlanks(String text) {
        return text.replaceAll("(?<![0-9])[\\s\\p{Z}]+|[\\s\\p{Z}]+(?![0-9\\s\\p{Z}])", "");
    }

    static long number(String text, long least, long most) {
        if (!text.matches("-?[0-9]+")) {
            throw new IllegalArgumentException("'" + text + "' is not an integer: use only digits");
        }
        long number = text.matches(INTEGER) ? Long.parseLong(text) : most + 1;
        if (number < least || number > most) {
            throw new IllegalArgumentException(
                    "'" + text + "' is out of range: it must be from " + least + " to " + most);
        }
        return number;
    }

    private static long ppm(String text, long least, long most, boolean zero) {
        String compact = withoutBlanks(text);
        if (!compact.matches(INTEGER + "ppm")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a drift: write the microseconds gained per second, such as 200ppm (from "
                            + least + "ppm to " + most + "ppm)");
        }
        long ppm = number(compact.substring(0, compact.length() - "ppm".length()), least, most);
        if (ppm == 0 && !zero) {
            throw new IllegalArgumentException("drift must not be 0ppm");
        }
        return ppm;
    }

    static String name(String text) {
        if (!text.matches("[a-z][a-z0-9-]*") || text.length() > 64) {
            throw new IllegalArgumentException(
                    "a name has at most 64 lower-case letters, digits and hyphens, and starts with a letter");
        }
        return text;
    }

    /** Turns a title into a name: {@code caf\u00e9 2} becomes {@code cafe-2}. Empty if no letter is left. */
    static Optional<String> nearestName(String title) {
        String name = Normalizer.normalize(title, Normalizer.Form.NFD)
                .replaceAll("\\p{M}+", "")
                .replace("\u00df", "ss")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^[^a-z]+|-+$", "");
        return name.isEmpty() ? Optional.empty() : Optional.of(name.substring(0, Math.min(64, name.length())));
    }
}
