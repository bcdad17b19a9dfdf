package dev.orrery.scenarios.migration;

import static dev.orrery.scenarios.migration.ScenarioMigration.changed;
import static dev.orrery.scenarios.migration.ScenarioMigration.withDefault;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.Problems;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlNode.Sequence;
import dev.orrery.scenarios.language.ZonedNodes;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.LinkFault;
import dev.orrery.sim.fault.Links;
import dev.orrery.sim.fault.Links.Peers;
import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.fault.PartitionSides;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The conversion of a scenario that a release before 0.9.0 stored. Keys express all of its former meanings, so the converted scenario
 * can be written without a mark.
 */
final class DefaultsMigration {
    /** Matches the {@link #comment}, or the header of a saved case. */
    private static final Pattern MARK = Pattern.compile("(?m)^# (?:stored by|digest: .*,) orrery (0\\.[1-8]\\.\\d+)");

    private static final long TIMEOUT_NANOS = 1_000_000_000;

    private DefaultsMigration() {}

    static boolean appliesTo(String text) {
        return !commentOf(text).isEmpty();
    }

    static String comment(String version) {
        return "# stored by orrery " + version + "\n";
    }

    /** Returns the comment for the release that stored a text; empty if that release needs no conversion. */
    static String commentOf(String text) {
        Matcher mark = MARK.matcher(text);
        return text.contains(" orrery 0.") && mark.find() ? comment(mark.group(1)) : "";
    }

    static @Nullable Scenario read(YamlNode stored, Migration.Language language) {
        SystemProvider lock = language.systems().get(String.join("", stored.texts("system", "name")));
        YamlNode root = lock != null && SystemHooks.of(lock).hasResource()
                ? ofLock(stored, lock, language)
                : language.complete(stored);
        root = withoutRejectedKeys(root, language);
        root = changed(root, "heal", heal -> withDefault(heal, "at", "converge-within", "5s"));
        root = root.at("services") == null ? withDefault(root, "", "warm-up", "0s") : root;
        Scenario scenario = language.read(withTimeout(root, language.tryToRead(root, new Problems(""))));
        return scenario == null ? null : withFaults(scenario, items(root.at("faults")));
    }

    /** The last of a lock's nodes was its resource, which a profile also placed in a zone. Both of its safeguards were on. */
    private static YamlNode ofLock(YamlNode stored, SystemProvider lock, Migration.Language language) {
        String nodes = Integer.toString(SystemHooks.of(lock).defaultNodes(Options.initial(lock.options())) + 1);
        YamlNode counted = changed(
                stored,
                "system",
                system -> system.at("servers") == null ? withDefault(system, "name", "nodes", nodes) : system);
        return changed(language.complete(counted), "system", system -> {
            YamlNode options = Objects.requireNonNullElse(system.at("options"), system.mappingHere(List.of()));
            for (String option : List.of("checks-lease", "delayed-restart")) {
                if (options instanceof Mapping
                        && lock.options().stream().anyMatch(each -> each.name().equals(option))) {
                    options = withDefault(options, "", option, "true");
                }
            }
            return with(withResource(system), "options", options);
        });
    }

    private static YamlNode withResource(YamlNode system) {
        YamlNode nodes = system.at("nodes");
        List<YamlNode> all = nodes == null ? List.of() : listed(nodes);
        return nodes == null || all.size() < 2
                ? system
                : with(
                        with(system, "nodes", nodes.listHere(all.subList(0, all.size() - 1))),
                        "resource",
                        all.getLast());
    }

    /** Returns each node of a count, of zones with counts, or of a list. */
    private static List<YamlNode> listed(YamlNode nodes) {
        if (nodes instanceof Sequence list) {
            return list.items();
        }
        List<String> zones = new ArrayList<>(nodes.texts("zones"));
        if (nodes.at("zones") instanceof Mapping counts) {
            counts.entries()
                    .forEach(zone -> zones.addAll(
                            Collections.nCopies(count(zone.value()), zone.key().text())));
        }
        int count = count(nodes instanceof Scalar ? nodes : nodes.at("count"));
        List<YamlNode> all = new ArrayList<>();
        for (int i = 0; i < (count == 0 ? zones.size() : count); i++) {
            YamlNode name = nodes.scalarHere("n" + (i + 1));
            all.add(zones.isEmpty() ? name : withDefault(name, "name", "zone", zones.get(i % zones.size())));
        }
        return all;
    }

    private static int count(@Nullable YamlNode node) {
        return node instanceof Scalar number && number.text().matches("[0-9]{1,5}")
                ? Integer.parseInt(number.text())
                : 0;
    }

