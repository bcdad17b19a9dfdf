package dev.orrery.reports.series;

import dev.orrery.reports.plot.Csv;
import dev.orrery.reports.plot.SpanPlot;
import dev.orrery.reports.plot.SpanPlot.Kind;
import dev.orrery.reports.plot.SpanPlot.Span;
import dev.orrery.reports.plot.TimeFrame;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.result.ExecutedPlan.Step;
import dev.orrery.scenarios.result.Lane;
import dev.orrery.scenarios.result.Lane.Segment;
import dev.orrery.scenarios.result.RoleRank;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.exhibit.BackendLoad;
import dev.orrery.sim.exhibit.Exhibit;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The timeline of a run: a lane for each node with its roles and its terms or fencing tokens. */
public final class TimelinePlot {
    /** With more nodes than this, lanes that look the same are drawn once. */
    private static final int MAX_LANES = 60;

    private static final int MARGIN_DIVISOR = 25;

    private static final String EXCLUDED = "excluded by a proxy";

    private TimelinePlot() {}

    /** Returns the timeline of the whole run. */
    public static SpanPlot of(RunResult result) {
        return of(result, 0, result.extent().virtualNanos());
    }

    /** Returns the timeline between two virtual times in nanoseconds. */
    public static SpanPlot of(RunResult result, long start, long end) {
        long last = result.extent().virtualNanos();
        // A violation ends the run at the moment of the second holder, who would be invisible without a margin.
        boolean endsWithChange =
                end == last && result.reports().roles().stream().anyMatch(change -> change.at() == last);
        long margin = endsWithChange ? (end - start) / MARGIN_DIVISOR : 0;
        List<Lane> all = lanes(result, last + margin);
        List<Lane> shown = all.size() > MAX_LANES ? Lane.folded(all, result) : all;
        SortedMap<Kind, String> words = roles(shown);
        List<List<Span>> spans = new ArrayList<>();
        for (Lane lane : shown) {
            spans.add(lane.segments().stream()
                    .map(segment -> span(lane, segment, last))
                    .collect(Collectors.toCollection(ArrayList::new)));
        }
        for (RoleConflict conflict : RoleConflict.of(shown, result)) {
            words.put(Kind.OVERLAP, "two nodes claim to be " + conflict.role());
            String tooltip = shown.get(conflict.one()).node() + " and "
                    + shown.get(conflict.other()).node() + " are both " + conflict.role()
                    + period(conflict.from(), Math.min(last, conflict.until()));
            Span overlap = new Span(conflict.from() / 1e9, conflict.until() / 1e9, Kind.OVERLAP, "", tooltip);
            spans.get(conflict.one()).add(overlap);
            spans.get(conflict.other()).add(overlap);
        }
        List<SpanPlot.Lane> lanes = new ArrayList<>();
        for (int i = 0; i < shown.size(); i++) {
            lanes.add(new SpanPlot.Lane(label(shown.get(i), result), spans.get(i)));
        }
        TimeFrame whole = RunTime.frame(result);
        TimeFrame frame = new TimeFrame(start, end + margin, whole.faults(), whole.violations());
        return new SpanPlot(
                "timeline", title(shown), RunTime.axis(frame), words, lanes, () -> csv(lanes(result, last), result));
    }

    private static List<Lane> lanes(RunResult result, long end) {
        List<Lane> all = new ArrayList<>(Lane.of(result, end));
        for (Exhibit exhibit : result.exhibits()) {
            if (exhibit instanceof Exhibit.Curves curves && curves.name().equals(BackendLoad.EXCLUDED)) {
                curves.curves().forEach(curve -> all.add(exclusions(curve, end)));
            }
        }
        return all;
    }

    private static Lane exclusions(Exhibit.Curve server, long end) {
        List<Segment> segments = new ArrayList<>();
        List<Exhibit.Point> points = server.points();
        for (int i = 0; i < points.size(); i++) {
            long until = i + 1 < points.size() ? points.get(i + 1).at() : end;
            if (points.get(i).value() > 0) {
                segments.add(new Segment(points.get(i).at(), until, EXCLUDED, null));
            }
        }
        return new Lane(server.name() + " excluded", Lane.TERM, segments);
    }

    private static String label(Lane lane, RunResult result) {
        boolean isResource =
                lane.segments().stream().anyMatch(segment -> segment.role().equals("resource"));
        String detail = isResource ? "resource" : result.system().zones().get(lane.node());
        return detail == null ? lane.node() : lane.node() + " (" + detail + ")";
    }

    private static String title(List<Lane> lanes) {
        String numbers = lanes.stream()
                .filter(lane -> lane.segments().stream().anyMatch(segment -> segment.number() != null))
                .map(lane -> lane.counted().equals(Lane.FENCE) ? "fencing tokens" : "terms")
                .distinct()
                .collect(Collectors.joining(" and "));
        return "Role of each node over time" + (numbers.isEmpty() ? "" : ", with " + numbers);
    }

    /** Returns the legend of the roles. Roles that look the same share an entry. */
    private static SortedMap<Kind, String> roles(List<Lane> lanes) {
        return lanes.stream()
                .flatMap(lane -> lane.segments().stream())
                .map(Segment::role)
                .filter(role -> !role.isEmpty())
                .distinct()
                .sorted()
                .collect(Collectors.groupingBy(TimelinePlot::kind, TreeMap::new, Collectors.joining(", ")));
    }

    private static Kind kind(String role) {
        return switch (RoleRank.of(role)) {
            case FIRST -> Kind.GOOD;
            case CONTENDING -> Kind.WAITING;
            case ASKING -> Kind.TENTATIVE;
            case OTHER -> role.equals(EXCLUDED) ? Kind.WAITING : Kind.ORDINARY;
            case STARTING -> Kind.STARTING;
            case DOWN -> Kind.ABSENT;
            case UNKNOWN -> Kind.UNKNOWN;
        };
    }

    private static Span span(Lane lane, Segment segment, long last) {
        Kind kind = kind(segment.role());
        Long number = segment.number();
        String tooltip = (segment.role().isEmpty() ? "no role yet" : segment.role())
                + (number == null ? "" : ", " + lane.counted() + " " + number)
                + period(segment.from(), Math.min(last, segment.until()));
        String label = number == null || kind == Kind.ABSENT ? "" : number.toString();
        return new Span(segment.from() / 1e9, segment.until() / 1e9, kind, label, tooltip);
    }

    private static String period(long from, long until) {
        return "\n" + Format.time(from) + " to " + Format.time(until) + ", " + Format.duration(until - from);
    }

    private static String csv(List<Lane> lanes, RunResult result) {
        Csv csv = new Csv("lane", "from (s)", "to (s)", "what", "number");
        for (Lane lane : lanes) {
            for (Segment segment : lane.segments()) {
                Long number = segment.number();
                csv.row(
                        lane.node(),
                        segment.from() / 1e9,
                        segment.until() / 1e9,
                        segment.role(),
                        number == null ? "" : number);
            }
        }
        for (Step fault : result.plan().steps()) {
            Long until = fault.until();
            long end = until == null ? result.extent().virtualNanos() : until;
            csv.row(fault.id(), fault.at() / 1e9, end / 1e9, fault.kind(), "");
        }
        return csv.toString();
    }
}
