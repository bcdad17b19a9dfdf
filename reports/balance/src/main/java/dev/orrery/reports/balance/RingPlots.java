package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.HashSpace;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.reports.balance.BalanceAnalysis.WhatIf;
import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.CirclePlot;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.LinePlot.Point;
import dev.orrery.reports.plot.LinePlot.Stroke;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.text.Format;
import dev.orrery.sim.exhibit.Exhibit.Arc;
import dev.orrery.sim.exhibit.Exhibit.Circle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The charts of a ring or a table: its arcs, the arcs that a change moves, and its balance by size. Other algorithms have none. */
record RingPlots(BalanceAnalysis analysis) {
    /** More arcs would be narrower than two pixels, so the chart shows only the start of the ring. */
    private static final int MAX_ARCS = 400;

    private static final int MAX_VIRTUAL_NODES = 2048;

    /** Draws the arcs, and beside them each node's sum. */
    Optional<Plot> ring() {
        Placement placement = analysis.current.placement();
        return HashSpace.of(placement).map(space -> {
            List<Arc> arcs = arcs(placement, space, placement, space);
            SortedMap<String, Double> shares = new TreeMap<>(CirclePlot.BY_NUMBER);
            for (int i = 0; i < arcs.size(); i++) {
                shares.merge(
                        arcs.get(i).owner(),
                        arcs.get(i).to() - (i == 0 ? 0 : arcs.get(i - 1).to()),
                        Double::sum);
            }
            List<Arc> sums = new ArrayList<>();
            shares.forEach((node, share) -> sums.add(new Arc(
                    share + (sums.isEmpty() ? 0 : sums.get(sums.size() - 1).to()), node, false)));
            double part = shownPart(arcs);
            return new CirclePlot(
                    "ring",
                    "The " + noun(space) + ": each node's arcs, and their sum" + scope(),
                    List.of(
                            circle(
                                    part == 1 ? "all arcs" : "first " + Format.percent(part) + ", magnified",
                                    arcs,
                                    part),
                            new Circle("sum by node", sums)),
                    List.of(part, 1.0),
                    named());
        });
    }

    /** Draws the ring before and after the first change, if a key has the same position on both. */
    Optional<Plot> change() {
        Placement before = analysis.current.placement();
        HashSpace old = HashSpace.of(before).orElse(null);
        WhatIf change = analysis.changes.stream().findFirst().orElse(null);
        HashSpace next =
                change == null ? null : HashSpace.of(change.placement()).orElse(null);
        if (old == null || change == null || next == null || change.movement().keys() == 0) {
            return Optional.empty();
        }
        Placement after = change.placement();
        byte[] key = analysis.keys.key(0);
        if (before.hash(key) != after.hash(key) || (old.isRing() ? !next.isRing() : old.size() != next.size())) {
            return Optional.empty();
        }
        List<Arc> had = arcs(before, old, after, next);
        double part = shownPart(had);
        return Optional.of(new CirclePlot(
                "ring-change",
                "Arcs whose keys move" + scope() + ": " + change.name()
                        + (part == 1 ? "" : " (first " + Format.percent(part) + " of the " + noun(old) + ")"),
                List.of(circle("before", had, part), circle("after", arcs(after, next, before, old), part)),
                List.of(part, part),
                named()));
    }

    /** Returns the words for a title that say that an arc shows only one of its nodes. */
    private String scope() {
        return analysis.current.hasReplicas() ? " (first replicas only)" : "";
    }

    private static String noun(HashSpace space) {
        return space.isRing() ? "ring" : "table of slots";
    }

    /** Returns the arcs of a placement. An arc has changed if its keys have another owner in another placement. */
    private static List<Arc> arcs(Placement placement, HashSpace space, Placement other, HashSpace otherSpace) {
        List<Arc> arcs = new ArrayList<>();
        for (int own = 0, theirs = 0; own < space.size(); ) {
            double end = Math.min(space.end(own), otherSpace.end(theirs));
            String owner = placement.owner(space.hash(own)).name();
            Arc arc = new Arc(
                    end,
                    owner,
                    !owner.equals(other.owner(otherSpace.hash(theirs)).name()));
            Arc last = arcs.isEmpty() ? null : arcs.get(arcs.size() - 1);
            if (last != null && last.owner().equals(arc.owner()) && last.changed() == arc.changed()) {
                arcs.remove(arcs.size() - 1);
            }
            arcs.add(arc);
            own += space.end(own) == end ? 1 : 0;
            theirs += otherSpace.end(theirs) == end ? 1 : 0;
        }
        return arcs;
    }

