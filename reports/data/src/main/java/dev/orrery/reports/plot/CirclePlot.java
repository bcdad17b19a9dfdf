package dev.orrery.reports.plot;

import dev.orrery.reports.text.Format;
import dev.orrery.sim.exhibit.Exhibit.Arc;
import dev.orrery.sim.exhibit.Exhibit.Circle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Circles side by side, each divided among owners, such as a hash ring before and after a server joined.
 *
 * @param circles at least one
 * @param parts the fraction of its ring that each circle shows, from the start
 * @param named the owners that get a colour; empty for all
 */
public record CirclePlot(String name, String title, List<Circle> circles, List<Double> parts, List<String> named)
        implements Plot {
    /** The style of the rim outside the arcs that change their owner. */
    private static final Style.Area CHANGED = Style.Area.plain(Hue.INK, 1);

    /** The height of the area with the circles, in pixels. */
    public static final double HEIGHT = 290;

    private static final double FULL = 360;

    /** The natural order of owners, with n2 before n10. */
    public static final Comparator<String> BY_NUMBER =
            Comparator.comparing(String::length).thenComparing(Comparator.naturalOrder());

    /** Keeps a copy. */
    public CirclePlot {
        circles = List.copyOf(circles);
    }

    /** Creates a plot of whole rings, with a colour for each owner. */
    public CirclePlot(String name, String title, List<Circle> circles) {
        this(name, title, circles, Collections.nCopies(circles.size(), 1.0), List.of());
    }

    /**
     * A part of a ring. Lengths are in pixels, and its centre is halfway down the chart.
     *
     * @param x the horizontal position of the ring's centre
     * @param from its start as a fraction of the ring, clockwise from the top
     */
    public record Sector(double x, double outer, double inner, double from, double to, Style style, String tooltip) {}

    /** Returns the horizontal position of a circle's centre in a chart that is {@code width} pixels wide. */
    public double centre(int circle, double width) {
        return (circle + 0.5) * width / circles.size();
    }

    /** Returns the sectors in drawing order. If any arc changes its owner, the other arcs are faded. */
    public List<Sector> sectors(double width) {
        SortedMap<String, Double> hues = hues();
        double outer = Math.min(HEIGHT / 2 - 15, 0.45 * width / circles.size());
        double unchanged = isChanged() ? 0.35 : 1;
        List<Sector> sectors = new ArrayList<>();
        for (int i = 0; i < circles.size(); i++) {
            double from = 0;
            for (Arc arc : circles.get(i).arcs()) {
                String tooltip = arc.owner() + ": " + Format.number(100 * parts.get(i) * (arc.to() - from))
                        + " % of the ring" + (arc.changed() ? ", moves" : "");
                double opacity = arc.changed() ? 1 : unchanged;
                Double hue = hues.get(arc.owner());
                // Two shades keep neighbours apart.
                Style tint = hue == null
                        ? Style.Area.plain(Hue.GRAY, opacity * (sectors.size() % 2 == 0 ? 0.3 : 0.55))
                        : new Style.Tint(hue, opacity);
                sectors.add(new Sector(centre(i, width), outer, 0.7 * outer, from, arc.to(), tint, tooltip));
                if (arc.changed()) {
                    sectors.add(
                            new Sector(centre(i, width), 1.07 * outer, 1.02 * outer, from, arc.to(), CHANGED, tooltip));
                }
                from = arc.to();
            }
        }
        return sectors;
    }

    private List<String> owners() {
        return circles.stream()
                .flatMap(circle -> circle.arcs().stream())
                .map(Arc::owner)
                .distinct()
                .toList();
    }

    private boolean isChanged() {
        return circles.stream().flatMap(circle -> circle.arcs().stream()).anyMatch(Arc::changed);
    }

    /** Returns the hue of each owner in degrees, evenly spaced. */
    private SortedMap<String, Double> hues() {
        SortedMap<String, Double> hues = new TreeMap<>(BY_NUMBER);
        (named.isEmpty() ? owners() : named).forEach(owner -> hues.put(owner, 0.0));
        double hue = 200;
        for (Map.Entry<String, Double> owner : hues.entrySet()) {
            owner.setValue(hue % FULL);
            hue += FULL / hues.size();
        }
        return hues;
    }

    @Override
    public List<LegendEntry> legend() {
        List<LegendEntry> legend = new ArrayList<>();
        SortedMap<String, Double> hues = hues();
        List<String> owners = owners();
        hues.keySet().retainAll(owners);
        hues.forEach((owner, hue) -> legend.add(new LegendEntry(owner, new Style.Tint(hue, 1))));
        if (hues.size() < owners.size()) {
            legend.add(new LegendEntry("other nodes", Style.Area.plain(Hue.GRAY, 0.4)));
        }
        if (isChanged()) {
            legend.add(new LegendEntry("moves", CHANGED));
        }
        return List.copyOf(legend);
    }

    @Override
    public boolean hasData() {
        return circles.stream().anyMatch(circle -> !circle.arcs().isEmpty());
    }

    @Override
    public String csv() {
        Csv csv = new Csv("circle", "from", "to", "owner", "changes hands");
        for (int i = 0; i < circles.size(); i++) {
            Circle circle = circles.get(i);
            double from = 0;
            for (Arc arc : circle.arcs()) {
                csv.row(circle.title(), parts.get(i) * from, parts.get(i) * arc.to(), arc.owner(), arc.changed());
                from = arc.to();
            }
        }
        return csv.toString();
    }
}
