package dev.orrery.reports.plot;

import dev.orrery.reports.plot.Style.Area;
import dev.orrery.reports.plot.Style.Texture;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A chart of periods in lanes, such as a lane for each node.
 *
 * @param words the meaning of each kind of span, for the legend; kinds without one are left out
 * @param lanes from the top to the bottom
 * @param table creates the comma-separated values; null for the default, which has a row for each span
 */
public record SpanPlot(
        String name,
        String title,
        Axis x,
        SortedMap<Kind, String> words,
        List<Lane> lanes,
        @Nullable Supplier<String> table)
        implements Plot {

    /** Keeps copies. */
    public SpanPlot {
        words = Collections.unmodifiableSortedMap(new TreeMap<>(words));
        lanes = List.copyOf(lanes);
    }

    /** Creates a chart whose comma-separated values have a row for each span. */
    public SpanPlot(String name, String title, Axis x, SortedMap<Kind, String> words, List<Lane> lanes) {
        this(name, title, x, words, lanes, null);
    }

    /** Returns the meanings of the kinds, given in their order: good, waiting, wrong, absent. */
    public static SortedMap<Kind, String> words(String... words) {
        SortedMap<Kind, String> all = new TreeMap<>();
        for (int i = 0; i < words.length; i++) {
            all.put(Kind.values()[i], words[i]);
        }
        return all;
    }

    /** A lane with its spans in order. */
    public record Lane(String name, List<Span> spans) {
        /** Keeps a copy. */
        public Lane {
            spans = List.copyOf(spans);
        }
    }

    /** The kind of a span, which decides its colour and its height. */
    public enum Kind {
        /** As it should be. */
        GOOD,
        /** Waiting, or doubtful. */
        WAITING,
        /** A violation, such as a lock with two holders. */
        WRONG,
        /** Down or away. */
        ABSENT,
        /** About to wait, such as a pre-candidate. */
        TENTATIVE,
        /** Running without a special role, such as a follower. */
        ORDINARY,
        /** Recovering or joining. */
        STARTING,
        /** Nothing is known. */
        UNKNOWN,
        /** A thin bar below another span, where two lanes have a role that only one should have. */
        OVERLAP;

        Area style() {
            return switch (this) {
                case GOOD -> Area.plain(Hue.BLUE, 1);
                case WAITING -> Area.plain(Hue.ORANGE, 1);
                case WRONG, OVERLAP -> Area.plain(Hue.VERMILION, 1);
                case ABSENT -> Area.DOWN;
                case TENTATIVE -> new Area(Hue.ORANGE, Texture.OUTLINED, 0.45);
                case ORDINARY -> Area.plain(Hue.REST, 1);
                case STARTING -> Area.plain(Hue.MUTED, 1);
                case UNKNOWN -> Area.plain(Hue.FAINT, 1);
            };
        }

        /** Returns the top of a span, as a fraction of its lane's height. */
        double top() {
            return switch (this) {
                case WRONG -> 0.06;
                case GOOD -> 0.14;
                case ABSENT, WAITING -> 0.25;
                case ORDINARY, TENTATIVE -> 0.28;
                case STARTING -> 0.38;
                case UNKNOWN -> 0.44;
                case OVERLAP -> 0.72;
            };
        }

        double bottom() {
            return this == OVERLAP ? 0.94 : 1 - top();
        }

        boolean isStrong() {
            return this == GOOD || this == WAITING || this == WRONG;
        }
    }

    /**
     * A span.
     *
     * @param label a text on it, such as a fencing token, shown if there is room; may be empty
     * @param tooltip a description; if it is empty, the meaning of the kind and the label are shown
     */
    public record Span(double from, double to, Kind kind, String label, String tooltip) {
        /** Creates a span with the default tooltip. */
        public Span(double from, double to, Kind kind, String label) {
            this(from, to, kind, label, "");
        }
    }

    @Override
    public List<LegendEntry> legend() {
        List<LegendEntry> legend = new ArrayList<>();
        words.forEach((kind, meaning) -> legend.add(new LegendEntry(meaning, kind.style())));
        legend.removeIf(entry -> entry.label().isEmpty());
        TimeFrame time = x.time();
        if (time != null) {
            legend.addAll(time.legend());
        }
        return List.copyOf(legend);
    }

    @Override
    public boolean hasData() {
        TimeFrame time = x.time();
        return (time != null && !time.faults().isEmpty() && !lanes.isEmpty())
                || lanes.stream().flatMap(lane -> lane.spans().stream()).anyMatch(span -> span.kind() != Kind.UNKNOWN);
    }

    @Override
    public String csv() {
        if (table != null) {
            return table.get();
        }
        Csv csv = new Csv("lane", "from", "to", "kind", "label");
        lanes.forEach(lane -> lane.spans()
                .forEach(span -> csv.row(
                        lane.name(),
                        span.from(),
                        span.to(),
                        span.kind().name().toLowerCase(Locale.ROOT),
                        span.label())));
        return csv.toString();
    }
}
