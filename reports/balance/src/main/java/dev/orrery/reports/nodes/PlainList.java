package dev.orrery.reports.nodes;

import dev.orrery.algorithms.hashing.Members;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads plain lists of nodes. A node is {@code name}, {@code name=weight} or {@code name=weight@zone}. In a file, the weight may
 * also follow a space, as in the server lists of libketama.
 */
public final class PlainList {
    private static final int MAX_COUNT = 1_000_000;
    private static final String NUMBER = "\\d+(\\.\\d+)?";
    private static final String ADDRESS = "(\\S+:\\d+|\\d+(\\.\\d+){3})([=@]\\S+)?";

    /** A name, and the space or equals sign before its weight. A space in a zone is part of the zone. */
    private static final Pattern BEFORE_WEIGHT = Pattern.compile("^([^\\s=@]+)(\\s*=\\s*|\\s+)");

    private PlainList() {}

    /**
     * Reads the value of an option, with commas between the nodes. A single number is a count of nodes.
     *
     * @param partitions whether the nodes are Kafka's partitions, whose real names are numbers
     * @param twemproxy whether {@code host:port:weight} is expected
     * @throws IllegalArgumentException if a node is invalid
     */
    public static NodeGroup inline(String text, boolean partitions, boolean twemproxy) {
        NodeGroup group = new NodeGroup(null, "a list", "");
        List<String> items = text.isEmpty()
                ? List.of()
                : Arrays.stream(text.split(",", -1)).map(String::strip).toList();
        List<Line> lines = items.stream().map(item -> new Line(1, item)).toList();
        if (isCount(text)) {
            int count = lines.getFirst()
                    .integer(partitions ? "the number of partitions" : "the number of nodes", text, 1, MAX_COUNT);
            items = IntStream.range(0, count).mapToObj(Integer::toString).toList();
            if (!partitions) {
                group.remarks.add("numbered from 0; your real names may place the keys differently");
            }
        } else if (TwemproxyConfig.isServerList(lines)) {
            if (twemproxy) {
                NodeGroup pool = TwemproxyConfig.serverList(lines);
                if (pool.error != null) {
                    throw pool.error;
                }
                return pool;
            }
            group.ambiguities.add(
                    "the weights in host:port:weight are read as part of the names. Add --algorithm twemproxy,"
                            + " or write host:port=weight");
        } else if (items.size() == 1 && !text.contains("=") && text.matches(".*\\S[\\s;]+\\S.*")) {
            group.ambiguities.add("this is read as one node. Separate the nodes with commas, as in --nodes a,b,c");
        }
        group.listed =
                Members.of(0, items.stream().map(item -> entry(item).member()).toList());
        return group;
    }

    /** Returns whether the value of an option is a number of nodes. */
    public static boolean isCount(String text) {
        return text.matches("\\d+");
    }

    static NodeGroup read(List<Line> lines) {
        ListedNodes nodes = new ListedNodes();
        boolean commas = hasCommaList(lines);
        for (Line line : lines) {
            if (line.hasTemplate() || line.startsWithTemplate()) {
                throw line.unfilled();
            }
            for (String item : commas ? items(line) : List.of(line.text().replaceFirst("^-\\s+", ""))) {
                if (item.matches("[^\\s=]+@.*\\s" + NUMBER)) {
                    throw line.error("the last number may be a weight or a part of the zone: write name=weight@zone");
                }
                nodes.add(line, entry(BEFORE_WEIGHT.matcher(item).replaceFirst("$1=")));
            }
        }
        NodeGroup group = nodes.group();
        if (commas) {
            group.remarks.add("separated by commas");
        }
        String first = lines.getFirst().text();
        if (lines.size() == 1 && isCount(first)) {
            group.ambiguities.add("this file is read as one node named " + first + ". For that many nodes, write"
                    + " --nodes " + first + ". For one node with that name, write " + first + "=1");
        }
        return group;
    }

    /** Returns whether commas separate nodes, as opposed to the columns of a table. */
    private static boolean hasCommaList(List<Line> lines) {
        if (lines.stream().noneMatch(line -> line.text().contains(","))) {
            return false;
        }
        List<String> items =
                lines.stream().flatMap(line -> items(line).stream()).toList();
        long numbers = items.stream().filter(item -> item.matches(NUMBER)).count();
        boolean wrapped = lines.subList(0, lines.size() - 1).stream()
                .allMatch(line -> line.text().endsWith(","));
        return (numbers == 0 || numbers == items.size())
                && (wrapped || items.stream().allMatch(item -> item.matches(ADDRESS)));
    }

    static List<String> items(Line line) {
        return Arrays.stream(line.text().split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** Reads one node. A name may contain = and @ too; only the last ones are separators. */
    private static ListedNodes.Entry entry(String text) {
        int at = text.lastIndexOf('@');
        String zone = at < 0 ? "" : text.substring(at + 1);
        String rest = at < 0 ? text : text.substring(0, at);
        int equals = rest.lastIndexOf('=');
        String name = equals < 0 ? rest : rest.substring(0, equals);
        return new ListedNodes.Entry(name, equals < 0 ? null : rest.substring(equals + 1), zone);
    }
}
