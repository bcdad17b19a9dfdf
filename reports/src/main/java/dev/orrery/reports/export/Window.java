package dev.orrery.reports.export;

import dev.orrery.scenarios.invocation.UsageException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A range of a trace's events.
 *
 * @param first the number of its first event
 * @param last the number of its last event
 */
public record Window(long first, long last) {
    /** The whole trace. */
    public static final Window ALL = new Window(0, Long.MAX_VALUE);

    private static final Pattern PLACE = Pattern.compile("(violation|step|event):([0-9]{1,18})");

    /** The event at which a window ends: {@code violation:1}, {@code step:803}, or {@code event:4812} for a line of the trace. */
    public record Place(String unit, long number) {
        boolean violation() {
            return unit.equals("violation");
        }

        /**
         * Parses a place.
         *
         * @throws IllegalArgumentException if the text is not a place
         */
        public static Place parse(String text) {
            Matcher matcher = PLACE.matcher(text);
            if (!matcher.matches() || Long.parseLong(matcher.group(2)) == 0) {
                throw new IllegalArgumentException(
                        "'" + text + "' is not a position in a trace: use violation:1, step:803 or event:4812");
            }
            return new Place(matcher.group(1), Long.parseLong(matcher.group(2)));
        }
    }

    /**
     * Returns a window with the last messages before a place.
     *
     * @param place null for the first violation, or the end of a trace without one
     * @throws UsageException if the trace has no such place
     */
    static Window before(TraceReader trace, @Nullable Place place, int messages) throws IOException {
        Deque<Long> sent = new ArrayDeque<>();
        long[] found = {0, 0, 0};
        trace.read(ALL, event -> {
            long position = place != null && place.unit().equals("step") ? event.step() : event.id();
            boolean isInPlace = place != null && !place.violation() && position == place.number();
            if (found[0] != 0 && !(isInPlace && found[0] == event.id() - 1)) {
                return;
            }
            found[2] = event.id();
            boolean violation = event.kind().equals("violation") && ++found[1] == (place == null ? 1 : place.number());
            boolean here = (place == null || place.violation()) ? violation : isInPlace;
            if (event.kind().equals("send")) {
                sent.add(event.id());
                if (sent.size() > messages) {
                    sent.remove();
                }
            }
            found[0] = here ? event.id() : 0;
        });
        if (found[0] == 0 && place != null) {
            throw new UsageException(
                    place.violation()
                            ? "the run has no violation " + place.number() + ", only " + found[1]
                            : place.unit().equals("step")
                                    ? "the trace has no event in step " + place.number()
                                    : "the trace has no event " + place.number() + ": it ends with event " + found[2]);
        }
        long last = found[0] == 0 ? found[2] : found[0];
        return new Window(sent.isEmpty() ? last : sent.element(), last);
    }
}
