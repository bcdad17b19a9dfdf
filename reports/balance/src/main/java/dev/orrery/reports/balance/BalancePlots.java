package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Members;
import dev.orrery.reports.balance.BalanceAnalysis.WhatIf;
import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.plot.BarPlot.Expected;
import dev.orrery.reports.plot.BarPlot.Group;
import dev.orrery.reports.plot.Plot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The charts of a load-balance report. A chart that would have no data is absent. */
record BalancePlots(BalanceAnalysis analysis) {

    private static final int MAX_NODES = 16;
    private static final Axis LOAD = Axis.linear("load (1 = fair share)");
    private static final Expected FAIR = new Expected("fair share", 1, 1, 1);

    List<Plot> all() {
        return Stream.of(Optional.of(load()), moved(), failure(), algorithms())
                .flatMap(Optional::stream)
                .toList();
    }

    Plot load() {
        Members nodes = analysis.current.nodes();
        List<Integer> shown = shown(nodes, analysis.usage().requests());
        List<Group> groups = new ArrayList<>();
        for (Map.Entry<String, Load> load : analysis.loads.entrySet()) {
            groups.add(group(load.getKey(), shown, load.getValue()::relative));
        }
        return new BarPlot("load", "Load per node" + limited(nodes), LOAD, names(nodes, shown), groups, FAIR);
    }

    Optional<Plot> moved() {
        List<WhatIf> changes = analysis.changes;
        if (changes.stream()
                .allMatch(change -> change.replicas().keys() + change.movement().keys() == 0)) {
            return Optional.empty();
        }
        List<Group> groups = new ArrayList<>(
                List.of(group("keys", changes, change -> 100 * change.movement().fractionOfKeys())));
        if (!analysis.isKeyless) {
            groups.add(
                    group("requests", changes, change -> 100 * change.movement().fractionOfRequests()));
        }
        if (analysis.current.hasReplicas()) {
            groups.add(
                    group("replicas", changes, change -> 100 * change.replicas().fractionOfKeys()));
        }
        String items = analysis.movedItems();
        groups.add(group(
                items + " if perfectly balanced",
                changes,
                change -> 100 * change.replicas().minimum()));
        groups.add(group(
                items + " moved needlessly",
                changes,
                change -> 100 * change.replicas().needless()));
        return Optional.of(new BarPlot(
                "moved",
                "What moves to another node",
                Axis.linear("moved (%)"),
                changes.stream().map(WhatIf::name).toList(),
                groups));
    }

    /** Draws the load of the remaining nodes before and after the worst failure. */
    Optional<Plot> failure() {
        return analysis.failures.stream().findFirst().map(worst -> {
            Members left = worst.movement().after().nodes();
            Load after = analysis.mainLoad(worst);
            Members all = analysis.current.nodes();
            Load before = analysis.load(analysis.mainLoad());
            double growth = analysis.growth(worst);
            List<Integer> shown = shown(left, after);
            return new BarPlot(
                    "failure",
                    (analysis.current.hasReplicas() ? "Replica" : analysis.isKeyless ? "Key" : "Request") + " load if "
                            + worst.name() + " fails" + limited(left),
                    Axis.linear("load (1 = fair share before the failure)"),
                    names(left, shown),
                    List.of(
                            group("before", shown, node -> {
                                int index = all.indexOf(left.get(node).name());
                                return index < 0 ? 0 : before.relative(index);
                            }),
                            group("after", shown, node -> growth * after.relative(node))),
                    FAIR);
        });
    }

    Optional<Plot> algorithms() {
        Skew skew = analysis.idealKeys;
        return Optional.ofNullable(analysis.ranking)
                .filter(unused -> analysis.current.nodes().size() > 1)
                .map(ranking -> new BarPlot(
                        "algorithms",
                        "Highest load by algorithm (* moves many keys when nodes change)",
                        Axis.linear("max/mean"),
                        ranking.entries().stream()
                                .map(entry -> (entry.isCurrent() ? "current: " : "")
                                        + entry.name()
                                        + (entry.isDisruptive() ? " *" : ""))
                                .toList(),
                        Stream.of(LoadLimit.KEYS, analysis.movedItems(), analysis.demand())
                                .distinct()
                                .map(load -> group(load, ranking.entries(), entry -> entry.maxOverMean(load)))
                                .toList(),
                        new Expected("keys with an ideal hash function", skew.typical(), skew.low(), skew.high())));
    }

    private static <T> Group group(String name, List<T> things, ToDoubleFunction<T> value) {
        return Group.of(name, things, thing -> Math.round(100 * value.applyAsDouble(thing)) / 100.0);
    }

    private static List<Integer> shown(Members nodes, Load requests) {
        return BalanceTables.order(nodes, requests, MAX_NODES).stream()
                .limit(MAX_NODES)
                .toList();
    }

    private static String limited(Members nodes) {
        return nodes.size() <= MAX_NODES ? "" : " (the " + MAX_NODES + " most loaded of " + nodes.size() + ")";
    }

    private static List<String> names(Members nodes, List<Integer> shown) {
        return shown.stream().map(node -> nodes.get(node).name()).toList();
    }
}
