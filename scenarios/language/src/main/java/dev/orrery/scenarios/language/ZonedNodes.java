package dev.orrery.scenarios.language;

import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlNode.Sequence;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Another number of servers in the same zones: for {@code system.nodes=7}, where the file has servers in zones. */
public final class ZonedNodes {
    static final List<String> KEYS = List.of("system.nodes", "system.servers");

    private ZonedNodes() {}

    /** Returns {@code {count: 7, zones: [a, b, c]}}; empty if the value is not a number, or no server has a zone. */
    static Optional<YamlNode> resized(YamlNode nodes, YamlNode value) {
        List<String> zones = zones(nodes);
        if (zones.isEmpty() || !(value instanceof Scalar count) || !count.text().matches("[0-9]+")) {
            return Optional.empty();
        }
        Sequence names =
                count.listHere(zones.stream().<YamlNode>map(count::scalarHere).toList());
        return Optional.of(count.mappingHere(
                List.of(new Entry(count.scalarHere("count"), count), new Entry(count.scalarHere("zones"), names))));
    }

    /** Returns the distinct zones in any form of the nodes, or in a workload, in order. */
    public static List<String> zones(@Nullable YamlNode nodes) {
        if (nodes instanceof Sequence list) {
            return list.items().stream()
                    .flatMap(node -> node.texts("zone").stream())
                    .distinct()
                    .toList();
        }
        if (nodes != null && nodes.at("zones") instanceof YamlNode.Mapping counts) {
            return counts.entries().stream().map(entry -> entry.key().text()).toList();
        }
        return nodes == null
                ? List.of()
                : nodes.texts("zones").stream().distinct().toList();
    }
}
