package dev.orrery.sim.check;

import dev.orrery.sim.collection.Spans;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The explanation of an outage, which lists the facts of its period without choosing among them.
 *
 * @param facts the facts of the whole run
 * @param further describes what can only be measured for a given period, such as a number of elections
 */
public record RecordedFacts(Spans<Fact> facts, StallReason further) {
    /** The maximum number of facts in a reason. */
    private static final int MAX_FACTS = 6;

    /** Indexes the facts of a run. */
    public RecordedFacts(List<Fact> facts, StallReason further) {
        this(new Spans<>(facts, Fact::from, Fact::until), further);
    }

    /** Returns the reason and the facts of a period in virtual nanoseconds as sentences; null if there are none. */
    public @Nullable String between(long from, long to) {
        return Stream.concat(Stream.ofNullable(further.between(from, to)), texts(from, to))
                .reduce((text, next) -> text + ". " + Character.toUpperCase(next.charAt(0)) + next.substring(1))
                .orElse(null);
    }

    /** Returns the reason with each fact on a further line. Failures are grouped by their first line, and facts differ between runs. */
    public @Nullable String inLines(long from, long to) {
        String first = further.between(from, to);
        String lines = texts(from, to).map(text -> "\n" + text).collect(Collectors.joining());
        return lines.isEmpty() ? first : Objects.requireNonNullElse(first, "these facts were recorded") + lines;
    }

    private Stream<String> texts(long from, long to) {
        List<Fact> all = facts.during(from, to);
        return Stream.concat(
                all.stream().limit(MAX_FACTS).map(Fact::text),
                Stream.of("there were " + Counted.of(all.size() - MAX_FACTS, "more change"))
                        .filter(more -> all.size() > MAX_FACTS));
    }
}
