package dev.orrery.reports.nodes;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Server;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.dataformat.yaml.YAMLFactory;

/** Reads the pools of a twemproxy configuration, or a list of its {@code host:port:weight [name]} lines. */
final class TwemproxyConfig {
    private static final Pattern SERVER = Pattern.compile("(/\\S+|\\S+:\\d+):(\\d+)(?:\\s+(\\S+))?");

    /** A line of a server list. Its host has no colon, so that a list of IPv6 addresses does not match. */
    private static final Pattern LISTED =
            Pattern.compile("(-\\s+)?[\"']?(/[^\\s:]+|[^\\s:,]+:\\d+):\\d+(\\s+\\S+|[\"'])?");

    /** The JSON pointer of a setting or server, with the pointer of its pool in the first group. */
    private static final Pattern SETTING = Pattern.compile("(.*?)/(servers(?=/\\d+$)|[^/]+$).*");

    private record Setting(String key, Line value) {}

    private TwemproxyConfig() {}

    static boolean matches(List<Line> lines) {
        return lines.stream().anyMatch(line -> line.text().matches("servers:(\\s.*)?"))
                && lines.stream().anyMatch(line -> line.text().matches("listen:.*|.*:\\d+:\\d.*|-\\s+\\S?/.*"));
    }

    /** Splits lines at their commas, for a server list in one line. */
    static List<Line> items(List<Line> lines) {
        return lines.stream()
                .flatMap(line -> PlainList.items(line).stream().map(item -> new Line(line.number(), item)))
                .toList();
    }

    /** Returns whether any line is a twemproxy server. The other lines are then errors instead of oddly named nodes. */
    static boolean isServerList(List<Line> lines) {
        return lines.stream().anyMatch(line -> line.text().matches("[^\\s:,/]+:\\d+:\\d+"))
                || (!lines.isEmpty()
                        && lines.stream()
                                .allMatch(line -> LISTED.matcher(line.text()).matches()));
    }

    static NodeGroup serverList(List<Line> lines) {
        NodeGroup group = new NodeGroup(Algorithm.TWEMPROXY, "twemproxy server lines", "");
        for (Line line : lines) {
            String server = String.join(" ", line.words()).replaceFirst("^- ", "");
            group.read(() -> server(group, new Line(line.number(), server)));
        }
        return group;
    }

    static List<NodeGroup> read(String text) {
        Map<String, List<Setting>> pools = new LinkedHashMap<>();
        try (JsonParser parser = new YAMLFactory().createParser(ObjectReadContext.empty(), text)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                Matcher path = SETTING.matcher(
                        parser.streamReadContext().pathAsPointer().toString());
                if (token.isScalarValue() && path.matches()) {
                    Line value = new Line(parser.currentTokenLocation().getLineNr(), parser.getString());
                    pools.computeIfAbsent(path.group(1), pool -> new ArrayList<>())
                            .add(new Setting(path.group(2), value));
                }
            }
        } catch (JacksonException invalid) {
            int line = invalid.getLocation() == null ? 1 : invalid.getLocation().getLineNr();
            throw new NodeFileException(
                    Math.max(1, line),
                    "this twemproxy configuration is not valid YAML: "
                            + invalid.getOriginalMessage().lines().findFirst().orElse(""));
        }
        List<NodeGroup> groups = new ArrayList<>();
        pools.forEach((path, settings) -> groups.add(pool(path.substring(path.lastIndexOf('/') + 1), settings)));
        groups.removeIf(NodeGroup::isEmpty);
        return groups;
    }

    private static NodeGroup pool(String name, List<Setting> settings) {
        NodeGroup group = new NodeGroup(Algorithm.TWEMPROXY, "twemproxy pool", name);
        Map<String, String> values = new LinkedHashMap<>();
        for (Setting setting : settings) {
            String value = setting.value().text();
            if (setting.key().equals("servers")) {
                group.read(() -> server(group, setting.value()));
            } else if (isSupported(setting.key(), value)) {
                values.put(setting.key(), value);
            } else {
                group.unmodelled = "'" + setting.key() + ": " + value + "', which Orrery does not model";
            }
        }
        BalancerSettings chosen = BalancerSettings.defaults(Algorithm.TWEMPROXY)
                .override(values.get("distribution"), values.get("hash"), values.get("hash_tag"));
        boolean ejects = "true".equals(values.get("auto_eject_hosts"));
        group.settings = new BalancerSettings(
                chosen.product(), chosen.method(), chosen.hash(), chosen.hashTag(), ejects, chosen.key());
        return group;
    }

    private static boolean isSupported(String key, String value) {
        return switch (key) {
            case "distribution" -> BalancerSettings.methods(Algorithm.TWEMPROXY).contains(value);
            case "hash" -> BalancerSettings.hashes(Algorithm.TWEMPROXY).contains(value);
            case "hash_tag" -> BalancerSettings.isHashTag(value);
            default -> true;
        };
    }

    private static void server(NodeGroup group, Line line) {
        Matcher server = SERVER.matcher(line.text());
        if (!server.matches()) {
            throw line.error(
                    "'" + line.text() + "' is not a twemproxy server: write host:port:weight, and optionally a name");
        }
        int weight = line.integer("the weight", server.group(2), 1, Integer.MAX_VALUE);
        boolean named = server.group(3) != null;
        group.add(line, new Server(server.group(named ? 3 : 1), weight, true, 0, named));
        group.addresses.put(server.group(named ? 3 : 1), server.group(1));
    }
}