    /** Removes the keys and distances that had no effect, and adds the distances that were guessed. An error can hide the next one. */
    private static YamlNode withoutRejectedKeys(YamlNode root, Migration.Language language) {
        Problems problems = new Problems("");
        language.tryToRead(root, problems);
        YamlNode next = root;
        for (Problem problem : problems.sorted()) {
            switch (problem.code()) {
                case NEEDS_ANOTHER_KEY -> {
                    for (String path : List.of("system.options", "workload", "workload.options")) {
                        next = changed(next, path, keys -> without(keys, problem));
                    }
                }
                case GIVEN_TWICE -> next = changed(next, "network.distances", distances -> without(distances, problem));
                case MISSING_DISTANCE ->
                    next = changed(next, "network.distances", distances -> withAllPairs(distances, root));
                default -> {}
            }
        }
        return next.equals(root) ? root : withoutRejectedKeys(next, language);
    }

    private static YamlNode without(YamlNode node, Problem problem) {
        return switch (node) {
            case Mapping mapping ->
                node.mappingHere(mapping.entries().stream()
                        .filter(entry -> !isAt(entry.key(), problem))
                        .toList());
            case Sequence list ->
                node.listHere(list.items().stream()
                        .filter(item -> !isAt(item, problem))
                        .toList());
            case Scalar _ -> node;
        };
    }

    private static boolean isAt(YamlNode node, Problem problem) {
        return node.line() == problem.line() && node.column() == problem.column();
    }

    /** A pair of zones without a distance had the network's latency. */
    private static YamlNode withAllPairs(YamlNode distances, YamlNode root) {
        Set<String> servers = new TreeSet<>(ZonedNodes.zones(root.at("system", "nodes")));
        servers.addAll(ZonedNodes.zones(root.at("system", "servers")));
        servers.addAll(root.texts("system", "resource", "zone"));
        items(root.at("faults")).forEach(fault -> servers.addAll(fault.texts("add-node", "zone")));
        Set<String> zones = new TreeSet<>(servers);
        zones.addAll(ZonedNodes.zones(root.at("workload")));
        zones.addAll(root.texts("workload", "zone"));
        YamlNode latency = Objects.requireNonNullElse(root.at("network", "latency"), distances.scalarHere("1ms"));
        List<YamlNode> all = new ArrayList<>(items(distances));
        for (String server : servers) {
            for (String other : zones) {
                if (!server.equals(other)
                        && all.stream().noneMatch(each -> each.texts("between").containsAll(List.of(server, other)))) {
                    YamlNode pair =
                            distances.listHere(List.of(distances.scalarHere(server), distances.scalarHere(other)));
                    all.add(with(with(distances.mappingHere(List.of()), "between", pair), "latency", latency));
                }
            }
        }
        return distances instanceof Sequence ? distances.listHere(all) : distances;
    }

    /** The timeout was 1 s, but under the default load at least twice the length of a critical section. */
    private static YamlNode withTimeout(YamlNode root, @Nullable Scenario draft) {
        long exclusive = draft != null
                        && Stream.of("rate", "think", "stages").allMatch(key -> root.at("workload", key) == null)
                ? draft.workload().hooks().exclusiveNanos(draft.workload().options())
                : 0;
        String timeout = Durations.format(Math.max(TIMEOUT_NANOS, Durations.plus(exclusive, exclusive)));
        return changed(root, "workload", workload -> withDefault(workload, "name", "timeout", timeout));
    }

    /** A partition isolated each server of a zone, and a written fault spared a lock's clients. Faults have many short forms, so they are converted after reading. */
    private static Scenario withFaults(Scenario scenario, List<YamlNode> written) {
        FaultPlan plan = scenario.faults();
        Peers peers = scenario.system().hooks().hasResource() ? Peers.SERVERS : Peers.PROTOCOL;
        List<PlannedFault> faults = new ArrayList<>();
        for (PlannedFault planned : plan.faults()) {
            Fault fault = planned.fault();
            if (fault instanceof Partition cut
                    && PartitionSides.of(cut.groups()).isEmpty()) {
                boolean isImplied = cut.shape() == Partition.Shape.ZONE
                        && written.get(faults.size()).at("partition", "shape") == null;
                fault = new Partition(
                        isImplied ? Partition.Shape.ISOLATE : cut.shape(),
                        cut.target(),
                        cut.direction(),
                        cut.block(),
                        cut.groups(),
                        peers);
            } else if (fault.action() instanceof LinkFault link && link.links().peers() == Peers.PROTOCOL) {
                fault = link.withLinks(new Links(link.links().direction(), peers))
                        .on(fault.target());
            }
            faults.add(new PlannedFault(fault, planned.timing(), planned.length()));
        }
        return scenario.withFaults(new FaultPlan(faults, plan.nemesis(), plan.heal()));
    }

    private static List<YamlNode> items(@Nullable YamlNode node) {
        return node instanceof Sequence list
                ? list.items()
                : Stream.ofNullable(node).toList();
    }

    /** Sets a key of a mapping. */
    private static YamlNode with(YamlNode node, String key, YamlNode value) {
        if (!(node instanceof Mapping mapping) || mapping.find(key) != null) {
            return changed(node, key, _ -> value);
        }
        return node.mappingHere(
                Stream.concat(mapping.entries().stream(), Stream.of(new Entry(node.scalarHere(key), value)))
                        .toList());
    }
}
