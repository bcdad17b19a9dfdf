package dev.orrery.reports.plot;

import dev.orrery.reports.plot.Style.Area;
import dev.orrery.reports.plot.Style.Dashes;
import dev.orrery.reports.plot.Style.Mark;
import dev.orrery.reports.plot.Style.Pen;
import dev.orrery.reports.plot.Style.Texture;
import dev.orrery.reports.text.Format;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The period that a time axis covers, with the faults and violations in it. All times are in nanoseconds.
 *
 * @param end at least {@code start}
 */
public record TimeFrame(long start, long end, List<Fault> faults, List<Violation> violations) {
    /** The style of the vertical line at a violation. */
    public static final Pen VIOLATION = new Pen(Hue.VERMILION, Dashes.DASHED, Mark.NONE);

    /** More bands than this would hide the data. */
    private static final int MAX_BANDS = 60;

    /** A band is at least as wide as the period divided by this. */
    private static final int NARROWEST_BAND = 600;

    private static final int MAX_NAMED_VIOLATIONS = 4;

    /** Keeps only the faults and violations that are in the period. */
    public TimeFrame {
        faults = faults.stream()
                .filter(fault -> fault.from() <= end && fault.until() >= start)
                .toList();
        violations = violations.stream()
                .filter(violation -> violation.at() >= start && violation.at() <= end)
                .toList();
    }

    /**
     * A period with a fault.
     *
     * @param name a short name, such as {@code f1 partition}
     * @param family the legend entry that it shares with similar faults
     * @param lanes the names of the lanes on which it is marked
     */
    public record Fault(
            String name, String family, Hue hue, long from, long until, List<String> lanes, String tooltip) {
        /** Copies the list. */
        public Fault {
            lanes = List.copyOf(lanes);
        }

        /** Returns the style of its bar above lanes, and of its legend entry. */
        public Area bar() {
            return new Area(hue, Texture.OUTLINED, 0.25);
        }
    }

    /** A failed check. */
    public record Violation(String check, long at, String message) {}

    /** Returns the faults as bands behind the data, in seconds. An instant fault becomes a narrow, stronger band. */
    public List<Box> bands() {
        long narrowest = (end - start) / NARROWEST_BAND;
        return faults.stream()
                .limit(MAX_BANDS)
                .map(fault -> {
                    long until = Math.max(fault.until(), fault.from() + narrowest);
                    Area style = Area.plain(fault.hue(), until > fault.until() ? 0.5 : 0.12);
                    return new Box(fault.from() / 1e9, until / 1e9, 0, 1, style, fault.tooltip());
                })
                .toList();
    }

    /** Returns the legend entries of the faults and violations. */
    public List<LegendEntry> legend() {
        return Stream.concat(
                        faults.stream()
                                .sorted(Comparator.comparing(Fault::family))
                                .map(fault -> new LegendEntry(fault.family(), fault.bar()))
                                .distinct(),
                        violations.stream()
                                .limit(MAX_NAMED_VIOLATIONS)
                                .map(violation -> new LegendEntry(
                                        "✗ " + violation.check() + " violated at " + Format.time(violation.at()),
                                        VIOLATION)))
                .toList();
    }
}
