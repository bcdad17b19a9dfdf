package dev.orrery.reports.plot;

import dev.orrery.reports.text.Format;
import dev.orrery.sim.exhibit.Exhibit.Arc;
import dev.orrery.sim.exhibit.Exhibit.Circle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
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

    /** Colours as {@code 0xRRGGBB} that differ on light and dark backgrounds. Evenly spaced colours would give several greens. */
    private static final List<Integer> COLOURS = List.of(
            0x2f7ed8, 0xf28e2b, 0x2e9e4f, 0x9a5fd0, 0xd62f3a, 0x4fd0e0, 0xe8d430, 0x8c5a3c, 0xff9dc6, 0x3d47a8,
            0xb5179e, 0x0f7480);

    /** The number of owners that get different colours. */
    public static final int MAX_COLOURS = COLOURS.size();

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
        SortedMap<String, Integer> colours = colours();
        double outer = Math.min(HEIGHT / 2 - 15, 0.45 * width / circles.size());
        double unchanged = isChanged() ? 0.35 : 1;
        List<Sector> sectors = new ArrayList<>();
        for (int i = 0; i < circles.size(); i++) {
            double from = 0;
            for (Arc arc : circles.get(i).arcs()) {
                String tooltip = arc.owner() + ": " + Format.number(100 * parts.get(i) * (arc.to() - from))
                        + " % of the ring" + (arc.changed() ? ", moves" : "");
                double opacity = arc.changed() ? 1 : unchanged;
                Integer colour = colours.get(arc.owner());
                // Two shades keep neighbours apart.
                Style tint = colour == null
                        ? Style.Area.plain(Hue.GRAY, opacity * (sectors.size() % 2 == 0 ? 0.3 : 0.55))
                        : new Style.Tint(colour, opacity);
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

    /** Returns the colour of each owner. */
    private SortedMap<String, Integer> colours() {
        SortedMap<String, Integer> colours = new TreeMap<>(BY_NUMBER);
        (named.isEmpty() ? owners() : named)
                .stream()
                        .sorted(BY_NUMBER)
                        .forEachOrdered(owner -> colours.put(owner, COLOURS.get(colours.size() % MAX_COLOURS)));
        return colours;
    }

    @Override
    public List<LegendEntry> legend() {
        List<LegendEntry> legend = new ArrayList<>();
        SortedMap<String, Integer> colours = colours();
        List<String> owners = owners();
        colours.keySet().retainAll(owners);
        colours.forEach((owner, colour) -> legend.add(new LegendEntry(owner, new Style.Tint(colour, 1))));
        if (colours.size() < owners.size()) {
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