    private static double shownPart(List<Arc> arcs) {
        // Magnifying most of a ring would gain little.
        return arcs.size() <= 2 * MAX_ARCS ? 1 : arcs.get(MAX_ARCS - 1).to();
    }

    /** Stretches the start of a ring to a full circle. */
    private static Circle circle(String title, List<Arc> arcs, double part) {
        long inside = arcs.stream().filter(arc -> arc.to() < part).count();
        return new Circle(
                title,
                arcs.stream()
                        .limit(inside + 1)
                        .map(arc -> new Arc(Math.min(1, arc.to() / part), arc.owner(), arc.changed()))
                        .toList());
    }

    /** Returns the nodes that get a colour, which is the same in both charts: the nodes with the largest move, and those with the most keys. */
    private List<String> named() {
        Members nodes = analysis.current.nodes();
        Stream<String> moving = analysis.changes.stream()
                .limit(1)
                .flatMap(change -> change.movement().transfers().stream().limit(1))
                .flatMap(largest -> Stream.of(largest.to(), largest.from()));
        Stream<String> fullest = IntStream.range(0, nodes.size())
                .boxed()
                .sorted(Comparator.comparingDouble(
                        node -> -analysis.usage().keys().relative(node)))
                .map(node -> nodes.get(node).name());
        Stream<String> added = analysis.changes.stream()
                .limit(1)
                .flatMap(change -> change.placement().members().list().stream())
                .map(Member::name);
        List<String> all = Stream.of(moving, fullest, added)
                .flatMap(names -> names)
                .distinct()
                .toList();
        return all.size() <= CirclePlot.MAX_COLOURS ? all : all.subList(0, CirclePlot.MAX_COLOURS / 2);
    }

    /** Draws the imbalance of the user's nodes and keys against the number of virtual nodes. */
    Optional<Plot> sizes(Goals goals) {
        return RingSizes.of(analysis.input)
                .filter(unused -> analysis.current.nodes().size() > 1)
                .map(sizes -> {
                    double present = virtualNodes(analysis.current.placement());
                    SortedMap<Double, Map<String, Load>> loads = new TreeMap<>();
                    sizes.between(1, sizes.current() * Math.max(4, MAX_VIRTUAL_NODES / present))
                            .forEach(ring -> loads.put(
                                    virtualNodes(ring.placement()),
                                    analysis.current.under(ring.placement()).loads()));
                    loads.put(present, analysis.loads);
                    List<Double> ends = List.of(loads.firstKey(), loads.lastKey());
                    List<Line> lines = new ArrayList<>();
                    for (String name : Stream.of(LoadLimit.KEYS, analysis.movedItems())
                            .distinct()
                            .toList()) {
                        lines.add(Line.of(
                                name,
                                Stroke.MEASURED,
                                List.copyOf(loads.entrySet()),
                                Map.Entry::getKey,
                                each -> excess(Goals.value(each.getValue(), name))));
                    }
                    Point now = new Point(
                            present, excess(analysis.load(analysis.movedItems()).maxOverMean()));
                    lines.add(new Line("now: " + Format.number(Math.rint(present)), Stroke.MARKS, List.of(now)));
                    double limit = goals.strictest().map(Map.Entry::getValue).orElse(goals.limit(LoadLimit.KEYS));
                    lines.add(Line.of(
                            (goals.strictest().isPresent() ? "threshold " : "target ") + Format.times(limit) + " ("
                                    + Format.number(excess(limit)) + "%)",
                            Stroke.LINE,
                            ends,
                            x -> x,
                            x -> excess(limit)));
                    Skew ideal = analysis.idealKeys;
                    List<LinePlot.Reach> range = ends.stream()
                            .map(x -> new LinePlot.Reach(x, excess(ideal.low()), excess(ideal.high())))
                            .toList();
                    return new LinePlot(
                            "virtual-nodes",
                            "Imbalance by the number of virtual nodes",
                            Axis.logarithmic("virtual nodes per unit of weight"),
                            Axis.logarithmic("highest load above the fair share (%)"),
                            lines,
                            List.of(new LinePlot.Band(
                                    "ideal hash function on " + Format.count(analysis.groups.size(), "key"), range)));
                });
    }

    private double virtualNodes(Placement ring) {
        return HashSpace.of(ring).orElseThrow().entries()
                / analysis.current.nodes().weight();
    }

    /** Returns a percentage that a logarithmic axis can show. */
    private static double excess(double maxOverMean) {
        return Math.max(0.01, Math.round(10_000 * (maxOverMean - 1)) / 100.0);
    }
}
