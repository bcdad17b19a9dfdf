package dev.orrery.reports.nodes;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Detects the format of a node file and selects one of its upstreams, backends or pools. */
public final class NodeFile {
    private static final Pattern MARKDOWN_FENCE = Pattern.compile("(?m)^\\h*(```|~~~)[`~]*\\w*\\h*$");

    private NodeFile() {}

    /**
     * Reads the text of a file.
     *
     * @param wanted the name that the user chose, or null
     * @param preferred a name to select if the file has it, or an empty string
     * @throws NodeFileException if a line is invalid
     * @throws IllegalArgumentException if the file has no nodes, or the choice is unclear
     */
    public static NodeGroup read(String text, @Nullable String wanted, String preferred) {
        // Text that is copied from a web page often has no-break spaces, or the fences of a code block.
        List<NodeGroup> groups =
                groups(MARKDOWN_FENCE.matcher(text.replace('\u00a0', ' ')).replaceAll(""));
        NodeGroup group = select(groups, wanted, preferred);
        if (group.error != null) {
            throw group.error;
        }
        group.source = text;
        if (groups.size() > 1) {
            group.router = (url, status) -> NodeGroup.Reach.MAYBE;
        }
        group.context.run();
        groups.forEach(other -> group.foreign.addAll(other.loggedNames().keySet()));
        group.foreign.removeAll(group.loggedNames().keySet());
        return group;
    }

    private static List<NodeGroup> groups(String text) {
        List<Line> lines = Line.all(text);
        if (ClusterNodes.matches(lines)) {
            return List.of(ClusterNodes.read(lines));
        }
        if (NginxConfig.matches(text)) {
            return NginxConfig.read(text);
        }
        if (HaproxyConfig.matches(lines)) {
            return HaproxyConfig.read(lines);
        }
        if (TwemproxyConfig.matches(lines)) {
            return TwemproxyConfig.read(text);
        }
        List<Line> items = TwemproxyConfig.items(lines);
        if (TwemproxyConfig.isServerList(items)) {
            return List.of(TwemproxyConfig.serverList(items));
        }
        for (Line line : lines) {
            if (line.text().matches("(- )?(static_resources|lb_policy|lb_endpoints):.*")) {
                throw line.error(
                        "Envoy configurations are not read: list the endpoints as ip:port=weight, one per line,"
                                + " and add --algorithm envoy");
            }
            if (line.text().matches("Datacenter: \\D.*|--\\s+Address\\s+Load\\s.*")) {
                throw line.error(
                        "this is the output of Cassandra's nodetool, whose token ring Orrery does not model: to try another algorithm"
                                + " on these nodes, list them as address@rack, one per line");
            }
        }
        return List.of(Objects.requireNonNullElseGet(NodeTable.read(text), () -> PlainList.read(lines)));
    }

    private static NodeGroup select(List<NodeGroup> groups, @Nullable String wanted, String preferred) {
        if (groups.isEmpty()) {
            throw new IllegalArgumentException(
                    "this configuration has no upstream, backend or pool with servers. If they are in an included file, use that"
                            + " file");
        }
        String names = groups.stream().map(NodeGroup::name).collect(Collectors.joining(", "));
        List<NodeGroup> named = groups.stream()
                .filter(group -> group.name().equals(wanted == null ? preferred : wanted))
                .toList();
        if (named.size() > 1) {
            throw new IllegalArgumentException(
                    named.get(0).title() + " is defined more than once: copy the one you mean to a separate file");
        }
        if (!named.isEmpty()) {
            return named.get(0);
        }
        if (wanted != null) {
            throw new IllegalArgumentException("--upstream " + wanted + " is not in this file, which has " + names);
        }
        if (groups.size() == 1) {
            return groups.get(0);
        }
        List<NodeGroup> hashing =
                groups.stream().filter(group -> group.settings != null).toList();
        if (hashing.size() != 1 && !preferred.isEmpty()) {
            throw new IllegalArgumentException("'" + preferred + "' is not in this file, which has " + names
                    + ": use the same name in both files");
        }
        if (hashing.size() != 1) {
            throw new IllegalArgumentException("choose the servers with --upstream NAME, since this file has " + names);
        }
        hashing.get(0).remarks.add("chosen from " + groups.size() + " because it is the only one that hashes requests");
        return hashing.get(0);
    }
}
