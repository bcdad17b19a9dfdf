package dev.orrery.scenarios.regression;

import dev.orrery.reports.document.Codec;
import dev.orrery.scenarios.migration.Migration;
import dev.orrery.scenarios.shrink.FailureRate;
import dev.orrery.sim.random.Mix;
import dev.orrery.sim.random.Seed;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The run from which a case was shrunk, which the case keeps in comments.
 *
 * @param text the original scenario
 * @param seed the seed with which it failed
 * @param isCurrent false if only the case's scenario was edited after it was saved. The edit may be the fix, which the original lacks
 * @param rate how often its other seeds failed when the case was saved; null if the case does not say
 */
record Origin(
        String text, Seed seed, boolean isCurrent, @Nullable FailureRate rate) {
    private static final String LINE = "# | ";
    private static final Pattern HEADING =
            Pattern.compile("(?m)^# shrunk from: seed (0x\\p{XDigit}{1,16}), case (\\w+)(?:, original (\\w+))?");

    private static final Pattern RATE = Pattern.compile("(?m)^# failure rate: (\\d{1,6}) of (\\d{1,6}) ");

    /** Reads the origin from the text of a case; empty if it has none. */
    static Optional<Origin> in(String savedCase) {
        Matcher heading = HEADING.matcher(savedCase);
        if (!heading.find()) {
            return Optional.empty();
        }
        String text = savedCase
                .lines()
                .filter(line -> line.startsWith(LINE))
                .map(line -> line.substring(LINE.length()) + "\n")
                .collect(Collectors.joining());
        boolean isEditedToo = heading.group(3) != null && !heading.group(3).equals(hash(text));
        Matcher rate = RATE.matcher(savedCase);
        return Optional.of(new Origin(
                text + Migration.marksOf(savedCase),
                Seed.parse(heading.group(1)),
                isEditedToo || heading.group(2).equals(hash(savedCase)),
                rate.find()
                        ? new FailureRate(Integer.parseInt(rate.group(1)), Integer.parseInt(rate.group(2)))
                        : null));
    }

    /** Returns the comments that store this origin in a case with the given scenario. */
    String comments(String scenario) {
        return (rate == null
                        ? ""
                        : "# failure rate: " + rate.failed() + " of " + rate.runs()
                                + " other seeds of the original scenario\n")
                + "# shrunk from: seed " + seed.brief() + ", case " + (isCurrent ? hash(scenario) : "edited")
                + ", original " + hash(text) + "\n"
                + text.lines().map(line -> LINE + line + "\n").collect(Collectors.joining());
    }

    /** Hashes the lines that could contain a fix. */
    private static String hash(String scenario) {
        return Codec.hexadecimal(Mix.hash(
                scenario.replaceAll("(?m)^(\\s*#|---|name:|description:|expect:|directory:|duration:|seed:).*", "")
                        .replaceAll("(?m)^(\\s*c\\d+/\\d+,?) *#.*", "$1")
                        .replaceAll("\\s", "")));
    }
}
