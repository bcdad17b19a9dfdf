package dev.orrery.scenarios.language;

import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlNode.Sequence;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Another number of servers in the same zones: for {@code system.nodes=7}, where the file has servers in zones. */
final class ZonedNodes {
    static final List<String> KEYS = List.of("system.nodes", "system.servers");

    private ZonedNodes() {}

    /** Returns {@code {count: 7, zones: [a, b, c]}}; empty if the value is not a number, or no server has a zone. */
    static Optional<YamlNode> resized(YamlNode nodes, YamlNode value) {
        List<Scalar> zones = zones(nodes).toList();
        if (zones.isEmpty() || !(value instanceof Scalar count) || !count.text().matches("[0-9]+")) {
            return Optional.empty();
        }
        Function<String, Scalar> here = text -> count.scalarHere(text);
        List<YamlNode> distinct =
                zones.stream().map(Scalar::text).distinct().<YamlNode>map(here).toList();
        return Optional.of(count.mappingHere(List.of(
                new Entry(here.apply("count"), count), new Entry(here.apply("zones"), count.listHere(distinct)))));
    }

    /** Returns the zones in any form of the nodes, in order. */
    private static Stream<Scalar> zones(YamlNode node) {
        if (node instanceof Mapping mapping) {
            Stream<YamlNode> zones = mapping.find("zones") instanceof Sequence list
                    ? list.items().stream()
                    : Stream.ofNullable(mapping.find("zone"));
            return zones.filter(Scalar.class::isInstance).map(Scalar.class::cast);
        }
        return node instanceof Sequence list ? list.items().stream().flatMap(ZonedNodes::zones) : Stream.empty();
    }
}
