package dev.orrery.scenarios.language;

import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlNode.Sequence;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Another number of servers in the same zones: for {@code system.nodes=7}, where the file has a list of servers with zones. */
final class ZonedNodes {
    static final List<String> KEYS = List.of("system.nodes", "system.servers");

    private ZonedNodes() {}

    /** Returns {@code {count: 7, zones: [a, b, c]}}; empty if the value is not a number, or a server of the list has no zone. */
    static Optional<YamlNode> resized(YamlNode nodes, YamlNode value) {
        if (!(nodes instanceof Sequence list)
                || !(value instanceof Scalar count)
                || !count.text().matches("[0-9]+")) {
            return Optional.empty();
        }
        List<Scalar> zones = list.items().stream().flatMap(ZonedNodes::zone).toList();
        if (zones.size() < list.items().size()) {
            return Optional.empty();
        }
        Function<String, Scalar> here = text -> new Scalar(text, true, count.line(), count.column(), count.length());
        List<YamlNode> distinct =
                zones.stream().map(Scalar::text).distinct().<YamlNode>map(here).toList();
        return Optional.of(new Mapping(
                List.of(
                        new Entry(here.apply("count"), count),
                        new Entry(
                                here.apply("zones"),
                                new Sequence(distinct, count.line(), count.column(), count.length()))),
                count.line(),
                count.column(),
                count.length()));
    }

    private static Stream<Scalar> zone(YamlNode node) {
        return node instanceof Mapping mapping
                ? mapping.entries().stream()
                        .filter(entry -> entry.key().text().equals("zone") && entry.value() instanceof Scalar)
                        .map(entry -> (Scalar) entry.value())
                : Stream.empty();
    }
}
